"""Deep Linking 2.0: an instructor chooses the content of a course link."""

from __future__ import annotations

from typing import Any

import pytest

from raft_core.practice import TYPES
from tests.lti.launches import LAB, Browser, Lab, code_of, hidden_field
from tests.lti.school import CHOOSE, School
from tests.lti.students import ELECTION

SETTINGS = "https://purl.imsglobal.org/spec/lti-dl/claim/deep_linking_settings"
DUE = 1_900_000_000


def choose(browser: Browser, **fields: str) -> dict[str, Any]:
    """Submit a choice and return the content item that the platform receives."""
    page = browser.launch("okafor", CHOOSE).text
    response = browser.request(
        "POST", "/lti/choose", data={"wish": hidden_field(page, "wish"), **fields}, headers={"Origin": LAB}
    )
    policy = response.headers["content-security-policy"]
    assert f"form-action {browser.school.url};" in policy
    browser.school.get_registration().set_tool_key_set(browser.request("GET", "/lti/keys").json())
    (item,) = browser.school.validate_deeplinking_resp({"JWT": hidden_field(response.text, "JWT")})
    found: dict[str, Any] = item
    return found


@pytest.mark.slow
def test_homework_with_a_due_date_becomes_a_graded_link(lab: Lab, school: School) -> None:
    browser = Browser(lab, school)
    item = choose(browser, chosen="the-raft-algorithm/an-election", due=str(DUE), title="Week 3", late_per_day="10")
    custom = dict(item["custom"])
    assert item["custom"].pop("course_key")
    assert item == {
        "type": "ltiResourceLink",
        "title": "Week 3",
        "url": f"{LAB}/lti/launch",
        "custom": {
            **ELECTION,
            "due": str(DUE),
            "late_per_day": "10",
            "platform_due": "$ResourceLink.submission.endDateTime",
        },
        "lineItem": {"label": "Week 3", "scoreMaximum": 100},
        "submission": {"endDateTime": "2030-03-17T17:46:40+00:00"},
    }
    school.link("week-3", item["title"], custom)
    browser.launch("ada", "week-3")
    found = browser.assignment
    assert (found.title, found.due, found.late_per_day) == ("Week 3", DUE, 10)
    assert found.options["scenarios"] == ["an-election"]


@pytest.mark.parametrize(
    ("fields", "title", "kind", "options"),
    [
        ({"chosen": "the-raft-algorithm/"}, "The Raft algorithm", "homework", {"lesson": "the-raft-algorithm"}),
        ({"chosen": "capstone/write-it"}, "Write your own Raft", "homework", {"scenarios": ["write-it"]}),
        ({"chosen": "the-raft-algorithm/", "opens": "class"}, "The Raft algorithm", "lecture", {"scenario": None}),
        (
            {"opens": "practice", "exercises": "who-can-win:2"},
            TYPES["who-can-win"].title,
            "practice",
            {"exercises": [{"type": "who-can-win", "level": 2}]},
        ),
        (
            {"opens": "quiz", "exercises": "who-can-win:1:3", "due": str(DUE)},
            TYPES["who-can-win"].title,
            "quiz",
            {"exercises": [{"type": "who-can-win", "level": 1, "count": 3}]},
        ),
    ],
    ids=["a lesson", "the project", "a lecture", "a practice set", "a quiz"],
)
@pytest.mark.slow
def test_every_kind_of_link_becomes_an_assignment(fields, title, kind, options, lab, school) -> None:
    browser = Browser(lab, school)
    item = choose(browser, **fields)
    # Moodle refuses to save an activity with more than 100 points.
    assert (item["title"], item["lineItem"]["scoreMaximum"]) == (title, 100)
    school.link("new", item["title"], item["custom"])
    assert browser.launch("okafor", "new").status_code == 303
    assert browser.assignment.kind == kind
    saved = browser.assignment.options
    for exercise, expected in zip(saved.get("exercises", ()), options.get("exercises", ()), strict=True):
        assert exercise.items() >= expected.items()
    assert all(saved[name] == value for name, value in options.items() if name != "exercises")
    student = Browser(lab, school)
    assert student.request("GET", student.launch("ada", "new").headers["location"]).status_code == 200


@pytest.mark.parametrize("exercises", ["", "unknown:1", "who-can-win:4", "who-can-win"])
def test_unknown_problems_cannot_be_linked(exercises, lab, school) -> None:
    browser = Browser(lab, school)
    fields = {
        "wish": hidden_field(browser.launch("okafor", CHOOSE).text, "wish"),
        "opens": "practice",
        "exercises": exercises,
    }
    assert code_of(browser.request("POST", "/lti/choose", data=fields)) == (422, "nothing_chosen")


@pytest.mark.on_two_servers
def test_a_teacher_selects_the_content_of_an_empty_link(lab: Lab, school: School) -> None:
    school.link("empty", "Empty", {})
    student, teacher = Browser(lab, school), Browser(lab, school)
    assert code_of(student.launch("ada", "empty")) == (404, "nothing_chosen")
    fields = {
        "wish": hidden_field(teacher.launch("okafor", "empty").text, "wish"),
        "chosen": "the-raft-algorithm/an-election",
    }
    chosen = teacher.request("POST", "/lti/choose", data=fields, headers={"Origin": LAB})
    assert chosen.headers["location"] == f"/courses/{teacher.course.id}"
    assert teacher.api("GET")["you"]["name"] == "Dr. Okafor"
    assert student.launch("ada", "empty").headers["location"].endswith("&scenario=an-election")


def test_deep_linking_requires_a_teacher_and_the_platforms_return_url(lab: Lab, school: School) -> None:
    browser = Browser(lab, school)
    assert code_of(browser.launch("ada", CHOOSE)) == (403, "teachers_only")
    elsewhere = browser.launch(
        "okafor", CHOOSE, lambda claims: claims[SETTINGS].update(deep_link_return_url="https://elsewhere.example/")
    )
    assert code_of(elsewhere) == (403, "bad_return")
    forged = browser.request("POST", "/lti/choose", data={"wish": "forged.0", "chosen": "the-raft-algorithm/"})
    assert code_of(forged) == (403, "bad_state")
