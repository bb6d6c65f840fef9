"""Grades the attempts at generated problems that are in students' saved work.

Each problem is generated again from its key, and the answer is judged as in a course. The file's verdict is ignored,
unless a homework has given it and the file is signed.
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


class AttemptSeries(NamedTuple):
    """The attempts that one rule grades together. `scenario` is LESSON/SCENARIO.

    A student who works alone has one series for a scenario. A file from homework has the homework's exercises instead,
    and `is_signed` says whether it proves that they were set.
    """

    scenario: str
    exercise: Exercise
    is_homework: bool = False
    is_signed: bool = True


Outcomes = Mapping[AttemptSeries, Sequence[CheckedAttempt]]
"""The attempts in one file, oldest first."""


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
    """Judge the attempts that can count: the first few at each scenario's own kind of problem, or in a homework's.

    With `only_signatures`, they all count as wrong, which is much faster.
    """
    try:
        attempts, homework = read_attempts(attempts_in(file.read()))
    except SourceError:
        return {}
    is_file_signed = key is not None and file.is_signed_by(key)
    signed = check_attempts(attempts, key) if key is not None and is_file_signed else [False] * len(attempts)
    outcomes: dict[AttemptSeries, list[CheckedAttempt]] = {}

    def add(series: AttemptSeries, attempt: SavedAttempt, is_signed: bool) -> None:
        if len(own := outcomes.setdefault(series, [])) < series.exercise.tries:
            outcome = _wrong(attempt) if only_signatures else _judge(series, attempt)
            # A homework keeps its verdicts, even if a later version marks differently.
            outcome = replace(outcome, correct=attempt.correct) if series.is_homework and is_signed else outcome
            own.append(CheckedAttempt(outcome, is_signed))

    for attempt, is_signed in zip(attempts, signed, strict=True):
        if attempt.scenario in exercises:
            add(AttemptSeries(attempt.scenario, exercises[attempt.scenario]), attempt, is_signed)
    for each in homework:
        series = AttemptSeries(f"{each.lesson}/{each.exercise.scenario}", each.exercise, True, is_file_signed)
        outcomes.setdefault(series, [])
        for attempt in each.attempts:
            add(series, attempt, is_file_signed)
    return outcomes


def _wrong(saved: SavedAttempt) -> AttemptOutcome:
    return AttemptOutcome(saved.key, finished=True, correct=False, at_s=saved.at_s)


def _judge(series: AttemptSeries, saved: SavedAttempt) -> AttemptOutcome:
    """Judge an attempt. It is wrong if it is unfinished, cannot be judged, or is about another kind of problem."""
    exercise, key, wrong = series.exercise, saved.key, _wrong(saved)
    try:
        if (key.type, key.level) != (exercise.type, exercise.level):
            return wrong
        if exercise.topic and not series.is_homework and for_challenge(key, exercise.topic) != key:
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
    names = [f"{assignment.lesson}/{each.id}" for each in assignment.scenarios] if assignment.problem_points else []
    shares = _choose_series(names, exercises, files)

    def score(series: AttemptSeries, attempts: Iterable[CheckedAttempt]) -> ProblemResult:
        own = [replace(each.outcome, at_s=max(each.outcome.at_s, handed_in_s)) for each in attempts]
        exercise = series.exercise if series.is_homework else series.exercise.alone(own)
        outcomes = {exercise.id: own[: exercise.tries]}
        return score_exercises([exercise], outcomes, assignment.problem_points * shares[series], rubric)[0]

    results, lacks_attempts = [], not any(files) and any(each.verified for each in sheet.results)
    for series in shares:
        attempts = _merge(file.get(series, ()) for file in files)
        result = score(series, attempts)
        if not all(each.is_signed for each in attempts[: result.answered]):
            signed = score(series, (each for each in attempts if each.is_signed))
            result = add_unsigned(signed, result, rubric.unsigned or 0)
        results.append(replace(result, says=Grades.not_in_file()) if lacks_attempts else result)
    return tuple(results)


def _choose_series(
    names: Sequence[str], exercises: Mapping[str, Exercise], files: Sequence[Outcomes]
) -> dict[AttemptSeries, float]:
    """Return the series that count for a student, each with its share of the points for problems.

    All scenarios have the same share, but a homework's exercises divide theirs equally, as on the server. They replace
    the scenarios' own problems, unless the student has answered only those.
    """
    answered = {series.is_homework for file in files for series, own in file.items() if own}
    found = dict.fromkeys(series for file in files for series in file if series.is_homework and answered != {False})
    assigned = [each for each in found if each.is_signed] or list(found)
    chosen: list[AttemptSeries] = []
    for name in names:
        usual = [AttemptSeries(name, exercises[name])] if name in exercises else []
        chosen += [each for each in assigned if each.scenario == name] or usual
    homework = [each.scenario for each in chosen if each.is_homework]
    scenarios = len({each.scenario for each in chosen})
    return {each: (len(set(homework)) / len(homework) if each.is_homework else 1) / scenarios for each in chosen}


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
