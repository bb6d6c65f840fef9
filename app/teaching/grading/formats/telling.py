"""Text and number formatting shared by all output formats."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from app.learning.judging.results import AnswerResult, GoalResult, Result
from app.learning.lessons.model import Scenario
from app.learning.lessons.spoilers import Spoilers, Withheld
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book, Sheet
from app.teaching.grading.texts import Grades

SAYS_STATE: Final = {
    "right": "right",
    "wrong": "wrong",
    "skipped": "skipped",
    "undecided": "not decided by the end",
    "not_answered": "not answered",
    "not_asked": "not asked",
}
_STATUS_TEXTS: Final = {
    "not_signed": Grades.not_signed,
    "not_verified": Grades.not_verified,
    "unreadable": Grades.unreadable,
    "not_graded": Grades.not_graded,
}


def number(value: float) -> int | float:
    """Round points to two decimals, returning an int for a whole number."""
    rounded = round(value, 2)
    return int(rounded) if rounded == int(rounded) else rounded


def seconds(time_us: int | None) -> str:
    """Format a simulation time, such as `37.610 s`."""
    return f"{time_us / 1_000_000:,.3f} s" if time_us is not None else ""


def without_spoilers(scenario: Scenario, result: Result) -> Result:
    """Return a result for its student, in which no goal or prompt gives away the outcome of an open question."""
    goal_steps = {goal.id: goal.step for goal in scenario.goals}
    question_steps = {question.id: question.step for question in scenario.questions}
    passed = {goal.id for goal in result.goals if goal.met or goal.skipped}
    asked = {answer.id for answer in result.answers if answer.state != "not_asked"}
    # A question that the lab has played for the student was never asked, and a late answer knew the outcome.
    jumped = {each.id for each in result.answers if each.state == "skipped" and each.asked_position is None}
    decided = jumped | {each.id for each in result.answers if each.came_true or each.late}
    begun = [*(goal_steps.get(each, 0) for each in passed), *(question_steps.get(each, 0) for each in asked)]
    spoilers = Spoilers.find(scenario, decided, max(begun, default=0))
    goals = (
        replace(goal, title=Withheld.goal(goal_steps[goal.id] + 1))
        if goal_steps.get(goal.id) in spoilers.withheld and goal.id not in passed
        else goal
        for goal in result.goals
    )
    answers = (
        replace(answer, prompt=Withheld.question(question_steps[answer.id] + 1))
        if question_steps.get(answer.id) in spoilers.unreached
        else answer
        for answer in result.answers
    )
    return replace(result, goals=tuple(goals), answers=tuple(answers))


def goal_says(goal: GoalResult) -> str:
    """Describe a goal's result and the evidence for it."""
    return f"In another run: {_goal_says(goal)}" if goal.elsewhere and goal.met else _goal_says(goal)


def _goal_says(goal: GoalResult) -> str:
    if goal.met and goal.position is None:
        return goal.says
    if goal.given:
        return f"Met by the class at {seconds(goal.time_us)}, event {goal.position}."
    if goal.met:
        return f"Met at {seconds(goal.time_us)}, event {goal.position}: {goal.says}"
    if goal.lost_at is not None:
        return f"Lost again at event {goal.lost_at}: {goal.says}"
    if goal.says:
        return goal.says
    holding, parts = goal.parts
    return f"Not met: at the end, {holding} of {parts} conditions were true." if parts > 1 and holding else "Not met."


def answer_says(answer: AnswerResult) -> str:
    """Describe a student's answer and its outcome."""
    if answer.state == "not_asked":
        return "The run did not get as far as this question."
    told = ["In another run:"] if answer.elsewhere else []
    told.append(f"Answer: {answer.choice}." if answer.choice else "No answer.")
    if answer.right_says:
        told.append(f"What happened: {answer.right_says}, at {seconds(answer.decided_us)}.")
    if answer.feedback:
        told.append(answer.feedback)
    if answer.state == "undecided" and answer.worth:
        told.append("The step wasn't finished, and an answer earns points only once the run shows what happens.")
    if answer.late:
        told.append("It was given after the outcome had been shown, so it earns nothing.")
    if answer.repeated:
        told.append("Answered again later; the first answer counts.")
    return " ".join(sentence.replace("..", ".").replace("?.", "?") for sentence in told)


def result_says(result: Result) -> str:
    """Describe a trace's verification status."""
    reason = result.reason
    if result.puzzle is not None:
        return result.puzzle.says
    if result.status != "verified":
        return _STATUS_TEXTS[result.status](reason)
    if not reason:
        return (Grades.verified if result.signature == "valid" else Grades.replayed)(f"{result.steps:,}")
    return Grades.remark(reason).reworded(f"{reason[:1].upper()}{reason[1:]}.")


def problems_says(sheet: Sheet) -> str:
    """Describe a sheet's points for generated problems, and why any couldn't be earned or verified."""
    earned, worth = sum(each.earned for each in sheet.problems), sum(each.worth for each in sheet.problems)
    says = Grades.problem_points(points=str(number(earned * sheet.scale)), possible=str(number(worth * sheet.scale)))
    if sheet.has_unsigned_answers:
        return Grades.sentences(
            first=says, second=Grades.unsigned_answers(f"{sheet.assignment.rubric.unsigned or 0:g}")
        )
    is_missing = all(each.says == Grades.not_in_file() for each in sheet.problems)
    return Grades.sentences(first=says, second=Grades.not_in_file()) if is_missing else says


def revision_notes(book: Book) -> list[str]:
    """Return a sentence for each lesson in which the possible points differ between students."""
    totals: dict[str, set[float]] = {}
    for sheet in book.sheets:
        totals.setdefault(sheet.assignment.lesson, set()).add(number(sheet.possible))
    return [
        Grades.revisions_differ(lesson=lesson, lowest=str(min(found)), highest=str(max(found)))
        for lesson, found in totals.items()
        if len(found) > 1
    ]


def unmarked_notes(book: Book, naming: Naming) -> list[str]:
    """Return a sentence about the students whose total is left out, if there are any."""
    names = [naming.shown(sheet.student) for sheet in book.sheets if sheet.is_unmarked]
    return [Grades.unmarked("; ".join(names))] if names else []
