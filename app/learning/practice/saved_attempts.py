"""The attempts at generated problems that a browser keeps, and that saved work includes."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any, Final

from pydantic import BaseModel, Field

FORMAT: Final = "orbital-raft-attempts"
VERSION: Final = 1
MAX_PARTS: Final = 32


class SavedKey(BaseModel):
    """The fields of a `ProblemKey`."""

    type: str = Field(max_length=100)
    level: int
    seed: int
    version: int


class SavedAnswer(BaseModel):
    """The response to one part of a problem, and that part's digest."""

    digest: str = Field(max_length=200)
    response: Any


class SavedAttempt(BaseModel):
    """A finished attempt at the problem of a scenario, which is named LESSON/SCENARIO. Graders ignore `correct`."""

    scenario: str = Field(max_length=400)
    key: SavedKey
    answers: list[SavedAnswer] = Field(max_length=MAX_PARTS)
    correct: bool
    at_s: int = Field(ge=0, lt=2**32)


def write_attempts(attempts: Sequence[SavedAttempt]) -> str:
    """Return the JSON document with some attempts."""
    return json.dumps({"format": FORMAT, "version": VERSION, "attempts": [each.model_dump() for each in attempts]})
