"""The journal's SQLite table. Rows are appended, and are deleted only as whole streams.

Each row has a checksum and a sequence number within its stream, so that corrupt and missing rows can be detected.
"""

from __future__ import annotations

import sqlite3
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from time import time
from typing import Final, NamedTuple
from zlib import crc32

import orjson

from app.storage.record import JournalError, JournalFull, Record

APPLICATION: Final = 0x4F526A6C
VERSION: Final = 1
BUSY_S: Final = 10.0
TRUNCATE_WAL_MS: Final = 100
"""The maximum time that a reader may block writes while the write-ahead log is truncated."""
MAX_ROWS: Final = 150
"""The maximum number of rows per INSERT. SQLite before 3.32 allows only 999 parameters."""
PROBE_BYTES: Final = 256 * 1024
"""The free space required before a full journal accepts writes again."""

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
CREATE TABLE IF NOT EXISTS rebuilt AS SELECT 1 AS is_clean WHERE NOT EXISTS (SELECT * FROM record);
"""
"""The table `rebuilt` has a row if nothing was deleted since the file was created or rebuilt."""
COLUMNS: Final = "id, stream, number, written, kind, data, sum"

Statement = tuple[str, list[object]]


class Encoded(NamedTuple):
    """A serialized record that has no sequence number yet."""

    stream: str
    kind: str
    data: bytes


def encode_record(record: Record) -> Encoded:
    """Serialize a record. Raises TypeError if its data cannot be represented as JSON."""
    return Encoded(record.stream, record.kind, orjson.dumps(record.data))


class Row(NamedTuple):
    """A record as stored in the database."""

    id: int
    stream: str
    number: int
    written: int
    kind: str
    data: bytes
    sum: int

    @property
    def is_intact(self) -> bool:
        """Whether the row matches its checksum."""
        try:
            return self.sum == checksum(self.stream, self.number, self.kind, self.data)
        except AttributeError, TypeError:
            return False

    @property
    def record(self) -> Record:
        """The decoded record."""
        return Record(self.stream, self.kind, orjson.loads(self.data))


def checksum(stream: str, number: int, kind: str, data: bytes) -> int:
    """Compute the CRC-32 of a row's contents."""
    return crc32(data, crc32(f"{stream}\0{number}\0{kind}\0".encode()))


def connect(path: Path) -> sqlite3.Connection:
    """Open a connection with durable commits. Any thread may use it, but only one at a time."""
    # SQLite creates its -wal and -shm files with the same permissions.
    path.touch(mode=0o600)
    connection = sqlite3.connect(path, timeout=BUSY_S, isolation_level=None, check_same_thread=False)
    with closing_on_error(connection):
        connection.execute("PRAGMA journal_mode = WAL")
        connection.execute("PRAGMA synchronous = FULL")
        # On macOS, a plain fsync leaves data in the drive's cache.
        connection.execute("PRAGMA fullfsync = ON")
        connection.execute("PRAGMA secure_delete = ON")
    return connection


@contextmanager
def closing_on_error(connection: sqlite3.Connection) -> Iterator[None]:
    """Close a connection if the block raises an exception."""
    try:
        yield
    except BaseException:
        connection.close()
        raise


def prepare(connection: sqlite3.Connection) -> None:
    """Create the table if needed. Raises ValueError for a file from another application or a newer version."""
    application = connection.execute("PRAGMA application_id").fetchone()[0]
    version = connection.execute("PRAGMA user_version").fetchone()[0]
    if application not in (0, APPLICATION) or version > VERSION:
        raise ValueError(f"it has version {version}, and this program supports up to version {VERSION}")
    connection.executescript(
        f"BEGIN; PRAGMA application_id = {APPLICATION}; PRAGMA user_version = {VERSION}; {SCHEMA} COMMIT;"
    )


class Store:
    """Write access to the table. Methods raise JournalError if the database rejects a write."""

    def __init__(self, connection: sqlite3.Connection) -> None:
        self._connection = connection
        found = connection.execute("SELECT stream, MAX(number) FROM record GROUP BY stream").fetchall()
        self._last: dict[str, int] = dict(found)
        self.has_remains = connection.execute("SELECT * FROM rebuilt").fetchone() is None
        """Whether deleted rows may have left copies. SQLite overwrites a row, but not where it was before it moved."""

    def write(self, writes: Sequence[tuple[str | None, tuple[Encoded, ...]]]) -> None:
        """Apply a batch of writes in one transaction.

        Each write is a pair: a stream to delete first, or None, and the records to append.
        """
        last: dict[str, int] = {}
        statements = list(self._statements(writes, last))
        deletes = any(dropped is not None for dropped, _ in writes)
        if deletes and not self.has_remains:
            statements.append(("DELETE FROM rebuilt", []))
        # After each statement this thread must reacquire the GIL, which takes milliseconds on a busy server. So use few
        # statements, and skip BEGIN and COMMIT if there is only one.
        if len(statements) > 1:
            statements = [("BEGIN IMMEDIATE", []), *statements, ("COMMIT", [])]
        try:
            for statement in statements:
                self._connection.execute(*statement)
        except sqlite3.Error as error:
            if self._connection.in_transaction:
                self._connection.execute("ROLLBACK")
            raise journal_error(error) from None
        self.has_remains |= deletes
        for stream, number in last.items():
            if number < 0:
                self._last.pop(stream, None)
            else:
                self._last[stream] = number

    def _statements(
        self, writes: Iterable[tuple[str | None, tuple[Encoded, ...]]], last: dict[str, int]
    ) -> Iterator[Statement]:
        """Yield the statements for `write`, and set `last` to each changed stream's last number (-1 if deleted)."""
        now = int(time())
        added: list[tuple[object, ...]] = []
        for dropped, records in writes:
            if dropped is not None:
                yield from _inserts(added)
                yield "DELETE FROM record WHERE stream = ?", [dropped]
                added, last[dropped] = [], -1
            for stream, kind, data in records:
                number = last[stream] = last.get(stream, self._last.get(stream, -1)) + 1
                added.append((stream, number, now, kind, data, checksum(stream, number, kind, data)))
        yield from _inserts(added)

    def probe(self) -> None:
        """Check for free space with a test write. Raises JournalError if it fails."""
        try:
            self._connection.execute("BEGIN IMMEDIATE")
            self._connection.execute("CREATE TABLE probe (filler BLOB)")
            self._connection.execute("INSERT INTO probe VALUES (zeroblob(?))", (PROBE_BYTES,))
            self._connection.execute("COMMIT")
            self._connection.execute("DROP TABLE probe")
        except sqlite3.Error as error:
            if self._connection.in_transaction:
                self._connection.execute("ROLLBACK")
            raise journal_error(error) from None

    def vacuum(self) -> None:
        """Rebuild the file without its unused space."""
        try:
            self._connection.execute("VACUUM")
            self._connection.execute("INSERT INTO rebuilt SELECT 1 WHERE NOT EXISTS (SELECT * FROM rebuilt)")
        except sqlite3.Error as error:
            raise journal_error(error) from None
        self.has_remains = False

    def truncate_wal(self) -> bool:
        """Truncate the write-ahead log to erase deleted data. Return False if a reader prevents it."""
        try:
            self._connection.execute(f"PRAGMA busy_timeout = {TRUNCATE_WAL_MS}")
            is_busy = self._connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]
            self._connection.execute(f"PRAGMA busy_timeout = {int(BUSY_S * 1000)}")
        except sqlite3.Error as error:
            raise journal_error(error) from None
        return not is_busy

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()


def rows(connection: sqlite3.Connection, stream: str) -> Iterator[Row]:
    """Return a stream's rows in order."""
    found = connection.execute(f"SELECT {COLUMNS} FROM record WHERE stream = ? ORDER BY number", (stream,))  # noqa: S608
    return (Row(*row) for row in found)


def journal_error(error: sqlite3.Error) -> JournalError:
    """Convert an SQLite error to a JournalError."""
    if getattr(error, "sqlite_errorname", "").startswith("SQLITE_FULL") or "disk is full" in str(error):
        return JournalFull("The disk is full.")
    return JournalError(f"The journal cannot be written: {error}.")


def _inserts(added: list[tuple[object, ...]]) -> Iterator[Statement]:
    for first in range(0, len(added), MAX_ROWS):
        some = added[first : first + MAX_ROWS]
        places = ", ".join(["(?, ?, ?, ?, ?, ?)"] * len(some))
        statement = f"INSERT INTO record (stream, number, written, kind, data, sum) VALUES {places}"  # noqa: S608
        yield statement, [value for row in some for value in row]
