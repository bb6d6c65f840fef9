"""A room's write-ahead log. User actions are in the journal before their effects become visible.

An action that cannot be saved is not applied. Playback progress is logged only periodically, because a replay produces
the same steps.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable, Iterator
from time import monotonic
from typing import Final

from app.common.errors import RequestError
from app.lab.saving.digests import Digests
from app.lab.saving.notes import Note, NotesOffset, packed, stream_of, unpacked
from app.lab.saving.records import DirectiveRefused, Edge, EdgeReached, EdgeRecord, RoomRecord
from app.storage import Journal, JournalError, Record
from app.storage.writing import read_only
from raft_core.sim.timeline import Branch

MARK_S: Final = 1.0
"""The interval at which playback progress is logged."""
PACK_AFTER: Final = 500
"""The number of new records after which a room's stream is compacted."""


class NullRoomLog:
    """The log of a room that is not saved."""

    def note(self, typed: RoomRecord) -> None:
        """Queue a note for the next `commit`."""

    def mark(self, branch: Branch) -> None:
        """Queue a note with a branch's position and time."""

    def mark_soon(self, branch: Branch, *, at_once: bool = False) -> None:
        """Log a branch's position without waiting for the disk, at most every `MARK_S` seconds unless `at_once`."""

    def needs_no_mark(self, branch: Branch) -> None:
        """Treat a branch's current position as logged, because the existing notes imply it."""

    async def commit(self, branch: Branch | None = None) -> None:
        """Write the queued notes, and the position of `branch` if given. Raises RequestError if writing fails."""

    async def act(self, branch: Branch, action: EdgeRecord) -> None:
        """Commit an action before it is applied to a branch. Raises RequestError if writing fails."""

    def note_action(self, branch: Branch, action: EdgeRecord) -> None:
        """Queue an action that is about to be applied, and that the room can repeat if the note is lost."""

    def refused(self, branch: Branch, rule: str, directive: str) -> None:
        """Queue a note for a refused directive, which a lesson may depend on."""

    def follow(self, branch: Branch) -> None:
        """Process a branch's newest steps before the branch discards them."""

    def catch_up(self, branch: Branch) -> Iterator[None]:
        """Process the steps that a branch took before the room was saved, and yield between slices of them."""
        return iter(())

    def restart_digest(self, branch: Branch) -> None:
        """Leave a branch's steps so far out of later checks, because they would have to be computed again."""

    def assume_write_failed(self) -> None:
        """Assume that the last background write may have failed."""

    async def checkpoint(self, branch: Branch, branches: Iterable[Branch]) -> NotesOffset:
        """Commit, restart the digests and return the log's offset. Raises RequestError if writing fails."""
        return NotesOffset()


class RoomLog(NullRoomLog):
    """The log of a saved room. Callers must hold the room's write lock."""

    def __init__(
        self, journal: Journal, room: str, digests: Digests | None = None, place: NotesOffset | None = None
    ) -> None:
        """Open a room's log. Pass `digests` and `place` to continue the log of a restored room."""
        self._journal = journal
        self._stream = stream_of(room)
        self._pending: list[Record] = []
        self._records = 0
        self._marked: tuple[str, int, int] | None = None
        self._marked_at = 0.0
        self._digests = digests if digests is not None else Digests()
        self._place = place if place is not None else NotesOffset()

    def note(self, typed: RoomRecord) -> None:
        """Queue a note for the next `commit`."""
        self._pending.append(typed.to_record(self._stream))

    def mark(self, branch: Branch) -> None:
        """Queue a note with a branch's position and time, unless they are already logged."""
        here = (branch.id, branch.last_position, branch.now_us)
        if here != self._marked:
            self._marked = here
            self.note(EdgeReached(branch=branch.id).with_edge(self._edge(branch)))

    def mark_soon(self, branch: Branch, *, at_once: bool = False) -> None:
        """Log a branch's position without waiting for the disk, at most every `MARK_S` seconds unless `at_once`."""
        if self._journal.trouble is not None or not (at_once or monotonic() - self._marked_at > MARK_S):
            return
        self._marked_at = monotonic()
        self.mark(branch)
        records, self._pending = self._pending, []
        self._count(records)
        self._journal.write_soon(*records)

    def needs_no_mark(self, branch: Branch) -> None:
        """Treat a branch's current position as logged, because the existing notes imply it."""
        self._marked, self._marked_at = (branch.id, branch.last_position, branch.now_us), monotonic()

    async def commit(self, branch: Branch | None = None) -> None:
        """Write the queued notes. If writing fails, keep them for the next attempt and raise RequestError."""
        if branch is not None:
            self.mark(branch)
        if not self._pending:
            return
        records, self._pending = self._pending, []
        try:
            await self._write(records)
        except JournalError as error:
            self._pending[:0] = records
            raise read_only(error) from None
        self._count(records)
        if self._records > PACK_AFTER:
            await self._pack()

    async def act(self, branch: Branch, action: EdgeRecord) -> None:
        """Commit an action before it is applied. If writing fails, discard the note and raise RequestError."""
        act = action.with_edge(self._edge(branch)).to_record(self._stream)
        self._pending.append(act)
        try:
            await self.commit()
        except RequestError:
            self._pending = [record for record in self._pending if record is not act]
            raise
        self._marked = None

    def note_action(self, branch: Branch, action: EdgeRecord) -> None:
        """Queue an action that is about to be applied, without waiting for the disk."""
        self._pending.append(action.with_edge(self._edge(branch)).to_record(self._stream))
        self._marked = None

    async def _write(self, records: list[Record]) -> None:
        """Write records and wait for the result.

        Cancellation is deferred, so that an action that reached the disk is also applied.
        """
        me = asyncio.current_task()
        writing = asyncio.ensure_future(self._journal.write(*records))
        is_cancelled = False
        while not writing.done():
            try:
                await asyncio.wait({writing})
            except asyncio.CancelledError:
                is_cancelled = True
                if me is not None:
                    me.uncancel()
        if is_cancelled and me is not None:
            me.cancel()
        writing.result()

    def refused(self, branch: Branch, rule: str, directive: str) -> None:
        """Queue a note for a refused directive."""
        self.note(DirectiveRefused(branch=branch.id, rule=rule, directive=directive).with_edge(self._edge(branch)))

    def follow(self, branch: Branch) -> None:
        """Add a branch's newest steps to its digest."""
        self._digests.at_the_edge(branch)

    def catch_up(self, branch: Branch) -> Iterator[None]:
        """Add a branch's earlier steps to its digest, and yield between slices of them."""
        return self._digests.catch_up(branch)

    def restart_digest(self, branch: Branch) -> None:
        """Restart a branch's digest at its end."""
        self._digests.begin_at_the_edge([branch])

    def assume_write_failed(self) -> None:
        """Make the next `mark` log the position again."""
        self._marked = None

    async def checkpoint(self, branch: Branch, branches: Iterable[Branch]) -> NotesOffset:
        """Commit, restart the digests and return the log's offset. Raises RequestError if writing fails."""
        await self.commit(branch)
        self._digests.begin_at_the_edge(branches)
        return self._place

    def _count(self, records: list[Record]) -> None:
        """Advance the record count and the offset after a write."""
        self._records += len(records)
        self._place = self._place.next(unpacked(records))

    def begin(self, notes: Iterable[Note]) -> None:
        """Queue the initial notes of a newly saved room. Many are packed, so that other writes do not wait."""
        first = list(notes)
        if len(first) > PACK_AFTER:
            self._pending += packed(self._stream, first)
        else:
            self._pending += [Record(self._stream, *note) for note in first]

    async def _pack(self) -> None:
        self._records = 0
        try:
            notes = unpacked(self._journal.read(self._stream))
            await self._journal.replace(self._stream, *packed(self._stream, notes))
        except JournalError:
            return  # Compaction is optional and will be retried later.

    def _edge(self, branch: Branch) -> Edge:
        since, digest = self._digests.at_the_edge(branch)
        return Edge(branch.last_position, branch.now_us, digest, since)
