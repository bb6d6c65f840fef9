"""The points and progress of a student's runs and attempts, computed by the grader's code."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from app.common.wire.saved_work import CountedAnswer, MissedGoal, ProblemCredit, QuestionState, SavedScenario
from app.learning.judging.assignment import GradedLesson, setup_of
from app.learning.judging.combine import combine
from app.learning.judging.lesson_replay import TooLongError
from app.learning.judging.matching import best_replay, possible_versions
from app.learning.judging.results import AnswerResult, Result, State
from app.learning.judging.verdicts import answers_of, goals_of
from app.learning.lessons import Scenario
from app.learning.practice.exercises import AttemptOutcome, Exercise
from app.learning.practice.saved_attempts import SavedAttempt
from raft_core.trace.read import Trace

STATES: Final[Mapping[State, QuestionState]] = {
    "right": "right",
    "wrong": "wrong",
    "skipped": "skipped",
    "undecided": "answered",
    "not_answered": "unanswered",
    "not_asked": "unanswered",
}


@dataclass(slots=True, frozen=True)
class JudgedRun:
    """A trace's index in the file, its result under the version of its scenario that it fits, and its lesson step."""

    index: int
    scenario: Scenario
    result: Result
    step: int


def replay_trace(assignment: GradedLesson, index: int, trace: Trace) -> JudgedRun | None:
    """Judge a trace as the grader does. Return None if it belongs to no scenario of the assignment."""
    header = trace.header
    lesson, _, scenario = header.lesson.partition("/")
    revisions = [each for each in assignment.revisions if each.revision.id == header.revision] or assignment.revisions
    versions = possible_versions(trace, filter(None, (each.scenario(scenario) for each in revisions)))
    if lesson != assignment.lesson or not versions:
        return None
    try:
        replay, verification = best_replay(trace, versions)
    except TooLongError:
        return None
    version = replay.progress.scenario
    result = Result(
        str(index),
        "verified" if verification.identical else "not_verified",
        scenario=scenario,
        created=header.created,
        acts=len(trace.records),
        goals=goals_of(assignment, version, replay, header.given_until),
        answers=answers_of(assignment, version, replay, header),
        fingerprint=version.fingerprint,
        edition=setup_of(version.setup).edition,
    )
    return JudgedRun(index, version, result, replay.progress.step)


def summarize_scenario(
    assignment: GradedLesson,
    shown: Scenario,
    runs: Sequence[JudgedRun],
    attempts: Sequence[SavedAttempt],
    is_signed: bool,
) -> SavedScenario:
    """Add up the work on one scenario. If its runs belong to several versions of it, the best version counts.

    `shown` is the newest version, in the student's language.
    """
    results, scale = [each.result for each in runs], assignment.scale
    versions = {each.scenario.fingerprint: each.scenario for each in runs}.values()
    combined = [(version, found) for version in versions if (found := combine(version, results, assignment.rubric))]
    version, best = max(combined, key=lambda each: each[1].points, default=(shown, None))
    main = next((each for each in runs if best and each.result is best.main), None)
    goals, answers = (best.result.goals, best.result.answers) if best and best.result.verified else ((), ())
    texts = shown if shown.fingerprint == version.fingerprint else version
    known = {goal.id: goal for goal in texts.goals}
    return SavedScenario(
        id=version.id,
        title=shown.title,
        points=round(best.points * scale, 2) if best else 0,
        possible=round(assignment.possible(version) * scale, 2),
        trace=main.index if main else None,
        is_signed=is_signed,
        step=main.step if main else 0,
        steps=len(version.steps),
        is_finished=any(each.step == len(each.scenario.steps) for each in runs),
        met=[goal.id for goal in goals if goal.met and goal.id in known],
        goals=len(known),
        missed_goals=[
            MissedGoal(step=known[goal.id].step, title=known[goal.id].title, lost=round(goal.worth * scale, 2))
            for goal in goals
            if goal.id in known and goal.earned < goal.worth
        ],
        questions={each.id: _counted_answer(texts, each, results, scale) for each in answers},
        problem=_problem_credit(version, attempts),
    )


def _counted_answer(scenario: Scenario, answer: AnswerResult, results: Sequence[Result], scale: float) -> CountedAnswer:
    step = scenario.question(answer.id).step
    is_answered = any(each.id == answer.id and each.choice for result in results for each in result.answers)
    return CountedAnswer(
        result="late" if answer.state == "skipped" and is_answered else STATES[answer.state],
        step=step,
        lost=round((answer.worth - answer.earned) * scale, 2),
        prompt=answer.prompt if answer.outcome_seen else scenario.steps[step].title,
        # A design has no right answer, because only the chosen one was tried.
        answer="" if scenario.question(answer.id).is_per_branch else answer.right_says,
        feedback=answer.feedback,
    )


def _problem_credit(scenario: Scenario, attempts: Sequence[SavedAttempt]) -> ProblemCredit | None:
    if (challenge := scenario.challenge) is None:
        return None
    outcomes = [AttemptOutcome(each.key, finished=True, correct=each.correct, at_s=each.at_s) for each in attempts]
    exercise = Exercise.for_scenario(scenario.id, "challenge", challenge.type, challenge.level).alone(outcomes)
    outcomes = outcomes[: exercise.tries]
    return ProblemCredit(
        percent=round(100 * exercise.share(outcomes), 2),
        answered=len(outcomes),
        right=sum(each.correct for each in outcomes),
        needed=exercise.needed,
        tries=exercise.tries,
        is_open=exercise.next_number(outcomes) is not None,
    )
