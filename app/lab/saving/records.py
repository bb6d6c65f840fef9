"""The records in the journal stream of a room: its setup, and every action in it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Final, NamedTuple, Self

from app.storage.typed_records import ABSENT, Absent, StreamType, TypedRecord, optional
from raft_core.edition import FIRST


class Edge(NamedTuple):
    """The end of a branch. `check` is the digest of its steps after position `since`, or empty if unknown."""

    position: int
    time_us: int
    check: str = ""
    since: int = 0


class RoomOpened(TypedRecord, kind="opened"):
    """The room's setup. `life` names its first generation, and `replay` has the fields of a `Replay`.

    `is_signable` is None in the records of versions up to 0.10.0, which did not check the traces that they opened.
    """

    engine: str
    edition: int = FIRST
    script: str
    title: str
    language: str
    lesson: str
    revision: str = ""
    created: int
    life: str
    replay: Mapping[str, Any] | None
    is_signable: bool | None = optional(None)


class RoomRestored(TypedRecord, kind="woken"):
    """The room was restored as the generation `life`, with its branches at these positions."""

    life: str
    began_at: dict[str, int]


class NotesPacked(TypedRecord, kind="packed"):
    """Many records in one, each as a pair of its kind and its fields."""

    notes: Sequence[Sequence[Any]]


class BranchRecord(TypedRecord):
    """A record about one branch."""

    branch: str


class BranchForked(BranchRecord, kind="forked"):
    """The branch `id` was forked from this one. It may replace it, or have been made to open a lesson's step."""

    position: int
    id: str
    replaces: bool = optional(False)
    opens_step: bool = optional(False)


class BranchSelected(BranchRecord, kind="turned"):
    """The branch has become the active one."""


class BranchReopened(BranchRecord, kind="reopened"):
    """A step was opened again on the branch that had been made for it."""


class BranchNamed(BranchRecord, kind="named"):
    """The branch has got a name."""

    name: str


class RunAnnotated(BranchRecord, kind="annotated"):
    """A `title`, `marks` or `note` directive was applied at a position. `id` is that of the note."""

    position: int
    directive: str
    id: str = optional("")


class NoteDeleted(BranchRecord, kind="unnoted"):
    """A note was deleted."""

    id: str


class SkippingEnded(BranchRecord, kind="skipped"):
    """The lab has given the lesson back to the learner, at `step` if it got there."""

    step: int | Absent | None = optional(ABSENT)


class DesignsResumed(BranchRecord, kind="designs"):
    """The actions that the learner's designs have planned are scheduled again."""


class EdgeRecord(BranchRecord):
    """A record about the end of a branch, with its position, its time and a digest of its steps in `at`.

    A partial digest is in `since`, because earlier versions assume that a digest in `at` starts at the first step.
    """

    at: Sequence[Any] = ()
    since: Sequence[Any] | None = optional(None)

    @property
    def edge(self) -> Edge:
        """The end of the branch at the time of the record."""
        position, time_us, *check = self.at
        if self.since is not None:
            since, digest = self.since
            return Edge(position, time_us, digest, since)
        return Edge(position, time_us, *check)

    def with_edge(self, edge: Edge) -> Self:
        """Return this record at an edge."""
        if not edge.since:
            return replace(self, at=[edge.position, edge.time_us, edge.check])
        return replace(self, at=[edge.position, edge.time_us], since=[edge.since, edge.check])


class EdgeReached(EdgeRecord, kind="reached"):
    """Playback has advanced the branch."""


class DirectiveRun(EdgeRecord, kind="did"):
    """A line of Raft script was run. `who` is the role of its author, such as the learner or the lesson."""

    directive: str
    who: str


class DirectiveRefused(EdgeRecord, kind="refused"):
    """A rule has refused a directive, which a lesson may depend on."""

    rule: str
    directive: str
    who: str | None = optional(None)


class QuestionAnswered(EdgeRecord, kind="answered"):
    """A question was answered, or skipped with None. `told` marks an answer from before the room was saved."""

    question: str
    choice: str | None
    answered_s: int | None = None
    is_late: bool = optional(False)
    told: bool = optional(False)


class MovesPlanned(EdgeRecord, kind="planned"):
    """Directives were scheduled, each as a pair of its time and its text."""

    moves: Sequence[tuple[int, str]]
    who: str


class SkippingBegan(EdgeRecord, kind="skipping"):
    """The lab plays the lesson up to a later step, so these goals and questions are skipped."""

    goals: Sequence[str]
    questions: Sequence[str]


RoomRecord = (
    RoomOpened
    | RoomRestored
    | NotesPacked
    | BranchForked
    | BranchSelected
    | BranchReopened
    | BranchNamed
    | RunAnnotated
    | NoteDeleted
    | SkippingEnded
    | DesignsResumed
    | EdgeReached
    | DirectiveRun
    | DirectiveRefused
    | QuestionAnswered
    | MovesPlanned
    | SkippingBegan
)
ROOM_STREAM: Final = StreamType[RoomRecord]("room:", RoomRecord)
