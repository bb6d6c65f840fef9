"""The servers that hear each other, and whether they do so in time. Only a fault or a repair changes this."""

from raft_core.analysis.facts.durations import timing_of
from raft_core.analysis.facts.reach import list_sides, reach_of, working_servers
from raft_core.analysis.status.model import names_of
from raft_core.ids import ServerId
from raft_core.sim.world import World


class Connectivity:
    """A cache of the facts about a world's links, disks and clocks."""

    def __init__(self, world: World) -> None:
        self._world = world
        self.network = world.network
        self.running = [server.id for server in world.members() if server.runs]
        self.working = names_of(working_servers(world))
        self.sides = list_sides(world) if world.network.has_cuts else []
        self._reaches: dict[ServerId, list[ServerId]] = {}
        self._components: dict[ServerId, list[ServerId]] = {}
        self._timely: dict[ServerId, bool] = {}

    def reach(self, server: ServerId) -> list[ServerId]:
        """Return the working servers that a server can exchange messages with, including itself."""
        if server not in self._reaches:
            self._reaches[server] = reach_of(self._world, server)
        return self._reaches[server]

    def component(self, server: ServerId) -> list[ServerId]:
        """Return the running servers that are connected to a running one in any direction, also through each other."""
        if server not in self._components:
            found, is_cut = [server], self.network.is_cut
            for one in found:
                others = [other for other in self.running if other not in found]
                found.extend([other for other in others if not (is_cut(one, other) and is_cut(other, one))])
            self._components.update(dict.fromkeys(found, sorted(found)))
        return self._components[server]

    def is_timely(self, server: ServerId) -> bool:
        """Return whether the messages in a server's component arrive, and early enough for the timers."""
        if server not in self._timely:
            group = self.component(server)
            self._timely.update(dict.fromkeys(group, _is_timely(self._world, group)))
        return self._timely[server]


def _is_timely(world: World, group: list[ServerId]) -> bool:
    settings = world.settings
    if "manual" in (settings.network, settings.timers) or _loses_messages(world, group):
        return False
    timing = timing_of(world, group)
    limit = timing.shortest_timeout_us
    if settings.check_quorum:
        # CheckQuorum uses the cluster's timeout, even on a server that has its own.
        fastest = max(world.server(server).clock_percent for server in group)
        limit = min(limit, settings.election_timeout[0] * 100 // fastest)
    spread_us = timing.longest_timeout_us - timing.shortest_timeout_us
    return timing.longest_silence_us <= limit and spread_us >= timing.latency_us


def _loses_messages(world: World, group: list[ServerId]) -> bool:
    network, settings = world.network, world.settings
    if not (network.links or settings.loss):
        return False
    pairs = [(one, other) for one in group for other in group if one != other and not network.is_cut(one, other)]
    return any(
        link.effective_settings(settings)[1] if (link := network.link(*pair)) else settings.loss for pair in pairs
    )
