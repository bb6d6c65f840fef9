"""The records in the journal stream of a lecture."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Annotated, Any, Final

from app.common.wire.lectures import Cell, Given, Role
from app.learning.practice.records import AttemptFields, KeyFields
from app.storage.typed_records import Personal, StreamType, Subject, TimedRecord, optional
from app.storage.unknown_names import NamesOf
from app.teaching.event_log.records import MemberRecord
from app.teaching.sessions.records import PersonFields, PlaceFields, SessionRecord, SettingsRecord

GRADING_VERSION: Final = 2
"""The rules by which a new lecture's archive is written. A stored lecture keeps its version, and so its points.

In version 1, a vote that the presenter skipped is judged, and a branch is left out if it only decides a wrong answer.
"""

# The lecture


class LectureOpened(SettingsRecord, kind="opened"):
    """The lecture was created. It has a `place` if an early release made it for a link on a platform."""

    code: str
    course: str = optional("")
    place: PlaceFields | None = optional(None)
    grading_version: int = optional(1)


class RoundStarted(TimedRecord, kind="moved"):
    """The class has moved to a new room, with a scenario, a sandbox or the handout of a `puzzle`."""

    room: str
    lesson: str | None
    scenario: str | None
    title: str
    revision: str = ""
    puzzle: str = optional("")


class StepPresented(TimedRecord, kind="presented"):
    """The class has seen a step of the current scenario for the first time."""

    step: str


class LectureSwitched(SettingsRecord, kind="switched"):
    """The presenter has changed some switches."""

    locked: bool | None = optional(None)
    frozen: bool | None = optional(None)
    names_hidden: bool | None = optional(None)
    follow_me: bool | None = optional(None)


class ControlHanded(TimedRecord, kind="handed"):
    """A member has got control of the presenter's room. With None, the presenter has taken it back."""

    member: Subject[str | None]


class LectureEnded(TimedRecord, kind="ended"):
    """The presenter has ended the lecture."""


# Members


class MemberJoined(MemberRecord, kind="joined"):
    """A member has joined. One who came from a course or a platform has an `account` and a `person`."""

    name: Personal[str]
    pseudonym: str
    role: Role
    account: Personal[str] = optional("")
    person: Personal[PersonFields | None] = optional(None)


class MemberRoleChanged(MemberRecord, kind="role"):
    """A member has become a presenter or a learner."""

    role: Role


class MemberRemoved(MemberRecord, kind="removed"):
    """The presenter has removed a member."""


class PresenterLeft(TimedRecord, kind="presenter_left"):
    """A presenter was demoted or removed. The record names nobody, so that it outlasts their erasure."""


class MemberExplored(MemberRecord, kind="explored"):
    """A member has forked a private room from a position of the presenter's room `of`."""

    room: str
    of: str | None = None
    branch: str
    position: int
    time_us: int


class StandingChanged(MemberRecord, kind="progress"):
    """A member's `Standing` in one of their private rooms has changed."""

    room: str | None = optional(None)
    step: int
    goals: Sequence[Annotated[Mapping[str, Any], NamesOf(Cell)]]
    answers: Mapping[str, Annotated[Mapping[str, Any], NamesOf(Given)]]
    goal_points: int
    forks: int
    forks_at_one: int
    done: bool
    watched: Sequence[str] = optional(())


class HandMoved(MemberRecord, kind="hand"):
    """A member has raised or lowered their hand."""

    up: bool


# Questions


class PollRecord(TimedRecord):
    """A record about the poll of one question."""

    question: str


class PollOpened(PollRecord, kind="asked"):
    """A question was asked. `options` has pairs of an ID and a text. The presenter wrote an `own` question."""

    room: str | None = optional(None)
    prompt: str
    step: int
    options: Sequence[Sequence[str]]
    blanks: Sequence[str] = optional(())
    own: bool = optional(False)


class VoteCast(PollRecord, MemberRecord, kind="voted"):
    """A member has voted, or skipped with None. `alone` marks an answer from a private room.

    Such an answer is `in_time` if it was given while the class was voting.
    """

    choice: str | None
    position: int
    branch: str = optional("")
    alone: bool = optional(False)
    in_time: bool = optional(False)


class PollClosed(PollRecord, kind="closed"):
    """The vote was closed while the members `away` were absent. If it is `held`, the run still waits."""

    away: Sequence[str] = ()
    held: bool = False


class PollReopened(PollRecord, kind="reopened"):
    """A second round of the vote has begun."""


class PollReleased(PollRecord, kind="released"):
    """The run no longer waits for a closed vote."""


class PollDecided(PollRecord, kind="decided"):
    """The run has decided a question. `verdicts` says for each choice whether it was right, and has its feedback.

    `outdated` has the branches and positions of the votes that this run cannot judge. For a repair, `marked` has the
    blank that makes each choice fail, and `right` has the repairs that hold.
    """

    came_true: str
    verdicts: Mapping[str, tuple[bool | None, str | None]]
    outdated: Sequence[Sequence[str | int]] | None = optional(None)
    marked: Mapping[str, str | None] | None = optional(None)
    right: Sequence[str] | None = optional(None)


class PollRevealed(PollRecord, kind="revealed"):
    """The presenter has shown or hidden the votes."""

    revealed: bool


# Practice problems


class ProblemPosed(PollRecord, kind="posed"):
    """The presenter has posed a problem."""

    key: KeyFields
    digest: str
    graded: bool = True


class ProblemAttempted(PollRecord, MemberRecord, kind="attempted"):
    """A member has answered a problem."""

    attempt: AttemptFields


class ProblemDismissed(TimedRecord, kind="dismissed"):
    """The presenter has put the problem away."""


class DemonstrationStarted(TimedRecord, kind="demonstrated"):
    """The class watches a `Demonstration` instead of its scenario."""

    room: str
    title: str
    caption: str
    start: int


class DemonstrationEnded(TimedRecord, kind="returned"):
    """The class has returned to its scenario."""


LectureRecord = (
    SessionRecord
    | LectureOpened
    | RoundStarted
    | StepPresented
    | LectureSwitched
    | ControlHanded
    | LectureEnded
    | MemberJoined
    | MemberRoleChanged
    | MemberRemoved
    | PresenterLeft
    | MemberExplored
    | StandingChanged
    | HandMoved
    | PollOpened
    | VoteCast
    | PollClosed
    | PollReopened
    | PollReleased
    | PollDecided
    | PollRevealed
    | ProblemPosed
    | ProblemAttempted
    | ProblemDismissed
    | DemonstrationStarted
    | DemonstrationEnded
)
LECTURE_STREAM: Final = StreamType[LectureRecord]("class:", LectureRecord)
