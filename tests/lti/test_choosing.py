"""Deep Linking 2.0: an instructor chooses the content of a course link."""

from __future__ import annotations

import re
from html import unescape
from typing import Any

import pytest
from fastapi import FastAPI

from tests.lti.launches import LAB, Browser, code_of
from tests.lti.school import CHOOSE, School

SETTINGS = "https://purl.imsglobal.org/spec/lti-dl/claim/deep_linking_settings"
DUE = 1_900_000_000


def hidden(page: str, name: str) -> str:
    found = re.search(rf'name="{name}" value="([^"]*)"', page)
    assert found is not None, page[:500]
    return unescape(found[1])


def choose(browser: Browser, **fields: str) -> dict[str, Any]:
    """Submit a choice and return the content item that the platform receives."""
    page = browser.launch("okafor", CHOOSE).text
    answer = browser.ask("POST", "/lti/choose", data={"wish": hidden(page, "wish"), **fields}, headers={"Origin": LAB})
    policy = answer.headers["content-security-policy"]
    assert f"form-action {browser.school.url};" in policy
    browser.school.get_registration().set_tool_key_set(browser.ask("GET", "/lti/keys").json())
    (item,) = browser.school.validate_deeplinking_resp({"JWT": hidden(answer.text, "JWT")})
    found: dict[str, Any] = item
    return found


def test_homework_with_a_due_date_becomes_a_graded_link(lab: FastAPI, school: School) -> None:
    browser = Browser(lab, school)
    item = choose(browser, chosen="the-raft-algorithm/an-election", due=str(DUE), title="Week 3", opens="")
    assert item == {
        "type": "ltiResourceLink",
        "title": "Week 3",
        "url": f"{LAB}/lti/launch",
        "custom": {"lesson": "the-raft-algorithm", "scenario": "an-election", "due": str(DUE)},
        "lineItem": {"label": "Week 3", "scoreMaximum": 15},
        "submission": {"endDateTime": "2030-03-17T17:46:40+00:00"},
    }
    school.link("week-3", item["title"], item["custom"])
    browser.launch("ada", "week-3")
    (homework,) = lab.state.context.homework.all
    assert (homework.state.title, homework.state.due, homework.state.scenarios) == ("Week 3", DUE, ("an-election",))


@pytest.mark.parametrize(
    ("fields", "title", "custom"),
    [
        ({"chosen": "the-raft-algorithm/"}, "The Raft algorithm", {"lesson": "the-raft-algorithm"}),
        ({"chosen": "capstone/write-it"}, "Write your own Raft", {"lesson": "capstone", "scenario": "write-it"}),
        (
            {"chosen": "the-raft-algorithm/", "opens": "class"},
            "The Raft algorithm",
            {"lesson": "the-raft-algorithm", "opens": "class"},
        ),
    ],
    ids=["a lesson", "the project", "a class"],
)
def test_lessons_the_project_and_classes_can_be_linked(
    fields: dict[str, str], title: str, custom: dict[str, str], lab: FastAPI, school: School
) -> None:
    item = choose(Browser(lab, school), **fields)
    assert (item["title"], item["custom"]) == (title, custom)
    assert ("lineItem" in item) == ("opens" not in custom)


def test_deep_linking_requires_a_teacher_and_the_platforms_return_url(lab: FastAPI, school: School) -> None:
    browser = Browser(lab, school)
    assert code_of(browser.launch("ada", CHOOSE)) == (403, "teachers_only")
    elsewhere = browser.launch(
        "okafor", CHOOSE, lambda claims: claims[SETTINGS].update(deep_link_return_url="https://elsewhere.example/")
    )
    assert code_of(elsewhere) == (403, "bad_return")
    forged = browser.ask("POST", "/lti/choose", data={"wish": "forged.0", "chosen": "the-raft-algorithm/"})
    assert code_of(forged) == (403, "bad_state")
