"""The event log of a class or homework assignment: records go to the journal and update its state."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from typing import Any

from app.journal import Journal, JournalError, Record
from app.persistence.room_log import read_only
from app.roster.fold import Fold


class EventLog:
    """Writes the stream `prefix` + state ID. Its coroutines raise RequestError if the journal cannot be written."""

    def __init__(self, fold: Fold, journal: Journal, clock: Callable[[], float], prefix: str) -> None:
        self._fold = fold
        self._stream = f"{prefix}{fold.id}"
        self._journal = journal
        self._clock = clock

    async def write(self, kind: str, **data: Any) -> None:  # noqa: ANN401 - record fields
        """Append a record, and apply it once it is durable."""
        record = self._record(kind, data)
        await self._safely(self._journal.write(record))
        self._fold.apply(record.kind, record.data)

    def note(self, kind: str, **data: Any) -> None:  # noqa: ANN401 - record fields
        """Apply a record now and save it in the background. Use this for what can be recomputed from the rooms."""
        record = self._record(kind, data)
        self._fold.apply(record.kind, record.data)
        self._journal.write_soon(record)

    async def forget_member(self, member: str, fingerprints: Sequence[str] = ()) -> None:
        """Erase a member's records. With `fingerprints`, leave a note that an attempt was deleted."""
        notes = [self._record("attempt_deleted", {"fingerprints": list(fingerprints)})] if fingerprints else []
        # This write flushes earlier records, so that they are read below. Later ones are queued after the replacement.
        await self._safely(self._journal.write(self._record("tidied", {})))
        records = [record for record in self._journal.read(self._stream) if record.data.get("member") != member]
        await self._safely(self._journal.replace(self._stream, *records, *notes))
        # Replaced records can remain in SQLite's write-ahead log, which is truncated whenever a stream is deleted.
        await self._safely(self._journal.forget(f"{self._stream}:{member}"))
        for note in notes:
            self._fold.apply(note.kind, note.data)
        self._fold.apply("forgotten", {"member": member})

    async def forget(self) -> None:
        """Delete the stream."""
        await self._safely(self._journal.forget(self._stream))

    async def _safely(self, operation: Awaitable[None]) -> None:
        try:
            await operation
        except JournalError as error:
            raise read_only(error) from None

    def _record(self, kind: str, data: dict[str, Any]) -> Record:
        return Record(self._stream, kind, {"at": int(self._clock()), **data})
