"""The records in a student's journal streams of a puzzle, and the state that follows from them."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Final, assert_never

from app.storage.typed_records import OfStaff, Personal, StreamType, TimedRecord, TypedRecord


class PuzzleBegun(TimedRecord, kind="begun"):
    """The student has got a room, which replaces their earlier one.

    `variation` is the student ID that chose its server names. After a merge, that may be a former ID.
    """

    room: str
    variation: str


class PuzzleWorkedOn(TimedRecord, kind="worked_on"):
    """The student has acted for the first time since they handed in."""


class PuzzleHandedIn(TimedRecord, kind="handed_in"):
    """A run was handed in. `id` is a digest of its moves and notes, and `is_solved` is what its room said."""

    id: str
    variation: str
    is_solved: bool
    has_notes: bool


class NothingHandedIn(TimedRecord, kind="unchanged"):
    """The student's work was due or handed in, but had nothing new that counts."""


class ExplanationMarked(TimedRecord, kind="marked"):
    """Staff have given `points` out of `possible` to the hand-in `of`. With None, they have only commented."""

    of: str
    points: float | None
    possible: float
    comment: Personal[str]
    by: OfStaff[str]


class PuzzleTrace(TypedRecord, kind="trace"):
    """The trace of the hand-in `of`, with the student's notes. Loading a course does not read this stream."""

    of: str
    text: Personal[str]


PuzzleRecord = PuzzleBegun | PuzzleWorkedOn | PuzzleHandedIn | NothingHandedIn | ExplanationMarked
PUZZLE_STREAM: Final = StreamType[PuzzleRecord]("course-puzzle:", PuzzleRecord)
TRACE_STREAM: Final = StreamType[PuzzleTrace]("course-traces:", PuzzleTrace)


@dataclass(slots=True)
class PuzzleWork:
    """One student's work on a puzzle. `marks` has the last mark of each hand-in by its ID, the newest last."""

    begun: PuzzleBegun | None = None
    unsubmitted_since: int | None = None
    hand_ins: list[PuzzleHandedIn] = field(default_factory=list)
    marks: dict[str, ExplanationMarked] = field(default_factory=dict)

    def apply(self, record: PuzzleRecord) -> None:
        """Apply a stored record."""
        match record:
            case PuzzleBegun():
                self.begun, self.unsubmitted_since = record, None
            case PuzzleWorkedOn():
                self.unsubmitted_since = self.unsubmitted_since or record.at
            case PuzzleHandedIn():
                self.hand_ins.append(record)
                self.unsubmitted_since = None
            case NothingHandedIn():
                self.unsubmitted_since = None
            case ExplanationMarked():
                self.marks.pop(record.of, None)
                self.marks[record.of] = record
            case _:
                assert_never(record)

    @property
    def counted(self) -> PuzzleHandedIn | None:
        """The hand-in whose explanation counts: the last of those with notes, preferring one that is solved."""
        return max(reversed(self.hand_ins), key=lambda each: (each.has_notes, each.is_solved), default=None)

    def gains_from(self, new: PuzzleHandedIn) -> bool:
        """Return whether a run is the first to reach the goal, or would replace the one that counts."""
        counted = self.counted
        if counted is None or (new.is_solved and self.first_solved is None):
            return True
        return new.id != counted.id and (new.has_notes, new.is_solved) >= (counted.has_notes, counted.is_solved)

    @property
    def first_solved(self) -> PuzzleHandedIn | None:
        """The hand-in whose time decides whether the goal was reached late."""
        return next((each for each in self.hand_ins if each.is_solved), None)

    @property
    def mark(self) -> ExplanationMarked | None:
        """The mark of the hand-in that counts, or else the latest mark of an earlier one."""
        own = self.marks.get(self.counted.id) if self.counted is not None else None
        return own or next(reversed(self.marks.values()), None)
