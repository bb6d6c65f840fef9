"""The records in the journal streams of a course's stored grades."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from app.common.wire.course.grades import Reason
from app.storage.typed_records import Personal, StreamType, Subject, TypedRecord


class GradeStored(TypedRecord, kind="graded"):
    """A student's `Marks` without reasons and notes. `attempts` has the values of each `AttemptResult`."""

    student: Subject[str]
    basis: str
    points: float
    possible: float
    submitted_at: int | None = None
    days_late: int = 0
    self_reported: bool = False
    is_untested: bool = False
    problem_points: float = 0
    right: int = 0
    answered: int = 0
    attempts: Sequence[tuple[str, int, bool, str | None, int]]
    timed_runs: Sequence[str] = ()


class ReasonsStored(TypedRecord, kind="reasons"):
    """The reasons and notes of one student's grade. A note can name them."""

    reasons: Sequence[Reason]
    notes: Personal[Sequence[str]]


GRADE_STREAM: Final = StreamType[GradeStored]("course-grades:", GradeStored)
REASON_STREAM: Final = StreamType[ReasonsStored]("course-reasons:", ReasonsStored)
