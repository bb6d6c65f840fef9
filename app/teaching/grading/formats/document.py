"""JSON grade output, in our own format and in Gradescope's."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any, Final

from app.learning.judging.results import (
    UNMARKED,
    AnswerResult,
    GoalResult,
    JudgedPuzzleRun,
    ProblemResult,
    Result,
    UntestedGoal,
    text_of_note,
)
from app.learning.lessons.model import Scenario
from app.teaching.grading.formats.telling import (
    answer_says,
    goal_says,
    number,
    problems_says,
    result_says,
    without_spoilers,
)
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book, Sheet

FORMAT: Final = "orbital-raft-grades"
VERSION: Final = 1
VISIBLE: Final = "visible"


def grades_document(book: Book, naming: Naming) -> dict[str, Any]:
    """Return the complete grading results in machine-readable form."""
    return {
        "format": FORMAT,
        "version": VERSION,
        "students": [_sheet(sheet, naming) for sheet in book.sheets],
        "same_runs": [[naming.shown(student) for student in students] for students in book.twins],
        "left_out": [_result(result, naming) for _, result in book.loose],
    }


def _sheet(sheet: Sheet, naming: Naming) -> dict[str, Any]:
    return {
        "student": naming.shown(sheet.student),
        "lesson": sheet.assignment.lesson,
        "score": None if sheet.is_unmarked else number(sheet.score),
        "possible": number(sheet.possible),
        "days_late": sheet.days_late,
        **({"marked_late": True} if sheet.is_marked_late else {}),
        "scenarios": [
            {"scenario": scenario.id, "title": scenario.title, **_counted(sheet, scenario, result, naming)}
            for scenario, result in sheet.scenarios
        ],
        **({"problems": [_problem(problem) for problem in sheet.problems]} if sheet.problems else {}),
        "uncounted": [_result(result, naming) for result in sheet.uncounted],
    }


def _problem(problem: ProblemResult) -> dict[str, Any]:
    return {
        "id": problem.id,
        "title": problem.title,
        "scenario": problem.scenario,
        "score": number(problem.earned),
        "possible": number(problem.worth),
        "answered": problem.answered,
        "correct": problem.correct,
        "unsigned": problem.is_unsigned,
    }


def _counted(sheet: Sheet, scenario: Scenario, result: Result | None, naming: Naming) -> dict[str, Any]:
    possible = number(sheet.assignment.possible(scenario))
    if result is None:
        return {"score": 0, "possible": possible, "trace": None}
    others = [trace for trace in sheet.combined[scenario.id].used if trace is not sheet.main_trace(scenario)]
    return {
        "score": None if result.is_unmarked else number(result.score),
        "possible": possible,
        "trace": _result(result, naming),
        "also_from": [_result(trace, naming) for trace in others],
    }


def _result(result: Result, naming: Naming) -> dict[str, Any]:
    return {
        "file": naming.file(result.file),
        "status": result.reported_status,
        "reason": result.reason,
        "position": result.position,
        "lesson": result.lesson,
        "scenario": result.scenario,
        "revision": result.revision,
        "signature": result.signature,
        "created": result.created,
        "steps": result.steps,
        "digest": result.digest,
        "unverified_score": None if result.verified else number(result.would_score),
        "claims": list(result.claims),
        "goals": [{**asdict(goal), "worth": number(goal.worth)} for goal in result.goals],
        "answers": [
            {**asdict(answer), "worth": number(answer.worth), "earned": number(answer.earned)}
            for answer in result.answers
        ],
        **({"puzzle": _puzzle(result.puzzle)} if result.puzzle is not None else {}),
    }


def _puzzle(work: JudgedPuzzleRun) -> dict[str, Any]:
    notes = [{"position": each.position, "says": text_of_note(each.note)} for each in work.notes]
    return {"run": work.run, "notes": notes, "mark": work.mark, "comment": work.comment}


def gradescope_document(sheet: Sheet) -> dict[str, Any]:
    """Return Gradescope's `results.json`, with one test per goal, question and generated problem."""
    tests = [test for scenario, result in sheet.scenarios for test in _tests(sheet, scenario, result)]
    tests += [
        _test(f"Problem: {each.title}", each.earned * sheet.scale, each.worth * sheet.scale, each.says)
        for each in sheet.problems
    ]
    return gradescope_results(number(sheet.score), "\n".join(_summary(sheet)), _rounded(tests))


def gradescope_results(score: float, output: str, tests: list[dict[str, Any]]) -> dict[str, Any]:
    """Return a `results.json`. By default, Gradescope would render the output as HTML, and so lose `Vec<Entry>`."""
    return {"score": score, "output": output, "output_format": "text", "visibility": VISIBLE, "tests": tests}


def _summary(sheet: Sheet) -> list[str]:
    lines = [f"{sheet.assignment.title}: {number(sheet.score)} of {number(sheet.possible)} points."]
    for scenario, result in sheet.scenarios:
        lines.append(f"{scenario.title}: {result_says(result) if result is not None else 'no trace was handed in.'}")
        lines += [f"  {claim}" for claim in (result.claims if result is not None else ())]
    if sheet.is_unmarked:
        lines.append("The explanation hasn't been marked yet, so its points aren't included.")
    if sheet.puzzle is not None and sheet.puzzle.notes:
        lines += [sheet.puzzle.prompt or "Notes:", *(f"  {line}" for line in sheet.puzzle.explanation)]
    if sheet.puzzle is not None and sheet.puzzle.comment:
        lines.append(f"Comment: {sheet.puzzle.comment}")
    if sheet.problems:
        lines.append(problems_says(sheet))
    for result in sheet.uncounted:
        lines.append(f"{result.file} does not count. {result_says(result)}")
    if sheet.days_late:
        lines.append(
            f"{sheet.days_late} {'day' if sheet.days_late == 1 else 'days'} late. A day counts once it has begun."
        )
    return lines


def _tests(sheet: Sheet, scenario: Scenario, result: Result | None) -> list[dict[str, Any]]:
    if result is None or not (result.goals or result.answers):
        says = result_says(result) if result is not None else "No trace of this scenario was handed in."
        worth = sheet.assignment.possible(scenario) * sheet.scale
        return [_test(scenario.title, 0, worth, says)]
    result = without_spoilers(scenario, result)
    goals = [_goal(scenario, goal, result, sheet.scale) for goal in result.goals if goal.state != UNMARKED]
    return goals + [_answer(scenario, answer, result, sheet.scale) for answer in result.answers]


def _goal(scenario: Scenario, goal: GoalResult, result: Result, scale: float) -> dict[str, Any]:
    score = goal.earned * scale if result.verified else 0
    # Gradescope shows every test with full points in green.
    remark = f" ({goal.state})" if isinstance(goal, UntestedGoal) else ""
    return _test(f"{scenario.title}: {goal.title}{remark}", score, goal.worth * scale, _unless(result, goal_says(goal)))


def _answer(scenario: Scenario, answer: AnswerResult, result: Result, scale: float) -> dict[str, Any]:
    score = answer.earned * scale if result.verified else 0
    says = _unless(result, answer_says(answer))
    return _test(f"{scenario.title}, question: {answer.prompt}", score, answer.worth * scale, says)


def _unless(result: Result, says: str) -> str:
    return says if result.verified else f"Not verified, so this scores no points. {says}"


def _rounded(tests: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Round the tests' points to two decimals while preserving their total."""
    total, given = 0.0, 0
    for test in tests:
        total += test["max_score"]
        worth = round(total * 100) - given
        given += worth
        share = test["score"] / test["max_score"] if test["max_score"] else 0
        test["score"], test["max_score"] = number(share * worth / 100), number(worth / 100)
    return tests


def _test(name: str, score: float, worth: float, says: str) -> dict[str, Any]:
    return {
        "name": name,
        "score": score,
        "max_score": worth,
        "output": says,
        "visibility": VISIBLE,
    }
