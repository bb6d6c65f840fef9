"""An in-memory journal, for tests and for servers that do not save their data."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from time import time

from app.storage.record import JournalError, Record


class MemoryJournal:
    """A journal backed by a dictionary. Set `trouble` to simulate failing writes."""

    def __init__(self) -> None:
        self.trouble: JournalError | None = None
        self._streams: dict[str, list[Record]] = {}
        self._written: dict[str, int] = {}

    async def write(self, *records: Record) -> None:
        """Append records, or raise `trouble` if it is set."""
        if self.trouble is not None:
            raise self.trouble
        self.write_soon(*records)

    def write_soon(self, *records: Record) -> None:
        """Append records."""
        for record in records:
            self._streams.setdefault(record.stream, []).append(record)
            self._written[record.stream] = int(time())

    async def flush(self) -> None:
        """Return at once, because records are never queued."""

    async def replace(self, stream: str, *records: Record) -> None:
        """Replace the contents of a stream."""
        if self.trouble is not None:
            raise self.trouble
        self._streams[stream] = []
        self.write_soon(*records)

    def read(self, stream: str) -> list[Record]:
        """Return a stream's records."""
        return list(self._streams.get(stream, []))

    def read_streams(self, prefix: str) -> dict[str, list[Record]]:
        """Return the records of all streams with this prefix, by stream."""
        return {stream: list(self._streams[stream]) for stream in self.streams(prefix)}

    def streams(self, prefix: str) -> list[str]:
        """Return the names of the streams with this prefix."""
        return [stream for stream in self._streams if stream.startswith(prefix)]

    def last_written(self, prefix: str) -> Mapping[str, int]:
        """Return the Unix time of the last write to each stream with this prefix."""
        return {stream: self._written[stream] for stream in self.streams(prefix)}

    async def compact(self) -> None:
        """Do nothing, because deleted records leave no copies."""

    def forget(self, stream: str) -> asyncio.Future[None]:
        """Delete a stream."""
        self._streams.pop(stream, None)
        done: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        done.set_result(None)
        return done

    def on_trouble(self, tell: Callable[[JournalError | None], None]) -> None:
        """Ignore the callback, because this journal never fails on its own."""

    def close(self) -> None:
        """Do nothing, because no file is open."""
