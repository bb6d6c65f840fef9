"""Analyses run behind a viewer's commands, are shared, stop with their last viewer, and ignore later steps."""

import asyncio
import json
from contextlib import asynccontextmanager
from random import Random
from types import SimpleNamespace

import pytest

from app.lab.live import analyses
from app.lab.live.answers import run_of
from app.lab.live.turns import wait_for_turn
from app.lab.routes.room_socket import MAX_ANALYSES, _Reader
from raft_core.analysis.work import SharedWork, finish
from raft_core.sim import step
from raft_core.sim.timeline import KEEP_EVERY
from tests.app.lab.live.test_challenges import play
from tests.app.lab.live.test_timing import CUT, find_action
from tests.app.round_player import story
from tests.app.watching import ask, do

KINDS = ("explain", "preview", "diagnose", "judge_goal", "find_near_miss", "sweep", "preview_move")
LOST = CUT.replace("run 600ms", "run 100ms")


@pytest.fixture(autouse=True)
def slices(monkeypatch):
    """Make each piece of work a slice of its own, and list the slices that have run."""
    ran, run_slice = [], analyses.Analysis._run_slice
    monkeypatch.setattr(analyses, "SLICE_S", -1)
    monkeypatch.setattr("app.lab.live.turns.LONG_S", float("inf"))
    monkeypatch.setattr("app.lab.live.turns.SHORT_PAUSE_S", 0)
    monkeypatch.setattr("app.lab.live.challenges.BUDGET_S", float("inf"))
    monkeypatch.setattr("app.lab.live.timing.BUDGET_S", 0)
    monkeypatch.setattr(analyses.Analysis, "_run_slice", lambda self: (ran.append(self), run_slice(self)))
    return ran


@asynccontextmanager
async def connect(room):
    """Yield a viewer whose frames are read as those of a socket are. Leaving the block closes the connection."""
    viewer, incoming, replies = room.enter("control"), asyncio.Queue(), {}

    def send(request=None, **frame):
        numbered = frame if request is None else {"request": request, **frame}
        incoming.put_nowait({"type": "websocket.receive", "text": json.dumps(numbered)})

    async def reply(request):
        while request not in replies:
            assert not reading.done()
            await asyncio.sleep(0)
            replies.update({each.get("request"): each for each in map(json.loads, viewer.take_frames())})
        return replies[request]

    reading = asyncio.create_task(_Reader(room, viewer).run(SimpleNamespace(receive=incoming.get)))
    yield SimpleNamespace(send=send, reply=reply, replies=replies)
    incoming.put_nowait({"type": "websocket.disconnect"})
    await asyncio.gather(reading, return_exceptions=True)
    room.leave(viewer)


async def prepare(make_settings, kind):
    """Return a room that has analysed nothing, and a frame that asks for an analysis of its run."""
    room, _ = await play(make_settings(max_rate=1000), CUT if kind == "find_near_miss" else LOST)
    last, cut = room.branch.last_position, find_action(room, "isolate S1")
    harm = next((each.position for each in run_of(room, room.branch).status.latest.harms), 0)
    fields = {
        "explain": {"position": harm},
        "preview": {"position": harm, "action": cut},
        "diagnose": {"position": 1},
        "judge_goal": {"position": last, "variant": "commits_alone"},
        "find_near_miss": {"variant": "commits_alone"},
        "sweep": {"action": cut},
        "preview_move": {"action": cut, "time_us": None},
    }
    return room, {"type": kind, "branch": "main", **fields[kind]}


async def pass_turns():
    for _ in range(20):
        await wait_for_turn()


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
@story
async def test_commands_overtake_an_analysis_and_do_not_change_its_result(make_settings, monkeypatch, slices, kind):
    monkeypatch.setattr("app.lab.live.room.KEPT_WORLDS", 64)
    quiet, frame = await prepare(make_settings, kind)
    expected = await ask(quiet, quiet.enter("control"), request=1, **frame)
    assert expected["type"] != "error"
    room, _ = await prepare(make_settings, kind)
    random, alone = Random(kind), len(slices)  # noqa: S311 - not a secret
    async with connect(room) as page:
        page.send(1, **frame)
        page.send(2, type="step", count=1)
        page.send(3, type="sync")
        assert (await page.reply(3))["position"] == quiet.branch.last_position + 1 == page.replies[2]["position"]
        assert len(slices) - alone < 10
        assert 1 not in page.replies
        viewer = room.enter("control")
        for line in ("heal", "client c2 put x 9", "set variant=none", "crash S2", "run 20s"):
            await do(room, viewer, line)
            await pass_turns()
        await ask(room, viewer, type="fork", request=4, branch="main", position=random.randrange(100))
        await do(room, viewer, "run 1s")
        assert await page.reply(1) == expected


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
@story
async def test_an_analysis_stops_when_the_last_viewer_stops_waiting(make_settings, slices, kind):
    room, frame = await prepare(make_settings, kind)

    async def is_working():
        await asyncio.sleep(0)
        await asyncio.sleep(0)
        before = len(slices)
        await pass_turns()
        return len(slices) > before

    async with connect(room) as one:
        async with connect(room) as other:
            one.send(1, **frame)
            other.send(1, **frame)
            assert await is_working()
            one.send(type="cancel_request", number=1)
            assert await is_working()
        assert not await is_working()
        one.send(2, **frame)
        assert await is_working()
        one.send(type="cancel_request", number=2)
        assert not await is_working()
        one.send(3, type="sync")
        await one.reply(3)
        assert one.replies.keys().isdisjoint({1, 2})


@story
async def test_a_class_shares_one_computation_and_a_new_question_continues_an_abandoned_harm(make_settings, slices):
    room, frame = await prepare(make_settings, "explain")
    await ask(room, room.enter("watch"), request=1, **frame)
    alone = len(slices)
    room, _ = await prepare(make_settings, "explain")
    async with connect(room) as page:
        page.send(1, **frame | {"now": frame["position"]})
        while len(slices) < 1.5 * alone:
            await wait_for_turn()
    replies = await asyncio.gather(*(ask(room, room.enter("watch"), request=1, **frame) for _ in range(5)))
    assert replies == replies[:1] * 5
    assert len(slices) < 2 * alone + 10


@pytest.mark.slow
@pytest.mark.plain
@story
async def test_no_piece_simulates_many_steps(make_settings, monkeypatch):
    monkeypatch.setattr("app.lab.live.room.KEPT_WORLDS", 64)
    faults = "".join(f"crash S{n}; run 5s; client c1 put x {n}; run 5s; restart S{n}; run 5s; " for n in range(1, 6))
    room, viewer = await play(
        make_settings(max_rate=1000), f"cluster S1 S2 S3 S4 S5 timing=classroom; {faults * 2}isolate S1; run 9s"
    )
    counts, carry_out, run_slice = [0], step._carry_out, analyses.Analysis._run_slice

    def count_step(*arguments):
        counts[-1] += 1
        return carry_out(*arguments)

    monkeypatch.setattr(step, "_carry_out", count_step)
    monkeypatch.setattr(analyses.Analysis, "_run_slice", lambda self: (counts.append(0), run_slice(self)))
    random, last, crash = Random(1), room.branch.last_position, find_action(room, "crash S5")  # noqa: S311
    frames = [{"type": "diagnose", "position": 1_000}, {"type": "sweep", "action": crash}]
    for position in random.sample(range(1, last), 8):
        frames.append({"type": "explain", "position": position, "server": "S2", "index": position % 3, "now": last})
    for frame in frames:
        counts.append(0)
        await ask(room, viewer, request=1, branch="main", **frame)
    assert sum(counts) > 5_000
    assert max(counts) <= 5 * KEEP_EVERY


@story
async def test_every_analysis_that_is_not_cancelled_gets_its_reply(make_settings):
    room, frame = await prepare(make_settings, "explain")
    async with connect(room) as page:
        for request in range(3 * MAX_ANALYSES):
            page.send(request, **frame)
        page.send(99, **frame | {"position": 10**6})
        assert {(await page.reply(request))["type"] for request in range(3 * MAX_ANALYSES)} == {"why"}
        assert (await page.reply(99))["code"] == "unknown_position"


@story
async def test_a_group_takes_one_turn_between_the_turns_of_other_work():
    order = []

    async def work(name, group):
        for _ in range(2):
            await wait_for_turn(group)
            order.append(name)

    await asyncio.gather(*(work(name, "analyses") for name in "abc"), work("!", None))
    assert "".join(order).replace("!", "") == "abcabc"
    assert order[:5].count("!") == 2


def test_every_caller_gets_the_exception_of_a_shared_computation():
    shared = SharedWork(None for _ in [1, 0] if 1 / _)
    for _ in range(2):
        with pytest.raises(ZeroDivisionError):
            finish(shared.join())


@story
async def test_a_command_overtakes_a_query_about_the_whole_run(make_settings):
    room, _ = await play(make_settings(max_rate=1000), "cluster S1 S2 S3; timeout S1; run 200ms")
    last = room.branch.last_position
    async with connect(room) as socket:
        socket.send(1, type="intervene", directive="never stalled", branch="main", position=0)
        socket.send(2, type="intervene", directive="isolate S1", branch="main", position=None)
        assert (await socket.reply(2))["position"] == last + 1
        assert 1 not in socket.replies
        answer = await socket.reply(1)
        assert (answer["type"], answer["branch"]) == ("accepted", "main")


@story
async def test_a_gesture_is_applied_up_to_the_line_that_lets_time_pass_or_is_refused(make_settings):
    room, _ = await play(make_settings(max_rate=1000), "cluster S1 S2 S3; timeout S1; run 200ms")
    async with connect(room) as socket:
        for request, (server, stop) in enumerate((("S1", "run 1s"), ("S2", "restart S3"), ("S3", "no such line"))):
            last, then = room.branch.last_position, [f"wipe {server}", stop, f"restart {server}"]
            socket.send(request, type="intervene", directive=f"crash {server}", branch="main", position=None, then=then)
            reply = await socket.reply(request)
            assert (reply["followed"], reply["position"]) == (1, last + 2)
