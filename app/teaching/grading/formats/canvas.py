"""Canvas's gradebook: how it names columns and students, and the CSV file that it imports."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from difflib import get_close_matches
from typing import Final

from app.common.texts import Parts
from app.teaching.grading.formats.columns import EXCUSED, Column
from app.teaching.grading.formats.export_texts import ExportError, ExportTexts, quoted
from app.teaching.grading.formats.platform_gradebook import (
    NOT_ASSIGNED,
    ImportColumn,
    ImportRow,
    PlatformGradebook,
    read_gradebook,
)
from app.teaching.grading.formats.tables import csv_text
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.columns import Column as RosterColumn
from app.teaching.roster_files.people import Person, plain

NAME: Final = "Canvas"
IDENTITY: Final = ("Student", "ID", "SIS User ID", "SIS Login ID", "Section")
"""The first columns of every file. The importer requires this order, and only some accounts accept split names."""
POSSIBLE: Final = "Points Possible"
_NUMBERED: Final = re.compile(r"\s*[(\uff08](\d+)[)\uff09]$")
"""Matches the ID after an assignment's name. The importer finds the assignment by that alone."""
_MARKS: Final = {"": "", "-": "", "EX": EXCUSED, "EXCUSED": EXCUSED, "N/A": NOT_ASSIGNED}
_COLUMNS: Final[Mapping[str, RosterColumn]] = {
    "student": "name",
    "lastname": "last",
    "firstname": "first",
    "id": "canvas_id",
    "sis user id": "id",
    "sis login id": "login",
}


def read(text: str) -> PlatformGradebook:
    """Parse an exported gradebook. Raises ExportError."""
    table = read_gradebook(text)
    # Here, `ID` is always the Canvas user ID, whichever other columns were removed.
    columns = [_COLUMNS.get(plain(title), "") for title in table.header]
    if "canvas_id" not in columns or not ("name" in columns or {"last", "first"} <= {*columns}):
        raise ExportError(Parts.not_a_gradebook(", ".join(IDENTITY)))
    return PlatformGradebook(read_gradebook(text, columns, table.header_line), _MARKS)


def place(gradebook: PlatformGradebook, column: Column, notes: list[str]) -> ImportColumn:
    """Find a column in the gradebook, with its maximum if that is known, or else add it. Raises ExportError."""
    header = [_NUMBERED.sub(r" (\1)", title) for title in gradebook.table.header]
    names = {at: (title, _NUMBERED.sub("", title)) for at, title in enumerate(header)}
    at = gradebook.find_column(column.title, names)
    if at is None:
        number = _NUMBERED.search(column.title)
        if number and (others := [title for title in header if title.endswith(f"({number[1]})")]):
            raise ExportError(ExportTexts.several_columns(title=column.title, columns=quoted(others)), "column")
        note = Grades.new_column(repr(column.title))
        nearest = get_close_matches(column.title, [name for title, name in names.values() if name != title], 1)
        notes.append(Grades.both(first=note, second=Grades.did_you_mean(repr(nearest[0]))) if nearest else note)
        return ImportColumn(column)
    rows = (row.cells for row in gradebook.table.body)
    possible = next((cells[at] for cells in rows if plain(POSSIBLE) in map(plain, cells)), "")
    if gradebook.table.columns[at] or "read only" in plain(possible):
        raise ExportError(ExportTexts.not_an_assignment(header[at]), "column")
    maximum = max(float(gradebook.number(possible) or 0), 0) or column.maximum
    return ImportColumn(replace(column, title=header[at], maximum=maximum), at)


def identifiable(people: Mapping[str, Person]) -> dict[str, Person]:
    """Return the students who have an identifier. Canvas gives any other row to the first student with its name."""
    return {student: person for student, person in people.items() if person.has_identifier}


def write(rows: Sequence[ImportRow], places: Sequence[ImportColumn]) -> str:
    """Return the file to import."""
    return csv_text(
        [
            (*IDENTITY, *(each.column.title for each in places)),
            (f"    {POSSIBLE}", "", "", "", "", *(each.column.possible_cell for each in places)),
            *((*_identity(row), *row.cells) for row in rows),
        ]
    )


def _identity(row: ImportRow) -> tuple[str, ...]:
    """Return a row's first cells.

    If Canvas doesn't know the identifiers, it takes the first student with the name. So a name that isn't from its
    gradebook gets an identifier appended, and Canvas asks who is meant instead.
    """
    person = row.person
    login = person.login or person.email
    name = person.name if row.line else f"{person.name} ({person.id or login or person.canvas_id})"
    return name, person.canvas_id, person.id, login, ""
