"""The SQLite journal: one file in the data folder."""

from __future__ import annotations

import contextlib
import logging
import sqlite3
import threading
import weakref
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from time import monotonic
from typing import Final

from app.storage.batching import BatchingJournal, Change
from app.storage.record import JournalError, Record
from app.storage.repair import JournalRepair, open_file
from app.storage.store import COLUMNS, Row, Store, connect, journal_error, rows

FILE: Final = "journal.sqlite"
MAX_COMPACTED_BYTES: Final = 64 * 1024 * 1024
"""The size of the largest journal that is rebuilt immediately, because all writes wait meanwhile."""
QUIET_S: Final = 300.0
"""The time without writes after which a larger one is rebuilt. A pause in a lecture is shorter."""
REST_S: Final = 3_600.0
"""The minimum time between two rebuilds that nobody asked for. Rooms replace their records all the time."""
MAX_DELAY_S: Final = 86_400.0
"""The time after which a journal is rebuilt even if it is never quiet."""


class SqliteJournal(BatchingJournal):
    """A journal stored in `journal.sqlite`. `repair` describes any damage found when the file was opened."""

    def __init__(self, folder: Path, on_commit: Callable[[float], None] = lambda _: None) -> None:
        """Open the journal, raising OSError or ValueError if the file cannot be used.

        `on_commit` is called with the latency of each committed write, in seconds.
        """
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self.path = folder / FILE
        connection, self.repair = open_file(self.path)
        self.path.chmod(0o600)
        super().__init__(on_commit)
        self._store = Store(connection)
        self._reader = connect(self.path)
        # An application that never starts is not shut down either, and Python 3.13 warns of open connections.
        for each in (connection, self._reader):
            weakref.finalize(self, each.close).atexit = False
        self._reading = threading.Lock()
        # A crash can leave deleted records in the write-ahead log too.
        self._is_untidy = True
        with contextlib.suppress(JournalError):
            self._is_untidy = not self._store.truncate_wal()
        self._needs_vacuum = self._store.has_remains and self.size <= MAX_COMPACTED_BYTES
        self._written_at = self._clean_at = monotonic()
        self._rests_until = 0.0
        _report(self._log, self.repair)
        if self._has_periodic_work():
            self._start()

    @property
    def size(self) -> int:
        """The size of the database and its write-ahead log, in bytes."""
        files = (self.path, self.path.with_name(f"{self.path.name}-wal"))
        return sum(file.stat().st_size for file in files if file.exists())

    def read(self, stream: str) -> list[Record]:
        """Return a stream's committed records in order. Raises JournalError if they cannot be read."""
        found = []
        try:
            with self._reading:
                for number, row in enumerate(rows(self._reader, stream)):
                    if row.number != number or not row.is_intact:
                        raise JournalError(f"Record {number} of {stream} is damaged.")
                    found.append(row.record)
        except (sqlite3.Error, ValueError) as error:
            raise JournalError(f"{stream} cannot be read: {error}.") from None
        return found

    def read_streams(self, prefix: str) -> dict[str, list[Record]]:
        """Return the committed records of all streams with this prefix, by stream. Raises JournalError."""
        query = f"SELECT {COLUMNS} FROM record WHERE stream >= ? AND stream < ? ORDER BY stream, number"  # noqa: S608
        found: dict[str, list[Record]] = {}
        try:
            with self._reading:
                for row in map(Row._make, self._reader.execute(query, (prefix, f"{prefix}\U0010ffff"))):
                    records = found.setdefault(row.stream, [])
                    if row.number != len(records) or not row.is_intact:
                        raise JournalError(f"Record {len(records)} of {row.stream} is damaged.")
                    records.append(row.record)
        except (sqlite3.Error, ValueError) as error:
            raise JournalError(f"The streams {prefix}* cannot be read: {error}.") from None
        return found

    def last_written(self, prefix: str) -> Mapping[str, int]:
        """Return the Unix time of the last write to each stream with this prefix."""
        query = (
            "SELECT stream, MAX(written) FROM record WHERE stream >= ? AND stream < ? GROUP BY stream ORDER BY MIN(id)"
        )
        try:
            with self._reading:
                return dict(self._reader.execute(query, (prefix, f"{prefix}\U0010ffff")).fetchall())
        except sqlite3.Error as error:
            raise JournalError(f"The journal cannot be read: {error}.") from None

    async def compact(self) -> None:
        """Rebuild the file without the remains of deleted records: now, or if it is large, once it is quiet."""
        self._needs_vacuum, self._rests_until, self._is_untidy = self.size <= MAX_COMPACTED_BYTES, 0, True
        await self.flush()

    def close(self) -> None:
        """Write the queued records and close the file."""
        super().close()
        with self._reading:
            self._reader.close()
        self._store.close()

    def _apply(self, changes: Sequence[Change]) -> None:
        now = monotonic()
        self._clean_at = self._clean_at if self._store.has_remains else now
        self._store.write(changes)
        if any(dropped or records for dropped, records in changes):
            self._written_at = now
        may_begin = now - self._written_at >= QUIET_S or now - self._clean_at >= MAX_DELAY_S
        if self._needs_vacuum or (self._store.has_remains and may_begin and now >= self._rests_until):
            self._needs_vacuum, self._rests_until, self._is_untidy = False, now + REST_S, True
            try:
                self._store.vacuum()
            except JournalError as error:
                # The changes are committed, so they must not be reported as failed.
                self._log.warning("the journal cannot be compacted", extra={"why": str(error)})
        if self._is_untidy or any(dropped is not None and not records for dropped, records in changes):
            self._is_untidy = not self._store.truncate_wal()

    def _probe(self) -> None:
        self._store.probe()

    def _has_periodic_work(self) -> bool:
        return self._is_untidy or self._store.has_remains


def back_up(source: Path, target: Path) -> int:
    """Copy a journal that may be in use, and return the number of records copied. Raises JournalError."""
    try:
        with (
            contextlib.closing(sqlite3.connect(source)) as here,
            contextlib.closing(sqlite3.connect(target)) as there,
        ):
            here.backup(there)
            count: int = there.execute("SELECT COUNT(*) FROM record").fetchone()[0]
            return count
    except sqlite3.Error as error:
        raise journal_error(error) from None


def _report(log: logging.Logger, repair: JournalRepair | None) -> None:
    if repair is not None:
        log.error("%s", repair.says, extra={"cut_short": list(repair.cut_short)})
