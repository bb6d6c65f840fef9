"""Room commands, their errors, and room limits."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

import pytest

from app.common.errors import RequestError
from app.common.wire.server import Branches as BranchesFrame
from app.common.wire.server import Pace
from app.lab.live.playback_clock import GATHER_S
from tests.app.round_player import story
from tests.app.waiting import ManualClock
from tests.app.watching import Frame, ask, encoded, news, room_of, steps_of, take

if TYPE_CHECKING:
    from app.lab.live.room import Room
    from app.lab.live.viewer import Viewer
    from tests.app.conftest import MakeSettings


async def intervene(room: Room, viewer: Viewer, directive: str, position: int | None = None) -> Frame:
    branch = room.branch.id
    return await ask(room, viewer, type="intervene", request=1, directive=directive, branch=branch, position=position)


async def refused(room: Room, viewer: Viewer, **frame: object) -> RequestError:
    with pytest.raises(RequestError) as raised:
        await ask(room, viewer, **frame)
    return raised.value


@story
async def test_impossible_intervention_is_refused_without_side_effects(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await intervene(room, teacher, "crash S1")
    answer = await intervene(room, teacher, "crash S1")
    assert answer["type"] == "refused"
    assert (answer["rule"], answer["says"]) == ("not_running", "S1 is already stopped.")
    assert room.branch.last_position == 1
    past = await intervene(room, teacher, "restart S1", 0)
    assert past["rule"] == "already_up"
    assert list(room.broadcast.streams) == ["main"], "a refused act in the past starts no branch"


@pytest.mark.parametrize(
    ("frame", "code", "said"),
    [
        ({"type": "intervene", "directive": "crush S1"}, "bad_directive", "did you mean crash"),
        ({"type": "intervene", "directive": "cut S1"}, "bad_directive", "Found"),
        ({"type": "intervene", "directive": "crash S1; crash S2"}, "bad_directive", "Found"),
        ({"type": "intervene", "directive": "cluster S1 S2"}, "bad_directive", "already exists"),
        ({"type": "intervene", "directive": "crash S1", "position": 99}, "unknown_position", "hasn't reached"),
        ({"type": "intervene", "directive": "crash S1", "branch": "Z"}, "unknown_branch", "'Z'"),
        ({"type": "seek", "branch": "main", "position": 5}, "unknown_position", "hasn't reached"),
        ({"type": "select_branch", "branch": "A"}, "unknown_branch", "'A'"),
        ({"type": "rename_branch", "branch": "main", "name": " "}, "bad_name", "needs a name"),
        ({"type": "rename_branch", "branch": "main", "name": "a\u0007"}, "bad_name", "needs a name"),
        ({"type": "resume", "branch": "main", "position": 7}, "unknown_position", "hasn't reached"),
        ({"type": "explain", "branch": "main", "position": 0, "server": "S9"}, "unknown_server", "no S9"),
        ({"type": "answer", "question": "who", "choice": None}, "no_question", "no lesson"),
    ],
)
@story
async def test_invalid_command_is_rejected_with_a_reason(
    make_settings: MakeSettings, frame: dict[str, object], code: str, said: str
) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    kind = frame["type"]
    defaults: dict[str, object] = {}
    if kind == "intervene":
        defaults = {"request": 1, "branch": "main", "position": None}
    elif kind in ("seek", "explain", "answer"):
        defaults = {"request": 1}
    error = await refused(room, teacher, **{**defaults, **frame})
    assert error.code == code
    assert said in error.says
    assert room.branch.last_position == 0


@story
async def test_watcher_has_read_only_access(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    watcher = room.enter("watch")
    for frame in (
        {"type": "play", "speed": 1},
        {"type": "pause"},
        {"type": "step", "request": 1, "count": 1},
        {"type": "intervene", "request": 1, "directive": "crash S1", "branch": "main", "position": None},
        {"type": "rename_branch", "branch": "main", "name": "mine"},
    ):
        error = await refused(room, watcher, **frame)
        assert error.code == "watching"
        assert error.legal == [
            "seek",
            "resume",
            "explain",
            "find_decision",
            "diagnose",
            "preview",
            "sweep",
            "preview_move",
        ]
    keyframe = await ask(room, watcher, type="seek", request=1, branch="main", position=0)
    assert keyframe["type"] == "keyframe"


@story
async def test_step_and_next_interesting_advance_the_room(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    answer = await ask(room, teacher, type="step", request=5, count=3)
    assert answer == {"type": "accepted", "request": 5, "branch": "main", "position": 3}
    await ask(room, teacher, type="next_interesting", request=6)
    steps = room.session.timeline.steps(room.branch)
    assert steps[-1].interesting
    assert not any(step.interesting for step in steps[3:-1])


@story
async def test_stepping_fails_if_no_event_is_pending(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(), "cluster S1 S2 S3 timers=manual")
    teacher = room.enter("control")
    for frame in ({"type": "step", "request": 1, "count": 1}, {"type": "next_interesting", "request": 1}):
        error = await refused(room, teacher, **frame)
        assert error.code == "nothing_due"
    assert room.branch.now_us == 0


@story
async def test_run_directives_work_only_at_the_end_of_a_branch(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    assert (await intervene(room, teacher, "run until leader != none"))["type"] == "accepted"
    assert (await intervene(room, teacher, "expect leaders = 1"))["type"] == "accepted"
    unmet = await intervene(room, teacher, "expect leaders = 3")
    assert (unmet["type"], unmet["rule"]) == ("refused", "expect")
    now_us = room.branch.now_us
    await intervene(room, teacher, "run 20ms")
    assert room.branch.now_us == now_us + 20_000
    await intervene(room, teacher, "settle")
    assert room.session.world(room.branch).is_settled()
    past = await intervene(room, teacher, "run 20ms", 3)
    assert (past["type"], past["rule"]) == ("refused", "edge_only")


@story
async def test_intervening_in_the_past_forks_and_preserves_the_original(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await take(room, teacher, 1, of=20)
    before = [step.time_us for step in room.session.timeline.steps(room.branch)]
    answer = await intervene(room, teacher, "crash S1", 7)
    assert (answer["branch"], answer["position"]) == ("A", 8)
    assert [step.time_us for step in room.session.timeline.steps(room.session.main)] == before
    at_its_edge = await intervene(room, teacher, "crash S2", 8)
    assert (at_its_edge["branch"], at_its_edge["position"]) == ("A", 9)
    back = await ask(room, teacher, type="intervene", request=1, directive="crash S3", branch="main", position=None)
    assert (back["branch"], back["position"]) == ("main", 21)
    assert room.branch is room.session.main


@story
async def test_branch_can_be_renamed(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    news(teacher.cursor)
    await ask(room, teacher, type="rename_branch", branch="main", name="  As it  was ")
    told = BranchesFrame.model_validate(news(teacher.cursor)[0])
    assert [branch.name for branch in told.branches] == ["As it was"]


@story
async def test_playback_follows_its_speed_and_batches_frames(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(), "cluster S1 S2 S3 S4 S5 seed=7")
    teacher = room.enter("control")
    reached = asyncio.Event()

    async def hear(text: str) -> None:
        if encoded(text).get("time_us", 0) >= 600_000:
            reached.set()

    hearing = asyncio.create_task(teacher.run(hear))
    loop = asyncio.get_running_loop()
    began = loop.time()
    await ask(room, teacher, type="play", speed=2)
    await reached.wait()
    passed_s = loop.time() - began
    await ask(room, teacher, type="pause")
    hearing.cancel()
    assert passed_s > 0.2, "0.6 s at twice the speed"
    frames = room.broadcast.active.frames
    assert len(frames) <= passed_s * 30 + 2
    assert len(room.session.main.steps) > 20
    paused_us, later = room.branch.now_us, asyncio.Event()
    # Ticks run in order, so a tick left over from playback would run before this one.
    room.clock.metronome.call_later(2 * GATHER_S, later.set)
    await later.wait()
    assert room.branch.now_us == paused_us
    assert not room.clock.playing


def test_clock_advances_between_events_during_playback(make_settings, monkeypatch) -> None:
    clock = ManualClock()
    monkeypatch.setattr("app.lab.live.playback_clock.monotonic", clock)

    async def story() -> None:
        room = room_of(make_settings(), "cluster S1 S2 S3 seed=7 timing=classroom")
        teacher = room.enter("control")
        await ask(room, teacher, type="play", speed=1)
        clock.now_s += 0.25
        accepted = await intervene(room, teacher, "crash S3")
        crashed = room.session.timeline.step(room.branch, accepted["position"])
        assert crashed is not None
        assert crashed.time_us == 250_000
        steps = [frame for frame in news(teacher.cursor) if frame["type"] == "steps"]
        assert steps[-1]["quiet_us"] == room.next_due_us()
        clock.now_s += 0.25
        await ask(room, teacher, type="pause")
        assert room.branch.now_us == 500_000

    asyncio.run(story())


@story
async def test_steps_are_broadcast_when_an_already_paused_room_pauses_again(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    student = room.enter("watch")
    heard: asyncio.Queue[list[int]] = asyncio.Queue()

    async def hear(text: str) -> None:
        if steps := steps_of([encoded(text)]):
            heard.put_nowait(steps)

    hearing = asyncio.create_task(student.run(hear))
    for expected in ([1, 2, 3], [4, 5, 6]):
        async with room.writing():
            await room.run(None, lambda step: step.position % 3 == 0)
            room.clock.hold("violation")
        assert await heard.get() == expected
    hearing.cancel()


@story
async def test_step_limit_stops_playback(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(max_steps=50))
    teacher = room.enter("control")
    news(teacher.cursor)
    error = await refused(room, teacher, type="step", request=1, count=100)
    assert error.code == "steps_limit"
    assert room.branch.last_position == 50
    frames = news(teacher.cursor)
    assert steps_of(frames) == list(range(1, 51)), "what was done before the limit is there"
    assert [Pace.model_validate(frame).because for frame in frames if frame["type"] == "pace"] == ["limit"]
    for frame in (
        {"type": "play", "speed": 1},
        {"type": "intervene", "request": 1, "directive": "crash S1", "branch": "main", "position": None},
    ):
        assert (await refused(room, teacher, **frame)).code == "steps_limit"


@story
async def test_branch_limit_rejects_new_forks(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(max_branches=2))
    teacher = room.enter("control")
    await take(room, teacher, 1, of=5)
    await intervene(room, teacher, "crash S1", 1)
    error = await refused(room, teacher, type="intervene", request=1, directive="crash S2", branch="main", position=2)
    assert error.code == "branches_limit"
    assert list(room.broadcast.streams) == ["main", "A"]
    assert list(room.session.timeline.branches) == ["main", "A"]


@story
async def test_interventions_are_rate_limited_per_viewer(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(max_rate=5))
    teacher, other = room.enter("control"), room.enter("control")
    for number in range(10):
        await intervene(room, teacher, "crash S1" if number % 2 == 0 else "restart S1")
    error = await refused(
        room, teacher, type="intervene", request=1, directive="crash S1", branch="main", position=None
    )
    assert (error.code, error.legal) == ("rate_limit", "at most 5 interventions a second")
    assert (await intervene(room, other, "crash S1"))["type"] == "accepted"


@story
async def test_full_room_rejects_viewers(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(max_viewers=1))
    viewer = room.enter("control")
    with pytest.raises(RequestError, match="full"):
        room.enter("watch")
    room.leave(viewer)
    room.enter("watch")


@story
async def test_the_first_stale_local_read_pauses_playback(make_settings):
    room = room_of(make_settings(), "cluster S1 S2 S3 timers=manual")
    teacher = room.enter("control")
    for directive in ("isolate S3", "timeout S1", "client c1 put x 1"):
        await intervene(room, teacher, directive)
        async with room.writing():
            await room.run(None, lambda step: False)
    for server, plays_on in (("S1", True), ("S3", False), ("S3", True)):
        await ask(room, teacher, type="play", speed=1)
        await intervene(room, teacher, f"client c1 get x read=local to={server}")
        assert room.clock.playing == plays_on
    room.clock.stop()


@story
async def test_violation_pauses_playback_once(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(), "cluster S1 S2 S3 variant=votes_twice network=manual timers=manual fsync=0us")
    teacher = room.enter("control")
    for directive in ("timeout S1", "timeout S2", "deliver S1>S3", "deliver S3>S1", "deliver S2>S3"):
        await intervene(room, teacher, directive)
    await ask(room, teacher, type="play", speed=1)
    news(teacher.cursor)
    await intervene(room, teacher, "deliver S3>S2")
    frames = news(teacher.cursor)
    assert [frame["because"] for frame in frames if frame["type"] == "pace"] == ["violation"]
    deltas = [step["delta"] for frame in frames if frame["type"] == "steps" for step in frame["steps"]]
    found = [violation["property"] for delta in deltas for violation in delta.get("violations", [])]
    assert "election_safety" in found
    await ask(room, teacher, type="play", speed=1)
    await intervene(room, teacher, "heartbeat S1")
    assert room.clock.playing, "playback is stopped once"
    room.clock.stop()
    keyframe = await ask(room, teacher, type="seek", request=1, branch="main", position=5)
    assert "election_safety" not in [violation["property"] for violation in keyframe["state"]["violations"]]


@pytest.mark.plain
@story
async def test_internal_error_closes_the_room_and_sends_its_script(
    make_settings: MakeSettings, monkeypatch: pytest.MonkeyPatch
) -> None:
    room = room_of(make_settings())
    teacher = room.enter("control")
    await intervene(room, teacher, "crash S1")

    def broken(*_: object) -> None:
        raise ZeroDivisionError

    monkeypatch.setattr(room.session, "advance", broken)
    said: list[Frame] = []

    async def hear(text: str) -> None:
        said.append(encoded(text))

    async def work() -> Frame:
        return await ask(room, teacher, type="step", request=1, count=1)

    assert await room.guard(work) is None
    assert room.is_over
    await teacher.run(hear)
    assert (said[-1]["type"], said[-1]["code"]) == ("error", "fault")
    assert said[-1]["script"].splitlines() == ["cluster S1 S2 S3 seed=7", "crash S1"]
    error = await refused(room, teacher, type="step", request=1, count=1)
    assert error.code == "room_over"
    with pytest.raises(RequestError, match="ended"):
        room.enter("watch")


@story
async def test_branch_can_be_forked_without_an_intervention(make_settings: MakeSettings) -> None:
    room = room_of(make_settings())
    learner = room.enter("control")
    await ask(room, learner, type="step", request=1, count=20)
    told = await ask(room, learner, type="fork", request=2, branch="main", position=12)
    assert (told["type"], told["branch"], told["position"]) == ("accepted", "A", 12)
    at_the_edge = await ask(room, learner, type="fork", request=3, branch="main", position=20)
    assert (at_the_edge["branch"], at_the_edge["position"]) == ("B", 20)
    with pytest.raises(RequestError, match="hasn't reached position 21"):
        await ask(room, learner, type="fork", request=4, branch="main", position=21)
