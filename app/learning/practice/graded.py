"""Posing and judging one student's graded problems, for homework, practice sets and quizzes alike."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.wire.problems import ExerciseProgress, ProblemPoints
from app.learning.practice.attempt_store import AttemptStore
from app.learning.practice.attempts import Attempt
from app.learning.practice.documents import Document, without_runs
from app.learning.practice.exercises import AttemptOutcome, Exercise, keep_all
from app.learning.practice.jobs import JudgedPart, PartResponse
from app.learning.practice.saved_attempts import SavedAttempt, SavedExercise
from app.learning.practice.seeds import secret_key
from app.learning.practice.service import Practice, check_type_name
from app.learning.practice.targeting import open_misconception
from app.learning.practice.texts import GradedErrors
from raft_core.practice import ProblemKey, for_challenge
from raft_core.practice.catalogue import FIRST_VERSION


@dataclass(frozen=True)
class ProblemSet:
    """An assignment's exercises as one student may use them at this moment.

    `points` is the value of each exercise. Unless the set `is_open`, the student can only review answered problems. A
    quiz shows no results while it is open. It poses only the first part of a problem, because a second part would show
    that the first answer was correct. `kept` is the grader's late penalty for this student.
    """

    store: AttemptStore
    student: str
    exercises: Sequence[Exercise]
    points: float
    is_open: bool = True
    is_quiz: bool = False
    kept: Callable[[int], float] = keep_all

    @property
    def holds_feedback(self) -> bool:
        """Whether the student must not learn any result yet."""
        return self.is_quiz and self.is_open

    def find(self, exercise_id: str) -> Exercise:
        """Return an exercise. Raises RequestError."""
        for exercise in self.exercises:
            if exercise.id == exercise_id:
                return exercise
        raise RequestError("unknown_exercise", GradedErrors.unknown_exercise(), where="exercise", status=404)

    def outcomes(self, exercise: Exercise) -> Sequence[AttemptOutcome]:
        """Return the student's outcomes in an exercise, oldest first."""
        return self.store.outcomes(self.student).get(exercise.id, ())

    def export(self, lesson: str) -> list[SavedExercise]:
        """Return the exercises with the student's attempts, for the file of their saved work."""
        finished = self.store.read_finished(self.student)

        def save(exercise: Exercise, attempt: Attempt) -> SavedAttempt:
            answers = tuple(_answers(attempt.parts))
            return SavedAttempt(f"{lesson}/{exercise.scenario}", attempt.key, answers, attempt.correct, attempt.at_s)

        return [
            SavedExercise(lesson, each, tuple(save(each, attempt) for attempt in finished.get(each.id, ())))
            for each in self.exercises
        ]

    def progress(self) -> list[ExerciseProgress]:
        """Return what the student may know about each exercise."""
        return [self._progress(exercise) for exercise in self.exercises]

    def score(self, exercises: Sequence[Exercise]) -> ProblemPoints:
        """Return what the student may know about their points in some of the exercises."""
        possible = round(self.points * len(exercises), 2)
        if self.holds_feedback:
            return {"points": possible, "earned": None, "penalty": 0}
        on_time = round(sum(self.points * each.share(self.outcomes(each)) for each in exercises), 2)
        earned = round(sum(self.points * each.share(self.outcomes(each), self.kept) for each in exercises), 2)
        return {"points": possible, "earned": earned, "penalty": round(on_time - earned, 2)}

    def _progress(self, exercise: Exercise) -> ExerciseProgress:
        outcomes, hidden = self.outcomes(exercise), self.holds_feedback
        return {
            "id": exercise.id,
            "title": exercise.title,
            "level": exercise.level,
            "scenario": exercise.scenario,
            "needed": exercise.needed,
            "tries": exercise.tries,
            "window": exercise.window,
            "results": [None if hidden else each.correct for each in outcomes if each.finished],
            "next": exercise.next_number(outcomes) if self.is_open else None,
            "is_complete": not hidden and exercise.is_complete(outcomes),
            **self.score([exercise]),
        }


class GradedProblems:
    """Poses, previews and judges the problems of a set. All methods raise RequestError.

    A problem is addressed by its exercise and number. Its seed never leaves the server, and the next problem of an
    exercise exists only once the previous one is finished. A student keeps the version of the generators with which
    they began the set, so that an upgrade replaces no problem that they have opened.
    """

    def __init__(self, practice: Practice, signer: Signer) -> None:
        self._practice = practice
        self._signer = signer

    async def show(self, problems: ProblemSet, exercise: Exercise, number: int) -> Document:
        """Return a problem's first part, with the responses so far and the verdicts that the student may see."""
        attempt = problems.store.read(problems.student, exercise.id, number)
        if attempt is None:
            _check_current(problems, exercise, number)
            await problems.store.begin(problems.student)
        elif problems.holds_feedback:
            return {"part": attempt.parts[0].part, "results": [], "sent": attempt.parts[0].response}
        elif judged := await self._restore(attempt):
            results = [{"response": each.response, "verdict": _verdict(problems, each)} for each in judged]
            return {"part": judged[0].part, "results": results, "sent": None}
        key = await self._key(problems, exercise, number)
        # The first version did not announce the number of parts, and an open problem stays exactly as it was.
        is_whole = not problems.holds_feedback and key.version > FIRST_VERSION
        return {"part": await self._practice.pose(key, is_whole=is_whole), "results": [], "sent": None}

    async def answer(
        self, problems: ProblemSet, exercise: Exercise, number: int, answers: Sequence[PartResponse], now_s: int
    ) -> Document | None:
        """Judge and store the last of the answers. Return its verdict, or None if feedback is held back.

        The stored answers to earlier parts take precedence over those that are sent. A malformed answer does not count.
        """
        store, student = problems.store, problems.student
        async with store.lock(student):
            _check_current(problems, exercise, number)
            attempt = store.read(student, exercise.id, number)
            earlier = _answers(await self._restore(attempt)) if attempt is not None else []
            if len(answers) != len(earlier) + 1:
                raise _already_answered()
            key = attempt.key if attempt is not None and earlier else await self._key(problems, exercise, number)
            judged = await self._practice.judge(key, [*earlier, answers[-1]])
            attempt = Attempt.from_judged_parts(key, judged, now_s)
            await store.add(
                student, exercise.id, number, replace(attempt, finished=True) if problems.is_quiz else attempt
            )
        return None if problems.holds_feedback else _verdict(problems, judged[-1])

    async def preview(self, problems: ProblemSet, exercise: Exercise, number: int, answer: PartResponse) -> Document:
        """Describe an unfinished answer, such as a puzzle's run so far. This is not an attempt."""
        _check_current(problems, exercise, number)
        return await self._practice.preview(await self._key(problems, exercise, number), answer)

    async def _key(self, problems: ProblemSet, exercise: Exercise, number: int) -> ProblemKey:
        """Derive a problem's key. After a recognised mistake, choose a problem that the same mistake gets wrong."""
        salt = problems.store.salt(problems.student)
        if not salt:
            raise RequestError("not_posed", GradedErrors.not_posed(), where="number", status=409)
        levels = check_type_name(exercise.type).levels
        scope = f"{problems.store.scope} {exercise.id} {salt}"
        key = secret_key(self._signer, scope, problems.student, exercise.type, exercise.level, number)
        key = replace(key, version=problems.store.version(problems.student))
        if exercise.topic in levels[exercise.level - 1].topics:
            return for_challenge(key, exercise.topic)
        mistake = open_misconception(problems.outcomes(exercise)[: number - 1], exercise.type, exercise.level)
        return await self._practice.target(key, mistake)

    async def _restore(self, attempt: Attempt) -> Sequence[JudgedPart]:
        """Judge a stored attempt again, which adds translations and demonstrations.

        If the problem or its marking has changed, return a finished attempt as it was stored. An unfinished one has no
        wrong answer and starts again, so it has no parts.
        """
        try:
            judged = await self._practice.judge(attempt.key, _answers(attempt.parts))
        except RequestError as error:
            if error.code == "busy":
                raise
            judged = []
        if [*map(_result, judged)] == [*map(_result, attempt.parts)]:
            return judged
        if not attempt.finished:
            return []
        following = [*(each.part for each in attempt.parts[1:]), None]
        return [
            replace(each, verdict=each.verdict | {"demonstrations": [], "next_part": part})
            for each, part in zip(attempt.parts, following, strict=True)
        ]


def _answers(parts: Sequence[JudgedPart]) -> list[PartResponse]:
    return [PartResponse(each.part["digest"], each.response) for each in parts]


def _result(judged: JudgedPart) -> tuple[bool, str | None]:
    mistake = judged.verdict["misconception"]
    return judged.verdict["correct"], mistake and mistake["name"]


def _verdict(problems: ProblemSet, judged: JudgedPart) -> Document:
    if problems.is_quiz:
        return judged.verdict | {"next_part": None}
    # The demonstration or proof of an early part may give away the answer of the next.
    return without_runs(judged.verdict) if judged.verdict["next_part"] else judged.verdict


def _check_current(problems: ProblemSet, exercise: Exercise, number: int) -> None:
    """Raise RequestError unless the student may work on this problem now."""
    outcomes = problems.outcomes(exercise)
    if 0 < number <= sum(each.finished for each in outcomes):
        raise _already_answered()
    if not problems.is_open:
        raise RequestError("assignment_closed", GradedErrors.closed(), status=403)
    if number != exercise.next_number(outcomes):
        raise RequestError("unknown_problem", GradedErrors.unknown_problem(), where="number", status=404)


def _already_answered() -> RequestError:
    return RequestError("already_answered", GradedErrors.already_answered(), where="answers", status=409)
