"""Filling a course's roster and staff from launches and from the platform's list of members."""

from __future__ import annotations

import asyncio
import logging
from time import monotonic
from typing import Final

from app.common.errors import RequestError
from app.common.monitoring.logging_json import LOGGER
from app.common.wire.course.people import StaffRole
from app.teaching.courses import enrolment, staff
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.deletion import delete_student, started_by
from app.teaching.courses.registry import Courses
from app.teaching.lti.claims import read_person, read_text
from app.teaching.lti.client import PlatformError
from app.teaching.lti.connection import Connection
from app.teaching.lti.launch import Launch
from app.teaching.lti.platforms import Platform
from app.teaching.lti.roles import is_student
from app.teaching.lti.services import PlatformServices
from app.teaching.roster.names import MAX_NAME_LENGTH

MAX_AGE_FOR_STAFF_S: Final = 600
"""The age at which a roster is fetched again when staff launch a link."""
MAX_AGE_S: Final = 86_400
RETRY_S: Final = 60.0
VISIT_S: Final = 3 * 3_600
"""The time after a launch in which a student is not dropped. Platforms omit test students, and may lag behind."""


class RosterSync:
    """The importer of rosters. It fetches them in the background, so that no launch waits for one."""

    def __init__(self, courses: Courses, services: PlatformServices) -> None:
        self._courses = courses
        self._services = services
        self._tasks: dict[str, asyncio.Task[None]] = {}
        self._not_before: dict[str, float] = {}
        self._launched_at: dict[str, float] = {}
        self._log = logging.getLogger(f"{LOGGER}.lti")

    async def admit_student(self, course: Course, launch: Launch) -> Student:
        """Return the roster entry of the student who launched a link. Raises RequestError."""
        student = await enrolment.admit_account(course, launch.subject, launch.person)
        self._launched_at[student.id] = self._courses.now()
        return student

    async def admit_staff(self, course: Course, launch: Launch, role: StaffRole) -> Staff:
        """Return the staff member who launched a link, and take them off the roster. Raises RequestError."""
        name, by = launch.person.name[:MAX_NAME_LENGTH], course.platform
        member = await staff.invite(course, name, role, by=by, account=launch.subject, joined=True)
        # Moodle lists non-editing teachers as learners, and teachers may try a link in the student role.
        student = course.student_by_account(launch.subject)
        if student is not None and not student.dropped:
            is_adjusted = any(each.is_adjusted(student.id) for each in course.assignments.values())
            if is_adjusted or started_by(self._courses, course, student):
                await enrolment.change_student(course, student.id, {"dropped": True}, by=by)
            else:
                await delete_student(self._courses, course, student, by=None)
        return member

    def refresh(self, course: Course, connection: Connection, launch: Launch) -> None:
        """Start fetching the roster if it is outdated."""
        age = self._courses.now() - connection.roster_fetched_at
        is_outdated = age >= (MAX_AGE_FOR_STAFF_S if launch.is_staff else MAX_AGE_S)
        is_waiting = course.id in self._tasks or monotonic() < self._not_before.get(course.id, 0)
        if connection.roster_url and is_outdated and not is_waiting:
            self._not_before[course.id] = monotonic() + RETRY_S
            task = self._tasks[course.id] = asyncio.create_task(self._import(course, connection, launch.platform))
            task.add_done_callback(lambda _: self._tasks.pop(course.id))

    async def _import(self, course: Course, connection: Connection, platform: Platform) -> None:
        try:
            members = await self._services.fetch_members(platform, connection.roster_url)
            active = {read_text(each, "user_id"): each for each in members if each.get("status", "Active") == "Active"}
            people = {
                subject: read_person(subject, member, read_text(member, "lis_person_sourcedid"))
                for subject, member in active.items()
                if subject and is_student(member.get("roles") or []) and course.staff_by_account(subject) is None
            }
            await enrolment.update_roster(course, list(people.values()), accounts=list(people), by=course.platform)
            if people:
                await self._drop_absent(course, set(people))
            await connection.update(roster_fetched_at=int(self._courses.now()))
        except (PlatformError, RequestError) as error:
            self._log.warning("no roster: %s", error)

    async def _drop_absent(self, course: Course, listed: set[str]) -> None:
        """Mark students as dropped if the platform no longer lists them. Their next launch would enrol them again."""
        since = self._courses.now() - VISIT_S
        self._launched_at = {student: at for student, at in self._launched_at.items() if at > since}
        for student in course.enrolled:
            if student.account not in listed and student.id not in self._launched_at:
                await enrolment.change_student(course, student.id, {"dropped": True}, by=course.platform)
