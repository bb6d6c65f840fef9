"""Tabular grade output: terminal tables and generic CSV."""

from __future__ import annotations

import csv
import io
from collections.abc import Iterable, Sequence
from typing import Final

from app.learning.judging.results import SAYS_STATUS, UNMARKED, Result
from app.teaching.grading.formats.telling import (
    SAYS_STATE,
    answer_says,
    goal_says,
    number,
    problems_says,
    result_says,
    revision_notes,
    seconds,
)
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book, Sheet
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import Person
from app.teaching.spreadsheets import for_excel

FORMULA: Final = ("=", "+", "-", "@", "\t", "\r")
"""Prefixes that make a spreadsheet evaluate a cell. They are escaped because students choose their own names."""
NUMBERED: Final = ("student", "lesson", "scenario", "kind", "item", "title", "points", "worth", "state")
COLUMNS: Final = (*NUMBERED, "position", "time", "says", "trace", "signature", "days_late")
PUZZLE_COLUMNS: Final = ("goal", "verdict", "explanation", "mark", "comment", "run")


def table_text(book: Book, naming: Naming) -> str:
    """Format the grades as a terminal table, followed by notes on work that does not count."""
    rows = [["student", "lesson", "points", "of", "scenarios", "traces", "late", ""]]
    has_puzzle = book.has_puzzle
    rows += [_row(sheet, naming, _lesson(sheet, has_puzzle)) for sheet in book.sheets]
    lines = _aligned(rows) if book.sheets else ["No trace was graded."]
    notes = [*book_notes(book, naming)]
    if book.has_unchecked_signatures:
        notes.append("Signatures were not checked.")
    lines += [line for sheet in book.sheets for line in _explanation(sheet, naming)]
    return "\n".join([*lines, *(["", *notes] if notes else [])]) + "\n"


def _explanation(sheet: Sheet, naming: Naming) -> list[str]:
    """Return a paragraph with a student's notes on a puzzle, and the comment on them."""
    work = sheet.puzzle
    if work is None or not (work.notes or work.comment):
        return []
    lines = [*work.explanation, *([f"Comment: {work.comment}"] if work.comment else [])]
    return ["", f"{naming.shown(sheet.student)} ({work.run}):", *(f"  {line}" for line in lines)]


def _lesson(sheet: Sheet, is_puzzle: bool) -> str:
    """Return a lesson's ID, or a puzzle's title, because all puzzles have the same ID."""
    return sheet.assignment.title if is_puzzle else sheet.assignment.lesson


def _row(sheet: Sheet, naming: Naming, lesson: str) -> list[str]:
    handed_in = [result for _, result in sheet.scenarios if result is not None]
    verified = sum(result.verified for result in handed_in)
    remarks = ["explanation not marked"] if sheet.is_unmarked else []
    if sheet.unverified:
        remarks.append(f"{len(sheet.unverified)} not verified")
    if unsigned := sum(result.status == "not_signed" for result in sheet.results):
        remarks.append(f"{unsigned} not signed")
    if sheet.has_unsigned_answers:
        remarks.append("answers to problems not signed")
    if any(result.claims for result in sheet.results):
        remarks.append("claims something that the replay does not show")
    return [
        naming.shown(sheet.student),
        lesson,
        f"{number(sheet.score)}{'+?' if sheet.is_unmarked else ''}",
        f"{number(sheet.possible)}",
        f"{verified}/{len(sheet.assignment.scenarios)}",
        f"{len(sheet.results)}",
        f"{sheet.days_late} d" if sheet.days_late else "late" if sheet.is_marked_late else "",
        ", ".join(remarks),
    ]


def book_notes(book: Book, naming: Naming) -> Iterable[str]:
    """Yield a sentence for each trace that does not count in full, or may not be its student's work."""
    has_key = not book.has_unchecked_signatures
    for sheet in book.sheets:
        for result in sheet.results:
            about = result.scenario or "a file"
            if result.reason:
                yield f"{naming.shown(sheet.student)}, {about}{_file(result, naming)}: {_says(result)}"
            for claim in result.claims:
                yield f"{naming.shown(sheet.student)}, {about}{_file(result, naming)}: {claim}"
        if sheet.has_unsigned_answers and has_key:
            yield f"{naming.shown(sheet.student)}: {problems_says(sheet)}"
    yield from comparison_notes(book, naming)
    for student, result in book.loose:
        yield f"{naming.shown(student)}{_file(result, naming)}: {_says(result)}"


def comparison_notes(book: Book, naming: Naming) -> Iterable[str]:
    """Yield the notes that concern several students: different maximums, and runs that may be copies."""
    yield from revision_notes(book)
    same_run = Grades.same_puzzle_run if book.has_puzzle else Grades.same_run
    for students in book.twins:
        yield same_run(", ".join(naming.shown(student) for student in students))
    for student, participant in book.notes:
        yield Grades.run_of_another(student=naming.shown(student), participant=naming.shown(participant))


def _says(result: Result) -> str:
    return result.reason if result.puzzle else f"{SAYS_STATUS[result.reported_status]}, {result.reason}"


def _file(result: Result, naming: Naming) -> str:
    name = naming.file(result.file)
    return f" ({name})" if name else ""


def _aligned(rows: Sequence[Sequence[str]]) -> list[str]:
    widths = [max(len(row[column]) for row in rows) for column in range(len(rows[0]))]
    numbers = range(2, 7)
    return [
        "  ".join(
            cell.rjust(width) if column in numbers else cell.ljust(width)
            for column, (cell, width) in enumerate(zip(row, widths, strict=True))
        ).rstrip()
        for row in rows
    ]


def csv_text(rows: Iterable[Sequence[object]]) -> str:
    """Format rows as CSV, escaping cells that a spreadsheet would treat as formulas."""
    out = io.StringIO()
    csv.writer(out, lineterminator="\n").writerows([_cell(value) for value in row] for row in rows)
    return for_excel(out.getvalue())


def _cell(value: object) -> object:
    if not isinstance(value, str):
        return value
    # Older Pythons do not quote a carriage return, so the text after it would start a new row.
    text = value.replace("\r\n", "\n").replace("\r", "\n")
    return f"'{text}" if value.startswith(FORMULA) else text


def totals_csv(book: Book, naming: Naming) -> str:
    """Return a CSV with one row per student and lesson. It has a column `late` if a platform has marked anybody so.

    A puzzle adds the `PUZZLE_COLUMNS`, and has no points for a student whose explanation isn't marked.
    """
    has_late, has_puzzle = any(sheet.is_marked_late for sheet in book.sheets), book.has_puzzle
    header = ["student", "id", "login", "email", "lesson", "points", "possible", *(["late"] if has_late else [])]
    rows: list[Sequence[object]] = [[*header, *(PUZZLE_COLUMNS if has_puzzle else ())]]
    for sheet in book.sheets:
        person = naming.person(sheet.student) if naming.with_names else Person("")
        points = "" if sheet.is_unmarked else number(sheet.score), number(sheet.possible)
        known = (naming.shown(sheet.student), person.id, person.login, person.email)
        late = ["late" if sheet.is_marked_late else ""] if has_late else []
        more = _puzzle_cells(sheet) if has_puzzle else ()
        rows.append((*known, _lesson(sheet, has_puzzle), *points, *late, *more))
    return csv_text(rows)


def _puzzle_cells(sheet: Sheet) -> Sequence[object]:
    [(_, result)] = sheet.scenarios
    if result is None or (work := result.puzzle) is None:
        return 0, " ".join(map(result_says, sheet.results)), "", "", "", ""
    mark = "" if work.mark is None else number(work.mark)
    return number(result.goals[0].earned), work.says, "\n".join(work.explanation), mark, work.comment, work.run


def items_csv(book: Book, naming: Naming) -> str:
    """Return a CSV with one row per student and goal, question or exercise."""
    has_puzzle = book.has_puzzle
    rows = (row for sheet in book.sheets for row in _items(sheet, naming, _lesson(sheet, has_puzzle)))
    return csv_text([COLUMNS, *rows])


def _items(sheet: Sheet, naming: Naming, lesson: str) -> Iterable[Sequence[object]]:
    student, rubric = naming.shown(sheet.student), sheet.assignment.rubric
    for scenario, result in sheet.scenarios:
        begin = (student, lesson, scenario.id)
        if result is None or not (result.goals or result.answers):
            says = result_says(result) if result is not None else "No trace was handed in."
            worth = number(sheet.assignment.possible(scenario))
            status = SAYS_STATUS[result.reported_status] if result is not None else "missing"
            signature = result.signature if result is not None else ""
            yield (
                *begin,
                "scenario",
                scenario.id,
                scenario.title,
                0,
                worth,
                status,
                "",
                "",
                says,
                status,
                signature,
                0,
            )
            continue
        end = (SAYS_STATUS[result.reported_status], result.signature, rubric.days_late(result.created))
        for goal in result.goals:
            earned = "" if goal.state == UNMARKED else number(goal.earned if result.verified else 0)
            told = (goal.state, goal.position, seconds(goal.time_us), goal_says(goal))
            yield (*begin, "goal", goal.id, goal.title, earned, number(goal.worth), *told, *end)
        for answer in result.answers:
            points = answer.earned if result.verified else 0
            decided = (answer.decided_position, seconds(answer.decided_us))
            told = (SAYS_STATE[answer.state], *decided, answer_says(answer))
            yield (*begin, "question", answer.id, answer.prompt, number(points), number(answer.worth), *told, *end)
    for problem in sheet.problems:
        item = (problem.scenario, "problem", problem.id, problem.title, number(problem.earned), number(problem.worth))
        status, days = SAYS_STATUS["not_signed"] if problem.is_unsigned else "", rubric.days_late(problem.earned_s)
        yield (student, lesson, *item, problem.state, "", "", problem.says, status, "", days)
