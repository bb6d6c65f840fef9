"""Grades as Experience API (xAPI 1.0.3) statements, one JSON object per line."""

from __future__ import annotations

import json
from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any, Final
from uuid import NAMESPACE_URL, uuid5

from app.learning.judging.results import UNMARKED, Result, UntestedGoal
from app.learning.lessons.model import Scenario
from app.teaching.grading.formats.telling import number
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book, Sheet

VERBS: Final = {
    "completed": "http://adlnet.gov/expapi/verbs/completed",
    "passed": "http://adlnet.gov/expapi/verbs/passed",
    "failed": "http://adlnet.gov/expapi/verbs/failed",
    "answered": "http://adlnet.gov/expapi/verbs/answered",
    "scored": "http://adlnet.gov/expapi/verbs/scored",
}
TYPES: Final = "http://adlnet.gov/expapi/activities/"
HOME: Final = "urn:orbital-raft"
"""The namespace for activities and accounts. It is a URN because the application has no fixed public URL."""


def statements(book: Book, naming: Naming) -> str:
    """Return statements for each goal, answer and lesson score. Unverified traces are omitted."""
    lines = [line for sheet in book.sheets for line in _of_sheet(sheet, naming)]
    return "".join(json.dumps(line, sort_keys=True, ensure_ascii=False) + "\n" for line in lines)


def _of_sheet(sheet: Sheet, naming: Naming) -> Iterator[dict[str, Any]]:
    actor = {"objectType": "Agent", "account": {"homePage": HOME, "name": naming.shown(sheet.student)}}
    lesson = sheet.assignment.lesson
    for scenario, result in sheet.scenarios:
        if result is None or result.status != "verified":
            continue
        yield from _of_trace(actor, f"{lesson}/{scenario.id}", scenario, result)
    for problem in (each for each in sheet.problems if each.answered and not each.is_unsigned):
        found = {"success": problem.state == "right", **_score(problem.earned, problem.worth)}
        yield _statement(
            actor, "answered", f"{lesson}/{problem.id}", (problem.title, "question"), found, problem.earned_s
        )
    if sheet.is_unmarked:
        return
    score = _score(sheet.score, sheet.possible)
    yield _statement(actor, "scored", lesson, (sheet.assignment.title, "course"), score, sheet.created)


def _of_trace(actor: dict[str, Any], path: str, scenario: Scenario, result: Result) -> Iterator[dict[str, Any]]:
    at = result.created
    for goal in result.goals:
        if goal.given or isinstance(goal, UntestedGoal) or goal.state == UNMARKED:
            continue
        score = {"raw": number(goal.earned), "min": 0, "max": number(goal.worth)}
        found = {"success": goal.met, **({"score": score} if goal.worth else {})}
        verb = "passed" if goal.met else "failed"
        yield _statement(actor, verb, f"{path}/{goal.id}", (goal.title, "objective"), found, at)
    for answer in result.answers:
        if answer.state not in ("right", "wrong"):
            continue
        found = {"success": answer.state == "right", "response": answer.choice}
        yield _statement(actor, "answered", f"{path}/{answer.id}", (answer.prompt, "question"), found, at)
    done = all(goal.met for goal in result.goals if goal.required)
    found = {"completion": done, **({} if result.is_unmarked else _score(result.score, result.possible))}
    yield _statement(actor, "completed", path, (scenario.title, "lesson"), found, at)


def _statement(
    actor: dict[str, Any], verb: str, path: str, what: tuple[str, str], result: dict[str, Any], at: int
) -> dict[str, Any]:
    """Build a statement. Its ID is derived from its content, so a record store ignores duplicates."""
    name, kind = what
    body = {
        "actor": actor,
        "verb": {"id": VERBS[verb], "display": {"en": verb}},
        "object": {
            "objectType": "Activity",
            "id": f"{HOME}:{path}",
            "definition": {"name": {"en": name}, "type": f"{TYPES}{kind}"},
        },
        "result": result,
        **({"timestamp": datetime.fromtimestamp(at, UTC).isoformat().replace("+00:00", "Z")} if at > 0 else {}),
    }
    return {"id": str(uuid5(NAMESPACE_URL, json.dumps(body, sort_keys=True))), **body}


def _score(score: float, possible: float) -> dict[str, Any]:
    """Return an xAPI score, or nothing if no points are possible, since xAPI requires `min` < `max`."""
    if not possible:
        return {}
    scaled = round(min(1.0, score / possible), 4)
    return {"score": {"raw": number(score), "min": 0, "max": number(possible), "scaled": scaled}}
