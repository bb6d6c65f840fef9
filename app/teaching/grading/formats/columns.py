"""Final scores with one column per assignment, from which gradebook files are written."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from app.teaching.grading.formats.tables import csv_text
from app.teaching.grading.formats.telling import number, result_says
from app.teaching.grading.sheet import Book, Sheet
from app.teaching.roster_files.people import Person

EXCUSED: Final = "EX"
"""Canvas's mark for an excused student. The spreadsheet uses it too."""


@dataclass(slots=True, frozen=True)
class Column:
    """The points and comments of one assignment, by student. A student without points gets an empty cell."""

    title: str
    possible: float | None
    points: Mapping[str, float]
    comments: Mapping[str, str] = field(default_factory=dict)
    excused: Collection[str] = ()
    feedback: Mapping[str, str] = field(default_factory=dict)
    """The explanation of each score, if it was asked for."""
    withheld: Collection[str] = ()
    """The students whose score is left out, because it is not final yet."""
    maximum: float | None = None
    """The points to scale the scores to."""

    @property
    def students(self) -> set[str]:
        """The students whose cell isn't empty."""
        return {*self.points, *self.excused}

    def possible_for(self, student: str | None) -> float:
        """Return the rounded maximum that counts in a student's total, or with None in the general one."""
        return 0 if student in self.excused or student in self.withheld else number(self.possible or 0)

    def cell(self, student: str) -> float | str:
        """Return a student's rounded points, EXCUSED, or ""."""
        if student in self.excused:
            return EXCUSED
        return number(self.points[student]) if student in self.points else ""

    def feedback_for(self, student: str) -> str:
        """Return a student's comment and the explanation of their score."""
        return " ".join(texts[student] for texts in (self.comments, self.feedback) if texts.get(student))

    def scaled(self) -> Column:
        """Return the column scaled to its `maximum`, or unchanged if that or `possible` is 0 or unknown."""
        maximum, possible = self.maximum, self.possible
        if not maximum or not possible or number(maximum) == number(possible):
            return self
        points = {student: value * maximum / possible for student, value in self.points.items()}
        says = f"The grade is scaled from {number(possible)} points to {number(maximum)}."
        feedback = {student: f"{text} {says}" for student, text in self.feedback.items() if text}
        return replace(self, possible=maximum, points=points, feedback=feedback)

    @property
    def possible_cell(self) -> float | str:
        """The rounded maximum, or "" if it is unknown."""
        return number(self.possible) if self.possible is not None else ""


def column_of(book: Book, title: str | None) -> Column:
    """Return the scores for a single lesson. The column's default title is that of the lesson."""
    name = title or (book.sheets[0].assignment.title if book.sheets else "Orbital Raft")
    final = [sheet for sheet in book.sheets if not sheet.is_unmarked]
    points = {sheet.student: sheet.score for sheet in final}
    feedback = {sheet.student: _feedback(sheet) for sheet in final}
    return Column(name, book.possible if book.sheets else None, points, feedback=feedback)


def _feedback(sheet: Sheet) -> str:
    told = []
    for scenario, result in sheet.scenarios:
        if result is None:
            told.append(f"{scenario.title}: not handed in.")
        elif result.puzzle is not None:
            told += [f"{each.title}: {number(each.earned)} of {number(each.worth)}." for each in result.goals]
            told += filter(None, (result.reason, result.puzzle.comment))
        elif result.verified:
            told.append(f"{scenario.title}: {number(result.score)} of {number(result.possible)}.")
        else:
            told.append(f"{scenario.title}: {result_says(result)}")
    if sheet.problems:
        earned = number(sum(problem.earned for problem in sheet.problems))
        told.append(f"Generated problems: {earned} of {number(sheet.assignment.problem_points)}.")
    return " ".join(told)


def spreadsheet(people: Mapping[str, Person], columns: Sequence[Column]) -> str:
    """Return a CSV with a row of possible points, and a row for each student with their total.

    If anybody is excused or has a withheld score, a last column has each student's own maximum.
    """
    possible = number(sum(column.possible_for(None) for column in columns))
    rows: list[Sequence[object]] = [
        ("Name", "ID", "Login", "Email", *(column.title for column in columns), "Total", "Out of"),
        ("Points Possible", "", "", "", *(column.possible_cell for column in columns), possible, possible),
    ]
    for student, person in people.items():
        total = number(sum(number(column.points.get(student, 0)) for column in columns))
        points = (column.cell(student) for column in columns)
        own_possible = number(sum(column.possible_for(student) for column in columns))
        rows.append((person.name, person.id, person.login, person.email, *points, total, own_possible))
    maximums_differ = any(column.excused or column.withheld for column in columns)
    return csv_text(rows if maximums_differ else (row[:-1] for row in rows))
