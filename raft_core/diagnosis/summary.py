"""The first sentences of a diagnosis: whether there is a leader, and the causes that the state alone shows."""

from collections.abc import Iterator, Sequence

from raft_core.diagnosis.chances import Chance, describe_fault
from raft_core.diagnosis.reach import count, leaders_of, reach_of, reaches_quorum, working_servers
from raft_core.diagnosis.texts import Stalls
from raft_core.diagnosis.trial import format_time
from raft_core.ids import ServerId, server_names
from raft_core.phrase import Phrase
from raft_core.sim.world import World
from raft_core.units import format_range
from raft_core.variant import find


def summarize(world: World, chances: Sequence[Chance]) -> Iterator[Phrase]:
    """Describe a stalled cluster."""
    leaders = leaders_of(world)
    if leaders:
        yield Stalls.cannot_commit(server=leaders[0].node.name, term=leaders[0].node.current_term)
    else:
        yield Stalls.no_leader()
    yield from _quorum_faults(world, chances)
    if any(chance.can_win for chance in chances):
        yield from _timing_faults(world) if world.settings.timers == "auto" else [Stalls.manual_timers()]
    if world.held:
        yield Stalls.held()
    for name in world.settings.variant:
        title = find(name).title
        yield Stalls.variant(Phrase(title, english=title))


def _quorum_faults(world: World, chances: Sequence[Chance]) -> Iterator[Phrase]:
    """Say why the leader, or every candidate, lacks a quorum."""
    working, leaders = working_servers(world), leaders_of(world)
    nodes = [world.server(server).node for server in working]
    connected = [server.id for server in world.members() if reaches_quorum(world, server)]
    if not any(count(world, node, working).is_reached for node in nodes):
        yield Stalls.too_few_joint() if any(node.configuration.is_joint for node in nodes) else Stalls.too_few()
        yield from filter(None, map(describe_fault, world.members()))
    elif not connected:
        yield Stalls.disconnected()
    elif leaders and leaders[0].id not in connected:
        yield describe_fault(leaders[0]) or Stalls.leader_cut_off()
    elif not leaders and not any(chance.can_win for chance in chances):
        yield Stalls.connected_lose(server_names(connected))


def _timing_faults(world: World) -> Iterator[Phrase]:
    """Yield the violations of Raft's timing requirement (5.6), which no single refusal reveals."""
    settings, working = world.settings, working_servers(world)
    low, high = settings.election_timeout

    def latency(source: ServerId, target: ServerId) -> int:
        link = world.network.link(source, target)
        return (link.effective_settings(settings)[0] if link else settings.latency)[1]

    pairs = [(one, other) for one in working for other in reach_of(world, one) if one < other]
    round_trip = max((latency(one, other) + latency(other, one) for one, other in pairs), default=0)
    if round_trip >= low:
        yield Stalls.slow_messages(time=format_time(round_trip), timeout=format_time(low))
    elif high - low < settings.latency[0] and not leaders_of(world):
        yield (Stalls.equal_timeouts if low == high else Stalls.close_timeouts)(format_range((low, high)))
    for server in map(world.server, working):
        if (fsync := (server.fsync or settings.fsync)[1]) >= low:
            yield Stalls.slow_disk(server=server.node.name, time=format_time(fsync), timeout=format_time(low))
