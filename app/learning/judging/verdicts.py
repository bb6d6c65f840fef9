"""Derives goal and answer results from a replay, and finds claims in a trace that the replay contradicts."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Final

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.lesson_replay import LessonReplay
from app.learning.judging.results import AnswerResult, GoalResult, State
from app.learning.lessons.answers import Answer
from app.learning.lessons.conditions import filled
from app.learning.lessons.designing import WHO, plan_of
from app.learning.lessons.model import Goal, Scenario
from app.learning.lessons.questions.base import Question
from raft_core.trace.read import Trace
from raft_core.trace.record import Answered, Header

_PLACEHOLDER: Final = re.compile(r"\{[^{}]*\}")


def goals_of(
    assignment: GradedLesson, scenario: Scenario, replay: LessonReplay, given_until: int | None
) -> tuple[GoalResult, ...]:
    """Return the final result of each goal. Goals met up to position `given_until` earn no points."""
    last_given = -1 if given_until is None else given_until
    return tuple(_goal(assignment, scenario, goal, replay, last_given) for goal in scenario.goals)


def _goal(
    assignment: GradedLesson, scenario: Scenario, goal: Goal, replay: LessonReplay, last_given: int
) -> GoalResult:
    mark = replay.progress.mark(goal.id)
    at = mark.met_at if mark.met_at is not None else mark.lost_at
    result = GoalResult(
        goal.id,
        goal.title,
        assignment.rubric.goal_points(scenario.id, goal.id, goal.points),
        mark.met,
        goal.required,
        mark.met_at,
        mark.met_at_us,
        replay.says.get(at, "") if at is not None else "",
        (mark.holding, len(goal.parts)),
        mark.lost_at,
        mark.is_given(last_given),
    )
    if mark.is_skipped:
        says = "The step was skipped."
        return GoalResult(goal.id, goal.title, result.worth, False, goal.required, says=says, skipped=True)
    if goal.id in replay.progress.skipped_goals:
        return replace(result, position=None, time_us=None, says="Met in the attack before this run.")
    if mark.met and any(each.first_step <= goal.step < each.step for each in scenario.repairs.values()):
        # Such a goal waits for the end of the turn, whose last event has nothing to do with the harm.
        return replace(result, says="The attack reached this goal.")
    return result


def answers_of(
    assignment: GradedLesson, scenario: Scenario, replay: LessonReplay, header: Header
) -> tuple[AnswerResult, ...]:
    """Return the answer and outcome of each question."""
    return tuple(_answer(assignment, scenario, question, replay, header) for question in scenario.questions)


def _answer(
    assignment: GradedLesson, scenario: Scenario, question: Question, replay: LessonReplay, header: Header
) -> AnswerResult:
    rubric = assignment.rubric
    worth = rubric.question_points(scenario.id, question.id, question.points)
    asked, answer = replay.progress.asked(question.id), _answer_in(replay, question.id)
    values = asked.values if asked is not None else {}
    # The prompt of a question that was never asked may name servers that are not known yet.
    has_gaps = _PLACEHOLDER.search(filled(question.prompt, values)) is not None
    prompt = (has_gaps and scenario.steps[question.step].title) or readable(question.prompt, values)
    prompt = prompt if scenario.run is None else question.prompt
    if answer is not None and answer.is_passed and (vote := replay.given.get(question.id)) and vote.choice:
        # A presenter has skipped the question after this vote, which still counts as participation.
        choice = filled(question.describe(vote.choice), values)
        return AnswerResult(question.id, prompt, worth, 0, "undecided", choice, aim=question.aim)
    if answer is not None and answer.is_skipped:
        # An answer from before the jump may be in another trace. One from after it is marked as late there.
        return AnswerResult(question.id, prompt, worth, 0, "skipped", aim=question.aim)
    state = _state(question, answer, replay, header) if asked is not None else "not_asked"
    is_late = answer is not None and answer.is_late and rubric.answers != "best"
    state = "skipped" if is_late else state
    earned = worth if state == "right" else min(worth, rubric.kept_when_wrong) if state == "wrong" else 0
    came_true = answer.came_true if answer is not None else None
    return AnswerResult(
        question.id,
        prompt,
        worth,
        earned,
        state,
        filled(question.describe(answer.choice), values) if answer is not None and answer.choice is not None else "",
        came_true or "",
        filled(question.describe(came_true), values) if came_true is not None else "",
        _feedback(answer, state) if answer is not None else "",
        asked.position if asked is not None else None,
        asked.time_us if asked is not None else None,
        answer.decided_at if answer is not None else None,
        answer.decided_us if answer is not None else None,
        question.aim,
        _answered_s(replay.given.get(question.id), header),
        late=is_late,
    )


def readable(text: str, values: Mapping[str, str]) -> str:
    """Fill in a text's placeholders, using an ellipsis for those without a value, as in an unasked question."""
    return _PLACEHOLDER.sub("…", filled(text, values))


def _answer_in(replay: LessonReplay, question: str) -> Answer | None:
    """Return the answer to a question.

    Traces from earlier versions record only the position at which it was given, possibly on another branch. If this run
    decided the question before that position, the replay missed the answer, so it is applied here.
    """
    answer, given = replay.progress.answer_to(question), replay.given.get(question)
    is_later = given is not None and given.given_at is not None and given.given_at > (_decided_at(answer) or 0)
    if answer is None or answer.choice is not None or given is None or not given.choice or not is_later:
        return answer
    return replay.progress.as_if(question, given.choice)


def _decided_at(answer: Answer | None) -> int | None:
    return answer.decided_at if answer is not None else None


def _answered_s(given: Answered | None, header: Header) -> int | None:
    """Return the Unix time at which a question was answered, if known.

    Traces from earlier versions do not record it. Homework traces were written soon after the answer, so their creation
    time is used. Lecture traces were all written at once, so their time is unknown.
    """
    if given is not None and given.answered_s is not None:
        return given.answered_s
    return header.created or None if header.given_until is None else None


def _state(question: Question, answer: Answer | None, replay: LessonReplay, header: Header) -> State:
    """Return an answer's state. It is `right` only if correct in this run and not wrong where it was given.

    Answers apply to all branches, so a student could otherwise make a failed prediction come true on a new branch.
    """
    given = replay.given.get(question.id)
    if answer is None:
        return "not_answered"
    if answer.choice is None:
        # A class moves on without waiting for every student, so a missing answer there is not a skip.
        is_own = header.given_until is None or answer.decided_at is None or answer.decided_at > header.given_until
        is_explicit = given is not None and given.answered_s is not None
        return "skipped" if is_own or is_explicit else "not_answered"
    if answer.correct is None:
        return "undecided"
    elsewhere = given is not None and given.position != answer.position
    return "wrong" if not answer.correct or (elsewhere and given is not None and given.correct is False) else "right"


def _feedback(answer: Answer, state: State) -> str:
    """Return the explanation of the outcome, preceded by the correction for a wrong choice."""
    if answer.came_true is None:
        return ""
    question, told = answer.question, []
    if answer.choice is not None and state == "wrong":
        told.append(question.instead(answer.choice))
    told.append(question.because(answer.choice, answer.came_true))
    return filled(" ".join(part for part in told if part), answer.told)


# Claims.


def claims_of(scenario: Scenario, trace: Trace, replay: LessonReplay) -> tuple[str, ...]:
    """Return a message for each claim in the trace that the replay does not confirm."""
    return (*_of_goals(scenario, trace, replay), *_of_answers(trace, replay), *_of_designs(trace, replay))


def _of_goals(scenario: Scenario, trace: Trace, replay: LessonReplay) -> Iterator[str]:
    titles = {goal.id: goal.title for goal in scenario.goals}
    for goal in trace.end["goals"]:
        if goal not in titles:
            yield f"The trace claims the goal {goal!r}, which the scenario does not have."
        elif not replay.progress.mark(goal).met:
            yield f"The trace claims the goal “{titles[goal]}”, which the replay does not reach."


def _of_answers(trace: Trace, replay: LessonReplay) -> Iterator[str]:
    yield from (f"{says[:1].upper()}{says[1:]}." for says in replay.refused_answers)
    seen: set[str] = set()
    # Such a question may be asked or decided on a branch that the learner abandons, and a trace has only one branch.
    ungraded = {question.id for question in replay.progress.scenario.questions if not question.points}
    for given in trace.answers:
        if given.question in seen:
            yield f"The trace answers {given.question} twice; the last answer counts."
        seen.add(given.question)
        asked = replay.progress.asked(given.question)
        if asked is None:
            if given.question not in ungraded:
                yield f"The trace answers {given.question}, which the replay never asks."
            continue
        answer = replay.progress.answer_to(given.question)
        correct = answer.correct if answer is not None else None
        if correct is None and given.question in ungraded:
            continue
        if given.position == asked.position and given.correct is not None and given.correct != correct:
            claimed, shown = ("wrong", "right")[given.correct], _word(correct)
            yield f"The trace claims that the answer to {given.question} is {claimed}; in the replay it is {shown}."


def _word(correct: bool | None) -> str:
    return "undecided" if correct is None else "right" if correct else "wrong"


def _of_designs(trace: Trace, replay: LessonReplay) -> Iterator[str]:
    """Yield a message for each chosen design whose interventions do not match those in the trace."""
    designs = [answer for answer in replay.progress.given if answer.question.is_per_branch]
    designs.sort(key=lambda answer: answer.position)
    ends = [answer.position for answer in designs[1:]] + [trace.end["position"]]
    for answer, end in zip(designs, ends, strict=False):
        question, asked = answer.question, replay.progress.asked(answer.question.id)
        # The presenter's part of a run has the presenter's design, whatever the student voted for.
        if asked is None or asked.position < (trace.header.given_until or 0):
            continue
        lines = [record for record in trace.records if record.who == WHO]
        done = [record.directive for record in lines if asked.position < record.position <= end]
        plan = [action.directive for _, action in plan_of(question, asked.values, answer.choice, asked.time_us)]
        # The attack that follows a repair may be the learner's own, which only the trace has.
        if not _is_subsequence(done[: len(plan)] if question.rewinds else done, plan):
            yield f"The trace claims a design for {question.id} that its run did not use."


def _is_subsequence(done: list[str], plan: list[str]) -> bool:
    """Return whether `done` is a subsequence of `plan`. Rejected directives are missing from `done`."""
    left = iter(plan)
    return all(any(line == planned for planned in left) for line in done)
