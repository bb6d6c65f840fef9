"""What a homework remembers: a fold of its records. The same records lead to the same homework, on any server."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, Final, Literal

from app.grading.people import Person
from app.practice.exercises import Exercise
from app.roster.resource_link import ResourceLink
from app.roster.roster import Entry, RosterMember
from app.roster.state import RosterState

IdentityKind = Literal["name", "id", "email"]
"""How students say who they are."""
DAY_S: Final = 86_400
MAX_DUE: Final = 32_503_680_000
"""The year 3000, in seconds since 1970: no homework is due later."""
SETTINGS: Final = ("title", "due", "late_per_day", "unsigned", "open", "weights")
"""What can be changed later."""


@dataclass(slots=True)
class Attempt:
    """A scenario as one student takes it: the rooms, the newest last, and how far it came."""

    rooms: list[str] = field(default_factory=list)
    met: int = 0
    goals: int = 0


@dataclass(slots=True)
class Score:
    """Points as the replay confirmed them, and what became of telling the learning platform.

    `told_at` is when it took them; until then `trouble` says why it has not. A `refusal` is the code of a reason that
    will not go away by itself, so the score is not sent again.
    """

    given: float
    possible: float
    told_at: int | None = None
    trouble: str = ""
    refusal: str = ""


@dataclass(slots=True, frozen=True)
class TraceScore:
    """The unscaled points for goals and questions, after penalties, with the number of right and given answers."""

    points: float
    right: int
    answered: int
    version: str = ""


@dataclass(slots=True)
class Student:
    """A student who takes the homework. `identity` is what the server signs into all their traces."""

    id: str
    identity: str
    began: int
    attempts: dict[str, Attempt] = field(default_factory=dict)
    has_unsubmitted_work: bool = False
    """Whether something was done that is not handed in."""
    handed_in: int | None = None
    files: int = 0
    """Recordings that were made elsewhere."""
    account: str = ""
    """Who it is on the learning platform of the homework."""
    section: str = ""
    """The part of the course that they are in, as that platform calls it."""
    score: Score | None = None
    missing: tuple[str, ...] = ()
    """The scenarios of the rooms that could not be opened at the last hand-in."""
    has_sent_score: bool = False
    """Whether the platform has accepted any score of the student for this homework."""
    submissions: int = 0
    """The number of times that traces were handed in."""
    problem_answers: int = 0
    """The number of answers to generated problems, which count without being handed in."""
    trace_score: TraceScore | None = None
    acted_at: int = 0
    """When the student last worked in a room, accurate to a day."""

    @property
    def rooms(self) -> list[tuple[str, str]]:
        """Every room of theirs, with its scenario."""
        return [(scenario, room) for scenario, attempt in self.attempts.items() for room in attempt.rooms]


class HomeworkState(RosterState):
    """A homework: its scenarios, its due date and its students."""

    def __init__(self, identity: str) -> None:
        super().__init__(identity)
        self.lesson = ""
        self.revision = ""
        """The revision of the lesson that the homework was set with. Homework of early versions names none."""
        self.scenarios: tuple[str, ...] = ()
        self.asks: IdentityKind = "name"
        self.due: int | None = None
        self.late_per_day = 0.0
        self.unsigned = 0.0
        self.exercises: tuple[Exercise, ...] = ()
        self.open = True
        self.set = 0
        self.students: dict[str, Student] = {}
        self.collected = False
        """Whether the server has taken in what was there on the due date."""
        self.closed_at: int | None = None
        """When it was closed. None while it is open, and if an earlier version closed it without collecting."""
        self.collected_on_closing = False
        self.extensions: dict[str, int] = {}
        """The due dates of the students who have more time, by member ID. A course grants them."""
        self.uncollected_extensions: set[str] = set()
        self.services: Mapping[str, str] = {}
        """Where that platform takes scores and tells names, by what a launch calls them."""
        self.room_owners: dict[str, tuple[Student, str]] = {}
        """The student and the scenario of each room."""

    @property
    def room_names(self) -> list[str]:
        """Every room of the homework."""
        return list(self.room_owners)

    @property
    def last_active_at(self) -> int:
        """The time from which the retention period counts: the due date or the last work, whichever is later."""
        worked = [max(each.began, each.acted_at, each.handed_in or 0) for each in self.students.values()]
        return max(self.set, self.due or 0, *worked)

    def due_for(self, student: Student) -> int | None:
        """Return a student's due date, which an extension can only postpone."""
        return max(self.due, self.extensions.get(student.id, 0)) if self.due is not None else None

    def is_open_for(self, student: Student, now: float) -> bool:
        """Return whether a student can work. Closed homework stays open until their extension ends."""
        return self.open or now < self.extensions.get(student.id, 0)

    def days_late(self, student: Student, at: int) -> int:
        """The days that have begun since the homework was due."""
        due = self.due_for(student)
        return -((due - at) // DAY_S) if due is not None and at > due else 0

    @property
    def points(self) -> dict[str, Any]:
        """What a rubric says of lateness and of runs that are not signed."""
        due = {"due": datetime.fromtimestamp(self.due, UTC).isoformat()} if self.due is not None else {}
        return {**due, "late_per_day": self.late_per_day, "unsigned": self.unsigned}

    def person(self, identity: str) -> Person:
        """A student of whom only the typed identity is known."""
        match self.asks:
            case "name":
                return Person(identity)
            case "id":
                return Person(identity, id=identity)
            case "email":
                return Person(identity, email=identity)

    def holder_of(self, identity: str, entry: Entry | None) -> str | None:
        """Return the ID of the student who has taken an entry, or an identity that is not on the class list."""
        if entry is not None:
            return self.roster.matching.holders.get(entry.id)
        member = self.roster.by_identity(identity)
        return member.id if member is not None else None

    def student_of(self, account: str) -> Student | None:
        """Return the student with an account from a course or a learning platform."""
        member = self.roster.by_account(account)
        return self.students[member.id] if member is not None else None

    # The homework.

    def _on_set(self, data: Mapping[str, Any]) -> None:
        self.set, self.code, self.lesson = data["at"], data["code"], data["lesson"]
        self.revision = data.get("revision", "")
        self.scenarios, self.asks = tuple(data["scenarios"]), data["asks"]
        self.resource_link = ResourceLink(**data["place"]) if data.get("place") else None
        self.exercises = tuple(Exercise(**each) for each in data.get("exercises", ()))
        self._on_changed(data)

    def _on_changed(self, data: Mapping[str, Any]) -> None:
        for name in SETTINGS:
            if name in data:
                setattr(self, name, data[name])
        if "due" in data:
            self.collected = False
        if self.open:
            self.closed_at = None
        elif data.get("collect"):
            self.closed_at, self.collected_on_closing = data["at"], False

    def _on_serviced(self, data: Mapping[str, Any]) -> None:
        self.services = data["services"]

    def _on_collected(self, _: Mapping[str, Any]) -> None:
        self.collected = True

    def _on_collected_on_closing(self, _: Mapping[str, Any]) -> None:
        self.collected_on_closing = True

    # Its students.

    def _on_came(self, data: Mapping[str, Any]) -> None:
        student = self.students[data["member"]] = Student(data["member"], data["identity"], data["at"])
        student.account = data.get("account", "")
        self._enrol(student, data)

    def _on_renamed(self, data: Mapping[str, Any]) -> None:
        student = self.students[data["member"]]
        if student.attempts:
            self.former_identities.setdefault(student.id, []).append(student.identity)
        student.identity = data["identity"]
        self._enrol(student, data)

    def _enrol(self, student: Student, data: Mapping[str, Any]) -> None:
        person = Person(**data["person"]) if "person" in data else self.person(student.identity)
        member = RosterMember(student.id, person, student.identity, student.account, picked=data.get("picked"))
        # Records of earlier versions do not name the entry, but have its label as the identity.
        if "picked" not in data and not student.account and (entry := self.roster.pick(student.identity, self.asks)):
            member.picked = entry.id
        self.roster.enrol(member)

    def _on_extended(self, data: Mapping[str, Any]) -> None:
        if data["due"] is not None and data["member"] in self.students:
            self.extensions[data["member"]] = data["due"]
            self.uncollected_extensions.add(data["member"])
        else:
            self.extensions.pop(data["member"], None)
            self.uncollected_extensions.discard(data["member"])

    def _on_extension_collected(self, data: Mapping[str, Any]) -> None:
        self.uncollected_extensions.discard(data["member"])

    def _on_placed(self, data: Mapping[str, Any]) -> None:
        self.students[data["member"]].section = data["section"]

    def _on_scored(self, data: Mapping[str, Any]) -> None:
        self.students[data["member"]].score = Score(data["given"], data["possible"])

    def _on_told(self, data: Mapping[str, Any]) -> None:
        student = self.students[data["member"]]
        score = student.score
        if score is not None:
            student.has_sent_score |= not data["trouble"]
            score.trouble, score.refusal = data["trouble"], data.get("refusal", "")
            score.told_at = None if data["trouble"] else data["at"]

    def _on_began(self, data: Mapping[str, Any]) -> None:
        student = self.students[data["member"]]
        student.attempts.setdefault(data["scenario"], Attempt()).rooms.append(data["room"])
        self.room_owners[data["room"]] = student, data["scenario"]
        self._on_acted(data)

    def _on_acted(self, data: Mapping[str, Any]) -> None:
        student = self.students[data["member"]]
        student.has_unsubmitted_work, student.acted_at = True, data["at"]

    def _on_answered_problem(self, data: Mapping[str, Any]) -> None:
        student = self.students[data["member"]]
        student.problem_answers += 1
        student.acted_at = data["at"]
        student.has_unsubmitted_work |= student.handed_in is None

    def _on_graded(self, data: Mapping[str, Any]) -> None:
        if (student := self.students.get(data["member"])) is not None:
            student.trace_score = TraceScore(**data["score"])

    def _on_progress(self, data: Mapping[str, Any]) -> None:
        attempt = self.students[data["member"]].attempts[data["scenario"]]
        attempt.met, attempt.goals = max(attempt.met, data["met"]), data["goals"]

    def _on_handed_in(self, data: Mapping[str, Any]) -> None:
        student = self.students[data["member"]]
        student.handed_in = data.get("time") or data["at"]
        student.submissions += 1
        if data.get("files"):
            student.files += data["files"]
        else:
            student.has_unsubmitted_work, student.missing = False, tuple(data.get("missing", ()))

    def _on_forgotten(self, data: Mapping[str, Any]) -> None:
        super()._on_forgotten(data)
        self._on_extended({**data, "due": None})
        student = self.students.pop(data["member"], None)
        for _, room in student.rooms if student is not None else ():
            del self.room_owners[room]
