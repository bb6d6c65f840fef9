"""The figures of a lesson's recap."""

import pytest

from tests.catalogue import built_in_lessons

SCENARIOS = [
    pytest.param(lesson.id, scenario, id=scenario.id)
    for lesson in built_in_lessons().working
    for scenario in lesson.scenarios
    if not lesson.is_in_rounds
]


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "scenario"), SCENARIOS)
def test_the_recap_frames_a_figure_of_each_scenario(client, lesson, scenario):
    path = f"/recap/{lesson}/{scenario.id}"
    assert (
        f'data-run="{lesson}/{scenario.id}" data-step="{scenario.recap_step.id}"' in client.get(f"/recap/{lesson}").text
    )
    assert "frame-ancestors 'self'" in client.get(path).headers["content-security-policy"]
    figure = client.get(f"/api{path}").json()["figure"]
    assert figure["step"] == scenario.recap_step.id
    assert figure["notes"]
    pictures = client.get(f"/api/scenario/{lesson}/{scenario.id}").json()["pictures"]
    assert all(each["figure"]["notes"] for each, step in zip(pictures, scenario.steps, strict=True) if step.figure)


def test_an_unknown_scenario_has_no_figure(client):
    assert client.get("/api/recap/capstone/no").status_code == 404


def test_the_recap_lists_every_work_that_it_cites(client):
    text, _, sources = client.get("/recap/why-consensus-is-hard").text.partition('id="sources"')
    works = built_in_lessons().lesson("why-consensus-is-hard").works
    cited = [name for name in works if f"[{name}]" in text]
    assert cited
    assert [name for name in works if f"<dt>[{name}]</dt>" in sources] == cited
