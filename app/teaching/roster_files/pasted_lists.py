"""Recognizes lists and tables that were copied from an e-mail or a document, and are not CSV."""

from __future__ import annotations

import re
from typing import Final

from app.teaching.roster_files.columns import columns_by_title
from app.teaching.spreadsheets import Table, TooManyRowsError

_ADDRESS: Final = r"""[^\s@<>()\[\],;:"]{1,64}@[\w.-]{1,255}"""
_RECIPIENT: Final = re.compile(rf"(?P<name>[^@<>;\t]{{0,200}}?) ?[<(\[](?:mailto:)?(?P<address>{_ADDRESS})[>)\]][,; ]*")
_BARE_ADDRESS: Final = re.compile(rf"(?:(?P<name>[^@<>,;\t\d]{{1,200}}) )?(?P<address>{_ADDRESS})[,;\s]*")
_PREFIX: Final = re.compile(r"^\s*(?:(?:to|cc|bcc):|\d{1,4}[.)] |[-*•] )?\s*", re.IGNORECASE)
"""Matches the header of an e-mail, or the number or bullet of an item."""
_NAME: Final = re.compile(r"[^\W\d_]+(?:[ .'’-]+[^\W\d_]+)+\.?|[\u3400-\u9fff\uac00-\ud7a3]{2,4}")
"""Matches a full name, which has several words unless it is Chinese or Korean."""
_HEADING: Final = re.compile(r"#[^@]*|[^@]*:")
_NAME_AND_ID: Final = re.compile(r"([^\W\d][^\d@,;]{0,200}?)[ :–—-]{1,9}([A-Za-z]{0,4}\d{5,20})")
_MARKDOWN_RULE: Final = re.compile(r"(?=.*\|)(?=.*-)[|: -]+")
MAX_HEADER_LINE: Final = 20
MAX_LINE_LENGTH: Final = 1_000
MAX_SEPARATORS: Final = 2
"""The number of commas, for example, that an entry can have. It bounds the work for a huge text."""


def with_tabs(text: str, max_rows: int | None = None) -> str:
    """Put tabs between the cells of a Markdown table, of columns aligned by spaces, or of a list of names with IDs.

    Any other text is returned unchanged. The lines keep their numbers.
    """
    if "\t" in text or (max_rows is not None and text.count("\n") > MAX_SEPARATORS * max_rows):
        return text
    lines = [line.strip() for line in text.split("\n")]
    if max(map(len, lines)) > MAX_LINE_LENGTH:
        return text
    rows = _markdown_rows(lines) or _aligned_rows(lines) or _names_with_ids(lines)
    return "\n".join(map("\t".join, rows)) if rows else text


def read_pasted_list(text: str, max_rows: int | None = None) -> Table | None:
    """Return a list of recipients, addresses or names as a table, or None if the text is something else.

    Its entries are numbered in place of lines, because one line may have them all. Raises TooManyRowsError.
    """
    lines = [line for line in text.split("\n") if line.strip()]
    if max_rows is not None and max(len(lines), *map(text.count, "@,;、")) > MAX_SEPARATORS * max_rows:
        return None
    if len(lines) > 1 and "@" not in lines[0] and columns_by_title([lines[0]]) == ["email"]:
        del lines[0]
    items = [_PREFIX.sub("", line).strip() for line in lines]
    rows = _recipients(items) or _names(items, is_marked=all(map(str.__ne__, items, map(str.strip, lines))))
    if not rows and items and _HEADING.fullmatch(items[0]) and (below := _recipients(items[1:])):
        # The heading stays a row, so that the preview shows it as left out.
        rows = [(items[0],), *below]
    if max_rows is not None and len(rows) > max_rows:
        raise TooManyRowsError
    return Table(tuple(rows), tuple(range(1, len(rows) + 1)), ",") if rows else None


def name_from_address(address: str) -> str:
    """Return a placeholder for a missing name. It lacks the domain, because students can see the names of a course."""
    local = address.partition("@")[0]
    return re.sub(r"[._]", " ", local).title() if re.fullmatch(r"[^\W\d_]+([._][^\W\d_]+)+", local) else local


def _markdown_rows(lines: list[str]) -> list[list[str]]:
    if not any(map(_MARKDOWN_RULE.fullmatch, lines[:MAX_HEADER_LINE])):
        return []
    inner = ("" if _MARKDOWN_RULE.fullmatch(line) else line.removeprefix("|").removesuffix("|") for line in lines)
    without_links = (re.sub(r"\[([^\[\]]*)\]\([^()]*\)", r"\1", line) for line in inner)
    return [[cell.strip(" *`") for cell in line.split("|")] for line in without_links]


def _aligned_rows(lines: list[str]) -> list[list[str]]:
    rows = [re.split(" {2,}", line) for line in lines]
    for at, header in enumerate(rows[:MAX_HEADER_LINE]):
        if not re.search("[,;|]", lines[at]) and sum(map(bool, columns_by_title(header))) > 1:
            # Spaces do not tell which cell a short row leaves out.
            return rows if {len(row) for row in rows[at + 1 :]} - {1} == {len(header)} else []
    return []


def _names_with_ids(lines: list[str]) -> list[list[str]]:
    rows = []
    for line in lines:
        found = _NAME_AND_ID.fullmatch(_PREFIX.sub("", line))
        if line and not found and (not _HEADING.fullmatch(line) or any(columns_by_title([line]))):
            return []
        rows.append([found[1], found[2]] if found else [line])
    return rows


def _recipients(lines: list[str]) -> list[tuple[str, ...]]:
    """Parse entries such as `Ada Lovelace <ada@example.edu>`, with or without the name."""
    rows: list[tuple[str, ...]] = []
    for line in lines:
        at = 0
        while at < len(line):
            found = _BARE_ADDRESS.match(line, at) or _RECIPIENT.match(line, at)
            if found is None:
                return []
            address = found["address"].strip("'").rstrip(".")
            name = (found["name"] or "").rstrip(" :|–—-").strip(" \"'")
            rows.append((name or name_from_address(address), address))
            at = found.end()
    return rows


def _names(lines: list[str], *, is_marked: bool) -> list[tuple[str, ...]]:
    """Parse numbered or bulleted names, or a single line with several full names."""
    if len(lines) == 1 and not is_marked:
        names = [
            name.strip() for name in re.split("[;、]" if ";" in lines[0] else "[,\uff0c、]", lines[0]) if name.strip()
        ]
        is_list = len(names) > 2 and all(_NAME.fullmatch(name.replace(",", "")) for name in names)
        return [(name,) for name in names] if is_list and not any(columns_by_title(names)) else []
    return [(line,) for line in lines] if is_marked and not re.search(r"[\d@\t;]", "".join(lines)) else []
