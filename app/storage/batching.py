"""The write queue of a durable journal, which a single thread commits.

Writes that arrive during a commit are batched into the next one, so that many rooms share one disk sync.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import threading
from abc import ABC, abstractmethod
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from time import monotonic
from typing import Final

from app.storage.record import JournalError, Record
from app.storage.store import Encoded, encode_record

PROBE_S: Final = 1.0
GATHER_S: Final = 0.1
"""The time to batch writes that no caller awaits. Hundreds of rooms may each save their clock once a second."""
MAX_BATCH: Final = 5_000
"""The number of records at which a batch is committed without taking more."""

Listener = Callable[[JournalError | None], None]
Change = tuple[str | None, tuple[Encoded, ...]]
"""A stream to delete first, or None, and the records to append."""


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


class BatchingJournal(ABC):
    """The part of a journal that does not depend on its database."""

    def __init__(self, on_commit: Callable[[float], None]) -> None:
        """Create the queue. `on_commit` is called with the latency of each committed write, in seconds."""
        self.trouble: JournalError | None = None
        self._on_commit = on_commit
        self._listeners: list[tuple[asyncio.AbstractEventLoop, Listener]] = []
        self._queue: deque[_Write] = deque()
        self._ready = threading.Condition()
        self._is_closing = False
        self._is_awaited = False
        self._log = logging.getLogger("orbital.journal")
        self._thread: threading.Thread | None = None

    @property
    def waiting(self) -> int:
        """The number of queued records."""
        return sum(len(write.records) for write in list(self._queue))

    @property
    @abstractmethod
    def size(self) -> int:
        """The size of the stored data, in bytes."""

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

    async def compact(self) -> None:  # noqa: B027 - optional
        """Do nothing by default, because a database server reclaims its own space."""

    def forget(self, stream: str) -> asyncio.Future[None]:
        """Delete a stream and return a future for the result."""
        return self._submit((), stream)

    @abstractmethod
    def read(self, stream: str) -> list[Record]:
        """Return a stream's committed records in order. Raises JournalError if they cannot be read."""

    @abstractmethod
    def read_streams(self, prefix: str) -> dict[str, list[Record]]:
        """Return the committed records of all streams with this prefix, by stream. Raises JournalError."""

    def streams(self, prefix: str) -> list[str]:
        """Return the names of the streams with this prefix, oldest first."""
        return list(self.last_written(prefix))

    @abstractmethod
    def last_written(self, prefix: str) -> Mapping[str, int]:
        """Return the Unix time of the last write to each stream with this prefix."""

    def on_trouble(self, tell: Listener) -> None:
        """Register a callback that runs in the current event loop when writes start failing or recover."""
        self._listeners.append((asyncio.get_running_loop(), tell))

    def close(self) -> None:
        """Write the queued records and stop the thread."""
        with self._ready:
            self._is_closing = True
            self._ready.notify()
        if self._thread is not None:
            self._thread.join()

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
            self._start()
            self._queue.append(write)
            self._is_awaited = self._is_awaited or write.done is not None
            if write.done is not None or len(self._queue) == 1:
                self._ready.notify()

    # The writer's thread.

    def _start(self) -> None:
        if self._thread is None:
            self._thread = threading.Thread(target=self._run, name="journal", daemon=True)
            self._thread.start()

    @abstractmethod
    def _apply(self, changes: Sequence[Change]) -> None:
        """Apply changes in one durable transaction. Raises JournalError."""

    @abstractmethod
    def _probe(self) -> None:
        """Test whether writing works again. Raises JournalError if it does not."""

    @abstractmethod
    def _has_periodic_work(self) -> bool:
        """Return whether to call `_apply` every `PROBE_S` seconds, even without changes."""

    def _run(self) -> None:
        while (batch := self._next_batch()) is not None:
            if self.trouble is None or any(write.records or write.dropped for write in batch):
                self._commit(batch)
            else:
                # A flush writes nothing, so its success would not show that the disk works again.
                for write in batch:
                    write.resolve(self.trouble)
                self._retry()

    def _next_batch(self) -> list[_Write] | None:
        """Wait for the next batch of writes. Return an empty list when a retry is due, and None after closing."""
        with self._ready:
            if not self._queue and not self._is_closing:
                self._ready.wait(PROBE_S if self.trouble is not None or self._has_periodic_work() else None)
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
            self._apply([(write.dropped, write.records) for write in batch])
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

    def _retry(self) -> None:
        try:
            self._probe()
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
    return tuple(encode_record(record) for record in records)
