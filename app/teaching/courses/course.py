"""The state of a course, computed from the records of its journal stream."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, field
from typing import Any, Final, assert_never

from app.common.errors import RequestError
from app.common.settings import DAY_S
from app.common.texts import Errors
from app.common.wire.course.changes import Action, Effect
from app.common.wire.course.people import Asks, RequestKind, StaffRole
from app.storage import Journal, Record
from app.storage.unknown_names import read_known
from app.teaching.auth.join_throttle import JoinThrottle
from app.teaching.courses.assignment import Assignment, Correction, Excuse, Extension
from app.teaching.courses.options import OPTIONS
from app.teaching.courses.record_fields import StudentFields, read_settings
from app.teaching.courses.records import (
    COURSE_STREAM,
    AssignmentAdded,
    AssignmentChanged,
    AssignmentDeleted,
    AssignmentRecord,
    ChangeOfStudent,
    ChangeRecord,
    CourseChanged,
    CourseCreated,
    DeletionAllowed,
    ExcuseRemoved,
    ExtensionGiven,
    LecturePresented,
    MembersLinked,
    MembersUnlinked,
    PersonalLinkIssued,
    RequestDeclined,
    RequestMade,
    RequestWithdrawn,
    RosterUpdated,
    ScoreCorrected,
    ScoresChange,
    ScoresImported,
    StaffChanged,
    StaffInvited,
    StaffJoined,
    StaffLoginErased,
    StaffReinvited,
    StaffRevoked,
    StudentAdded,
    StudentDeleted,
    StudentEdited,
    StudentErased,
    StudentExcused,
    StudentJoined,
    StudentRecord,
    StudentReleased,
    StudentsMerged,
    TimeZoneSet,
    WorkDeleted,
)
from app.teaching.courses.storage import CourseLog
from app.teaching.courses.texts import CourseErrors
from app.teaching.courses.versions import digest_of
from app.teaching.event_log.state import EventSourced
from app.teaching.roster.entries import Field, Roster, RosterEntry, accepted_fields
from app.teaching.roster_files.people import Person, plain
from app.teaching.sessions.state import SessionState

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
class Student(RosterEntry):
    """A roster entry. `joined` is true once a student has claimed it. `listed` is false after self-enrolment.

    `account` and `generation` are as for staff. `deletions` has the times at which their work was deleted.
    """

    listed: bool = True
    account: str = ""
    joined: bool = False
    generation: int = 0
    deletions: list[int] = field(default_factory=list)
    request: PendingRequest | None = None
    stored: StudentFields | None = field(default=None, compare=False, repr=False)
    """The entry as it was last stored, from which an edit takes the names of later versions."""


@dataclass(slots=True, frozen=True)
class LoggedChange:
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
        self.time_zone = ""
        """The IANA name of the zone in which the course's dates are shown, or "" if none was set."""
        self.platform = ""
        self.is_implicit = False
        self.implicit_session: SessionState | None = None
        """The lecture or homework of an implicit course."""
        self.preview_of = ""
        """The ID of the real course, if this one only shows an assignment to the staff member `previewer`."""
        self.previewer = ""
        self.staff: dict[str, Staff] = {}
        self.students: dict[str, Student] = {}
        self.assignments: dict[str, Assignment] = {}
        self.history: list[LoggedChange] = []
        self.deletion_allowed_at: int | None = None
        """The time of the last `DeletionAllowed`, unless the history has a later change."""
        self.on_sign_out: Callable[[Staff | Student], None] = lambda _person: None
        """Called when a user's link and cookies become invalid."""
        self.known_as: dict[str, set[Person]] = {}
        """By student, every version of their entry, and the names of the entries that were merged into it."""
        self.former_ids: dict[str, list[str]] = {}
        """By student, the IDs of those entries, under which a browser may have stored their code."""
        self.stored_logins: set[str] = set()
        """The staff members, present or removed, whose login or platform account is in a record."""
        self._staff_changes: dict[str, list[LoggedChange]] = {}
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
        return digest_of([self.title, self.ends, self.asks, self.self_enrol, self.time_zone])

    @property
    def material_course(self) -> str:
        """The ID of the course whose material its assignments use."""
        return self.preview_of or self.id

    @property
    def enrolled(self) -> list[Student]:
        """The students who have not dropped the course."""
        return [self.students[entry.id] for entry in self.roster.listed]

    @property
    def accepts(self) -> list[Field]:
        """The kinds of value with which students identify themselves. Those who enrolled themselves don't count."""
        if self.asks != "identifier":
            return [self.asks]
        return accepted_fields(each.person for each in self.students.values() if each.listed)

    @property
    def needs_identifier(self) -> bool:
        """Whether each student enters their best identifier, because the course asks for it and the roster has some."""
        return self.asks == "identifier" and self.accepts != ["name"]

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
        """Return the assignment that a lecture or homework belongs to."""
        return next((each for each in self.assignments.values() if each.target == target), None)

    def request_record(self, student: str, request: PendingRequest, *, by: str) -> Record:
        """Return the record that stores a student's request."""
        made = RequestMade(
            at=request.at,
            student=student,
            request=request.kind,
            assignment=request.assignment,
            member=request.member,
            by=by,
        )
        return self.log.record(made)

    def apply(self, kind: str, data: Mapping[str, Any]) -> None:  # noqa: C901 - one case for each kind
        """Apply a stored record."""
        match record := COURSE_STREAM.read(kind, data):
            case CourseCreated():
                self._create(record)
            case CourseChanged():
                if "ends" in record.changes:
                    self._ends_set_at = record.at
                settings = read_settings(record.changes)
                self._remember(record, "course_changed", _update(self, settings), settings)
            case TimeZoneSet():
                changes = {"time_zone": record.time_zone}
                self._remember(record, "course_changed", _update(self, changes), changes)
            case DeletionAllowed():
                self.deletion_allowed_at = record.at
            case StaffInvited():
                self._invite(record)
            case StaffJoined():
                if record.staff in self.staff:
                    self.staff[record.staff].joined = True
            case StaffChanged():
                self._change_staff(record)
            case StaffReinvited():
                self._reinvite(record)
            case StaffRevoked():
                self._revoke(record)
            case StaffLoginErased():
                self._erase_login(record.staff)
            case RosterUpdated():
                self._update_roster(record)
            case StudentAdded():
                self._add_student(record)
            case StudentEdited():
                self._edit_student(record)
            case StudentJoined():
                if record.student in self.students:
                    self.students[record.student].joined = True
            case PersonalLinkIssued():
                self._remember(record, "link_issued")
            case StudentReleased():
                self._release(record)
            case WorkDeleted():
                self._note_deletion(record)
            case RequestMade():
                self._add_request(record)
            case RequestDeclined():
                self._close_request(record, "request_declined")
            case RequestWithdrawn():
                self._close_request(record, "request_withdrawn")
            case StudentsMerged():
                self.known_as[self._put(record.fields).id].add(Person(record.name))
                self.former_ids.setdefault(record.student, []).extend(record.former_ids)
                self._remember(record, "students_merged", before={"name": record.name})
            case StudentErased():
                self._erase(record.student)
            case StudentDeleted():
                self._remember(record, "student_deleted")
            case AssignmentAdded():
                self._add_assignment(record)
            case AssignmentChanged():
                self._change_assignment(record)
            case MembersLinked():
                self._link_members(record)
            case MembersUnlinked():
                self.assignments[record.assignment].former_members[record.student] = record.members
            case LecturePresented():
                assignment = self.assignments[record.assignment]
                assignment.target, assignment.revision = record.target, record.revision
            case AssignmentDeleted():
                self._delete_assignment(record)
            case ExtensionGiven():
                self._extend(record)
            case ScoreCorrected():
                self._correct(record)
            case StudentExcused():
                self.assignments[record.assignment].excuses[record.student] = Excuse(
                    record.reason, record.by, record.at
                )
                self._remember(record, "excused", after={"reason": record.reason})
            case ExcuseRemoved():
                self.assignments[record.assignment].excuses.pop(record.student, None)
                self._remember(record, "excuse_removed")
            case ScoresImported():
                self._remember(record, "scores_imported", after={"students": record.count})
            case None:
                pass
            case _:
                assert_never(record)

    def _remember(
        self,
        record: ChangeRecord,
        action: Action,
        before: Mapping[str, Any] | None = None,
        after: Mapping[str, Any] | None = None,
    ) -> None:
        assignment = self.assignments.get(record.assignment) if isinstance(record, AssignmentRecord) else None
        about = (assignment.id, assignment.title) if assignment is not None else ("", "")
        student = record.student if isinstance(record, StudentRecord) else ""
        effects = record.all_effects if isinstance(record, ScoresChange) else []
        values = dict(before or {}), dict(after or {})
        self.history.append(LoggedChange(record.at, record.by, action, student, *about, *values, effects))
        self.deletion_allowed_at = None

    # The course

    def _create(self, record: CourseCreated) -> None:
        self.created = self._ends_set_at = record.at
        self.platform = record.platform
        settings = read_settings(record.settings)
        _update(self, settings)
        if not self.is_implicit:
            self._remember(record, "course_created", after=settings)

    def _make_ordinary(self, at: int) -> None:
        if self.is_implicit:
            self.is_implicit, self.implicit_session, self.ends = False, None, max(self.ends, at + TERM_S)
            self.self_enrol = not any(each.listed for each in self.students.values())

    # Staff

    def _invite(self, record: StaffInvited) -> None:
        self._make_ordinary(record.at)
        staff = self.staff[record.staff["id"]] = Staff(**record.staff)
        if staff.login or staff.account:
            self.stored_logins.add(staff.id)
        self._remember(record, "staff_invited", after={"name": staff.name, "role": staff.role})

    def _change_staff(self, record: StaffChanged) -> None:
        staff = self.staff[record.staff]
        before = {"name": staff.name} | _update(staff, record.changes)
        self._remember(record, "staff_changed", before, {"name": staff.name, **record.changes})
        self._staff_changes.setdefault(staff.id, []).append(self.history[-1])
        if staff.login:
            self.stored_logins.add(staff.id)

    def _reinvite(self, record: StaffReinvited) -> None:
        staff = self.staff[record.staff]
        staff.generation, staff.joined = staff.generation + 1, False
        self.on_sign_out(staff)
        self._remember(record, "staff_invited", after={"name": staff.name, "role": staff.role})

    def _revoke(self, record: StaffRevoked) -> None:
        staff = self.staff.pop(record.staff)
        self.on_sign_out(staff)
        self._remember(record, "staff_revoked", before={"name": staff.name, "role": staff.role})

    def _erase_login(self, staff: str) -> None:
        self.stored_logins.discard(staff)
        for change in self._staff_changes.pop(staff, ()):
            change.before.pop("login", None)
            change.after.pop("login", None)

    # Students

    def _update_roster(self, record: RosterUpdated) -> None:
        for fields in record.students:
            if fields["id"] in self.students:
                self._edit_student(StudentEdited(at=record.at, by=record.by, student=fields["id"], fields=fields))
            else:
                self._put(fields)
        if record.order is not None:
            self.students = {
                each: self.students[each] for each in record.order if each in self.students
            } | self.students
            self._is_roster_current = False
        self._remember(record, "roster_updated", after=record.counts)

    def _add_student(self, record: StudentAdded) -> None:
        student = self._put(record.fields)
        if student.listed and not student.account:
            self._remember(record, "student_added")

    def _edit_student(self, record: StudentEdited) -> None:
        before = _details(self.students[record.student])
        after = _details(self._put(record.fields))
        if names := [name for name in before if before[name] != after[name]]:
            self._remember(
                record, "student_changed", *({name: each[name] for name in names} for each in (before, after))
            )

    def _put(self, fields: StudentFields) -> Student:
        """Add a student, or update an existing one."""
        person = Person(**fields["person"])
        student = self.students.setdefault(fields["id"], Student(fields["id"], person))
        was_dropped = student.dropped
        student.person, student.account, student.stored = person, fields.get("account", student.account), fields
        student.listed, student.dropped = fields.get("listed", student.listed), fields.get("dropped", was_dropped)
        self.known_as.setdefault(student.id, set()).add(student.person)
        if student.dropped and not was_dropped:
            self.on_sign_out(student)
        if student.account:
            self._accounts[student.account] = student
        self._is_roster_current = False
        return student

    def _release(self, record: StudentReleased) -> None:
        student = self.students[record.student]
        student.generation, student.joined = student.generation + 1, False
        student.request = None
        self.on_sign_out(student)
        self._remember(record, "student_released")

    def _note_deletion(self, record: WorkDeleted) -> None:
        if record.student in self.students:
            student = self.students[record.student]
            student.deletions.append(record.at)
            request = student.request
            if request and request.kind == "delete_work" and record.assignment in ("", request.assignment):
                student.request = None
            self._remember(record, "work_deleted", before=None if record.scores is None else {"scores": record.scores})

    def _add_request(self, record: RequestMade) -> None:
        request = PendingRequest(record.request, record.assignment, record.at, record.member)
        self.students[record.student].request = request
        self._remember(record, "release_requested" if request.kind == "release" else "deletion_requested")

    def _close_request(self, record: ChangeOfStudent, action: Action) -> None:
        if record.student in self.students:
            self.students[record.student].request = None
            self._remember(record, action)

    def _erase(self, identity: str) -> None:
        if (student := self.students.pop(identity, None)) is None:
            return
        if self._accounts.get(student.account) is student:
            del self._accounts[student.account]
        del self.known_as[student.id]
        self.former_ids.pop(student.id, None)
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

    # Assignments

    def _add_assignment(self, record: AssignmentAdded) -> None:
        if self.assignments:
            self._make_ordinary(record.at)
        assignment = self.assignments[record.assignment] = Assignment(record.assignment, **record.fields)
        assignment.options = read_known(OPTIONS[assignment.kind], assignment.options)
        self._remember(record, "assignment_added", after={"kind": assignment.kind, "due": assignment.due})

    def _change_assignment(self, record: AssignmentChanged) -> None:
        assignment = self.assignments[record.assignment]
        # A correction that names no maximum refers to the one before this change.
        assignment.corrections = assignment.corrections_out_of(record.possible)
        assignment.voids_late_work = record.voids_late_work
        before = _update(assignment, record.changes)
        assignment.options = read_known(OPTIONS[assignment.kind], assignment.options)
        if self.is_implicit:
            self.title = assignment.title
        self._remember(record, "assignment_changed", before, record.changes)

    def _link_members(self, record: MembersLinked) -> None:
        members = self.assignments[record.assignment].members
        for fields in record.students:
            student = self._put(fields)
            members.pop(student.id, None)
            if fields["members"]:
                members[student.id] = fields["members"]
        if record.by:
            self._remember(record, "work_linked")

    def _delete_assignment(self, record: AssignmentDeleted) -> None:
        self._remember(record, "assignment_deleted")
        del self.assignments[record.assignment]
        for student in self.students.values():
            if student.request is not None and student.request.assignment == record.assignment:
                student.request = None

    def _extend(self, record: ExtensionGiven) -> None:
        extensions = self.assignments[record.assignment].extensions
        before = extensions.pop(record.student, None)
        if record.due is not None:
            extensions[record.student] = Extension(record.due, record.reason, record.by, record.at)
        after = {"due": record.due, "reason": record.reason}
        self._remember(record, "extended", {"due": before.due if before is not None else None}, after)

    def _correct(self, record: ScoreCorrected) -> None:
        corrections = self.assignments[record.assignment].corrections
        corrections.pop(record.student, None)
        if record.points is not None or record.comment:
            corrections[record.student] = Correction(
                record.points, record.comment, record.by, record.at, record.possible
            )
        after = {"points": record.points, "comment": record.comment}
        self._remember(record, "corrected", {"points": record.previous}, after)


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
