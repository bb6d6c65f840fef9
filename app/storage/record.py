"""The journal interface, its records and its errors."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, Protocol


@dataclass(slots=True, frozen=True)
class Record:
    """An event in a stream, such as `room:abc` or `class:xyz`. `data` must be serializable as JSON."""

    stream: str
    kind: str
    data: dict[str, Any] = field(default_factory=dict)


class JournalError(Exception):
    """A journal operation failed. After a failed write, none of its records are stored."""


class JournalFull(JournalError):  # noqa: N818 - named after the state of the disk
    """The disk is full."""


class JournalUnreachableError(JournalError):
    """The database does not respond. Unlike a damaged record, what could not be read may be readable later."""


class Journal(Protocol):
    """Named streams of records. A record is durable once `write` has returned."""

    @property
    def trouble(self) -> JournalError | None:
        """The error that currently prevents writing, if any."""

    async def write(self, *records: Record) -> None:
        """Write records atomically and wait until they are durable. Raises JournalError or JournalFull."""

    def write_soon(self, *records: Record) -> None:
        """Queue records without waiting. Use this only for data that may be lost in a power failure."""

    async def flush(self) -> None:
        """Wait until all queued records have been written, or have failed."""

    async def replace(self, stream: str, *records: Record) -> None:
        """Replace the contents of a stream atomically. Raises the same errors as `write`."""

    def read(self, stream: str) -> list[Record]:
        """Return a stream's records in order. Raises JournalError if they cannot be read."""

    def read_streams(self, prefix: str) -> dict[str, list[Record]]:
        """Return the records of all streams with this prefix, by stream, with one query. Raises JournalError."""

    def streams(self, prefix: str) -> list[str]:
        """Return the names of the streams with this prefix, oldest first."""

    def last_written(self, prefix: str) -> Mapping[str, int]:
        """Return the Unix time of the last write to each stream with this prefix."""

    async def compact(self) -> None:
        """Remove what deleted records have left in unused space: now if that is quick, and otherwise when idle."""

    def forget(self, stream: str) -> asyncio.Future[None]:
        """Delete a stream and return a future for the result."""

    def on_trouble(self, tell: Callable[[JournalError | None], None]) -> None:
        """Register a callback that runs in the current event loop when writes start failing or recover."""

    def close(self) -> None:
        """Write the queued records and close the files."""
