"""Access control for courses, also used by the routes of their lectures and homework."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from starlette.requests import HTTPConnection, Request
from starlette.responses import Response

from app.common.errors import RequestError
from app.common.http.forwarded import signed_on_user
from app.common.wire.course.base import PreviewedChange
from app.common.wire.course.people import Approval
from app.teaching.auth.tokens import INSTRUCTOR_COOKIE, cookie_of, read_cookie, set_cookie
from app.teaching.context import Context
from app.teaching.courses import assignments, deletion, enrolment, tokens
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.ownership import ownership_of
from app.teaching.courses.records import PersonalLinkIssued
from app.teaching.courses.registry import WARNING_S
from app.teaching.courses.staff import invite
from app.teaching.courses.staff import mark_joined as mark_staff_joined
from app.teaching.courses.texts import CourseErrors
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import HomeworkStudent
from app.teaching.lectures.actions import member_of
from app.teaching.lectures.forgetting import forget_member, has_work
from app.teaching.lectures.registry import Joined
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import Member
from app.teaching.roster_files.people import plain
from app.teaching.sessions.state import SessionState

KEY_HOLDER: Final = Staff("", "Instructor key", "owner", joined=True)
"""The staff member that represents the instructor key, which grants ownership of every course."""


def cookie_name(course: Course, role: type[Staff | Student]) -> str:
    """Return the name of a course's cookie. Staff have their own, so that they can try the course as a student."""
    return f"orbital-{'staff' if role is Staff else 'student'}-{course.id}"


class CourseAccess:
    """Identifies clients by the sign-on header, or else by their cookie. Failures raise RequestError."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._courses = context.courses

    def student(self, connection: HTTPConnection, course: Course) -> Student | None:
        """Return the requesting student, or None. An implicit course ignores the sign-on header."""
        user = signed_on_user(connection) if not course.is_implicit else None
        return (course.student_by_login(user) if user else None) or self._by_cookie(connection, course, Student)

    def dropped(self, connection: HTTPConnection, course: Course) -> Student | None:
        """Return the requesting student, if the client is known only as one who is no longer in the course."""
        if self.student(connection, course) is not None:
            return None
        if user := plain(signed_on_user(connection) or ""):
            for each in course.students.values():
                if each.dropped and user in (plain(each.person.login), plain(each.person.email)):
                    return each
        cookie = read_cookie(connection, cookie_name(course, Student))
        return tokens.dropped_holder(course, cookie, self._context.signer)

    def staff(self, connection: HTTPConnection, course: Course) -> Staff | None:
        """Return the requesting staff member, or None. In a preview, even the instructor key is only a student."""
        if course.preview_of:
            return None
        user = signed_on_user(connection)
        staff = (course.staff_by_login(user) if user else None) or self._by_cookie(connection, course, Staff)
        staff = staff or self._presenter(connection, course)
        if staff is not None and staff.role == "owner":
            return staff
        return KEY_HOLDER if self._context.lectures.is_instructor(read_cookie(connection, INSTRUCTOR_COOKIE)) else staff

    def require_staff(self, connection: HTTPConnection, course: Course) -> Staff:
        """Return the requesting staff member."""
        staff = self.staff(connection, course)
        if staff is None:
            raise RequestError("staff_only", CourseErrors.staff_only(), where="cookie", status=403)
        return staff

    def require_owner(self, connection: HTTPConnection, course: Course) -> Staff:
        """Return the requesting owner."""
        staff = self.require_staff(connection, course)
        if staff.role != "owner":
            raise RequestError("owner_only", CourseErrors.owner_only(), where="role", status=403)
        return staff

    async def sign_in(self, course: Course, token: str) -> Staff | Student:
        """Return the person whose personal link has this token, and record that they have joined."""
        person = tokens.holder(course, token, self._context.signer)
        if dropped := tokens.dropped_holder(course, token, self._context.signer):
            # With their ID, the page finds the code that the student has left in the browser.
            details = {"dropped": dropped.id}
            raise RequestError("not_on_roster", CourseErrors.dropped(), where="token", status=403, details=details)
        if person is None:
            raise RequestError("bad_ticket", CourseErrors.link_not_valid(), where="token", status=403)
        if isinstance(person, Student):
            await enrolment.mark_joined(course, person)
        else:
            await mark_staff_joined(course, person)
        return person

    def remember(
        self, request: Request, response: Response, course: Course, person: Staff | Student, *, in_frames: bool = False
    ) -> None:
        """Set the cookie that identifies a student or staff member until the course is deleted."""
        seconds = self._courses.expires_at(course) - int(self._courses.now())
        if self._courses.waits_for_owner(course):
            seconds = max(seconds, 0) + WARNING_S
        token = tokens.issue(course, person, self._context.signer)
        set_cookie(request, response, cookie_name(course, type(person)), token, seconds, in_frames=in_frames)

    async def keep_owner(self, request: Request, response: Response, course: Course, owner: Staff) -> None:
        """Put a lecture's owner on the staff of its course, which they have just made an ordinary one."""
        if not owner.id and owner is not KEY_HOLDER:
            self.remember(
                request, response, course, await invite(course, owner.name, "owner", by=owner.name, joined=True)
            )

    # Lectures and homework

    def assignment_of(self, state: SessionState) -> tuple[Course, Assignment]:
        """Return the course and the assignment of a lecture or homework."""
        owner = ownership_of(state)
        return owner.course, owner.assignment

    def lecture_member(self, connection: HTTPConnection, session: LectureSession) -> Member | None:
        """Return the member whom the course or the lecture's own cookie identifies, or None."""
        (course, assignment), lecture = self.assignment_of(session.state), self._courses.lecture
        by_cookie = self._context.lectures.member(session, read_cookie(connection, cookie_of(session.state.id)))
        if course.is_implicit:
            student = self.student(connection, course) if by_cookie is None else None
        elif (staff := self.staff(connection, course)) is not None:
            return lecture.presenter(session, staff)
        else:
            student = self.student(connection, course)
        return lecture.member(assignment, student.id) if student is not None else by_cookie

    def may_review(self, connection: HTTPConnection, session: LectureSession) -> bool:
        """Return whether the client is on a lecture's staff, is a member, or is a student of its course.

        It adds no member, so an absent student stays absent. Students can't review a rehearsal.
        """
        course, assignment = self.assignment_of(session.state)
        if self.staff(connection, course) is not None:
            return True
        if course.is_implicit or self.student(connection, course) is None:
            return self.lecture_member(connection, session) is not None
        now = self._courses.now()
        return assignment.is_visible(now) and self._courses.lecture.state(course, assignment, None, now) != "scheduled"

    async def join_lecture(self, connection: HTTPConnection, session: LectureSession) -> Joined:
        """Admit the requesting student to a course's lecture."""
        course, assignment = self.assignment_of(session.state)
        student = await self._require_student(connection, course)
        return await self._courses.lecture.admit(course, assignment, student.id)

    async def begin_homework(
        self, connection: HTTPConnection, homework: HomeworkSession, *, required: bool = True
    ) -> HomeworkStudent | None:
        """Admit the requesting student to a course's homework. Return None for a visitor, unless it is `required`."""
        course, assignment = self.assignment_of(homework.state)
        if not required and self.student(connection, course) is None:
            return None
        student = await self._require_student(connection, course)
        return await self._courses.homework.admit(course, assignment, student.id)

    async def issue_token(self, request: Request, homework: HomeworkSession, member: str, *, is_own: bool) -> str:
        """Return the course token of a homework's member. If staff ask for it, that is recorded."""
        course, found = self.assignment_of(homework.state)[0], self.student_of(homework, member)
        student = course.find_student(found[1].id if found is not None else "")
        if not is_own:
            await course.log.write(PersonalLinkIssued(student=student.id, by=self.require_staff(request, course).name))
        return tokens.issue(course, student, self._context.signer)

    async def change(self, request: Request, state: SessionState, changes: Mapping[str, Any]) -> None:
        """Change the assignment of a lecture or homework, so that the change is recorded and regraded."""
        course, assignment = self.assignment_of(state)
        staff = self.require_staff(request, course)
        await assignments.change_assignment(
            self._courses, course, assignment.id, changes, by=staff.name, request=PreviewedChange()
        )

    async def delete(self, request: Request, state: SessionState) -> None:
        """Delete a lecture or homework with its assignment."""
        course, assignment = self.assignment_of(state)
        owner = self.require_owner(request, course)
        await assignments.delete_assignment(self._courses, course, assignment.id, by=owner.name)

    def student_of(
        self, session: LectureSession | HomeworkSession, member: str
    ) -> tuple[Course, Student, Assignment] | None:
        """Return the course, the student and the assignment of a member, or None if they are no course's student."""
        owner = ownership_of(session.state)
        student = owner.student(member)
        return (owner.course, student, owner.assignment) if student is not None else None

    async def delete_own_work(self, session: LectureSession | HomeworkSession, member: str) -> bool:
        """Delete a member at their own wish, or ask staff to if their work counts. Return whether staff were asked."""
        await self._courses.link_members(session.state)
        found = self.student_of(session, member)
        if found is not None and not session.state.admits_by_name:
            return await deletion.delete_own_work(self._courses, *found)
        if found is not None and _has_work(session, member):
            course, student, assignment = found
            await deletion.add_request(course, student, "delete_work", assignment, member)
            return True
        await self._forget(session, member, by_student=True)
        return False

    async def delete_work(self, request: Request, session: LectureSession | HomeworkSession, member: str) -> None:
        """Delete a member's work as staff."""
        course, found = self.assignment_of(session.state)[0], self.student_of(session, member)
        by = (self.require_staff if course.is_implicit else self.require_owner)(request, course).name
        if found is not None and not course.is_implicit:
            await deletion.delete_work(self._courses, *found, by=by)
        else:
            await self._delete_member(session, member, by)

    async def approve_request(self, course: Course, student: Student, seen: Approval, *, by: str) -> None:
        """Do what a student has asked for, if it is still the request that staff have seen."""
        asked = student.request
        if asked is None or not asked.member or (asked.kind, asked.assignment) != (seen.kind, seen.assignment):
            await deletion.approve_request(self._courses, course, student, seen.kind, seen.assignment, by=by)
            return
        target = course.find_assignment(asked.assignment).target
        session = self._context.lectures.get(target) or self._context.homework.find(target)
        await self._delete_member(session, asked.member, by)
        if student.id in course.students:
            await deletion.close_request(course, student, by=by)

    async def _delete_member(self, session: LectureSession | HomeworkSession, member: str, by: str) -> None:
        """Delete one member. Anybody can join under a student's name, so that student's other members stay."""
        was_requested = session.state.asks_deletion(member)
        if (found := self.student_of(session, member)) is not None:
            await deletion.note_deletion(self._courses, *found, by=by)
        await self._forget(session, member, by_student=was_requested)

    async def _forget(self, session: LectureSession | HomeworkSession, member: str, *, by_student: bool) -> None:
        found = self.student_of(session, member)
        if isinstance(session, LectureSession):
            await forget_member(session, member_of(session, member, may_be_removed=True), by_student=by_student)
        else:
            await session.forget_student(session.find(member), by_student=by_student)
        if found is not None:
            course, student, assignment = found
            await self._courses.gradebook(course).delete(assignment, student.id)
            self._courses.work_arrived(course, assignment, student.id)
            if course.is_implicit and not student.listed and not deletion.started_by(self._courses, course, student):
                # Nothing but that member gave the course this name.
                async with course.lock:
                    await course.log.erase(student.id)
        await self._courses.link_members(session.state)

    def _presenter(self, connection: HTTPConnection, course: Course) -> Staff | None:
        """Return the requesting presenter as a staff member. An implicit course has no other staff."""
        lectures = self._context.lectures
        session = lectures.get(course.implicit_session.id) if course.implicit_session is not None else None
        member = lectures.member(session, read_cookie(connection, cookie_of(session.state.id))) if session else None
        if member is None or not member.presents:
            return None
        return Staff("", member.name, "owner" if member.role == "owner" else "assistant", joined=True)

    async def _require_student(self, connection: HTTPConnection, course: Course) -> Student:
        student = self.student(connection, course)
        if student is None:
            says = CourseErrors.dropped() if self.dropped(connection, course) else CourseErrors.identify_in_course()
            legal = f"/courses/{course.id}/me"
            raise RequestError("identify_in_course", says, where="cookie", legal=legal, status=403)
        await enrolment.mark_joined(course, student)
        return student

    def _by_cookie[P: (Staff, Student)](self, connection: HTTPConnection, course: Course, role: type[P]) -> P | None:
        person = tokens.holder(course, read_cookie(connection, cookie_name(course, role)), self._context.signer)
        return person if isinstance(person, role) else None


def _has_work(session: LectureSession | HomeworkSession, member: str) -> bool:
    if isinstance(session, LectureSession):
        return has_work(session, session.state.members[member])
    return session.find(member).has_work
