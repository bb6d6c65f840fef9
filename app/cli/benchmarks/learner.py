"""A learner in a room of their own, without a socket."""

import json
from collections.abc import Iterable
from typing import Any

from app.common.monitoring.metrics import Metrics
from app.common.settings import Settings
from app.common.wire.browser import StepOn, read_frame
from app.common.wire.server import ServerFrame
from app.lab.live.commands import handle_frame
from app.lab.live.room import Room
from raft_core.script import parse


class Learner:
    """A room, and the viewer who controls it."""

    def __init__(self, cluster: str) -> None:
        self.room = Room(parse(cluster).scenario, Settings(max_rate=1_000), Metrics())
        self._viewer = self.room.enter("control")

    async def ask(self, **frame: object) -> dict[str, Any]:
        """Send a frame about the main branch, and return the reply."""
        text = json.dumps({"request": 1, "branch": "main", **frame})
        reply = await handle_frame(self.room, self._viewer, read_frame(text, len(text)))
        return dict(json.loads(reply.encode() if isinstance(reply, ServerFrame) else reply or "{}"))

    async def step(self) -> None:
        """Take one step."""
        await handle_frame(self.room, self._viewer, StepOn(type="step", request=1, count=1))

    async def play(self, lines: Iterable[str]) -> int:
        """Run lines of a script, and return the position of the last `isolate`."""
        cut = 0
        for line in lines:
            reply = await self.ask(type="intervene", directive=line, position=None, is_whole=True)
            cut = reply["position"] if line.startswith("isolate") else cut
        return cut
