"""What lectures and homework have in common: the work is done in a class or homework that the course has adopted."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Iterable
from dataclasses import replace
from typing import Generic, TypeVar

from app.courses.assignment import Assignment
from app.courses.course import Course
from app.courses.kind import Kind
from app.grading.people import Person
from app.roster.registry import Registry, Session

S = TypeVar("S", bound=Session)


class HostedKind(Kind, Generic[S]):
    """A kind whose `target` is a session with members. A student is admitted with their ID as the member's account.

    The course owns the settings, and `sync` copies them to the session.
    """

    has_reports = True

    @property
    @abstractmethod
    def registry(self) -> Registry[S]:
        """The server's classes or homework."""

    def session(self, assignment: Assignment) -> S | None:
        """Return the assignment's class or homework, if it has one."""
        return self.registry.get(assignment.target)

    def members(self, session: S, assignment: Assignment, student: str) -> list[str]:
        """Return the IDs of a student's members. Before a move into the course, they may have joined twice."""
        roster = session.state.roster
        admitted = roster.by_account(student)
        earlier = [member for member in assignment.members.get(student, ()) if member in roster.members]
        return [*earlier, admitted.id] if admitted is not None else earlier

    def student_of(self, course: Course, session: Session, assignment: Assignment, member: str) -> str | None:
        """Return the ID of the student who is a member, or None for anybody else."""
        known = session.state.roster.members.get(member)
        if known is not None and known.account in course.students:
            return known.account
        moved = assignment.members.items()
        return next((student for student, members in moved if member in members and student in course.students), None)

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

    async def adopt(self, course: Course, session: S) -> None:
        """Tell a session which course it belongs to, and the date from which it is retained."""
        state, last_day = session.state, course.last_day
        if (state.course, state.course_ends) != (course.id, last_day):
            await session.log.write("adopted", course=course.id, ends=last_day)
