"""The times that are in effect for each server: its own election timeout, its clock, its disk and its links."""

from collections.abc import Sequence
from dataclasses import dataclass

from raft_core.analysis.facts.reach import working_servers
from raft_core.ids import ServerId
from raft_core.sim.server import Server
from raft_core.sim.world import World
from raft_core.units import told_duration


@dataclass(slots=True, frozen=True)
class Timing:
    """The extremes among the working servers and the links between them, in world time."""

    shortest_timeout_us: int
    longest_timeout_us: int
    heartbeat_us: int
    latency_us: int
    fsync_us: int

    @property
    def longest_silence_us(self) -> int:
        """The longest wait for a reply or a heartbeat if nothing is lost. Election timeouts should exceed it."""
        return max(2 * (self.latency_us + self.fsync_us), self.heartbeat_us + self.latency_us)


def timing_of(world: World, group: Sequence[ServerId] = ()) -> Timing:
    """Return the timing of a group. The default is the working servers, or all servers if none works."""
    servers = [world.server(server) for server in group or working_servers(world)] or world.members()
    timeouts = [limit for server in servers for limit in election_timeout_of(world, server)]
    links = [(one.id, other.id) for one in servers for other in servers if not world.network.is_cut(one.id, other.id)]
    return Timing(
        min(timeouts),
        max(timeouts),
        max(world.settings.heartbeat * 100 // server.clock_percent for server in servers),
        max(latency_us(world, *link) for link in links),
        max(fsync_us(world, server) for server in servers),
    )


def election_timeout_of(world: World, server: Server) -> tuple[int, int]:
    """Return the range of a server's election timeout."""
    low, high = server.election_timeout or world.settings.election_timeout
    return low * 100 // server.clock_percent, high * 100 // server.clock_percent


def latency_us(world: World, source: ServerId, target: ServerId) -> int:
    """Return the longest time that a message takes."""
    link = world.network.link(source, target)
    return (
        0 if source == target else (link.effective_settings(world.settings)[0] if link else world.settings.latency)[1]
    )


def fsync_us(world: World, server: Server) -> int:
    """Return the longest time that a write to a server's disk takes."""
    return (server.fsync or world.settings.fsync)[1]


def format_seconds(time_us: int) -> str:
    """Format a time as the lab's clock does, without the unit."""
    return f"{time_us / 1_000_000:,.3f}"


def format_time(time_us: int) -> str:
    """Format a time in whole milliseconds."""
    return told_duration(time_us // 1_000 * 1_000)
