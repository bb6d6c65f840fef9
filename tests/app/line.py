"""A synchronous WebSocket client, and a handle for a running test server."""

from __future__ import annotations

import asyncio
import json
import ssl
import threading
from collections.abc import Callable, Coroutine
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from time import monotonic
from typing import Any, Final

import httpx
import uvicorn
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import ClientConnection, connect
from websockets.typing import Origin, Subprotocol

from app.common.wire import PROTOCOL
from app.lab.live.room import Room
from app.teaching.context import Context

Frame = dict[str, Any]
PATIENCE_S: Final = 120.0
NO_CERTIFICATES: Final = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
"""For plain HTTP clients, each of which would otherwise spend 30 ms loading CA certificates."""


def anything(_: Frame) -> bool:
    """Match any frame."""
    return True


@dataclass
class Line:
    """A WebSocket connection that records the frames it receives."""

    socket: ClientConnection
    seen: list[Frame] = field(default_factory=list)

    def send(self, **frame: object) -> None:
        """Send a frame."""
        self.socket.send(json.dumps(frame))

    def receive(self, timeout_s: float = PATIENCE_S) -> Frame:
        """Receive the next frame."""
        text = self.socket.recv(timeout=timeout_s)
        frame: Frame = json.loads(text)
        self.seen.append(frame)
        return frame

    def until(self, kind: str, where: Callable[[Frame], bool] = anything) -> Frame:
        """Receive frames until one has the given type and satisfies `where`, and return it."""
        deadline = monotonic() + PATIENCE_S
        while monotonic() < deadline:
            frame = self.receive()
            if frame["type"] == kind and where(frame):
                return frame
        raise AssertionError(f"no {kind} came; {[frame['type'] for frame in self.seen[-20:]]}")

    def until_position(self, position: int, branch: str = "main") -> None:
        """Wait until the steps up to a position have arrived."""

        def reaches(frame: Frame) -> bool:
            return frame["branch"] == branch and any(step["position"] >= position for step in frame["steps"])

        if position not in self.positions(branch):
            self.until("steps", reaches)

    def positions(self, branch: str = "main") -> list[int]:
        """Return the positions of a branch's received steps, in order of arrival."""
        frames = [frame for frame in self.seen if frame["type"] == "steps" and frame["branch"] == branch]
        return [step["position"] for frame in frames for step in frame["steps"]]

    def ended_with(self) -> int:
        """Read until the connection closes, and return the close code."""
        try:
            while True:
                self.receive()
        except ConnectionClosed as closed:
            return closed.rcvd.code if closed.rcvd is not None else 1006


@dataclass
class Served:
    """A running test server."""

    port: int
    context: Context
    server: uvicorn.Server
    thread: threading.Thread
    lines: ExitStack = field(default_factory=ExitStack)

    @property
    def http(self) -> str:
        """The server's base URL."""
        return f"http://127.0.0.1:{self.port}"

    def run[T](self, work: Coroutine[Any, Any, T]) -> T:
        """Run a coroutine on the server's event loop and return its result."""
        return asyncio.run_coroutine_threadsafe(work, self.server.servers[0].get_loop()).result(PATIENCE_S)

    @property
    def contexts(self) -> list[Context]:
        """The services of every server behind this address."""
        return [self.context]

    @property
    def servers(self) -> list[Served]:
        """Every server behind this address."""
        return [self]

    def data_folder(self) -> Path:
        """Return a folder with the server's journal and keys, for commands that read one."""
        return self.context.settings.data_dir

    def room(self, identity: str) -> Room:
        """Return a loaded room."""
        return self.context.rooms.find(identity)

    def stop(self) -> None:
        """Shut the server down gracefully and wait for it to exit."""
        self.lines.close()
        self.server.should_exit = True
        self.thread.join(timeout=PATIENCE_S)

    def open_room(self, **wish: str) -> dict[str, str]:
        """Create a room and return its ID and keys."""
        answer = httpx.post(f"{self.http}/api/rooms", json=wish, verify=NO_CERTIFICATES, timeout=PATIENCE_S)
        assert answer.status_code == 201, answer.text
        seat: dict[str, str] = answer.json()
        return seat

    def address(self, seat: dict[str, str], role: str = "control", resume: str = "") -> str:
        """Return the WebSocket URL of a room."""
        return f"ws://127.0.0.1:{self.port}/ws/rooms/{seat['room']}?key={seat[role]}{resume}"

    def join(
        self,
        seat: dict[str, str],
        role: str = "control",
        resume: str = "",
        origin: str | None = None,
        **options: Any,
    ) -> Line:
        """Connect to a room."""
        connection = connect(
            self.address(seat, role, resume),
            subprotocols=[Subprotocol(PROTOCOL)],
            origin=Origin(origin) if origin is not None else None,
            max_size=None,
            compression=None,
            close_timeout=0.5,
            **options,
            open_timeout=PATIENCE_S,
        )
        return Line(self.lines.enter_context(connection))
