"""Clients that act as the members of a class on a running server."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

import httpx
from websockets.sync.client import connect
from websockets.typing import Subprotocol

from app.common.wire import PROTOCOL
from app.lab.live.recording import is_signed
from raft_core.trace.read import read_trace
from raft_core.trace.verify import verify
from tests.app.line import NO_CERTIFICATES, Frame, Line, Served

LESSON = "the-raft-algorithm"
SCENARIO = "an-election"
QUESTION = "what-a-timeout-does"
"""The scenario's first question, which is asked immediately."""


@dataclass
class Person:
    """A class member's HTTP client, with its cookies and the response it received on joining."""

    served: Served
    client: httpx.Client
    course: dict[str, Any] = field(default_factory=dict)

    def ask(self, method: str, path: str, body: object = None, status: int = 200) -> Any:
        """Send a request, assert its status and return its JSON body."""
        options: dict[str, Any] = {"json": body} if body is not None else {}
        answer = self.client.request(method, path, **options)
        assert answer.status_code == status, f"{answer.status_code} {answer.text}"
        return answer.json()

    def refused(self, method: str, path: str, body: object = None) -> tuple[int, str]:
        """Send a request that should fail, and return its status and error code."""
        answer = self.client.request(method, path, json=body)
        document = answer.json()
        assert document.keys() == {"code", "says", "where", "legal"}, answer.text
        assert document["says"].endswith("."), answer.text
        return answer.status_code, document["code"]

    @property
    def path(self) -> str:
        """The API path of the class."""
        return f"/api/classes/{self.course['class']}"

    @property
    def id(self) -> str:
        """The member's ID."""
        identity: str = self.course["member"]
        return identity

    def join(self, code: str, name: str, **more: object) -> Person:
        """Join a class."""
        answer = self.client.post("/api/classes/join", json={"code": code, "name": name, **more})
        assert answer.status_code in (200, 201), answer.text
        self.course = answer.json()
        return self

    def whole(self) -> Frame:
        """Fetch the class document as this member sees it."""
        frame: Frame = self.ask("GET", self.path)
        return frame

    def watch(self) -> Line:
        """Connect to the class WebSocket."""
        return self._line(f"/ws/classes/{self.course['class']}")

    def enter(self, seat: dict[str, str] | None = None) -> Line:
        """Connect to a room, by default the presenter's."""
        seat = seat if seat is not None else self.course["seat"]
        line = self._line(f"/ws/rooms/{seat['room']}?key={seat['key']}")
        line.until("welcome")
        return line

    def explore(self, status: int = 201, **wish: object) -> dict[str, str]:
        """Open the member's private room and return its ID and key."""
        seat: dict[str, str] = self.ask("POST", f"{self.path}/explore", wish, status)["seat"]
        return seat

    def _line(self, path: str) -> Line:
        cookies = "; ".join(f"{name}={value}" for name, value in self.client.cookies.items())
        connection = connect(
            f"ws://127.0.0.1:{self.served.port}{path}",
            subprotocols=[Subprotocol(PROTOCOL)],
            additional_headers={"Cookie": cookies},
            max_size=None,
            compression=None,
            close_timeout=0.5,
            open_timeout=120,
        )
        return Line(self.served.lines.enter_context(connection))


def person(served: Served) -> Person:
    """Create a client without cookies."""
    client = httpx.Client(base_url=served.http, timeout=120, verify=NO_CERTIFICATES)
    return Person(served, served.lines.enter_context(client))


def instructor(served: Served) -> Person:
    """Create a client that is signed in with the instructor key."""
    who = person(served)
    who.ask("POST", "/api/instructor", {"key": served.context.lectures.instructor.fresh})
    return who


def presenter(served: Served, lesson: str | None = LESSON, scenario: str | None = SCENARIO, **more: str) -> Person:
    """Create a class and return its owner's client."""
    who = instructor(served)
    wish = {"title": "Tuesday group", "name": "Dr. Okafor", "lesson": lesson, "scenario": scenario, **more}
    who.course = who.ask("POST", "/api/classes", {"asks": "name", **wish}, 201)
    return who


def student(owner: Person, name: str) -> Person:
    """Join the owner's class with a new client."""
    return person(owner.served).join(owner.course["code"], name)


def receive_part(line: Line, part: str, where: Callable[[Any], bool]) -> Any:
    """Wait until a part of the class document satisfies `where`, in either a full or an incremental frame."""
    while True:
        frame = line.receive()
        if frame["type"] in ("class", "changes") and frame.get(part) and where(frame[part]):
            return frame[part]


def row_of(who: Person, student: Person) -> Frame:
    """Return a student's row from the dashboard of `who`."""
    (row,) = [row for row in who.whole()["rows"] if row["id"] == student.id]
    found: Frame = row
    return found


def act(line: Line, directive: str, branch: str = "main", position: int | None = None) -> Frame:
    """Send a directive and return the reply."""
    line.send(type="intervene", request=7, directive=directive, branch=branch, position=position)
    while True:
        frame = line.receive()
        if frame.get("request") == 7:
            return frame


def end_of(who: Person, seat: dict[str, str], branch: str = "main") -> Frame:
    """Download and verify a room's trace, and return its end record."""
    answer = httpx.get(
        f"{who.served.http}/api/rooms/{seat['room']}/trace",
        params={"key": seat["key"], "branch": branch},
        verify=NO_CERTIFICATES,
        timeout=120,
    )
    assert answer.status_code == 200, answer.text
    assert is_signed(answer.text, who.served.context.signer)
    assert verify(read_trace(answer.text)).identical
    frame: Frame = json.loads(answer.text.splitlines()[-2])
    return frame


def ask_class(lead: Line) -> None:
    """Wait until the presenter receives the first question."""
    lead.until("question", lambda frame: frame["id"] == QUESTION and frame["state"] == "open")


def vote(line: Line, choice: str | None, question: str = QUESTION) -> Frame:
    """Answer a question and return the reply."""
    line.send(type="answer", request=5, question=question, choice=choice)
    while True:
        frame = line.receive()
        if frame.get("request") == 5:
            return frame


def forget_room(served: Served, identity: str) -> None:
    """Delete a room and its saved data directly on the server."""
    rooms = served.context.rooms
    loop = served.server.servers[0].get_loop()
    asyncio.run_coroutine_threadsafe(rooms.forget(rooms.find(identity)), loop).result(10)


def course_path(staff: Person, path: str) -> str:
    """Return the API path of the course of the class or homework at `path`."""
    return "/api" + staff.client.get(f"{path}/grades").headers["location"].removesuffix("#gradebook")


def set_weights(staff: Person, path: str, **weights: float) -> None:
    """Replace the weights of the class or homework at `path`."""
    course = course_path(staff, path)
    (found,) = [each for each in staff.ask("GET", course)["assignments"] if path.endswith(f"/{each['target']}")]
    staff.ask("PATCH", f"{course}/assignments/{found['id']}", {"weights": dict.fromkeys(found["weights"]) | weights})


def set_roster(staff: Person, path: str, text: str, **more: object) -> Frame:
    """Upload the roster of the class or homework at `path`, and return the list that it then has."""
    staff.ask("PUT", f"{course_path(staff, path)}/roster", {"text": text, **more})
    listed: Frame = staff.ask("GET", f"{path}/list")
    return listed


def delete_on_request(who: Person, staff: Person, path: str) -> None:
    """Ask for the deletion of a student's work in the class or homework at `path`, and approve it."""
    who.ask("POST", f"{path}/forget", {}, 202)
    contexts = who.served.contexts
    sessions = [each for context in contexts for each in (*context.lectures.sessions, *context.homework.sessions)]
    (state,) = [each.state for each in sessions if each.state.id in path]
    (member,) = filter(state.asks_deletion, state.roster.members)
    staff.ask("POST", f"{path}/members/{member}/forget", {})
