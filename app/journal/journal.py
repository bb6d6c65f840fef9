"""The SQLite journal: one file in the data folder, written by a single thread.

Writes that arrive during a commit are batched into the next one, so that many rooms share one disk sync.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import sqlite3
import threading
from collections import deque
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from time import monotonic
from typing import Final

from app.journal.record import JournalError, Record
from app.journal.repair import Repair, open_file
from app.journal.store import Encoded, Store, connect, encoded, refused, rows

FILE: Final = "journal.sqlite"
PROBE_S: Final = 1.0
GATHER_S: Final = 0.1
"""The time to batch writes that no caller awaits. Hundreds of rooms may each save their clock once a second."""
MAX_BATCH: Final = 5_000
"""The number of records at which a batch is committed without taking more."""

Listener = Callable[[JournalError | None], None]


@dataclass(slots=True, frozen=True)
class _Write:
    """A queued atomic write, with an optional future for its result."""

    records: tuple[Encoded, ...]
    since: float
    done: asyncio.Future[None] | None = None
    dropped: str | None = None

    def resolve(self, error: JournalError | None) -> None:
        """Resolve the future from any thread."""
        done = self.done
        if done is None:
            return

        def settle() -> None:
            if done.cancelled():
                return
            if error is None:
                done.set_result(None)
            else:
                done.set_exception(error)

        # The event loop may have been closed in the meantime.
        with contextlib.suppress(RuntimeError):
            done.get_loop().call_soon_threadsafe(settle)


class SqliteJournal:
    """A journal stored in `journal.sqlite`. `repair` describes any damage found when the file was opened."""

    def __init__(self, folder: Path, on_commit: Callable[[float], None] = lambda _: None) -> None:
        """Open the journal, raising OSError or ValueError if the file cannot be used.

        `on_commit` is called with the latency of each committed write, in seconds.
        """
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self.path = folder / FILE
        connection, self.repair = open_file(self.path)
        self.path.chmod(0o600)
        self.trouble: JournalError | None = None
        self._store = Store(connection)
        self._reader = connect(self.path)
        self._reading = threading.Lock()
        self._on_commit = on_commit
        self._listeners: list[tuple[asyncio.AbstractEventLoop, Listener]] = []
        self._queue: deque[_Write] = deque()
        self._ready = threading.Condition()
        self._is_closing = False
        self._is_awaited = False
        self._is_untidy = False
        self._log = logging.getLogger("orbital.journal")
        self._thread: threading.Thread | None = None
        _report(self._log, self.repair)

    @property
    def waiting(self) -> int:
        """The number of queued records."""
        return sum(len(write.records) for write in list(self._queue))

    @property
    def size(self) -> int:
        """The size of the database and its write-ahead log, in bytes."""
        files = (self.path, self.path.with_name(f"{self.path.name}-wal"))
        return sum(file.stat().st_size for file in files if file.exists())

    async def write(self, *records: Record) -> None:
        """Write records atomically and wait until they are durable. Raises JournalError or JournalFull."""
        if records:
            await self._submit(records)

    def write_soon(self, *records: Record) -> None:
        """Queue records for the next commit without waiting."""
        self._enqueue(_Write(_encode(records), monotonic()))

    async def flush(self) -> None:
        """Wait until all queued records have been written, or have failed."""
        with contextlib.suppress(JournalError):
            await self._submit(())

    async def replace(self, stream: str, *records: Record) -> None:
        """Replace the contents of a stream atomically."""
        await self._submit(records, stream)

    def forget(self, stream: str) -> asyncio.Future[None]:
        """Delete a stream and return a future for the result."""
        return self._submit((), stream)

    def read(self, stream: str) -> list[Record]:
        """Return a stream's committed records in order. Raises JournalError if they cannot be read."""
        found = []
        try:
            with self._reading:
                for number, row in enumerate(rows(self._reader, stream)):
                    if row.number != number or not row.is_whole:
                        raise JournalError(f"Record {number} of {stream} is damaged.")
                    found.append(row.record)
        except (sqlite3.Error, ValueError) as error:
            raise JournalError(f"{stream} cannot be read: {error}.") from None
        return found

    def streams(self, prefix: str) -> list[str]:
        """Return the names of the streams with this prefix, oldest first."""
        return list(self.last_written(prefix))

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

    def on_trouble(self, tell: Listener) -> None:
        """Register a callback that runs in the current event loop when writes start failing or recover."""
        self._listeners.append((asyncio.get_running_loop(), tell))

    def close(self) -> None:
        """Write the queued records and close the file."""
        with self._ready:
            self._is_closing = True
            self._ready.notify()
        if self._thread is not None:
            self._thread.join()
        with self._reading:
            self._reader.close()
        self._store.close()

    # Queueing.

    def _submit(self, records: tuple[Record, ...], dropped: str | None = None) -> asyncio.Future[None]:
        done: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._enqueue(_Write(_encode(records), monotonic(), done, dropped))
        return done

    def _enqueue(self, write: _Write) -> None:
        with self._ready:
            if self._is_closing:
                write.resolve(JournalError("The journal is closed: the server is stopping."))
                return
            if self._thread is None:
                self._thread = threading.Thread(target=self._run, name="journal", daemon=True)
                self._thread.start()
            self._queue.append(write)
            self._is_awaited = self._is_awaited or write.done is not None
            if write.done is not None or len(self._queue) == 1:
                self._ready.notify()

    # The writer's thread.

    def _run(self) -> None:
        while (batch := self._next_batch()) is not None:
            if self.trouble is None or any(write.records or write.dropped for write in batch):
                self._commit(batch)
            else:
                # A flush writes nothing, so its success would not show that the disk works again.
                for write in batch:
                    write.resolve(self.trouble)
                self._probe()

    def _next_batch(self) -> list[_Write] | None:
        """Wait for the next batch of writes. Return an empty list when a retry is due, and None after closing."""
        with self._ready:
            if not self._queue and not self._is_closing:
                self._ready.wait(PROBE_S if self.trouble is not None or self._is_untidy else None)
            if self._queue and not self._is_awaited and not self._is_closing:
                self._ready.wait(GATHER_S)
            batch: list[_Write] = []
            count = 0
            while self._queue and count < MAX_BATCH:
                batch.append(self._queue.popleft())
                count += len(batch[-1].records)
            self._is_awaited = bool(self._queue)
            return None if not batch and self._is_closing else batch

    def _commit(self, batch: list[_Write]) -> None:
        trouble: JournalError | None = None
        try:
            self._store.write((write.dropped, write.records) for write in batch)
            if self._is_untidy or any(write.dropped is not None and not write.records for write in batch):
                self._is_untidy = not self._store.tidy()
        except JournalError as error:
            trouble = error
        except Exception as fault:  # noqa: BLE001 - the thread must survive and report the error to callers
            self._log.error("fault", exc_info=fault)
            trouble = JournalError("The journal failed.")
        now = monotonic()
        # Notify the listeners before failing the individual writes.
        self._set_trouble(trouble)
        for write in batch:
            write.resolve(trouble)
            if trouble is None and (write.records or write.dropped):
                self._on_commit(now - write.since)

    def _probe(self) -> None:
        try:
            self._store.probe()
        except JournalError as error:
            self._set_trouble(error)
        else:
            self._set_trouble(None)

    def _set_trouble(self, trouble: JournalError | None) -> None:
        before, self.trouble = self.trouble, trouble
        if (before is None) == (trouble is None):
            return
        level = logging.INFO if trouble is None else logging.ERROR
        self._log.log(level, "%s", trouble or "The journal can be written again.")
        for loop, tell in self._listeners:
            with contextlib.suppress(RuntimeError):
                loop.call_soon_threadsafe(tell, trouble)


def _encode(records: tuple[Record, ...]) -> tuple[Encoded, ...]:
    """Encode records before queueing them, so that an invalid record cannot fail a whole batch."""
    return tuple(encoded(record) for record in records)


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
        raise refused(error) from None


def _report(log: logging.Logger, repair: Repair | None) -> None:
    if repair is not None:
        log.error("%s", repair.says, extra={"cut_short": list(repair.cut_short)})
