"""Saving rooms to the journal and restoring them from it."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from time import time
from typing import Final

from app.common.errors import RequestError
from app.common.languages import Languages
from app.common.monitoring.logging_json import LOGGER
from app.common.monitoring.metrics import Metrics
from app.common.security import Signer, same_token
from app.common.settings import Settings
from app.common.texts import Errors, Legal
from app.common.wire.server import Replay, Standing
from app.common.workers import Workers
from app.lab.live.lesson_actions import resume_action
from app.lab.live.read_only import set_read_only
from app.lab.live.room import Room
from app.lab.live.store import checkpoint
from app.lab.live.store.checkpoint_files import CheckpointFiles
from app.lab.live.store.first_notes import first_notes
from app.lab.live.store.rebuild import Rebuilding, ReplayDiverged
from app.lab.live.viewer import Role
from app.lab.saving.generations import Generation, Generations
from app.lab.saving.notes import Note, NotesOffset, packed, stream_of, unpacked
from app.lab.saving.records import ROOM_STREAM, RoomOpened, RoomRestored
from app.lab.saving.room_log import RoomLog
from app.learning.lessons import Lesson, Library, Scenario
from app.storage import Journal, JournalError, JournalUnreachableError
from raft_core import ENGINE_VERSION
from raft_core.script import parse
from raft_core.sim.scenario import Scenario as Setup

PACK_FROM: Final = 50
"""A room with more records than this is compacted when it is restored."""
DAY_S: Final = 86_400

Version = tuple[Lesson, Scenario] | None
"""A scenario in one revision of its lesson; None for a room without a lesson."""


@dataclass
class RoomStore:
    """The saved rooms. Access keys are not stored: they are derived from the room ID and the server's key."""

    journal: Journal
    signer: Signer
    settings: Settings
    metrics: Metrics
    library: Library
    languages: Languages
    workers: Workers

    def __post_init__(self) -> None:
        self._files = CheckpointFiles(self.settings.data_dir, self.signer)
        self._log = logging.getLogger(f"{LOGGER}.keeping")

    def keys(self, room: str) -> tuple[str, str]:
        """Return a room's control key and watch key."""
        control, watch = (self.signer.sign(f"room {room} {may}".encode())[:32] for may in ("control", "watch"))
        return control, watch

    def role(self, room: str, key: str) -> Role | None:
        """Return the role that a key grants, or None for a wrong key. The room need not exist."""
        control, watch = self.keys(room)
        if same_token(key, control):
            return "control"
        return "watch" if same_token(key, watch) else None

    def __contains__(self, room: str) -> bool:
        stream = stream_of(room)
        return stream in self.journal.last_written(stream)

    def begin(self, room: Room) -> None:
        """Start saving a room by assigning its keys and its log. The room is durable after the log's first commit."""
        room.control, room.watch = self.keys(room.id)
        self._store_revision(room)
        log = RoomLog(self.journal, room.id)
        log.begin(first_notes(room, int(time())))
        room.log = log

    async def rebuild(self, identity: str, *, is_urgent: bool = False) -> Room:
        """Restore a saved room, ahead of visitors if it `is_urgent`. Raises RequestError if its setup is unreadable."""
        try:
            records = self.journal.read(stream_of(identity))
            first, *rest = unpacked(records)
            opened = RoomOpened.from_data(first.data)
            versions = self._versions(opened)
            room = self._open(identity, opened, versions[0])
        except JournalUnreachableError:
            raise
        except JournalError, ValueError, KeyError, TypeError:
            self._log.exception("cannot be opened", extra={"room": identity})
            says = Errors.room_unreadable()
            raise RequestError("room_damaged", says, where="room", legal=Legal.another_room(), status=410) from None
        notes = [first, *rest]
        rebuilding = await self._from_checkpoint(room, notes, is_urgent) if len(versions) == 1 else None
        diverged = await rebuilding.run() if rebuilding is not None else None
        if rebuilding is None or diverged is not None:
            room, rebuilding, diverged = await self._replay(identity, opened, rest, versions, is_urgent)
        room.generations = _generations(opened, rest, room)
        kept_engine = opened.engine
        if diverged is not None:
            reason = "other_engine" if kept_engine != ENGINE_VERSION else "differs"
            set_read_only(room, Standing(reason=reason, kept_engine=kept_engine, position=diverged.position))
            return room
        # Early versions saved no revision. Record the matched one, so that the search is not repeated.
        current = replace(opened, engine=ENGINE_VERSION, revision=opened.revision or room.revision)
        if current != opened:
            notes[0] = Note(first.kind, {**first.data, **current.data})
        if len(records) > PACK_FROM or current != opened:
            self._store_revision(room)
            await self._pack(identity, notes)
        room.log = RoomLog(self.journal, identity, rebuilding.digests, NotesOffset().next(notes))
        life = room.generations.now
        room.log.note(RoomRestored(life=life.name, began_at=life.began_at))
        resume_action(room)
        return room

    async def _replay(
        self, identity: str, opened: RoomOpened, rest: Sequence[Note], versions: Sequence[Version], is_urgent: bool
    ) -> tuple[Room, Rebuilding, ReplayDiverged | None]:
        """Replay a room with each scenario version in turn, and return the one that accepts the most saved answers."""
        tried = []
        for version in versions:
            room = self._open(identity, opened, version)
            rebuilding = Rebuilding(room, rest, is_urgent=is_urgent)
            tried.append((room, rebuilding, await rebuilding.run()))
            if not rebuilding.unasked:
                break
        return min(tried, key=lambda each: each[1].unasked)

    def _store_revision(self, room: Room) -> None:
        """Queue the room's lesson for the journal, which commits it no later than the room's next note."""
        if room.guide is not None and (records := self.library.history.records(room.guide.lesson)):
            self.journal.write_soon(*records)

    async def save_checkpoint(self, room: Room) -> None:
        """Write a checkpoint of a room. Raises RequestError if the journal cannot be written."""
        room.saved_steps = room.steps_taken
        async with room.writing(tick=True):
            place = await room.log.checkpoint(room.branch, room.session.timeline.branches.values())
            content = self._try(room, partial(checkpoint.serialize, room, place))
        if content is not None:
            await asyncio.to_thread(self._try, room, lambda: self._files.write(room.id, checkpoint.pack(content)))

    def _try[T](self, room: Room, work: Callable[[], T]) -> T | None:
        """Run a checkpoint operation, and log any failure. The journal has all data, so a failure only costs time."""
        try:
            return work()
        except Exception:  # noqa: BLE001 - a failed checkpoint must not end the room
            self._log.warning("a checkpoint failed", extra={"room": room.id}, exc_info=True)
            return None

    async def _from_checkpoint(self, room: Room, notes: Sequence[Note], is_urgent: bool) -> Rebuilding | None:
        """Load the checkpoint into a new room. Return the remaining replay, or None if there is no valid checkpoint."""
        content = self._files.read(room.id)
        if content is None:
            return None
        after = await asyncio.to_thread(self._try, room, partial(checkpoint.load, room, content, notes))
        if after is None:
            return None
        rebuilding = Rebuilding(room, after, is_urgent=is_urgent)
        rebuilding.digests.begin_at_the_edge(room.session.timeline.branches.values())
        return rebuilding

    def old(self) -> list[str]:
        """Return the IDs of the rooms that have been inactive for more than `keep_days`."""
        oldest = time() - self.settings.keep_days * DAY_S
        written = self.journal.last_written(ROOM_STREAM.prefix)
        return [stream.removeprefix(ROOM_STREAM.prefix) for stream, at in written.items() if at < oldest]

    async def forget(self, identity: str) -> None:
        """Delete a room's checkpoint and journal records."""
        self._files.forget(identity)
        await self.journal.forget(stream_of(identity))

    async def _pack(self, identity: str, notes: Sequence[Note]) -> None:
        stream = stream_of(identity)
        with contextlib.suppress(JournalError):
            await self.journal.replace(stream, *packed(stream, notes))

    def _versions(self, opened: RoomOpened) -> Sequence[Version]:
        """Return the versions of its scenario that a saved room may have been opened with, the most likely first."""
        language = self.languages.words(opened.language).tag
        name, revision = opened.lesson, opened.revision
        return self.library.history.scenarios_for(name, revision, opened.created, _setup(opened), language) or [None]

    def _open(self, identity: str, opened: RoomOpened, version: Version) -> Room:
        words = self.languages.words(opened.language)
        room = Room(_setup(opened), self.settings, self.metrics, opened.title, version, self.workers, words)
        if version is None:
            room.lesson_name, room.revision = opened.lesson, opened.revision
        room.id = identity
        room.control, room.watch = self.keys(identity)
        if opened.replay is not None:
            room.replay = Replay(**opened.replay)
        room.is_signable = opened.replay is None if opened.is_signable is None else opened.is_signable
        return room


def _setup(opened: RoomOpened) -> Setup:
    return parse(opened.script, "kept", opened.edition).scenario


def _generations(opened: RoomOpened, notes: Sequence[Note], room: Room) -> Generations:
    """Return the generations recorded in the notes, plus a new one that starts now."""
    restored = (RoomRestored.from_data(note.data) for note in notes if note.kind == RoomRestored.kind)
    earlier = [Generation(each.life, each.began_at) for each in restored]
    branches = room.session.timeline.branches.values()
    began_at = {branch.id: branch.last_position for branch in branches}
    return Generations([Generation(opened.life), *earlier, Generation(began_at=began_at)])
