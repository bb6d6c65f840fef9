"""An assignment as the owner of a lecture or homework."""

from __future__ import annotations

from collections.abc import Callable, Collection
from dataclasses import dataclass
from typing import Final

from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.storage import unknown_course
from app.teaching.lectures.state import LectureState
from app.teaching.roster.entries import Field, Roster
from app.teaching.sessions.owner import SessionSettings
from app.teaching.sessions.state import SessionState

STAFF_ACCOUNT: Final = "staff "


@dataclass(slots=True, frozen=True)
class Ownership:
    """The `Owner` of a session, whose members are in `roster`. A student's member has their ID as its account."""

    course: Course
    assignment: Assignment
    roster: Roster
    clock: Callable[[], float]

    @property
    def settings(self) -> SessionSettings:
        """The assignment's current settings."""
        own = self.assignment
        state = own.state_for(None, self.clock())
        return SessionSettings(
            own.title,
            own.weights,
            own.due,
            own.late_per_day,
            own.options.get("unsigned", 0),
            open=state == "open",
            closed_at=own.closes if state == "closed" else None,
            is_scheduled=state == "scheduled",
            time_zone=self.course.time_zone,
        )

    @property
    def is_implicit(self) -> bool:
        """Whether the course exists only for this session."""
        return self.course.is_implicit

    @property
    def identifiers(self) -> list[Field]:
        """The kinds of value that students enter if each must enter their best identifier, or else none."""
        return self.course.accepts if self.course.needs_identifier else []

    @property
    def last_day(self) -> int:
        """The time from which the course's retention period counts."""
        return self.course.last_day

    def student(self, member: str) -> Student | None:
        """Return the student whom a member is, or None if they are not a student of the course."""
        students, known = self.course.students, self.roster.members.get(member)
        if known is not None and known.account in students:
            return students[known.account]
        linked = self.assignment.members.items()
        return next((students[each] for each, members in linked if member in members and each in students), None)

    def share_roster(self, without: Collection[str] = ()) -> None:
        """Let the session match names against the course's roster. The links of some members can be left out.

        An ordinary course shares only the students who took part, because a lecture's presenters need not be staff.
        """
        students, members = list(self.course.students.values()), self.assignment.members
        if not self.is_implicit:
            if self.roster.stored_ids:
                # The session keeps the roster that it had before it was moved.
                return
            students = [
                each for each in students if members and (each.id in members or self.roster.by_account(each.id))
            ]
        self.roster.set_students(
            {each.id: each.person for each in students if each.listed},
            {member: student for student, own in members.items() for member in own if member not in without},
            dropped={each.id for each in students if each.dropped},
        )

    def asks_deletion(self, member: str) -> bool:
        """Return whether a member has asked staff to delete their work in the assignment."""
        request = student.request if (student := self.student(member)) is not None else None
        return request is not None and request.assignment in ("", self.assignment.id) and request.member in ("", member)

    def extension(self, member: str) -> int | None:
        """Return when a member's extension ends, or None if they have none."""
        extensions = self.assignment.extensions
        student = self.student(member) if extensions else None
        return extensions[student.id].due if student is not None and student.id in extensions else None

    def key_version(self, member: str) -> str:
        """Return a version that changes when staff are revoked, or a student's name is freed or they drop out."""
        account = self.roster.members[member].account if member in self.roster.members else ""
        if account.startswith(STAFF_ACCOUNT):
            return "" if account in map(staff_account, self.course.staff.values()) else "revoked"
        student = self.student(member)
        return "" if student is None else "dropped" if student.dropped else str(student.generation or "")


def ownership_of(state: SessionState) -> Ownership:
    """Return the course and the assignment of a lecture or homework. Raises RequestError if they are not loaded."""
    if not isinstance(state.owner, Ownership):
        raise unknown_course()
    return state.owner


def members_of(state: SessionState, student: str) -> list[str]:
    """Return the IDs of all members who belong or last belonged to a student, including those who were removed."""
    assignment = ownership_of(state).assignment
    linked = {*assignment.members.get(student, ()), *assignment.former_members.get(student, ())}
    members = state.members if isinstance(state, LectureState) else state.roster.members
    return [identity for identity, each in members.items() if each.account == student or identity in linked]


def staff_account(staff: Staff) -> str:
    """Return the account with which a staff member presents. A new personal link changes it."""
    return f"{STAFF_ACCOUNT}{staff.id} {staff.generation}"
