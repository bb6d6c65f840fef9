"""The diagnosis of a run at one position."""

from collections.abc import Sequence
from dataclasses import dataclass

from raft_core.diagnosis.chances import Chance, find_chance
from raft_core.diagnosis.cures import Cure, find_cures
from raft_core.diagnosis.elections import Elections
from raft_core.diagnosis.exchange import Attempt
from raft_core.diagnosis.reach import leaders_of
from raft_core.diagnosis.replication import try_write
from raft_core.diagnosis.summary import summarize
from raft_core.diagnosis.texts import Cures, Stalls
from raft_core.diagnosis.trial import AUTOMATIC, Trials, format_time
from raft_core.ids import server_name
from raft_core.phrase import Phrase
from raft_core.sim.timeline import Branch, Timeline
from raft_core.sim.world import World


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
    return diagnose_state(*collect_evidence(timeline, branch, position))


def collect_evidence(timeline: Timeline, branch: Branch, position: int) -> tuple[World, int, list[Attempt]]:
    """Return the arguments of `diagnose_state`: a copy of the world, its time, and each server's latest election."""
    world = timeline.world(branch, position).copy()
    now_us = branch.now_us if position == branch.last_position else world.time_us
    return world, now_us, Elections(timeline, branch, position).latest_attempts()


def diagnose_state(world: World, now_us: int, elections: Sequence[Attempt]) -> Diagnosis:
    """Run the trials of a diagnosis. They need no timeline, so another process can run them."""
    trials = Trials(world, now_us)
    commit, leaders = trials.run([AUTOMATIC]), leaders_of(world)
    if commit and any((leader.id, leader.node.current_term) == (commit.leader, commit.term) for leader in leaders):
        return Diagnosis(False, [Stalls.commits(server=server_name(commit.leader), time=format_time(commit.after_us))])
    caveats = [] if commit else [Cures.waiting_fails(format_time(trials.waited_us))]
    chances = [find_chance(world, server, recovers=commit is not None) for server in world.members()]
    attempts = [try_write(trials, leader.id) for leader in leaders if leader.runs]
    attempts += _select(elections, chances)
    summary = list(summarize(world, chances)) + ([] if attempts else [Stalls.no_attempt()])
    cures = find_cures(trials, commit)
    return Diagnosis(True, summary, attempts, chances, caveats if cures else [*caveats, Cures.none_found()], cures)


def _select(attempts: Sequence[Attempt], chances: Sequence[Chance]) -> list[Attempt]:
    """Return the latest attempt that reached a voter, and the latest one of a server that could win.

    The very latest is often that of a server which is cut off, and says nothing about the others. If nobody could
    win, the second attempt is the latest one that was refused.
    """
    heard = [each for each in attempts if any(response.result != "unheard" for response in each.responses)]
    winners = {chance.server for chance in chances if chance.can_win}
    promising = [each for each in attempts if each.server in winners]
    if not winners:
        promising = [each for each in attempts if any(response.result == "refused" for response in each.responses)]
    return list(dict.fromkeys([*(heard or attempts)[:1], *promising[:1]]))
