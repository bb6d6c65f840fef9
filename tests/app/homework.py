"""Helpers that create, do and grade homework on a running server."""

from __future__ import annotations

import time
from typing import Any

from tests.app.classmates import LESSON, SCENARIO, Person, act, person, vote
from tests.app.line import Line, Served

WEEK_S = 7 * 86_400


def set_homework(teacher: Person, **more: Any) -> dict[str, Any]:
    wish = {"title": "Week 3", "lesson": LESSON, "scenarios": [SCENARIO], "due": int(time.time()) + WEEK_S, **more}
    made: dict[str, Any] = teacher.ask("POST", "/api/homework", {"asks": "name", **wish}, 201)
    return made


def begin(served: Served, homework: dict[str, Any], identity: str, **more: Any) -> Person:
    who = person(served)
    who.ask("POST", "/api/homework/begin", {"code": homework["code"], "identity": identity, **more}, 201)
    return who


def enter(who: Person, homework: dict[str, Any], **more: Any) -> Line:
    path = f"/api/homework/{homework['homework']}/room"
    return who.enter(who.ask("POST", path, {"scenario": SCENARIO, **more})["seat"])


def hand_in(who: Person, homework: dict[str, Any]) -> dict[str, Any]:
    answer: dict[str, Any] = who.ask("POST", f"/api/homework/{homework['homework']}/hand-in", {})
    return answer


def work(line: Line) -> None:
    """Answer one question correctly and meet the first goal."""
    assert vote(line, "stands")["type"] == "accepted"
    assert act(line, "timeout S4")["type"] == "accepted"


def grades(teacher: Person, homework: dict[str, Any], form: str = "totals", **more: Any) -> dict[str, Any]:
    answer: dict[str, Any] = teacher.ask("POST", f"/api/homework/{homework['homework']}/grades", {"form": form, **more})
    return answer


def scores(teacher: Person, homework: dict[str, Any], **more: Any) -> dict[str, float]:
    return {one["student"]: one["score"] for one in grades(teacher, homework, **more)["students"]}
