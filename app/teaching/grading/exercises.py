"""Chooses the exercises of a homework, and scores a student's outcomes in an exercise."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from app.learning.judging.results import ProblemResult
from app.learning.judging.rubric import Rubric
from app.learning.lessons.model import Scenario
from app.learning.practice.exercises import LONG_TYPES, AttemptOutcome, Exercise
from app.learning.practice.syllabus import DEFAULT_MINUTES, MINUTES
from raft_core.practice import LEVELS, MISCONCEPTIONS, TYPES

if TYPE_CHECKING:
    from app.learning.lessons import Catalogue

OPTIONAL_TYPES: Final = ("retries", "what-breaks", "choose-timeouts")
"""Types that go beyond what any one scenario teaches. Instructors can set them in quizzes and practice sets."""
PRACTICE_LEVELS: Final = (1, 2)


def exercises_for(scenarios: Sequence[Scenario], catalogue: Catalogue) -> list[Exercise]:
    """Return for each scenario a practice exercise, if one belongs to it, and its closing challenge."""
    taught = list(_levels_by_scenario(catalogue))
    found = []
    for scenario in scenarios:
        challenge = scenario.exercise or scenario.challenge
        if challenge is None or challenge.type not in TYPES or challenge.level not in LEVELS:
            continue
        levels = [(name, level) for at, name, level in taught if at == scenario.id and name != challenge.type]
        if levels:
            name, level = max(levels, key=lambda each: each[1])
            found.append(Exercise.for_scenario(scenario.id, "practice", name, level))
        found.append(Exercise.for_scenario(scenario.id, "challenge", challenge.type, challenge.level, challenge.topic))
    return found


def challenges_for(scenarios: Sequence[Scenario]) -> list[Exercise]:
    """Return the exercises of a student who works alone: the closing challenge of each scenario that has one."""
    return [
        Exercise.for_scenario(scenario.id, "challenge", challenge.type, challenge.level, challenge.topic)
        for scenario in scenarios
        if (challenge := scenario.challenge) is not None and challenge.type in TYPES and challenge.level in LEVELS
    ]


def estimate_minutes(exercises: Iterable[Exercise]) -> float:
    """Return how long the exercises take a student who makes no mistake."""
    return sum(each.needed * MINUTES.get(each.type, DEFAULT_MINUTES)[each.level - 1] for each in exercises)


def _levels_by_scenario(catalogue: Catalogue) -> Iterator[tuple[str, str, int]]:
    """Yield each short level with the scenario that teaches the last rule that it and the levels before it need."""
    order = [scenario.id for lesson in catalogue.working for scenario in lesson.scenarios]
    for name, problem_type in TYPES.items():
        needs = {problem_type.scenario}
        for level in PRACTICE_LEVELS if name not in LONG_TYPES + OPTIONAL_TYPES else ():
            needs |= {each.scenario for each in problem_type.levels[level - 1].misconceptions}
            if needs.issubset(order) and not problem_type.levels[level - 1].is_introductory:
                yield max(needs, key=order.index), name, level


def score_exercises(
    exercises: Sequence[Exercise], outcomes: Mapping[str, Sequence[AttemptOutcome]], points: float, rubric: Rubric
) -> tuple[ProblemResult, ...]:
    """Score exercises that share `points` equally. Each correct answer is as late as the time it was given."""
    return tuple(_score(each, outcomes.get(each.id, ()), points / len(exercises), rubric) for each in exercises)


def _score(exercise: Exercise, outcomes: Sequence[AttemptOutcome], worth: float, rubric: Rubric) -> ProblemResult:
    finished = [each for each in outcomes if each.finished]
    return ProblemResult(
        exercise.id,
        f"{exercise.title} (level {exercise.level})",
        exercise.scenario,
        worth,
        earned=worth * exercise.share(outcomes),
        points=worth * exercise.share(outcomes, rubric.kept),
        answered=len(finished),
        correct=sum(each.correct for each in finished),
        says=_describe(exercise, finished),
        earned_s=max((at for _, at in exercise.credits(outcomes)), default=0),
        attempts=tuple(
            (each.key.type, each.key.level, each.correct, each.misconception, each.at_s) for each in finished
        ),
    )


def _describe(exercise: Exercise, finished: Sequence[AttemptOutcome]) -> str:
    if not finished:
        return "Not answered."
    correct = sum(each.correct for each in finished)
    if exercise.window:
        state = "Mastered" if exercise.is_complete(finished) else "Not mastered"
        says = f"{state}, with {correct} of {len(finished)} answers correct."
    elif exercise.tries == 1:
        says = "Correct." if correct else "Not correct."
    else:
        says = f"{correct} correct of {len(finished)} answered; full points need {exercise.needed}."
    names = dict.fromkeys(each.misconception for each in finished if each.misconception in MISCONCEPTIONS)
    return " ".join([says, *(MISCONCEPTIONS[name].feedback for name in names if name is not None)])
