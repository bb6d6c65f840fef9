"""The speed Auto: how long things are on show, and that the pace changes nothing else."""

import asyncio
from itertools import pairwise
from statistics import median

import pytest

from app.lab.live.metronome import Tick
from app.lab.live.opening import sandbox_scenario
from raft_core.event import BecameLeader, CommitAdvanced, ElectionStarted, MessageDelivered, MessageSent
from raft_core.messages import AppendEntries, RequestVote
from raft_core.session import Session
from raft_core.trace.digest import Digest
from tests.app.round_player import story
from tests.app.waiting import ManualClock
from tests.app.watching import ask, do, news, room_of

FRAME_S = 0.02


class Player:
    """A room whose clock ticks in invented real time. `shown` has each step with the real time at which it is taken."""

    def __init__(self, settings, clock, seed):
        self.room = room_of(settings, f"cluster S1 S2 S3 S4 S5 seed={seed} timing=classroom")
        self.room.clock.metronome = self
        self.viewer = self.room.enter("control")
        self.clock, self.shown, self._tick = clock, [], None

    def call_soon(self, call, **_):
        self._tick = Tick(0, call)
        self._is_soon = True
        return self._tick

    def call_later(self, _wait_s, call, **_):
        tick = self.call_soon(call)
        self._is_soon = False
        return tick

    async def play(self, speed=1, auto=True):
        await ask(self.room, self.viewer, type="play", speed=speed, auto=auto)

    def wait(self, seconds):
        for _ in range(round(seconds / FRAME_S)):
            self.clock.now_s += FRAME_S
            self._tick.call()
            while self._is_soon:
                self._tick.call()
            branch = self.room.branch
            for position in range(len(self.shown) + 1, branch.last_position + 1):
                self.shown.append((self.clock.now_s, self.room.session.timeline.step(branch, position)))

    def times_of(self, kind, holds=lambda _: True):
        return [at for at, step in self.shown for event in step.events if isinstance(event, kind) and holds(event)]


@pytest.fixture
def player(make_settings, monkeypatch):
    clock = ManualClock()
    monkeypatch.setattr("app.lab.live.playback_clock.monotonic", clock)
    return lambda seed: Player(make_settings(), clock, seed)


def test_an_election_and_a_write_are_each_on_show_for_three_to_five_seconds(player, monkeypatch):
    elections, writes = [], []

    async def story(seed):
        run = player(seed)
        await run.play()
        run.wait(14)
        # The election ends with the rest after it, and the write when the last server knows that it is committed.
        elections.append(run.times_of(BecameLeader)[0] + 0.7 - run.times_of(ElectionStarted)[0])
        written = run.clock.now_s
        await do(run.room, run.viewer, "client c1 put x 1")
        run.wait(8)
        writes.append(run.times_of(CommitAdvanced, lambda event: event.new == 2)[-1] - written)

    seeds = iter(range(1000))
    monkeypatch.setattr("secrets.randbelow", lambda _: next(seeds))
    for _ in range(7):
        asyncio.run(story(sandbox_scenario().settings.seed))
    assert 3 <= median(elections) <= 5
    assert 3 <= median(writes) <= 5
    assert 3 <= min(elections + writes) <= max(elections + writes) <= 6


@story
async def test_votes_and_entries_take_over_a_second_and_heartbeats_do_not(player):
    run = player(3)
    await run.play()
    run.wait(25)
    sent = {e.number: at for at, step in run.shown for e in step.events if isinstance(e, MessageSent)}
    flights = [
        (event.message, at - sent[event.number])
        for at, step in run.shown
        for event in step.events
        if isinstance(event, MessageDelivered)
    ]
    assert min(took for message, took in flights if isinstance(message, RequestVote)) > 1
    with_entries = [took for message, took in flights if isinstance(message, AppendEntries) and message.entries]
    assert min(with_entries[:4]) > 1
    assert max(took for _, took in flights[-16:]) < 0.55


@story
async def test_twenty_quick_writes_are_committed_within_twenty_seconds(player):
    run = player(3)
    await run.play()
    run.wait(14)
    began, waiting = run.clock.now_s, list(range(20))
    while waiting:
        clients = run.room.session.world(run.room.branch).clients
        for name in ("c1", "c2", "c3"):
            if waiting and (name not in clients or clients[name].pending is None):
                await do(run.room, run.viewer, f"client {name} put x {waiting.pop(0)}")
                break
        run.wait(0.2)
    run.wait(5)
    assert run.times_of(CommitAdvanced, lambda event: event.new == 21)[0] - began < 20


@story
async def test_elections_that_a_minority_repeats_pass_at_normal_speed(player):
    run = player(3)
    for server in ("S1", "S2", "S3"):
        await do(run.room, run.viewer, f"crash {server}")
    await run.play()
    run.wait(15)
    from_us = run.room.branch.now_us
    run.wait(10)
    assert run.room.branch.now_us - from_us == pytest.approx(10_000_000, rel=0.01)
    assert len(run.times_of(ElectionStarted)) >= 5


def test_a_run_has_the_same_digest_at_every_pace(player):
    async def digest_at(speed, auto):
        run = player(11)
        await do(run.room, run.viewer, "client c1 put x 1")
        await run.play(speed, auto)
        while run.room.branch.last_position < 150:
            run.wait(0.5)
        digest = Digest()
        for _, step in run.shown[:150]:
            digest.update(step)
        return digest.hexdigest()

    paces = [(1, True), (1, False), (0.25, False), (20, False)]
    assert len({asyncio.run(digest_at(*pace)) for pace in paces}) == 1


@story
async def test_steps_carry_the_pace_that_the_clock_follows(player):
    run = player(3)
    began = run.clock.now_s
    await run.play()
    run.wait(14)
    frames = news(run.viewer.cursor)
    assert [frame["auto"] for frame in frames if frame["type"] == "pace"] == [True]
    steps = [step for frame in frames if frame["type"] == "steps" for step in frame["steps"]]
    replayed_s = steps[0]["time_us"] / 1e6
    for step, following in pairwise(steps):
        replayed_s += (following["time_us"] - step["time_us"]) / 1e6 / step.get("max_speed", 1)
        replayed_s += step.get("rest", {"real_us": 0})["real_us"] / 1e6
    assert replayed_s == pytest.approx(run.shown[len(steps) - 1][0] - began, abs=0.05)


def test_first_election_of_a_sandbox_has_one_candidate():
    for _ in range(30):
        session, events = Session(sandbox_scenario()), []
        while not any(isinstance(event, BecameLeader) for event in events):
            events += session.advance(session.main, 60_000_000).events
        assert sum(isinstance(event, ElectionStarted) for event in events) == 1
