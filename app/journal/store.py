"""The file of a journal: one table in SQLite, to which rows are added, and from which whole streams are taken.

Each row has its number in its stream and a checksum, so that the rest of a damaged file can be distinguished from what
was never there.
"""

from __future__ import annotations

import sqlite3
from collections.abc import Iterable, Iterator
from pathlib import Path
from time import time
from typing import Final, NamedTuple
from zlib import crc32

import orjson

from app.journal.record import JournalError, JournalFull, Record

APPLICATION: Final = 0x4F526A6C
VERSION: Final = 1
BUSY_S: Final = 10.0
TIDY_MS: Final = 100
"""How long a reader may block all writers while the log is emptied."""
MOST_ROWS: Final = 150
"""Rows in one statement. SQLite before 3.32 takes at most 999 values."""
PROBE_BYTES: Final = 256 * 1024
"""So much must fit on the disk before a journal that was full takes anything again."""

SCHEMA: Final = """
CREATE TABLE IF NOT EXISTS record (
    id INTEGER PRIMARY KEY,
    stream TEXT NOT NULL,
    number INTEGER NOT NULL,
    written INTEGER NOT NULL,
    kind TEXT NOT NULL,
    data BLOB NOT NULL,
    sum INTEGER NOT NULL,
    UNIQUE (stream, number)
);
"""
COLUMNS: Final = "id, stream, number, written, kind, data, sum"

Statement = tuple[str, list[object]]


class Encoded(NamedTuple):
    """A record as it will lie in the file, but for its number."""

    stream: str
    kind: str
    data: bytes


def encoded(record: Record) -> Encoded:
    """A record in bytes. Raises TypeError for what JSON cannot say."""
    return Encoded(record.stream, record.kind, orjson.dumps(record.data))


class Row(NamedTuple):
    """A record as it lies in the file."""

    id: int
    stream: str
    number: int
    written: int
    kind: str
    data: bytes
    sum: int

    @property
    def is_whole(self) -> bool:
        """Whether it is what was written."""
        try:
            return self.sum == checksum(self.stream, self.number, self.kind, self.data)
        except (AttributeError, TypeError):
            return False

    @property
    def record(self) -> Record:
        """What it says."""
        return Record(self.stream, self.kind, orjson.loads(self.data))


def checksum(stream: str, number: int, kind: str, data: bytes) -> int:
    """A sum over everything that a row says."""
    return crc32(data, crc32(f"{stream}\0{number}\0{kind}\0".encode()))


def connect(path: Path) -> sqlite3.Connection:
    """A connection that any thread may use, one at a time. What is committed is on the disk."""
    # SQLite gives the files that it puts beside this one the same mode.
    path.touch(mode=0o600)
    connection = sqlite3.connect(path, timeout=BUSY_S, isolation_level=None, check_same_thread=False)
    connection.execute("PRAGMA journal_mode = WAL")
    connection.execute("PRAGMA synchronous = FULL")
    # On macOS, a plain fsync leaves data in the drive's cache.
    connection.execute("PRAGMA fullfsync = ON")
    connection.execute("PRAGMA secure_delete = ON")
    return connection


def prepare(connection: sqlite3.Connection) -> None:
    """Make the table where there is none. Raises ValueError for a file of something else, or of a later version."""
    application = connection.execute("PRAGMA application_id").fetchone()[0]
    version = connection.execute("PRAGMA user_version").fetchone()[0]
    if application not in (0, APPLICATION) or version > VERSION:
        raise ValueError(f"it has version {version}, and this program supports up to version {VERSION}")
    connection.executescript(
        f"BEGIN; PRAGMA application_id = {APPLICATION}; PRAGMA user_version = {VERSION}; {SCHEMA} COMMIT;"
    )


class Store:
    """Rows in, rows out. Every method is one transaction, and raises JournalError when the disk refuses it."""

    def __init__(self, connection: sqlite3.Connection) -> None:
        self._connection = connection
        found = connection.execute("SELECT stream, MAX(number) FROM record GROUP BY stream").fetchall()
        self._last: dict[str, int] = dict(found)

    def write(self, doings: Iterable[tuple[str | None, tuple[Encoded, ...]]]) -> None:
        """Many things at once: records to be added, each after a stream that is dropped first, if one is named."""
        last: dict[str, int] = {}
        statements = list(self._statements(doings, last))
        # After each statement this thread waits for the interpreter's lock, on a busy server for milliseconds. So
        # there are as few as possible, and a single one is its own transaction.
        if len(statements) > 1:
            statements = [("BEGIN IMMEDIATE", []), *statements, ("COMMIT", [])]
        try:
            for statement in statements:
                self._connection.execute(*statement)
        except sqlite3.Error as error:
            if self._connection.in_transaction:
                self._connection.execute("ROLLBACK")
            raise refused(error) from None
        for stream, number in last.items():
            if number < 0:
                self._last.pop(stream, None)
            else:
                self._last[stream] = number

    def _statements(
        self, doings: Iterable[tuple[str | None, tuple[Encoded, ...]]], last: dict[str, int]
    ) -> Iterator[Statement]:
        """The statements for `write`. `last` gets the new last number of each stream that changes; -1 for none."""
        now = int(time())
        added: list[tuple[object, ...]] = []
        for dropped, records in doings:
            if dropped is not None:
                yield from _inserts(added)
                yield "DELETE FROM record WHERE stream = ?", [dropped]
                added, last[dropped] = [], -1
            for stream, kind, data in records:
                number = last[stream] = last.get(stream, self._last.get(stream, -1)) + 1
                added.append((stream, number, now, kind, data, checksum(stream, number, kind, data)))
        yield from _inserts(added)

    def probe(self) -> None:
        """Find out whether there is space again."""
        try:
            self._connection.execute("BEGIN IMMEDIATE")
            self._connection.execute("CREATE TABLE probe (filler BLOB)")
            self._connection.execute("INSERT INTO probe VALUES (zeroblob(?))", (PROBE_BYTES,))
            self._connection.execute("COMMIT")
            self._connection.execute("DROP TABLE probe")
        except sqlite3.Error as error:
            if self._connection.in_transaction:
                self._connection.execute("ROLLBACK")
            raise refused(error) from None

    def tidy(self) -> bool:
        """Let nothing of what was dropped be left in the log beside the file; False while a reader still needs it."""
        try:
            self._connection.execute(f"PRAGMA busy_timeout = {TIDY_MS}")
            is_busy = self._connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]
            self._connection.execute(f"PRAGMA busy_timeout = {int(BUSY_S * 1000)}")
        except sqlite3.Error as error:
            raise refused(error) from None
        return not is_busy

    def close(self) -> None:
        """Let go of the file."""
        self._connection.close()


def rows(connection: sqlite3.Connection, stream: str) -> Iterator[Row]:
    """The rows of a stream in their order."""
    found = connection.execute(f"SELECT {COLUMNS} FROM record WHERE stream = ? ORDER BY number", (stream,))  # noqa: S608
    return (Row(*row) for row in found)


def refused(error: sqlite3.Error) -> JournalError:
    """Why the disk took nothing, as an error of the journal."""
    if getattr(error, "sqlite_errorname", "").startswith("SQLITE_FULL") or "disk is full" in str(error):
        return JournalFull("The disk is full.")
    return JournalError(f"The journal cannot be written: {error}.")


def _inserts(added: list[tuple[object, ...]]) -> Iterator[Statement]:
    for first in range(0, len(added), MOST_ROWS):
        some = added[first : first + MOST_ROWS]
        places = ", ".join(["(?, ?, ?, ?, ?, ?)"] * len(some))
        statement = f"INSERT INTO record (stream, number, written, kind, data, sum) VALUES {places}"  # noqa: S608
        yield statement, [value for row in some for value in row]
