"""Recovery of damaged journal files.

A damaged file is renamed, and its readable records are copied to a new one. Each stream is kept up to its first gap,
because replaying later records would produce a state that never existed.
"""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

from app.storage.store import COLUMNS, Row, closing_on_error, connect, prepare

SIDE_FILES: Final = ("-wal", "-shm")
MAX_SKIPS: Final = 2_000
"""The maximum number of attempts to skip past unreadable rows."""


@dataclass(slots=True, frozen=True)
class JournalRepair:
    """The result of repairing a damaged file."""

    aside: Path
    reason: str
    records: int
    streams: int
    cut_short: tuple[str, ...]
    """The streams that are known to have been truncated."""

    @property
    def says(self) -> str:
        """A summary of the repair for the server's operator."""
        kept = f"{self.records:,} records of {self.streams:,} rooms and lectures could be read and are kept"
        short = f"; of {len(self.cut_short):,} of them the end is missing" if self.cut_short else ""
        return f"The journal was damaged ({self.reason}). {kept}{short}. The damaged file is {self.aside}."


def open_file(path: Path) -> tuple[sqlite3.Connection, JournalRepair | None]:
    """Open a journal file, repairing it if necessary.

    Raises OSError if the file cannot be opened, or ValueError if it belongs to another application or a newer version.
    """
    reason = _find_damage(path)
    if reason is None:
        try:
            connection = connect(path)
            with closing_on_error(connection):
                prepare(connection)
        except sqlite3.Error as error:
            raise OSError(f"cannot open the journal {path}: {error}") from None
        except ValueError as error:
            raise ValueError(f"{path} cannot be used: {error}") from None
        return connection, None
    aside = _put_aside(path)
    found = list(_salvaged(aside))
    kept, cut_short = _intact_prefixes(found)
    connection = connect(path)
    with closing_on_error(connection):
        prepare(connection)
        connection.execute("BEGIN")
        connection.executemany(f"INSERT INTO record ({COLUMNS}) VALUES (?, ?, ?, ?, ?, ?, ?)", kept)  # noqa: S608
        connection.execute("COMMIT")
    return connection, JournalRepair(aside, reason, len(kept), len({row.stream for row in kept}), cut_short)


def _find_damage(path: Path) -> str | None:
    """Return a description of the file's damage, or None if it is intact or missing."""
    if not path.exists():
        return None
    connection = sqlite3.connect(path, isolation_level=None)
    try:
        verdict: str = connection.execute("PRAGMA quick_check(1)").fetchone()[0]
        for row in connection.execute("SELECT name FROM sqlite_master WHERE name = 'record'"):
            for _ in connection.execute(f"SELECT {COLUMNS} FROM {row[0]} ORDER BY id DESC LIMIT 1"):  # noqa: S608
                pass
    except sqlite3.OperationalError:
        return None  # The caller reports this error when it opens the file.
    except sqlite3.DatabaseError as error:
        return str(error)
    finally:
        connection.close()
    return None if verdict == "ok" else verdict.splitlines()[-1]


def _put_aside(path: Path) -> Path:
    stamp = datetime.now(UTC).strftime("%Y%m%dT%H%M%S%f")
    aside = path.with_name(f"{path.stem}.damaged-{stamp}{path.suffix}")
    for side in ("", *SIDE_FILES):
        beside = path.with_name(path.name + side)
        if beside.exists():
            beside.rename(aside.with_name(aside.name + side))
    return aside


def _salvaged(path: Path) -> Iterator[Row]:
    """Yield the intact rows in ID order, skipping unreadable ranges."""
    connection = sqlite3.connect(path, isolation_level=None)
    try:
        # Without this, SQLite rejects a file that is shorter than its header claims.
        connection.execute("PRAGMA writable_schema = ON")
        after, leap = -1, 1
        for _ in range(MAX_SKIPS):
            try:
                query = f"SELECT {COLUMNS} FROM record NOT INDEXED WHERE id > ? ORDER BY id"  # noqa: S608
                for found in connection.execute(query, (after,)):
                    row = Row(*found)
                    if row.id <= after:
                        raise sqlite3.DatabaseError("the rows are out of order")
                    after, leap = row.id, 1
                    if row.is_intact:
                        yield row
                return
            except sqlite3.DatabaseError, UnicodeDecodeError:
                after, leap = after + leap, min(leap * 2, 1 << 20)
    except sqlite3.DatabaseError:
        return  # Nothing in the file is readable.
    finally:
        connection.close()


def _intact_prefixes(found: list[Row]) -> tuple[list[Row], tuple[str, ...]]:
    """Return each stream's rows up to its first gap, and the names of the streams that have a gap."""
    following: dict[str, int] = {}
    kept, cut = [], dict[str, None]()
    for row in sorted(found, key=lambda row: (row.stream, row.number)):
        if row.number == following.get(row.stream, 0):
            following[row.stream] = row.number + 1
            kept.append(row)
        else:
            cut[row.stream] = None
    return sorted(kept), tuple(cut)
