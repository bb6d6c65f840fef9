"""Recordings of scripts and scenarios. A frame plays one without opening a room."""

from __future__ import annotations

import asyncio
import gzip
from collections.abc import Callable, Sequence
from typing import Final

from fastapi import Request, Response

from app.common.languages import Words
from app.lab.offline.recording import BranchRecording, Recording
from app.lab.offline.render import RenderedSession, tell
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.session import Session
from raft_core.sim.timeline import MAIN

COMPRESSION_LEVEL: Final = 6
MAX_CACHED: Final = 200


def record_script(script: str, words: Words) -> RenderedSession:
    """Run a script, and return the frames that a viewer of it would receive."""
    return record_sessions([run_silently(parse(script)).session], words)


def record_sessions(sessions: Sequence[Session], words: Words, *, explains: bool = True) -> RenderedSession:
    """Return the frames of all branches of some sessions with the same set-up, as those of one session.

    The branches keep their order. Each further session branches off at the start of the first.
    """
    strands = [
        BranchRecording(
            branch.id + "'" * number,
            branch.name,
            branch.parent.id + "'" * number if branch.parent is not None else MAIN if number else None,
            branch.fork_position,
            tuple(branch.recorded.values()),
            branch.last_position,
            branch.now_us,
        )
        for number, session in enumerate(sessions)
        for branch in session.timeline.branches.values()
    ]
    return tell(Recording(sessions[0].timeline.scenario, strands, MAIN, "", "", words=words), explains=explains)


class RenderCache[T]:
    """Values that are each rendered once, in a thread. Beyond `MAX_CACHED`, the oldest is evicted."""

    def __init__(self) -> None:
        self._values: dict[tuple[str, ...], T] = {}
        self._rendering = asyncio.Lock()

    async def get(self, key: tuple[str, ...], render: Callable[[], T]) -> T:
        """Return the value for a key, and render it if it is not cached."""
        if key not in self._values:
            async with self._rendering:
                if key not in self._values:
                    self._values[key] = await asyncio.to_thread(render)
                if len(self._values) > MAX_CACHED:
                    del self._values[next(iter(self._values))]
        return self._values[key]


class RecordingCache(RenderCache[bytes]):
    """Compressed JSON documents."""

    async def respond(self, request: Request, key: tuple[str, ...], render: Callable[[], bytes]) -> Response:
        """Return the document for a key, and render it if it is not cached."""
        return compressed_response(request, await self.get(key, lambda: compress(render())))


def compress(document: bytes) -> bytes:
    """Compress a document for `compressed_response`."""
    return gzip.compress(document, COMPRESSION_LEVEL)


def compressed_response(request: Request, body: bytes) -> Response:
    """Return a compressed JSON document, or decompress it for a client that does not accept gzip."""
    headers = {"Vary": "Accept-Encoding, Accept-Language, Cookie"}
    if "gzip" in request.headers.get("accept-encoding", ""):
        return Response(body, media_type="application/json", headers={**headers, "Content-Encoding": "gzip"})
    return Response(gzip.decompress(body), media_type="application/json", headers=headers)
