"""The document behind the page's table of students and scenarios, and its lists of questions and unused files."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from app.common.wire.uploads import (
    AmbiguousFiles,
    FileBundle,
    GradedStudent,
    MissedQuestion,
    ScenarioColumn,
    ScenarioGrade,
    UnusedFile,
    UploadGrades,
    WrongAnswer,
)
from app.learning.judging.results import AnswerResult, Result
from app.learning.lessons.model import Scenario
from app.teaching.grading.attempts import exercises_by_scenario
from app.teaching.grading.choices import Choices, scenario_names
from app.teaching.grading.formats.replays import has_replay
from app.teaching.grading.formats.tables import comparison_notes
from app.teaching.grading.formats.telling import number, problems_says, result_says
from app.teaching.grading.sheet import Sheet
from app.teaching.grading.submissions import ClassGrades, Submissions
from app.teaching.grading.submitters import Ambiguity
from app.teaching.grading.texts import Grades
from app.teaching.grading.uploads.puzzle_overview import puzzle_overview
from app.teaching.grading.uploads.texts import UploadTexts


def overview_of(submissions: Submissions, grades: ClassGrades, choices: Choices) -> UploadGrades:
    """Return the page's document. It has no grades as long as it's unclear whose the files are."""
    sorting = grades.owned.sorting
    book, naming = replace(grades.book, sheets=()) if sorting.doubts else grades.book, grades.naming
    students: dict[str, GradedStudent] = {}
    for report, sheet in enumerate(book.sheets):
        row = students.setdefault(sheet.student, _empty_row(naming.shown(sheet.student), sheet))
        row["points"] = number(row["points"] + sheet.score)
        row["problems"] = number(row["problems"] + sum(each.points for each in sheet.problems) * sheet.scale)
        row["has_unsigned_answers"] |= sheet.has_unsigned_answers
        for scenario, result in sheet.scenarios:
            if result is not None:
                row["scenarios"][_name(sheet, scenario)] = _grade(sheet, scenario, result, report)
    assignments = grades.assignments.values()
    is_export = submissions.lecture is not None
    has_unsigned = any(each.signature in ("wrong", "missing") and each.status != "not_graded" for each in book.results)
    return {
        "layout": None if is_export else sorting.layout,
        "open_choices": [{"choice": each.choice, "says": each.says} for each in grades.open_choices],
        "scenarios": list(_columns(submissions, grades)),
        "students": list(students.values()),
        "possible": number(sum(each.possible_score for each in assignments)),
        "problems": number(sum(each.problem_points * each.scale for each in assignments)),
        "problem_percent": choices.problem_percent,
        "has_problems": not is_export and bool(exercises_by_scenario(grades.assignments)),
        "questions": _missed_questions(book.sheets, {student: at for at, student in enumerate(students)}),
        "unused": _unused_files(submissions, grades),
        "ambiguities": [] if sorting.doubts else [_ambiguous_files(each, grades) for each in sorting.ambiguities],
        "notes": []
        if sorting.doubts
        else [*grades.same_file_notes, *grades.problem_notes, *comparison_notes(book, naming)],
        "has_unsigned": (
            submissions.lecture.signature != "valid"
            if submissions.lecture is not None
            else has_unsigned or any(each.has_unsigned_answers for each in book.sheets)
        ),
        "is_export": is_export,
        "puzzle": puzzle_overview(submissions.puzzle, book, grades, choices) if submissions.puzzle else None,
        "needs_puzzle": any(each.reason == Grades.needs_puzzle() for each in submissions.results),
    }


def _empty_row(name: str, sheet: Sheet) -> GradedStudent:
    return GradedStudent(
        name=name, is_late=sheet.is_marked_late, points=0, problems=0, has_unsigned_answers=False, scenarios={}
    )


def _ambiguous_files(ambiguity: Ambiguity, grades: ClassGrades) -> AmbiguousFiles:
    bundles = [
        FileBundle(
            number=each.number,
            joins=each.joins,
            student=grades.students_of(each),
            files=[source.label for source in each.sources],
        )
        for each in ambiguity.bundles
    ]
    return {"says": ambiguity.says, "bundles": bundles}


def _name(sheet: Sheet, scenario: Scenario) -> str:
    return f"{sheet.assignment.lesson}/{scenario.id}"


def _columns(everything: Submissions, grades: ClassGrades) -> Iterator[ScenarioColumn]:
    """Yield the scenarios of each lesson that counts or was handed in."""
    students: dict[str, set[str]] = {}
    for student, result in _owned_results(grades):
        students.setdefault(f"{result.lesson}/{result.scenario}", set()).add(student)
    counts = set(scenario_names(grades.assignments))
    lessons = {*grades.assignments, *(name.rpartition("/")[0] for name in everything.handed_in)}
    for lesson, assignment in everything.assignments.items():
        scale = grades.assignments.get(lesson, assignment).scale
        scenarios: dict[str, Scenario] = {}
        for scenario in (each for revision in assignment.revisions for each in revision.scenarios):
            scenarios.setdefault(f"{lesson}/{scenario.id}", scenario)
        for name, scenario in scenarios.items():
            # A scenario that the lesson no longer has is offered only if somebody has worked on it.
            if lesson in lessons and (name in students or assignment.scenario(scenario.id) is not None):
                yield {
                    "id": name,
                    "title": scenario.title,
                    "lesson": assignment.title,
                    "possible": number(assignment.possible(scenario) * scale),
                    "students": len(students.get(name, ())),
                    "counts": name in counts,
                }


def _grade(sheet: Sheet, scenario: Scenario, result: Result, report: int) -> ScenarioGrade:
    combined = sheet.combined[scenario.id]
    return {
        "points": number(combined.points * sheet.scale),
        "possible": number(sheet.assignment.possible(scenario) * sheet.scale),
        "is_verified": result.verified,
        "is_unsigned": any(each.signature in ("wrong", "missing") for each in combined.used),
        "notes": [result_says(result), *result.claims, *([problems_says(sheet)] if sheet.problems else [])],
        "report": report,
        "replay": _replay(combined.main),
    }


def _replay(trace: Result) -> str | None:
    return trace.file_digest if has_replay(trace) else None


def _missed_questions(sheets: Sequence[Sheet], rows: Mapping[str, int]) -> list[MissedQuestion]:
    questions: dict[tuple[str, str], MissedQuestion] = {}
    for sheet in sheets:
        for scenario, result in sheet.scenarios:
            answers = result.answers if result is not None and result.verified else ()
            for answer in (each for each in answers if each.state in ("right", "wrong")):
                name = _name(sheet, scenario)
                question = questions.setdefault(
                    (name, answer.id), {"scenario": name, "prompt": answer.prompt, "answered": 0, "wrong": []}
                )
                question["answered"] += 1
                if answer.state == "wrong":
                    question["wrong"].append(_wrong_answer(answer, sheet, scenario, rows[sheet.student]))
    return sorted((each for each in questions.values() if each["wrong"]), key=lambda each: -len(each["wrong"]))


def _wrong_answer(answer: AnswerResult, sheet: Sheet, scenario: Scenario, student: int) -> WrongAnswer:
    # A wrong answer is often not in the student's best trace.
    main, given = sheet.combined[scenario.id].main, replace(answer, elsewhere=False, repeated=False)
    traces = (main, *(each for each in sheet.results if each.scenario == scenario.id and each.verified))
    return {
        "student": student,
        "choice": answer.choice,
        "replay": _replay(next((each for each in traces if given in each.answers), main)),
        "event": answer.decided_position or 0,
        "step": next(scenario.steps[each.step].id for each in scenario.questions if each.id == answer.id),
    }


def _owned_results(grades: ClassGrades) -> list[tuple[str, Result]]:
    """Return each result with its student, without the presenter's runs."""
    loose = [(student, result) for student, result in grades.book.loose if result.reason != Grades.presented()]
    return [*((sheet.student, result) for sheet in grades.book.sheets for result in sheet.results), *loose]


def _unused_files(submissions: Submissions, grades: ClassGrades) -> list[UnusedFile]:
    """Return the files that cannot earn points. The traces of one page that share a reason make one entry."""
    names = {source.name: source.submitted.name for source in submissions.inventory.traces}
    found = [
        (names.get(result.file, result.file), grades.naming.shown(student), result_says(result))
        for student, result in _owned_results(grades)
        if not result.verified and result.reason not in (Grades.not_counted(result.scenario), Grades.needs_puzzle())
    ]
    found += [(name, "", UploadTexts.not_a_trace()) for name in submissions.inventory.passed_over]
    return [{"file": file, "student": student, "says": says} for file, student, says in dict.fromkeys(found)]
