"""The writer of one stream: records go to the journal, and update the state in memory."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Iterable, Sequence

from app.common.errors import RequestError
from app.common.texts import Errors
from app.storage import Journal, Record
from app.storage.typed_records import StreamType, TimedRecord
from app.storage.writing import durably
from app.teaching.event_log.records import AttemptDeleted, MemberForgotten, Tidied
from app.teaching.event_log.state import EventSourced

Edit = Callable[[Sequence[Record]], Iterable[Record]]


class EventLog[R: TimedRecord]:
    """Writes the stream of one state. Its coroutines raise RequestError if the journal cannot be written."""

    def __init__(
        self, state: EventSourced, journal: Journal, clock: Callable[[], float], stream: StreamType[R]
    ) -> None:
        self._state = state
        self._stream = f"{stream.prefix}{state.id}"
        self._journal = journal
        self._clock = clock
        # Erasing a member reads the stream and replaces it. A record that is queued in between would be lost.
        self._erasing = asyncio.Lock()
        self._delayed_notes: list[Record] | None = None
        self._erased: set[str] = set()

    def replay(self) -> None:
        """Apply the stored records. Raises JournalError."""
        for record in self._journal.read(self._stream):
            self._state.apply(record.kind, record.data)

    def record(self, typed: R) -> Record:
        """Create a record of this log, for `commit`."""
        return typed.stamped(self._stream, self._clock())

    async def write(self, typed: R) -> None:
        """Append a record, and apply it once it is durable."""
        await self.commit(self.record(typed))

    async def commit(self, *records: Record) -> None:
        """Append records of any streams atomically, and apply those of this log once they are durable."""
        async with self._erasing:
            if any(map(self._is_erased, records)):
                raise RequestError("unknown_member", Errors.no_such_student(), where="member", status=404)
        await durably(self._journal.write(*records))
        for record in records:
            if record.stream == self._stream:
                self._state.apply(record.kind, record.data)

    def note(self, typed: R) -> None:
        """Apply a record now and save it in the background. Use this for what can be recomputed from the rooms."""
        record = self.record(typed)
        self._state.apply(record.kind, record.data)
        if self._delayed_notes is not None:
            self._delayed_notes.append(record)
        else:
            self._journal.write_soon(record)

    async def forget_member(self, member: str, fingerprints: Sequence[str] = ()) -> None:
        """Erase a member's records. With `fingerprints`, leave a note that an attempt was deleted."""
        deleted = AttemptDeleted(fingerprints=list(fingerprints)).stamped(self._stream, self._clock())
        notes = [deleted] if fingerprints else []
        # The stored field is compared, so that the kinds of later versions are erased too.
        await self.rewrite(
            lambda records: (each for each in records if each.data.get("member") != member), *notes, erased=member
        )

    async def rewrite(self, edit: Edit, *notes: Record, erased: str | None = None) -> None:
        """Replace the stored records with edited ones, and append and apply `notes` in the same transaction.

        The edit must not change the state, except by removing the `erased` member.
        """
        async with self._erasing:
            self._delayed_notes = []
            try:
                # This write flushes earlier records, so that they are read below.
                await durably(self._journal.write(Tidied().stamped(self._stream, self._clock())))
                await durably(self._journal.replace(self._stream, *edit(self._journal.read(self._stream)), *notes))
                for note in notes:
                    self._state.apply(note.kind, note.data)
                if erased is not None:
                    self._erased.add(erased)
                    self._state.apply(MemberForgotten.kind, MemberForgotten(member=erased).data)
            finally:
                delayed, self._delayed_notes = self._delayed_notes, None
                self._journal.write_soon(*(record for record in delayed if not self._is_erased(record)))
        # Replaced records can remain in SQLite's write-ahead log, which is truncated whenever a stream is deleted.
        await durably(self._journal.forget(f"{self._stream}:erased"))

    async def forget(self) -> None:
        """Delete the stream."""
        async with self._erasing:
            await durably(self._journal.forget(self._stream))

    def _is_erased(self, record: Record) -> bool:
        return record.data.get("member") in self._erased
