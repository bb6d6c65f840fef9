"""The record of a student's attempt at a problem, which can be shown and graded without the generator."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Final, cast

from app.learning.practice.documents import translate
from app.learning.practice.jobs import JudgedPart
from raft_core.practice import ProblemKey

if TYPE_CHECKING:
    from app.learning.practice.records import AttemptFields, KeyFields, PartFields

VERSION: Final = 1
_NOT_STORED: Final = ("demonstrations", "proof", "next_part")
"""Runs are most of a verdict's size and do not affect a grade. The next part has its own record."""


@dataclass(frozen=True)
class Attempt:
    """The parts of a problem as they were posed, in English, with the responses and verdicts.

    It is not `finished` while the student has answered every part so far correctly, and another part follows. `at_s`
    is the time of the last answer, in seconds since 1970.
    """

    key: ProblemKey
    parts: tuple[JudgedPart, ...]
    finished: bool
    at_s: int

    @classmethod
    def from_judged_parts(cls, key: ProblemKey, judged: Sequence[JudgedPart], at_s: int) -> Attempt:
        """Create the record from the result of `Practice.judge`."""
        parts = tuple(
            replace(each, verdict={name: value for name, value in each.verdict.items() if name not in _NOT_STORED})
            for each in judged
        )
        return cls(key, parts, judged[-1].verdict["next_part"] is None, at_s)

    @classmethod
    def from_json(cls, data: AttemptFields) -> Attempt:
        """Read a stored attempt, even of a type that no longer exists. Raises ValueError for another format."""
        if data.get("version") != VERSION:
            raise ValueError(f"cannot read an attempt of version {data.get('version')!r}; this program reads {VERSION}")
        try:
            parts = tuple(JudgedPart(**each) for each in data["parts"])
            return cls(ProblemKey.from_json(data["key"]), parts, data["finished"], data["at_s"])
        except (KeyError, TypeError) as error:
            raise ValueError(f"the attempt is damaged: {error}") from None

    def to_json(self) -> AttemptFields:
        """Return the record as plain JSON values, for the `data` of a journal record."""
        parts = [cast("PartFields", translate(vars(each), str)) for each in self.parts]
        key = key_fields(self.key)
        return {"version": VERSION, "key": key, "parts": parts, "finished": self.finished, "at_s": self.at_s}

    @property
    def correct(self) -> bool:
        """Whether every part of the problem was answered correctly."""
        return self.finished and all(each.verdict["correct"] for each in self.parts)

    @property
    def misconception(self) -> str | None:
        """The name of the wrong rule that explains the last response, if one was recognised."""
        found = self.parts[-1].verdict["misconception"]
        return None if found is None else str(found["name"])


def key_fields(key: ProblemKey) -> KeyFields:
    """Return a problem's key as it is stored."""
    return {"type": key.type, "level": key.level, "seed": key.seed, "version": key.version}
