"""A class workload for the SIGKILL test, which records everything that the server acknowledged."""

from __future__ import annotations

import random
import threading
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any, Final, Protocol

import httpx
import orjson
from websockets.exceptions import WebSocketException
from websockets.sync.client import connect
from websockets.typing import Subprotocol

from app.common.wire import PROTOCOL
from tests.app.line import NO_CERTIFICATES, Line

PATIENCE_S: Final = 120.0
"""A generous timeout, because servers start slowly on a busy machine."""
STUDENTS: Final = 5
LINES: Final = ("crash S1", "restart S1", "isolate S2", "heal", "pause S3", "resume S3")


class Server(Protocol):
    """A server address that stays the same across restarts."""

    port: int

    @property
    def http(self) -> str: ...


@dataclass
class Told:
    """The actions that the server acknowledged to one student."""

    course: dict[str, Any] = field(default_factory=dict)
    cookies: dict[str, str] = field(default_factory=dict)
    ballots: dict[str, str] = field(default_factory=dict)
    seat: dict[str, str] | None = None
    acts: list[tuple[int, str]] = field(default_factory=list)


class Student(threading.Thread):
    """A thread that joins the class, votes, explores and sends directives until the connection drops."""

    def __init__(self, server: Server, code: str, told: Told, seed: int) -> None:
        super().__init__(daemon=True)
        self.server = server
        self.code = code
        self.told = told
        self.dice = random.Random(seed)  # noqa: S311 - test data
        self.faults: list[BaseException] = []

    def run(self) -> None:
        """Act until the server is killed."""
        try:
            with httpx.Client(
                base_url=self.server.http, timeout=PATIENCE_S, cookies=self.told.cookies, verify=NO_CERTIFICATES
            ) as client:
                self.take_part(client)
        except WebSocketException, OSError, EOFError, httpx.TransportError:
            pass
        except BaseException as fault:  # noqa: BLE001 - reported by the test
            self.faults.append(fault)

    def take_part(self, client: httpx.Client) -> None:
        """Join, vote, and then send random directives in a private room."""
        told = self.told
        answer = client.post("/api/classes/join", json={"code": self.code, "name": "Sam"})
        assert answer.status_code in (200, 201), answer.text
        assert told.course in ({}, {**answer.json(), "renamed": told.course.get("renamed")})
        told.course, told.cookies = answer.json(), {each.name: each.value or "" for each in client.cookies.jar}
        if not told.ballots:
            with self.line(told.course["seat"]) as line:
                question = Line(line).until("question")
                given = question["candidates"][0] if question["candidates"] else "1"
                reply = self.asked(Line(line), type="answer", question=question["id"], choice=given)
                if reply["type"] == "accepted":
                    told.ballots[question["id"]] = given
        explored = client.post(f"/api/classes/{told.course['class']}/explore", json={})
        assert explored.status_code in (200, 201), explored.text
        assert told.seat in (None, explored.json()["seat"])
        told.seat = explored.json()["seat"]
        with self.line(explored.json()["seat"]) as socket:
            line = Line(socket)
            while True:
                directive = self.dice.choice(LINES)
                reply = self.asked(line, type="intervene", directive=directive, branch="main", position=None)
                if reply["type"] == "accepted":
                    told.acts.append((reply["position"], directive))

    def line(self, seat: dict[str, str]) -> Any:
        """Connect to a room."""
        address = f"ws://127.0.0.1:{self.server.port}/ws/rooms/{seat['room']}?key={seat['key']}"
        return connect(
            address, subprotocols=[Subprotocol(PROTOCOL)], max_size=None, compression=None, open_timeout=PATIENCE_S
        )

    def asked(self, line: Line, **frame: object) -> dict[str, Any]:
        """Send a request and return the reply."""
        line.send(request=1, **frame)
        while True:
            answer = line.receive(PATIENCE_S)
            if answer.get("request") == 1:
                return answer


def check(server: Server, told: Told) -> None:
    """Assert that every action acknowledged to a student was saved."""
    if not told.course:
        return
    with httpx.Client(base_url=server.http, timeout=PATIENCE_S, cookies=told.cookies, verify=NO_CERTIFICATES) as client:
        whole = client.get(f"/api/classes/{told.course['class']}").json()
        assert whole["me"]["name"] == told.course["name"]
        ballots = {ballot["question"]: ballot["choice"] for ballot in whole["me"]["ballots"]}
        assert told.ballots.items() <= ballots.items()
        if told.seat is None:
            return
        assert whole["me"]["own"] == told.seat
        trace = client.get(f"/api/rooms/{told.seat['room']}/trace", params={"key": told.seat["key"]})
        assert trace.status_code == 200, trace.text
        lines = [orjson.loads(line) for line in trace.text.splitlines()]
        done = {(line["position"], line["directive"]) for line in lines if line["type"] == "intervention"}
        assert set(told.acts) <= done


class Class:
    """A class that gains a new student after each server restart."""

    def __init__(self, server: Server, instructor_key: str) -> None:
        self.server = server
        self.dice = random.Random(7)  # noqa: S311 - test data
        self.owner = httpx.Client(base_url=server.http, timeout=PATIENCE_S, verify=NO_CERTIFICATES)
        self.owner.post("/api/instructor", json={"key": instructor_key})
        wish = {"title": "T", "name": "Ada", "lesson": "every-kind", "scenario": "pick-a-server"}
        self.course = self.owner.post("/api/classes", json=wish).json()
        self.students = [Told(), Told()]
        self.hidden = False

    def begin(self, life: int) -> list[Student]:
        """Start some student threads, and change a class setting while they run."""
        self.students.append(Told())
        here = self.dice.sample(self.students, min(STUDENTS, len(self.students)))
        threads = [Student(self.server, self.course["code"], told, 100 * life + n) for n, told in enumerate(here)]
        for thread in threads:
            thread.start()
        with suppress(httpx.TransportError):
            changed = self.owner.patch(f"/api/classes/{self.course['class']}", json={"names_hidden": not self.hidden})
            self.hidden = changed.json()["names_hidden"]
        return threads

    def check(self) -> None:
        """Assert that no member, ballot or private room action was lost."""
        found = self.owner.get(f"/api/classes/{self.course['class']}").json()
        assert found["head"]["names_hidden"] == self.hidden
        for told in self.students:
            check(self.server, told)

    def close(self) -> None:
        """Close the presenter's client."""
        self.owner.close()
