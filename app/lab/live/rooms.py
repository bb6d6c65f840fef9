"""The registry of the server's rooms, which loads, finds, saves and closes them."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from abc import abstractmethod
from time import monotonic, time
from typing import Final

from app.common.errors import RequestError
from app.common.monitoring.logging_json import LOGGER
from app.common.monitoring.metrics import Metrics
from app.common.security import same_token
from app.common.settings import DAY_S, Settings
from app.common.texts import Errors, Legal
from app.common.wire.server import Error, Standing
from app.lab.live.metronome import Metronome
from app.lab.live.read_only import set_read_only
from app.lab.live.room import Room, RoomOwner
from app.lab.live.shared_runs import SharedRuns
from app.lab.live.store.room_store import RoomStore
from app.lab.live.viewer import Role
from app.lab.saving.room_log import NullRoomLog
from app.storage import JournalError, JournalFull
from app.storage.copy import restored_at

SWEEP_S: Final = 60.0
POLL_S: Final = 0.02
SAVE_EVERY_S: Final = 5.0
SAVED_AT_REST: Final = 1_000
SAVED_WHILE_PLAYING: Final = 4_000
"""The number of steps between checkpoints. Replaying that many takes less than half a second."""
CHECKPOINT_BACKOFF: Final = 20
"""The pause after a checkpoint, as a multiple of the time it took to write."""
FIRST_VIEWER_S: Final = 60.0
"""The time that a newly loaded room waits for its first viewer. Other rooms are unloaded before it."""
UNSAVED_IDLE_S: Final = 600.0
"""The time that an unsaved room must be without viewers before a full server may close it, which loses its run."""
ROOMS_LIMIT: Final = "rooms_limit"


class Lecture(RoomOwner):
    """A room owner with a presenter, whose current room is exempt from the room limit."""

    @abstractmethod
    def is_presenting_in(self, room: str) -> bool:
        """Return whether a room is the one that the class currently follows."""

    @abstractmethod
    def note_refusal(self, member: str) -> None:
        """Record that a member could not get a room because the server is full."""


class Rooms:
    """The loaded rooms, by ID."""

    def __init__(self, settings: Settings, metrics: Metrics, store: RoomStore | None = None) -> None:
        """Create the registry. With a `store`, rooms survive being unloaded and server restarts."""
        self._settings = settings
        self._store = store
        self._load_locks: dict[str, asyncio.Lock] = {}
        self._metrics = metrics
        self._rooms: dict[str, Room] = {}
        self._loaded_at: dict[str, float] = {}
        self._metronome = Metronome(metrics.tick_lag.observe)
        self._shared_runs = SharedRuns()
        self.closed = 0
        self._owners: dict[str, RoomOwner] = {}
        """The owner of each room by room ID, including rooms that are not loaded."""
        self._log = logging.getLogger(f"{LOGGER}.rooms")

    def __len__(self) -> int:
        return len(self._rooms)

    def attach(self, identity: str, owner: RoomOwner) -> None:
        """Assign a room to an owner. The room need not be loaded, and keeps its owner when it is restored."""
        self._owners[identity] = owner
        if (room := self._rooms.get(identity)) is not None:
            room.owner = owner

    def detach(self, identity: str) -> None:
        """Remove a room's owner, if it has one."""
        self._owners.pop(identity, None)
        if (room := self._rooms.get(identity)) is not None:
            room.owner = None

    def check_space(self) -> None:
        """Make space for another room, unloading unwatched ones if needed. Raises RequestError if that fails."""
        if not self._make_space():
            raise self._limit_error()

    def _limit_error(self) -> RequestError:
        legal = Legal.most_rooms(self._settings.max_rooms)
        return RequestError(ROOMS_LIMIT, Errors.rooms_limit(), legal=legal, status=503, retry_after_s=60)

    def add(self, room: Room) -> None:
        """Register a new room. It is saved from its log's next commit on, unless it runs a student's program."""
        if self._store is not None and room.processes is None:
            self._store.begin(room)
        self._register(room)
        self._metrics.rooms_opened.inc()
        self._log.info("room opened", extra={"room": room.id, "title": room.title})

    async def keep(self, room: Room) -> None:
        """Register a new room and wait until it is saved. Raises RequestError if saving fails."""
        self.add(room)
        try:
            async with room.writing():
                for _ in room.log.catch_up(room.branch):
                    await room.give_way()
        except RequestError:
            self._remove(room)
            raise

    async def wake(self, identity: str, key: str, *, over_limit: bool = False) -> None:
        """Load a saved room if `key` grants access to it. Raises RequestError if loading fails.

        With `over_limit`, the room is loaded even if the server is full. A presenter's room is always loaded.
        """
        store = self._store
        if store is None or identity in self._rooms or not self._is_valid_key(store, identity, key):
            return
        lock = self._load_locks.setdefault(identity, asyncio.Lock())
        try:
            async with lock:
                if identity not in self._rooms and identity in store:
                    if not (self._make_space() or over_limit or self._is_presented(identity)):
                        self._report_refusal(identity, key)
                        raise self._limit_error()
                    began = monotonic()
                    # The room may have been unloaded a moment ago, and its last records may still be queued.
                    await store.journal.flush()
                    room = await store.rebuild(identity, is_urgent=identity in self._owners)
                    self._register(room)
                    spent_ms = round((monotonic() - began) * 1000)
                    steps = room.steps_taken
                    self._log.info("room woken", extra={"room": identity, "ms": spent_ms, "steps": steps})
        finally:
            self._load_locks.pop(identity, None)

    def _report_refusal(self, identity: str, key: str) -> None:
        owner = self._owners.get(identity)
        if isinstance(owner, Lecture) and (guest := owner.admit(identity, key)) is not None:
            owner.note_refusal(guest.member)

    def _is_valid_key(self, store: RoomStore, identity: str, key: str) -> bool:
        owner = self._owners.get(identity)
        return store.role(identity, key) is not None or (owner is not None and owner.admit(identity, key) is not None)

    def is_awake(self, identity: str) -> bool:
        """Return whether a room is loaded in memory."""
        return identity in self._rooms

    def has(self, identity: str) -> bool:
        """Return whether a room exists, either in memory or in the store."""
        return identity in self._rooms or (self._store is not None and identity in self._store)

    async def forget(self, room: Room) -> None:
        """Close a room and delete its saved data."""
        room.log = NullRoomLog()
        self.close(room, "forgotten", Errors.room_deleted())
        if self._store is not None:
            await self._store.forget(room.id)

    async def delete(self, identity: str) -> None:
        """Delete a room and remove its owner, without loading it. Raises JournalError."""
        self.detach(identity)
        async with self._load_locks.get(identity) or contextlib.nullcontext():
            if (room := self._rooms.get(identity)) is not None:
                await self.forget(room)
            elif self._store is not None:
                await self._store.forget(identity)

    def listen(self) -> None:
        """Make rooms read-only whenever the journal cannot be written. Call this from the rooms' event loop."""
        if self._store is not None:
            self._store.journal.on_trouble(self._on_trouble)

    def _register(self, room: Room) -> None:
        # Concurrent requests may all have passed `check_space` for the same free place.
        self._make_space()
        self._rooms[room.id] = room
        self._loaded_at[room.id] = room.seen_at = monotonic()
        self._metrics.rooms.set(len(self._rooms))
        room.clock.metronome = self._metronome
        room.shared_runs = self._shared_runs
        room.owner = self._owners.get(room.id)
        if self._store is not None:
            self._update_read_only(room, self._store.journal.trouble)

    def _remove(self, room: Room) -> None:
        # A caller may hold a room that was unloaded, and has since been loaded again as another object.
        if self._rooms.get(room.id) is room:
            del self._rooms[room.id], self._loaded_at[room.id]
            self._metrics.rooms.set(len(self._rooms))

    def _on_trouble(self, trouble: JournalError | None) -> None:
        for room in self._rooms.values():
            self._update_read_only(room, trouble)

    @staticmethod
    def _update_read_only(room: Room, trouble: JournalError | None) -> None:
        if trouble is not None:
            set_read_only(room, Standing(reason="disk_full" if isinstance(trouble, JournalFull) else "journal"))
        elif room.standing is not None:
            set_read_only(room, None)

    def find(self, identity: str) -> Room:
        """Return a loaded room. Raises RequestError if there is none with that ID."""
        room = self._rooms.get(identity)
        if room is None:
            says = Errors.no_such_room()
            raise RequestError("unknown_room", says, where="room", legal=Legal.room_of_server(), status=404)
        return room

    def admit(self, identity: str, key: str) -> tuple[Room, Role]:
        """Return a room and the role that a key grants. Raises RequestError for an unknown room or a wrong key."""
        room = self.find(identity)
        may_control = same_token(key, room.control)
        may_watch = same_token(key, room.watch)
        if may_control:
            return room, "control"
        if may_watch:
            return room, "watch"
        if room.owner is not None and (guest := room.owner.admit(room.id, key)) is not None:
            return room, guest.role
        raise RequestError("bad_key", Errors.wrong_room_key(), where="key", legal=Legal.own_key(), status=403)

    def close(self, room: Room, code: str, says: str) -> None:
        """Close a room and unload it."""
        self.closed += 1
        self._remove(room)
        if not room.is_over:
            room.close(Error(code=code, says=says))
        self._log.info("room closed", extra={"room": room.id, "code": code})

    async def sweep_forever(self) -> None:
        """Once a minute, close idle and failed rooms and delete expired ones."""
        while True:
            await asyncio.sleep(SWEEP_S)
            self.sweep()
            await self.delete_expired()

    async def save_forever(self) -> None:
        """Periodically write checkpoints of the rooms with many new steps."""
        while True:
            await asyncio.sleep(SAVE_EVERY_S)
            for room in list(self._rooms.values()):
                most = SAVED_WHILE_PLAYING if room.clock.playing else SAVED_AT_REST
                if room.steps_taken - room.saved_steps > most:
                    began = monotonic()
                    await self._save(room)
                    await asyncio.sleep(CHECKPOINT_BACKOFF * (monotonic() - began))

    async def save_all(self, longest_s: float) -> None:
        """Write checkpoints at shutdown for up to `longest_s` seconds, starting with the slowest rooms to restore."""
        deadline = monotonic() + longest_s
        for room in sorted(self._rooms.values(), key=lambda room: room.saved_steps - room.steps_taken):
            if room.steps_taken - room.saved_steps <= SAVED_AT_REST or monotonic() > deadline:
                return
            await self._save(room)

    async def _save(self, room: Room) -> None:
        """Write a checkpoint of a room if it is saved and writable."""
        if self._store is not None and room.processes is None and room.standing is None and not room.is_over:
            with contextlib.suppress(RequestError):
                await self._store.save_checkpoint(room)

    async def delete_expired(self) -> None:
        """Delete the rooms that nobody has used for `keep_days`. A lecture or homework deletes its own rooms."""
        # Restoring a backup restarts the retention period.
        if self._store is None or time() < restored_at(self._settings.data_dir) + self._settings.keep_days * DAY_S:
            return
        try:
            for identity in self._store.old():
                room = self._rooms.get(identity)
                if identity not in self._owners and (room is None or not room.viewers):
                    if room is not None:
                        await self.forget(room)
                    await self._store.forget(identity)
                    self._log.info("room forgotten", extra={"room": identity, "days": self._settings.keep_days})
        except JournalError as error:
            self._log.warning("cannot let go of old rooms", extra={"why": str(error)})

    def sweep(self) -> None:
        """Close idle and failed rooms, and stop student programs in paused rooms without viewers."""
        longest_s = self._settings.idle_minutes * 60
        for room in list(self._rooms.values()):
            if room.is_over:
                self.close(room, "fault", Errors.room_over())
            elif not room.viewers and monotonic() - room.seen_at > longest_s and not _is_kept(room):
                self.close(room, "idle", Errors.room_idle())
            elif not room.viewers and not room.clock.playing:
                room.dismiss()

    def close_all(self) -> None:
        """Close all rooms at shutdown."""
        for room in list(self._rooms.values()):
            self.close(room, "stopping", Errors.server_stopping())

    async def disconnect_all(self, longest_s: float) -> None:
        """Pause all rooms and disconnect their viewers before a shutdown. The rooms stay open.

        Waits up to `longest_s` seconds for pending replies to be sent, so a stalled viewer cannot block the shutdown.
        """
        for room in self._rooms.values():
            room.disconnect_viewers()
        for _ in range(round(longest_s / POLL_S)):
            if not any(room.viewers for room in self._rooms.values()):
                return
            await asyncio.sleep(POLL_S)

    def _make_space(self) -> bool:
        """Unload rooms until another one fits, least recently watched first. Return whether it fits."""
        excess = len(self._rooms) + 1 - self._settings.max_rooms
        if excess <= 0:
            return True
        candidates = sorted(filter(self._can_unload, self._rooms.values()), key=self._unload_order)
        for room in candidates[:excess]:
            self.close(room, "evicted", Errors.room_evicted())
        return len(candidates) >= excess

    def _can_unload(self, room: Room) -> bool:
        if room.is_over:
            return True
        if room.viewers or room.is_busy or (self._is_presented(room.id) and _is_kept(room)):
            return False
        if self._store is not None and room.processes is None:
            # Closing a room writes its final position to the journal.
            return self._store.journal.trouble is None
        return monotonic() - room.seen_at > UNSAVED_IDLE_S and not _is_kept(room)

    def _unload_order(self, room: Room) -> tuple[bool, bool, float]:
        """Return a sort key that puts ended rooms first, and rooms that are about to be used last."""
        was_never_watched = room.seen_at == self._loaded_at[room.id]
        expects_viewer = was_never_watched and monotonic() - room.seen_at < FIRST_VIEWER_S
        is_searching = room.search is not None and room.search.runs
        return not room.is_over, expects_viewer or is_searching, room.seen_at

    def _is_presented(self, identity: str) -> bool:
        owner = self._owners.get(identity)
        return isinstance(owner, Lecture) and owner.is_presenting_in(identity)


def _is_kept(room: Room) -> bool:
    return room.owner is not None and room.owner.keeps(room)
