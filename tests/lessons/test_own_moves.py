"""Actions that are done by hand, and steps that leave the way to the learner."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from app.learning.lesson_tools.rehearsal import rehearse
from app.learning.lessons import load
from app.learning.lessons.acts import read_act
from app.learning.lessons.render import acts_in, html_of
from app.learning.lessons.unexpected import unexpected_records
from tests.catalogue import built_in_lessons
from tests.lessons.samples import SCENARIO, replaced, write_lesson

SCENARIOS = {scenario.id: scenario for lesson in built_in_lessons().working for scenario in lesson.scenarios}


@pytest.mark.parametrize("how", ["hand", "itself"])
def test_an_action_by_hand_or_by_itself_is_the_same_script_with_a_mark(how):
    text = f"[Crash it]{{by {how}: crash S1; play 1s}}"
    assert acts_in(text) == ("crash S1; play 1s",)
    assert f"data-by-{how}" in html_of(text)


def test_a_solution_needs_actions(tmp_path):
    scenario = replaced(SCENARIO, "::: task\n", "::: solution\nThink.\n:::\n\n::: task\n")
    (broken,) = load(write_lesson(tmp_path, scenario=scenario)).broken
    assert "all of the step's actions" in broken.reasons[0]


@pytest.mark.parametrize(
    ("scenario", "step", "moves", "unexpected"),
    [
        ("the-november-storm", 0, ["isolate S2", "partition S3 S4 S5 | S1 S2"], []),
        ("the-november-storm", 0, ["partition S1 S2 | S3 S4 S5", "isolate S4"], ["isolate S4"]),
        ("the-runbook", 1, ["partition S1 S2 S3 S4 | S5"], []),
        ("the-runbook", 1, ["cut S1-S5", "cut S1-S2", "isolate S4"], ["cut S1-S2", "isolate S4"]),
        ("your-first-cluster", 4, ["crash S3", "crash S1"], ["crash S3"]),
        ("your-first-cluster", 4, ["crash S1", "crash S3"], ["crash S3"]),
        ("the-careless-voter", 1, ["isolate S2", "crash S3", "timeout S2"], []),
    ],
)
def test_other_ways_to_the_same_fault_are_expected(scenario, step, moves, unexpected):
    records = [SimpleNamespace(position=10 + at, who="", directive=move) for at, move in enumerate(moves)]
    found = unexpected_records(SCENARIOS[scenario], [0] * (step + 1), records, lambda position: "S1")
    assert [record.directive for record in found] == unexpected


@pytest.mark.parametrize(
    ("scenario", "attack"),
    [
        (
            "the-careless-voter",
            "isolate S2; client c1 put x 1; play 1s, partition S1 | S2 S3; timeout S2; play 4s",
        ),
        ("the-careless-voter", "crash S3; client c1 put x 1; play 3s, restart S3; timeout S3; play 4s, pause S2"),
        ("the-runbook", "isolate S1; client c1 put x 4; play 3s, timeout S1; play 3s"),
        ("the-runbook", "isolate S2; isolate S4; client c1 put x 4; play 3s, crash S1; crash S3; timeout S4; play 3s"),
        (
            "only-your-own-term",
            "heal; timeout S5; play until idle, isolate S5; client c1 put x 1 to=S5; play until idle",
        ),
        (
            "only-your-own-term",
            "timeout S5; play until idle, crash S3; crash S4; client c1 put x 1 to=S5; play until idle",
        ),
        ("a-leader-that-does-not-know", "cut S5-S2; cut S5-S3; cut S5-S4; play until leaders = 3"),
        (
            "the-hasty-disk",
            "crash S2; restart S2; disk S2 fsync=1s; partition S1 | S2 S3; timeout S2; play 5s",
        ),
    ],
)
@pytest.mark.slow
def test_the_lesson_continues_after_an_attack_other_than_the_solution(scenario, attack):
    # These attacks play on past the step's figure, at which a room would stop them.
    steps = [
        replace(step, acts=tuple(map(read_act, attack.split(", "))), figure=None) if step.solution else step
        for step in SCENARIOS[scenario].steps
    ]
    assert list(rehearse(replace(SCENARIOS[scenario], steps=tuple(steps)), seeds=1)) == []
