"""The connections of all courses that are on a learning platform."""

from __future__ import annotations

import asyncio
import logging
from collections import defaultdict
from typing import Final
from weakref import WeakKeyDictionary

from app.common.monitoring.logging_json import LOGGER
from app.common.settings import DAY_S
from app.storage import Journal, JournalError
from app.teaching.courses.course import TERM_S, Course
from app.teaching.courses.registry import Courses, Deletion
from app.teaching.homework import deleted_links
from app.teaching.lti.connection import Connection, PlatformLink
from app.teaching.lti.launch import Launch
from app.teaching.roster.names import MAX_TITLE_LENGTH
from app.teaching.sessions.resource_link import ResourceLink

OVERTIME_S: Final = 30 * DAY_S


class Connections:
    """The connections, each loaded on first use. Hold `lock` while creating one or changing its links."""

    def __init__(self, courses: Courses, journal: Journal) -> None:
        self._courses = courses
        self._journal = journal
        self._loaded: WeakKeyDictionary[Course, Connection] = WeakKeyDictionary()
        self._locks: defaultdict[str, asyncio.Lock] = defaultdict(asyncio.Lock)
        self.deleted_links = deleted_links.DeletedLinks(journal)
        courses.before_delete.append(self._before_delete)

    @property
    def all(self) -> list[Connection]:
        """The connections of all loaded courses."""
        return [connection for course in self._courses.all if (connection := self.get(course.id)) is not None]

    def get(self, course_id: str) -> Connection | None:
        """Return a course's connection, or None if it is not on a platform."""
        course = self._courses.get(course_id)
        if course is None or not course.platform:
            return None
        if course not in self._loaded:
            self._loaded[course] = self._load(course_id)
        connection = self._loaded[course]
        return connection if connection.platform else None

    def of_context(self, resource_link: ResourceLink) -> Connection | None:
        """Return the connection of the context that a link is in, if it has a course."""
        return next((each for each in self.all if each.resource_link(resource_link.link) == resource_link), None)

    def find_link(self, course_id: str, target: str) -> tuple[Connection, PlatformLink] | None:
        """Return the link that opens a course's lecture or homework, if there is one."""
        connection = self.get(course_id)
        assignment = self._courses.find(course_id).assignment_of(target) if connection is not None else None
        link = connection.link_of(assignment.id) if connection is not None and assignment is not None else None
        return (connection, link) if connection is not None and link is not None else None

    def lock(self, resource_link: ResourceLink) -> asyncio.Lock:
        """Return the lock of the context that a link is in."""
        return self._locks[resource_link.course_id]

    async def create(self, resource_link: ResourceLink, title: str, platform_name: str, ends: int) -> Connection:
        """Create a course for a link's context, and return its connection. Raises RequestError."""
        course = await self._courses.create(title[:MAX_TITLE_LENGTH], ends, by=platform_name, platform=platform_name)
        connection = self._loaded[course] = Connection(course.id, self._journal, self._courses.now)
        await connection.update(
            platform=resource_link.platform, deployment=resource_link.deployment, context=resource_link.course
        )
        return connection

    async def connect(self, launch: Launch) -> tuple[Course, Connection]:
        """Return the course of a launch, creating it if necessary, and store what the launch says about it."""
        name, title = launch.platform.name, launch.course_title[:MAX_TITLE_LENGTH]
        connection = self.of_context(launch.resource_link)
        if connection is None:
            connection = await self.create(launch.resource_link, title or name, name, int(self._courses.now()) + TERM_S)
        course = self._courses.find(connection.id)
        if title and title != connection.title:
            await self._courses.change(course, {"title": title}, by=name)
        await connection.update(
            title=title,
            base_url=launch.base_url,
            is_canvas=launch.product == "canvas",
            is_moodle=launch.product == "moodle",
            roster_url=launch.roster_url or connection.roster_url,
        )
        return course, connection

    async def keep_running(self, course: Course) -> None:
        """Postpone the end of a course in which students still work, so that it does not expire while in use."""
        now = int(self._courses.now())
        if course.last_day < now:
            await self._courses.change(course, {"ends": now + OVERTIME_S}, by=course.platform)

    def _load(self, course_id: str) -> Connection:
        connection = Connection(course_id, self._journal, self._courses.now)
        try:
            connection.log.replay()
        except JournalError:
            logging.getLogger(f"{LOGGER}.lti").exception("a course's links cannot be read")
        return connection

    async def _before_delete(self, deletion: Deletion) -> None:
        connection = self.get(deletion.course.id)
        if connection is None:
            return
        if deletion.student is not None:
            await connection.log.forget_member(deletion.student.id, "")
        elif deletion.assignment is not None:
            if (link := connection.link_of(deletion.assignment.id)) is not None:
                await self._record_deletion(connection, link, expired=False)
                await connection.update_link(link.id, assignment="")
        else:
            for link in list(connection.links.values()):
                await self._record_deletion(connection, link, expired=deletion.expired)
            await connection.log.forget()

    async def _record_deletion(self, connection: Connection, link: PlatformLink, *, expired: bool) -> None:
        """Remember a link whose next launch must not create an empty assignment, because the platform has grades."""
        if expired or any(delivery.accepted is not None for delivery in link.deliveries.values()):
            deletion = deleted_links.LinkDeletion(at=int(self._courses.now()), expired=expired)
            await self.deleted_links.add(connection.resource_link(link.id), deletion)
