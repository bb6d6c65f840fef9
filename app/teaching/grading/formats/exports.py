"""Exports grades in a single-file format, with warnings about anything that is omitted."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from app.common.texts import Parts
from app.teaching.grading.formats import canvas, moodle
from app.teaching.grading.formats.columns import Column, column_of, spreadsheet
from app.teaching.grading.formats.document import grades_document
from app.teaching.grading.formats.export_texts import ExportError, ExportNotes, ExportTexts, quoted
from app.teaching.grading.formats.platform_gradebook import (
    ImportColumn,
    ImportRow,
    PlatformGradebook,
    merge_rows,
    rows_without_gradebook,
    without_shared_identifiers,
)
from app.teaching.grading.formats.tables import items_csv, table_text, totals_csv
from app.teaching.grading.formats.telling import number, revision_notes
from app.teaching.grading.formats.xapi import statements
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book
from app.teaching.grading.texts import Grades
from app.teaching.roster_files.people import Person, called, plain

PLATFORMS: Final = {"canvas-csv": canvas.NAME, "moodle-csv": moodle.NAME}
"""The learning platform of each format that has one. Such a file covers a single lesson."""


@dataclass(slots=True, frozen=True)
class Export:
    """The exported text, with warnings for the instructor."""

    text: str
    notes: tuple[str, ...] = ()


@dataclass(slots=True, frozen=True)
class Destination:
    """What is known about a learning platform: its exported `gradebook`, and a lesson's `title` and `maximum` there.

    With `keep_higher`, no grade there is lowered, which requires the gradebook.
    """

    gradebook: str | None = None
    title: str | None = None
    maximum: float | None = None
    keep_higher: bool = True


def export(form: str, book: Book, naming: Naming, destination: Destination) -> Export:
    """Export the grades of all students as one text. Raises ExportError."""
    if form not in PLATFORMS:
        write: dict[str, Callable[[Book, Naming], str]] = {
            "table": table_text,
            "json": lambda *grades: json.dumps(grades_document(*grades), indent=1, ensure_ascii=False) + "\n",
            "csv": items_csv,
            "totals-csv": totals_csv,
            "xapi": statements,
        }
        return Export(write[form](book, naming))
    if len({sheet.assignment.lesson for sheet in book.sheets}) > 1:
        raise ExportError(Parts.one_lesson_only(form))
    if book.sheets and all(sheet.is_unmarked for sheet in book.sheets):
        raise ExportError(ExportTexts.nothing_marked())
    # A name in the traces may be an ID or a login, but only a gradebook can confirm that.
    unlisted = called if destination.gradebook is not None else Person
    people = {sheet.student: naming.roster.get(sheet.student) or unlisted(sheet.student) for sheet in book.sheets}
    column = replace(column_of(book, destination.title), maximum=destination.maximum)
    exported = export_columns(form, people, [column], destination)
    return Export(exported.text, (*exported.notes, *revision_notes(book)))


def export_columns(
    form: str, people: Mapping[str, Person], columns: Sequence[Column], destination: Destination
) -> Export:
    """Export several assignments as `csv`, `canvas-csv` or `moodle-csv`. Raises ExportError."""
    notes: list[str] = []
    if form not in PLATFORMS:
        return Export(spreadsheet(people, [_scaled(each, notes) for each in columns]), tuple(notes))
    platform = PLATFORMS[form]
    gradebook = _read(form, destination.gradebook) if destination.gradebook is not None else None
    if gradebook is None and destination.keep_higher:
        raise ExportError(ExportTexts.no_gradebook(platform), "gradebook")
    places = _find_places(platform, gradebook, columns, notes)
    rows, first_notes = _find_rows(platform, gradebook, people, places, keep_higher=destination.keep_higher)
    text = canvas.write(rows, places) if platform == canvas.NAME else moodle.write(rows, places, gradebook, notes)
    return Export(text, (*first_notes, *notes))


def people_in(form: str, gradebook: str) -> list[Person]:
    """Return the students in a platform's gradebook. Raises ExportError."""
    return list(_read(form, gradebook).students.values())


def _read(form: str, gradebook: str) -> PlatformGradebook:
    return canvas.read(gradebook) if PLATFORMS[form] == canvas.NAME else moodle.read(gradebook)


def _find_places(
    platform: str, gradebook: PlatformGradebook | None, columns: Sequence[Column], notes: list[str]
) -> list[ImportColumn]:
    """Return the platform's column for each assignment that has scores, which are scaled to it."""
    places = []
    for each in columns:
        # Moodle can't import an excuse.
        column = each if platform == canvas.NAME else replace(each, excused=())
        if not column.students:
            notes.append(ExportNotes.empty_left_out(column.title))
        elif gradebook is None:
            is_too_large = platform == moodle.NAME and number(column.possible or 0) > moodle.MAX_POINTS
            places.append(
                ImportColumn(replace(column, maximum=column.maximum or (moodle.MAX_POINTS if is_too_large else None)))
            )
        elif platform == canvas.NAME:
            places.append(canvas.place(gradebook, column, notes))
        else:
            places.append(moodle.place(gradebook, column))
    if not places:
        raise ExportError(ExportTexts.no_scores())
    titles = Counter(plain(each.column.title) for each in places)
    if shared := [each.column.title for each in places if titles[plain(each.column.title)] > 1]:
        raise ExportError(ExportTexts.same_column(shared[0]), "column")
    if unscaled := [each.column.title for each in places if each.at is not None and not each.column.maximum]:
        raise ExportError(ExportTexts.no_maximum(titles=quoted(unscaled), platform=platform), "maximum")
    return [replace(each, column=_scaled(each.column, notes)) for each in places]


def _find_rows(
    platform: str,
    gradebook: PlatformGradebook | None,
    people: Mapping[str, Person],
    places: Sequence[ImportColumn],
    *,
    keep_higher: bool,
) -> tuple[list[ImportRow], list[str]]:
    """Return the rows that the platform can identify, and warnings about the scores that aren't in them."""
    shown, notes = Naming(with_names=True, roster=people).shown, list[str]()
    identifiable = canvas.identifiable if platform == canvas.NAME else moodle.identifiable
    if gradebook is not None:
        rows, notes, missing = merge_rows(platform, gradebook, people, places, keep_higher=keep_higher)
        if missing:
            says = Grades.not_in_gradebook if len(missing) == 1 else Grades.several_not_in_gradebook
            notes.append(says("; ".join(map(shown, missing))))
            if len(missing) == len({student for each in places for student in each.column.students}):
                raise ExportError(notes[-1], "identifiers")
        scored = {row.student: row.person for row in rows}
        known = identifiable(scored)
        rows = [row for row in rows if row.student in known]
    else:
        students = {student for each in places for student in each.column.students}
        scored = {key: person for key, person in without_shared_identifiers(people).items() if key in students}
        if not (known := identifiable(scored)):
            raise ExportError(ExportTexts.no_identifiers(platform), "identifiers")
        rows = rows_without_gradebook(platform, known, [each.column for each in places])
    if unknown := [shown(student) for student in scored if student not in known]:
        notes.append(ExportNotes.unidentified(platform=platform, names="; ".join(unknown)))
    return rows, notes


def _scaled(column: Column, notes: list[str]) -> Column:
    scaled = column.scaled()
    if scaled is not column:
        possible, maximum = str(column.possible_cell), str(scaled.possible_cell)
        notes.append(ExportNotes.scaled(title=column.title, possible=possible, maximum=maximum))
    return scaled
