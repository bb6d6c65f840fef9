"""Bounded liveness (5.6, dissertation 9): once faults stop, the cluster makes progress within a time limit.

Progress cannot be guaranteed in an asynchronous network (Fischer, Lynch and Paterson, 1985), so each property has a
premise: a *calm* group. That is a majority of the voters that are running, reach each other with the configured
latency, and are undisturbed. The verdicts are "held", "violated" and "premise never held", never "proved".
"""

from collections.abc import Callable, Iterable, Mapping
from typing import Final

from raft_core.check.finding import Findings
from raft_core.check.texts import Found
from raft_core.configuration import Configuration
from raft_core.event import (
    ClockChanged,
    ConfigurationAppended,
    ConfigurationRestored,
    DiskChanged,
    DiskStopped,
    DiskWiped,
    LinkChanged,
    LinkCut,
    LinkHealed,
    MessageDelayed,
    MessageDropped,
    ServerCrashed,
    ServerPaused,
    ServerRestarted,
    ServerResumed,
    SettingChanged,
)
from raft_core.ids import ServerId, server_names
from raft_core.quorum import majority
from raft_core.role import LEADER, NEVER
from raft_core.settings import Settings
from raft_core.sim.server import Server
from raft_core.sim.step import BY_INTERVENTION, Step
from raft_core.sim.world import World

PREMISE_NEVER_HELD: Final = "premise never held"
HELD: Final = "held"
VIOLATED: Final = "violated"

MAX_ELECTION_ROUNDS: Final = 30
"""The number of consecutive split votes that is tolerated.

Of 400 first elections with 2 to 9 servers on the slowest network that qualifies, 99% took fewer than 2.5 rounds and
none took four. Thirty rounds therefore cannot be bad luck.
"""

MIN_TIMEOUT_RATIO: Final = 3
"""The minimum ratio of the shortest election timeout to the time for one message and its write.

The paper asks for an order of magnitude (5.6) so that elections are fast. Three is enough for them to succeed, and all
presets meet it.
"""

_DISTURBING: Final = frozenset(
    {
        ClockChanged,
        ConfigurationAppended,
        ConfigurationRestored,
        DiskChanged,
        DiskStopped,
        DiskWiped,
        LinkChanged,
        LinkCut,
        LinkHealed,
        MessageDelayed,
        MessageDropped,
        ServerCrashed,
        ServerPaused,
        ServerRestarted,
        ServerResumed,
        SettingChanged,
    }
)


def election_bound_us(settings: Settings) -> int:
    """Return the maximum time that a connected, fault-free group may be without a leader."""
    return MAX_ELECTION_ROUNDS * (2 * settings.election_timeout[1] + 4 * settings.latency[1] + settings.fsync[1])


def commit_bound_us(settings: Settings, behind: int, *, is_played: bool = False) -> int:
    """Return the maximum time to commit and apply an entry when a member's log is `behind` entries short.

    With `is_played`, allow for a student's program that decrements nextIndex once per heartbeat (5.3).
    """
    round_trip = 2 * settings.latency[1] + 2 * settings.fsync[1]
    rounds = (
        8
        + (behind if is_played else 0)
        + behind // settings.max_append_entries
        + behind // max(1, settings.snapshot_chunk)
    )
    return rounds * (round_trip + settings.heartbeat) + 3 * settings.heartbeat


class Liveness:
    """Checker for L-1 (election), L-2 (commit and apply) and L-3 (election under partial connectivity).

    Before `look_at_us`, `fold` only needs to be called for interventions or when `is_disturbed` is set.
    """

    __slots__ = (
        "_calm_since_us",
        "_findings",
        "_leaderless_since_us",
        "_members",
        "_oldest",
        "_partial",
        "_surroundings",
        "is_disturbed",
        "look_at_us",
        "verdicts",
    )

    def __init__(self, findings: Findings) -> None:
        self._findings = findings
        self.verdicts = {"L-1": PREMISE_NEVER_HELD, "L-2": PREMISE_NEVER_HELD, "L-3": PREMISE_NEVER_HELD}
        self._calm_since_us = NEVER
        self._leaderless_since_us = NEVER
        self.look_at_us = 0
        self._members: frozenset[ServerId] = frozenset()
        self._partial = False
        self.is_disturbed = False
        # The inputs from which `_members` and `_partial` were last computed.
        self._surroundings: tuple[object, ...] = ()
        # The leader's oldest outstanding entry: (leader, index, time first seen).
        self._oldest = (0, 0, 0)

    def copy(self, findings: Findings) -> "Liveness":
        """Return an independent copy that reports to `findings`."""
        twin = type(self)(findings)
        twin.verdicts = self.verdicts.copy()
        twin._calm_since_us = self._calm_since_us
        twin._leaderless_since_us = self._leaderless_since_us
        twin.look_at_us = self.look_at_us
        twin._members = self._members
        twin._partial = self._partial
        twin._surroundings = self._surroundings
        twin._oldest = self._oldest
        return twin

    def works(self, server: Server, settings: Settings) -> bool:
        """Return whether a server's clock is accurate, and its disk and election timeout follow the settings."""
        is_slow = server.fsync is not None and server.fsync[1] > settings.fsync[1]
        return server.clock_percent == 100 and not server.disk and not is_slow and server.election_timeout is None

    def begin(self, world: World) -> None:
        """Initialize the checker from the world at position 0."""
        self._restart_deadlines(world)

    def watches(self) -> Mapping[type, Callable[[World, object], None]]:
        """Return handlers for the events that restart the deadlines."""
        return dict.fromkeys(_DISTURBING, self._on_disturbance)

    def _on_disturbance(self, world: World, event: object) -> None:
        self.is_disturbed = True

    def fold(self, world: World, step: Step) -> None:
        """Process a step after its events: restart the deadlines after a disturbance, or else check them."""
        if self.is_disturbed or step.cause.kind == BY_INTERVENTION:
            self.is_disturbed = False
            self._restart_deadlines(world)
        elif world.time_us >= self.look_at_us and self._calm_since_us != NEVER:
            # Checking once per heartbeat interval is precise enough, and cheap.
            self.look_at_us = world.time_us + world.settings.heartbeat
            self._wait(world)

    def _restart_deadlines(self, world: World) -> None:
        """Determine the calm group, if there is one, and restart the deadlines."""
        self._calm_since_us = NEVER
        self._oldest = (0, 0, 0)
        # Client requests are frequent and do not affect the group, so recompute it only when its inputs change.
        surroundings = _surroundings(world)
        if surroundings != self._surroundings:
            self._surroundings = surroundings
            self._members = self._calm_group(world)
        if self._members:
            self._calm_since_us = self._leaderless_since_us = world.time_us

    def _calm_group(self, world: World) -> frozenset[ServerId]:
        """Return the servers that must now make progress, or an empty set if the premise does not hold."""
        settings = world.settings
        if not _meets_timing(settings) or not all(self.works(server, settings) for server in world.members()):
            return frozenset()
        members = connected_quorum(world)
        self._partial = not members
        if not members and settings.pre_vote and settings.check_quorum:
            members = _reachable(world)
        return members if members and _is_left_alone(world, members) else frozenset()

    def _wait(self, world: World) -> None:
        leader_id = self._leader(world)
        if leader_id is None:
            if self._leaderless_since_us == NEVER:
                self._leaderless_since_us = world.time_us
            waited, bound = world.time_us - self._leaderless_since_us, election_bound_us(world.settings)
            if waited > bound:
                name = "L-3" if self._partial else "L-1"
                self._break(world, name, Found.had_no_leader(waited=waited // 1000, bound=bound // 1000))
            return
        self._leaderless_since_us = NEVER
        self._hold("L-3" if self._partial else "L-1")
        if not self._partial:
            self._watch_log(world, leader_id)

    def _leader(self, world: World) -> ServerId | None:
        best, term = None, -1
        for member in self._members:
            server = world.servers[member]
            if server is not None and server.node.role.kind == LEADER and server.node.current_term > term:
                best, term = member, server.node.current_term
        return best

    def _watch_log(self, world: World, leader_id: ServerId) -> None:
        """Check how long the oldest entry that some member has not applied has been waiting (L-2)."""
        node = world.server(leader_id).node
        least = min(self._applied(world, member, node.commit_index) for member in self._members)
        waits_for = min(node.commit_index, least) + 1
        if waits_for > node.log.last_index or node.log.last_term != node.current_term:
            if node.log.last_term == node.current_term:
                self._hold("L-2")
            self._oldest = (0, 0, 0)
            return
        leader, index, since_us = self._oldest
        if (leader, index) != (leader_id, waits_for):
            self._oldest = (leader_id, waits_for, world.time_us)
            return
        bound = commit_bound_us(world.settings, node.log.last_index - least, is_played=world.external is not None)
        if world.time_us - since_us > bound:
            says = Found.did_not_all_apply(index=index, bound=bound // 1000)
            self._break(world, "L-2", says)

    def _applied(self, world: World, member: ServerId, otherwise: int) -> int:
        server = world.servers[member]
        if server is None or not server.up or member not in _members_of(world, member):
            return otherwise
        return server.node.last_applied

    def _hold(self, name: str) -> None:
        if self.verdicts[name] == PREMISE_NEVER_HELD:
            self.verdicts[name] = HELD

    def _break(self, world: World, name: str, says: str) -> None:
        if self.verdicts[name] != VIOLATED:
            self.verdicts[name] = VIOLATED
            since = self._calm_since_us / 1_000_000
            who = server_names(sorted(self._members))
            self._findings.report(
                world,
                "liveness",
                tuple(sorted(self._members)),
                Found.not_live(property=name, since=f"{since:.3f}", servers=who, failed=says),
            )


def _surroundings(world: World) -> tuple[object, ...]:
    """Return all state that determines the calm group."""
    servers = [
        (server.up, server.paused, server.clock_percent, server.disk, server.fsync, server.node.configuration)
        for server in world.servers
        if server is not None
    ]
    return world.settings, world.network, servers, [server.election_timeout for server in world.members()]


def _meets_timing(settings: Settings) -> bool:
    """Return whether the timing requirement of 5.6 is met, and the timers and network are automatic."""
    low, high = settings.election_timeout
    latency = settings.latency[1]
    return (
        settings.timers == "auto"
        and settings.network == "auto"
        and not settings.loss
        and (latency + settings.fsync[1]) * MIN_TIMEOUT_RATIO <= low
        and high - low >= 4 * latency
        and settings.heartbeat + latency + settings.fsync[1] <= low
    )


def _in_force(world: World) -> Configuration | None:
    """Return the configuration of all running servers, or None if they disagree."""
    known = {
        server.node.configuration for server in world.members() if server.runs and server.node.configuration.members
    }
    return known.pop() if len(known) == 1 else None


def _members_of(world: World, member: ServerId) -> tuple[ServerId, ...]:
    return world.server(member).node.configuration.members


def connected_quorum(world: World) -> frozenset[ServerId]:
    """Return a fully connected group of running members that forms a quorum, or an empty set."""
    configuration = _in_force(world)
    if configuration is None:
        return frozenset()
    running = [member for member in configuration.members if (server := world.servers[member]) and server.runs]
    for first in running:
        part = [other for other in running if other == first or _both_ways(world, first, other)]
        if _is_clique(world, part) and _is_enough(configuration, part):
            return frozenset(part)
    return frozenset()


def _reachable(world: World) -> frozenset[ServerId]:
    """Return the running members if one of the voters has two-way links to a majority (L-3)."""
    configuration = _in_force(world)
    if configuration is None:
        return frozenset()
    running = [member for member in configuration.members if (server := world.servers[member]) and server.runs]
    for middle in running:
        near = [other for other in running if other == middle or _both_ways(world, middle, other)]
        if middle in configuration.voters and _is_enough(configuration, near):
            return frozenset(running)
    return frozenset()


def _both_ways(world: World, one: ServerId, other: ServerId) -> bool:
    network = world.network
    overrides = network.link(one, other) or network.link(other, one)
    return not network.is_cut(one, other) and not network.is_cut(other, one) and overrides is None


def _is_clique(world: World, part: list[ServerId]) -> bool:
    return all(_both_ways(world, one, other) for one in part for other in part if one < other)


def _is_enough(configuration: Configuration, part: Iterable[ServerId]) -> bool:
    present = set(part)
    return all(len(present.intersection(voters)) >= majority(len(voters)) for voters in configuration.majorities)


def _is_left_alone(world: World, members: frozenset[ServerId]) -> bool:
    """Return whether the group is unreachable from other running servers, or ignores them (dissertation 4.2.3)."""
    if world.settings.pre_vote and world.settings.leader_stickiness:
        return True
    outside = [server.id for server in world.members() if server.runs and server.id not in members]
    return all(world.network.is_cut(other, member) for other in outside for member in members)
