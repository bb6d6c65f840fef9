"""The speed *Auto*, which plays in slow motion while something happens, and rests at decisive moments.

The pace after a step depends only on that step and its world. The room's clock follows it, and each encoded step
carries it, so a replay or an offline page has the pace of the live run. It never changes the run itself.
"""

from __future__ import annotations

from math import inf
from typing import Final, NamedTuple

from raft_core.analysis.facts.reach import reaches_quorum
from raft_core.event import BecameLeader, CommitAdvanced, EntriesTruncated, RoleChanged
from raft_core.ids import ServerId
from raft_core.log import NOOP
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    Message,
    PreVote,
    PreVoteReply,
    RequestVote,
    RequestVoteReply,
)
from raft_core.node import Node
from raft_core.role import Leader
from raft_core.sim.server import Flight
from raft_core.sim.step import Step
from raft_core.sim.world import MESSAGE, World

FLIGHT_S: Final = 1.05
"""The minimum time on screen, in seconds, for a message that can change something, unlike a routine heartbeat."""
MIN_SPEED: Final = 0.001
REST_S: Final = 0.7
REST_US: Final = 100
"""A rest stretches `REST_US` of simulated time over `REST_S` of real time, so playback needs no stopped state."""
BURST_REQUESTS: Final = 3
BURST_US: Final = 2_000_000
"""More than `BURST_REQUESTS` requests within `BURST_US` are a burst, whose entries are routine."""
SHOWN_ELECTIONS: Final = 2
"""The number of elections that are shown slowly for a candidate that cannot win."""
DECISIVE: Final = frozenset({BecameLeader, CommitAdvanced, EntriesTruncated, RoleChanged})
"""The events after which playback may rest."""


class StepPace(NamedTuple):
    """The maximum speed until the next step, if there is one, and whether playback rests first."""

    speed: float | None = None
    rests: bool = False


class CurrentPace(NamedTuple):
    """The conversion between real and simulated time until the next step."""

    speed: float
    rest_until_us: int = 0

    def real_s(self, from_us: int, to_us: int) -> float:
        """Return the real time between two simulated times."""
        resting_us = max(0, min(to_us, self.rest_until_us) - from_us)
        return resting_us / REST_US * REST_S + (to_us - from_us - resting_us) / self.speed / 1_000_000

    def time_after(self, from_us: int, real_s: float) -> int:
        """Return the simulated time that is `real_s` seconds after `from_us`."""
        resting_us = max(0, self.rest_until_us - from_us)
        playing_s = real_s - resting_us / REST_US * REST_S
        if playing_s < 0:
            return from_us + round(real_s / REST_S * REST_US)
        return from_us + resting_us + round(playing_s * self.speed * 1_000_000)


def pace_after(step: Step, world: World, *, is_violation: bool = False) -> StepPace:
    """Return the pace after a step. `world` is the world that the step produced."""
    return StepPace(max_speed(world), is_violation or _is_decisive(step, world))


def max_speed(world: World) -> float | None:
    """Return the speed at which every message with news can be followed, or None if nothing needs slow motion."""
    if world.settings.network == "manual":
        return None
    shortest_us = inf
    for _, kind, _, flight in world.queue:
        if kind == MESSAGE and isinstance(flight, Flight):
            flight_us = flight.deliver_at_us - flight.sent_at_us
            if flight_us < shortest_us and _has_news(flight.message, world):
                shortest_us = flight_us
    # Without this, the run would speed up for a moment while a vote or an acknowledgement waits for the disk.
    if shortest_us == inf and _has_news_waiting(world):
        shortest_us = sum(world.settings.latency) // 2
    if shortest_us in (0, inf):
        return None
    speed = max(MIN_SPEED, round(shortest_us / FLIGHT_S / 1_000_000, 4))
    return speed if speed < 1 else None


def _has_news_waiting(world: World) -> bool:
    for server in filter(None, world.servers):
        if (waiting := server.node.waiting) and server.runs and not server.disk and _has_news(waiting[0][1], world):
            return True
    return False


def _has_news(message: Message, world: World) -> bool:
    """Return whether a message is worth watching. Heartbeats and repeats that change nothing are not."""
    target = world.servers[message.target]
    if target is None or not target.runs or world.network.is_cut(message.source, message.target):
        return False
    # This runs for every message after every step, and `match` is several times slower.
    if isinstance(message, AppendEntries):
        return _brings_entries(message, target.node, world) or _awaits_round(message, message.source, world)
    if isinstance(message, AppendEntriesReply):
        return _informs_leader(message, target.node, world)
    if isinstance(message, (RequestVote, PreVote)):
        return not _is_futile(message.source, world)
    if isinstance(message, (RequestVoteReply, PreVoteReply)):
        return not _is_futile(message.target, world)
    return True


def _brings_entries(request: AppendEntries, follower: Node, world: World) -> bool:
    """Return whether a request has entries that the follower lacks, or gets a refusal that reaches the leader."""
    if request.term < follower.current_term or not _has_entry(follower, request.prev_log_index, request.prev_log_term):
        return not world.network.is_cut(request.target, request.source) and not _is_burst(world)
    is_new = bool(request.entries) and not _has_entry(follower, request.last_index, request.entries[-1].term)
    return is_new and not _is_burst(world)


def _informs_leader(reply: AppendEntriesReply, leader: Node, world: World) -> bool:
    """Return whether a reply is a refusal, acknowledges new entries, or confirms a read."""
    if not isinstance(role := leader.role, Leader):
        return False
    progress = role.progress.get(reply.source)
    if progress is not None and (not reply.success or reply.match_index > progress.match_index):
        return not _is_burst(world)
    return bool(role.reads) and _awaits_round(reply, reply.target, world)


def _awaits_round(message: AppendEntries | AppendEntriesReply, leader: ServerId, world: World) -> bool:
    """Return whether a read waits for the round of heartbeats that a message belongs to."""
    role = world.server(leader).node.role
    if not isinstance(role, Leader) or not role.reads:
        return False
    return any(read.round == message.round for read in role.reads) and not _is_burst(world)


def _has_entry(node: Node, index: int, term: int) -> bool:
    return index <= node.log.base_index or node.log.term_at(index) == term


def _is_futile(candidate: ServerId, world: World) -> bool:
    """Return whether a candidate keeps asking for votes although it cannot reach a majority."""
    node = world.server(candidate).node
    # A pre-vote does not raise the term, so there is no count of the earlier attempts.
    if not world.settings.pre_vote and node.current_term - node.log.last_term <= SHOWN_ELECTIONS:
        return False
    return not reaches_quorum(world, world.server(candidate))


def _is_burst(world: World) -> bool:
    """Return whether clients send so many requests that a single one is routine."""
    if world.settings.load:
        return True
    since_us, requests = world.time_us - BURST_US, 0
    for client in world.clients.values():
        for operation in (client.pending, *client.recent):
            requests += operation is not None and operation.invoked_at_us >= since_us
    return requests > BURST_REQUESTS


def _is_decisive(step: Step, world: World) -> bool:
    """Return whether a leader is elected or steps down in a step, or an entry is committed or overwritten."""
    if DECISIVE.isdisjoint(map(type, step.events)):
        return False
    for event in step.events:
        if type(event) in (BecameLeader, EntriesTruncated) or (type(event) is RoleChanged and event.old == "leader"):
            return True
        if type(event) is CommitAdvanced and _commits_request(event, world.server(event.server).node):
            return not _is_burst(world)
    return False


def _commits_request(event: CommitAdvanced, node: Node) -> bool:
    """Return whether a leader has committed more than its no-op."""
    entries = node.log.entries(event.old + 1, event.new)
    return isinstance(node.role, Leader) and any(entry.kind != NOOP for entry in entries)
