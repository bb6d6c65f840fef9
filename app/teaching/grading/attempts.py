"""Grades the attempts at generated problems that are in students' saved work.

Each problem is generated again from its key, and the answer is judged as in a course. The file's verdict is ignored.
Autograders include this module, so it needs only the standard library.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import replace
from functools import partial
from multiprocessing import get_context
from typing import Final, NamedTuple

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import ProblemResult
from app.learning.practice.attempts import Attempt
from app.learning.practice.exercises import AttemptOutcome, Exercise
from app.learning.practice.jobs import ProblemChangedError, judge_answers
from app.learning.practice.saved_attempts import SavedAttempt, check_attempts, read_attempts
from app.teaching.grading.exercises import challenges_for, score_exercises
from app.teaching.grading.pages import attempts_in
from app.teaching.grading.sheet import Sheet
from app.teaching.grading.sources import Source, SourceError
from app.teaching.grading.texts import Grades
from app.teaching.grading.work import FEW, processors
from raft_core.practice import ProblemKey, for_challenge

ATTEMPT_ERRORS: Final = (ProblemChangedError, ValueError, KeyError, TypeError, RuntimeError)
"""The exceptions of an edited key or answer."""


class CheckedAttempt(NamedTuple):
    """The outcome of an attempt, and whether it has the server's signature and is in a file with that too."""

    outcome: AttemptOutcome
    is_signed: bool


Outcomes = Mapping[str, Sequence[CheckedAttempt]]
"""The attempts in one file, oldest first, by LESSON/SCENARIO."""


def exercises_by_scenario(assignments: Mapping[str, GradedLesson]) -> dict[str, Exercise]:
    """Return the exercise of each scenario that has one, by LESSON/SCENARIO."""
    return {
        f"{lesson}/{exercise.scenario}": exercise
        for lesson, assignment in assignments.items()
        for exercise in challenges_for(assignment.scenarios)
    }


def judge_files(
    exercises: Mapping[str, Exercise], key: bytes | None, files: Sequence[Source], workers: int = 0
) -> dict[Source, Outcomes]:
    """Judge the attempts in some files, in several processes if they are many."""
    judge, workers = partial(judge_file, exercises, key), workers or processors()
    if workers == 1 or len(files) <= FEW:
        return {file: judge(file) for file in files}
    with ProcessPoolExecutor(workers, get_context("spawn")) as pool:
        return dict(zip(files, pool.map(judge, files), strict=True))


def judge_file(
    exercises: Mapping[str, Exercise], key: bytes | None, file: Source, *, only_signatures: bool = False
) -> Outcomes:
    """Judge the attempts that can count: the first few at each scenario's own kind of problem.

    With `only_signatures`, they all count as wrong, which is much faster.
    """
    try:
        attempts = read_attempts(attempts_in(file.read()))
    except SourceError:
        return {}
    signed = check_attempts(attempts, key) if key is not None and file.is_signed_by(key) else [False] * len(attempts)
    outcomes: dict[str, list[CheckedAttempt]] = {}
    for attempt, is_signed in zip(attempts, signed, strict=True):
        exercise, earlier = exercises.get(attempt.scenario), outcomes.get(attempt.scenario, [])
        if exercise is not None and len(earlier) < exercise.tries:
            outcome = _wrong(attempt) if only_signatures else _judge(exercise, attempt)
            outcomes[attempt.scenario] = [*earlier, CheckedAttempt(outcome, is_signed)]
    return outcomes


def _wrong(saved: SavedAttempt) -> AttemptOutcome:
    return AttemptOutcome(saved.key, finished=True, correct=False, at_s=saved.at_s)


def _judge(exercise: Exercise, saved: SavedAttempt) -> AttemptOutcome:
    """Judge an attempt. It is wrong if it is unfinished, cannot be judged, or is about another kind of problem."""
    key, wrong = saved.key, _wrong(saved)
    try:
        if (key.type, key.level) != (exercise.type, exercise.level):
            return wrong
        if exercise.topic and for_challenge(key, exercise.topic) != key:
            return wrong
        judged = judge_answers(key, saved.answers)
    except ATTEMPT_ERRORS:
        return wrong
    attempt = Attempt.from_judged_parts(key, judged, saved.at_s)
    return replace(wrong, correct=attempt.correct, misconception=attempt.misconception, parts=len(judged))


def score_attempts(
    sheet: Sheet, exercises: Mapping[str, Exercise], files: Sequence[Outcomes], handed_in_s: int = 0
) -> tuple[ProblemResult, ...]:
    """Score the attempts in all of a student's files. None counts as earlier than `handed_in_s`.

    Whatever only unsigned attempts add to the points is reduced to the rubric's percentage for unsigned work.
    """
    assignment, rubric = sheet.assignment, sheet.assignment.rubric
    names = [name for each in assignment.scenarios if (name := f"{assignment.lesson}/{each.id}") in exercises]

    def score(exercise: Exercise, attempts: Iterable[CheckedAttempt]) -> ProblemResult:
        own = [replace(each.outcome, at_s=max(each.outcome.at_s, handed_in_s)) for each in attempts]
        # In the lab, one correct answer completes a scenario, so the rule of homework applies only after a mistake.
        exercise = replace(exercise, needed=1, tries=1) if own and own[0].correct else exercise
        outcomes = {exercise.id: own[: exercise.tries]}
        return score_exercises([exercise], outcomes, assignment.problem_points / len(names), rubric)[0]

    results, lacks_attempts = [], not any(files) and any(each.verified for each in sheet.results)
    for name in names:
        attempts = _merge(file.get(name, ()) for file in files)
        result = score(exercises[name], attempts)
        if not all(each.is_signed for each in attempts[: result.answered]):
            signed = score(exercises[name], (each for each in attempts if each.is_signed))
            result = add_unsigned(signed, result, rubric.unsigned or 0)
        results.append(replace(result, says=Grades.not_in_file()) if lacks_attempts else result)
    return tuple(results)


def add_unsigned(signed: ProblemResult, claimed: ProblemResult, percent: float) -> ProblemResult:
    """Return the `claimed` result with the `signed` points, and a percentage of the rest."""
    return replace(
        claimed,
        earned=signed.earned + max(0, claimed.earned - signed.earned) * percent / 100,
        points=signed.points + max(0, claimed.points - signed.points) * percent / 100,
        says=f"{claimed.says} {Grades.unsigned_answers(f'{percent:g}')}",
        is_unsigned=True,
    )


def _merge(files: Iterable[Sequence[CheckedAttempt]]) -> list[CheckedAttempt]:
    """Return the first attempt at each problem, oldest first. A later file repeats the attempts of an earlier one."""
    attempts = sorted((each for file in files for each in file), key=lambda each: each.outcome.at_s)
    first: dict[ProblemKey, CheckedAttempt] = {}
    # The time of an unsigned attempt proves nothing, so it can't displace a signed one.
    for attempt in sorted(attempts, key=lambda each: not each.is_signed):
        first.setdefault(attempt.outcome.key, attempt)
    return [each for each in attempts if first[each.outcome.key] is each]


def find_same_keys(
    judged: Mapping[Source, Outcomes], students: Mapping[Source, Sequence[str]]
) -> list[tuple[str, ...]]:
    """Return the groups of students who have the same problem. The members of one submission are no such group."""
    holders: dict[ProblemKey, set[tuple[str, ...]]] = {}
    for file, outcomes in judged.items():
        for attempt in (each for own in outcomes.values() for each in own):
            holders.setdefault(attempt.outcome.key, set()).add(tuple(students[file]))
    return sorted(
        {tuple(sorted({one for group in each for one in group})) for each in holders.values() if len(each) > 1}
    )
