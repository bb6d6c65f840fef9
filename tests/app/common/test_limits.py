"""Rate, connection and request size limits, and request timeouts."""

from __future__ import annotations

import select
import shutil
import socket
from typing import TYPE_CHECKING

import httpx
import pytest
from starlette.requests import HTTPConnection

import app.common.http.request_body
import app.common.http.request_timeout
from app.common.errors import RequestError
from app.common.http.rate_limits import FORGET_AT, ConnectionCounter, TokenBucket, address_of
from app.lab.offline import log_reading
from app.server.application import create_app
from app.teaching.roster.upload import parse_upload
from tests.app.browser import Browser
from tests.app.classmates import person
from tests.app.line import NO_CERTIFICATES
from tests.app.waiting import ManualClock, wait_until
from tests.courses.term import Term
from tools.bench.load.line import Line, Refused, room_path

if TYPE_CHECKING:
    from tests.app.conftest import MakeSettings
    from tests.app.conftest import Serve as StartServer

HUNDRED_MB = 100 * 1024 * 1024


def is_closed(connection: socket.socket, send: bytes = b"") -> bool:
    """Send some bytes, and return whether the server has closed the connection."""
    try:
        connection.sendall(send)
        readable, _, _ = select.select([connection], [], [], 0)
        return bool(readable) and connection.recv(1) == b""
    except OSError:
        return True


def test_allowance_permits_a_burst_and_refills_evenly() -> None:
    clock = ManualClock()
    allowance = TokenBucket(6, clock)
    assert [allowance.take("a") for _ in range(7)] == [0] * 6 + [10]
    clock.now_s += 4
    assert allowance.take("a") == 6, "it says how long"
    clock.now_s += 6
    assert allowance.take("a") == 0
    assert allowance.take("a") == 10
    assert allowance.take("b") == 0, "another address has its own"


def test_addresses_with_a_full_allowance_are_evicted() -> None:
    clock = ManualClock()
    allowance = TokenBucket(60, clock)
    for number in range(FORGET_AT):
        allowance.take(str(number))
    clock.now_s += 61
    allowance.take("one more")
    assert len(allowance) == 1


def test_connections_are_counted_by_address() -> None:
    presence = ConnectionCounter(2)
    assert [presence.enter("a"), presence.enter("a"), presence.enter("a"), presence.enter("b")] == [
        True,
        True,
        False,
        True,
    ]
    presence.leave("a")
    assert presence.enter("a")


@pytest.mark.parametrize(
    ("host", "counted_as"),
    [
        ("203.0.113.7", "203.0.113.7"),
        ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::"),
        ("2001:db8:1:2:ffff::1", "2001:db8:1:2::"),
        ("::ffff:203.0.113.7", "203.0.113.7"),
        ("fe80::1%eth0", "fe80::"),
        ("testclient", "testclient"),
    ],
)
def test_ipv6_addresses_are_grouped_by_64_bit_prefix(host: str, counted_as: str) -> None:
    assert address_of(HTTPConnection({"type": "http", "client": (host, 1), "headers": []})) == counted_as


def test_room_creation_is_rate_limited(make_settings: MakeSettings) -> None:
    client = Browser(create_app(make_settings(max_openings=2)))
    assert [client.post("/api/rooms", json={}).status_code for _ in range(3)] == [201, 201, 429]
    answer = client.post("/api/rooms", json={})
    assert answer.json()["code"] == "openings_limit"
    assert answer.json()["legal"] == "at most 2 rooms a minute"
    assert 1 <= int(answer.headers["Retry-After"]) <= 30


def test_log_uploads_are_rate_limited(make_settings: MakeSettings, monkeypatch) -> None:
    # The allowance must not refill while a worker starts.
    monkeypatch.setattr(TokenBucket.__init__, "__defaults__", (ManualClock(),))
    client = Browser(create_app(make_settings(max_openings=2)))
    log = {"content": "{}", "headers": {"content-type": "application/x-ndjson"}}
    assert [client.post("/api/imports", **log).status_code for _ in range(3)] == [201, 201, 429]
    assert client.post("/api/imports", **log).json()["legal"] == "at most 2 logs a minute"


def test_a_log_of_an_unknown_format_has_the_limit_on_lines(monkeypatch):
    monkeypatch.setattr(log_reading, "MAX_LINES", 5)
    allowed, refused = (log_reading.read_first(b"node 1 became leader in term 2\n" * count) for count in (5, 6))
    assert (allowed.wants_pattern, refused.wants_pattern, refused.line) == (True, False, 6)
    assert "more than 5 lines" in refused.says


def test_a_pasted_roster_may_have_3_mb():
    def text(size):
        return "Name,Notes\n" + "".join(f"Student {number},{'é' * 497}\n" for number in range(size))

    assert len(text(2_975).encode()) < 3_000_000 < len(text(2_985).encode())
    assert len(parse_upload(text(2_975)).students) == 2_975
    with pytest.raises(RequestError, match="larger than 3 MB"):
        parse_upload(text(2_985))


def test_large_json_bodies_are_refused_in_the_senders_unit(make_settings):
    client = Browser(create_app(make_settings()))
    assert client.post("/api/tables", json={"content": "AAAA" * 2**20}).json()["legal"] == "a file of at most 3 MB"
    for value in ([], "\\", '"'):
        assert (
            client.post("/api/rooms", json={"script": [value] * 60_000}).json()["legal"] == "at most 50,000 JSON values"
        )
    assert client.post("/api/rooms", json={"lesson": '\\",[{' * 60_000}).json()["legal"] == "at most 200 characters"


@pytest.mark.slow
def test_a_valid_body_may_have_any_number_of_values(serve):
    term = Term.create(serve())
    term.assign("homework")
    path, columns = f"{term.path}/export", {str(number): "Column" for number in range(60_000)}
    assert term.owner.ask("POST", path, {"form": "csv", "columns": columns})["content"]
    assert term.owner.refused("POST", path, {"form": "pdf", "columns": columns}) == (422, "bad_body")


@pytest.mark.slow
def test_a_long_script_and_its_mistakes_come_back_from_a_worker(serve):
    served, script = serve(), "cluster S1 S2\n" + "# A comment.\n" * 2_000
    room = served.room(served.open_room(script=script + "run until leaders = 1 and not stuck; crash S1")["room"])
    assert not room.session.world(room.branch).server(1).up
    error = person(served).ask("POST", "/api/rooms", {"script": script + "crush S1"}, 422)
    assert (error["code"], error["where"]) == ("bad_script", "script:2002:1")


@pytest.mark.slow
@pytest.mark.one_server(reason="deletes the checkpoints in the data folder")
def test_a_script_with_many_actions_is_restored_from_the_journal(serve):
    served = serve()
    seat = served.open_room(script="cluster S1 S2\n" + "cut S1-S2; heal\n" * 300)
    path = f"/api/rooms/{seat['room']}/script?key={seat['watch']}"
    served.stop()
    shutil.rmtree(served.data_folder() / "checkpoints", ignore_errors=True)
    assert person(serve()).client.get(path).text.count("cut S1-S2") == 300


def test_full_server_returns_503_with_retry_after(make_settings: MakeSettings) -> None:
    app = create_app(make_settings(max_rooms=1))
    client = Browser(app)
    room = client.post("/api/rooms", json={}).json()["room"]
    app.state.context.rooms.find(room).enter("watch")
    answer = client.post("/api/rooms", json={})
    assert (answer.status_code, answer.json()["code"], answer.headers["Retry-After"]) == (503, "rooms_limit", "60")


def test_connections_per_address_are_limited(serve: StartServer) -> None:
    served = serve(max_connections=2)
    seat = served.open_room()
    lines = [Line(served.port, room_path(seat["room"], seat["watch"])) for _ in range(2)]
    with pytest.raises(Refused, match="429") as refused:
        Line(served.port, room_path(seat["room"], seat["watch"]))
    assert "retry-after: 10" in refused.value.head.lower()
    lines.pop().close()

    def reconnect() -> bool:
        try:
            lines.append(Line(served.port, room_path(seat["room"], seat["watch"])))
        except Refused:
            return False
        return True

    wait_until(reconnect)
    for line in lines:
        line.close()


def test_oversized_body_is_rejected_before_it_is_read(serve: StartServer) -> None:
    served = serve()
    with socket.create_connection(("127.0.0.1", served.port), timeout=120) as line:
        head = f"POST /api/rooms HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: {HUNDRED_MB}"
        line.sendall(f"{head}\r\n\r\n".encode())
        assert b" 413 " in line.recv(4_096), "nothing of it was sent yet"


@pytest.mark.slow
def test_chunked_body_is_rejected_at_the_size_limit(serve: StartServer) -> None:
    served = serve()
    sent = 0

    def endless() -> object:
        nonlocal sent
        while sent < HUNDRED_MB:
            sent += 65_536
            yield b"x" * 65_536

    answer = httpx.post(
        f"{served.http}/api/rooms",
        content=endless(),
        headers={"content-type": "application/json"},
        verify=NO_CERTIFICATES,
        timeout=120,
    )  # type: ignore[arg-type]
    assert answer.status_code == 413
    assert answer.json()["code"] == "too_large"


@pytest.mark.parametrize(
    ("path", "kind"),
    [("rooms", "application/json"), ("classes/look", "application/json"), ("imports", "application/x-ndjson")],
)
@pytest.mark.slow
def test_incomplete_body_times_out(serve: StartServer, monkeypatch: pytest.MonkeyPatch, path: str, kind: str) -> None:
    monkeypatch.setattr(app.common.http.request_body, "BODY_S", 0.3)
    served = serve()
    with socket.create_connection(("127.0.0.1", served.port), timeout=120) as line:
        head = f"POST /api/{path} HTTP/1.1\r\nHost: x\r\nContent-Type: {kind}\r\nContent-Length: 9"
        line.sendall(f"{head}\r\n\r\n{{".encode())
        assert b" 408 " in line.recv(4_096)


@pytest.mark.parametrize("begun", [b"", b"GET / HTTP/1.1\r\nHost: x\r\n"])
@pytest.mark.slow
def test_incomplete_request_head_times_out(serve: StartServer, monkeypatch: pytest.MonkeyPatch, begun: bytes) -> None:
    monkeypatch.setattr(app.common.http.request_timeout, "HEAD_S", 0.5)
    served = serve()
    with socket.create_connection(("127.0.0.1", served.port), timeout=120) as line:
        line.sendall(begun)
        # Trickling bytes must not extend the timeout.
        wait_until(lambda: is_closed(line, send=b"x" if begun else b""))


@pytest.mark.slow
def test_head_timeout_does_not_apply_to_a_pipelined_request_body(
    serve: StartServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    served = serve()
    with socket.create_connection(("127.0.0.1", served.port), timeout=120) as line:
        # Shorten the timeout only after the first one has started, so that a slow test is not disconnected.
        wait_until(lambda: any(connection._waiting for connection in list(served.server.server_state.connections)))
        monkeypatch.setattr(app.common.http.request_timeout, "HEAD_S", 0.3)
        head = "POST /api/rooms HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 2\r\n\r\n"
        line.sendall(f"GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n{head}".encode())
        assert b" 200 " in line.recv(4_096)
        # When a newer idle connection is closed, the timeout has passed for this one too.
        with socket.create_connection(("127.0.0.1", served.port), timeout=120) as idle:
            wait_until(lambda: is_closed(idle))
        line.sendall(b"{}")
        told = b""
        while b" 201 " not in told:
            received = line.recv(4_096)
            assert received, told
            told += received


@pytest.mark.slow
def test_head_timeout_does_not_close_active_connections(serve: StartServer, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(app.common.http.request_timeout, "HEAD_S", 1.0)
    served = serve()
    seat = served.open_room()
    line = served.join(seat)
    with (
        httpx.Client(timeout=120, verify=NO_CERTIFICATES) as client,
        socket.create_connection(("127.0.0.1", served.port)) as idle,
    ):
        # Keep sending requests until a newer idle connection has timed out.
        wait_until(lambda: client.get(f"{served.http}/healthz").raise_for_status() and is_closed(idle))
    line.send(type="seek", request=1, branch="main", position=0)
    line.until("keyframe", lambda frame: frame["position"] == 0)
