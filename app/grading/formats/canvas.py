"""Canvas gradebook CSV for one assignment, either generated or filled into an exported gradebook."""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from difflib import get_close_matches
from typing import Final

from app.errors import message_of
from app.grading.formats.tables import csv_text
from app.grading.formats.telling import number
from app.grading.naming import Naming
from app.grading.people import Person, called, match, plain
from app.grading.sheet import Book
from app.spreadsheets import Table, TableError, for_excel, read_table
from app.texts import Parts

IDENTITY: Final = ("Student", "ID", "SIS User ID", "SIS Login ID", "Section")
NAMES: Final = ("LastName", "FirstName")
"""The columns that replace `Student` when the gradebook splits first and last names."""
KEPT: Final = (*IDENTITY, *NAMES, "Integration ID", "Root Account")
POSSIBLE: Final = "Points Possible"
_NUMBERED: Final = re.compile(r"\s*\(\d+\)\s*$")


class GradebookError(ValueError):
    """A gradebook is unreadable or not in Canvas's format."""


@dataclass(slots=True, frozen=True)
class Filled:
    """A filled-in gradebook, and the students who were not found in it.

    If the gradebook has no matching assignment, `new_column` is the one that Canvas will create, and `nearest` is the
    most similar existing name.
    """

    text: str
    missing: tuple[str, ...]
    new_column: str = ""
    nearest: str = ""


def canvas_csv(book: Book, naming: Naming, title: str | None = None) -> str:
    """Return a gradebook CSV for one assignment.

    Canvas matches students without an identifier by name, and would assign all grades for a shared name to the first
    match. Those students are omitted; `nameless` lists them.
    """
    name = title or (book.sheets[0].assignment.title if book.sheets else "Orbital Raft")
    possible = number(book.possible) if book.sheets else ""
    rows: list[Sequence[object]] = [(*IDENTITY, name), (f"    {POSSIBLE}", "", "", "", "", possible)]
    left_out = nameless(book, naming)
    for sheet in book.sheets:
        person = naming.person(sheet.student)
        if sheet.student not in left_out:
            rows.append((person.name, person.canvas_id, person.id, person.login, "", number(sheet.score)))
    return csv_text(rows)


def nameless(book: Book, naming: Naming) -> list[str]:
    """Return the students who have no identifier and share their name with another student."""
    people = {sheet.student: naming.person(sheet.student) for sheet in book.sheets}
    names = Counter(plain(person.name) for person in people.values())
    return [
        student
        for student, person in people.items()
        if names[plain(person.name)] > 1 and not (person.canvas_id or person.id or person.login)
    ]


def fill_in(gradebook: str, book: Book, naming: Naming, title: str | None = None) -> Filled:
    """Fill an assignment's grades into an exported gradebook. Raises GradebookError.

    Only the identity columns and the assignment's column are kept, so importing the file changes nothing else. Students
    without a grade keep their existing value.
    """
    table = _read(gradebook)
    header = [cell.strip() for cell in table.rows[0]]
    rows = [[*row, *[""] * (len(header) - len(row))] for row in table.rows[1:]]
    kept = [at for at, name in enumerate(header) if name in KEPT]
    name = title or (book.sheets[0].assignment.title if book.sheets else "Orbital Raft")
    at = _column(header, name)
    students = {place: person for place, row in enumerate(rows) if (person := _person(header, row)) is not None}
    people = [naming.roster.get(sheet.student) or called(sheet.student) for sheet in book.sheets]
    found = match(people, list(students.values()))
    sheets = {list(students)[row]: book.sheets[sheet] for sheet, row in found.items()}
    filled: list[list[str]] = [[*(header[place] for place in kept), header[at] if at is not None else name]]
    for place, row in enumerate(rows):
        value = row[at] if at is not None else ""
        if place in sheets:
            value = str(number(sheets[place].score))
        elif POSSIBLE in row[0] and at is None and book.sheets:
            value = str(number(book.possible))
        filled.append([*(row[column] for column in kept), value])
    out = io.StringIO()
    csv.writer(out, lineterminator="\n").writerows(filled)
    missing = tuple(naming.shown(sheet.student) for at, sheet in enumerate(book.sheets) if at not in found)
    if at is not None:
        return Filled(for_excel(out.getvalue()), missing)
    assignments = [_NUMBERED.sub("", column) for column in header if column not in KEPT]
    return Filled(for_excel(out.getvalue()), missing, name, next(iter(get_close_matches(name, assignments, 1)), ""))


def people_in(gradebook: str) -> list[Person]:
    """Return the students in an exported gradebook. Raises GradebookError."""
    header, *rows = _read(gradebook).rows
    columns = [cell.strip() for cell in header]
    return [person for row in rows if (person := _person(columns, row)) is not None]


def _read(gradebook: str) -> Table:
    try:
        table = read_table(gradebook.removeprefix("\ufeff"))
    except TableError as error:
        raise GradebookError(Parts.gradebook_unreadable(message_of(error))) from None
    header = [cell.strip() for cell in table.rows[0]] if table.rows else []
    if "ID" not in header or not ("Student" in header or set(NAMES) <= set(header)):
        raise GradebookError(Parts.not_a_gradebook(", ".join(IDENTITY)))
    return table


def _column(header: Sequence[str], name: str) -> int | None:
    """Return the index of the assignment's column, ignoring the number that Canvas appends to its name."""
    wanted = plain(name)
    for at, title in enumerate(header):
        if wanted in (plain(title), plain(_NUMBERED.sub("", title))):
            return at
    return None


def _person(header: Sequence[str], row: Sequence[str]) -> Person | None:
    """Return the student in a row, or None for a metadata row."""
    cells = {column: cell.strip() for column, cell in zip(header, row, strict=False)}
    name = cells.get("Student") or ", ".join(cells[part] for part in NAMES if cells.get(part))
    if not name or POSSIBLE in name:
        return None
    return Person(name, cells.get("SIS User ID", ""), cells.get("SIS Login ID", ""), canvas_id=cells["ID"])
