"""Reads the tables of a web page. Some registrars' `.xls` files are really HTML."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from html import unescape
from typing import Final
from urllib.parse import unquote

from app.teaching.roster_files.columns import letters_and_digits
from app.teaching.roster_files.workbooks import WorkbookSheet, check_size

_TAG: Final = re.compile(r"<([/!?]?[\w:-]++)([^<>]*+)>([^<]*)")
"""Matches a tag with its attributes and the text after it. `html.parser` needs quadratic time for unclosed tags."""
_INVISIBLE: Final = re.compile(r"<!--.*?(?:-->|\Z)|<(script|style)\b.*?(?:</\1>|\Z)", re.DOTALL | re.IGNORECASE)
_MAILTO: Final = re.compile(r"""mailto:([^\s"'?]+)""", re.IGNORECASE)
MAX_SPAN: Final = 1_000


@dataclass(slots=True)
class _Table:
    """A table that is being read. A cell is a list of texts, which grows while it is the open `cell`.

    `spans` has the cells that reach down from earlier rows, each with the number of its last row, by column.
    `addresses` has the target of each e-mail link, by the number of its row and its column.
    """

    rows: list[dict[int, list[str]]] = field(default_factory=list)
    cell: list[str] = field(default_factory=list)
    column: int = 0
    spans: dict[int, tuple[list[str], int]] = field(default_factory=dict)
    addresses: dict[tuple[int, int], str] = field(default_factory=dict)

    def add_row(self) -> int:
        """Start a row with the cells that reach into it, and return its width so far."""
        self.spans = {at: span for at, span in self.spans.items() if span[1] > len(self.rows)}
        self.rows.append({at: cell for at, (cell, _) in self.spans.items()})
        self.cell, self.column = [], 0
        return max(self.spans, default=0) + 1

    def add_cell(self, attributes: str) -> int:
        """Open a cell in the next free column, and return its width."""
        while self.column in self.rows[-1]:
            self.column += 1
        width, height, self.cell = _span("colspan", attributes), _span("rowspan", attributes), []
        for at in range(self.column, self.column + width):
            self.rows[-1][at] = self.cell if at == self.column else []
            if height > 1:
                self.spans[at] = self.rows[-1][at], len(self.rows) + height - 1
        return width


def read_html_tables(text: str) -> dict[str, WorkbookSheet]:
    """Return the tables as numbered sheets. A cell that spans rows is in each of them. Raises ArchiveTooLargeError."""
    sheets, length = {}, 0
    for number, table in enumerate(_parse(text), 1):
        sheet = sheets[str(number)] = WorkbookSheet()
        for line, row in enumerate(table.rows, 1):
            cells = ["".join(row.get(at, ())) for at in range(max(row, default=-1) + 1)]
            cells = [_text_or_address(cell, table.addresses.get((line, at), "")) for at, cell in enumerate(cells)]
            length += sum(map(len, cells))
            check_size(length=length)
            sheet.rows.append([" ".join(cell.split()) for cell in cells])
    return sheets


def _parse(text: str) -> list[_Table]:
    tables: list[_Table] = []
    open_tables, cells = [_Table()], 0
    for name, attributes, after in _TAG.findall(_INVISIBLE.sub("", text)):
        table = open_tables[-1]
        match name.lower():
            case "table":
                tables.append(_Table())
                open_tables.append(tables[-1])
            case "/table" if len(open_tables) > 1:
                open_tables.pop()
                # An inner table with a single row only arranges the content of its cell.
                if len(open_tables) > 1 and len(table.rows) == 1 and table is tables[-1]:
                    open_tables[-1].cell += [f" {''.join(cell)} " for cell in tables.pop().rows[0].values()]
                    cells += len(open_tables)
            case "tr":
                cells += table.add_row()
            case "td" | "th":
                cells += (0 if table.rows else table.add_row()) + table.add_cell(attributes)
            case "/td" | "/th" | "/tr":
                table.cell = []
            case "/thead" | "/tbody":
                table.spans = {}
            case "a" if link := _MAILTO.search(attributes):
                table.addresses.setdefault((len(table.rows), table.column), unquote(unescape(link[1])))
            case "br" | "p" | "div":
                table.cell.append(" ")
        check_size(cells=cells)
        if after:
            open_tables[-1].cell.append(unescape(after))
    return tables


def _text_or_address(text: str, address: str) -> str:
    """Return the address of a cell's link if the cell shows only an icon or "E-mail", and otherwise its text."""
    return address if address and letters_and_digits(text) in ("", "mail", "email", "sendemail") else text


def _span(name: str, attributes: str) -> int:
    found = re.search(rf"{name}\s*=\W{{0,3}}(\d{{1,5}})", attributes, re.IGNORECASE)
    return min(max(int(found[1]), 1), MAX_SPAN) if found else 1
