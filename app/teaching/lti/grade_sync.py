"""Sending the final grades of linked assignments to the platform's gradebook.

A grade is sent whenever it differs from the last one that the platform accepted, so no queue has to survive a restart.
Failed requests are repeated at growing intervals, unless the refusal is permanent. A platform keeps only the latest
score, so none is sent that could replace a real grade with a worse one.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Container
from dataclasses import dataclass, replace
from time import monotonic
from typing import Final, NamedTuple
from weakref import WeakSet

from app.common.errors import RequestError
from app.common.monitoring.logging_json import LOGGER
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.registry import Courses
from app.teaching.lti.client import UNAUTHORIZED, PlatformError
from app.teaching.lti.connection import Connection, Delivery, PlatformLink
from app.teaching.lti.connections import Connections
from app.teaching.lti.reports import report_path
from app.teaching.lti.scores import OVERWRITING, Score, ScoreSender
from app.teaching.lti.tool import Tool

POLL_S: Final = 0.25
MAX_CONCURRENT: Final = 4
RETRY_DELAYS_S: Final = (10.0, 30.0, 60.0, 300.0, 900.0, 3_600.0)
MAX_UNAUTHORIZED_S: Final = 24 * 3_600
"""The time for which a 401 is retried. No standard says which of them are permanent, and their texts vary."""
PENDING_S: Final = 30.0
"""The interval at which withheld or unfinished grades, and newly loaded courses, are checked."""


class GradeKey(NamedTuple):
    """The IDs that identify a grade."""

    course: str
    assignment: str
    student: str


@dataclass(slots=True)
class _Job:
    """A grade to check at `run_at`. `overruled` is the refusal after which staff asked to send it again."""

    run_at: float
    failures: int = 0
    overruled: str = ""


class GradeSync:
    """The background sender of final grades."""

    def __init__(self, tool: Tool, courses: Courses, connections: Connections, restored_at: int) -> None:
        """Listen for changed grades. `restored_at` is when the data was restored from a backup, or 0."""
        self._tool = tool
        self._courses = courses
        self._connections = connections
        self._restored_at = restored_at
        self._jobs: dict[GradeKey, _Job] = {}
        self._running: dict[GradeKey, asyncio.Task[None]] = {}
        self._checked: WeakSet[Connection] = WeakSet()
        self._log = logging.getLogger(f"{LOGGER}.lti")
        courses.listeners.append(self._on_grade)

    async def run_forever(self) -> None:
        """Send grades as they change, starting with those that an earlier process left unsent."""
        check_at = 0.0
        while True:
            if monotonic() >= check_at:
                check_at = monotonic() + PENDING_S
                self._check_new_connections()
            self._start_jobs()
            await asyncio.sleep(POLL_S)

    def check(self, connection: Connection, link: PlatformLink, refusals: Container[str] = ()) -> None:
        """Send a link's unsent grades, including those that were refused with one of these codes."""
        for student in self._courses.find(connection.id).students:
            refusal = link.deliveries[student].refusal if student in link.deliveries else ""
            self._schedule(GradeKey(connection.id, link.assignment, student), refusal if refusal in refusals else "")

    async def add_column(self, connection: Connection, link: PlatformLink) -> None:
        """Create a gradebook column for a link, and send its grades there. Raises PlatformError and RequestError."""
        platform = self._tool.platforms.find(connection.platform)
        title = self._courses.find(connection.id).find_assignment(link.assignment).title
        if platform is not None:
            # Canvas refuses the ID of a link that has no assignment. Without one, it creates an assignment.
            link_id = None if connection.is_canvas else link.id
            url = await self._tool.services.add_column(platform, link.columns_url, link_id, title)
            await connection.update_link(link.id, column_url=url)
            self.check(connection, link)

    def score(self, course: Course, assignment: Assignment, student: str) -> Score | None:
        """Return a student's final grade as the platform should have it, or None if there is nothing to send."""
        connection, entry = self._connections.get(course.id), course.students.get(student)
        if connection is None or entry is None or not entry.account:
            return None
        gradebook = self._courses.gradebook(course)
        grade, correction = gradebook.final(assignment, student), assignment.corrections.get(student)
        possible = grade.marks.possible if grade.marks is not None else gradebook.possible(assignment)
        if grade.points is None or not possible:
            return None
        lines = [comment] if (comment := gradebook.comment(assignment, student)) else []
        if grade.marks is not None and self._courses.kinds[assignment.kind].has_reports:
            lines.append(connection.base_url + report_path(course, assignment, student, self._courses.services.signer))
        return Score(
            subject=entry.account,
            given=round(grade.points, 4),
            possible=round(possible, 4),
            submitted_at=grade.marks.submitted_at if grade.marks is not None else None,
            is_corrected=correction is not None and correction.points is not None,
            comment="\n".join(lines),
        )

    def _on_grade(self, course: Course, assignment: Assignment, student: str) -> None:
        if course.platform:
            self._schedule(GradeKey(course.id, assignment.id, student))

    def _schedule(self, key: GradeKey, overruled: str = "") -> None:
        waiting = self._jobs.get(key)
        self._jobs[key] = _Job(monotonic(), overruled=overruled or (waiting.overruled if waiting is not None else ""))

    def _check_new_connections(self) -> None:
        for connection in self._connections.all:
            if connection not in self._checked:
                self._checked.add(connection)
                for link in connection.links.values():
                    self.check(connection, link)

    def _start_jobs(self) -> None:
        now = monotonic()
        for key in [key for key, job in self._jobs.items() if job.run_at <= now and key not in self._running]:
            if len(self._running) >= MAX_CONCURRENT:
                return
            if self._links_are_changing(key.course):
                continue
            job = self._jobs.pop(key)
            if (unsent := self._find_unsent(key, job)) is not None:
                self._running[key] = asyncio.create_task(self._run(key, job, *unsent))

    def _links_are_changing(self, course_id: str) -> bool:
        """Return whether a course's links may be incomplete. An upgrade stores a link before its sent scores."""
        connection = self._connections.get(course_id)
        return connection is not None and self._connections.lock(connection.resource_link()).locked()

    def _find_unsent(self, key: GradeKey, job: _Job) -> tuple[Connection, PlatformLink, Score] | None:
        """Return the score if it has to be sent now. If it is not final yet, schedule the job again."""
        course, connection = self._courses.get(key.course), self._connections.get(key.course)
        link = connection.link_of(key.assignment) if connection is not None else None
        assignment = course.assignments.get(key.assignment) if course is not None else None
        if course is None or connection is None or assignment is None or link is None or not link.column_url:
            return None
        score, previous = self.score(course, assignment, key.student), link.deliveries.get(key.student)
        if score is None or (previous is None and not score.given and not score.is_corrected):
            return None
        is_withheld = self._courses.kinds[assignment.kind].withholds(
            course, assignment, key.student, self._courses.now()
        )
        # A mark is saved while staff type it, and Canvas would keep every version of its comment.
        mark = self._courses.kinds[assignment.kind].mark(course, assignment, key.student)
        is_typing = mark is not None and self._courses.now() < mark["at"] + PENDING_S
        if is_withheld or is_typing or self._courses.final(course, assignment, key.student).status == "grading":
            self._jobs[key] = replace(job, run_at=monotonic() + PENDING_S)
            return None
        if previous is not None and score.is_same(previous):
            is_refused = bool(previous.refusal) and not job.overruled
            if is_refused or (previous.is_sent and previous.comment in ("", score.comment_digest)):
                return None
        return connection, link, score

    async def _run(self, key: GradeKey, job: _Job, connection: Connection, link: PlatformLink, score: Score) -> None:
        try:
            delivery = await self._deliver(key, job, connection, link, score)
            course = self._courses.get(key.course)
            # The student or the assignment may have been deleted during the request.
            if course is not None and key.student in course.students and link.assignment == key.assignment:
                await connection.record_delivery(link, key.student, delivery)
            if delivery.error and not delivery.refusal:
                self._retry(key, job)
        except RequestError as error:
            self._log.warning("score not recorded: %s", error)
            self._retry(key, job)
        except Exception:  # noqa: BLE001 - one failure must not stop the other scores
            self._log.exception("a score cannot be sent")
        finally:
            del self._running[key]
        self._start_jobs()

    def _retry(self, key: GradeKey, job: _Job) -> None:
        delay_s = RETRY_DELAYS_S[min(job.failures, len(RETRY_DELAYS_S) - 1)]
        # If the grade has changed meanwhile, that job runs sooner.
        self._jobs.setdefault(key, replace(job, run_at=monotonic() + delay_s, failures=job.failures + 1))

    async def _deliver(
        self, key: GradeKey, job: _Job, connection: Connection, link: PlatformLink, score: Score
    ) -> Delivery:
        """Send a score, unless that is unsafe, and return the outcome."""
        previous = link.deliveries.get(key.student)
        attempt = replace(previous or Delivery(0, 0), given=score.given, possible=score.possible)
        try:
            platform = self._tool.platforms.find(connection.platform)
            if platform is None:
                raise PlatformError("the platform is not registered")
            sender = ScoreSender(self._tool.services, platform, connection, link, job.overruled)
            if self._restored_at and not job.overruled and self._changed_at(key) < self._restored_at:
                raise PlatformError("the work was restored from a backup", refusal="restored")
            await self._check(sender, score, previous, job.overruled)
            await sender.send(score, previous)
        except PlatformError as error:
            self._log.warning("score not sent: %s", error)
            return self._failed(attempt, error)
        return Delivery(
            score.given,
            score.possible,
            is_sent=True,
            accepted=score.fraction,
            accepted_at=int(self._courses.now()),
            has_submission=attempt.has_submission or score.submitted_at is not None,
            comment=score.comment_digest,
        )

    async def _check(self, sender: ScoreSender, score: Score, previous: Delivery | None, overruled: str) -> None:
        """Raise PlatformError if a score could replace a teacher's grade, unless staff have overruled that refusal."""
        try:
            if previous is not None and previous.accepted is not None and previous.accepted_at >= self._restored_at:
                await sender.check_not_edited(score, previous)
            # A correction after the notice of a higher grade is meant to replace it.
            elif not (score.is_corrected and previous is not None and previous.refusal == "higher_grade"):
                await sender.check_not_higher(score)
        except PlatformError as error:
            if error.refusal != overruled or overruled not in OVERWRITING:
                raise

    def _failed(self, attempt: Delivery, error: PlatformError) -> Delivery:
        """Return the outcome of a failed attempt. A 401 that has lasted too long becomes a refusal."""
        now, refusal, since = int(self._courses.now()), error.refusal, attempt.unauthorized_since
        if error.status == UNAUTHORIZED and not refusal:
            since = since or now
            refusal = "unauthorized" if now - since >= MAX_UNAUTHORIZED_S else ""
        return replace(
            attempt, error=str(error), refusal=refusal, is_sent=False, unauthorized_since=0 if refusal else since
        )

    def _changed_at(self, key: GradeKey) -> int:
        """Return when a student last worked on an assignment, or staff last changed their grade."""
        course = self._courses.find(key.course)
        assignment = course.find_assignment(key.assignment)
        marks = self._courses.final(course, assignment, key.student).marks
        worked_at = (marks.submitted_at or 0) if marks is not None else 0
        if assignment.kind == "homework":
            # A hand-in does not show new work, because the server collects homework by itself on the due date.
            member = self._courses.homework.member(assignment, key.student)
            worked_at = member.acted_at if member is not None else 0
        if (mark := self._courses.kinds[assignment.kind].mark(course, assignment, key.student)) is not None:
            worked_at = max(worked_at, mark["at"])
        by_staff = (assignment.corrections.get(key.student), assignment.extensions.get(key.student))
        return max([worked_at, *(each.at for each in by_staff if each is not None)])
