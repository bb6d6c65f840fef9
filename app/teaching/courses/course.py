"""The state of a course, computed from the records of its journal stream."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field
from typing import Any, Final

from app.common.errors import RequestError
from app.common.settings import DAY_S
from app.common.texts import Errors
from app.common.wire.courses import Action, Asks, Effect, RequestKind, StaffRole
from app.storage import Journal, Record
from app.teaching.class_lists.people import Person, plain
from app.teaching.courses.assignment import Assignment, Correction, Excuse, Extension
from app.teaching.courses.storage import CourseLog
from app.teaching.courses.texts import CourseErrors
from app.teaching.courses.versions import digest_of
from app.teaching.roster.entries import Entry, Roster
from app.teaching.roster.event_sourced import EventSourced
from app.teaching.roster.join_throttle import JoinThrottle
from app.teaching.roster.state import RosterState

TERM_S: Final = 183 * DAY_S
"""The assumed duration of a course that nobody has given an end date. Owners can set one."""


@dataclass(slots=True)
class Staff:
    """An owner or an assistant. `login` is their name at a sign-on proxy, and `account` their ID on a platform.

    Their tokens name a `generation`, so increasing it signs out all their devices.
    """

    id: str
    name: str
    role: StaffRole
    login: str = ""
    account: str = ""
    joined: bool = False
    generation: int = 0


@dataclass(slots=True, frozen=True)
class PendingRequest:
    """A student's request to staff. `assignment` is an ID, or "" for all their work."""

    kind: RequestKind
    assignment: str
    at: int
    member: str = ""
    """The member who asked, if they joined by name. The request then covers only their own work."""


@dataclass(slots=True)
class Student(Entry):
    """A roster entry. `joined` is true once a student has claimed it. `listed` is false after self-enrolment.

    `account` and `generation` are as for staff. `deletions` has the times at which their work was deleted.
    """

    listed: bool = True
    account: str = ""
    joined: bool = False
    generation: int = 0
    deletions: list[int] = field(default_factory=list)
    request: PendingRequest | None = None


@dataclass(slots=True, frozen=True)
class Change:
    """An entry in the record of who changed what. `student` and `assignment` are IDs, and `title` the assignment's."""

    at: int
    by: str
    action: Action
    student: str
    assignment: str
    title: str
    before: dict[str, Any]
    after: dict[str, Any]
    effects: list[Effect]


class Course(EventSourced):
    """A course with its staff, students and assignments, each by ID.

    If `platform` names a learning platform, only that platform identifies the students. Hold `lock` from checking a
    condition on the course until writing the record that depends on it.

    An *implicit* course was made for one lecture or homework, which students join with a code and a name. No list
    shows it. It becomes an ordinary course when it gets staff or a second assignment.
    """

    def __init__(self, identity: str, journal: Journal, clock: Callable[[], float]) -> None:
        super().__init__(identity)
        self.log = CourseLog(self, journal, clock)
        self.lock = asyncio.Lock()
        self.joins = JoinThrottle()
        self.title = ""
        self.created = 0
        self.ends = 0
        self.asks: Asks = "name"
        self.self_enrol = False
        self.platform = ""
        self.is_implicit = False
        self.implicit_session: RosterState | None = None
        """The class or homework of an implicit course."""
        self.preview_of = ""
        """The ID of the real course, if this one only shows an assignment to the staff member `previewer`."""
        self.previewer = ""
        self.staff: dict[str, Staff] = {}
        self.students: dict[str, Student] = {}
        self.assignments: dict[str, Assignment] = {}
        self.history: list[Change] = []
        self.on_sign_out: Callable[[Staff | Student], None] = lambda _person: None
        """Called when a user's link and cookies become invalid."""
        self.known_as: dict[str, set[Person]] = {}
        """By student, every version of their entry, and the names of the entries that were merged into it."""
        self.stored_logins: set[str] = set()
        """The staff members, present or removed, whose login or platform account is in a record."""
        self._staff_changes: dict[str, list[Change]] = {}
        self._ends_set_at = 0
        self._roster = Roster()
        self._is_roster_current = True
        self._accounts: dict[str, Student] = {}

    @property
    def roster(self) -> Roster:
        """The index of the students. It is rebuilt, with their labels, on first use after a change."""
        if not self._is_roster_current:
            self._roster, self._is_roster_current = Roster(self.students.values()), True
        return self._roster

    @property
    def version(self) -> str:
        """A text that changes with the settings."""
        return digest_of([self.title, self.ends, self.asks, self.self_enrol])

    @property
    def material_course(self) -> str:
        """The ID of the course whose material its assignments use."""
        return self.preview_of or self.id

    @property
    def enrolled(self) -> list[Student]:
        """The students who have not dropped the course."""
        return [self.students[entry.id] for entry in self.roster.listed]

    @property
    def last_day(self) -> int:
        """The time from which the retention period counts.

        An end date in the past counts from when it was set, so that a mistyped year deletes nothing. In an implicit
        course, new work postpones the time.
        """
        dates = [date or 0 for each in self.assignments.values() for date in (each.due, each.closes)]
        extensions = [each.due for assignment in self.assignments.values() for each in assignment.extensions.values()]
        if self.implicit_session is not None:
            return max(self.ends, self.implicit_session.last_active_at, *extensions)
        return max(self.ends, self._ends_set_at, *dates, *extensions)

    def label(self, student: Student) -> str:
        """Return a student's name, made distinct if they have a namesake."""
        return self.roster.entries[student.id].label

    def public_label(self, student: Student) -> str:
        """Return a student's name without an identifier, for a client that has not proved to be them."""
        return self.roster.entries[student.id].public_label

    def has_joined(self, student: Student) -> bool:
        """Return whether a student has claimed their entry, or has joined an implicit course's assignment by name."""
        return student.joined or (
            self.is_implicit and any(student.id in each.members for each in self.assignments.values())
        )

    def student_by_account(self, account: str) -> Student | None:
        """Return the student with this ID on the course's platform."""
        return self._accounts.get(account)

    def staff_by_account(self, account: str) -> Staff | None:
        """Return the staff member with this ID on the course's platform."""
        return next((each for each in self.staff.values() if account and each.account == account), None)

    def student_by_login(self, user: str) -> Student | None:
        """Return the enrolled student whose login or e-mail address a sign-on proxy sent."""
        entry = self.roster.pick(user, "login", "email")
        return self.students[entry.id] if entry is not None else None

    def staff_by_login(self, user: str) -> Staff | None:
        """Return the staff member whose login a sign-on proxy sent."""
        return next((each for each in self.staff.values() if each.login and plain(each.login) == plain(user)), None)

    def find_student(self, identity: str) -> Student:
        """Return a student by ID. Raises RequestError."""
        if identity not in self.students:
            raise RequestError("unknown_student", Errors.no_such_student(), where="student", status=404)
        return self.students[identity]

    def find_staff(self, identity: str) -> Staff:
        """Return a staff member by ID. Raises RequestError."""
        if identity not in self.staff:
            raise RequestError("unknown_staff", CourseErrors.no_such_staff(), where="staff", status=404)
        return self.staff[identity]

    def find_assignment(self, identity: str, visible_at: float | None = None) -> Assignment:
        """Return an assignment by ID. Raises RequestError, also if students cannot see it at the time `visible_at`."""
        assignment = self.assignments.get(identity)
        if assignment is None or (visible_at is not None and not assignment.is_visible(visible_at)):
            raise RequestError("unknown_assignment", CourseErrors.no_such_assignment(), where="assignment", status=404)
        return assignment

    def assignment_of(self, target: str) -> Assignment | None:
        """Return the assignment that a class or homework belongs to."""
        return next((each for each in self.assignments.values() if each.target == target), None)

    def request_record(self, student: str, request: PendingRequest, *, by: str) -> Record:
        """Return the record that stores a student's request."""
        fields = asdict(request)
        return self.log.record("requested", student=student, request=fields.pop("kind"), **fields, by=by)

    def _remember(
        self,
        data: Mapping[str, Any],
        action: Action,
        before: Mapping[str, Any] | None = None,
        after: Mapping[str, Any] | None = None,
    ) -> None:
        assignment = self.assignments.get(data.get("assignment", ""))
        about = (assignment.id, assignment.title) if assignment is not None else ("", "")
        values = dict(before or {}), dict(after or {})
        # Earlier versions stored only the losses.
        effects = list(data.get("effects", data.get("losses", ())))
        self.history.append(Change(data["at"], data["by"], action, data.get("student", ""), *about, *values, effects))

    # The course

    def _on_created(self, data: Mapping[str, Any]) -> None:
        self.created = self._ends_set_at = data["at"]
        self.platform = data["platform"]
        _update(self, data["settings"])
        if not self.is_implicit:
            self._remember(data, "course_created", after=data["settings"])

    def _on_changed(self, data: Mapping[str, Any]) -> None:
        if "ends" in data["changes"]:
            self._ends_set_at = data["at"]
        self._remember(data, "course_changed", _update(self, data["changes"]), data["changes"])

    def _make_ordinary(self, at: int) -> None:
        if self.is_implicit:
            self.is_implicit, self.implicit_session, self.ends = False, None, max(self.ends, at + TERM_S)
            self.self_enrol = not any(each.listed for each in self.students.values())

    # Staff

    def _on_invited(self, data: Mapping[str, Any]) -> None:
        self._make_ordinary(data["at"])
        staff = self.staff[data["staff"]["id"]] = Staff(**data["staff"])
        if staff.login or staff.account:
            self.stored_logins.add(staff.id)
        self._remember(data, "staff_invited", after={"name": staff.name, "role": staff.role})

    def _on_staff_joined(self, data: Mapping[str, Any]) -> None:
        if data["staff"] in self.staff:
            self.staff[data["staff"]].joined = True

    def _on_staff_changed(self, data: Mapping[str, Any]) -> None:
        staff = self.staff[data["staff"]]
        before = {"name": staff.name} | _update(staff, data["changes"])
        self._remember(data, "staff_changed", before, {"name": staff.name} | data["changes"])
        self._staff_changes.setdefault(staff.id, []).append(self.history[-1])
        if staff.login:
            self.stored_logins.add(staff.id)

    def _on_reinvited(self, data: Mapping[str, Any]) -> None:
        staff = self.staff[data["staff"]]
        staff.generation, staff.joined = staff.generation + 1, False
        self.on_sign_out(staff)
        self._remember(data, "staff_invited", after={"name": staff.name, "role": staff.role})

    def _on_revoked(self, data: Mapping[str, Any]) -> None:
        staff = self.staff.pop(data["staff"])
        self.on_sign_out(staff)
        self._remember(data, "staff_revoked", before={"name": staff.name, "role": staff.role})

    def _on_login_erased(self, data: Mapping[str, Any]) -> None:
        self.stored_logins.discard(data["staff"])
        for change in self._staff_changes.pop(data["staff"], ()):
            change.before.pop("login", None)
            change.after.pop("login", None)

    # Students

    def _on_listed(self, data: Mapping[str, Any]) -> None:
        for fields in data["students"]:
            if fields["id"] in self.students:
                self._on_edited({**data, "student": fields["id"], "fields": fields})
            else:
                self._put(fields)
        if "order" in data:
            self.students = {
                each: self.students[each] for each in data["order"] if each in self.students
            } | self.students
            self._is_roster_current = False
        self._remember(data, "roster_updated", after=data["counts"])

    def _on_added(self, data: Mapping[str, Any]) -> None:
        student = self._put({"id": data["student"], **data["fields"]})
        if student.listed and not student.account:
            self._remember(data, "student_added")

    def _on_edited(self, data: Mapping[str, Any]) -> None:
        before = _details(self.students[data["student"]])
        after = _details(self._put({"id": data["student"], **data["fields"]}))
        if names := [name for name in before if before[name] != after[name]]:
            self._remember(data, "student_changed", *({name: each[name] for name in names} for each in (before, after)))

    def _put(self, fields: Mapping[str, Any]) -> Student:
        """Add a student, or update the given fields of an existing one."""
        values = {**fields, "person": Person(**fields["person"])}
        student = self.students.setdefault(values["id"], Student(values["id"], values["person"]))
        was_dropped = student.dropped
        _update(student, values)
        self.known_as.setdefault(student.id, set()).add(student.person)
        if student.dropped and not was_dropped:
            self.on_sign_out(student)
        if student.account:
            self._accounts[student.account] = student
        self._is_roster_current = False
        return student

    def _on_joined(self, data: Mapping[str, Any]) -> None:
        if data["student"] in self.students:
            self.students[data["student"]].joined = True

    def _on_link_issued(self, data: Mapping[str, Any]) -> None:
        self._remember(data, "link_issued")

    def _on_released(self, data: Mapping[str, Any]) -> None:
        student = self.students[data["student"]]
        student.generation, student.joined = student.generation + 1, False
        student.request = None
        self.on_sign_out(student)
        self._remember(data, "student_released")

    def _on_work_deleted(self, data: Mapping[str, Any]) -> None:
        if data["student"] in self.students:
            student = self.students[data["student"]]
            student.deletions.append(data["at"])
            request = student.request
            if request and request.kind == "delete_work" and data.get("assignment", "") in ("", request.assignment):
                student.request = None
            self._remember(data, "work_deleted", before={"scores": data["scores"]} if "scores" in data else None)

    def _on_requested(self, data: Mapping[str, Any]) -> None:
        self.students[data["student"]].request = PendingRequest(
            data["request"], data["assignment"], data["at"], data.get("member", "")
        )
        self._remember(data, "release_requested" if data["request"] == "release" else "deletion_requested")

    def _on_request_declined(self, data: Mapping[str, Any]) -> None:
        self._close_request(data, "request_declined")

    def _on_request_withdrawn(self, data: Mapping[str, Any]) -> None:
        self._close_request(data, "request_withdrawn")

    def _close_request(self, data: Mapping[str, Any], action: Action) -> None:
        if data["student"] in self.students:
            self.students[data["student"]].request = None
            self._remember(data, action)

    def _on_erased(self, data: Mapping[str, Any]) -> None:
        if (student := self.students.pop(data["student"], None)) is None:
            return
        if self._accounts.get(student.account) is student:
            del self._accounts[student.account]
        del self.known_as[student.id]
        self._is_roster_current = False
        self.history = [each for each in self.history if each.student != student.id]
        for change in self.history:
            change.effects[:] = [each for each in change.effects if each["id"] != student.id]
        for assignment in self.assignments.values():
            assignment.members.pop(student.id, None)
            assignment.former_members.pop(student.id, None)
            assignment.extensions.pop(student.id, None)
            assignment.corrections.pop(student.id, None)
            assignment.excuses.pop(student.id, None)

    def _on_merged(self, data: Mapping[str, Any]) -> None:
        self.known_as[self._put(data["fields"]).id].add(Person(data["name"]))
        self._remember(data, "students_merged", before={"name": data["name"]})

    def _on_student_deleted(self, data: Mapping[str, Any]) -> None:
        self._remember(data, "student_deleted")

    # Assignments

    def _on_assigned(self, data: Mapping[str, Any]) -> None:
        if self.assignments:
            self._make_ordinary(data["at"])
        assignment = self.assignments[data["assignment"]] = Assignment(data["assignment"], **data["fields"])
        self._remember(data, "assignment_added", after={"kind": assignment.kind, "due": assignment.due})

    def _on_assignment_changed(self, data: Mapping[str, Any]) -> None:
        assignment = self.assignments[data["assignment"]]
        # A correction that names no maximum refers to the one before this change.
        assignment.corrections = assignment.corrections_out_of(data.get("possible", 0))
        assignment.voids_late_work = data.get("voids_late_work", False)
        before = _update(assignment, data["changes"])
        if self.is_implicit:
            self.title = assignment.title
        self._remember(data, "assignment_changed", before, data["changes"])

    def _on_linked(self, data: Mapping[str, Any]) -> None:
        members = self.assignments[data["assignment"]].members
        for fields in data["students"]:
            student = self._put({name: value for name, value in fields.items() if name != "members"})
            members.pop(student.id, None)
            if fields["members"]:
                members[student.id] = fields["members"]
        if data.get("by"):
            self._remember(data, "work_linked")

    def _on_unlinked(self, data: Mapping[str, Any]) -> None:
        self.assignments[data["assignment"]].former_members[data["student"]] = data["members"]

    def _on_presented(self, data: Mapping[str, Any]) -> None:
        assignment = self.assignments[data["assignment"]]
        assignment.target, assignment.revision = data["target"], data["revision"]

    def _on_assignment_deleted(self, data: Mapping[str, Any]) -> None:
        self._remember(data, "assignment_deleted")
        del self.assignments[data["assignment"]]
        for student in self.students.values():
            if student.request is not None and student.request.assignment == data["assignment"]:
                student.request = None

    def _on_extended(self, data: Mapping[str, Any]) -> None:
        extensions = self.assignments[data["assignment"]].extensions
        before = extensions.pop(data["student"], None)
        if data["due"] is not None:
            extensions[data["student"]] = Extension(data["due"], data["reason"], data["by"], data["at"])
        after = {"due": data["due"], "reason": data["reason"]}
        self._remember(data, "extended", {"due": before.due if before is not None else None}, after)

    def _on_corrected(self, data: Mapping[str, Any]) -> None:
        corrections = self.assignments[data["assignment"]].corrections
        corrections.pop(data["student"], None)
        if data["points"] is not None or data["comment"]:
            possible = data.get("possible", 0)
            corrections[data["student"]] = Correction(data["points"], data["comment"], data["by"], data["at"], possible)
        after = {"points": data["points"], "comment": data["comment"]}
        self._remember(data, "corrected", {"points": data["previous"]}, after)

    def _on_excused(self, data: Mapping[str, Any]) -> None:
        self.assignments[data["assignment"]].excuses[data["student"]] = Excuse(data["reason"], data["by"], data["at"])
        self._remember(data, "excused", after={"reason": data["reason"]})

    def _on_excuse_removed(self, data: Mapping[str, Any]) -> None:
        self.assignments[data["assignment"]].excuses.pop(data["student"], None)
        self._remember(data, "excuse_removed")

    def _on_scores_imported(self, data: Mapping[str, Any]) -> None:
        self._remember(data, "scores_imported", after={"students": data["count"]})


def _update(target: object, changes: Mapping[str, Any]) -> dict[str, Any]:
    """Set attributes, and return their previous values."""
    before = {name: getattr(target, name) for name in changes}
    for name, value in changes.items():
        setattr(target, name, value)
    return before


def _details(student: Student) -> dict[str, Any]:
    details = asdict(student.person)
    details["sis_id"] = details.pop("id")
    return {**details, "dropped": student.dropped}
