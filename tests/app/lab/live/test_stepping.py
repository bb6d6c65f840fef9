"""Stepping from one change to the next, and following a request, an election or a follower."""

from __future__ import annotations

import random

import orjson
import pytest

from app.common.errors import RequestError
from raft_core import event as happened
from raft_core.role import Leader
from tests.app.round_player import story
from tests.app.watching import ask, room_of

WHITEBOARD = "timing=classroom timers=manual network=manual fsync=0us noop=off variant=backs_up_one_by_one"
FIGURE_7 = [
    "1,1,1,4,4,5,5,6,6,6",
    "1,1,1,4,4,5,5,6,6",
    "1,1,1,4",
    "1,1,1,4,4,5,5,6,6,6,6",
    "1,1,1,4,4,5,5,6,6,6,7,7",
    "1,1,1,4,4,4,4",
    "1,1,1,2,2,2,3,3,3,3,3",
]


def picture(world):
    """Return what the lab shows of the servers and clients, without timers, disks and messages."""
    servers = [
        (
            each.up,
            node.role.kind,
            node.current_term,
            node.voted_for,
            node.commit_index,
            [entry.term for entry in node.log.entries(node.log.base_index + 1, node.log.last_index)],
            [peer.match_index for peer in node.role.progress.values()] if isinstance(node.role, Leader) else None,
        )
        for each in world.members()
        for node in [each.node]
    ]
    return servers, {name: client.pending is None for name, client in world.clients.items()}


class Teacher:
    def __init__(self, settings, script):
        self.room = room_of(settings, script)
        self.viewer = self.room.enter("control")

    @property
    def world(self):
        return self.room.session.world(self.room.branch)

    @property
    def steps(self):
        return self.room.session.timeline.steps(self.room.branch)

    def terms(self, server):
        return picture(self.world)[0][server - 1][5]

    def stop_at(self, position):
        return orjson.loads(self.room.broadcast.active.describe(position, position)).get("stop")

    async def act(self, *lines):
        for line in lines:
            frame = {"directive": line, "branch": self.room.branch.id, "position": None}
            reply = await ask(self.room, self.viewer, type="intervene", request=1, **frame)
            assert reply["type"] == "accepted", reply

    async def press(self, topic=""):
        """Press Page Down, and return the step that it shows, or None if nothing is left."""
        first = self.world.position + 1
        try:
            await ask(self.room, self.viewer, type="next_stop", request=1, topic=topic)
        except RequestError as error:
            if error.code != "nothing_left":
                raise
            return None
        # The browser finds the same stops when it steps back through them.
        stops = [self.stop_at(position) for position in range(first, self.world.position + 1)]
        *skipped, last = [stop is not None and (not topic or topic in stop) for stop in stops]
        assert last
        assert not any(skipped)
        return self.steps[-1]

    async def follow(self, topic=""):
        """Press Page Down until nothing is left, and return the steps shown."""
        shown = []
        while step := await self.press(topic):
            shown.append(step)
            assert len(shown) < 100
        return shown


@pytest.fixture
def teach(make_settings):
    return lambda script: Teacher(make_settings(max_rate=100_000), script)


def count(steps, kind):
    return sum(any(isinstance(event, kind) for event in step.events) for step in steps)


@story
async def test_figure_7_is_repaired_one_entry_at_a_time(teach):
    servers = [f"server S{number} term=7 log={log}" for number, log in enumerate(FIGURE_7, 1)]
    teacher = teach("\n".join([f"cluster S1 S2 S3 S4 S5 S6 S7 {WHITEBOARD}", *servers]))
    assert await teacher.follow() == []
    assert teacher.world.position == 0

    await teacher.act("timeout S1")
    election = await teacher.follow("election:8")
    assert (count(election, happened.VoteGranted), count(election, happened.VoteRefused)) == (4, 2)
    assert count(election[-1:], happened.BecameLeader) == 1

    next_indices = []
    while step := await teacher.press("server:S7"):
        if step.cause.server == 1:
            next_indices.append(teacher.world.server(1).node.role.progress[7].next_index)
    assert next_indices == [10, 9, 8, 7, 6, 5, 4, 11]
    assert teacher.terms(7) == teacher.terms(1)
    assert teacher.terms(3) == [1, 1, 1, 4], "the messages to other followers still wait"

    await teacher.follow()
    assert all(teacher.terms(server)[:10] == teacher.terms(1) for server in range(2, 8))
    assert teacher.world.held == []
    assert count(teacher.steps, happened.ElectionStarted) == 1


@story
async def test_figure_8_needs_only_its_crashes_timeouts_and_writes(teach):
    servers = [f"server S{number} term=1 log=1 commit=1" for number in range(1, 6)]
    teacher = teach("\n".join([f"cluster S1 S2 S3 S4 S5 {WHITEBOARD}", *servers]))
    await teacher.act("timeout S1")
    await teacher.follow()
    await teacher.act("client c1 put x 1 to=S1")
    await teacher.follow("server:S2")
    await teacher.act("crash S1", "timeout S5")
    await teacher.follow("election:3")
    await teacher.act("client c2 put x 2 to=S5", "crash S5", "restart S1", "timeout S1", "timeout S1")
    await teacher.follow("election:4")
    await teacher.follow("server:S2")
    on_majority = (await teacher.follow("server:S3"))[-1]
    assert [teacher.terms(server) for server in range(1, 6)] == [[1, 2], [1, 2], [1, 2], [1], [1, 3]]
    assert (count([on_majority], happened.MatchAdvanced), count([on_majority], happened.CommitAdvanced)) == (1, 0)

    await teacher.act("crash S1", "restart S5", "timeout S5", "timeout S5")
    await teacher.follow("election:5")
    await teacher.follow()
    assert [teacher.terms(server) for server in range(2, 6)] == [[1, 3]] * 4


@story
@pytest.mark.parametrize("settings", [WHITEBOARD, "timing=classroom", "timers=manual", "network=manual timers=manual"])
async def test_a_write_is_followed_until_every_server_has_committed_it(teach, settings):
    teacher = teach(f"cluster S1 S2 S3 {settings}")
    await teacher.act("timeout S1")
    await teacher.follow()
    await teacher.act("client c1 put x 1 to=S1")
    shown = await teacher.follow("request:c1:1")
    kinds = (happened.EntriesAppended, happened.MatchAdvanced, happened.CommitAdvanced, happened.ClientCompleted)
    assert [count(shown, kind) for kind in kinds] == [2, 2, 3, 1]

    end = teacher.world.position
    assert await teacher.press("request:c1:1") is None
    assert teacher.world.position == end


@story
async def test_a_read_stops_at_each_confirmation(teach):
    teacher = teach(f"cluster S1 S2 S3 S4 S5 {WHITEBOARD} ".replace("noop=off", "noop=on"))
    await teacher.act("timeout S1")
    await teacher.follow()
    await teacher.act("client c1 get x read=index to=S1")
    shown = await teacher.follow("request:c1:1")
    assert [count([step], happened.ReadServed) for step in shown] == [0, 1]


@story
@pytest.mark.parametrize("seed", range(4))
async def test_a_step_that_is_no_stop_changes_nothing(teach, seed):
    chance = random.Random(seed)  # noqa: S311 - a repeatable schedule
    extras = ["", "pre_vote=on", "snapshot_every=2 snapshot_chunk=1", "loss=10% parallel_disk=off"][seed]
    teacher = teach(f"cluster S1 S2 S3 seed={seed} {extras}")
    for number in range(1, 5):
        server = f"S{chance.randint(1, 3)}"
        await teacher.act(f"isolate {server}", f"client c{number} put k{number} 1", "run 400ms", "heal", "run 200ms")
    timeline, branch = teacher.room.session.timeline, teacher.room.branch
    worlds, steps = timeline.stretch(branch, 0, branch.last_position)
    documents = orjson.loads(f"[{teacher.room.broadcast.active.describe(1, branch.last_position)}]")
    skipped = [step for step, document in zip(steps, documents, strict=True) if "stop" not in document]
    assert len(steps) > len(skipped) > len(steps) / 2
    for step in skipped:
        assert picture(worlds[step.position - 1]) == picture(worlds[step.position])
        assert not any(isinstance(event, happened.protocol.Decision) for event in step.events)


@story
async def test_a_client_whose_request_a_partition_has_dropped_stops_waiting(teach):
    teacher = teach(f"cluster S1 S2 S3 {WHITEBOARD}\nserver S1 term=1 leader\nserver S2 term=1\nserver S3 term=1")
    await teacher.act("partition S1 | S2 S3 c2", "timeout S2")
    await teacher.follow()
    await teacher.act("client c2 put x 1 to=S1")
    assert teacher.world.clients["c2"].pending.lost
    assert count([await teacher.press()], happened.ClientCompleted) == 1
