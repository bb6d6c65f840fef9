"""A benchmark of a lecture's downtime when its server fails. Run it with the URL of an empty PostgreSQL database."""

from __future__ import annotations

import argparse
import json
import signal
import subprocess
import sys
from contextlib import ExitStack, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from time import monotonic, sleep
from typing import Final

import httpx
from websockets.exceptions import WebSocketException
from websockets.sync.client import connect
from websockets.typing import Subprotocol

from app.common.wire import PROTOCOL

STUDENTS: Final = 100
TIMEOUT_S: Final = 60.0
TARGET_S: Final = 10


class LoopbackServer:
    """A server process on loopback."""

    def __init__(self, stack: ExitStack, database: str) -> None:
        folder = stack.enter_context(TemporaryDirectory())
        options = ("--port", "0", "--database", database, "--data-dir", folder, "--log-level", "error")
        command = [str(Path(sys.executable).with_name("orbital-raft")), "serve", *options]
        self.process = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))  # noqa: S603
        stack.callback(self.process.kill)
        self.url = self.read_word()
        httpx.get(f"{self.url}readyz", timeout=TIMEOUT_S, trust_env=False).raise_for_status()

    def read_word(self) -> str:
        """Return the value in the next line of output: the address, and then a new instructor key."""
        words = self.process.stdout.readline().split() if self.process.stdout is not None else []
        if not words:
            sys.exit("orbital-raft: the server did not start")
        return str(words[4])


def main() -> None:
    """Print the time from each kind of failure until the presenter's next action is accepted."""
    parser = argparse.ArgumentParser("python -m app.cli.benchmarks.failover", description=__doc__)
    parser.add_argument("database", metavar="URL")
    database = parser.parse_args().database
    with ExitStack() as stack:
        holder = LoopbackServer(stack, database)
        seat = _open_lecture(holder)
        for name, number in (("stopped", signal.SIGTERM), ("killed", signal.SIGKILL), ("paused", signal.SIGSTOP)):
            other = LoopbackServer(stack, database)
            if not _act(other, seat):
                sys.exit("orbital-raft: the class does not work before the failure")
            start = monotonic()
            holder.process.send_signal(number)
            if number == signal.SIGTERM:
                holder.process.wait(TIMEOUT_S)
            while not _act(other, seat):
                if monotonic() - start > TIMEOUT_S:
                    sys.exit("orbital-raft: the class did not continue")
                sleep(0.1)
            print(f"the holder is {name:<8}{monotonic() - start:5.1f} s   (target: {TARGET_S} s)", flush=True)
            holder = other


def _open_lecture(server: LoopbackServer) -> dict[str, str]:
    """Create a lecture with students, and return the presenter's room and key."""
    with httpx.Client(base_url=server.url, timeout=TIMEOUT_S, trust_env=False) as client:
        client.post("api/instructor", json={"key": server.read_word()}).raise_for_status()
        opened = client.post("api/classes", json={"title": "Lecture", "name": "Presenter"}).raise_for_status().json()
        for number in range(STUDENTS):
            client.cookies.clear()
            client.post("api/classes/join", json={"code": opened["code"], "name": f"Student {number}"})
    seat: dict[str, str] = opened["seat"]
    return seat


def _act(server: LoopbackServer, seat: dict[str, str]) -> bool:
    """Connect to the room through a server, and return whether an action is accepted."""
    url = f"{server.url.replace('http', 'ws')}ws/rooms/{seat['room']}?key={seat['key']}"
    action = {"type": "intervene", "request": 1, "directive": "run 10ms", "branch": "main", "position": None}
    with (
        suppress(WebSocketException, OSError),
        connect(url, subprotocols=[Subprotocol(PROTOCOL)], open_timeout=TIMEOUT_S, max_size=None, proxy=None) as socket,
    ):
        socket.send(json.dumps(action))
        while (frame := json.loads(socket.recv(TIMEOUT_S))).get("request") != 1:
            pass
        return bool(frame["type"] == "accepted")
    return False


if __name__ == "__main__":
    main()
