"""CSV files as spreadsheets save them: delimited by commas, semicolons or tabs, depending on the locale."""

from __future__ import annotations

import csv
import io
import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import Final

from raft_core.phrase import Text, Texts

DELIMITERS: Final = (",", ";", "\t")
_SAMPLE_ROWS: Final = 50
"""The number of rows sampled to detect the delimiter."""
_NUMBER: Final = re.compile(
    r"(?P<whole>[+-]?(?:[0-9]*|[1-9][0-9]{0,2}(?P<group>[.,'’\s])[0-9]{3}(?:(?P=group)[0-9]{3})*))"
    r"(?:(?!(?P=group))(?P<mark>[.,])(?P<fraction>[0-9]+))?(?<=[0-9])"
)
_AMBIGUOUS: Final = re.compile(r"[+-]?[1-9][0-9]{0,2}([.,])[0-9]{3}")
"""Matches a number such as 1,000, whose separator may be a decimal mark."""


class TableProblems(Texts):
    """Reasons why a table cannot be read."""

    open_cell = Text('line {line}: a " opens a cell, but there is no closing "')


class TableError(ValueError):
    """A malformed table. The message includes the line number."""


class TooManyRowsError(ValueError):
    """A table has more rows than the caller accepts."""


@dataclass(slots=True, frozen=True)
class Table:
    """A table's non-empty rows, their starting line numbers, and its delimiter."""

    rows: tuple[tuple[str, ...], ...]
    lines: tuple[int, ...]
    delimiter: str


def read_table(text: str, max_rows: int | None = None) -> Table:
    """Parse decoded CSV text (see `raft_core.text.text_of`) without stripping cells.

    Raises TableError, or TooManyRowsError as soon as there are more than `max_rows` non-empty rows.
    """
    first, _, rest = text.partition("\n")
    skipped = 0
    # Excel writes and reads a first line that names the delimiter, such as sep=;
    if first[:4].lower() == "sep=" and first[4:5] in DELIMITERS and not first[5:].strip(" ,;\t"):
        delimiter, text, skipped = first[4], rest, 1
    else:
        delimiter = _delimiter(text)
    rows, lines = [], []
    for line, row in _rows(text, delimiter, skipped + 1):
        if any(cell.strip() for cell in row):
            rows.append(tuple(row))
            lines.append(line)
            if max_rows is not None and len(rows) > max_rows:
                raise TooManyRowsError
    return Table(tuple(rows), tuple(lines), delimiter)


def read_number(cell: str, mark: str = "") -> Decimal | None:
    """Return a number such as 20, 20,5 or 1,000.00, or None. 1.234 is read only if the decimal `mark` is a dot."""
    found, ambiguous = _NUMBER.fullmatch(cell.strip()), _AMBIGUOUS.fullmatch(cell.strip())
    if found is None or (ambiguous and ambiguous[1] != mark):
        return None
    whole = found["whole"].replace(found["group"] or " ", "")
    return Decimal(f"{whole}.{found['fraction']}" if found["fraction"] else whole)


def decimal_mark(cells: Iterable[str]) -> str:
    """Return the decimal mark of the unambiguous numbers among some cells, or "" if they have none or both."""
    numbers = (_NUMBER.fullmatch(cell) for cell in map(str.strip, cells) if not _AMBIGUOUS.fullmatch(cell))
    marks = {found["mark"] for found in numbers if found and found["mark"]}
    return marks.pop() if len(marks) == 1 else ""


def is_markup(text: str) -> bool:
    """Return whether a text is HTML or XML, which some programs save under the name of a workbook."""
    tags = "html|head|meta|title|link|style|script|body|div|table|form|center|font|span|h[1-6]|p|b|br"
    return bool(re.match(rf"\s*<(!|\?xml|({tags})[\s>])", text, re.IGNORECASE))


def for_excel(text: str) -> str:
    """Add a byte order mark to non-ASCII CSV, because Excel needs one to recognize UTF-8."""
    return text if text.isascii() else f"\ufeff{text}"


def _delimiter(text: str) -> str:
    """Detect the delimiter that yields the most rows of equal width. Ties go to the wider rows."""

    def fit(delimiter: str) -> tuple[int, int]:
        widths = _widths(text, delimiter)
        if not widths:
            return 0, 0
        width, count = max(Counter(widths).items(), key=lambda found: (found[1], found[0]))
        return count, width

    return max(DELIMITERS, key=fit)


def _widths(text: str, delimiter: str) -> Sequence[int]:
    """Return the cell counts of the sampled rows, ignoring rows with a single cell."""
    widths = []
    try:
        for row, _ in zip(csv.reader(io.StringIO(text), delimiter=delimiter), range(_SAMPLE_ROWS), strict=False):
            if len(row) > 1:
                widths.append(len(row))
    except csv.Error:
        return []
    return widths


def _rows(text: str, delimiter: str, first_line: int) -> Iterator[tuple[int, list[str]]]:
    """Yield each row with its starting line number. Raises TableError for an unclosed quote."""
    reader = csv.reader(io.StringIO(text), delimiter=delimiter)
    last, line = None, first_line
    try:
        for row in reader:
            yield line, row
            last, line = line, first_line + reader.line_num
    except csv.Error:
        # A cell exceeded the reader's size limit, so an unclosed quote has consumed the rest of the file.
        raise _open_cell(line) from None
    if last is not None and _is_open(text, last - first_line, delimiter):
        raise _open_cell(last)


def _open_cell(line: int) -> TableError:
    return TableError(TableProblems.open_cell(line))


def _is_open(text: str, start: int, delimiter: str) -> bool:
    """Return whether the last row, which begins after `start` lines, has an unclosed quote."""
    last = "\n".join(text.split("\n")[start:])
    try:
        list(csv.reader(io.StringIO(last), delimiter=delimiter, strict=True))
    except csv.Error as error:
        return "unexpected end" in str(error)
    return False
