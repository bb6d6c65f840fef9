"""Practice sets and quizzes: assignments that consist of generated problems."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Mapping, Sequence
from typing import Final

from app.common.errors import RequestError
from app.common.wire.course.grades import Answered
from app.learning.practice.attempt_store import AttemptStore
from app.learning.practice.exercises import MAX_TRIES, Exercise
from app.learning.practice.graded import ProblemSet
from app.learning.practice.service import check_key
from app.learning.practice.texts import GradedErrors
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course
from app.teaching.courses.kind import AttemptResult, Kind, Marks, Services
from app.teaching.courses.kinds.settings import check_weights, read_options
from app.teaching.courses.options import MAX_EXERCISES, ProblemChoice, ProblemSetOptions
from app.teaching.grading.exercises import score_exercises
from raft_core.practice import ProblemKey

DEFAULT_TOTAL: Final = 100


class ProblemSetKind(Kind):
    """The base class of practice sets and quizzes. Every answer counts at once, so there is nothing to hand in."""

    is_quiz = False
    reads_work = True

    def __init__(self, services: Services) -> None:
        super().__init__(services)
        self._stores: dict[str, dict[str, AttemptStore]] = {}

    @abstractmethod
    def exercises(self, assignment: Assignment) -> list[Exercise]:
        """Return the exercises that the assignment's options describe."""

    def may_be_late(self, assignment: Assignment) -> bool:
        """Return whether answers after the due date are marked as late."""
        return True

    def store(self, course: Course, assignment: Assignment) -> AttemptStore:
        """Return the assignment's attempts."""
        stores = self._stores.setdefault(course.id, {})
        if assignment.id not in stores:
            stores[assignment.id] = AttemptStore(self.services.journal, f"course:{course.id}:{assignment.id}")
        return stores[assignment.id]

    def read_work(self, course: Course, assignment: Assignment) -> None:
        """Cache the outcomes of all students."""
        self.store(course, assignment).read_all()

    def problem_set(self, course: Course, assignment: Assignment, student: str, now: float) -> ProblemSet:
        """Return a student's problems."""
        exercises, is_open = self.exercises(assignment), assignment.state_for(student, now) == "open"
        points = self.possible(course, assignment) / len(exercises)
        kept = assignment.lateness(student).kept
        return ProblemSet(self.store(course, assignment), student, exercises, points, is_open, self.is_quiz, kept)

    def version(self, course: Course, assignment: Assignment, student: str) -> str | None:
        """Return the number of finished problems, with the salt that tells a new start from deleted work."""
        store = self.store(course, assignment)
        finished = sum(each.finished for series in store.outcomes(student).values() for each in series)
        rule = "" if self.may_be_late(assignment) else " never late"
        return f"{store.salt(student)} {finished}{rule}" if finished else None

    def has_started(self, course: Course, assignment: Assignment, student: str) -> bool:
        """Return whether the student has opened a problem."""
        return bool(self.store(course, assignment).salt(student))

    def possible(self, course: Course, assignment: Assignment) -> float:
        """Return the total weight."""
        return assignment.weights["total"]

    async def grade(self, course: Course, assignment: Assignment, students: Sequence[str]) -> Mapping[str, Marks]:
        """Score the stored outcomes."""
        exercises, possible, marks = self.exercises(assignment), self.possible(course, assignment), {}
        may_be_late = self.may_be_late(assignment)
        for student, outcomes in (await self.store(course, assignment).snapshot(students)).items():
            rubric = assignment.lateness(student)
            results = score_exercises(exercises, outcomes, possible, rubric)
            attempts = [AttemptResult(*each) for result in results for each in result.attempts]
            marks[student] = Marks(
                round(sum(each.points for each in results), 2),
                possible,
                submitted_at=max((each.at for each in attempts), default=None),
                days_late=rubric.days_late(max(each.earned_s for each in results)) if may_be_late else 0,
                reasons=[
                    {
                        "group": "",
                        "title": each.title,
                        "points": each.earned,
                        "possible": each.worth,
                        "says": each.says,
                    }
                    for each in results
                ],
                attempts=attempts,
            )
        return marks

    async def open(self, course: Course, assignment: Assignment, student: str) -> str:
        """Return the path of the page of the problems."""
        return f"/courses/{course.id}/me/assignments/{assignment.id}/problems"

    async def copy_work(self, course: Course, assignment: Assignment, source: str, target: str) -> None:
        """Replace a student's attempts with another's."""
        await self.store(course, assignment).copy(source, target)

    async def delete_work(self, course: Course, assignment: Assignment, student: str) -> None:
        """Delete a student's attempts."""
        await self.store(course, assignment).forget(student)

    async def delete(self, course: Course, assignment: Assignment) -> None:
        """Delete all attempts."""
        await self.store(course, assignment).forget_all()
        self._stores[course.id].pop(assignment.id, None)

    def unload(self, course: Course) -> None:
        """Drop the course's cached outcomes."""
        self._stores.pop(course.id, None)


class PracticeKind(ProblemSetKind):
    """Mastery of chosen levels, with as many problems as a student needs."""

    name = "practice"

    async def configure(self, course: Course, assignment: Assignment, previous: Assignment | None) -> None:
        """Check the levels, and save the rule for mastery of each."""
        saved = {(each.type, each.level): each for each in (self.exercises(previous) if previous else ())}
        levels = {}
        for choice in _parse_choices(assignment):
            rule = saved.get((choice.type, choice.level)) or Exercise.for_mastery(choice.type, choice.level)
            needed = choice.needed or rule.needed
            window = max(needed, choice.window or rule.window)
            levels[rule.id] = {"type": choice.type, "level": choice.level, "needed": needed, "window": window}
        assignment.options = {"exercises": list(levels.values())}
        _set_total(assignment)

    def closes_when_due(self, assignment: Assignment) -> bool:
        """Return whether the set has no late penalty."""
        return not assignment.late_per_day

    def exercises(self, assignment: Assignment) -> list[Exercise]:
        """Return one exercise for each level."""
        return [
            Exercise(f"{each['type']}-{each['level']}", tries=MAX_TRIES, **each)
            for each in assignment.options["exercises"]
        ]


class QuizKind(ProblemSetKind):
    """A fixed number of problems with one attempt each. Results are held back until it closes for the student."""

    name = "quiz"
    is_quiz = True

    async def configure(self, course: Course, assignment: Assignment, previous: Assignment | None) -> None:
        """Check the problems, which cannot change once a student has seen one."""
        choices = _parse_choices(assignment)
        if sum(each.count for each in choices) > MAX_EXERCISES:
            raise RequestError("bad_option", GradedErrors.too_many(MAX_EXERCISES), where="options", status=422)
        assignment.options = {"exercises": [each.model_dump(include={"type", "level", "count"}) for each in choices]}
        if previous is not None and previous.options != assignment.options and self.store(course, previous).students():
            raise RequestError("quiz_started", GradedErrors.quiz_started(), where="options", status=409)
        _set_total(assignment)
        if assignment.closes is None:
            raise RequestError("bad_dates", GradedErrors.quiz_never_closes(), where="due", status=422)

    def may_be_late(self, assignment: Assignment) -> bool:
        """Return whether staff have allowed late answers, or set a penalty for them.

        Otherwise, an answer is after the due date only because that was moved back, and it was in time when given.
        """
        return assignment.late_per_day > 0 or (assignment.closes or 0) > (assignment.due or 0)

    def exercises(self, assignment: Assignment) -> list[Exercise]:
        """Return one exercise for each problem, so that students can answer them in any order."""
        problems = [each for each in assignment.options["exercises"] for _ in range(each["count"])]
        return [Exercise(str(number), each["type"], each["level"]) for number, each in enumerate(problems, 1)]

    def closes_when_due(self, assignment: Assignment) -> bool:
        """Return True, because a quiz shows its results when it closes."""
        return True

    def answered(self, course: Course, assignment: Assignment, student: str) -> Answered | None:
        """Return how many of the problems a student has answered, once they have opened one."""
        if not self.has_started(course, assignment, student):
            return None
        done = len(self.store(course, assignment).outcomes(student))
        return {"done": done, "of": sum(each["count"] for each in assignment.options["exercises"])}

    def withholds(self, course: Course, assignment: Assignment, student: str, now: float) -> bool:
        """Return whether the quiz is still to close for the student."""
        return assignment.state_for(student, now) != "closed"


def _parse_choices(assignment: Assignment) -> list[ProblemChoice]:
    choices = read_options(assignment, ProblemSetOptions).exercises
    for choice in choices:
        check_key(ProblemKey(choice.type, choice.level, 0))
    return choices


def _set_total(assignment: Assignment) -> None:
    check_weights(assignment.weights, ("total",))
    assignment.weights = {"total": assignment.weights.get("total", DEFAULT_TOTAL)}
