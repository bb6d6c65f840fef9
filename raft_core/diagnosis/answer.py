"""The diagnosis of a run at one position."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from raft_core.diagnosis.chances import Chance, describe_fault, find_chance
from raft_core.diagnosis.cures import Cure, find_cures
from raft_core.diagnosis.elections import Elections
from raft_core.diagnosis.exchange import Attempt
from raft_core.diagnosis.reach import count, leaders_of, reach_of, reaches_quorum, working_servers
from raft_core.diagnosis.replication import try_write
from raft_core.diagnosis.texts import Cures, Stalls
from raft_core.diagnosis.trial import AUTOMATIC, Trials, format_time
from raft_core.ids import ServerId, server_name
from raft_core.phrase import Phrase
from raft_core.sim.timeline import Branch, Timeline
from raft_core.sim.world import World
from raft_core.units import format_range


@dataclass(slots=True, frozen=True)
class Diagnosis:
    """The reason why no write commits. If one can, there is only a `summary`. `caveats` say what does not help."""

    is_stalled: bool
    summary: Sequence[Phrase]
    attempts: Sequence[Attempt] = ()
    chances: Sequence[Chance] = ()
    caveats: Sequence[Phrase] = ()
    cures: Sequence[Cure] = ()


def diagnose(timeline: Timeline, branch: Branch, position: int) -> Diagnosis:
    """Explain why no present leader can commit a write. The servers must run the built-in protocol."""
    world = timeline.world(branch, position)
    trials = Trials(world, branch.now_us if position == branch.last_position else world.time_us)
    commit, leaders = trials.run([AUTOMATIC]), leaders_of(world)
    if commit and any((leader.id, leader.node.current_term) == (commit.leader, commit.term) for leader in leaders):
        return Diagnosis(False, [Stalls.commits(server=server_name(commit.leader), time=format_time(commit.after_us))])
    caveats = [] if commit else [Cures.waiting_fails(format_time(trials.waited_us))]
    chances = [find_chance(world, server) for server in world.members()]
    attempts = [try_write(trials, leader.id) for leader in leaders if leader.runs]
    attempts += _select(Elections(timeline, branch, position).latest_attempts(), chances)
    summary = _summarize(world) + ([] if attempts else [Stalls.no_attempt()])
    cures = find_cures(trials, commit)
    return Diagnosis(True, summary, attempts, chances, caveats if cures else [*caveats, Cures.none_found()], cures)


def _summarize(world: World) -> list[Phrase]:
    """Say whether there is a leader, and name any cause that rules out all servers at once."""
    sentences = [Stalls.no_leader()]
    if leaders := leaders_of(world):
        node = leaders[0].node
        sentences = [Stalls.cannot_commit(server=node.name, term=node.current_term)]
        sentences += filter(None, [describe_fault(leaders[0])])
    working = working_servers(world)
    if not any(count(world, world.server(server).node, working).is_reached for server in working):
        sentences.append(Stalls.too_few())
    elif not any(reaches_quorum(world, server) for server in world.members()):
        sentences.append(Stalls.disconnected())
    elif world.settings.timers == "auto":
        sentences += _timing_faults(world)
    if world.held:
        sentences.append(Stalls.held())
    return sentences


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
        yield Stalls.equal_timeouts(format_range((low, high)))
    for server in map(world.server, working):
        if (fsync := (server.fsync or settings.fsync)[1]) >= low:
            yield Stalls.slow_disk(server=server.node.name, time=format_time(fsync), timeout=format_time(low))


def _select(attempts: Sequence[Attempt], chances: Sequence[Chance]) -> list[Attempt]:
    """Return the latest attempt that anybody heard, and the latest one of a server that could win.

    The very latest is often that of a server which is cut off, and says nothing about the others.
    """
    heard = [each for each in attempts if any(response.result != "unheard" for response in each.responses)]
    winners = {chance.server for chance in chances if chance.can_win}
    promising = [each for each in attempts if each.server in winners]
    return list(dict.fromkeys([*(heard or attempts)[:1], *promising[:1]]))
