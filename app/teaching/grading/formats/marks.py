"""A sheet's points with the reason for each, as a course stores them."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TypedDict

from app.common.wire.course.grades import Reason
from app.teaching.grading.formats.telling import answer_says, goal_says, result_says, without_spoilers
from app.teaching.grading.sheet import Sheet


class SheetMarks(TypedDict):
    """A sheet's result. `points` are after penalties, and those of the `reasons` before them."""

    student: str
    lesson: str
    points: float
    possible: float
    submitted_at: int
    days_late: int
    reasons: list[Reason]
    notes: list[str]
    attempts: list[tuple[str, int, bool, str | None, int]]
    timed_runs: list[str]
    problem_points: float
    right: int
    answered: int


def sheet_marks(sheet: Sheet) -> SheetMarks:
    """Return a sheet's result. The notes explain the traces that do not count in full."""
    notes = [
        f"{each.title or each.scenario}: {result_says(each)}" for each in sheet.results if each.status != "verified"
    ]
    answers = [
        answer.state
        for scenario, result in sheet.scenarios
        if result and result.verified
        for answer in result.answers
        if any(each.id == answer.id and each.points for each in scenario.questions)
    ]
    return {
        "student": sheet.student,
        "lesson": sheet.assignment.lesson,
        "points": sheet.score,
        "possible": sheet.possible,
        "submitted_at": sheet.created,
        "days_late": sheet.days_late,
        "reasons": [
            {
                "group": group,
                "title": title,
                "points": points * sheet.scale,
                "possible": possible * sheet.scale,
                "says": says,
            }
            for group, title, points, possible, says in _items(sheet)
        ],
        "notes": list(dict.fromkeys(notes)),
        "attempts": [attempt for problem in sheet.problems for attempt in problem.attempts],
        "timed_runs": list(sheet.timed_runs),
        "problem_points": sum(problem.points for problem in sheet.problems) * sheet.scale,
        "right": answers.count("right"),
        "answered": answers.count("right") + answers.count("wrong"),
    }


def _items(sheet: Sheet) -> Iterator[tuple[str, str, float, float, str]]:
    """Yield the group, title, points, maximum and feedback of each goal, question and exercise."""
    for scenario, result in sheet.scenarios:
        if result is None or not result.verified:
            says = result_says(result) if result is not None else "Nothing was submitted."
            if possible := sheet.assignment.possible(scenario):
                yield scenario.title, scenario.title, 0, possible, says
            continue
        shown = without_spoilers(scenario, result)
        for goal in (each for each in shown.goals if each.worth):
            yield scenario.title, goal.title, goal.earned, goal.worth, goal_says(goal)
        # A student looks for each answer that they have given, even if the lesson gives no points for it.
        ungraded = {each.id for each in scenario.questions if not each.points}
        for answer in (each for each in shown.answers if each.worth or (each.choice and each.id in ungraded)):
            says = answer_says(answer) if answer.worth else f"This question has no points. {answer_says(answer)}"
            yield scenario.title, answer.prompt, answer.earned, answer.worth, says
    titles = {scenario.id: scenario.title for scenario in sheet.assignment.scenarios}
    for problem in sheet.problems:
        yield titles.get(problem.scenario, "Problems"), problem.title, problem.earned, problem.worth, problem.says
