"""A course's gradebook: it keeps the stored grades current, and combines them with corrections and excuses.

A stored grade names the work and the settings that it was computed from. A grade whose basis has changed is outdated,
so no queue has to survive a crash: after a restart, every grade is compared with its basis again.

An implicit course is graded only on request. Most single lectures are never graded, and a server may have hundreds.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from hashlib import sha256
from itertools import islice
from typing import Final

from app.common.monitoring.logging_json import LOGGER
from app.common.wire.course.assignments import LeftOut
from app.common.wire.course.changes import Effect, Standing
from app.common.wire.course.grades import Status
from app.storage import Journal, JournalError, JournalUnreachableError
from app.storage.writing import is_outage
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.effects import Scores, compare_scores
from app.teaching.courses.grades import GradeStore, StoredGrade
from app.teaching.courses.kind import Kind, Marks
from app.teaching.courses.versions import digest_of

logger = logging.getLogger(f"{LOGGER}.courses")
RETRY_S: Final = 120
"""The time after which work that could not be graded is tried again."""
POLL_S: Final = 0.2
CHECK_PAUSE_S: Final = 0.01
"""The pause after reading an assignment's work. A request needs several turns of the event loop to be answered."""

Listener = Callable[[Course, Assignment, str], None]
"""A callback that receives the ID of a student whose final grade may have changed."""


@dataclass(slots=True, frozen=True)
class FinalGrade:
    """A student's grade after corrections. `points` is None without a score or with an excuse.

    `marks` is the computed result.
    """

    status: Status
    points: float | None
    marks: Marks | None


class Gradebook:
    """The grades of one course. A background task grades outdated work, one batch of each assignment in turn."""

    def __init__(
        self,
        course: Course,
        kinds: Mapping[str, Kind],
        journal: Journal,
        clock: Callable[[], float],
        listeners: Sequence[Listener],
    ) -> None:
        self.course = course
        self.store = GradeStore(course.id, journal)
        self._kinds = kinds
        self._clock = clock
        self._listeners = listeners
        self._outdated: dict[str, set[str]] = {}
        self._unchecked: list[str] = []
        self._failed: dict[str, set[str]] = {}
        self._retry_at = 0.0
        self._possible: dict[str, float] = {}
        self._task: asyncio.Task[None] | None = None

    def load(self) -> None:
        """Read the stored grades, and find those that are outdated. Damaged ones are computed again.

        Where that means reading the students' work, the background task does it, so that the server keeps responding.
        """
        for assignment in self.course.assignments.values():
            try:
                self.store.load(assignment.id)
            except JournalError:
                logger.exception("stored grades cannot be read")
            if self._kinds[assignment.kind].reads_work:
                self._unchecked.append(assignment.id)
            else:
                self._find_outdated(assignment, self.course.students)

    def close(self) -> None:
        """Stop grading."""
        if self._task is not None:
            self._task.cancel()

    def final(self, assignment: Assignment, student: str) -> FinalGrade:
        """Return a student's grade without grading anything."""
        marks = self.store.get(assignment.id, student)
        if student in assignment.excuses:
            return FinalGrade("excused", None, marks)
        points = self.corrected(assignment, student)
        if points is None and marks is not None:
            points = marks.score
        return FinalGrade(self._status(assignment, student, points), points, marks)

    def corrected(self, assignment: Assignment, student: str) -> float | None:
        """Return the score that staff have entered, scaled to the current maximum, or None if there is none."""
        correction = assignment.corrections.get(student)
        return correction.points_out_of(self.possible(assignment)) if correction is not None else None

    def comment(self, assignment: Assignment, student: str) -> str:
        """Return what staff have written about a student's explanation and about their score, one line for each."""
        kind, correction = self._kinds[assignment.kind], assignment.corrections.get(student)
        mark = kind.mark(self.course, assignment, student)
        return "\n".join(filter(None, (mark["comment"] if mark else "", correction.comment if correction else "")))

    def version(self, assignment: Assignment, student: str) -> str:
        """Return a text that changes with the maximum, and with a student's correction and extension."""
        seen = (
            float(self.possible(assignment)),
            assignment.corrections.get(student),
            assignment.extensions.get(student),
        )
        return sha256(repr(seen).encode()).hexdigest()[:12]

    def possible(self, assignment: Assignment) -> float:
        """Return an assignment's maximum score."""
        if assignment.id not in self._possible:
            stored = (each.marks for each in self.store.for_assignment(assignment.id).values())
            self._possible[assignment.id] = self._maximum(assignment, stored)
        return self._possible[assignment.id]

    def scores(self, assignment: Assignment, new_marks: Mapping[str, Marks | None] | None = None) -> Scores:
        """Return an assignment's final scores, as they would be if `new_marks` replaced the stored ones."""
        stored = {student: each.marks for student, each in self.store.for_assignment(assignment.id).items()}
        marks = {student: each for student, each in {**stored, **(new_marks or {})}.items() if each is not None}
        possible = self._maximum(assignment, marks.values())
        points = {student: each.score for student, each in marks.items() if each.score is not None}
        for student, correction in assignment.corrections.items():
            if (corrected := correction.points_out_of(possible)) is not None:
                points[student] = corrected
        counted = self.course.students.keys() - assignment.excuses.keys()
        standings: dict[str, Standing] = dict.fromkeys(assignment.excuses, "excused")
        without_work = (each.id for each in self.course.enrolled if each.id not in marks and each.id not in points)
        standings |= dict.fromkeys(self._overdue(assignment, counted.intersection(without_work)), "missing")
        return Scores({student: each for student, each in points.items() if student in counted}, possible, standings)

    async def preview(self, assignment: Assignment, updated: Assignment) -> list[Effect]:
        """Grade the work under `updated` settings, members, extensions or excuses, and return what changes."""
        kind, marks = self._kinds[assignment.kind], dict[str, Marks | None]()
        relinked = {each for each, members in updated.members.items() if members != assignment.members.get(each)}
        affected = {each for each in self.course.students if kind.may_change_scores(assignment, updated, each)}
        if affected or relinked or (self.course.is_implicit and replace(updated, title=assignment.title) != assignment):
            await self.settle()
        graded = self.store.for_assignment(assignment.id).keys() - self._failed.get(assignment.id, set())
        marks |= {each: None for each in relinked if kind.version(self.course, updated, each) is None}
        students = iter((affected & graded) | (relinked - marks.keys()))
        while batch := list(islice(students, kind.batch_size)):
            marks |= await kind.grade(self.course, updated, batch)
        before = self.scores(assignment)
        after = self.scores(replace(updated, corrections=assignment.corrections_out_of(before.possible)), marks)
        counted = self.course.students.keys() - updated.excuses.keys()
        newly_due = self._overdue(updated, counted) - self._overdue(assignment, counted)
        collected: dict[str, Standing] = {
            each: "collected" for each in newly_due if kind.awaits_hand_in(self.course, assignment, each)
        }
        return compare_scores(before, replace(after, standings={**after.standings, **collected}))

    def preview_new(self, assignment: Assignment) -> list[Effect]:
        """Return the students whose work is missing as soon as an assignment is added."""
        overdue = self._overdue(assignment, (each.id for each in self.course.enrolled))
        return compare_scores(Scores({}, 0), Scores({}, 0, dict.fromkeys(overdue, "missing")))

    def left_out(self, assignment: Assignment) -> LeftOut | None:
        """Return the reason why an export omits an assignment unless it is chosen, or None if there is none."""
        kind, now = self._kinds[assignment.kind], self._clock()
        if kind.state(self.course, assignment, None, now) == "scheduled" and not self.scores(assignment).points:
            return "not_begun"
        return "open_quiz" if kind.withholds(self.course, assignment, "", now) else None

    def same_runs(self, assignment: Assignment) -> list[list[str]]:
        """Return the names of the students who have identical runs, in groups. Nothing is replayed."""
        course, found = self.course, dict[str, list[str]]()
        for student, stored in self.store.for_assignment(assignment.id).items():
            for run in stored.marks.timed_runs if student in course.students else ():
                found.setdefault(run, []).append(course.label(course.students[student]))
        return [list(names) for names in sorted({tuple(sorted(each)) for each in found.values() if len(each) > 1})]

    def refresh(self, assignment: Assignment, students: Iterable[str] | None = None) -> None:
        """Start grading those of the students, by default all, whose grades are outdated."""
        if students is None:
            self._possible.pop(assignment.id, None)
        self._find_outdated(assignment, self.course.students if students is None else students)
        self.resume()

    def request_grades(self, students: Collection[str] | None = None) -> None:
        """Start grading the given students, or all of them. An implicit course is graded only on request."""
        if self.course.is_implicit:
            for assignment in self.course.assignments.values():
                self._mark_outdated(assignment, self.course.students if students is None else students)
        self.resume()

    def resume(self) -> None:
        """Start the background task if there is work for it, including failed work whose retry is due."""
        if self._failed and self._clock() >= self._retry_at:
            for assignment, students in self._failed.items():
                self._outdated.setdefault(assignment, set()).update(students)
            self._failed = {}
        if (self._outdated or self._unchecked) and (self._task is None or self._task.done()):
            self._task = asyncio.create_task(self._grade_outdated())

    async def settle(self) -> None:
        """Wait until no grade is outdated, except those that failed."""
        self.request_grades()
        if self._task is not None:
            await asyncio.shield(self._task)

    async def wait_for(self, assignment: Assignment, student: str) -> None:
        """Wait until one student's grade is current, or has failed."""
        self.request_grades([student])
        while student in self._outdated.get(assignment.id, ()) and self._task is not None and not self._task.done():
            await asyncio.wait([self._task], timeout=POLL_S)

    def announce(self, assignment: Assignment, student: str) -> None:
        """Notify the listeners that a student's final grade may have changed."""
        for listener in self._listeners:
            listener(self.course, assignment, student)

    async def delete(self, assignment: Assignment, *students: str) -> None:
        """Delete students' stored grades."""
        async with self.store.lock:
            await self.store.delete(assignment.id, students)
        self._possible.pop(assignment.id, None)

    def _maximum(self, assignment: Assignment, marks: Iterable[Marks]) -> float:
        possible = self._kinds[assignment.kind].possible(self.course, assignment)
        return possible if possible is not None else max((each.possible for each in marks), default=0)

    def _overdue(self, assignment: Assignment, students: Iterable[str]) -> set[str]:
        kind, now = self._kinds[assignment.kind], self._clock()
        return {each for each in students if kind.is_overdue(self.course, assignment, each, now)}

    def _status(self, assignment: Assignment, student: str, points: float | None) -> Status:
        if student in self._outdated.get(assignment.id, ()):
            return "grading"
        if student in self._failed.get(assignment.id, ()):
            return "failed"
        if points is not None:
            return "graded"
        if student in self.store.for_assignment(assignment.id):
            return "handed_in"
        kind = self._kinds[assignment.kind]
        if kind.is_overdue(self.course, assignment, student, self._clock()):
            return "missing"
        return "started" if kind.has_started(self.course, assignment, student) else "none"

    def _bases(self, assignment: Assignment, students: Iterable[str]) -> dict[str, str | None]:
        """Return what each student's grade depends on, or None for a student without submitted work."""
        kind = self._kinds[assignment.kind]
        digest = digest_of([assignment.penalty_per_day, assignment.weights, assignment.options, assignment.revision])
        versions = {student: kind.version(self.course, assignment, student) for student in students}
        return {
            student: f"{digest} {assignment.due_for(student)} {version}" if version is not None else None
            for student, version in versions.items()
        }

    def _changed_bases(self, assignment: Assignment, students: Iterable[str]) -> dict[str, str | None]:
        stored = self.store.for_assignment(assignment.id)
        bases = self._bases(assignment, students).items()
        return {each: basis for each, basis in bases if basis != (stored[each].basis if each in stored else None)}

    def _find_outdated(self, assignment: Assignment, students: Iterable[str]) -> None:
        if not self.course.is_implicit and not self._kinds[assignment.kind].is_busy(self.course, assignment):
            self._mark_outdated(assignment, students)

    def _mark_outdated(self, assignment: Assignment, students: Iterable[str]) -> None:
        if outdated := self._changed_bases(assignment, students).keys() - self._failed.get(assignment.id, set()):
            self._outdated.setdefault(assignment.id, set()).update(outdated)

    async def _check_loaded(self) -> None:
        """Find the outdated grades that `load` has left out, one assignment at a time."""
        while self._unchecked:
            try:
                if (assignment := self.course.assignments.get(self._unchecked[-1])) is not None:
                    self._kinds[assignment.kind].read_work(self.course, assignment)
                    self._find_outdated(assignment, self.course.students)
            except JournalUnreachableError:
                # The next call of `resume` tries again.
                return
            except JournalError:
                logger.exception("work cannot be read")
            self._unchecked.pop()
            await asyncio.sleep(CHECK_PAUSE_S)

    async def _grade_outdated(self) -> None:
        await self._check_loaded()
        while self._outdated:
            for name, students in list(self._outdated.items()):
                assignment = self.course.assignments.get(name)
                if assignment is not None:
                    batch = list(islice(students, self._kinds[assignment.kind].batch_size))
                    await self._grade_batch(assignment, batch)
                if assignment is None or not students:
                    del self._outdated[name]

    async def _grade_batch(self, assignment: Assignment, batch: Sequence[str]) -> None:
        """Grade students. If that fails, try them one by one, so that one student's work does not hold up the rest."""
        try:
            await self._grade(assignment, batch)
        except Exception as error:
            if is_outage(error):
                # Nobody's work is at fault, so trying the students one by one cannot help.
                logger.warning("grading is postponed: %s", error)
            elif len(batch) > 1 and self._kinds[assignment.kind].batch_size is not None:
                for student in batch:
                    await self._grade_batch(assignment, [student])
                return
            else:
                logger.exception("work cannot be graded")
            self._failed.setdefault(assignment.id, set()).update(batch)
            self._retry_at = self._clock() + RETRY_S
        self._outdated[assignment.id].difference_update(batch)
        if assignment.id in self.course.assignments:
            # More work may have arrived in the meantime.
            self._find_outdated(assignment, batch)
            self.request_grades(batch)

    async def _grade(self, assignment: Assignment, batch: Sequence[str]) -> None:
        bases = self._changed_bases(assignment, batch)
        submitted = {student: basis for student, basis in bases.items() if basis is not None}
        kind = self._kinds[assignment.kind]
        marks = await kind.grade(self.course, assignment, list(submitted)) if submitted else {}
        async with self.store.lock:
            if assignment.id not in self.course.assignments:
                return
            # Work that was deleted while it was graded must leave no grade behind.
            gone = {student for student, basis in self._bases(assignment, bases).items() if basis is None}
            grades = {each: StoredGrade(basis, marks[each]) for each, basis in submitted.items() if each not in gone}
            await self.store.put(assignment.id, grades)
            await self.store.delete(assignment.id, gone)
        self._possible.pop(assignment.id, None)
        self._outdated[assignment.id].difference_update(bases)
        for student in bases.keys() & self.course.students.keys():
            self.announce(assignment, student)
