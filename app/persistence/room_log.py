"""The write-ahead log of a room: what people do is in the journal before anybody sees its effect.

When the journal cannot save an action, the action does not happen. How far time ran by itself is noted only now and
then, because a replay takes the same steps again.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterable
from time import monotonic
from typing import Any, Final

from app.errors import RequestError
from app.journal import Journal, JournalError, JournalFull, Record
from app.persistence.digests import Digests
from app.persistence.notes import (
    REACHED,
    REFUSED,
    Data,
    Edge,
    Note,
    Place,
    packed,
    stream_of,
    unpacked,
)
from app.texts import Errors, Legal
from raft_core.sim.timeline import Branch

MARK_S: Final = 1.0
"""While time runs, it is noted so often how far it has come."""
PACK_AFTER: Final = 500
"""So many records after the last packing, a room is packed again."""


class NullRoomLog:
    """The log of a room that is not saved."""

    def note(self, kind: str, **data: Any) -> None:  # noqa: ANN401 - whatever JSON can say
        """Note something; it is durable after `commit`."""

    def mark(self, branch: Branch) -> None:
        """Note how far a branch has come."""

    def mark_soon(self, branch: Branch, *, at_once: bool = False) -> None:
        """Note that without waiting for the disk, unless it was done a moment ago and need not be done `at_once`."""

    def needs_no_mark(self, branch: Branch) -> None:
        """The notes lead to the edge of a branch as they are."""

    async def commit(self, branch: Branch | None = None) -> None:
        """Be durable, with how far a branch has come. Raises RequestError when the journal takes nothing."""

    async def act(self, branch: Branch, kind: str, **data: Any) -> None:  # noqa: ANN401 - as above
        """Write something ahead that is about to be done at the edge of a branch. Raises as `commit` does."""

    def refused(self, branch: Branch, rule: str, directive: str) -> None:
        """Note what was tried in vain: a lesson may look at it."""

    def follow(self, branch: Branch) -> None:
        """Look at the newest steps of a branch, which may not be kept for long."""

    def doubt(self) -> None:
        """What was to be written soon may not have been."""

    async def checkpoint(self, branch: Branch, branches: Iterable[Branch]) -> Place:
        """Be durable up to here, and let what follows stand on its own. Returns the place. Raises as `commit` does."""
        return Place()


class RoomLog(NullRoomLog):
    """The notes of one saved room. Callers must hold the room's write lock."""

    def __init__(self, journal: Journal, room: str, digests: Digests | None = None, place: Place | None = None) -> None:
        """For a room that was saved before, with the digests of its branches and its last place in the journal."""
        self._journal = journal
        self._stream = stream_of(room)
        self._pending: list[Record] = []
        self._records = 0
        self._marked: tuple[str, int, int] | None = None
        self._marked_at = 0.0
        self._digests = digests if digests is not None else Digests()
        self._place = place if place is not None else Place()

    def note(self, kind: str, **data: Any) -> None:  # noqa: ANN401 - whatever JSON can say
        """Note something; it is durable after `commit`."""
        self._pending.append(Record(self._stream, kind, data))

    def mark(self, branch: Branch) -> None:
        """Note how far a branch has come, unless that was the last thing that was noted."""
        here = (branch.id, branch.last_position, branch.now_us)
        if here != self._marked:
            self._marked = here
            self.note(REACHED, branch=branch.id, **self._edge(branch))

    def mark_soon(self, branch: Branch, *, at_once: bool = False) -> None:
        """Note that without waiting for the disk."""
        if self._journal.trouble is not None or not (at_once or monotonic() - self._marked_at > MARK_S):
            return
        self._marked_at = monotonic()
        self.mark(branch)
        records, self._pending = self._pending, []
        self._count(records)
        self._journal.write_soon(*records)

    def needs_no_mark(self, branch: Branch) -> None:
        """The notes lead to the edge of a branch as they are."""
        self._marked, self._marked_at = (branch.id, branch.last_position, branch.now_us), monotonic()

    async def commit(self, branch: Branch | None = None) -> None:
        """Be durable. What the journal refuses stays noted, and goes with the next attempt."""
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

    async def act(self, branch: Branch, kind: str, **data: Any) -> None:  # noqa: ANN401 - whatever JSON can say
        """Write something ahead; when that fails it is not noted, because it will not be done."""
        act = Record(self._stream, kind, {"branch": branch.id, **self._edge(branch), **data})
        self._pending.append(act)
        try:
            await self.commit()
        except RequestError:
            self._pending = [record for record in self._pending if record is not act]
            raise
        self._marked = None

    async def _write(self, records: list[Record]) -> None:
        """Write, and wait for the result. A cancellation takes effect only after what is durable has also been done."""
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
        """Note what was tried in vain."""
        self.note(REFUSED, branch=branch.id, **self._edge(branch), rule=rule, directive=directive)

    def follow(self, branch: Branch) -> None:
        """Take the newest steps into the digest."""
        self._digests.at_the_edge(branch)

    def doubt(self) -> None:
        """Note again how far the branches have come."""
        self._marked = None

    async def checkpoint(self, branch: Branch, branches: Iterable[Branch]) -> Place:
        """Be durable up to here, and let what follows stand on its own. Returns the place. Raises as `commit` does."""
        await self.commit(branch)
        self._digests.begin_at_the_edge(branches)
        return self._place

    def _count(self, records: list[Record]) -> None:
        """These are in the journal."""
        self._records += len(records)
        self._place = self._place.next(unpacked(records))

    def begin(self, notes: Iterable[Note]) -> None:
        """Note how a room was opened, and what was done in it before it was saved."""
        self._pending += [Record(self._stream, *note) for note in notes]

    async def _pack(self) -> None:
        self._records = 0
        try:
            notes = unpacked(self._journal.read(self._stream))
            await self._journal.replace(self._stream, *packed(self._stream, notes))
        except JournalError:
            return  # it is no smaller for now, and that is all

    def _edge(self, branch: Branch) -> Data:
        since, digest = self._digests.at_the_edge(branch)
        return Edge(branch.last_position, branch.now_us, digest, since).data


def read_only(error: JournalError) -> RequestError:
    """The error for those who act while the journal cannot save."""
    code = "disk_full" if isinstance(error, JournalFull) else "journal"
    says = Errors.cannot_save()
    return RequestError(code, says, legal=Legal.watch_for_now(), status=503)
