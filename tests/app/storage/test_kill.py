"""A server that is killed with SIGKILL loses nothing that it acknowledged, in rooms or in a class."""

from __future__ import annotations

import random
import socket
import threading
from collections.abc import Iterator
from contextlib import closing, suppress
from dataclasses import dataclass, field
from itertools import cycle
from pathlib import Path
from time import monotonic, sleep
from typing import Any, Final

import httpx
import orjson
import pytest
from websockets.exceptions import WebSocketException
from websockets.sync.client import connect
from websockets.typing import Subprotocol

from app.common.wire import PROTOCOL
from tests import commands
from tests.app.line import NO_CERTIFICATES, Line
from tests.app.storage.killed_class import PATIENCE_S, Class
from tests.app.waiting import wait_until
from tests.lessons.samples import KINDS

ROOMS: Final = 25
"""The number of rooms active at each kill. It is large so that server startup does not dominate the test."""
MAX_LIFE_S: Final = 1.4
LINES: Final = (
    "crash S1",
    "restart S1",
    "cut S2 S3",
    "heal",
    "client c1 put x {}",
    "pause S4",
    "resume S4",
    "run 200ms",
)


class Server:
    """An `orbital-raft serve` subprocess that keeps its port and data folder across restarts."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        with closing(socket.create_server(("127.0.0.1", 0))) as free:
            self.port: int = free.getsockname()[1]
        self.process = None
        # Forked processes share a hash seed, and every restart should change it.
        self._new_interpreter = cycle((False, True))

    @property
    def http(self) -> str:
        """The server's base URL."""
        return f"http://127.0.0.1:{self.port}"

    def start(self) -> None:
        """Start the server and wait until it responds."""
        options: list[str | Path] = [
            "--port",
            str(self.port),
            "--data-dir",
            self.folder / "data",
            "--lessons-dir",
            KINDS,
            "--no-open",
        ]
        with (self.folder / "log").open("ab") as log:
            self.process = commands.start(["serve", *options], log, log, new_interpreter=next(self._new_interpreter))
        until = monotonic() + PATIENCE_S
        while monotonic() < until:
            with suppress(httpx.TransportError):
                if httpx.get(f"{self.http}/healthz", timeout=PATIENCE_S, verify=NO_CERTIFICATES).status_code == 200:
                    return
            sleep(0.05)
        raise AssertionError((self.folder / "log").read_text())

    def kill(self) -> None:
        """Kill the server with SIGKILL."""
        if self.process is not None:
            self.process.kill()
            self.process.wait(timeout=120)
            self.process = None


@dataclass
class Told:
    """The actions that the server acknowledged to one learner."""

    acts: list[tuple[str, int, str]] = field(default_factory=list)
    answers: list[tuple[str, str]] = field(default_factory=list)
    branches: set[str] = field(default_factory=set)


class Learner(threading.Thread):
    """A thread that acts in a room until the connection drops, and records what was acknowledged."""

    def __init__(self, server: Server, seat: dict[str, str], told: Told, seed: int) -> None:
        super().__init__(daemon=True)
        self.server = server
        self.seat = seat
        self.told = told
        self.dice = random.Random(seed)  # noqa: S311 - test data
        self.faults: list[BaseException] = []

    def run(self) -> None:
        """Act until the server is killed."""
        address = f"ws://127.0.0.1:{self.server.port}/ws/rooms/{self.seat['room']}?key={self.seat['control']}"
        try:
            with connect(
                address, subprotocols=[Subprotocol(PROTOCOL)], max_size=None, compression=None, open_timeout=PATIENCE_S
            ) as socket_:
                line = Line(socket_)
                assert line.receive(PATIENCE_S)["type"] == "welcome"
                for request in range(1, 10_000):
                    self.act(line, request)
        except WebSocketException, OSError, EOFError:
            pass
        except BaseException as fault:  # noqa: BLE001 - reported by the test
            self.faults.append(fault)

    def act(self, line: Line, request: int) -> None:
        """Perform one random action and record it if it is accepted."""
        question = next((f for f in reversed(line.seen) if f["type"] == "question" and f["state"] == "open"), None)
        if question is not None and self.dice.random() < 0.5:
            given = question["candidates"][0] if question["candidates"] else "1"
            answer = self.asked(line, request, type="answer", question=question["id"], choice=given)
            if answer["type"] == "accepted":
                self.told.answers.append((question["id"], given))
            return
        if self.told.acts and self.dice.random() < 0.05:
            branch, position, _ = self.dice.choice(self.told.acts)
            answer = self.asked(line, request, type="fork", branch=branch, position=position)
            if answer["type"] == "accepted":
                self.told.branches.add(answer["branch"])
            return
        directive = self.dice.choice(LINES).format(request)
        elsewhere = self.dice.random() < 0.2
        branch = self.dice.choice(sorted(self.told.branches | {"main"})) if elsewhere else self.active(line)
        answer = self.asked(line, request, type="intervene", directive=directive, branch=branch, position=None)
        if answer["type"] == "accepted" and not directive.startswith("run"):
            self.told.acts.append((answer["branch"], answer["position"], directive))

    def active(self, line: Line) -> str:
        """Return the most recently reported active branch."""
        branch: str = next(f["branch"] for f in reversed(line.seen) if f["type"] in ("branches", "welcome"))
        return branch

    def asked(self, line: Line, request: int, **frame: object) -> dict[str, Any]:
        """Send a request and return the reply."""
        line.send(request=request, **frame)
        while True:
            answer = line.receive(PATIENCE_S)
            if answer.get("request") == request:
                return answer


@pytest.fixture
def server(tmp_path: Path) -> Iterator[Server]:
    server = Server(tmp_path)
    yield server
    server.kill()


def check(server: Server, seat: dict[str, str], told: Told) -> None:
    """Assert that the room's traces contain every acknowledged action at its position."""
    key = {"key": seat["control"]}
    address = f"{server.http}/api/rooms/{seat['room']}"
    for branch in sorted({act[0] for act in told.acts} | told.branches | {"main"}):
        answer = httpx.get(
            f"{address}/trace", params={**key, "branch": branch}, timeout=PATIENCE_S, verify=NO_CERTIFICATES
        )
        assert answer.status_code == 200, answer.text
        lines = [orjson.loads(line) for line in answer.text.splitlines()]
        done = {(line["position"], line["directive"]) for line in lines if line["type"] == "intervention"}
        missing = [act for act in told.acts if act[0] == branch and act[1:] not in done]
        assert missing == []
        given = {(line["question"], line["choice"]) for line in lines if line["type"] == "answer"}
        assert branch != "main" or set(told.answers) <= given


def live_and_die(
    server: Server, course: Class, seats: list[dict[str, str]], told: list[Told], dice: random.Random, kills: int
) -> None:
    """Repeatedly kill the server under load, restart it, and check that acknowledged actions were saved."""
    for life in range(kills):
        learners = [Learner(server, seat, told[index], 100 * life + index) for index, seat in enumerate(seats)]
        for learner in learners:
            learner.start()
        everybody = [*learners, *course.begin(life)]
        sleep(dice.uniform(0.05, MAX_LIFE_S))
        if life == kills - 1:
            # On a slow machine, every earlier kill may have come before the class did anything.
            wait_until(lambda: any(each.acts for each in course.students))
            wait_until(lambda: any(each.ballots for each in course.students))
        server.kill()
        for each in everybody:
            each.join(timeout=PATIENCE_S)
            assert not each.is_alive()
            assert each.faults == []
        server.start()
        course.check()
        if life % 3 == 2:
            for seat, acknowledged in zip(seats, told, strict=True):
                check(server, seat, acknowledged)


@pytest.mark.slow
@pytest.mark.timeout(900)
@pytest.mark.ci_sample("3")
@pytest.mark.parametrize("count", [3, 6])
def test_acknowledged_actions_survive_sigkill(server: Server, count: int) -> None:
    dice = random.Random(4)  # noqa: S311 - test data
    server.start()
    lesson = {"lesson": "every-kind", "scenario": "a-number"}
    wishes = [{}, lesson, {"script": "cluster S1 S2 S3 S4 S5 seed=3"}] * ROOMS
    seats = [
        httpx.post(f"{server.http}/api/rooms", json=wish, timeout=PATIENCE_S, verify=NO_CERTIFICATES).json()
        for wish in wishes[:ROOMS]
    ]
    told = [Told() for _ in seats]
    key = (server.folder / "log").read_text().partition("The instructor key is ")[2].split()[0]
    with closing(Class(server, key)) as course:
        live_and_die(server, course, seats, told, dice, count)
    assert sum(len(each.acts) for each in told) > count
    assert any(each.acts for each in course.students)
    assert any(each.ballots for each in course.students)
    assert not [line for line in (server.folder / "log").read_text().splitlines() if '"level": "error"' in line]
