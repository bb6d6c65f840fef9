"""Turns the file of a roster or gradebook into text: an Excel workbook, CSV or an HTML table."""

from __future__ import annotations

import codecs
import csv
import io
import re
import unicodedata
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import combinations, islice
from typing import Final

from app.common.archives import ArchiveTooLargeError, Excess
from app.common.errors import message_of
from app.teaching.roster_files.columns import NAME_COLUMNS, columns_by_title
from app.teaching.roster_files.html_tables import read_html_tables
from app.teaching.roster_files.parser import MAX_TITLE_ROWS, RosterError, RosterTexts, parse_roster
from app.teaching.roster_files.workbooks import WorkbookSheet, read_workbook
from app.teaching.spreadsheets import TooManyRowsError, is_markup
from raft_core.phrase import Text, Texts
from raft_core.text import TextError, text_of

MAX_ROWS_WITH_NOTES: Final = 20_000
ENCODINGS: Final = (
    *("cp1252", "cp1250", "cp1254", "cp1257", "cp1258", "mac-roman", "cp850"),
    *("gb18030", "cp950", "big5hkscs", "cp932", "euc-jp", "cp949"),
    *("cp1251", "koi8-r", "cp866", "cp1253", "cp1255", "cp1256", "cp874"),
)
"""The encodings in which spreadsheets save CSV that is not Unicode. Nothing in such a file says which it has."""
_CELL: Final = r'[^<>,;\t\r\n"]+'
_CONTROL: Final = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\ue000-\uf8ff]")


class TableFileErrors(Texts):
    """Reasons why the file of a table cannot be read."""

    not_a_table = Text("this isn't a text file or an Excel workbook, or it has a password; save it as .xlsx or as CSV")
    too_large = Text("the workbook is too large: {excess}; copy the list into a new one, or save it as CSV")
    other_columns = Text("the sheets “{first}” and “{other}” have different columns, so they cannot be read together")
    mixed_encodings = Text("only part of the file is UTF-8; save it again as CSV UTF-8")
    not_unicode = Text("the file isn't UTF-8, so names could be misspelled; save it as .xlsx or as CSV UTF-8")


class TableFileError(ValueError):
    """A file cannot be read as a table."""


class UnknownEncodingError(TableFileError):
    """A text file is not Unicode, and no encoding that fits it was given.

    `readings` has a few of its names as each possible encoding would spell them.
    """

    def __init__(self, says: str, readings: Mapping[str, str] | None = None) -> None:
        super().__init__(says)
        self.readings = readings or {}


@dataclass(slots=True, frozen=True)
class TableFile:
    """A table as text. `sheet_notes` say where it differs from the workbook.

    If a workbook has several sheets with content, `sheets` says which of them were read, and `sheet` is the first.
    A file that is not Unicode has the `encoding` that was given, and the `readings` of `UnknownEncodingError`.
    """

    text: str
    sheet: str = ""
    encoding: str = ""
    readings: dict[str, str] = field(default_factory=dict)
    sheets: dict[str, bool] = field(default_factory=dict)
    sheet_notes: tuple[str, ...] = ()


def read_table_file(content: bytes, encoding: str = "", sheets: Collection[str] = ()) -> TableFile:
    """Return a file's table. `encoding` applies only to text that is not Unicode, and `sheets` replace the default.

    Raises TableFileError.
    """
    table = TableFile("") if (is_workbook := content.startswith(b"PK\x03\x04")) else _decode(content, encoding)
    if not is_workbook and not is_markup(table.text):
        return table
    try:
        found = read_workbook(content) if is_workbook else read_html_tables(table.text)
    except ArchiveTooLargeError as error:
        raise TableFileError(TableFileErrors.too_large(message_of(error))) from None
    except Exception:  # noqa: BLE001 - openpyxl raises all kinds of errors for a damaged file
        raise TableFileError(TableFileErrors.not_a_table()) from None
    found = {title: sheet for title, sheet in found.items() if sheet.notes or any(map(any, sheet.rows))}
    if not found and not is_workbook:
        raise TableFileError(RosterTexts.markup())
    if not is_workbook and not sheets:
        sheets = [max(found, key=lambda title: _rank_html_table(found[title]))]
    return replace(_choose_sheets(found, sheets), encoding=table.encoding, readings=table.readings) if found else table


def read_with_notes(content: bytes, encoding: str = "") -> tuple[TableFile, list[str]]:
    """Return a file's table, and the notes that it has as a roster. Raises TableFileError."""
    table = read_table_file(content, encoding)
    try:
        return table, [*table.sheet_notes, *parse_roster(table.text, MAX_ROWS_WITH_NOTES).notes]
    except (RosterError, TooManyRowsError):
        return table, list(table.sheet_notes)


# Encodings


def _decode(content: bytes, encoding: str) -> TableFile:
    with suppress(TextError):
        return TableFile(text_of(content))
    if content.startswith(codecs.BOM_UTF8):
        raise TableFileError(TableFileErrors.mixed_encodings())
    readings = _list_readings(content)
    if encoding and (text := _decode_as(content, encoding)):
        return TableFile(text, encoding=encoding, readings=readings)
    if not readings:
        raise TableFileError(TableFileErrors.not_a_table())
    raise UnknownEncodingError(TableFileErrors.not_unicode(), readings)


def _decode_as(content: bytes, encoding: str) -> str:
    """Return the text in an encoding, or "" if the content is no text in it."""
    try:
        text = content.decode(encoding).replace("\r\n", "\n").replace("\r", "\n")
    except UnicodeError:
        return ""
    # Windows-1258 writes Vietnamese tones as separate characters.
    return "" if _CONTROL.search(text) else unicodedata.normalize("NFC", text)


def _list_readings(content: bytes) -> dict[str, str]:
    """Return a few cells in each possible encoding that gives a different text, with those that tell them apart."""
    texts = {encoding: text for encoding in ENCODINGS if (text := _decode_as(content, encoding))}
    spellings: dict[tuple[str, ...], str] = {}
    for encoding, text in texts.items():
        spellings.setdefault(tuple(cell for cell in re.findall(_CELL, text) if not cell.isascii()), encoding)
    # No encoding uses a delimiter's byte within a character, so all have the same cells.
    cells = list(zip(*spellings, strict=False))
    shown = cells[-3:]
    for one, other in combinations(range(len(spellings)), 2):
        if all(cell[one] == cell[other] for cell in shown):
            shown += islice((cell for cell in cells if cell[one] != cell[other]), 1)
    return {name: ", ".join(cell[at][:40] for cell in shown) for at, name in enumerate(spellings.values())}


# Sheets


def _choose_sheets(sheets: Mapping[str, WorkbookSheet], wanted: Collection[str]) -> TableFile:
    """Return the wanted sheets as one table. By default, that is the first with a column of names, or the longest."""
    titles = [title for title in sheets if title in wanted]
    if not titles:
        longest = max(sheets, key=lambda title: sum(map(any, sheets[title].rows)))
        titles = [next((title for title, sheet in sheets.items() if _has_names(sheet.rows)), longest)]
    text = _as_csv(sheets[titles[0]].rows)
    header = _split_header(sheets[titles[0]])[0] if len(titles) > 1 else ""
    for title in titles[1:]:
        own_header, body = _split_header(sheets[title])
        if own_header != header:
            raise TableFileError(TableFileErrors.other_columns(first=titles[0], other=title))
        text += body
    notes = tuple(note for title in titles for note in sheets[title].notes)
    if len(sheets) == 1:
        return TableFile(text, sheet_notes=notes)
    return TableFile(text, titles[0], sheets={title: title in titles for title in sheets}, sheet_notes=notes)


def _rank_html_table(sheet: WorkbookSheet) -> int:
    """Rank a page's tables by size and titles. A small one may have a title such as "Name" for the course."""
    return sum(bool(cell) for row in sheet.rows for cell in row) * (2 if _has_names(sheet.rows) else 1)


def _split_header(sheet: WorkbookSheet) -> tuple[str, str]:
    """Return a sheet's header, for comparison, and the rows that may be students as CSV."""
    try:
        table = parse_roster(_as_csv(sheet.rows), MAX_ROWS_WITH_NOTES)
    except RosterError as error:
        raise TableFileError(message_of(error)) from None
    except TooManyRowsError:
        raise TableFileError(TableFileErrors.too_large(Excess.rows(f"{MAX_ROWS_WITH_NOTES:,}"))) from None
    rows = table.rows if table.doubt else table.body
    return ",".join(table.header).rstrip(",").casefold(), _as_csv(row.cells for row in rows)


def _as_csv(rows: Iterable[Sequence[str]]) -> str:
    text = io.StringIO()
    csv.writer(text, lineterminator="\n").writerows(rows)
    return text.getvalue()


def _has_names(rows: Sequence[Iterable[str]]) -> bool:
    return any(not NAME_COLUMNS.isdisjoint(columns_by_title(list(row))) for row in rows[:MAX_TITLE_ROWS])
