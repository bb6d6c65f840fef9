"""The questions and generated problems that a class was actually asked, which are what a lecture is graded on."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from app.learning.judging.assignment import GradedLesson
from app.learning.judging.results import ProblemResult
from app.learning.judging.rubric import Rubric
from app.learning.lessons import Scenario
from app.learning.practice.exercises import AttemptOutcome, Exercise
from app.teaching.grading.exercises import score_exercises
from app.teaching.lectures.state import CORRECT, OTHER, LectureState, PosedProblem, Round


def asked_questions(state: LectureState, lesson: str) -> set[tuple[str, str]]:
    """Return a lesson's questions, as (scenario, question), that the class voted on and the run then decided.

    Nobody can be right about a question that the presenter skipped, or left before its outcome. One with a void vote
    does not count either.
    """
    students = {student.id for student in state.students}
    return {
        (each.scenario, poll.id)
        for each in state.rounds
        if each.lesson == lesson and each.scenario is not None
        for poll in each.polls.values()
        if not poll.own
        and poll.came_true is not None
        and not any(vote.is_void for vote in poll.votes.values())
        and any(vote.choice and vote.is_class_vote for member, vote in poll.votes.items() if member in students)
    }


def ungraded_questions(state: LectureState, taught: Round, scenario: Scenario) -> frozenset[str]:
    """Return the questions that earn no points, except those on which the class may still vote in this round."""
    weights, asked = state.settings.weights, asked_questions(state, taught.lesson or "")
    decided = {poll.id for poll in taught.polls.values() if poll.came_true is not None}
    left_out = {question for question in decided if (scenario.id, question) not in asked}
    return frozenset(
        each.id
        for each in scenario.questions
        if not weights.get("questions", each.points)
        or (weights.get("asked_only") and (each.is_per_branch or each.id in left_out))
    )


def restrict_to_asked(assignment: GradedLesson, asked: Collection[tuple[str, str]]) -> GradedLesson:
    """Return the assignment without points for other questions.

    A design question has none either: the run tries the presenter's design, so it cannot judge a student's.
    """
    rubric = assignment.rubric
    unasked = {
        f"{scenario.id}/{question.id}": 0.0
        for revision in assignment.revisions
        for scenario in revision.scenarios
        for question in scenario.questions
        if (scenario.id, question.id) not in asked or question.is_per_branch
    }
    worth = {key: points for key, points in rubric.worth.items() if rubric.goals != 0 or tuple(key.split("/")) in asked}
    rubric = replace(rubric, worth=worth | unasked)
    return replace(assignment, rubric=rubric, others=tuple(replace(each, rubric=rubric) for each in assignment.others))


def without_watched(assignment: GradedLesson) -> GradedLesson:
    """Remove the scenarios that have no points to earn, in which students could not take part either."""
    kept = (each for each in assignment.scenarios if assignment.possible(each) > assignment.rubric.participation)
    return replace(assignment, scenarios=tuple(kept))


def posed_problems(state: LectureState, lessons: Sequence[str]) -> dict[str, dict[str, PosedProblem]]:
    """Return the closed, graded problems that have an answer, by lesson and poll.

    Those that were posed outside the given lessons belong to the first.
    """
    found: dict[str, dict[str, PosedProblem]] = {}
    for each in state.rounds:
        lesson = each.lesson if each.lesson is not None and each.lesson in lessons else lessons[0]
        for poll in each.polls.values():
            # A score must not show a student the result while the others can still answer.
            is_over = poll.closed or state.ended or each is not state.round
            if poll.problem is not None and poll.problem.is_graded and poll.problem.answers and is_over:
                found.setdefault(lesson, {})[poll.id] = poll.problem
    return found


def grades_problems(state: LectureState) -> bool:
    """Return whether a lecture's weights give generated problems any points."""
    weights = state.settings.weights
    return bool(weights.get("asked_only") and (weights.get("questions", 1) or weights.get("participation")))


def problem_points(rubric: Rubric) -> float:
    """Return the points for one generated problem, which counts like a question."""
    return 1 if rubric.questions is None else rubric.questions


def outcome_of(problem: PosedProblem, members: Collection[str]) -> AttemptOutcome | None:
    """Return the outcome of a student's first answer."""
    if (first := problem.first_answer(members)) is None:
        return None
    misconception = None if first.group in (CORRECT, OTHER) else first.group
    return AttemptOutcome(problem.key, True, first.group == CORRECT, first.at, misconception)


def score_problems(
    problems: Mapping[str, PosedProblem], members: Collection[str], rubric: Rubric
) -> tuple[ProblemResult, ...]:
    """Score a student's answers. Like a scenario, each problem also has the points for participation."""
    exercises = [Exercise(poll, problem.key.type, problem.key.level) for poll, problem in problems.items()]
    outcomes = {poll: [found] for poll, problem in problems.items() if (found := outcome_of(problem, members))}
    bonus = rubric.participation
    return tuple(
        replace(
            each,
            worth=each.worth + bonus,
            earned=each.earned + bonus * each.answered,
            points=each.points + bonus * each.answered,
        )
        for each in score_exercises(exercises, outcomes, problem_points(rubric) * len(exercises), rubric)
    )
