"""All rooms of the server: opening, finding and closing them."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from time import monotonic
from typing import Final

from app.errors import RequestError
from app.journal import JournalError, JournalFull
from app.live.metronome import Metronome
from app.live.read_only import set_read_only
from app.live.room import Room, RoomOwner
from app.live.room_store import RoomStore
from app.live.viewer import Role
from app.monitoring.logging_json import LOGGER
from app.monitoring.metrics import Metrics
from app.persistence.room_log import NullRoomLog
from app.security import same_token
from app.settings import Settings
from app.texts import Errors, Legal
from app.wire.server import Error, Standing

SWEEP_S: Final = 60.0
LOOK_S: Final = 0.02
SAVE_EVERY_S: Final = 5.0
SAVED_AT_REST: Final = 1_000
SAVED_WHILE_PLAYING: Final = 4_000
"""A room gets another checkpoint after so many steps. To take them again, it needs less than half a second."""
BREATHER: Final = 20
"""After a checkpoint there is no other for this many times as long as it took."""
EVICTABLE_S: Final = 600.0
"""When the server is full, a room that nobody has watched for so long makes way for another."""


class Rooms:
    """The rooms by their id."""

    def __init__(self, settings: Settings, metrics: Metrics, store: RoomStore | None = None) -> None:
        """With a store, rooms are kept there when nobody is in them, and when the server is not."""
        self._settings = settings
        self._store = store
        self._waking: dict[str, asyncio.Lock] = {}
        self._metrics = metrics
        self._rooms: dict[str, Room] = {}
        self._metronome = Metronome(metrics.tick_lag.observe)
        self.closed = 0
        self.hosts: dict[str, RoomOwner] = {}
        """The classes, by the ids of their rooms; a room that comes back belongs to its class again."""
        self._log = logging.getLogger(f"{LOGGER}.rooms")

    def __len__(self) -> int:
        return len(self._rooms)

    def check_space(self) -> None:
        """Raises RequestError when no other room may be opened."""
        if len(self._rooms) >= self._settings.max_rooms and not self._make_way():
            limit = self._settings.max_rooms
            says = Errors.rooms_limit()
            raise RequestError("rooms_limit", says, legal=Legal.most_rooms(limit), status=503, retry_after_s=60)

    def add(self, room: Room) -> None:
        """Let a new room be found. It is saved from its log's next commit on, unless a program plays in it."""
        if self._store is not None and room.processes is None:
            self._store.begin(room)
        self._admit(room)
        self._metrics.rooms_opened.inc()
        self._metrics.rooms.set(len(self._rooms))
        self._log.info("room opened", extra={"room": room.id, "title": room.title})

    async def keep(self, room: Room) -> None:
        """Let a new room be found once it is kept. Raises RequestError when it cannot be kept now."""
        self.add(room)
        try:
            async with room.writing():
                pass
        except RequestError:
            self._rooms.pop(room.id, None)
            self._metrics.rooms.set(len(self._rooms))
            raise

    async def wake(self, identity: str, key: str) -> None:
        """Load a saved room for a request with a key to it. Raises RequestError when that fails."""
        store = self._store
        if store is None or identity in self._rooms or not self._fits(store, identity, key):
            return
        lock = self._waking.setdefault(identity, asyncio.Lock())
        try:
            async with lock:
                if identity not in self._rooms and identity in store:
                    self.check_space()
                    began = monotonic()
                    room = await store.rebuild(identity)
                    self._admit(room)
                    spent_ms = round((monotonic() - began) * 1000)
                    steps = room.steps_taken
                    self._log.info("room woken", extra={"room": identity, "ms": spent_ms, "steps": steps})
        finally:
            self._waking.pop(identity, None)

    def _fits(self, store: RoomStore, identity: str, key: str) -> bool:
        host = self.hosts.get(identity)
        return store.role(identity, key) is not None or (host is not None and host.admit(identity, key) is not None)

    def is_awake(self, identity: str) -> bool:
        """Whether a room is in memory, and not only kept."""
        return identity in self._rooms

    def has(self, identity: str) -> bool:
        """Whether a room exists, loaded or only saved."""
        return identity in self._rooms or (self._store is not None and identity in self._store)

    async def forget(self, room: Room) -> None:
        """End a room for good, and keep nothing of it."""
        room.log = NullRoomLog()
        self.close(room, "forgotten", "The room was deleted by its owner, with everything that was kept of it.")
        if self._store is not None:
            await self._store.forget(room.id)

    def listen(self) -> None:
        """Let rooms rest while nothing can be kept. To be called in the event loop in which they live."""
        if self._store is not None:
            self._store.journal.on_trouble(self._on_trouble)

    def _admit(self, room: Room) -> None:
        self._rooms[room.id] = room
        room.clock.metronome = self._metronome
        room.host = self.hosts.get(room.id)
        if self._store is not None:
            self._stand(room, self._store.journal.trouble)

    def _on_trouble(self, trouble: JournalError | None) -> None:
        for room in self._rooms.values():
            self._stand(room, trouble)

    @staticmethod
    def _stand(room: Room, trouble: JournalError | None) -> None:
        if trouble is not None:
            set_read_only(room, Standing(reason="disk_full" if isinstance(trouble, JournalFull) else "journal"))
        elif room.standing is not None:
            set_read_only(room, None)

    def find(self, identity: str) -> Room:
        """The room of that id. Raises RequestError when there is none."""
        room = self._rooms.get(identity)
        if room is None:
            says = Errors.no_such_room()
            raise RequestError("unknown_room", says, where="room", legal=Legal.room_of_server(), status=404)
        room.host = self.hosts.get(identity)
        return room

    def admit(self, identity: str, key: str) -> tuple[Room, Role]:
        """A room and what a key allows in it. Raises RequestError for an unknown room or a wrong key."""
        room = self.find(identity)
        may_control = same_token(key, room.control)
        may_watch = same_token(key, room.watch)
        if may_control:
            return room, "control"
        if may_watch:
            return room, "watch"
        if room.host is not None and (guest := room.host.admit(room.id, key)) is not None:
            return room, guest.role
        raise RequestError("bad_key", Errors.wrong_room_key(), where="key", legal=Legal.own_key(), status=403)

    def close(self, room: Room, code: str, says: str) -> None:
        """End a room."""
        self.closed += 1
        self._rooms.pop(room.id, None)
        self._metrics.rooms.set(len(self._rooms))
        if not room.is_over:
            room.close(Error(code=code, says=says))
        self._log.info("room closed", extra={"room": room.id, "code": code})

    async def sweep_forever(self) -> None:
        """Once a minute, close the rooms that nobody has watched for long, and those that ended because of a fault."""
        while True:
            await asyncio.sleep(SWEEP_S)
            self.sweep()
            await self.delete_expired()

    async def save_forever(self) -> None:
        """Save checkpoints of the rooms in which much has happened, so that they open fast."""
        while True:
            await asyncio.sleep(SAVE_EVERY_S)
            for room in list(self._rooms.values()):
                most = SAVED_WHILE_PLAYING if room.clock.playing else SAVED_AT_REST
                if room.steps_taken - room.saved_steps > most:
                    began = monotonic()
                    await self._save(room)
                    await asyncio.sleep(BREATHER * (monotonic() - began))

    async def save_all(self, longest_s: float) -> None:
        """The server stops: save the rooms that would take longest to open, as far as there is time."""
        deadline = monotonic() + longest_s
        for room in sorted(self._rooms.values(), key=lambda room: room.saved_steps - room.steps_taken):
            if room.steps_taken - room.saved_steps <= SAVED_AT_REST or monotonic() > deadline:
                return
            await self._save(room)

    async def _save(self, room: Room) -> None:
        """Save a checkpoint of a room that is kept, and that anybody can act in."""
        if self._store is not None and room.processes is None and room.standing is None and not room.is_over:
            with contextlib.suppress(RequestError):
                await self._store.save_checkpoint(room)

    async def delete_expired(self) -> None:
        """Delete the saved rooms that nobody has used for longer than rooms are saved."""
        if self._store is None:
            return
        try:
            for identity in self._store.old():
                room = self._rooms.get(identity)
                if room is None or not room.viewers:
                    if room is not None:
                        await self.forget(room)
                    await self._store.forget(identity)
                    self._log.info("room forgotten", extra={"room": identity, "days": self._settings.keep_days})
        except JournalError as error:
            self._log.warning("cannot let go of old rooms", extra={"why": str(error)})

    def sweep(self) -> None:
        """Close the rooms that nobody has watched for long, and those that ended because of a fault."""
        longest_s = self._settings.idle_minutes * 60
        for room in list(self._rooms.values()):
            if room.is_over:
                self.close(room, "fault", "The room has ended.")
            elif not room.viewers and monotonic() - room.seen_at > longest_s and not _is_kept(room):
                self.close(room, "idle", "This room was closed because nobody had watched it for a long time.")
            elif not room.viewers and not room.clock.playing:
                room.dismiss()

    def close_all(self) -> None:
        """The server is stopping."""
        for room in list(self._rooms.values()):
            self.close(room, "stopping", "The server is stopping.")

    async def farewell(self, longest_s: float) -> None:
        """The server is about to stop: time stands still, everybody gets what is left to say to them and goes.

        It does not wait for stalled viewers. No room is over: it is the server that ends.
        """
        for room in self._rooms.values():
            room.disconnect_viewers()
        for _ in range(round(longest_s / LOOK_S)):
            if not any(room.viewers for room in self._rooms.values()):
                return
            await asyncio.sleep(LOOK_S)

    def _make_way(self) -> bool:
        idle = [
            room
            for room in self._rooms.values()
            if not room.viewers
            and monotonic() - room.seen_at > EVICTABLE_S
            # A class's room that is kept comes back when it is wanted.
            and (self._store is not None or not _is_kept(room))
        ]
        if not idle:
            return False
        self.close(min(idle, key=lambda room: room.seen_at), "evicted", "The room made way for another.")
        return True


def _is_kept(room: Room) -> bool:
    return room.host is not None and room.host.keeps(room)
