"""Giving up the lease on one tree, while the server keeps running the others."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from time import monotonic
from typing import Final

from app.common.monitoring.logging_json import LOGGER
from app.common.texts import Errors
from app.common.wire.lectures import LectureOver
from app.lab.live.room import Room
from app.server.several_servers.forwarding import NotHandledError
from app.server.several_servers.journal import PostgresJournal
from app.server.several_servers.leases import Leases
from app.server.several_servers.resources import COURSE, HOMEWORK, LECTURE, ROOM, ids_of
from app.storage import JournalError
from app.teaching.context import Context

POLL_S: Final = 0.02
DRAIN_S: Final = 5.0
"""The time to wait for the requests and WebSockets of a tree to end."""


class Handovers:
    """Counts the requests for each resource, and gives a tree to another server once it has none."""

    def __init__(self, context: Context, journal: PostgresJournal, leases: Leases) -> None:
        self._context = context
        self._journal = journal
        self._leases = leases
        self._requests: Counter[str] = Counter()
        self._leaving: set[str] = set()
        self._lock = asyncio.Lock()

    @property
    def is_running(self) -> bool:
        """Whether a tree is being handed over."""
        return bool(self._leaving)

    @contextlib.contextmanager
    def using(self, names: Sequence[str]) -> Iterator[None]:
        """Keep resources on this server during the block. Raises NotHandledError if one is being handed over."""
        if not self._leaving.isdisjoint(names):
            raise NotHandledError
        self._requests.update(names)
        try:
            yield
        finally:
            for name in names:
                self._requests[name] -= 1
                if not self._requests[name]:
                    del self._requests[name]

    async def give(self, name: str, fence: int, *, only_if_quiet: bool) -> bool:
        """Give a resource's tree to the server with a fencing number, and return whether that happened.

        A tree is quiet if only its rooms have connections. Everyone in a lecture is also connected to its session.
        Raises JournalError if the outcome is unknown.
        """
        async with self._lock:
            try:
                names: list[str] = []
                # Until the tree is unloaded, a failure leaves it as it was.
                with contextlib.suppress(JournalError):
                    names = await self._drain(name, only_if_quiet=only_if_quiet)
                if not names:
                    return False
                unload(self._context, names)
                self._journal.release(names)
                await self._journal.flush()
                # Committing a stream adds it to `held`, so this must follow the flush.
                self._journal.held.difference_update(names)
                if self._journal.trouble is not None:
                    raise self._journal.trouble
                await asyncio.to_thread(self._leases.transfer, names[0], self._journal.fence, fence)
            finally:
                self._leaving = set()
        logging.getLogger(f"{LOGGER}.cluster").info("lease handed over", extra={"lease": names[0], "to": fence})
        return True

    async def _drain(self, name: str, *, only_if_quiet: bool) -> list[str]:
        """Hold back a tree's new requests and wait for the others. Return its resources, or none if it must stay."""
        deadline = monotonic() + DRAIN_S
        while monotonic() < deadline:
            was_idle = self._leaving.isdisjoint(self._requests)
            # A request that has just ended may have added a room to the tree.
            await self._journal.flush()
            names = await asyncio.to_thread(self._leases.tree, name, self._journal.fence)
            if was_idle and self._leaving.issuperset(names):
                return names
            if not self._leaving and only_if_quiet and not self._is_quiet(names):
                break
            self._leaving.update(names)
            disconnect(self._context, names)
            await asyncio.sleep(POLL_S)
        return []

    def _is_quiet(self, names: Collection[str]) -> bool:
        return all(name.startswith(ROOM) for name in self._requests.keys() & names)


def disconnect(context: Context, names: Collection[str]) -> None:
    """Close the WebSockets of resources as a restart does, so that browsers reconnect."""
    for room in _loaded_rooms(context, names):
        room.disconnect_viewers()
    for identity in ids_of(LECTURE, names):
        if (session := context.lectures.get(identity)) is not None:
            session.subscribers.end(LectureOver(code="stopping", says=Errors.server_stopping()))


def unload(context: Context, names: Collection[str]) -> None:
    """Remove resources from the application's memory."""
    for room in _loaded_rooms(context, names):
        context.rooms.close(room, "stopping", Errors.server_stopping())
    # `names` lacks an implicit course that is not stored yet.
    sessions = [*map(context.lectures.get, ids_of(LECTURE, names)), *map(context.homework.get, ids_of(HOMEWORK, names))]
    implicit = [each.state.course for each in sessions if each is not None and each.state.admits_by_name]
    for identity in (*ids_of(COURSE, names), *implicit):
        context.courses.unload(identity)
    for identity in ids_of(HOMEWORK, names):
        context.homework.unload(identity)
    for identity in ids_of(LECTURE, names):
        context.lectures.unload(identity)


def _loaded_rooms(context: Context, names: Collection[str]) -> list[Room]:
    return [context.rooms.find(identity) for identity in ids_of(ROOM, names) if context.rooms.is_awake(identity)]
