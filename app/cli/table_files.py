"""Reads the rosters and gradebooks that a command's options name."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.files import FileError, print_error, read_whole

if TYPE_CHECKING:
    from app.teaching.roster_files.people import Person

MAX_BYTES: Final = 64 * 1024 * 1024
"""The maximum size of a roster or gradebook."""


def roster_in(path: Path | None) -> Mapping[str, Person]:
    """Read a roster, or return an empty one if `path` is None. Raises FileError and RosterError."""
    from app.teaching.roster_files.parser import parse_roster, read_roster

    if path is None:
        return {}
    text = table_in(path)
    roster = read_roster(text)
    if unused := parse_roster(text).unused:
        print_error(f"{path}: these columns are not used: {', '.join(unused)}")
    return roster


def table_in(path: Path) -> str:
    """Read a workbook or a CSV file, and say what is guessed or left out. Raises FileError."""
    from app.teaching.roster_files.table_files import TableFileError, read_with_notes

    content = read_whole(str(path), MAX_BYTES)
    try:
        table, notes = read_with_notes(content)
    except TableFileError as error:
        raise FileError(f"{path}: {error}") from None
    if table.encoding:
        print_error(f"{path} is not UTF-8, so it is read as {table.encoding}; check: {table.readings[table.encoding]}")
    if table.sheet:
        print_error(f"{path} has several sheets; only {table.sheet!r} is read")
    for note in notes:
        print_error(f"{path}: {note}")
    return table.text
