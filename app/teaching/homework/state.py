"""The state of a homework assignment, computed from its journal records."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any, Final

from app.learning.practice.exercises import Exercise
from app.storage.typed_records import ABSENT
from app.teaching.event_log.records import MemberRecord
from app.teaching.homework.records import (
    HOMEWORK_STREAM,
    AnswerLocked,
    AttemptRecord,
    CollectedAtDueDate,
    CollectedOnClosing,
    CollectingLateWork,
    ExtensionCollected,
    ExtensionNoted,
    GoalsChanged,
    HandedIn,
    HintsOpened,
    HomeworkChanged,
    HomeworkReopened,
    HomeworkSet,
    IdentityKind,
    IdentityRecord,
    PointsEarned,
    ProblemAnswered,
    RoomBegun,
    RulesRead,
    RuleTried,
    ScoreCached,
    ScoreSent,
    ScoreVerified,
    SectionNamed,
    ServicesNamed,
    StudentActed,
    StudentCame,
    StudentRenamed,
)
from app.teaching.roster.entries import RosterEntry, RosterMember
from app.teaching.roster_files.people import Person
from app.teaching.sessions.records import SettingsRecord
from app.teaching.sessions.resource_link import ResourceLink
from app.teaching.sessions.state import SessionState

DAY_S: Final = 86_400
MAX_DUE: Final = 32_503_680_000
"""The latest due date: the year 3000, as a Unix timestamp."""


@dataclass(slots=True)
class ScenarioWork:
    """A student's work on one scenario: its rooms, oldest first, and the number of goals met."""

    rooms: list[str] = field(default_factory=list)
    met: int = 0
    goals: int = 0
    met_goals: frozenset[str] = frozenset()
    skipped_goals: frozenset[str] = frozenset()
    """The goals that the student has jumped over, and has not met in any room."""
    shown_outcomes: frozenset[str] = frozenset()
    """The questions whose outcomes the student has seen in any room."""
    locked_answers: dict[str, str] = field(default_factory=dict)
    """The student's first choice in any room, by question."""
    rules: dict[str, list[str]] = field(default_factory=dict)
    """For each repair, the different rules that the student has tested, in order."""
    hints: dict[str, int] = field(default_factory=dict)
    """For each step of a round, the number of opened hints. Its solution counts as the last one."""
    is_early: bool = False
    """Whether a version before 0.7.0 began it. Those before 0.6.0 recorded neither rules nor hints."""
    has_read_rules: bool = False
    """Whether the rules of such an attempt were read from its rooms."""


@dataclass(slots=True)
class PlatformScore:
    """A verified score, and the status of its delivery to the learning platform.

    `told_at` is the time at which the platform accepted it. Until then, `trouble` describes the last failure. `refusal`
    is the code of a permanent failure, after which the score is not sent again.
    """

    given: float
    possible: float
    told_at: int | None = None
    trouble: str = ""
    refusal: str = ""


@dataclass(slots=True)
class HomeworkStudent:
    """An enrolled student. The server signs `identity` into all their traces."""

    id: str
    identity: str
    began: int
    attempts: dict[str, ScenarioWork] = field(default_factory=dict)
    has_unsubmitted_work: bool = False
    """Whether the student has worked since the last submission."""
    handed_in: int | None = None
    files: int = 0
    """The number of uploaded recordings."""
    account: str = ""
    """The student's ID in a course or on a learning platform."""
    section: str = ""
    """The student's section, as the learning platform names it."""
    score: PlatformScore | None = None
    missing: tuple[str, ...] = ()
    """The scenarios of the rooms that could not be opened at the last hand-in."""
    has_sent_score: bool = False
    """Whether the platform has accepted any score of the student for this homework."""
    submissions: int = 0
    """The number of times that traces were handed in."""
    problem_answers: int = 0
    """The number of answers to generated problems, which count without being handed in."""
    acted_at: int = 0
    """The time of the student's last action in a room, accurate to a day."""
    has_unsubmitted_points: bool = False
    """Whether the student has earned points in a room since the last submission."""

    @property
    def has_work(self) -> bool:
        """Whether the student has opened a scenario, uploaded a file or answered a problem."""
        return bool(self.attempts or self.files or self.problem_answers)

    @property
    def rooms(self) -> list[tuple[str, str]]:
        """The student's rooms as pairs of scenario and room ID."""
        return [(scenario, room) for scenario, attempt in self.attempts.items() for room in attempt.rooms]


class HomeworkState(SessionState):
    """An assignment's settings and students."""

    def __init__(self, identity: str) -> None:
        super().__init__(identity)
        self.lesson = ""
        self.revision = ""
        """The revision of the lesson that the homework was set with. Homework of early versions names none."""
        self.scenarios: tuple[str, ...] = ()
        self.asks: IdentityKind = "name"
        self.exercises: tuple[Exercise, ...] = ()
        self.set = 0
        self.students: dict[str, HomeworkStudent] = {}
        self.collected_due: int | None = None
        """The due date at which the server has collected the work."""
        self.collected_on_closing = False
        self.collects_on_closing = True
        """False if an early version closed the homework. It collected only at the due date, and the grades stay so."""
        self.collects_late_from: int | None = None
        """The time from which late work is collected. What earlier versions left uncollected stays so."""
        self.uncollected_extensions: set[str] = set()
        """The members whose work is to be collected when their extension ends or is removed."""
        self.noted_extensions: dict[str, int | None] = {}
        """By member, the last extension that the collection has seen, so that each is collected once."""
        self.services: Mapping[str, str] = {}
        """The URLs of the learning platform's grade and roster services, by name."""
        self.room_owners: dict[str, tuple[HomeworkStudent, str]] = {}
        """The student and the scenario of each room."""

    @property
    def room_names(self) -> list[str]:
        """The IDs of all students' rooms."""
        return list(self.room_owners)

    @property
    def last_active_at(self) -> int:
        """The due date or the time of the last work, whichever is later."""
        worked = [max(each.began, each.acted_at, each.handed_in or 0) for each in self.students.values()]
        return max(self.set, self.settings.due or 0, *worked)

    def extension(self, member: str) -> int | None:
        """Return when a member's extension ends, or None if they have none."""
        return self.owner.extension(member) if self.owner is not None else None

    def due_for(self, student: HomeworkStudent) -> int | None:
        """Return a student's due date, which an extension can only postpone."""
        due = self.settings.due
        return max(due, self.extension(student.id) or 0) if due is not None else None

    def is_open_for(self, student: HomeworkStudent, now: float) -> bool:
        """Return whether a student can work. Closed homework stays open until their extension ends."""
        settings = self.settings
        return settings.open or (not settings.is_scheduled and now < (self.extension(student.id) or 0))

    def is_over_for(self, student: HomeworkStudent, now: float) -> bool:
        """Return whether a student can no longer hand in. Postponed homework opens again."""
        return not self.is_open_for(student, now) and not self.settings.is_scheduled

    @property
    def closed_at(self) -> int | None:
        """The closing time, if it has passed and the work is collected at it."""
        return self.settings.closed_at if self.collects_on_closing else None

    @property
    def collected_at(self) -> int | None:
        """The earliest date at which the work of students without an extension was collected, if any."""
        return min((date for date in (self.collected_due, self.closed_at) if date is not None), default=None)

    def days_late(self, student: HomeworkStudent, at: int) -> int:
        """Return the days between the due date and `at`, rounded up, or 0 if `at` is not late."""
        due = self.due_for(student)
        return -((due - at) // DAY_S) if due is not None and at > due else 0

    @property
    def points(self) -> dict[str, Any]:
        """The rubric settings for late and unsigned work."""
        settings = self.settings
        return penalty_settings(settings.due, settings.late_per_day, settings.unsigned)

    def person(self, identity: str) -> Person:
        """Return a Person for a typed identity."""
        match self.asks:
            case "name":
                return Person(identity)
            case "id":
                return Person(identity, id=identity)
            case "email":
                return Person(identity, email=identity)

    def holder_of(self, identity: str, entry: RosterEntry | None) -> str | None:
        """Return the ID of the student who has taken an entry, or an identity that is not on the roster."""
        if entry is not None:
            return self.roster.matching.holders.get(entry.id)
        member = self.roster.by_identity(identity)
        return member.id if member is not None else None

    def student_of(self, account: str) -> HomeworkStudent | None:
        """Return the student with an account from a course or a learning platform."""
        member = self.roster.by_account(account)
        return self.students[member.id] if member is not None else None

    def apply(self, kind: str, data: Mapping[str, Any]) -> None:  # noqa: C901 - one case for each kind
        """Apply a stored record."""
        match record := HOMEWORK_STREAM.read(kind, data):
            case HomeworkSet():
                self._create(record)
            case HomeworkChanged():
                self._change(record, record.closed_at, collects=record.collect is not None)
            case ServicesNamed():
                self.services = record.services
            case CollectedAtDueDate():
                self.collected_due = self.initial_settings.due if record.due is ABSENT else record.due
            case CollectedOnClosing():
                self.collected_on_closing = True
            case CollectingLateWork():
                self.collects_late_from = record.at
            case HomeworkReopened():
                self.collected_on_closing, self.collects_on_closing = False, True
            case StudentCame():
                self.students[record.member] = HomeworkStudent(
                    record.member, record.identity, record.at, account=record.account
                )
                self._enrol(record)
            case StudentRenamed():
                self._rename(record)
            case ExtensionNoted():
                self._note_extension(record)
            case ExtensionCollected():
                self.uncollected_extensions.discard(record.member)
            case SectionNamed():
                self.students[record.member].section = record.section
            case ScoreVerified():
                self.students[record.member].score = PlatformScore(record.given, record.possible)
            case ScoreSent():
                self._note_delivery(record)
            case StudentActed():
                self._note_work(record)
            case PointsEarned():
                self.students[record.member].has_unsubmitted_points = True
            case ProblemAnswered():
                self._count_answer(record)
            case HandedIn():
                self._hand_in(record)
            case RoomBegun():
                self._add_room(record)
            case GoalsChanged():
                self._change_goals(record)
            case AnswerLocked():
                self._attempt(record).locked_answers.setdefault(record.question, record.choice)
            case RuleTried():
                self._attempt(record).rules.setdefault(record.question, []).append(record.rule)
            case RulesRead():
                self._add_earlier_rules(record)
            case HintsOpened():
                hints = self._attempt(record).hints
                hints[record.step] = max(hints.get(record.step, 0), record.opened)
            case ScoreCached() | None:
                pass
            case _:
                # The type checker refuses this call if a kind of the homework has no case above.
                self._apply_shared(record)

    # Records about the assignment

    def _create(self, record: HomeworkSet) -> None:
        self.set, self.code, self.lesson = record.at, record.code, record.lesson
        self.revision, self.course = record.revision, record.course
        self.scenarios, self.asks = tuple(record.scenarios), record.asks
        self.resource_link = ResourceLink(**record.place) if record.place else None
        self.exercises = tuple(Exercise(**each) for each in record.exercises)
        self._change(record)

    def _change(self, record: SettingsRecord, closed_at: int | None = None, *, collects: bool = False) -> None:
        was_open = self.initial_settings.open
        self._change_settings(record)
        if record.due is not ABSENT:
            self.collected_due = None
        if self.initial_settings.open != was_open:
            self.initial_settings = replace(
                self.initial_settings, closed_at=closed_at or record.at if was_open else None
            )
            self.collected_on_closing, self.collects_on_closing = False, not was_open or collects

    # Records about students

    def _rename(self, record: StudentRenamed) -> None:
        student = self.students[record.member]
        if student.has_work:
            self.former_identities.setdefault(student.id, []).append(student.identity)
        student.identity = record.identity
        self._enrol(record)

    def _enrol(self, record: IdentityRecord) -> None:
        student = self.students[record.member]
        person = Person(**record.person) if record.person is not None else self.person(student.identity)
        member = RosterMember(student.id, person, student.identity, student.account, picked=record.picked or None)
        # Records of earlier versions do not name the entry, but have its label as the identity.
        if record.picked is ABSENT and not student.account and (entry := self.roster.pick(student.identity, self.asks)):
            member.picked = entry.id
        self.roster.enrol(member)

    def _note_extension(self, record: ExtensionNoted) -> None:
        # A removed extension stays uncollected, because it may have kept the student out of a collection.
        if record.due is not None and record.member in self.students:
            self.uncollected_extensions.add(record.member)
        self.noted_extensions[record.member] = record.due

    def _note_delivery(self, record: ScoreSent) -> None:
        student = self.students[record.member]
        score = student.score
        if score is not None:
            student.has_sent_score |= not record.trouble
            score.trouble, score.refusal = record.trouble, record.refusal
            score.told_at = None if record.trouble else record.at

    def _note_work(self, record: MemberRecord) -> None:
        student = self.students[record.member]
        student.has_unsubmitted_work, student.acted_at = True, record.at

    def _count_answer(self, record: ProblemAnswered) -> None:
        student = self.students[record.member]
        student.problem_answers += 1
        student.acted_at = record.at
        student.has_unsubmitted_work |= student.handed_in is None

    def _hand_in(self, record: HandedIn) -> None:
        student = self.students[record.member]
        student.handed_in = record.time or record.at
        student.submissions += 1
        if record.files:
            student.files += record.files
        else:
            student.has_unsubmitted_work = student.has_unsubmitted_points = False
            student.missing = tuple(record.missing)

    def _forget(self, member: str) -> None:
        super()._forget(member)
        self.noted_extensions.pop(member, None)
        self.uncollected_extensions.discard(member)
        student = self.students.pop(member, None)
        for _, room in student.rooms if student is not None else ():
            del self.room_owners[room]

    # Records about a student's work on one scenario

    def _attempt(self, record: AttemptRecord) -> ScenarioWork:
        return self.students[record.member].attempts[record.scenario]

    def _add_room(self, record: RoomBegun) -> None:
        student = self.students[record.member]
        student.attempts.setdefault(record.scenario, ScenarioWork(is_early=not record.has_tries)).rooms.append(
            record.room
        )
        self.room_owners[record.room] = student, record.scenario
        self._note_work(record)

    def _change_goals(self, record: GoalsChanged) -> None:
        attempt = self._attempt(record)
        attempt.met_goals |= frozenset(record.met_goals)
        attempt.skipped_goals = attempt.skipped_goals.union(record.skipped_goals) - attempt.met_goals
        attempt.shown_outcomes |= frozenset(record.shown_outcomes)
        # Records of earlier versions have only a number, which counted skipped goals as met.
        attempt.met = record.met if attempt.skipped_goals else max(attempt.met, record.met)
        attempt.goals = record.goals

    def _add_earlier_rules(self, record: RulesRead) -> None:
        attempt = self._attempt(record)
        attempt.has_read_rules = True
        for question, rules in record.rules.items():
            attempt.rules[question] = list(dict.fromkeys([*rules, *attempt.rules.get(question, ())]))


def penalty_settings(due: int | None, late_per_day: float, unsigned: float) -> dict[str, Any]:
    """Return the keys of a rubric for late and unsigned work."""
    date = {"due": datetime.fromtimestamp(due, UTC).isoformat()} if due is not None else {}
    return {**date, "late_per_day": late_per_day, "unsigned": unsigned}
