"""The CSV file for Moodle's import of grades."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from app.teaching.grading.formats.columns import Column, column_of
from app.teaching.grading.formats.tables import csv_text
from app.teaching.grading.formats.telling import number, result_says
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book, Sheet
from app.teaching.roster_files.people import Person

MOODLE_MAX_POINTS: Final = 100
"""The default maximum of a grade item in Moodle, which refuses a whole file if one grade is above the maximum."""
MOODLE_FEEDBACK: Final = "Feedback comments"
MOODLE_IDENTITY: Final = ("Full name", "Username", "ID number", "Email address")


def moodle_csv(book: Book, naming: Naming, title: str | None = None) -> str:
    """Return a CSV with each student's grade and feedback. Columns are mapped during the Moodle import.

    Students without a username, ID number or e-mail address are omitted, because Moodle would assign their grade to the
    student in the previous row. Grades are scaled to at most 100 points, or Moodle would reject the file.
    """
    scale = MOODLE_MAX_POINTS / book.possible if exceeds_moodle(book.possible) else 1
    columns = (*MOODLE_IDENTITY, column_of(book, title).title, "Maximum grade", MOODLE_FEEDBACK)
    rows = []
    for sheet in book.sheets:
        person = naming.person(sheet.student)
        if not is_in_moodle(person):
            continue
        points = number(sheet.score * scale), number(sheet.possible * scale)
        rows.append((person.name, person.login, person.id, person.email, *points, _feedback(sheet)))
    return csv_text([columns, *rows])


def moodle_table(people: Mapping[str, Person], columns: Sequence[Column]) -> str:
    """Return a CSV like `moodle_csv` for several assignments, without scaling them.

    Moodle cannot import an excuse, so the grade is empty. A second column has the comments, and says who is excused.
    """
    commented = [column for column in columns if column.comments or column.excused or column.feedback is not None]
    is_single = len(columns) == 1 and columns[0].feedback is not None
    feedback_titles = [MOODLE_FEEDBACK] if is_single else [f"{column.title} (feedback)" for column in commented]
    titles = (*(column.title for column in columns), *feedback_titles)
    rows: list[Sequence[object]] = [(*MOODLE_IDENTITY, *titles)]
    for student, person in people.items():
        if is_in_moodle(person):
            points = (column.cell(student, excused="") for column in columns)
            comments = (_comment(each, student) for each in commented)
            rows.append((person.name, person.login, person.id, person.email, *points, *comments))
    return csv_text(rows)


def is_in_moodle(person: Person) -> bool:
    """Return whether the student has an identifier that Moodle can match."""
    return bool(person.login or person.id or person.email)


def exceeds_moodle(possible: float) -> bool:
    """Return whether a maximum is above Moodle's default. It is rounded, because a sum of weights may be inexact."""
    return number(possible) > MOODLE_MAX_POINTS


def _comment(column: Column, student: str) -> str:
    if student in column.excused:
        return "Excused"
    return " ".join(texts[student] for texts in (column.comments, column.feedback) if texts and texts.get(student))


def _feedback(sheet: Sheet) -> str:
    told = []
    for scenario, result in sheet.scenarios:
        if result is None:
            told.append(f"{scenario.title}: not handed in.")
        elif result.verified:
            told.append(f"{scenario.title}: {number(result.score)} of {number(result.possible)}.")
        else:
            told.append(f"{scenario.title}: {result_says(result)}")
    if sheet.problems:
        earned = number(sum(problem.earned for problem in sheet.problems))
        told.append(f"Generated problems: {earned} of {number(sheet.assignment.problem_points)}.")
    return " ".join(told)
