"""Recordings of built-in scripts. A frame plays one without opening a room."""

from __future__ import annotations

import asyncio
import gzip
from collections.abc import Callable
from typing import Final

from fastapi import Request, Response

from app.common.languages import Words
from app.lab.offline.recording import BranchRecording, Recording
from app.lab.offline.render import RenderedSession, tell
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.session import Session
from raft_core.sim.timeline import MAIN, Branch

COMPRESSION_LEVEL: Final = 6


def record_script(script: str, words: Words) -> RenderedSession:
    """Run a script, and return the frames that a viewer of it would receive."""
    session = run_silently(parse(script)).session
    return record_branch(session, session.main, words)


def record_branch(session: Session, branch: Branch, words: Words, *, explains: bool = True) -> RenderedSession:
    """Return the frames that a viewer would receive if a branch were the only one."""
    records = session.timeline.recorded(branch)
    only = BranchRecording(MAIN, MAIN, None, 0, records, branch.last_position, branch.now_us)
    return tell(Recording(session.timeline.scenario, [only], MAIN, "", "", words=words), explains=explains)


class RecordingCache:
    """Compressed JSON documents, each rendered once. Nothing is evicted, so the keys must come from a fixed set."""

    def __init__(self) -> None:
        self._documents: dict[tuple[str, ...], bytes] = {}
        self._rendering = asyncio.Lock()

    async def respond(self, request: Request, key: tuple[str, ...], render: Callable[[], bytes]) -> Response:
        """Return the document for a key, and render it in a thread if it is not cached."""
        if key not in self._documents:
            async with self._rendering:
                if key not in self._documents:
                    self._documents[key] = await asyncio.to_thread(lambda: gzip.compress(render(), COMPRESSION_LEVEL))
        body, headers = self._documents[key], {"Vary": "Accept-Encoding, Accept-Language, Cookie"}
        if "gzip" in request.headers.get("accept-encoding", ""):
            return Response(body, media_type="application/json", headers={**headers, "Content-Encoding": "gzip"})
        return Response(gzip.decompress(body), media_type="application/json", headers=headers)
