"""Rosters as text: parsing what an instructor uploads, and formatting a list for reuse."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import astuple, replace
from typing import Final

from app.common.errors import RequestError, message_of
from app.common.texts import Errors, Legal
from app.common.wire.course.roster import TableChoices
from app.teaching.grading.formats.tables import csv_text
from app.teaching.roster.names import printable
from app.teaching.roster.texts import RosterErrors
from app.teaching.roster_files.parser import RosterError, RosterTable, RosterTexts, parse_roster
from app.teaching.roster_files.people import Person, plain
from app.teaching.spreadsheets import TooManyRowsError

MAX_ENTRIES: Final = 5_000
MAX_MB: Final = 3
MAX_ROWS: Final = 4 * MAX_ENTRIES
"""Parsing stops here. A table may have several rows per student, as the index of a lecture archive does."""
MAX_CELL_LENGTH: Final = 190
"""A name followed by an identifier must fit into the 400 characters of a request to enrol."""


def parse_upload(text: str, choices: TableChoices | None = None) -> RosterTable:
    """Parse a CSV file or rows copied from a spreadsheet. Raises RequestError if it is no table, or too large."""
    if not text.strip():
        return RosterTable((), 0, (), ())
    if len(text.encode(errors="replace")) > MAX_MB * 1_000_000:
        raise _invalid(RosterErrors.too_large(MAX_MB), Legal.class_list())
    # Invisible characters go first, so that they cannot hide a repeated identifier.
    visible = text.translate({ord(each): None for each in set(text) if not (each.isspace() or printable(each))})
    options = choices.model_dump(include=set(TableChoices.model_fields)) if choices is not None else {}
    try:
        table = parse_roster(visible, MAX_ROWS, **options)
    except RosterError as error:
        raise _invalid(Errors.not_a_class_list(message_of(error)), Legal.class_list()) from None
    except TooManyRowsError:
        raise _too_long(Errors.table_too_long(f"{MAX_ROWS:,}")) from None
    students = table.students.values()
    if len(students) > MAX_ENTRIES:
        raise _too_long(Errors.list_too_long(f"{MAX_ENTRIES:,}"))
    for cell in (cell for person in students for cell in astuple(person)):
        if len(cell) > MAX_CELL_LENGTH:
            raise _invalid(Errors.list_cell_too_long(cell[:30]), Legal.printable(MAX_CELL_LENGTH))
    return table


def checked_students(table: RosterTable) -> list[Person]:
    """Return a table's students. Raises RequestError if its columns are unclear, or a row has a problem."""
    try:
        table.check()
    except RosterError as error:
        raise _invalid(RosterErrors.refused(message_of(error)), Legal.class_list()) from None
    return list(table.students.values())


def empty_list_error() -> RequestError:
    """Return the error for an empty file, which is what a failed export leaves."""
    return _invalid(Errors.not_a_class_list(RosterTexts.empty()), Legal.class_list())


def refuse_row(line: int, reason: str) -> RequestError:
    """Return the error for a row that cannot be accepted."""
    return _invalid(RosterErrors.refused(RosterTexts.in_line(line=line, reason=reason)), Legal.class_list())


def read_upload(text: str, choices: TableChoices | None = None) -> list[Person]:
    """Return the students of a lecture or homework. Raises RequestError."""
    return number_namesakes(checked_students(parse_upload(text, choices)))


def number_namesakes(people: Iterable[Person]) -> list[Person]:
    """Append a number to the names of namesakes without identifiers, which a lecture could not tell apart."""
    people = list(people)
    counts, seen = Counter(plain(each.name) for each in people if not each.has_identifier), Counter[str]()
    for at, person in enumerate(people):
        if not person.has_identifier and counts[name := plain(person.name)] > 1:
            seen[name] += 1
            people[at] = replace(person, name=f"{person.name} ({seen[name]})")
    return people


def as_table(students: Sequence[Person]) -> str:
    """Format a roster as CSV that `read_upload` accepts."""
    rows = [astuple(person) for person in students]
    return csv_text([("name", "id", "login", "email", "canvas id"), *rows]) if rows else ""


def _too_long(says: str) -> RequestError:
    return _invalid(says, Legal.most_students(f"{MAX_ENTRIES:,}"))


def _invalid(message: str, legal: str) -> RequestError:
    return RequestError("bad_list", message, where="text", legal=legal, status=422)
