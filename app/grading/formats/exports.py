"""Exports grades in a single-file format, with warnings about anything that is omitted."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Final

from app.grading.formats.canvas import canvas_csv, fill_in, nameless
from app.grading.formats.document import grades_document
from app.grading.formats.tables import MOODLE_MAX_POINTS, is_in_moodle, items_csv, moodle_csv, moodle_scale, table_text
from app.grading.formats.telling import revision_notes
from app.grading.formats.xapi import statements
from app.grading.naming import Naming
from app.grading.sheet import Book
from app.grading.texts import Grades
from app.texts import Parts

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
        return _filled(gradebook, book, known, title)
    notes = (
        _canvas_notes(book, known)
        if form == "canvas-csv"
        else _moodle_notes(book, known)
        if form == "moodle-csv"
        else []
    )
    notes += revision_notes(book) if form in SINGLE_LESSON_FORMATS else []
    write: dict[str, Callable[[], str]] = {
        "table": lambda: table_text(book, naming),
        "json": lambda: json.dumps(grades_document(book, naming), indent=1, ensure_ascii=False) + "\n",
        "canvas-csv": lambda: canvas_csv(book, naming, title),
        "moodle-csv": lambda: moodle_csv(book, naming, title),
        "csv": lambda: items_csv(book, naming),
        "xapi": lambda: statements(book, naming),
    }
    return Export(write[form](), tuple(notes))


def _filled(gradebook: str, book: Book, naming: Naming, title: str | None) -> Export:
    filled = fill_in(gradebook, book, naming, title)
    notes = [Grades.not_in_gradebook(student) for student in filled.missing]
    if filled.new_column:
        note = Grades.new_column(repr(filled.new_column))
        notes.append(
            Grades.both(first=note, second=Grades.did_you_mean(repr(filled.nearest))) if filled.nearest else note
        )
    return Export(filled.text, (*notes, *revision_notes(book)))


def _canvas_notes(book: Book, naming: Naming) -> list[str]:
    return [Grades.namesake(naming.shown(student)) for student in nameless(book, naming)]


def _moodle_notes(book: Book, naming: Naming) -> list[str]:
    unknown = [sheet.student for sheet in book.sheets if not is_in_moodle(naming.person(sheet.student))]
    if book.sheets and len(unknown) == len(book.sheets):
        raise ExportError(Parts.unknown_to_moodle())
    notes: list[str] = [Grades.not_in_moodle(naming.shown(student)) for student in unknown]
    if moodle_scale(book) != 1:
        notes.append(Grades.moodle_maximum(MOODLE_MAX_POINTS))
    return notes
