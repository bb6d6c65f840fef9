"""Graceful shutdown: viewers are notified, and stalled clients delay it only for a bounded time.

Exact durations are measured in virtual time. The subprocess tests cover signals and real connections.
"""

from __future__ import annotations

import asyncio
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack, closing
from pathlib import Path
from time import monotonic

import httpx
import pytest

from app.server.serving import LabServer, configure, listen
from tests.app.line import NO_CERTIFICATES
from tests.app.waiting import TIMEOUT_S, VirtualTimeLoop, eventually, wait_until
from tests.app.watching import room_of
from tools.bench.load.crowd import Crowd
from tools.bench.load.measures import CLUSTER, Presenter, stall
from tools.bench.server import Server

SERVICE_RESTART = 1012
STOP_S = 5.0
CLOSE_S = 2.0
"""The documented time that connections get to close, after `stop_seconds`."""
POLLING_S = 0.3
"""A margin for uvicorn, which checks its state every 0.1 s."""
UNFINISHED_REQUEST = (
    b"POST /api/rooms HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 9\r\n\r\n{"
)


@pytest.mark.parametrize(
    ("stalled_viewer", "stalled_request", "expected_s"),
    [(False, False, 0), (True, False, STOP_S), (False, True, CLOSE_S), (True, True, STOP_S + CLOSE_S)],
)
def test_shutdown_waits_for_stalled_clients_only_up_to_its_limits(
    make_settings, stalled_viewer, stalled_request, expected_s
):
    settings = make_settings(stop_seconds=STOP_S)
    config = configure(settings)
    # The lifespan handler saves rooms in a thread, which cannot run in virtual time.
    config.lifespan = "off"
    server, context = LabServer(config), config.app.state.context

    async def measure(listener, client):
        serving = asyncio.create_task(server.serve([listener]))
        await eventually(lambda: server.started)
        client.connect(listener.getsockname())
        await eventually(lambda: server.server_state.connections)
        if stalled_viewer:
            room = room_of(settings)
            context.rooms.add(room)
            room.enter("watch")
        if stalled_request:
            client.sendall(UNFINISHED_REQUEST)
            await eventually(lambda: server.server_state.tasks)
        loop = asyncio.get_running_loop()
        began = loop.time()
        server.should_exit = True
        await serving
        elapsed_s = loop.time() - began
        client.close()
        await eventually(lambda: not server.server_state.connections)
        return elapsed_s

    with (
        closing(context.journal),
        listen(settings) as listener,
        socket.socket() as client,
        asyncio.Runner(loop_factory=VirtualTimeLoop) as runner,
    ):
        assert expected_s <= runner.run(measure(listener, client)) <= expected_s + POLLING_S


@pytest.fixture
def process(tmp_path):
    """Start `orbital-raft serve` in a subprocess that never drops a stalled viewer before shutdown."""
    program = Path(sys.executable).with_name("orbital-raft")
    options = ["--port", "0", "--no-open", "--data-dir", tmp_path / "data"]
    options += ["--stop-seconds", "1", "--stall-seconds", str(5 * TIMEOUT_S)]
    with (
        (tmp_path / "log").open("w", encoding="utf-8") as log,
        subprocess.Popen([program, "serve", *options], stdout=subprocess.PIPE, stderr=log, text=True) as running,
    ):
        yield running
        running.kill()
    assert "Traceback" not in (tmp_path / "log").read_text(encoding="utf-8")


@pytest.fixture
def port(process):
    """Return the server's port once it responds. It prints its URL before it installs its signal handlers."""
    number = int(process.stdout.readline().split()[4].rstrip("/").rsplit(":", 1)[1])
    assert httpx.get(f"http://127.0.0.1:{number}/healthz", timeout=TIMEOUT_S, verify=NO_CERTIFICATES).status_code == 200
    return number


@pytest.mark.slow
def test_sigterm_notifies_viewers_and_exits_despite_a_stalled_one(process, port):
    with ExitStack() as stack:
        server, crowd = Server(port), stack.enter_context(closing(Crowd()))

        def receive_until(condition):
            wait_until(lambda: crowd.run(monotonic() + 0.05) or condition())

        seat = server.open_room(CLUSTER.format(seed=7))
        presenter = Presenter(crowd.join(port, seat, "control"))
        followers = [crowd.join(port, seat) for _ in range(5)]
        stack.enter_context(socket.create_connection(("127.0.0.1", port)))
        stack.enter_context(closing(stall(server, seat)))
        presenter.act()
        receive_until(lambda: presenter.viewer.accepted and all(viewer.steps for viewer in followers))

        process.send_signal(signal.SIGTERM)
        receive_until(lambda: all(viewer.line.code is not None for viewer in crowd.viewers))
        assert [viewer.line.code for viewer in crowd.viewers] == [SERVICE_RESTART] * 6
        assert all(viewer.missing == 0 and viewer.errors == [] for viewer in followers)
        assert process.wait(TIMEOUT_S) == 0


@pytest.mark.slow
@pytest.mark.usefixtures("port")
@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT], ids=["SIGTERM", "SIGINT"])
def test_signal_stops_an_idle_server_cleanly(process, number):
    """A process that the signal itself ends would leak the semaphores of its workers."""
    process.send_signal(number)
    assert process.wait(TIMEOUT_S) == 0
