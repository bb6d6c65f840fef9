"""Helpers that record, sign and modify traces for grading tests."""

from __future__ import annotations

import hashlib
import hmac
import json
from functools import cache
from typing import Any, Final

from app.cli.benchmarks.sessions import extras_of
from app.learning.judging.assignment import GradedLesson
from app.learning.judging.compile import assignment_of
from app.learning.judging.results import Result
from app.learning.lesson_tools.rehearsal import play_detours
from app.learning.lesson_tools.trial import Chooser, right, solve
from app.learning.lessons import Scenario
from app.learning.lessons.questions.base import Question
from app.teaching.grading.judge import Grader
from raft_core.trace.record import Header, encode, write_trace
from tests.catalogue import built_in_lessons

KEY: Final = bytes(range(32))
HANDED_IN: Final = 1_763_473_920
"""18 November 2025, 13:52 UTC."""
LESSON: Final = "the-raft-algorithm"
FIRST: Final = "an-election"


@cache
def assignment(lesson: str = LESSON) -> GradedLesson:
    return assignment_of(built_in_lessons().lesson(lesson))


def grader(lesson: str = LESSON, key: bytes | None = KEY, **more: Any) -> Grader:
    return Grader({lesson: assignment(lesson)}, key, **more)


def wrong(question: Question) -> str | None:
    """Return a wrong option, or the correct answer if the question lists no others."""
    legal = question.legal(()).split(", ")
    return next((choice for choice in legal if choice not in question.answer.split(",")), question.right_choice)


@cache
def session(
    lesson: str = LESSON,
    scenario: str = FIRST,
    participant: str = "Ada",
    choose: Chooser = right,
    created: int = HANDED_IN,
) -> str:
    """Return an unsigned trace of a scenario's solution."""
    return record_solution(lesson, the_scenario(lesson, scenario), participant, choose, created)


def record_solution(
    lesson: str, scenario: Scenario, participant: str = "Ada", choose: Chooser = right, created: int = HANDED_IN
) -> str:
    """Return an unsigned trace of the solution to any version of a scenario."""
    trial = play_detours(solve(scenario, choose), choose)
    header = Header(f"{lesson}/{scenario.id}", participant, "room", created)
    return write_trace(trial.session, trial.branch, header, extras_of(trial))


def current_session(participant: str, scenario: str = FIRST, choose: Chooser = right) -> str:
    """Return a trace that names the current revision, so that a grader needs to load no other."""
    text = session(scenario=scenario, choose=choose)
    return changed(text, "header", participant=participant, revision=assignment().revision.id)


def the_scenario(lesson: str, scenario: str) -> Scenario:
    return built_in_lessons().lesson(lesson).scenario(scenario)


def signed(text: str, key: bytes = KEY) -> bytes:
    """Append a signature line, as the server does."""
    value = hmac.new(key, text.encode(), hashlib.sha256).hexdigest()
    return (
        text + json.dumps({"type": "signature", "value": value}, sort_keys=True, separators=(",", ":")) + "\n"
    ).encode()


def changed(text: str, kind: str, number: int = 0, **fields: object) -> str:
    """Update fields in the nth trace line of the given type."""
    lines = text.split("\n")
    at = [place for place, line in enumerate(lines) if f'"type":"{kind}"' in line][number]
    lines[at] = encode({**json.loads(lines[at]), **fields})
    return "\n".join(lines)


def graded(content: bytes | str, **more: Any) -> Result:
    return grader(**more).grade("x.trace.jsonl", content.encode() if isinstance(content, str) else content)
