"""The interface between a course and the kinds of assignment."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import ClassVar

from app.common.security import Signer
from app.common.wire.course.assignments import AssignmentState, KindName
from app.common.wire.course.grades import Answered, Correction, MarkingState, Reason
from app.common.workers import Workers
from app.lab.live.rooms import Rooms
from app.learning.lessons import Library
from app.learning.practice.service import Practice
from app.storage import Journal
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.material import MaterialStore
from app.teaching.homework.registry import HomeworkRegistry
from app.teaching.lectures.registry import LectureRegistry


@dataclass(slots=True, frozen=True)
class AttemptResult:
    """The outcome of one finished practice problem, for the summaries of a course."""

    type: str
    level: int
    correct: bool
    misconception: str | None = None
    at: int = 0


@dataclass(slots=True, frozen=True)
class Marks:
    """A student's computed result. `points` include the late penalty, but no correction.

    `notes` describe work that did not count in full. Texts are stored in English, like reports. Students who
    share one of their `timed_runs` have handed in the same run, or the same report of a project. For a lesson,
    `right` and `answered` count its graded questions, and `problem_points` is the part for generated problems.
    """

    points: float
    possible: float
    submitted_at: int | None = None
    days_late: int = 0
    self_reported: bool = False
    reasons: Sequence[Reason] = ()
    notes: Sequence[str] = ()
    attempts: Sequence[AttemptResult] = ()
    timed_runs: Sequence[str] = ()
    is_untested: bool = False
    problem_points: float = 0
    right: int = 0
    answered: int = 0

    @property
    def score(self) -> float | None:
        """The points, or None for work that has none until staff have tested or marked it."""
        return None if self.is_untested else self.points


@dataclass(slots=True, frozen=True)
class Services:
    """The parts of the server that kinds use."""

    rooms: Rooms
    lectures: LectureRegistry
    homework: HomeworkRegistry
    practice: Practice
    library: Library
    journal: Journal
    signer: Signer
    workers: Workers
    clock: Callable[[], float]

    @property
    def material(self) -> MaterialStore:
        """The lessons that the staff of courses have written."""
        return MaterialStore(self.journal, self.library)


class Kind(ABC):
    """A kind of assignment. It keeps the students' work and grades it; the course stores the result.

    Students are given by their IDs. Whoever stores work then calls `Courses.work_arrived`. A crash between the two
    loses nothing, because a stored grade names the `version` of the work that it was computed from.
    """

    name: ClassVar[KindName]
    has_reports: ClassVar[bool] = False
    reads_work: ClassVar[bool] = False
    """Whether `version` needs `read_work`, which is too slow to run for all assignments while a course is loaded."""
    batch_size: ClassVar[int | None] = 25
    """The maximum number of students in one call of `grade`, or None for all of them."""

    def __init__(self, services: Services) -> None:
        self.services = services

    @abstractmethod
    async def configure(self, course: Course, assignment: Assignment, previous: Assignment | None) -> None:
        """Validate an assignment before it is saved, and fill in its default weights, options and revision.

        `previous` is None for a new assignment. Raises RequestError.
        """

    @abstractmethod
    def version(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Return a text that changes whenever a student's submitted work does, or None if there is none.

        It must change with the write that stores the work, or else with every restart. It must be fast, because it is
        called for every student.
        """

    @abstractmethod
    async def grade(self, course: Course, assignment: Assignment, students: Sequence[str]) -> Mapping[str, Marks]:
        """Grade students who have submitted work, under the settings of `assignment`, which may not be saved yet."""

    @abstractmethod
    def possible(self, course: Course, assignment: Assignment) -> float | None:
        """Return the maximum score, or None if only grading can determine it."""

    @abstractmethod
    async def delete_work(self, course: Course, assignment: Assignment, student: str) -> None:
        """Delete a student's work, if there is any."""

    @abstractmethod
    async def delete(self, course: Course, assignment: Assignment) -> None:
        """Delete everything that is stored for the assignment."""

    async def prepare_merge(self, course: Course, assignment: Assignment, student: str) -> None:  # noqa: B027 - optional
        """Hand in what a student would lose if only their submitted work were compared with another entry's."""

    async def copy_work(self, course: Course, assignment: Assignment, source: str, target: str) -> None:
        """Replace a student's work with another's. The members of a lecture or homework are linked instead."""
        raise TypeError(f"the work of a {assignment.kind} cannot be copied")

    def may_change_scores(self, assignment: Assignment, updated: Assignment, student: str) -> bool:
        """Return whether new settings could change a student's score. If not, their preview needs no grading."""
        before, after = assignment.lateness(student), updated.lateness(student)
        has_new_penalty = before != after and bool(before.late_per_day or after.late_per_day)
        return has_new_penalty or (updated.weights, updated.options) != (assignment.weights, assignment.options)

    def has_started(self, course: Course, assignment: Assignment, student: str) -> bool:
        """Return whether a student has any work, submitted or not."""
        return self.version(course, assignment, student) is not None

    def answered(self, course: Course, assignment: Assignment, student: str) -> Answered | None:
        """Return how many problems a student has answered, if there is a fixed number and they have started."""
        return None

    def awaits_hand_in(self, course: Course, assignment: Assignment, student: str) -> bool:
        """Return whether a student has work that they still have to hand in."""
        return False

    def marking(self, course: Course, assignment: Assignment, student: str) -> MarkingState | None:
        """Return whether staff have marked a student's explanation, or None if there is none to mark."""
        return None

    def mark(self, course: Course, assignment: Assignment, student: str) -> Correction | None:
        """Return the points and the comment that staff have given a student's explanation, if they have."""
        return None

    def closes_when_due(self, assignment: Assignment) -> bool:
        """Return whether the assignment refuses late work if a request does not say."""
        return False

    def state(self, course: Course, assignment: Assignment, student: str | None, now: float) -> AssignmentState:
        """Return whether a student, or with None the class, can work on the assignment."""
        return assignment.state_for(student, now)

    def is_overdue(self, course: Course, assignment: Assignment, student: str, now: float) -> bool:
        """Return whether a student who has submitted nothing is listed as missing."""
        due = assignment.due_for(student)
        return (due is not None and now >= due) or self.state(course, assignment, student, now) == "closed"

    def is_busy(self, course: Course, assignment: Assignment) -> bool:
        """Return whether grading must wait. `act_on_dates` reports when it may go ahead."""
        return False

    def withholds(self, course: Course, assignment: Assignment, student: str, now: float) -> bool:
        """Return whether the student must not see the points and reasons yet."""
        return False

    async def open(self, course: Course, assignment: Assignment, student: str) -> str:
        """Admit a student, and return the path of the page on which they work."""
        return f"/courses/{course.id}/me"

    async def report(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Return a student's report as an HTML page, if the kind `has_reports`."""
        return None

    async def act_on_dates(self, course: Course, assignment: Assignment) -> bool:
        """Do what is due by now, such as collecting work, and return whether there may be something to grade."""
        return False

    def disconnect(self, assignment: Assignment, person: Staff | Student) -> None:  # noqa: B027 - optional
        """Close the connections of a user who was signed out of the course."""

    def read_work(self, course: Course, assignment: Assignment) -> None:  # noqa: B027 - optional
        """Cache what `version` needs for all students, if the kind `reads_work`. Raises JournalError."""

    def load(self, course: Course) -> None:  # noqa: B027 - optional
        """Take ownership of the lectures or homework of a course's assignments. It can be called again."""

    def unload(self, course: Course) -> None:  # noqa: B027 - optional
        """Drop whatever is cached for a course."""
