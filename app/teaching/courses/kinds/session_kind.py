"""The base class of assignments whose work is stored in a lecture or homework that the course owns."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Iterable
from dataclasses import replace

from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.kind import Kind
from app.teaching.courses.ownership import Ownership
from app.teaching.roster_files.people import Person
from app.teaching.sessions.registry import Registry, RunningSession


class SessionKind[S: RunningSession](Kind):
    """A kind whose `target` is a session with members. A student is admitted with their ID as the member's account.

    The session reads its settings from the assignment, through its `Ownership`.
    """

    has_reports = True

    @property
    @abstractmethod
    def registry(self) -> Registry[S]:
        """The server's lectures or homework."""

    def load(self, course: Course) -> None:
        """Make each assignment the owner of its session."""
        for assignment in course.assignments.values():
            if (session := self.session(assignment)) is not None:
                state = session.state
                state.course = course.id
                state.owner = owner = Ownership(course, assignment, state.roster, self.services.clock)
                if course.is_implicit:
                    course.implicit_session = state
                owner.share_roster()

    def unload(self, course: Course) -> None:
        """Leave a course's sessions without an owner, so that they refuse all keys."""
        for assignment in course.assignments.values():
            if (session := self.session(assignment)) is not None:
                session.state.owner = None

    def disconnect(self, assignment: Assignment, person: Staff | Student) -> None:
        """Close the connections of a student's members."""
        if isinstance(person, Student) and (session := self.session(assignment)) is not None:
            for member in self.members(session, assignment, person.id):
                session.disconnect(member)

    def session(self, assignment: Assignment) -> S | None:
        """Return the assignment's lecture or homework, if it has one."""
        return self.registry.get(assignment.target)

    def members(self, session: S, assignment: Assignment, student: str) -> list[str]:
        """Return the IDs of a student's members. One who joined by name may have several."""
        roster = session.state.roster
        admitted = roster.by_account(student)
        earlier = [member for member in assignment.members.get(student, ()) if member in roster.members]
        return [*earlier, admitted.id] if admitted is not None and admitted.id not in earlier else earlier

    def groups(self, session: S, assignment: Assignment, students: Iterable[str]) -> dict[str, list[str]]:
        """Return the graded members of each student who has any."""
        roster = session.state.roster
        found = {
            student: [each for each in self.members(session, assignment, student) if roster.members[each].graded]
            for student in students
        }
        return {student: members for student, members in found.items() if members}

    def person(self, course: Course, student: str) -> Person:
        """Return a student as their member is enrolled. Without an identifier, namesakes differ by their label."""
        entry = course.students[student]
        return entry.person if entry.person.has_identifier else replace(entry.person, name=course.label(entry))

    async def delete(self, course: Course, assignment: Assignment) -> None:
        """Delete the lecture or homework."""
        if (session := self.session(assignment)) is not None:
            await self.registry.forget(session)
