"""The lab never overwrites a real grade in the LMS, and does not retry scores that are permanently rejected."""

from __future__ import annotations

import asyncio
import logging
import time
from typing import Any

import httpx
import pytest

from app.cli import main
from app.lti import grade_sync
from app.lti.launch import ADMINISTRATORS, MEMBERSHIP, teaches
from app.settings import DAY_S
from raft_core import ENGINE_VERSION
from tests.app.classmates import SCENARIO, Person
from tests.app.homework import work
from tests.app.line import NO_CERTIFICATES
from tests.app.waiting import wait_for_next_second, wait_until
from tests.lti.launches import Browser, code_of
from tests.lti.students import ELECTION, launch, until

ADMINISTRATOR = ADMINISTRATORS[0]
LEARNER, INSTRUCTOR = f"{MEMBERSHIP}#Learner", f"{MEMBERSHIP}#Instructor"
ASSISTANT = f"{MEMBERSHIP}/Instructor#TeachingAssistant"


@pytest.fixture
def served(serve, school, monkeypatch):
    monkeypatch.setattr(grade_sync, "AGAIN_S", (0.05,))
    monkeypatch.setattr(grade_sync, "SETTLE_S", 0.05)
    monkeypatch.setattr(grade_sync, "LOOK_S", 0.05)
    served = serve()
    served.context.lti.platforms.write([school.register(served.http)])
    school.link("week-3", "Week 3", ELECTION, maximum=15)
    return served


def api(served) -> str:
    (homework,) = served.context.homework.all
    return f"/api/homework/{homework.state.id}"


def open_room(served, student: Person):
    return student.enter(student.ask("POST", f"{api(served)}/room", {"scenario": SCENARIO})["seat"])


def wait_until_idle(served) -> None:
    """Wait until no score is scheduled or being sent."""
    sync = served.context.grade_sync

    async def is_idle() -> bool:
        return not sync._due and not sync._busy

    until(lambda: served.run(is_idle()))


def settled_score(served) -> Any:
    (homework,) = served.context.homework.all
    (student,) = homework.state.students.values()
    until(lambda: student.score is not None and student.score.given == 2)
    wait_until_idle(served)
    return student.score


@pytest.mark.parametrize(
    ("roles", "expected"),
    [
        ([LEARNER, ADMINISTRATOR], False),
        ([LEARNER, ASSISTANT], False),
        ([LEARNER, f"{MEMBERSHIP}#Administrator"], False),
        ([f"{MEMBERSHIP}/Learner#NonCreditLearner", ADMINISTRATOR], False),
        ([f"{MEMBERSHIP}#Mentor", ADMINISTRATOR], False),
        (["Learner", ADMINISTRATOR], False),
        ([LEARNER, INSTRUCTOR], True),
        ([ASSISTANT], True),
        ([f"{MEMBERSHIP}#ContentDeveloper"], True),
        ([ADMINISTRATOR], True),
        ([], False),
    ],
)
def test_course_roles_decide_who_teaches(roles, expected):
    assert teaches(roles) is expected


def test_an_expired_link_creates_no_homework(lab, school, monkeypatch):
    registry = lab.state.context.homework
    school.link("old", "Week 3", ELECTION)
    Browser(lab, school).launch("ada", "old")
    with monkeypatch.context() as patch:
        patch.setattr(registry, "_clock", lambda: time.time() + 367 * DAY_S)
        asyncio.run(registry.tidy())
    student, teacher = (Browser(lab, school).launch(user, "old") for user in ("ada", "okafor"))
    assert code_of(student) == code_of(teacher) == (410, "homework_deleted")
    assert "ask your instructor" in student.text
    assert "add a new link" in teacher.text
    assert registry.all == []


def test_a_link_whose_homework_an_earlier_version_deleted_creates_none(lab, school):
    school.link("older", "Week 3", {**ELECTION, "due": str(int(time.time()) - 61 * DAY_S)})
    for user in ("ada", "okafor"):
        assert code_of(Browser(lab, school).launch(user, "older")) == (410, "homework_deleted")
    assert lab.state.context.homework.all == []
    school.links["older"].custom["due"] = str(int(time.time()) - DAY_S)
    assert Browser(lab, school).launch("ada", "older").status_code == 303


@pytest.mark.slow
def test_no_score_is_sent_for_no_work(served, school):
    ada = launch(served, school, "ada", "week-3")
    open_room(served, ada)
    ada.ask("POST", f"{api(served)}/hand-in", {})
    wait_until_idle(served)
    assert school.scores == []


@pytest.mark.slow
def test_new_homework_does_not_lower_a_grade_that_the_platform_has(served, school):
    earlier = {"column": "week-3", "userId": "ada", "scoreGiven": 14, "scoreMaximum": 15}
    school.scores.append(earlier)
    work(open_room(served, launch(served, school, "ada", "week-3")))
    assert settled_score(served).refusal == "higher_grade"
    assert school.scores == [earlier]


@pytest.mark.slow
def test_a_permanent_refusal_is_not_repeated_and_no_private_link_is_logged(served, school, caplog):
    caplog.set_level(logging.INFO, "orbital")
    school.refuses_scores_with = 400
    teacher = launch(served, school, "okafor", "week-3")
    work(open_room(served, launch(served, school, "ada", "week-3")))
    # With retries, the server would never become idle.
    settled_score(served)
    (row,) = teacher.ask("GET", f"{api(served)}/results")["students"]
    assert (row["score"]["refusal"], row["score"]["trouble"]) == ("rejected", "localhost answered 400 Bad Request")

    school.refuses_scores_with = 0
    teacher.ask("POST", f"{api(served)}/scores", {})
    (sent,) = until(lambda: list(school.scores))
    assert httpx.get(sent["comment"], timeout=120, verify=NO_CERTIFICATES).status_code == 200
    secret = sent["comment"].rpartition("/")[2]
    for path in ("lti/register", "imports"):
        httpx.get(f"{served.http}/{path}/{secret}", timeout=120, verify=NO_CERTIFICATES)
    logged = [str(vars(record)) for record in caplog.records if record.name.startswith("orbital")]
    assert any("/lti/report/" in line for line in logged)
    assert not any(secret in line for line in logged)
    assert school.user_agents == {f"orbital-raft/{ENGINE_VERSION}"}


@pytest.mark.slow
def test_a_restored_copy_sends_no_old_scores(served, serve, school, tmp_path):
    teacher = launch(served, school, "okafor", "week-3")
    line = open_room(served, launch(served, school, "ada", "week-3"))
    school.is_down = True
    work(line)
    until(lambda: (teacher.ask("GET", f"{api(served)}/results")["students"][0]["score"] or {}).get("given") == 2)
    served.stop()
    school.is_down = False
    # The journal counts whole seconds.
    wait_for_next_second()
    assert main(["restore", str(served.context.settings.data_dir), str(tmp_path / "appeal")]) == 0
    restored = serve(data_dir=tmp_path / "appeal")
    (student,) = restored.context.homework.all[0].state.students.values()
    until(lambda: student.score.refusal == "restored")
    assert school.scores == []


def test_a_teacher_of_the_course_can_open_an_ended_class_after_its_cookie_is_gone(lab, school):
    school.link("live", "Tuesday", {**ELECTION, "opens": "class"})
    teacher, student = Browser(lab, school), Browser(lab, school)
    identity = teacher.launch("okafor", "live").headers["location"].partition("#")[2]
    student.launch("ada", "live")
    path = f"/api/classes/{identity}"
    assert teacher.ask("POST", f"{path}/end", json={}).status_code == 200
    teacher.cookies.delete(f"orbital-class-{identity}")
    assert student.ask("POST", f"{path}/owner", json={}).status_code == 403
    assert teacher.ask("POST", f"{path}/owner", json={}).status_code == 200
    assert teacher.ask("GET", f"{path}/retention").status_code == 200


def test_an_extension_sends_the_better_score(served, school) -> None:
    teacher = launch(served, school, "okafor", "week-3")
    teacher.ask("PATCH", api(served), {"due": int(time.time()) - 3_600, "late_per_day": 50})
    work(open_room(served, launch(served, school, "ada", "week-3")))
    wait_until(lambda: [score["scoreGiven"] for score in school.scores][-1:] == [1])
    teacher.ask("PATCH", api(served), {"due": int(time.time()) + 86_400})
    wait_until(lambda: school.scores[-1]["scoreGiven"] == 2)
