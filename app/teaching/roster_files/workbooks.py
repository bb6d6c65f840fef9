"""Reads the sheets of a workbook as Excel shows them."""

from __future__ import annotations

import io
import re
import warnings
from contextlib import closing
from dataclasses import dataclass, field
from datetime import datetime
from typing import TYPE_CHECKING, Final

from app.common.archives import ArchiveTooLargeError, Excess, read_archive, write_archive
from raft_core.phrase import Text, Texts

if TYPE_CHECKING:
    from openpyxl.cell.cell import Cell, MergedCell
    from openpyxl.worksheet._read_only import ReadOnlyWorksheet

MAX_UNPACKED_MIB: Final = 16
MAX_ROWS: Final = 2**20
"""The number of rows that a sheet has in Excel."""
MAX_CELLS: Final = 1_000_000
MAX_TEXT_LENGTH: Final = 4 * 1024 * 1024
"""Many cells can refer to one long string, so a small workbook can hold a huge table."""
MAX_FORMAT_LENGTH: Final = 60
_FORMAT_PART: Final = re.compile(r'"[^"]*"|\\.|_.|General|.')
_ESCAPE: Final = re.compile(r"_x(00[0-9A-Fa-f]{2})_")
"""Matches a control character as a workbook stores it."""
_STRICT_NAMESPACE: Final = re.compile(rb"http://purl\.oclc\.org/ooxml/(spreadsheetml|officeDocument|drawingml)/")


class SheetNotes(Texts):
    """Differences between a sheet and the table that is read from it."""

    hidden_rows = Text("{count:hidden row is|hidden rows are} left out of “{sheet}”, starting with row {row}")
    hidden_columns = Text("“{sheet}” has hidden columns, which are read too")
    no_result = Text(
        "{count:formula has|formulas have} no stored result in “{sheet}”, starting with {cell}; open the workbook in "
        "Excel and save it again"
    )


@dataclass(slots=True)
class WorkbookSheet:
    """The cells of a sheet as text. Empty and hidden rows stay as empty rows, so that line numbers are Excel's."""

    rows: list[list[str]] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)


def check_size(*, rows: int = 0, cells: int = 0, length: int = 0) -> None:
    """Raise ArchiveTooLargeError if a table has too many rows, cells or characters."""
    if rows > MAX_ROWS:
        raise ArchiveTooLargeError(Excess.rows(f"{MAX_ROWS:,}"))
    if cells > MAX_CELLS:
        raise ArchiveTooLargeError(Excess.cells(f"{MAX_CELLS:,}"))
    if length > MAX_TEXT_LENGTH:
        raise ArchiveTooLargeError(Excess.characters(f"{MAX_TEXT_LENGTH:,}"))


def read_workbook(content: bytes) -> dict[str, WorkbookSheet]:
    """Return the visible sheets by title. Raises ArchiveTooLargeError, or any error of openpyxl."""
    from openpyxl import load_workbook

    parts = read_archive(content, MAX_UNPACKED_MIB * 1024 * 1024, 1_000)
    bounded = write_archive({name: _as_transitional(part) for name, part in parts.items()})
    sheets, cells, length = {}, 0, 0
    # openpyxl warns of styles and extensions that it ignores.
    with (
        warnings.catch_warnings(action="ignore"),
        closing(load_workbook(io.BytesIO(bounded), read_only=True, data_only=True)) as workbook,
    ):
        for sheet in (each for each in workbook.worksheets if each.sheet_state == "visible"):
            # Some programs declare a wrong size.
            sheet.reset_dimensions()
            rows: list[list[str]] = []
            for number, row in enumerate(sheet.iter_rows()):
                # LibreOffice may format a sheet's very last row, so empty rows count only if text follows them.
                if row and any(texts := [_text_of_cell(cell) for cell in row]):
                    cells, length = cells + number + 1 - len(rows), length + sum(map(len, texts))
                    rows += [*([] for _ in range(len(rows), number)), texts]
                cells += len(row)
                check_size(rows=number + 1, cells=cells, length=length)
            sheets[sheet.title] = _visible_part(sheet, rows)
    return sheets


def _as_transitional(content: bytes) -> bytes:
    """Give a part of a Strict Open XML workbook the usual namespaces, which are the only ones that openpyxl knows."""
    return _STRICT_NAMESPACE.sub(rb"http://schemas.openxmlformats.org/\1/2006/", content)


def _visible_part(sheet: ReadOnlyWorksheet, rows: list[list[str]]) -> WorkbookSheet:
    """Empty the hidden rows. This reads the sheet's XML, because openpyxl's streaming reader omits what is hidden."""
    from defusedxml.ElementTree import iterparse  # type: ignore[import-untyped]

    line, hidden, formulas, has_hidden_columns = 0, [], [], False
    with sheet._get_source() as source:  # type: ignore[attr-defined]
        for _, element in iterparse(source):
            is_hidden = element.get("hidden") in ("1", "true")
            has_hidden_columns |= is_hidden and element.tag.endswith("}col")
            if element.tag.endswith("}row"):
                line = int(float(element.get("r", line + 1)))
                if is_hidden and line <= len(rows) and any(rows[line - 1]):
                    rows[line - 1] = []
                    hidden.append(line)
                else:
                    # A result of the type `str` may be empty.
                    computed = (cell for cell in element if cell.find("{*}f") is not None and cell.get("t") != "str")
                    formulas += [cell.get("r", str(line)) for cell in computed if not cell.findtext("{*}v")]
                element.clear()
    notes: list[str] = [SheetNotes.hidden_columns(sheet.title)] if has_hidden_columns else []
    if hidden:
        notes.append(SheetNotes.hidden_rows(count=len(hidden), sheet=sheet.title, row=hidden[0]))
    if formulas:
        notes.append(SheetNotes.no_result(count=len(formulas), sheet=sheet.title, cell=formulas[0]))
    return WorkbookSheet(rows, notes)


def _text_of_cell(cell: Cell | MergedCell) -> str:
    match value := cell.value:
        case None:
            return ""
        case bool():
            return str(value).upper()
        case int() | float() if value % 1 == 0:
            return _format_integer(int(value), cell.number_format)
        case datetime():
            return str(value).removesuffix(" 00:00:00")
    return _ESCAPE.sub(lambda found: chr(int(found[1], 16)), str(value)).replace("\r", "")


def _format_integer(number: int, number_format: str) -> str:
    """Apply a format for IDs, such as `"S"000000` or `00-000`. Decimals and exponents would spoil an ID."""
    if number < 0 or len(number_format) > MAX_FORMAT_LENGTH:
        return str(number)
    parts = _FORMAT_PART.findall(number_format.partition(";")[0])
    places = [at for at, part in enumerate(parts) if part in ("0", "#", "General")]
    if not places or not set(parts).isdisjoint(".,%E[*?"):
        return str(number)
    shown = ["" if part[0] == "_" else part.strip('"').removeprefix("\\") for part in parts]
    digits = str(number)
    for at in reversed(places):
        digits, taken = ("", digits) if at == places[0] else (digits[:-1], digits[-1:])
        shown[at] = taken or ("0" if parts[at] == "0" else "")
    return "".join(shown)
