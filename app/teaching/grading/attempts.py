"""Grades the attempts at generated problems that are in students' saved work.

Each problem is generated again from its key, and the answer is judged as in a course. The file's verdict is ignored.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ProcessPoolExecutor
from dataclasses import replace
from functools import partial
from multiprocessing import get_context
from typing import Final

from pydantic import ValidationError

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import ProblemResult
from app.learning.practice.attempts import Attempt
from app.learning.practice.exercises import AttemptOutcome, Exercise
from app.learning.practice.jobs import PartResponse, ProblemChangedError, judge_answers
from app.learning.practice.saved_attempts import FORMAT, VERSION, SavedAttempt
from app.teaching.grading.exercises import challenges_for, score_exercises
from app.teaching.grading.pages import attempts_in
from app.teaching.grading.sheet import Sheet
from app.teaching.grading.sources import Source, SourceError
from app.teaching.grading.work import FEW, processors
from raft_core.practice import ProblemKey, for_challenge

Outcomes = Mapping[str, Sequence[AttemptOutcome]]
"""The judged attempts in one file, oldest first, by LESSON/SCENARIO."""
ATTEMPT_ERRORS: Final = (ProblemChangedError, ValueError, KeyError, TypeError, RuntimeError)
"""The exceptions of an edited key or answer."""


def exercises_by_scenario(assignments: Mapping[str, GradedLesson]) -> dict[str, Exercise]:
    """Return the exercise of each scenario that has one, by LESSON/SCENARIO."""
    return {
        f"{lesson}/{exercise.scenario}": exercise
        for lesson, assignment in assignments.items()
        for exercise in challenges_for(assignment.scenarios)
    }


def judge_files(exercises: Mapping[str, Exercise], files: Sequence[Source], workers: int = 0) -> dict[Source, Outcomes]:
    """Judge the attempts in some files, in several processes if they are many."""
    judge, workers = partial(judge_file, exercises), workers or processors()
    if workers == 1 or len(files) <= FEW:
        return {file: judge(file) for file in files}
    with ProcessPoolExecutor(workers, get_context("spawn")) as pool:
        return dict(zip(files, pool.map(judge, files), strict=True))


def judge_file(exercises: Mapping[str, Exercise], file: Source) -> Outcomes:
    """Judge the attempts that can count: the first few at each scenario's own kind of problem."""
    outcomes: dict[str, list[AttemptOutcome]] = {}
    for attempt in _read_attempts(file):
        exercise, earlier = exercises.get(attempt.scenario), outcomes.get(attempt.scenario, [])
        if exercise is not None and len(earlier) < exercise.tries:
            outcomes[attempt.scenario] = [*earlier, _judge(exercise, attempt)]
    return outcomes


def _read_attempts(file: Source) -> list[SavedAttempt]:
    try:
        document = json.loads(attempts_in(file.read()))
        if (document["format"], document["version"]) != (FORMAT, VERSION):
            return []
        return [SavedAttempt.model_validate(each) for each in document["attempts"]]
    except (SourceError, ValidationError, ValueError, KeyError, TypeError, RecursionError):
        return []


def _judge(exercise: Exercise, saved: SavedAttempt) -> AttemptOutcome:
    """Judge an attempt. It is wrong if it is unfinished, cannot be judged, or is about another kind of problem."""
    key = ProblemKey(**saved.key.model_dump())
    wrong = AttemptOutcome(key, finished=True, correct=False, at_s=saved.at_s)
    try:
        if (key.type, key.level) != (exercise.type, exercise.level):
            return wrong
        if exercise.topic and for_challenge(key, exercise.topic) != key:
            return wrong
        judged = judge_answers(key, [PartResponse(each.digest, each.response) for each in saved.answers])
    except ATTEMPT_ERRORS:
        return wrong
    attempt = Attempt.from_judged_parts(key, judged, saved.at_s)
    return replace(wrong, correct=attempt.correct, misconception=attempt.misconception, parts=len(judged))


def score_attempts(sheet: Sheet, files: Iterable[Outcomes], share: float) -> tuple[ProblemResult, ...]:
    """Score the attempts in all of a student's files. They earn a `share` of their points, if the files are unsigned.

    The lab lets a student go on after one correct answer. So a correct first attempt earns all points, and only after a
    mistake does the rule of homework apply.
    """
    assignment, files = sheet.assignment, list(files)
    exercises, outcomes = [], {}
    for exercise in challenges_for(assignment.scenarios):
        own = _merge(file.get(f"{assignment.lesson}/{exercise.scenario}", ()) for file in files)
        exercises.append(replace(exercise, needed=1, tries=1) if own and own[0].correct else exercise)
        outcomes[exercise.id] = own[: exercises[-1].tries]
    results = score_exercises(exercises, outcomes, assignment.problem_points, assignment.rubric)
    if share == 1:
        return results
    says = f"The file is unsigned, so this counts {100 * share:g} percent."
    return tuple(
        replace(each, earned=each.earned * share, points=each.points * share, says=f"{each.says} {says}")
        for each in results
    )


def _merge(files: Iterable[Sequence[AttemptOutcome]]) -> list[AttemptOutcome]:
    """Return the first attempt at each problem, oldest first. A later file repeats the attempts of an earlier one."""
    first: dict[ProblemKey, AttemptOutcome] = {}
    for outcome in sorted((each for file in files for each in file), key=lambda each: each.at_s):
        first.setdefault(outcome.key, outcome)
    return list(first.values())


def find_same_keys(
    judged: Mapping[Source, Outcomes], students: Mapping[Source, Sequence[str]]
) -> list[tuple[str, ...]]:
    """Return the groups of students who have the same problem. The members of one submission are no such group."""
    holders: dict[ProblemKey, set[tuple[str, ...]]] = {}
    for file, outcomes in judged.items():
        for outcome in (each for own in outcomes.values() for each in own):
            holders.setdefault(outcome.key, set()).add(tuple(students[file]))
    return sorted(
        {tuple(sorted({one for group in each for one in group})) for each in holders.values() if len(each) > 1}
    )
