"""The records in a student's two journal streams of graded problems."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final, NotRequired, TypedDict

from app.learning.practice.documents import Document
from app.storage.typed_records import StreamType, TypedRecord


class KeyFields(TypedDict):
    """A stored `ProblemKey`."""

    type: str
    level: int
    seed: int
    version: NotRequired[int]


class OutcomeFields(TypedDict):
    """A stored `AttemptOutcome`."""

    key: KeyFields
    finished: bool
    correct: bool
    at_s: int
    misconception: str | None
    parts: int


class PartFields(TypedDict):
    """A stored `JudgedPart`. Its values are documents for the browser, which are stored and sent as they are."""

    part: Document
    response: Mapping[str, Any]
    verdict: Document


class AttemptFields(TypedDict):
    """A stored `Attempt`, with the version of its format."""

    version: int
    key: KeyFields
    parts: Sequence[PartFields]
    finished: bool
    at_s: int


class ProblemsBegun(TypedRecord, kind="began"):
    """The student has opened their first problem. `version` is that of the generators."""

    salt: str
    version: int = 1


class ProblemRecord(TypedRecord):
    """A record about the problem with this number, counted from 1, among those of an `Exercise`."""

    exercise: str
    number: int


class OutcomeStored(ProblemRecord, kind="outcome"):
    """The outcome of a problem. Each part of a problem adds a record that supersedes the previous one."""

    outcome: OutcomeFields


class AttemptStored(ProblemRecord, kind="attempt"):
    """The problem as it was posed and answered so far."""

    attempt: AttemptFields


OutcomeRecord = ProblemsBegun | OutcomeStored
OUTCOME_STREAM: Final = StreamType[OutcomeRecord]("outcomes:", OutcomeRecord)
ATTEMPT_STREAM: Final = StreamType[AttemptStored]("attempts:", AttemptStored)
