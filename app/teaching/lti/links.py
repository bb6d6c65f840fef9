"""Keeping each assignment in step with its resource link, which instructors edit and copy on the platform."""

from __future__ import annotations

from http import HTTPStatus
from typing import Final

from app.common.errors import RequestError
from app.common.wire.lti import LinkWarning
from app.learning.lessons import Catalogue
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.assignments import add_assignment, change_assignment, delete_assignment
from app.teaching.courses.course import Course
from app.teaching.courses.registry import Courses
from app.teaching.lti.connection import Connection, PlatformLink
from app.teaching.lti.content import Content
from app.teaching.lti.due_dates import general_due, grant_extensions
from app.teaching.lti.launch import Launch
from app.teaching.lti.records import LinkFields, LinkSettings
from app.teaching.roster.names import MAX_TITLE_LENGTH

REPLACED: Final = " (old)"


class LinkedAssignments:
    """The assignments behind one course's links. Hold the context's lock. The methods raise RequestError."""

    def __init__(self, courses: Courses, course: Course, connection: Connection, catalogue: Catalogue) -> None:
        self._courses = courses
        self._course = course
        self._connection = connection
        self._catalogue = catalogue

    def find(self, link_id: str) -> Assignment | None:
        """Return a link's assignment, or None if it has none."""
        link = self._connection.links.get(link_id)
        return self._course.assignments.get(link.assignment) if link is not None else None

    async def follow(self, launch: Launch, content: Content | None) -> PlatformLink:
        """Apply what a launch says about its link: create the assignment, or follow the instructor's edits."""
        link = await self._store_services(launch)
        previous_due = link.platform_due
        await self._connection.update_link(link.id, **general_due(link, launch))
        assignment = self.find(link.id)
        if content is None:
            return link
        title = launch.link_title[:MAX_TITLE_LENGTH]
        if assignment is None or (launch.is_staff and self._is_repeated_lecture(link, assignment)):
            await self.create(link, content, title)
            return link
        if self._matches(link, content):
            await self._connection.update_link(link.id, edited=None)
            await self._apply_settings(link, assignment, content, title)
        elif self._has_work(assignment):
            await self._connection.update_link(link.id, edited={**content.parameters, "title": title})
        else:
            await self._swap(link, assignment, content, title)
        if link.platform_due != previous_due:
            await grant_extensions(self._courses, self._course, link, list(link.student_due))
        return link

    async def create(self, link: PlatformLink, content: Content, title: str) -> Assignment:
        """Create an assignment and point the link to it. An earlier one stays in the course, without a link."""
        course, settings = self._course, self._settings(link, content, title)
        due, warnings = self._check_due(link, content, settings["due"])
        values = {"due": due, "late_per_day": settings["late_per_day"], "options": dict(content.options)}
        assignment = await add_assignment(
            self._courses, course, content.kind, settings["title"], values, by=course.platform
        )
        await self._connection.update_link(
            link.id,
            assignment=assignment.id,
            selection=content.selection,
            settings=settings,
            warnings=warnings if link.column_url or content.kind == "lecture" else [*warnings, "no_column"],
            edited=None,
        )
        await grant_extensions(self._courses, course, link, list(link.student_due))
        return assignment

    async def switch(self, link: PlatformLink, content: Content, title: str) -> None:
        """Give an edited link a new assignment, and rename the old one if it has the same title."""
        previous = self._course.find_assignment(link.assignment)
        if (await self.create(link, content, title)).title == previous.title:
            renamed = previous.title[: MAX_TITLE_LENGTH - len(REPLACED)] + REPLACED
            await change_assignment(
                self._courses, self._course, previous.id, {"title": renamed}, by=self._course.platform
            )

    async def _store_services(self, launch: Launch) -> PlatformLink:
        # A column that the lab added may be missing from later launches, so a known URL is kept.
        services: LinkFields = {"may_read_results": launch.may_read_results}
        if launch.column_url:
            services["column_url"] = launch.column_url
        if launch.columns_url:
            services["columns_url"] = launch.columns_url
        return await self._connection.update_link(launch.resource_link.link, **services)

    def _is_repeated_lecture(self, link: PlatformLink, assignment: Assignment) -> bool:
        """Return whether the link's lecture has ended and may be given again, because it has no grades to replace."""
        state = self._courses.kinds[assignment.kind].state(self._course, assignment, None, self._courses.now())
        return assignment.kind == "lecture" and state == "closed" and not link.column_url

    def _matches(self, link: PlatformLink, content: Content) -> bool:
        """Return whether the content selects the same work as the link's assignment."""
        selection = link.selection
        if selection == content.selection:
            return True
        # Homework of earlier versions lists its scenarios even if the link selects the whole lesson.
        if content.kind != "homework" or "scenarios" in content.options:
            return False
        scenarios = [scenario.id for scenario in self._catalogue.lesson(content.options["lesson"]).scenarios]
        return selection == {"kind": "homework", "options": {**content.options, "scenarios": scenarios}}

    def _has_work(self, assignment: Assignment) -> bool:
        kind, course = self._courses.kinds[assignment.kind], self._course
        has_started = any(kind.has_started(course, assignment, student) for student in course.students)
        return has_started or bool(assignment.corrections or assignment.excuses)

    async def _swap(self, link: PlatformLink, previous: Assignment, content: Content, title: str) -> None:
        """Replace an assignment that no student has started."""
        await self.create(link, content, title)
        await delete_assignment(self._courses, self._course, previous.id, by=self._course.platform)

    def _settings(self, link: PlatformLink, content: Content, title: str) -> LinkSettings:
        due = link.platform_due if link.follows_platform else content.due
        return {
            "title": title or content.default_title(self._catalogue),
            "due": None if content.kind == "lecture" else due,
            "late_per_day": content.late_per_day,
        }

    async def _apply_settings(self, link: PlatformLink, assignment: Assignment, content: Content, title: str) -> None:
        settings = self._settings(link, content, title)
        # A link that an earlier version stored has no settings yet, and its homework keeps its own.
        previous = dict(link.settings or settings)
        changes = {name: value for name, value in settings.items() if value != previous[name]}
        for name, value in changes.items():
            try:
                await change_assignment(
                    self._courses, self._course, assignment.id, {name: value}, by=self._course.platform
                )
            except RequestError as error:
                # A setting that the assignment cannot have, such as no date for a quiz, must not lock students out.
                if error.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
                    raise
        await self._connection.update_link(link.id, settings=settings)

    def _check_due(self, link: PlatformLink, content: Content, due: int | None) -> tuple[int | None, list[LinkWarning]]:
        """Return the due date for a new assignment, and a warning for the staff if it needs their attention."""
        if due is None or due > self._courses.now():
            return due, []
        # Copying a course does not shift a date in a custom parameter. A quiz cannot do without one.
        is_copy = content.course_key not in ("", self._connection.resource_link().course_id)
        if is_copy and not link.follows_platform and content.kind != "quiz":
            return None, ["copied"]
        return due, ["past_due"]
