"""Reads the rosters and gradebooks that a command's options name."""

from __future__ import annotations

import argparse
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.files import FileError, print_error, read_whole

if TYPE_CHECKING:
    from app.teaching.roster_files.people import Person

MAX_BYTES: Final = 64 * 1024 * 1024
"""The maximum size of a roster or gradebook."""


def add_encoding_option(parser: argparse.ArgumentParser) -> None:
    """Add --encoding, for the tables that other options name."""
    parser.add_argument(
        "--encoding", type=text_encoding, default="", metavar="NAME", help="the encoding of CSV that isn't Unicode"
    )


def text_encoding(name: str) -> str:
    """Check the value of an option that names an encoding."""
    try:
        "a".encode(name or "utf-8")
    except LookupError:
        raise argparse.ArgumentTypeError(f"{name!r} isn't an encoding; examples are cp1252, cp850 and gbk") from None
    return name


def roster_in(path: Path | None, encoding: str = "") -> Mapping[str, Person]:
    """Read a roster, or return an empty one if `path` is None. Raises FileError and RosterError."""
    from app.teaching.roster_files.parser import parse_roster, read_roster

    if path is None:
        return {}
    text = table_in(path, encoding)
    roster = read_roster(text)
    if unused := parse_roster(text).unused:
        print_error(f"{path}: these columns are not used: {', '.join(unused)}")
    return roster


def table_in(path: Path, encoding: str = "") -> str:
    """Read a workbook or a CSV file, and say what is left out. Raises FileError."""
    from app.teaching.roster_files.table_files import TableFileError, UnknownEncodingError, read_with_notes

    content = read_whole(str(path), MAX_BYTES)
    try:
        table, notes = read_with_notes(content, encoding)
    except UnknownEncodingError as error:
        cause = f"the file is neither UTF-8 nor {encoding}; save it as CSV UTF-8" if encoding else error
        for name, names in error.readings.items():
            print_error(f"--encoding {name}: {names}")
        raise FileError(f"{path}: {cause}, or add the option above that has the right spelling") from None
    except TableFileError as error:
        raise FileError(f"{path}: {error}") from None
    if table.sheet:
        print_error(f"{path} has several sheets; only {table.sheet!r} is read")
    for note in notes:
        print_error(f"{path}: {note}")
    return table.text
