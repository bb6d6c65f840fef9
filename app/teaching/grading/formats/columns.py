"""Final scores with one column per assignment, from which gradebook files are written."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final

from app.teaching.grading.formats.tables import csv_text
from app.teaching.grading.formats.telling import number
from app.teaching.grading.sheet import Book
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
    feedback: Mapping[str, str] | None = None
    """The explanation of each score, if it was asked for."""
    withheld: Collection[str] = ()
    """The students whose score is left out, because it is not final yet."""

    def possible_for(self, student: str | None) -> float:
        """Return the rounded maximum that counts in a student's total, or with None in the general one."""
        return 0 if student in self.excused or student in self.withheld else number(self.possible or 0)

    def cell(self, student: str, excused: str = EXCUSED) -> float | str:
        """Return a student's rounded points, the text for an `excused` student, or ""."""
        if student in self.excused:
            return excused
        return number(self.points[student]) if student in self.points else ""

    def scaled(self, maximum: float | None) -> Column:
        """Return the column with another maximum, or unchanged if either maximum is 0 or unknown."""
        if not maximum or not self.possible or number(maximum) == number(self.possible):
            return self
        factor = maximum / self.possible
        return replace(self, possible=maximum, points={each: value * factor for each, value in self.points.items()})

    @property
    def possible_cell(self) -> float | str:
        """The rounded maximum, or "" if it is unknown."""
        return number(self.possible) if self.possible is not None else ""


def column_of(book: Book, title: str | None) -> Column:
    """Return the scores for a single lesson. The column's default title is that of the lesson."""
    name = title or (book.sheets[0].assignment.title if book.sheets else "Orbital Raft")
    points = {sheet.student: sheet.score for sheet in book.sheets}
    return Column(name, book.possible if book.sheets else None, points)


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
