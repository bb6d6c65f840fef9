"""A gradebook that was exported from Canvas or Moodle, and the rows to import into it.

Both importers overwrite every cell that a file has, and erase the grade for an empty one. So a file has only the rows
that get a score, and their other cells repeat the gradebook.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from decimal import Decimal
from functools import cached_property
from typing import Final

from app.common.errors import message_of
from app.common.texts import Parts
from app.teaching.grading.formats.columns import EXCUSED, Column
from app.teaching.grading.formats.export_texts import ExportError, ExportNotes, ExportTexts, quoted
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.columns import Column as RosterColumn
from app.teaching.roster_files.parser import RosterError, RosterRow, RosterTable, parse_roster
from app.teaching.roster_files.people import Person, identifiers_of, match_strictly, plain
from app.teaching.spreadsheets import decimal_mark, read_number
from raft_core.phrase import Text

NOT_ASSIGNED: Final = "N/A"
"""Canvas's mark for a student who doesn't have the assignment. It drops a grade that is imported there."""
_HIGHER: Final = (ExportNotes.higher_kept, ExportNotes.higher_replaced)

Cell = Decimal | float | str


@dataclass(frozen=True)
class PlatformGradebook:
    """A platform's gradebook. Its students are known by the line of their first row. Methods raise ExportError.

    `marks` maps each text that the platform writes instead of points, in upper case, to its meaning.
    """

    table: RosterTable
    marks: Mapping[str, str]

    def __post_init__(self) -> None:
        with _reading():
            self.table.check()

    @cached_property
    def students(self) -> dict[int, Person]:
        """The rows that have an identifier. Any other is a remark, such as an average."""
        return {line: person for line, person in self.table.students.items() if person.has_identifier}

    def find_column(self, title: str, names: Mapping[int, Sequence[str]]) -> int | None:
        """Return the index of the only column that has `title` among its `names`, or None if none has."""
        found = [at for at, each in names.items() if plain(title) in map(plain, each)]
        if len(found) > 1:
            columns = quoted(self.table.header[at] for at in found)
            raise ExportError(ExportTexts.several_columns(title=title, columns=columns), "column")
        return found[0] if found else None

    def text(self, line: int, at: int) -> str:
        """Return a student's cell. If they have several rows, as for several sections, those must agree."""
        rows = self._rows[line]
        if len({row.cells[at].strip() for row in rows}) > 1:
            name, lines = self.students[line].name, ", ".join(str(row.line) for row in rows)
            raise ExportError(ExportTexts.different_rows(name=name, lines=lines, title=self.table.header[at]))
        return rows[0].cells[at].strip()

    def grade(self, line: int, at: int) -> Decimal | str:
        """Return a student's points, EXCUSED, NOT_ASSIGNED, or "" if they have no grade."""
        text = self.text(line, at)
        grade = self.marks.get(text.upper(), self.number(text))
        if grade is None:
            raise ExportError(ExportTexts.unreadable_grade(value=text, title=self.table.header[at], line=line))
        return grade

    def number(self, text: str) -> Decimal | None:
        """Return the number in a cell, or None if it isn't clearly one."""
        return read_number(text, self._decimal_mark)

    @cached_property
    def _decimal_mark(self) -> str:
        return decimal_mark(cell for row in self.table.body for cell in row.cells)

    @cached_property
    def _rows(self) -> dict[int, list[RosterRow]]:
        rows: dict[int, list[RosterRow]] = {}
        for row in self.table.body:
            rows.setdefault(row.same_as or row.line, []).append(row)
        return rows


@dataclass(slots=True, frozen=True)
class ImportColumn:
    """Scores, under the platform's title and maximum. `at` is their column's index, if the gradebook has it."""

    column: Column
    at: int | None = None


@dataclass(slots=True, frozen=True)
class ImportRow:
    """A row to import, with a cell for each place. `scored` has the indices of the cells that are our scores."""

    student: str
    person: Person
    cells: list[Cell] = field(default_factory=list)
    scored: set[int] = field(default_factory=set)
    line: int = 0


def read_gradebook(text: str, columns: Sequence[RosterColumn] | None = None, line: int | None = None) -> RosterTable:
    """Parse a gradebook, whose header is on `line`. Raises ExportError."""
    with _reading():
        return parse_roster(text, header_line=line, columns=columns) if text.strip() else RosterTable((), 0, (), ())


@contextmanager
def _reading() -> Iterator[None]:
    try:
        yield
    except RosterError as error:
        raise ExportError(Parts.gradebook_unreadable(message_of(error))) from None


def merge_rows(
    platform: str,
    gradebook: PlatformGradebook,
    people: Mapping[str, Person],
    places: Sequence[ImportColumn],
    *,
    keep_higher: bool,
) -> tuple[list[ImportRow], list[str], list[str]]:
    """Return the rows to import, warnings about grades, and the students who weren't found. Raises ExportError."""
    keys, lines = list(people), list(gradebook.students)
    found = match_strictly(list(people.values()), list(gradebook.students.values()))
    scored = {student for place in places for student in place.column.students}
    rows, conflicts = [], dict[tuple[str, Text], list[str]]()
    for line, student in sorted((lines[row], keys[key]) for key, row in found.items() if keys[key] in scored):
        row = ImportRow(student, gradebook.students[line], line=line)
        for index, place in enumerate(places):
            score, existing = place.column.cell(student), "" if place.at is None else gradebook.grade(line, place.at)
            says = _conflict(existing, score, keep_higher=keep_higher)
            if says is not None:
                change = f" ({existing} → {score})" if isinstance(existing, Decimal) else ""
                conflicts.setdefault((place.column.title, says), []).append(people[student].name + change)
            is_written = score != "" and says in (None, ExportNotes.higher_replaced)
            row.cells.append(score if is_written else existing)
            row.scored.update([index] if is_written else [])
        rows.append(row)
    notes: list[str] = [
        says(title=title, names="; ".join(names), **({"platform": platform} if says in _HIGHER else {}))
        for (title, says), names in conflicts.items()
    ]
    missing = [key for at, key in enumerate(keys) if at not in found and key in scored]
    return [row for row in rows if row.scored], notes, missing


def _conflict(existing: Decimal | str, score: float | str, *, keep_higher: bool) -> Text | None:
    """Return the warning for a score that can't simply replace the existing grade. An excuse removes any points."""
    if score in ("", existing):
        return None
    if isinstance(existing, str):
        return {EXCUSED: Grades.excused_in_canvas, NOT_ASSIGNED: ExportNotes.not_assigned}.get(existing)
    if float(existing) <= (0 if isinstance(score, str) else score):
        return None
    return ExportNotes.higher_kept if keep_higher else ExportNotes.higher_replaced


def rows_without_gradebook(platform: str, people: Mapping[str, Person], columns: Sequence[Column]) -> list[ImportRow]:
    """Return a row for each student. Raises ExportError if a cell would be empty."""
    for column in columns:
        if names := [person.name for student, person in people.items() if column.cell(student) == ""]:
            says = ExportTexts.would_erase(title=column.title, names="; ".join(names), platform=platform)
            raise ExportError(says, "gradebook")
    scored = set(range(len(columns)))
    return [
        ImportRow(student, person, [each.cell(student) for each in columns], scored)
        for student, person in people.items()
    ]


def without_shared_identifiers(people: Mapping[str, Person]) -> dict[str, Person]:
    """Return the people without the identifiers that several of them have."""
    counts = Counter((kind, plain(value)) for each in people.values() for kind, value in identifiers_of(each).items())
    return {
        student: replace(
            person, **{kind: "" for kind, value in identifiers_of(person).items() if counts[kind, plain(value)] > 1}
        )
        for student, person in people.items()
    }
