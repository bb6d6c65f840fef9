"""Canvas gradebook CSV, either generated or filled into an exported gradebook."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from decimal import Decimal
from difflib import get_close_matches
from typing import Final

from app.common.errors import message_of
from app.common.texts import Parts
from app.teaching.grading.formats.columns import EXCUSED, Column, column_of
from app.teaching.grading.formats.tables import csv_text
from app.teaching.grading.formats.telling import number
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book
from app.teaching.roster_files.columns import Column as RosterColumn
from app.teaching.roster_files.parser import RosterError, RosterTable, parse_roster
from app.teaching.roster_files.people import Person, called, match_strictly, plain

IDENTITY: Final = ("Student", "ID", "SIS User ID", "SIS Login ID", "Section")
NAMES: Final = ("LastName", "FirstName")
"""The columns that replace `Student` when the gradebook splits first and last names."""
KEPT: Final = (*IDENTITY, *NAMES, "Integration ID", "Root Account")
POSSIBLE: Final = "Points Possible"
_NUMBERED: Final = re.compile(r"\s*\(\d+\)\s*$")
_NUMBER: Final = re.compile(r"-?\d+(\.\d+)?")
_POINTS: Final = re.compile(r"([0-9]+(?:[.,\s][0-9]{3})*)(?:[.,]([0-9]{1,2}))?")
"""A number such as 20, 20.00, 20,5 or 1,000.00."""
_COLUMNS: Final[Mapping[str, RosterColumn]] = {
    "Student": "name",
    "LastName": "last",
    "FirstName": "first",
    "ID": "canvas_id",
    "SIS User ID": "id",
    "SIS Login ID": "login",
}
_SPELLINGS: Final = {plain(name): name for name in KEPT}


class GradebookError(ValueError):
    """A gradebook is unreadable or not in Canvas's format."""


@dataclass(slots=True, frozen=True)
class GradeConflict:
    """A student's `existing` grade in the column `title`, which is an excuse or higher than their `score`."""

    title: str
    name: str
    existing: str
    score: float
    is_kept: bool


@dataclass(slots=True, frozen=True)
class Filled:
    """A filled-in gradebook, and the students who were not found in it.

    `new_columns` are the assignments that Canvas will create, each with the most similar existing name or "".
    `maximums` has the maximum of the scores and that in Canvas, for each existing column in which they differ.
    """

    text: str
    missing: tuple[str, ...]
    new_columns: Mapping[str, str]
    maximums: Mapping[str, tuple[float, float]] = field(default_factory=dict)
    conflicts: Sequence[GradeConflict] = ()


def canvas_csv(book: Book, naming: Naming, title: str | None = None) -> str:
    """Return a gradebook CSV for one assignment."""
    return canvas_table(
        {sheet.student: naming.person(sheet.student) for sheet in book.sheets}, [column_of(book, title)]
    )


def canvas_table(people: Mapping[str, Person], columns: Sequence[Column]) -> str:
    """Return a gradebook CSV.

    Canvas matches students without an identifier by name, and would assign all grades for a shared name to the first
    match. Those students are omitted; `ambiguous_students` lists them.
    """
    rows: list[Sequence[object]] = [
        (*IDENTITY, *(column.title for column in columns)),
        (f"    {POSSIBLE}", "", "", "", "", *(column.possible_cell for column in columns)),
    ]
    left_out = set(ambiguous_students(people))
    for student, person in people.items():
        if student not in left_out:
            points = (column.cell(student) for column in columns)
            rows.append((person.name, person.canvas_id, person.id, person.login, "", *points))
    return csv_text(rows)


def ambiguous_students(people: Mapping[str, Person]) -> list[str]:
    """Return the students who have no identifier and share their name with another student."""
    names = Counter(plain(person.name) for person in people.values())
    return [
        student
        for student, person in people.items()
        if names[plain(person.name)] > 1 and not (person.canvas_id or person.id or person.login)
    ]


def fill_in(gradebook: str, book: Book, naming: Naming, title: str | None = None) -> Filled:
    """Fill one assignment's grades into an exported gradebook. Raises GradebookError."""
    people = {sheet.student: naming.roster.get(sheet.student) or called(sheet.student) for sheet in book.sheets}
    filled = fill_columns(gradebook, people, [column_of(book, title)])
    return replace(filled, missing=tuple(map(naming.shown, filled.missing)))


def fill_columns(
    gradebook: str, people: Mapping[str, Person], columns: Sequence[Column], *, keep_higher: bool = False
) -> Filled:
    """Fill grades into an exported gradebook. Raises GradebookError.

    Only the identity columns and the assignments' columns are kept, so importing the file changes nothing else.
    Scores are scaled to the points of their column. Students keep their existing value if they have no grade, if they
    are excused in Canvas, or with `keep_higher` if it is higher.
    """
    header, table = _read(gradebook)
    rows = [row.cells for row in table.body]
    kept = [at for at, name in enumerate(header) if name in KEPT]
    places, maximums = [], {}
    for column in columns:
        at = _column(header, column.title)
        maximum = _points_possible(rows, at) if at is not None else None
        if maximum is not None and column.possible and number(maximum) != number(column.possible):
            maximums[column.title] = (column.possible, maximum)
        places.append((column.scaled(maximum), at))
    keys, listed = list(people), table.students
    found, lines = match_strictly(list(people.values()), list(listed.values())), list(listed)
    by_line = {lines[row]: keys[key] for key, row in found.items()}
    students = {at: by_line[line] for at, row in enumerate(table.body) if (line := row.same_as or row.line) in by_line}
    conflicts = []

    def cell(place: int, column: Column, at: int | None) -> object:
        existing = rows[place][at] if at is not None else ""
        score = column.cell(students[place]) if place in students else ""
        if not isinstance(score, str) and _would_lose(existing, score):
            is_kept = keep_higher or is_excused(existing)
            conflicts.append(
                GradeConflict(column.title, people[students[place]].name, existing.strip(), score, is_kept)
            )
            score = "" if is_kept else score
        if score != "":
            return score
        if at is None:
            return column.possible_cell if _is_possible(rows[place][0]) else ""
        # A negative score must not be escaped as a formula.
        return Decimal(existing) if _NUMBER.fullmatch(existing) else existing

    titles = [header[at] if at is not None else column.title for column, at in places]
    filled = [[*(row[at] for at in kept), *(cell(place, *each) for each in places)] for place, row in enumerate(rows)]
    assignments = [_NUMBERED.sub("", name) for name in header if name not in KEPT]
    return Filled(
        csv_text([[*(header[at] for at in kept), *titles], *filled]),
        tuple(key for at, key in enumerate(keys) if at not in found),
        {each.title: "".join(get_close_matches(each.title, assignments, 1)) for each, at in places if at is None},
        maximums,
        conflicts,
    )


def is_excused(cell: str) -> bool:
    """Return whether a cell of a gradebook marks a student as excused."""
    return cell.strip().upper() in (EXCUSED, "EXCUSED")


def people_in(gradebook: str) -> list[Person]:
    """Return the students in an exported gradebook. Raises GradebookError."""
    return list(_read(gradebook)[1].students.values())


def _read(gradebook: str) -> tuple[list[str], RosterTable]:
    """Return the header, with the identity columns as Canvas spells them, and the table."""
    try:
        table = parse_roster(gradebook) if gradebook.strip() else RosterTable((), 0, (), ())
        header = [_SPELLINGS.get(plain(title), title) for title in table.header]
        if "ID" not in header or not ("Student" in header or set(NAMES) <= set(header)):
            raise GradebookError(Parts.not_a_gradebook(", ".join(IDENTITY)))
        # Here, `ID` is always the Canvas user ID, whichever other columns were removed.
        columns = [_COLUMNS.get(title, "") for title in header]
        table = parse_roster(gradebook, header_line=table.header_line, columns=columns)
        table.check()
    except RosterError as error:
        raise GradebookError(Parts.gradebook_unreadable(message_of(error))) from None
    return header, table


def _column(header: Sequence[str], name: str) -> int | None:
    """Return the index of the assignment's column, ignoring the number that Canvas appends to its name."""
    wanted = plain(name)
    for at, title in enumerate(header):
        if wanted in (plain(title), plain(_NUMBERED.sub("", title))):
            return at
    return None


def _points_possible(rows: Sequence[Sequence[str]], at: int) -> float | None:
    """Return the maximum of a column, or None if the gradebook has none."""
    return _parse_points(next((row[at] for row in rows if _is_possible(row[0])), ""))


def _would_lose(existing: str, score: float) -> bool:
    return is_excused(existing) or (_parse_points(existing) or 0) > max(score, 0)


def _parse_points(cell: str) -> float | None:
    """Return the number in a cell, or None if it has none. Canvas writes it in the user's locale."""
    found = _POINTS.fullmatch(cell.strip())
    return float(f"{re.sub(r'[^0-9]', '', found[1])}.{found[2] or 0}") if found else None


def _is_possible(cell: str) -> bool:
    return plain(POSSIBLE) in plain(cell)
