"""Background generation of offline pages for live rooms."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from contextlib import nullcontext

from app.common.errors import RequestError
from app.common.languages import ENGLISH, Words
from app.common.security import Signer
from app.common.texts import Errors, Legal
from app.common.workers import Workers
from app.lab.live.recording import header_of
from app.lab.live.room import Room
from app.lab.offline.export import LONGEST, page_of_room
from app.lab.offline.recording import Recording, recording_of_preview, recording_of_room
from raft_core.analysis.reruns.run import Run
from raft_core.sim.timeline import MAIN, Branch
from raft_core.trace.record import Extras, Header


class RoomPages:
    """A generator of offline pages, which are built in worker processes.

    The latest page is cached, because a whole class tends to request the same one. Visitors have a cache of their own.
    """

    def __init__(self, signer: Signer) -> None:
        self._signer = signer
        # Grading shares the workers of lectures, and must not wait behind a page for every student.
        self._class_lock = asyncio.Lock()
        self._latest: dict[bool, tuple[object, asyncio.Future[bytes]]] = {}

    async def page(self, workers: Workers, room: Room, shown: Branch, words: Words = ENGLISH) -> bytes:
        """Return a page of the room's current state, with all branches. Raises RequestError if it is too long."""
        is_public = workers.visitor is not None
        async with nullcontext() if is_public else self._class_lock:
            recording = recording_of_room(room, shown.id, words)
            _check_length(recording)
            key, job = self._latest.get(is_public, (None, None))
            if job is None or key != _cache_key(recording) or (job.done() and (job.cancelled() or job.exception())):
                traces = {branch.id: _trace_header(room, branch) for branch in room.session.timeline.branches.values()}
                job = workers.submit(_build, recording, traces, self._signer if room.is_signable else None)
                self._latest[is_public] = _cache_key(recording), job
            return await asyncio.shield(job)

    async def preview_page(self, workers: Workers, room: Room, run: Run, words: Words) -> bytes:
        """Return a page with only a previewed run. Raises RequestError if it is too long."""
        recording = recording_of_preview(room, run, words)
        _check_length(recording)
        async with nullcontext() if workers.visitor is not None else self._class_lock:
            return await workers.submit(_build, recording, {MAIN: (header_of(room.id, ""), Extras())}, None)


def _check_length(recording: Recording) -> None:
    if recording.steps > LONGEST:
        says = Errors.too_long_for_page(f"{recording.steps:,}")
        raise RequestError("too_long", says, where="branch", legal=Legal.most_steps_of_page(f"{LONGEST:,}"), status=413)


def _build(recording: Recording, traces: Mapping[str, tuple[Header, Extras]], signer: Signer | None) -> bytes:
    return page_of_room(recording, traces, signer).encode()


def _trace_header(room: Room, branch: Branch) -> tuple[Header, Extras]:
    return room.header(branch), room.guide.extras(branch) if room.guide is not None else Extras()


def _cache_key(recording: Recording) -> object:
    """Return the cache key for a recording's page."""
    strands = [(branch.id, branch.name, branch.last_position, branch.now_us) for branch in recording.strands]
    return recording.room, recording.shown, recording.words.tag, strands, list(recording.notices), recording.notebook
