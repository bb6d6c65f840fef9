"""Exports grades in a single-file format, with warnings about anything that is omitted."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from app.common.texts import Parts
from app.teaching.grading.formats.canvas import (
    Filled,
    GradeConflict,
    ambiguous_students,
    canvas_csv,
    canvas_table,
    fill_columns,
    fill_in,
    is_excused,
)
from app.teaching.grading.formats.columns import Column, spreadsheet
from app.teaching.grading.formats.document import grades_document
from app.teaching.grading.formats.moodle import (
    MOODLE_MAX_POINTS,
    exceeds_moodle,
    is_in_moodle,
    moodle_csv,
    moodle_table,
)
from app.teaching.grading.formats.tables import items_csv, table_text, totals_csv
from app.teaching.grading.formats.telling import number, revision_notes
from app.teaching.grading.formats.xapi import statements
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import Person
from raft_core.phrase import Text

SINGLE_LESSON_FORMATS: Final = ("canvas-csv", "moodle-csv")


class ExportError(ValueError):
    """The grades cannot be exported in the requested format."""


@dataclass(slots=True, frozen=True)
class Export:
    """The exported text, with warnings for the instructor."""

    text: str
    notes: tuple[str, ...] = ()


def export(form: str, book: Book, naming: Naming, title: str | None = None, gradebook: str | None = None) -> Export:
    """Export the grades of all students as one text.

    `title` is the assignment's name on the platform, and `gradebook` a Canvas export to fill in. Raises ExportError and
    GradebookError.
    """
    if form in SINGLE_LESSON_FORMATS and len({sheet.assignment.lesson for sheet in book.sheets}) > 1:
        raise ExportError(Parts.one_lesson_only(form))
    # Warnings use real names, even if the grades use pseudonyms.
    known = replace(naming, with_names=True)
    if gradebook is not None:
        filled = fill_in(gradebook, book, known, title)
        return Export(filled.text, (*_filled_notes(filled, filled.missing), *revision_notes(book)))
    people = {sheet.student: known.person(sheet.student) for sheet in book.sheets}
    notes = _platform_notes(form, people, known)
    if form == "moodle-csv" and exceeds_moodle(book.possible):
        notes.append(Grades.moodle_maximum(possible=str(number(book.possible)), points=MOODLE_MAX_POINTS))
    notes += revision_notes(book) if form in SINGLE_LESSON_FORMATS else []
    write: dict[str, Callable[[], str]] = {
        "table": lambda: table_text(book, naming),
        "json": lambda: json.dumps(grades_document(book, naming), indent=1, ensure_ascii=False) + "\n",
        "canvas-csv": lambda: canvas_csv(book, naming, title),
        "moodle-csv": lambda: moodle_csv(book, naming, title),
        "csv": lambda: items_csv(book, naming),
        "totals-csv": lambda: totals_csv(book, naming),
        "xapi": lambda: statements(book, naming),
    }
    return Export(write[form](), tuple(notes))


def export_columns(
    form: str,
    people: Mapping[str, Person],
    columns: Sequence[Column],
    gradebook: str | None = None,
    *,
    keep_higher: bool = False,
) -> Export:
    """Export several assignments as `csv`, `canvas-csv` or `moodle-csv`. Raises ExportError and GradebookError."""
    naming = Naming(with_names=True, roster=people)
    if form == "canvas-csv" and gradebook is not None:
        filled = fill_columns(gradebook, people, columns, keep_higher=keep_higher)
        return Export(filled.text, tuple(_filled_notes(filled, map(naming.shown, filled.missing))))
    notes = _platform_notes(form, people, naming)
    write = {"csv": spreadsheet, "canvas-csv": canvas_table, "moodle-csv": moodle_table}[form]
    return Export(write(people, columns), tuple(notes))


def _filled_notes(filled: Filled, missing: Iterable[str]) -> list[str]:
    notes, names = _conflict_notes(filled.conflicts), list(missing)
    if names:
        notes.append(
            (Grades.not_in_gradebook if len(names) == 1 else Grades.several_not_in_gradebook)("; ".join(names))
        )
    for title, nearest in filled.new_columns.items():
        note = Grades.new_column(repr(title))
        notes.append(Grades.both(first=note, second=Grades.did_you_mean(repr(nearest))) if nearest else note)
    for title, (possible, maximum) in filled.maximums.items():
        says = Grades.scaled_to_canvas if maximum else Grades.no_points_in_canvas
        notes.append(says(title=title, possible=str(number(possible)), maximum=str(number(maximum))))
    return notes


def _conflict_notes(conflicts: Iterable[GradeConflict]) -> list[str]:
    """Return one warning for each column's excused students, and one for its higher grades."""
    groups: dict[tuple[str, Text], list[str]] = {}
    for each in conflicts:
        if is_excused(each.existing):
            says, entry = Grades.excused_in_canvas, each.name
        else:
            says = Grades.higher_kept if each.is_kept else Grades.higher_replaced
            entry = f"{each.name} ({each.existing} → {each.score})"
        groups.setdefault((each.title, says), []).append(entry)
    return [says(title=title, names="; ".join(entries)) for (title, says), entries in groups.items()]


def _platform_notes(form: str, people: Mapping[str, Person], naming: Naming) -> list[str]:
    """Return warnings about the students whom a platform cannot find. Raises ExportError."""
    if form == "canvas-csv":
        return [Grades.namesake(naming.shown(student)) for student in ambiguous_students(people)]
    if form != "moodle-csv":
        return []
    unknown = [student for student, person in people.items() if not is_in_moodle(person)]
    if people and len(unknown) == len(people):
        raise ExportError(Parts.unknown_to_moodle())
    notes: list[str] = [Grades.not_in_moodle(naming.shown(student)) for student in unknown]
    return notes + _identifier_notes({naming.shown(key): each for key, each in people.items() if key not in unknown})


def _identifier_notes(people: Mapping[str, Person]) -> list[str]:
    """Return a warning for each of Moodle's identifier columns that is only partly filled."""
    fields = {"Username": "login", "ID number": "id", "Email address": "email"}
    lacking = {
        column: [name for name, person in people.items() if not getattr(person, field)]
        for column, field in fields.items()
    }
    complete = next((column for column, names in lacking.items() if not names), None)
    advice = Grades.map_by(complete) if complete is not None else Grades.no_complete_identifier()
    return [
        Grades.both(first=Grades.lacks_identifier(column=column, names=", ".join(names)), second=advice)
        for column, names in lacking.items()
        if 0 < len(names) < len(people)
    ]
