"""The courses of a server: creating, loading and deleting them, and acting on their dates."""

from __future__ import annotations

import asyncio
import logging
import secrets
from collections.abc import Awaitable, Callable, Collection, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from time import time
from typing import Any, Final, cast

from app.common.errors import RequestError
from app.common.monitoring.logging_json import LOGGER
from app.common.security import Signer
from app.common.settings import DAY_S, Settings
from app.common.wire.course.people import Asks
from app.common.workers import Workers
from app.lab.live.rooms import Rooms
from app.learning.lessons import Library
from app.learning.practice.service import Practice
from app.storage import Journal
from app.teaching.courses import erasure, linking
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.enrolment import check_identifiable
from app.teaching.courses.gradebook import FinalGrade, Gradebook, Listener
from app.teaching.courses.grades import GradeStore
from app.teaching.courses.kind import Kind, Services
from app.teaching.courses.kinds import KINDS
from app.teaching.courses.kinds.homework import HomeworkKind
from app.teaching.courses.kinds.lecture import LectureKind
from app.teaching.courses.kinds.project import ProjectKind
from app.teaching.courses.kinds.puzzle import PuzzleKind
from app.teaching.courses.ownership import ownership_of
from app.teaching.courses.record_fields import CourseSettings, store_settings
from app.teaching.courses.records import COURSE_STREAM, CourseChanged, CourseCreated, DeletionAllowed
from app.teaching.courses.storage import unknown_course
from app.teaching.homework.registry import HomeworkRegistry
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.roster.names import read_title
from app.teaching.sessions.registry import RunningSession
from app.teaching.sessions.retention import Retention
from app.teaching.sessions.state import SessionState

logger = logging.getLogger(f"{LOGGER}.courses")

TICK_S: Final = 5.0
"""The interval at which the dates of assignments are checked."""
WARNING_S: Final = 60 * DAY_S
"""The time before a course's deletion from which its pages show a warning."""
GRACE_S: Final = 7 * DAY_S
"""The time for which an expired course is kept after an export, in case the file wasn't saved."""
PREVIEW_S: Final = DAY_S
"""The time for which a student view is kept."""


@dataclass(slots=True, frozen=True)
class Deletion:
    """The target of a deletion: an assignment, a student, or the whole course."""

    course: Course
    assignment: Assignment | None = None
    student: Student | None = None
    expired: bool = False


class Courses:
    """The loaded courses, by ID.

    `listeners` are called when a final grade may have changed, and the `before_delete` hooks are awaited in order.
    """

    def __init__(
        self,
        settings: Settings,
        rooms: Rooms,
        lectures: LectureRegistry,
        homework: HomeworkRegistry,
        practice: Practice,
        library: Library,
        journal: Journal,
        signer: Signer,
        workers: Workers,
        clock: Callable[[], float] = time,
    ) -> None:
        self.services = Services(rooms, lectures, homework, practice, library, journal, signer, workers, self.now)
        self.material = self.services.material
        self.kinds: dict[str, Kind] = {kind.name: kind(self.services) for kind in KINDS}
        self.lecture = cast("LectureKind", self.kinds["lecture"])
        self.homework = cast("HomeworkKind", self.kinds["homework"])
        self.project = cast("ProjectKind", self.kinds["project"])
        self.puzzle = cast("PuzzleKind", self.kinds["puzzle"])
        self.listeners: list[Listener] = []
        self.before_delete: list[Callable[[Deletion], Awaitable[None]]] = []
        self.clock = clock
        self._journal = journal
        self._retention = Retention(settings)
        self._gradebooks: dict[str, Gradebook] = {}
        self._waiting: set[str] = set()
        """The IDs of the expired courses that have been logged."""

    def now(self) -> float:
        """Return the current Unix time."""
        return self.clock()

    @property
    def all(self) -> list[Course]:
        """The loaded courses, the newest first, including previews."""
        return sorted((each.course for each in self._gradebooks.values()), key=lambda each: each.created, reverse=True)

    def previews(self, course: Course) -> list[Course]:
        """Return the loaded student views of a course's assignments."""
        return [each for each in self.all if each.preview_of == course.id]

    def is_preview(self, identity: str) -> bool:
        """Return whether a course is a student view, which no list may show."""
        return (course := self.get(identity)) is not None and bool(course.preview_of)

    def get(self, identity: str) -> Course | None:
        """Return a course, or None if it is not loaded."""
        gradebook = self._gradebooks.get(identity)
        return gradebook.course if gradebook is not None else None

    def find(self, identity: str) -> Course:
        """Return a course. Raises RequestError if there is none."""
        course = self.get(identity)
        if course is None:
            raise unknown_course()
        return course

    def gradebook(self, course: Course) -> Gradebook:
        """Return a course's gradebook. Raises RequestError if the course was deleted."""
        return self._gradebooks[self.find(course.id).id]

    def grades(self, course: Course) -> GradeStore:
        """Return a course's computed grades."""
        return self.gradebook(course).store

    def final(self, course: Course, assignment: Assignment, student: str) -> FinalGrade:
        """Return a student's grade after corrections."""
        return self.gradebook(course).final(assignment, student)

    def work_arrived(self, course: Course, assignment: Assignment, student: str | None) -> None:
        """Grade a student's new work in the background, or with None that of all students."""
        if course.id in self._gradebooks:
            self.gradebook(course).refresh(assignment, [student] if student is not None else None)

    def member_worked(self, state: SessionState, member: str) -> None:
        """Grade the new work of a homework's member, if they are a course's student."""
        owner = ownership_of(state)
        if (student := owner.student(member)) is not None:
            self.work_arrived(owner.course, owner.assignment, student.id)

    async def link_members(self, state: SessionState, rematch: Collection[str] = ()) -> None:
        """Update an implicit course's students after members have joined, left or changed."""
        # The change itself is stored. If this fails, the next request for the grades tries again.
        with suppress(RequestError):
            if state.admits_by_name:
                owner = ownership_of(state)
                await linking.link_members(owner, self.gradebook(owner.course), rematch)

    def expires_at(self, course: Course) -> int:
        """Return when a course is deleted, with its lectures, homework and rooms, unless it `waits_for_owner`."""
        if course.preview_of:
            return course.created + PREVIEW_S
        return max(self._retention.expires_at(course.last_day), (course.deletion_allowed_at or 0) + GRACE_S)

    def waits_for_owner(self, course: Course) -> bool:
        """Return whether a course outlasts its date, because no owner has exported its current grades or agreed."""
        session, allowed_at = course.implicit_session, course.deletion_allowed_at
        members = session.roster.members.values() if session is not None else ()
        has_students = course.students or any(each.graded for each in members)
        if self._retention.is_set_by_operator or course.preview_of or not has_students:
            return False
        if allowed_at is None:
            return True
        store = self.grades(course)
        grades = (grade for each in course.assignments for grade in store.for_assignment(each).values())
        times = [each.marks.submitted_at or 0 for each in grades]
        marks = (
            self.kinds[each.kind].mark(course, each, student)
            for each in course.assignments.values()
            for student in course.students
        )
        times += [each["at"] for each in marks if each is not None]
        times += [each.state.last_active_at for each in self.sessions(course)]
        return any(allowed_at < at <= self.now() for at in times)

    async def allow_deletion(self, course: Course) -> None:
        """Allow a course to be deleted once it has expired, unless it changes first. Raises RequestError."""
        if self.waits_for_owner(course):
            await course.log.write(DeletionAllowed())

    async def create(
        self,
        title: str,
        ends: int,
        *,
        by: str,
        asks: Asks = "identifier",
        self_enrol: bool = False,
        platform: str = "",
        preview_of: str = "",
        previewer: str = "",
    ) -> Course:
        """Create a course without staff or students. Raises RequestError."""
        course = Course(secrets.token_hex(8), self._journal, self.now)
        settings: CourseSettings = {"title": read_title(title), "ends": ends, "asks": asks, "self_enrol": self_enrol}
        if preview_of:
            settings |= {"preview_of": preview_of, "previewer": previewer}
        await course.log.write(CourseCreated(settings=store_settings(settings), platform=platform, by=by))
        self.add(course)
        return course

    async def change(self, course: Course, changes: Mapping[str, Any], *, by: str) -> None:
        """Change a course's `title`, `ends`, `asks` or `self_enrol`. Raises RequestError."""
        values = {name: read_title(value) if name == "title" else value for name, value in changes.items()}
        values = {name: value for name, value in values.items() if value != getattr(course, name)}
        if "asks" in values:
            check_identifiable((each.person for each in course.enrolled if not each.joined), changes["asks"])
        if values:
            await course.log.write(CourseChanged(changes=store_settings(cast("CourseSettings", values)), by=by))

    async def delete(self, course: Course, *, expired: bool = False) -> None:
        """Delete a course and all its data. Its own stream goes last, so that a failed attempt can be repeated."""
        await self.announce_deletion(Deletion(course, expired=expired))
        for preview in self.previews(course):
            await self.delete(preview)
        gradebook = self.gradebook(course)
        async with course.lock:
            gradebook.close()
            for assignment in course.assignments.values():
                await self.kinds[assignment.kind].delete(course, assignment)
            await gradebook.store.delete_all()
            # A crash can leave a lecture or homework that never got its assignment.
            for kind in (self.lecture, self.homework):
                await kind.registry.forget_course(course.id)
            await self.material.delete_all(course)
            await course.log.delete()
            self.unload(course.id)
        await self.compact_journal()

    async def compact_journal(self) -> None:
        """Remove the remains of erased personal data from the journal's file."""
        await self._journal.compact()

    async def announce_deletion(self, deletion: Deletion) -> None:
        """Run the `before_delete` hooks."""
        for hook in self.before_delete:
            await hook(deletion)

    def restore(self) -> None:
        """Load the courses in the journal that are not loaded yet. Their lectures and homework must be loaded first."""
        for stream in self._journal.streams(COURSE_STREAM.prefix):
            identity = stream.removeprefix(COURSE_STREAM.prefix)
            try:
                if identity not in self._gradebooks:
                    self.load(identity)
            except Exception:
                logger.exception("a course cannot be loaded")

    def load(self, identity: str) -> Course:
        """Load a course from the journal. Raises RequestError if there is none, and JournalError."""
        course = Course(identity, self._journal, self.now)
        course.log.replay()
        if not course.created:
            raise unknown_course()
        self.add(course)
        return course

    def add(self, course: Course) -> None:
        """Register a course, which takes ownership of its lectures and homework."""
        course.on_sign_out = partial(self._disconnect, course)
        for kind in self.kinds.values():
            kind.load(course)
        gradebook = Gradebook(course, self.kinds, self._journal, self.now, self.listeners)
        gradebook.load()
        self._gradebooks[course.id] = gradebook

    async def save_new(self) -> None:
        """Store the implicit courses that exist only in memory. Those that fail are stored by a later `tick`."""
        # Work from a learning platform moves into that platform's course instead.
        new = [
            each
            for each in self.all
            if each.log.staged and not (each.implicit_session and each.implicit_session.resource_link)
        ]
        with suppress(RequestError):
            await asyncio.gather(*(each.log.save() for each in new))

    def sessions(self, course: Course) -> list[RunningSession]:
        """Return a course's lectures and homework."""
        found = (self.lecture.session(each) or self.homework.session(each) for each in course.assignments.values())
        return [each for each in found if each is not None]

    async def erase_unused_data(self, course: Course) -> None:
        """Erase the logins of removed staff, and the rosters that a course has taken over. Raises RequestError."""
        await erasure.erase_former_logins(course)
        for session in self.sessions(course):
            if session.state.has_stored_roster and not course.log.staged:
                await erasure.erase_stored_list(session)

    def unload(self, identity: str) -> None:
        """Remove a course from memory. Its data stays in the journal."""
        gradebook = self._gradebooks.pop(identity, None)
        if gradebook is not None:
            gradebook.close()
            for kind in self.kinds.values():
                kind.unload(gradebook.course)

    def close(self) -> None:
        """Stop grading. Outdated grades are found again at the next start."""
        for gradebook in self._gradebooks.values():
            gradebook.close()

    async def apply_change(self, course: Course, assignment: Assignment) -> None:
        """Act on an assignment's new dates, and compute the grades again that its new settings affect."""
        self.lecture.announce_change(assignment)
        self.work_arrived(course, assignment, None)
        await self._act_on_dates(course, assignment)

    async def _act_on_dates(self, course: Course, assignment: Assignment) -> None:
        try:
            has_new_work = await self.kinds[assignment.kind].act_on_dates(course, assignment)
        except RequestError:
            # Part of the work may have been collected. The next tick tries the rest again.
            has_new_work = True
        if has_new_work:
            self.work_arrived(course, assignment, None)

    async def tick(self) -> None:
        """Act on dates that have passed, resume grading, and delete expired courses and unused personal data."""
        await self.save_new()
        for course in self.all:
            try:
                if self._has_expired(course):
                    await self.delete(course, expired=True)
                else:
                    self.gradebook(course).resume()
                    for assignment in list(course.assignments.values()):
                        await self._act_on_dates(course, assignment)
                    await self.erase_unused_data(course)
            except RequestError:
                # The disk is full, or the course was just deleted. The next tick tries again.
                continue
            except Exception:
                logger.exception("a course cannot be updated")

    async def tick_forever(self) -> None:
        """Call `tick` periodically."""
        while True:
            await self.tick()
            await asyncio.sleep(TICK_S)

    def _has_expired(self, course: Course) -> bool:
        """Return whether a course must be deleted. A crash can leave an empty implicit one."""
        if course.is_implicit and not course.assignments:
            return True
        # Finding the last activity reads every vote, which is too slow for each tick.
        if not course.preview_of and self.now() < self._retention.expires_at(course.ends):
            return False
        if self.waits_for_owner(course):
            if course.id not in self._waiting and self.now() >= self.expires_at(course):
                self._waiting.add(course.id)
                logger.warning("an expired course is kept until its grades are exported", extra={"course": course.id})
            return False
        lecture = self.services.lectures.get(course.implicit_session.id) if course.implicit_session else None
        return self.now() >= self.expires_at(course) and not (lecture and len(lecture.subscribers))

    def _disconnect(self, course: Course, person: Staff | Student) -> None:
        for assignment in course.assignments.values():
            self.kinds[assignment.kind].disconnect(assignment, person)
