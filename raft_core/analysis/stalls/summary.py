"""The first sentences of a diagnosis: whether there is a leader, and the causes that the state alone shows."""

from collections.abc import Iterator, Sequence

from raft_core.analysis.facts.durations import format_time, fsync_us, latency_us, timing_of
from raft_core.analysis.facts.reach import (
    count,
    counted_voters,
    has_working_quorum,
    leaders_of,
    most_up_to_date,
    reach_of,
    reaches_quorum,
    working_servers,
)
from raft_core.analysis.facts.removal import removed_servers
from raft_core.analysis.stalls.case import DiagnosedWorld, TrialEnd
from raft_core.analysis.stalls.chances import Chance, describe_fault
from raft_core.analysis.stalls.grouping import merge_sentences
from raft_core.analysis.stalls.texts import Stalls
from raft_core.ids import ServerId, server_name, server_names
from raft_core.phrase import Phrase
from raft_core.quorum import majority
from raft_core.settings import format_setting
from raft_core.sim.server import Server
from raft_core.sim.world import World
from raft_core.units import format_range
from raft_core.variant import find


def summarize(
    case: DiagnosedWorld, chances: Sequence[Chance], waiting: TrialEnd, *, blames_timing: bool
) -> Iterator[Phrase]:
    """Describe a stalled cluster or, without `chances`, one whose leader commits but will be deposed.

    Timing is to blame only if other timeouts were found to help.
    """
    world, leaders = case.world, leaders_of(case.world)
    if waiting.disruption:
        yield Stalls.disrupted()
    if chances:
        node = leaders[0].node if leaders else None
        yield Stalls.cannot_commit(server=node.name, term=node.current_term) if node else Stalls.no_leader()
        yield from _quorum_faults(world, chances)
        yield from _raised_majority(case)
    yield from _describe_voters(case)
    yield from waiting.disruption
    if waiting.disruption and world.settings.loss:
        yield Stalls.loss(format_setting(world.settings, "loss"))
    if blames_timing:
        yield from _timing_faults(world)
    if world.settings.timers == "manual" and any(chance.can_win for chance in chances):
        yield Stalls.manual_timers()
    if world.held:
        yield Stalls.held()
    yield from _variants(world)


def summarize_lag(case: DiagnosedWorld, leader: ServerId, waiting: TrialEnd) -> Iterator[Phrase]:
    """Describe the followers that never catch up with a leader."""
    world = case.world
    yield Stalls.behind(servers=server_names([*case.followers]), time=format_time(waiting.waited_us))
    reasons = {server: _describe_lag(case, leader, world.server(server), waiting) for server in case.followers}
    yield from merge_sentences({server: says for server, says in reasons.items() if says})
    yield from _variants(world)


def _describe_lag(case: DiagnosedWorld, leader: ServerId, server: Server, waiting: TrialEnd) -> Phrase | None:
    world, name = case.world, server_name(leader)
    if fault := describe_fault(server):
        return fault
    if server.id not in reach_of(world, leader):
        return Stalls.follower_cut_off(server=server.node.name, leader=name)
    if server.id in case.wiped:
        return Stalls.follower_wiped(server=server.node.name, leader=name)
    if waiting.behind[server.id] > 1:
        return Stalls.snapshot_loop(server=server.node.name, leader=name)
    if world.settings.variant:
        return None
    latency, fsync = latency_us(world, leader, server.id), fsync_us(world, server)
    return Stalls.follower_slow(server=server.node.name, latency=format_time(latency), fsync=format_time(fsync))


def _variants(world: World) -> Iterator[Phrase]:
    for name in world.settings.variant:
        title = find(name).title
        yield Stalls.variant(Phrase(title, english=title))


def _describe_voters(case: DiagnosedWorld) -> Iterator[Phrase]:
    """Name the removed servers, the voters that the others count, and those voters that have lost their disks."""
    world, removed = case.world, removed_servers(case.world)
    others = [server for server in world.members() if server.id not in removed and server.node.configuration.voters]
    counted = {server.id: counted_voters(world, server.node) for server in others if server.up}
    if removed:
        yield Stalls.all_removed(server_names(removed)) if removed[1:] else Stalls.removed(server_name(removed[0]))
        groups = set(counted.values())
        if len(groups) == 1 and not any(server in voters for server in removed for voters in groups):
            yield Stalls.voters(server_names(groups.pop()))
        else:
            yield from merge_sentences(
                {
                    server: Stalls.counts_votes(server=server_name(server), servers=server_names(voters))
                    for server, voters in counted.items()
                }
            )
    voters = counted_voters(world, most_up_to_date(others)) if others else case.checks.committed_configuration.electors
    yield from (
        Stalls.wiped(server_name(server)) for server in case.wiped if server in voters and server not in removed
    )


def _raised_majority(case: DiagnosedWorld) -> Iterator[Phrase]:
    """Name an uncommitted change of members that needs more voters than the committed configuration did."""
    world = case.world
    node = most_up_to_date(leaders_of(world) or world.members())
    old, new = case.checks.committed_configuration.voters, node.configuration.voters
    needed = majority(len(new))
    if node.configuration_index <= case.checks.committed_index or needed <= majority(len(old)):
        return
    # The sentence is true only if the rules count a plain majority, and allow one change at a time.
    is_exclusive = not any(clause.left_out for clause in world.rules.may_change_membership.clauses)
    if is_exclusive and count(world, node, ()).needed[0] == needed:
        added = server_names([voter for voter in new if voter not in old])
        yield Stalls.raised_majority(servers=added, old=majority(len(old)), new=needed)


def _quorum_faults(world: World, chances: Sequence[Chance]) -> Iterator[Phrase]:
    """Say why the leader, or every candidate, lacks a quorum."""
    leaders = leaders_of(world)
    # A removed server counts by an outdated configuration, which matters only if that lets it win.
    ignored = {*removed_servers(world)} - {chance.server for chance in chances if chance.can_win}
    servers = [server for server in world.members() if server.id not in ignored]
    connected = [server.id for server in servers if reaches_quorum(world, server)]
    if not has_working_quorum(world, servers):
        yield _describe_too_few(world, servers)
        yield from merge_sentences({server.id: fault for server in servers if (fault := describe_fault(server))})
    elif not connected:
        yield Stalls.disconnected()
    elif leaders and leaders[0].id not in connected:
        # A changed rule may ask for more than a majority.
        cut_off = Stalls.leader_below_quorum if world.settings.variant else Stalls.leader_cut_off
        yield describe_fault(leaders[0]) or cut_off()
    elif not leaders and not any(chance.can_win for chance in chances):
        yield Stalls.connected_lose(server_names(connected))


def _describe_too_few(world: World, servers: Sequence[Server]) -> Phrase:
    """Count the working voters, by the newest configuration that one of some working servers has."""
    working = working_servers(world)
    informed = [server for server in servers if server.id in working and server.node.configuration.voters]
    node = most_up_to_date(informed or world.members())
    tally = count(world, node, working)
    if len(tally.counts) > 1:
        return Stalls.too_few_joint()
    if tally.is_reached or not counted_voters(world, node):
        return Stalls.no_informed_voter()
    return Stalls.too_few(working=tally.counts[0], voters=len(counted_voters(world, node)), needed=tally.needed[0])


def _timing_faults(world: World) -> Iterator[Phrase]:
    """Yield the violations of Raft's timing requirement (5.6), which no single refusal reveals."""
    timing, working = timing_of(world), working_servers(world)
    low, high, timeout = timing.shortest_timeout_us, timing.longest_timeout_us, format_time(timing.shortest_timeout_us)
    pairs = [(one, other) for one in working for other in reach_of(world, one)]
    round_trip = max((latency_us(world, one, other) + latency_us(world, other, one) for one, other in pairs), default=0)
    slow_disks = [server for server in map(world.server, working) if fsync_us(world, server) >= low]
    for server in slow_disks:
        yield Stalls.slow_disk(server=server.node.name, time=format_time(fsync_us(world, server)), timeout=timeout)
    if round_trip >= low or (not slow_disks and round_trip + 2 * timing.fsync_us >= low):
        time = round_trip if round_trip >= low else round_trip + 2 * timing.fsync_us
        yield Stalls.slow_messages(time=format_time(time), timeout=timeout)
    elif world.settings.check_quorum and round_trip >= (limit := world.settings.election_timeout[0]):
        yield Stalls.strict_quorum(time=format_time(round_trip), timeout=format_time(limit))
    elif timing.heartbeat_us + timing.latency_us >= low:
        yield Stalls.rare_heartbeats(time=format_time(timing.heartbeat_us + timing.latency_us), timeout=timeout)
    elif (low == high or high - low < timing.latency_us) and not leaders_of(world):
        yield (Stalls.equal_timeouts if low == high else Stalls.close_timeouts)(format_range((low, high)))
