"""Lesson homework as an assignment."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from app.common.errors import RequestError
from app.teaching.auth.codes import format_code
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.kind import Marks
from app.teaching.courses.kinds.replayed import marks_by_student
from app.teaching.courses.kinds.session_kind import SessionKind
from app.teaching.courses.kinds.settings import check_unchanged, check_weights, find_lesson, read_options
from app.teaching.courses.options import HomeworkOptions
from app.teaching.courses.texts import CourseErrors
from app.teaching.grading.formats.dashboard import MARKS, REPORT, Graded, GradeRequest
from app.teaching.grading.weights import HOMEWORK_WEIGHTS
from app.teaching.homework import gradebook
from app.teaching.homework.registry import HomeworkRegistry
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import HomeworkStudent as Member
from app.teaching.homework.state import penalty_settings

WEIGHTS: Final = ("problems", "goals", "questions", "participation", "total")
DEFAULT_TOTAL: Final = 100
MARKS_VERSION: Final = 3
"""Increase this when the marks gain a field, so that stored grades are computed again."""


class HomeworkKind(SessionKind[HomeworkSession]):
    """The homework is created with the assignment, and graded whenever a student hands in or answers a problem."""

    name = "homework"

    @property
    def registry(self) -> HomeworkRegistry:
        """The server's homework."""
        return self.services.homework

    async def configure(self, course: Course, assignment: Assignment, previous: Assignment | None) -> None:
        """Check the settings, and create the homework of a new assignment."""
        options = read_options(assignment, HomeworkOptions)
        check_weights(assignment.weights, WEIGHTS)
        assignment.options = options.model_dump()
        if previous is not None:
            check_unchanged(assignment, previous, "lesson", "scenarios")
            return
        # A preview has the revision that the students of the real course got.
        lesson = self.services.library.history.find(options.lesson, assignment.revision) if course.preview_of else None
        catalogue = self.services.material.catalogue(course.material_course)
        lesson = lesson or find_lesson(catalogue, options.lesson, options.scenarios)
        settings = {"title": assignment.title, "scenarios": options.scenarios, "asks": "name", "course": course.id}
        state = (await self.registry.set(settings, lesson)).state
        assignment.target, assignment.revision = state.id, state.revision
        assignment.options["scenarios"] = list(state.scenarios)
        assignment.weights = {**HOMEWORK_WEIGHTS, "total": DEFAULT_TOTAL, **assignment.weights}

    async def act_on_dates(self, course: Course, assignment: Assignment) -> bool:
        """Collect the work at the due date, at closing and at the end of each extension."""
        extended = (member.id for student in assignment.extensions for member in self._members(assignment, student))
        return (homework := self.session(assignment)) is not None and await homework.collect(extended)

    def version(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Return the numbers of hand-ins and answers. Stored grades also name the settings in this form."""
        homework = self.session(assignment)
        members = [each for each in self._members(assignment, student) if each.submissions or each.problem_answers]
        if homework is None or not members:
            return None
        state, own = homework.state, homework.state.settings
        work = [(each.id, each.submissions, each.problem_answers, state.due_for(each)) for each in members]
        return f"{MARKS_VERSION} {work} {own.late_per_day:g} {own.unsigned:g} {sorted(own.weights.items())}"

    def has_started(self, course: Course, assignment: Assignment, student: str) -> bool:
        """Return whether the student has opened a scenario, answered a problem or uploaded a file."""
        return any(each.attempts or each.files or each.problem_answers for each in self._members(assignment, student))

    def awaits_hand_in(self, course: Course, assignment: Assignment, student: str) -> bool:
        """Return whether the student has worked since they last handed in, or has never handed in their work."""
        return any(each.has_unsubmitted_work for each in self._members(assignment, student))

    def possible(self, course: Course, assignment: Assignment) -> float | None:
        """Return the maximum under the assignment's weights, or None if the lesson is gone."""
        homework = self.session(assignment)
        if homework is None or not homework.revisions():
            return None
        return gradebook.assignment_of(homework, _points(assignment), use_saved=False).possible_score

    def problem_share(self, assignment: Assignment) -> float | None:
        """Return the percentage of the points that generated problems give, or None if this is no homework."""
        homework = self.session(assignment)
        if homework is None:
            return None
        weights = assignment.weights
        percent = weights.get("problems", 0) if homework.state.exercises else 0
        has_other_points = weights.get("goals") != 0 or weights.get("questions") != 0 or weights.get("participation")
        return 100 if percent and not has_other_points else percent

    async def grade(self, course: Course, assignment: Assignment, students: Sequence[str]) -> Mapping[str, Marks]:
        """Replay what the students have handed in."""
        groups = self.groups(self.registry.find(assignment.target), assignment, students)
        graded = await self._replay(assignment, MARKS, groups)
        return marks_by_student(graded, {members[0]: student for student, members in groups.items()})

    async def report(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Replay a student's work, and return the report."""
        groups = self.groups(self.registry.find(assignment.target), assignment, [student])
        return (await self._replay(assignment, REPORT, groups)).content.decode() or None

    async def open(self, course: Course, assignment: Assignment, student: str) -> str:
        """Admit a student, and return the path of the homework's page."""
        await self.admit(course, assignment, student)
        return f"/homework#{format_code(self.registry.find(assignment.target).state.code)}"

    def member(self, assignment: Assignment, student: str) -> Member | None:
        """Return the member as whom a student works, if they have been admitted."""
        return next(iter(self._members(assignment, student)), None)

    async def admit(self, course: Course, assignment: Assignment, student: str) -> Member:
        """Return a student's member, enrolling them while the assignment is open. Raises RequestError."""
        if (member := self.member(assignment, student)) is not None:
            return member
        if assignment.state_for(student, self.services.clock()) != "open":
            raise RequestError("homework_closed", CourseErrors.not_open(), where="assignment", status=403)
        return await self.registry.admit(self.registry.find(assignment.target), student, self.person(course, student))

    async def delete_work(self, course: Course, assignment: Assignment, student: str) -> None:
        """Delete a student's members, with their rooms and hand-ins."""
        for member in self._members(assignment, student):
            await self.registry.find(assignment.target).forget_student(member, by_student=True)

    def _members(self, assignment: Assignment, student: str) -> list[Member]:
        homework = self.session(assignment)
        if homework is None:
            return []
        return [homework.state.students[each] for each in self.members(homework, assignment, student)]

    async def _replay(self, assignment: Assignment, form: str, groups: Mapping[str, Sequence[str]]) -> Graded:
        homework, services = self.registry.find(assignment.target), self.services
        wanted = GradeRequest(form, names=True, points=_points(assignment), use_saved=False)
        granted = {student: each.due for student, each in assignment.extensions.items()}
        extensions = {member: granted.get(student) for student, members in groups.items() for member in members}
        return await gradebook.grades(
            homework, services.signer, services.workers, wanted, groups=[*groups.values()], extensions=extensions
        )


def _points(assignment: Assignment) -> dict[str, Any]:
    penalties = penalty_settings(assignment.due, assignment.late_per_day, assignment.options.get("unsigned", 0))
    return penalties | assignment.weights
