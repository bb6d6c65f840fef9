"""The attempts at generated problems that a browser keeps and saved work includes, and their signatures.

The server signs an attempt as it judges it. Each attempt names the signature of the one before it in its scenario, so
one that is removed or edited leaves the later ones unsigned. This module needs only the standard library.
"""

from __future__ import annotations

import hmac
import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace
from typing import Any, Final

from app.learning.practice.exercises import MAX_TRIES, Exercise
from app.learning.practice.jobs import PartResponse
from raft_core.practice import LEVELS, ProblemKey

FORMAT: Final = "orbital-raft-attempts"
VERSION: Final = 1


@dataclass(frozen=True)
class SavedAttempt:
    """A finished attempt at the problem of a scenario, which is named LESSON/SCENARIO. Graders ignore `correct`.

    `previous` is empty in a scenario's first attempt. The static site and version 0.11.0 give no `signature`.
    """

    scenario: str
    key: ProblemKey
    answers: tuple[PartResponse, ...]
    correct: bool
    at_s: int
    previous: str = ""
    signature: str = ""

    def signed(self, key: bytes) -> SavedAttempt:
        """Return the attempt with a signature of all its other fields."""
        # The prefix keeps this use of the signing key apart from the others.
        message = b"attempt\n" + json.dumps(asdict(replace(self, signature="")), sort_keys=True).encode()
        return replace(self, signature=hmac.new(key, message, "sha256").hexdigest())


@dataclass(frozen=True)
class SavedExercise:
    """An exercise of a homework, with a student's attempts. Only the signature of the whole file covers them."""

    lesson: str
    exercise: Exercise
    attempts: tuple[SavedAttempt, ...]


def check_attempts(attempts: Sequence[SavedAttempt], key: bytes) -> list[bool]:
    """Return for each attempt whether it has the right signature, and so do the attempts before it."""
    valid, found = {""}, []
    for each in attempts:
        is_right = hmac.compare_digest(each.signed(key).signature.encode(), each.signature.encode(errors="replace"))
        found.append(is_right and each.previous in valid)
        if found[-1]:
            valid.add(each.signature)
    return found


def write_attempts(attempts: Sequence[SavedAttempt], homework: Sequence[SavedExercise] = ()) -> str:
    """Return the JSON document with some attempts, and the exercises of a homework."""
    more = {"homework": list(map(asdict, homework))} if homework else {}
    return json.dumps({"format": FORMAT, "version": VERSION, "attempts": list(map(asdict, attempts)), **more})


def read_attempts(content: bytes) -> tuple[list[SavedAttempt], list[SavedExercise]]:
    """Return the attempts and the homework's exercises in a JSON document, or none if it is invalid."""
    try:
        document = json.loads(content)
        if (document["format"], document["version"]) == (FORMAT, VERSION):
            homework = document.get("homework", ())
            return list(map(_read_attempt, document["attempts"])), list(map(_read_exercise, homework))
    except (ValueError, KeyError, TypeError, RecursionError):
        pass
    return [], []


def _read_exercise(fields: dict[str, Any]) -> SavedExercise:
    lesson, exercise = fields["lesson"], Exercise(**fields["exercise"])
    texts = lesson, exercise.id, exercise.type, exercise.topic, exercise.scenario
    numbers = exercise.level, exercise.needed, exercise.tries, exercise.window
    if {*map(type, texts)} != {str} or {*map(type, numbers)} != {int}:
        raise TypeError("a field of an exercise is invalid")
    if exercise.level not in LEVELS or not 0 < exercise.needed <= exercise.tries <= MAX_TRIES:
        raise ValueError("a number of an exercise is out of range")
    return SavedExercise(lesson, exercise, tuple(map(_read_attempt, fields["attempts"])))


def _read_attempt(fields: dict[str, Any]) -> SavedAttempt:
    answers = tuple(PartResponse(**each) for each in fields["answers"])
    fields = {**fields, "key": ProblemKey(**fields["key"]), "answers": answers}
    attempt = SavedAttempt(**fields)
    key = attempt.key
    texts = attempt.scenario, attempt.previous, attempt.signature, key.type
    numbers = attempt.at_s, key.level, key.seed, key.version
    if {*map(type, texts)} != {str} or {*map(type, numbers)} != {int} or not 0 <= attempt.at_s < 2**32:
        raise TypeError("a field of an attempt is invalid")
    return attempt
