"""The records in the journal stream of a homework assignment."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final, Literal, TypedDict

from app.storage.typed_records import ABSENT, Absent, Personal, StreamType, TimedRecord, optional
from app.teaching.event_log.records import MemberRecord
from app.teaching.sessions.records import PersonFields, PlaceFields, SessionRecord, SettingsRecord

IdentityKind = Literal["name", "id", "email"]
"""The ways in which students can identify themselves."""


class ExerciseFields(TypedDict):
    """A stored `Exercise`."""

    id: str
    type: str
    level: int
    needed: int
    tries: int
    window: int
    topic: str
    scenario: str


# The assignment


class HomeworkSet(SettingsRecord, kind="set"):
    """The homework was created. It has a `place` if an early release made it for a link on a platform."""

    code: str
    lesson: str
    revision: str = ""
    scenarios: Sequence[str]
    asks: IdentityKind
    exercises: Sequence[ExerciseFields] = ()
    course: str = optional("")
    place: PlaceFields | None = optional(None)


class HomeworkChanged(SettingsRecord, kind="changed"):
    """An earlier release changed the settings. It wrote `collect` if it collected the work on closing."""

    closed_at: int | None = optional(None)
    collect: bool | None = optional(None)


class ServicesNamed(TimedRecord, kind="serviced"):
    """The release `736d5e8` stored the URLs of a learning platform's services."""

    services: Mapping[str, str]


class CollectedAtDueDate(TimedRecord, kind="collected"):
    """The work was collected at the date `due`. With None, it has to be collected again."""

    due: int | Absent | None = optional(ABSENT)


class CollectedOnClosing(TimedRecord, kind="collected_on_closing"):
    """The work was collected when the homework closed."""


class CollectingLateWork(TimedRecord, kind="collecting_late"):
    """Late work is collected from now on."""


class HomeworkReopened(TimedRecord, kind="reopened"):
    """The closed homework is open again, so its work has to be collected at the next closing."""


# Students


class IdentityRecord(MemberRecord):
    """A record with a student's identity. `picked` is the ID of the roster entry that they chose, if any."""

    identity: Personal[str]
    picked: str | Absent | None = optional(ABSENT)
    person: Personal[PersonFields | None] = optional(None)


class StudentCame(IdentityRecord, kind="came"):
    """A student has enrolled. One who came from a course or a platform has an `account` and a `person`."""

    account: Personal[str] = optional("")


class StudentRenamed(IdentityRecord, kind="renamed"):
    """A student has corrected their identity."""


class ExtensionNoted(MemberRecord, kind="extended"):
    """The collection has seen a student's extension, or with None its removal."""

    due: int | None


class ExtensionCollected(MemberRecord, kind="extension_collected"):
    """A student's work was collected at the end of their extension."""


class SectionNamed(MemberRecord, kind="placed"):
    """The learning platform has named a student's section."""

    section: Personal[str]


class ScoreCached(MemberRecord, kind="graded"):
    """An earlier release cached a score here. It is not read, because the course computes and stores the grades."""

    score: object


class ScoreVerified(MemberRecord, kind="scored"):
    """The release `736d5e8` computed a score for the learning platform."""

    given: float
    possible: float


class ScoreSent(MemberRecord, kind="told"):
    """The release `736d5e8` tried to send a score. `trouble` is empty if the platform accepted it."""

    trouble: str
    refusal: str = ""


class StudentActed(MemberRecord, kind="acted"):
    """A student has worked since their last submission."""


class PointsEarned(MemberRecord, kind="earned"):
    """A student has earned points since their last submission."""


class ProblemAnswered(MemberRecord, kind="answered_problem"):
    """A student has answered a generated problem. The answer is in their own streams."""


class HandedIn(MemberRecord, kind="handed_in"):
    """A student has uploaded `files`, or their rooms were handed in, apart from those of the `missing` scenarios.

    `time` is the date for which the server collected the work, if it did.
    """

    time: int | Absent | None = optional(ABSENT)
    missing: Sequence[str] = optional(())
    files: int = optional(0)


# A student's work on one scenario


class AttemptRecord(MemberRecord):
    """A record about a student's work on one scenario."""

    scenario: str


class RoomBegun(AttemptRecord, kind="began"):
    """A student has opened a new room. Releases before 0.7.0 did not write `has_tries`."""

    room: str
    has_tries: bool = optional(False)


class GoalsChanged(AttemptRecord, kind="progress"):
    """A student has met `met` of the scenario's `goals`. Earlier releases wrote only these numbers."""

    met: int
    goals: int
    met_goals: Sequence[str] = ()
    skipped_goals: Sequence[str] = ()
    shown_outcomes: Sequence[str] = ()


class AnswerLocked(AttemptRecord, kind="answer_locked"):
    """A student has locked in their first answer to a prediction. It also counts in their other rooms."""

    question: str
    choice: str


class RuleTried(AttemptRecord, kind="tried"):
    """A student has tested a rule as the answer to a repair."""

    question: str
    rule: str


class RulesRead(AttemptRecord, kind="rules_read"):
    """The rules that a student tested under an earlier release were read from their rooms, by question."""

    rules: Mapping[str, Sequence[str]]


class HintsOpened(AttemptRecord, kind="hinted"):
    """A student has opened the first hints of a step."""

    step: str
    opened: int


HomeworkRecord = (
    SessionRecord
    | HomeworkSet
    | HomeworkChanged
    | ServicesNamed
    | CollectedAtDueDate
    | CollectedOnClosing
    | CollectingLateWork
    | HomeworkReopened
    | StudentCame
    | StudentRenamed
    | ExtensionNoted
    | ExtensionCollected
    | SectionNamed
    | ScoreCached
    | ScoreVerified
    | ScoreSent
    | StudentActed
    | PointsEarned
    | ProblemAnswered
    | HandedIn
    | RoomBegun
    | GoalsChanged
    | AnswerLocked
    | RuleTried
    | RulesRead
    | HintsOpened
)
HOMEWORK_STREAM: Final = StreamType[HomeworkRecord]("homework:", HomeworkRecord)
