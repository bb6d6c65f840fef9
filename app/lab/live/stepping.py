"""Stepping past the end of a run, up to the next stop (`raft_core.analysis.facts.stops`).

The way there is tried on a copy of the world first, so that the run stays as it is if nothing is left. With manual
messages or timers, stepping also delivers messages and sends heartbeats, unless a puzzle forbids that. It never
starts an election.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from itertools import groupby
from typing import Final

from app.common.errors import RequestError
from app.common.texts import Errors
from app.lab.live.directives import check_due, count_steps, run_directive
from app.lab.live.room import Room
from raft_core.analysis.facts.stops import is_stop
from raft_core.ids import ServerId
from raft_core.role import NEVER
from raft_core.sim.intervention import DeliverMessage, ExpireHeartbeatTimer, Intervention, carry_out
from raft_core.sim.step import Step, happen
from raft_core.sim.world import UNSETTLED, World

LOOK_AHEAD_US: Final = 600_000_000
LOOK_AHEAD_STEPS: Final = 2_000
"""The limits of one press: ten simulated minutes or this many steps."""
SLICE_STEPS: Final = 100

type Move = Intervention | None
"""An action, or None for the next scheduled step."""
type Pair = frozenset[ServerId] | None
"""The two servers whose waiting messages are delivered, or None for all servers."""


async def step_to_stop(room: Room, topic: str) -> None:
    """Advance to a topic's next stop. The caller holds the write lock. Raises RequestError if there is none."""
    branch = room.branch
    world = room.session.world(branch)
    # A copy lacks the scheduled actions, a student's program is slow to try, and a lesson has its own actions.
    if room.session.planned(branch) or room.processes is not None or room.guide is not None:
        return await look_ahead(room, partial(_is_newest_stop, room, topic))
    moves = await _Search(room, topic).find(world)
    if moves:
        return await _make_moves(room, moves)
    if topic:
        raise RequestError("nothing_left", Errors.nothing_to_follow())
    raise RequestError("nothing_left", Errors.nothing_left())


async def look_ahead(room: Room, stops: Callable[[Step], bool]) -> None:
    """Advance until `stops` returns true, or to the limits. The caller holds the write lock."""
    check_due(room)
    farthest = room.branch.last_position + LOOK_AHEAD_STEPS
    await room.run(room.branch.now_us + LOOK_AHEAD_US, lambda step: stops(step) or step.position >= farthest)


def _is_newest_stop(room: Room, topic: str, step: Step) -> bool:
    timeline, branch = room.session.timeline, room.branch
    return is_stop(timeline.world(branch, step.position - 1), step, timeline.edge(branch), topic)


async def _make_moves(room: Room, moves: list[Move]) -> None:
    """Make the moves, unless a violation pauses the run before the last."""
    for move, group in groupby(moves):
        count = len(list(group))
        end = room.branch.last_position + count
        if move is None:
            await count_steps(room, count)
        else:
            for _ in range(count):
                room.check_steps()
                await run_directive(room, room.branch, move)
        if room.branch.last_position != end:
            return


class _Search:
    """A search for the moves that lead to a topic's next stop."""

    def __init__(self, room: Room, topic: str) -> None:
        self._room = room
        self._topic = topic

    async def find(self, world: World) -> list[Move]:
        """Return the moves, or none. Messages come first, then a leader's heartbeat, and then the timers."""
        is_manual = world.settings.timers == "manual", world.settings.network == "manual"
        if any(is_manual) and (moves := await self._deliver(world)):
            return moves
        if world.settings.timers == "manual" and (moves := await self._send_heartbeat(world)):
            return moves
        # A client whose request or reply is lost can only wait for its own timer.
        is_lost = any(client.pending is not None and client.pending.lost for client in world.clients.values())
        return [] if all(is_manual) and not is_lost else await self._try(world, None, has_timers=True)

    async def _deliver(self, world: World) -> list[Move]:
        """Try the messages in flight. With a topic, try each link alone, so that unrelated messages keep waiting."""
        pairs = [frozenset({each.message.source, each.message.target}) for each in world.held] if self._topic else []
        for pair in dict.fromkeys(pairs) or [None]:
            if moves := await self._try(world, pair, has_timers=False):
                return moves
        return []

    async def _send_heartbeat(self, world: World) -> list[Move]:
        """Try each leader's heartbeat, the newest leader's first."""
        for server in sorted(world.members(), key=lambda server: -server.node.current_term):
            heartbeat = ExpireHeartbeatTimer(server.id)
            if heartbeat.refusal(world) is None and self._room.puzzle.allows(heartbeat):
                after = world.copy()
                step = carry_out(after, heartbeat, self._room.branch.now_us)
                if moves := await self._deliver(after):
                    return [heartbeat] if is_stop(world, step, after, self._topic) else [heartbeat, *moves]
        return []

    async def _try(self, start: World, pair: Pair, *, has_timers: bool) -> list[Move]:
        moves: list[Move] = []
        for move, before, step, world in _play(start, self._room.branch.now_us, pair, has_timers=has_timers):
            if move is not None and not self._room.puzzle.allows(move):
                return []
            moves.append(move)
            if is_stop(before, step, world, self._topic):
                return moves
            if len(moves) % SLICE_STEPS == 0:
                await self._room.give_way()
        return []


def _play(world: World, now_us: int, pair: Pair, *, has_timers: bool) -> Iterator[tuple[Move, World, Step, World]]:
    """Yield the next moves, each with its step and the worlds around it. `world` is not changed."""
    for _ in range(LOOK_AHEAD_STEPS):
        before, world = world, world.copy()
        held = (each.message for each in world.held)
        message = next((each for each in held if pair is None or pair == {each.source, each.target}), None)
        is_busy = any(kind in UNSETTLED for _, kind, _, _ in world.queue)
        if message is not None and not is_busy:
            move = DeliverMessage(message.source, message.target, message.type_name)
            yield move, before, carry_out(world, move, max(now_us, world.time_us)), world
        elif (is_busy or has_timers) and world.next_us() != NEVER:
            yield None, before, happen(world), world
        else:
            return
