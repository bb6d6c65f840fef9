"""Worker processes are replaced when they die, and visitors cannot hold up a class."""

import asyncio
import multiprocessing
import os
import signal
import time
from importlib import import_module

import pytest
from starlette.requests import HTTPConnection

from app.common import workers as workers_module
from app.common.errors import RequestError
from app.common.http.rate_limits import JobLimit
from app.common.workers import Workers
from app.lab.live.metronome import Metronome
from app.lab.live.recording import script_in_slices, script_of, trace_in_slices
from app.lab.live.turns import wait_for_turn
from app.lab.routes.log_imports import LOG_TYPE
from app.lab.routes.public_turns import PublicTurns
from app.server.application import create_app
from raft_core.script import parse
from raft_core.session import Session
from raft_core.trace import digest
from raft_core.trace.record import Header, write_trace
from tests.app.browser import Browser, error_of, opened
from tests.app.waiting import eventually

FOREVER_S = 3_600
LONG = "cluster S1 S2 S3\nrun until leader != none within 10s\nset load=100\nrun 1s\n"


@pytest.fixture
def workers(monkeypatch):
    """Return workers whose processes are spawned, as in production."""
    monkeypatch.setattr(workers_module, "get_context", multiprocessing.get_context)
    workers = Workers(1)
    yield workers
    workers.kill()


@pytest.mark.slow
def test_job_runs_again_if_its_worker_has_died(workers):
    async def scenario():
        first = await workers.submit(os.getpid)
        os.kill(first, signal.SIGTERM)
        assert await workers.submit(os.getpid) != first

    asyncio.run(scenario())


@pytest.mark.slow
def test_job_that_kills_its_workers_fails_alone(workers):
    async def scenario():
        fatal, following = workers.submit(os._exit, 1), workers.submit(abs, -7)
        with pytest.raises(RequestError, match="busy"):
            await fatal
        assert await following == 7
        assert await workers.are_working()

    asyncio.run(scenario())


@pytest.mark.slow
def test_server_is_not_ready_while_no_worker_can_start(app, client, monkeypatch):
    def out_of_memory(*_):
        raise OSError("Cannot allocate memory")

    async def submit():
        await app.state.context.workers.submit(int)

    with monkeypatch.context() as patch:
        patch.setattr(workers_module, "_Process", out_of_memory)
        with pytest.raises(RequestError):
            asyncio.run(submit())
        response = client.get("/readyz")
        assert (response.status_code, response.json()) == (503, {"status": "no-workers"})
    assert client.get("/readyz").status_code == 200


@pytest.mark.slow
def test_graded_job_does_not_wait_for_public_ones_and_closing_refuses_them(workers):
    async def scenario():
        public = [workers.for_visitor("a").submit(time.sleep, FOREVER_S) for _ in range(2)]
        assert await workers.submit(abs, -7) == 7
        workers.kill()
        for error in await asyncio.gather(*public, workers.submit(int), return_exceptions=True):
            assert (error.status, error.headers) == (503, {"Retry-After": "5"})

    asyncio.run(scenario())


@pytest.mark.slow
def test_visitors_take_turns(workers, tmp_path):
    gate = tmp_path / "gate"

    async def scenario():
        wait = f"import os, time\nwhile not os.path.exists({str(gate)!r}): time.sleep(0.01)"
        first = workers.for_visitor("c").submit(exec, wait)
        jobs = [workers.for_visitor(address).submit(time.monotonic_ns) for address in "aaab"]
        gate.touch()
        await first
        times = await asyncio.gather(*jobs)
        assert times[0] <= times[3] <= times[1]

    asyncio.run(scenario())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("job", "code"),
    [((exec, "while True: pass"), "too_long"), ((time.sleep, FOREVER_S), "busy")],
    ids=["computes", "gets no processor time"],
)
def test_public_jobs_are_limited_in_time(monkeypatch, job, code):
    monkeypatch.setattr(workers_module, "PUBLIC_RUN_S", 3)
    # The test's own machine may be overloaded.
    monkeypatch.setattr(workers_module, "MIN_SHARE", 0.005)
    monkeypatch.setattr(workers_module, "PUBLIC_WAIT_S", 0.5)
    visitor = Workers(1).for_visitor("a")

    async def scenario():
        jobs = [visitor.submit(*job) for _ in range(3)]
        running, _, waiting = await asyncio.gather(*jobs, return_exceptions=True)
        assert (running.code, waiting.code) == (code, "busy")

    try:
        asyncio.run(scenario())
    finally:
        visitor.kill()


@pytest.mark.slow
def test_start_of_a_worker_does_not_count_towards_the_time_limit(monkeypatch, tmp_path):
    source = "import multiprocessing, time\nif multiprocessing.parent_process(): time.sleep(3)\ndef job(): return 7\n"
    (tmp_path / "slow_to_import.py").write_text(source, encoding="utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(workers_module, "PUBLIC_RUN_S", 2)
    visitor = Workers(1).for_visitor("a")

    async def scenario():
        return await visitor.submit(import_module("slow_to_import").job)

    try:
        assert asyncio.run(scenario()) == 7
    finally:
        visitor.kill()


@pytest.mark.parametrize("kind", ["practice", "log", "export", "trace"])
@pytest.mark.slow
def test_public_routes_submit_public_jobs_and_refuse_too_many(make_settings, monkeypatch, kind):
    client, visitors = Browser(create_app(make_settings(max_jobs=2))), []
    seat = opened(client)
    room, key = f"/api/rooms/{seat['room']}", {"key": seat["control"]}
    method, path, options = {
        "practice": ("GET", "/api/practice/who-votes", {}),
        "log": ("POST", "/api/imports", {"content": "a line", "headers": {"content-type": LOG_TYPE}}),
        "export": ("GET", f"{room}/export/shiviz", {"params": key}),
        "trace": ("POST", "/api/rooms", {"json": {"trace": client.get(f"{room}/trace", params=key).text}}),
    }[kind]

    def never_finish(self, *_):
        visitors.append(self.visitor)
        return asyncio.Future()

    async def scenario():
        for _ in range(2):
            visitors.clear()
            waiting = [asyncio.create_task(client.ask(method, path, **options)) for _ in range(2)]
            await eventually(lambda: len(visitors) == 2)
            refused = await client.ask(method, path, **options)
            assert (refused.status_code, error_of(refused)["code"]) == (429, "jobs_limit")
            assert visitors == ["127.0.0.1"] * 2
            for task in waiting:
                task.cancel()
            await asyncio.wait(waiting)

    monkeypatch.setattr(Workers, "submit", never_finish)
    asyncio.run(scenario())


def test_an_address_runs_two_jobs_on_the_loop_and_its_others_wait_for_a_limited_time(monkeypatch):
    monkeypatch.setattr("app.common.http.rate_limits.MAX_WAIT_S", 0)
    limit = JobLimit(100)
    visitor, other = (HTTPConnection({"type": "http", "client": (host, 1)}) for host in "ab")

    async def scenario():
        async with limit.queue(visitor), limit.queue(visitor), limit.queue(other):
            with pytest.raises(RequestError, match="earlier requests"):
                await limit.queue(visitor).__aenter__()
        async with limit.queue(visitor), limit.queue(visitor):
            pass

    asyncio.run(scenario())


def test_an_iteration_of_the_loop_runs_one_slice_of_all_public_computations():
    async def scenario():
        slices = []

        async def compute():
            while True:
                await wait_for_turn()
                slices.append(None)

        tasks = [asyncio.create_task(compute()) for _ in range(50)]
        while len(slices) < 100:
            before = len(slices)
            await asyncio.sleep(0)
            assert len(slices) - before <= 1
        for task in tasks:
            task.cancel()

    asyncio.run(scenario())


def test_a_request_of_a_class_overtakes_a_burst_of_public_jobs():
    public, started = ["/api/rooms", "/raft/api/practice/puzzle", "/api/rooms/r/offline"], []

    async def record(scope, *_):
        started.append(scope["path"])

    async def scenario():
        app = PublicTurns(record)
        await asyncio.gather(*(app({"type": "http", "path": path}, None, None) for path in [*public, "/api/classes/c"]))

    asyncio.run(scenario())
    assert started == ["/api/classes/c", *public]


def test_clocks_of_classes_tick_first():
    async def scenario():
        metronome, ticks = Metronome(), []
        metronome.call_soon(lambda: ticks.append("sandbox"))
        metronome.call_soon(lambda: ticks.append("lecture"), is_urgent=True)
        await eventually(lambda: len(ticks) == 2)
        assert ticks == ["lecture", "sandbox"]

    asyncio.run(scenario())


@pytest.mark.slow
def test_long_run_is_saved_and_downloaded_in_slices(client, monkeypatch):
    if not digest.__file__.endswith(".py"):
        pytest.skip("compiled classes cannot be patched")
    hashed, update = [0], digest.Digest.update

    def count(self, step):
        hashed[-1] += 1
        update(self, step)

    async def scenario():
        async def count_iterations():
            while True:
                await asyncio.sleep(0)
                hashed.append(0)

        counting = asyncio.create_task(count_iterations())
        seat = (await client.ask("POST", "/api/rooms", json={"script": LONG})).json()
        trace = await client.ask("GET", f"/api/rooms/{seat['room']}/trace", params={"key": seat["control"]})
        counting.cancel()
        assert trace.status_code == 200

    monkeypatch.setattr("app.lab.live.recording.SLICE_S", 0)
    monkeypatch.setattr(digest.Digest, "update", count)
    asyncio.run(scenario())
    assert max(hashed) <= 64 < sum(hashed) // 10


@pytest.mark.slow
def test_downloads_end_where_the_run_was_when_they_began(monkeypatch):
    monkeypatch.setattr("app.lab.live.recording.SLICE_S", 0)
    session = Session(parse("cluster S1 S2 S3", "test").scenario)
    branch = session.main

    async def advance():
        for _ in range(100):
            session.advance(branch, session.next_due_us(branch))

    async def scenario():
        await advance()
        session.intervene(branch, parse("cluster S1 S2 S3\ncrash S1", "test").doings[0])
        await advance()
        expected = write_trace(session, branch, Header())
        assert await trace_in_slices(session, branch, Header(), None, advance) == expected
        expected = script_of(session, branch)
        assert await script_in_slices(session, branch, advance) == expected

    asyncio.run(scenario())
