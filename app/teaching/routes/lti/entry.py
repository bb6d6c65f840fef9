"""Taking the user of a verified launch into their course: the page that they see, and the cookie that signs them in."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime
from http import HTTPStatus
from typing import Final

from fastapi import Request, Response
from starlette.responses import RedirectResponse

from app.common.settings import DAY_S
from app.common.texts import Launches
from app.teaching.auth.tokens import set_cookie
from app.teaching.context import Context
from app.teaching.courses import tokens
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.assignments import open_assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.homework.records import SectionNamed
from app.teaching.lti.connection import Connection, PlatformLink
from app.teaching.lti.content import Content, content_of
from app.teaching.lti.due_dates import follow_student_due, reported_due
from app.teaching.lti.errors import LaunchError
from app.teaching.lti.launch import Launch
from app.teaching.lti.links import LinkedAssignments
from app.teaching.lti.roster_sync import RosterSync
from app.teaching.lti.upgrade import Upgrade
from app.teaching.routes.course_access import cookie_name
from app.teaching.routes.courses.assignments import open_for_staff
from app.teaching.routes.requests import NO_STORE
from app.teaching.sessions.resource_link import ResourceLink

STAFF_COOKIE_S: Final = DAY_S // 2
"""The lifetime of a staff cookie. It is short, because the platform does not report when a teacher leaves."""


@dataclass(slots=True, frozen=True)
class LaunchTarget:
    """The target page of a launch, with the name, value and lifetime of the course's cookie."""

    path: str
    cookie: str
    token: str
    max_age: int

    @classmethod
    def to(cls, path: str, context: Context, course: Course, person: Staff | Student) -> LaunchTarget:
        """Create the entry of a student or staff member. All links of a course share one cookie."""
        max_age = STAFF_COOKIE_S if isinstance(person, Staff) else context.settings.class_days * DAY_S
        return cls(path, cookie_name(course, type(person)), tokens.issue(course, person, context.signer), max_age)

    def redirect(self, request: Request, root_path: str) -> Response:
        """Redirect to the page, with a cookie that also works inside a frame."""
        response = RedirectResponse(root_path + self.path, HTTPStatus.SEE_OTHER, NO_STORE)
        set_cookie(request, response, self.cookie, self.token, self.max_age, in_frames=True)
        return response


@dataclass(slots=True, frozen=True)
class EmptyLink:
    """A link without content, and the ID of the staff member who launched it."""

    link: ResourceLink
    staff: str


class LaunchResolver:
    """The resolver of launches to pages. It creates and updates the course and the assignment on the way."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._courses = context.courses
        self._connections = context.connections
        self._roster = RosterSync(context.courses, context.lti.services)
        self._upgrade = Upgrade(context.courses, context.connections, context.lti.platforms)

    async def resolve(self, request: Request, launch: Launch) -> LaunchTarget | EmptyLink:
        """Return where a launch leads. Raises RequestError."""
        async with self._connections.lock(launch.resource_link):
            await self._upgrade.run_for(launch.resource_link)
            content = self._read_content(launch)
            if not self._has_assignment(launch):
                self._check_may_create(launch, content)
            course, connection = await self._connections.connect(launch)
            link = await self._follow_link(course, connection, launch, content)
            person: Staff | Student
            if launch.role is not None:
                person = await self._roster.admit_staff(course, launch, launch.role)
            else:
                person = await self._roster.admit_student(course, launch)
                await follow_student_due(self._courses, course, connection, link, launch, person.id)
        self._roster.refresh(course, connection, launch)
        assignment = course.assignments.get(link.assignment)
        if isinstance(person, Student):
            path = await self._student_path(course, course.find_assignment(link.assignment), person, launch)
        elif assignment is None:
            return EmptyLink(launch.resource_link, person.id)
        else:
            path = await self._staff_path(request, course, assignment, person)
        return LaunchTarget.to(path, self._context, course, person)

    def _read_content(self, launch: Launch) -> Content | None:
        """Return the link's content. After a mistake in a link that is in use, students keep their assignment."""
        try:
            return content_of(launch, self._context.catalogue)
        except LaunchError:
            if launch.is_staff or not self._has_assignment(launch):
                raise
            return None

    def _has_assignment(self, launch: Launch) -> bool:
        connection = self._connections.of_context(launch.resource_link)
        link = connection.links.get(launch.resource_link.link) if connection is not None else None
        return link is not None and bool(link.assignment)

    def _check_may_create(self, launch: Launch, content: Content | None) -> None:
        """Raise LaunchError if there is no content, or if a new assignment could replace the grades of deleted work."""
        deletion = self._connections.deleted_links.find(launch.resource_link)
        # An instructor who deleted the assignment may start it again by opening the link.
        if deletion is not None and (deletion.expired or not launch.is_staff):
            raise _deleted_error(launch, Launches.homework_deleted(_format_date(deletion.at)), Launches.add_new_link())
        if content is None and not launch.is_staff:
            raise LaunchError("nothing_chosen", Launches.nothing_chosen(), 404)
        # The versions that made links without a course key left no record of deletions. They deleted homework
        # `class_days` after its due date at the earliest.
        if deletion is None and content is not None and not content.course_key:
            due = reported_due(launch) or content.due
            if due is not None and self._courses.now() >= due + self._context.settings.class_days * DAY_S:
                raise _deleted_error(launch, Launches.homework_long_past(_format_date(due)), Launches.choose_new_date())

    async def _follow_link(
        self, course: Course, connection: Connection, launch: Launch, content: Content | None
    ) -> PlatformLink:
        linked = LinkedAssignments(self._courses, course, connection, self._context.catalogue)
        known = connection.links.get(launch.resource_link.link)
        column_url = known.column_url if known is not None else ""
        link = await linked.follow(launch, content)
        if link.column_url != column_url:
            self._context.grade_sync.check(connection, link)
        return link

    async def _staff_path(self, request: Request, course: Course, assignment: Assignment, staff: Staff) -> str:
        """Return the course page, or the dashboard of a lecture that has not ended."""
        if assignment.kind == "lecture" and self._state(course, assignment, None) != "closed":
            return await open_for_staff(self._context, request, course, assignment, staff)
        return f"/courses/{course.id}"

    async def _student_path(self, course: Course, assignment: Assignment, student: Student, launch: Launch) -> str:
        """Return the page on which a student works, or else their page of the course."""
        state = self._state(course, assignment, student.id)
        if assignment.kind == "lecture" and state == "scheduled":
            raise LaunchError("no_class_yet", Launches.no_class_yet(), 404)
        if state != "open":
            return f"/courses/{course.id}/me"
        await self._connections.keep_running(course)
        path = await open_assignment(self._courses, course, assignment, student)
        if assignment.kind != "homework":
            return path
        homework = self._context.homework.find(assignment.target)
        member = self._courses.homework.member(assignment, student.id)
        if member is not None and member.section != launch.section:
            await homework.log.write(SectionNamed(member=member.id, section=launch.section))
        scenario, *others = homework.state.scenarios
        return path if others else f"/lab?homework={assignment.target}&scenario={scenario}"

    def _state(self, course: Course, assignment: Assignment, student: str | None) -> str:
        return self._courses.kinds[assignment.kind].state(course, assignment, student, self._courses.now())


def _deleted_error(launch: Launch, message: str, advice_for_staff: str) -> LaunchError:
    advice = advice_for_staff if launch.is_staff else Launches.ask_about_homework()
    return LaunchError("homework_deleted", message, 410, title=Launches.homework_unavailable(), advice=advice)


def _format_date(seconds: int) -> str:
    return f"{datetime.fromtimestamp(seconds, UTC):%Y-%m-%d} (UTC)"
