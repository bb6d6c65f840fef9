"""Turns the file of a roster or gradebook into text: an Excel workbook, or CSV in any common encoding."""

from __future__ import annotations

import csv
import io
import re
import unicodedata
from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Final

from app.common.archives import ArchiveTooLargeError, Excess
from app.common.errors import message_of
from app.teaching.roster_files.columns import NAME_COLUMNS, columns_by_title
from app.teaching.roster_files.html_tables import read_html_tables
from app.teaching.roster_files.parser import MAX_TITLE_ROWS, RosterError, RosterTexts, parse_roster
from app.teaching.roster_files.workbooks import WorkbookSheet, read_workbook
from app.teaching.spreadsheets import TooManyRowsError, decode_western, is_markup
from raft_core.phrase import Text, Texts
from raft_core.text import TextError, text_of

MAX_ROWS_WITH_NOTES: Final = 20_000
ENCODINGS: Final = (
    *("cp1252", "cp1250", "cp1254", "cp1257", "cp1258", "mac-roman", "cp850"),
    *("gb18030", "cp950", "big5hkscs", "cp932", "euc-jp", "cp949"),
    *("cp1251", "koi8-r", "cp866", "cp1253", "cp1255", "cp1256", "cp874"),
)
"""The encodings in which spreadsheets save CSV that is not Unicode."""
_SIGNS: Final = {
    "cp1250": re.compile(r"[øì]\w*[áíý]|[áíš]\w*[øì]|Èern|øej"),
    "cp1254": re.compile(r"\bÝ[a-z]|[a-z]þ[aeý]|ýl[dm]|dýn|ðlu"),
}
"""Patterns of Czech and Turkish names that are decoded as Windows-1252, such as Jiøí and Yýlmaz."""
_ALPHABETS: Final = {
    "cp1250": ("čćđšž", "áéíóöőúüű", "ăâîşţ", "áäčďéěíĺľňóôŕřšťúůýž"),
    "cp1257": ("āčēģīķļņšūž", "ąčęėįšųūž"),
}
"""The accented letters of Croatian, Hungarian, Romanian, Czech and Slovak; and of Latvian and Lithuanian."""
_VIETNAMESE_ONLY: Final = re.compile(r"[\u1ea0-\u1ef9]")
_NOT_VIETNAMESE: Final = re.compile(r"[^\0-\xbfàáâãèéêìíòóôõùúýăđĩũơư\u1ea0-\u1ef9\u2010-\u2026]")
_CELL: Final = r'[^<>,;\t\r\n"]+'
_CONTROL: Final = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\ue000-\uf8ff]")
_HANJA: Final = re.compile(r"[\u3400-\u9fff\uf900-\ufaff]")


class TableFileErrors(Texts):
    """Reasons why the file of a table cannot be read."""

    not_a_table = Text("this isn't a text file or an Excel workbook, or it has a password; save it as .xlsx or as CSV")
    too_large = Text("the workbook is too large: {excess}; copy the list into a new one, or save it as CSV")
    other_columns = Text("the sheets “{first}” and “{other}” have different columns, so they cannot be read together")
    mixed_encodings = Text("only part of the file is UTF-8; save it again as CSV UTF-8")


class TableFileError(ValueError):
    """A file cannot be read as a table."""


@dataclass(slots=True, frozen=True)
class TableFile:
    """A table as text. `sheet_notes` say where it differs from the workbook.

    If a workbook has several sheets with content, `sheets` says which of them were read, and `sheet` is the first.
    If the `encoding` had to be guessed, `readings` has a few names as each possible encoding would spell them.
    """

    text: str
    sheet: str = ""
    encoding: str = ""
    readings: dict[str, str] = field(default_factory=dict)
    sheets: dict[str, bool] = field(default_factory=dict)
    sheet_notes: tuple[str, ...] = ()


def read_table_file(content: bytes, encoding: str = "", sheets: Collection[str] = ()) -> TableFile:
    """Return a file's table. An `encoding` from its `readings`, and its `sheets`, replace the guesses.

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
    texts = _decodings(content)
    encoding = encoding if encoding in texts else _guess_encoding(content, texts)
    readings = {name: ", ".join(_accented_cells(text)[-3:])[:80] for name, text in texts.items()}
    return TableFile(texts[encoding], encoding=encoding, readings=readings)


def _decodings(content: bytes) -> dict[str, str]:
    """Return the text in each encoding that is possible. Raises TableFileError if there is none."""
    if content.startswith(b"\xef\xbb\xbf"):
        raise TableFileError(TableFileErrors.mixed_encodings())
    texts = {}
    for encoding in ENCODINGS:
        with suppress(UnicodeDecodeError):
            text = content.decode(encoding).replace("\r\n", "\n").replace("\r", "\n")
            if not _CONTROL.search(text):
                # Windows-1258 writes Vietnamese tones as separate characters.
                texts[encoding] = unicodedata.normalize("NFC", text) if encoding == "cp1258" else text
    if not texts:
        raise TableFileError(TableFileErrors.not_a_table())
    return texts


def _guess_encoding(content: bytes, texts: dict[str, str]) -> str:
    """Return the encoding in which a column has a known title, or else the one that fits the names best."""
    for encoding, text in texts.items():
        if any(columns_by_title(_accented_cells("\n".join(text.split("\n")[:MAX_TITLE_ROWS]), min_length=2))):
            return encoding
    if _VIETNAMESE_ONLY.search(text := texts.get("cp1258", "").lower()) and not _NOT_VIETNAMESE.search(text):
        return "cp1258"
    guess, western = _detect_encoding(content, texts), decode_western(content)
    if western is None:
        return guess
    # chardet takes many Spanish names for Central European ones, so Western text needs a sign of another language.
    letters = {each for each in texts[guess].lower() if each.isalpha() and not each.isascii()}
    if texts[guess] != western and any(letters <= set(alphabet) for alphabet in _ALPHABETS.get(guess, ())):
        return guess
    return next((name for name, sign in _SIGNS.items() if name in texts and sign.search(western)), "cp1252")


def _detect_encoding(content: bytes, texts: dict[str, str]) -> str:
    import chardet

    candidates = [encoding for encoding in texts if encoding != "cp1258"] or list(texts)
    # Chinese names can also be decoded as Korean, but then contain Hanja, which Korean lists do not use.
    if _HANJA.search(texts.get("cp949", "")) and "cp949" in candidates and len(candidates) > 1:
        candidates.remove("cp949")
    # IDs, addresses and English names would outweigh the few cells that tell encodings apart.
    sample = b" ".join(cell for cell in re.findall(_CELL.encode(), content) if not cell.isascii())
    found = chardet.detect(sample, include_encodings=candidates, no_match_encoding=candidates[0], compat_names=False)
    # chardet has one name for both extensions of Big5, and its own spelling of EUC-JP.
    aliases = {"big5hkscs": "cp950" if "cp950" in texts else "big5hkscs", "euc_jis_2004": "euc-jp"}
    guess = aliases.get(found["encoding"] or "", found["encoding"])
    return guess if guess in candidates else candidates[0]


def _accented_cells(text: str, min_length: int = 1) -> list[str]:
    return [cell for cell in re.findall(_CELL, text) if not cell.isascii() and len(cell) >= min_length]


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
