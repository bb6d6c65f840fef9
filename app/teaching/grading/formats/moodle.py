"""Moodle's gradebook: how it names columns and students, and the CSV file that it imports."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from app.teaching.grading.formats.columns import Column
from app.teaching.grading.formats.export_texts import ExportError, ExportNotes, ExportTexts, quoted
from app.teaching.grading.formats.platform_gradebook import (
    Cell,
    ImportColumn,
    ImportRow,
    PlatformGradebook,
    read_gradebook,
)
from app.teaching.grading.formats.tables import FORMULA, csv_text
from app.teaching.roster_files.people import Person, plain

NAME: Final = "Moodle"
MAX_POINTS: Final = 100
"""The default maximum of a grade item in Moodle, which refuses a whole file if one grade is above the maximum."""
FEEDBACK: Final = "Feedback comments"
IDENTIFIERS: Final = {"Username": "login", "ID number": "id", "Email address": "email"}
_TITLE: Final = re.compile(r"((?:(?:Assignment|External tool): )?(.+?)) ?\(([^()]+)\)", re.IGNORECASE)
"""Matches a title such as `Assignment: Lab 1 (Real)`: the grade item with and without its type, and what is shown."""
_FEEDBACK_WORDS: Final = frozenset({"feedback", "retroalimentación", "отзыв", "反馈"})
_NOT_POINTS: Final = _FEEDBACK_WORDS | {"percentage", "letter"}
_DOWNLOADED: Final = "last downloaded from this course"
_EARLIEST_DOWNLOAD: Final = 1_000_000_000


def read(text: str) -> PlatformGradebook:
    """Parse an exported gradebook. Raises ExportError."""
    table = read_gradebook(text)
    has_identifier = not {*table.columns}.isdisjoint(IDENTIFIERS.values())
    if not has_identifier or "canvas_id" in table.columns or not any(map(_TITLE.fullmatch, table.header)):
        raise ExportError(ExportTexts.not_from_moodle())
    return PlatformGradebook(table, {"": "", "-": ""})


def place(gradebook: PlatformGradebook, column: Column) -> ImportColumn:
    """Find a column in the gradebook, which doesn't have its maximum. Raises ExportError.

    A missing one isn't added, because the person who imports it could map it to a grade item that we haven't seen.
    """
    titles = {
        at: each
        for at, each in _titles(gradebook).items()
        if plain(each[3]) not in _NOT_POINTS and plain(each[1]) != "course total"
    }
    at = gradebook.find_column(column.title, {at: each.group(0, 1, 2) for at, each in titles.items()})
    if not titles:
        raise ExportError(ExportTexts.no_real_grades(), "gradebook")
    if at is None:
        columns = quoted(each[0] for each in titles.values())
        raise ExportError(ExportTexts.no_grade_item(title=column.title, columns=columns), "column")
    return ImportColumn(replace(column, title=titles[at][0]), at)


def identifiable(people: Mapping[str, Person]) -> dict[str, Person]:
    """Return the students who have the most common kind of identifier."""
    having = ({key: each for key, each in people.items() if getattr(each, kind)} for kind in IDENTIFIERS.values())
    return max(having, key=len)


def write(
    rows: Sequence[ImportRow], places: Sequence[ImportColumn], gradebook: PlatformGradebook | None, notes: list[str]
) -> str:
    """Return the file to import. Raises ExportError.

    It has only the identifiers that every row has, because Moodle gives a row without one to the student above it.
    """
    columns: list[tuple[str, Sequence[Cell]]] = [("Full name", [row.person.name for row in rows])]
    for title, kind in IDENTIFIERS.items():
        if all(values := [getattr(row.person, kind) for row in rows]):
            columns.append((title, values))
    columns += [(each.column.title, [row.cells[index] for row in rows]) for index, each in enumerate(places)]
    for index, each in enumerate(places):
        ours = [each.column.feedback_for(row.student) if index in row.scored else "" for row in rows]
        if not any(ours):
            continue
        if gradebook is None and all(ours):
            columns.append((FEEDBACK if len(places) == 1 else f"{each.column.title} (feedback)", ours))
        elif gradebook is not None and (at := _feedback_column(gradebook, each)) is not None:
            texts = [_with_earlier(text, gradebook.text(row.line, at)) for row, text in zip(rows, ours, strict=True)]
            columns.append((gradebook.table.header[at], texts))
        else:
            notes.append(ExportNotes.feedback_left_out(each.column.title))
    columns += _download_times(gradebook, rows) if gradebook is not None else []
    return csv_text(zip(*((title, *cells) for title, cells in columns), strict=True))


def _download_times(gradebook: PlatformGradebook, rows: Sequence[ImportRow]) -> list[tuple[str, Sequence[Cell]]]:
    """Return the column with which Moodle refuses a file if a grade has changed since. In any language, it is last."""
    header = gradebook.table.header
    at = next((at for at, title in enumerate(header) if plain(title) == _DOWNLOADED), len(header) - 1)
    times = [int(gradebook.number(gradebook.text(row.line, at)) or 0) for row in rows]
    for row, time in zip(rows, times, strict=True):
        if plain(header[at]) == _DOWNLOADED and time < _EARLIEST_DOWNLOAD and (value := gradebook.text(row.line, at)):
            raise ExportError(ExportTexts.unreadable_time(value=value, title=header[at], line=row.line))
    return (
        [(header[at], times)] if min(times, default=0) > _EARLIEST_DOWNLOAD and not gradebook.table.columns[at] else []
    )


def _titles(gradebook: PlatformGradebook) -> dict[int, re.Match[str]]:
    return {at: found for at, title in enumerate(gradebook.table.header) if (found := _TITLE.fullmatch(title))}


def _feedback_column(gradebook: PlatformGradebook, place: ImportColumn) -> int | None:
    titles = _titles(gradebook)
    item = next(each[1] for at, each in titles.items() if at == place.at)
    return next((at for at, each in titles.items() if each[1] == item and plain(each[3]) in _FEEDBACK_WORDS), None)


def _with_earlier(feedback: str, earlier: str) -> str:
    """Return new feedback followed by Moodle's, which a teacher may have written."""
    if earlier.startswith(feedback):
        # A space keeps a spreadsheet from reading the text as a formula, without the apostrophe that Moodle would show.
        return f" {earlier}" if earlier.startswith(FORMULA) else earlier
    return f"{feedback} Earlier feedback: {earlier}" if earlier else feedback
