"""The diagnosis of a run at one position."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from raft_core.analysis.facts.durations import format_time
from raft_core.analysis.facts.reach import has_working_quorum, leaders_of
from raft_core.analysis.stalls.case import DiagnosedWorld, TrialEnd
from raft_core.analysis.stalls.chances import Chance, list_chances
from raft_core.analysis.stalls.cures import Cure, find_cures
from raft_core.analysis.stalls.elections import list_attempts
from raft_core.analysis.stalls.exchange import RequestRound
from raft_core.analysis.stalls.replication import try_write
from raft_core.analysis.stalls.summary import summarize, summarize_lag
from raft_core.analysis.stalls.texts import Cures, Stalls
from raft_core.analysis.stalls.trial import AUTOMATIC
from raft_core.analysis.work import Work, finish
from raft_core.ids import ServerId, server_name
from raft_core.phrase import Phrase
from raft_core.session import Session
from raft_core.sim.timeline import Branch


@dataclass(slots=True, frozen=True)
class Diagnosis:
    """The reason why no write commits, or why the followers in `behind` never catch up although writes commit.

    With `is_disrupted`, it also explains why leaders do not last, whether or not the present one commits.
    A healthy cluster has only a `summary`. `caveats` say what does not help.
    """

    is_stalled: bool
    summary: Sequence[Phrase]
    attempts: Sequence[RequestRound] = ()
    chances: Sequence[Chance] = ()
    caveats: Sequence[Phrase] = ()
    cures: Sequence[Cure] = ()
    behind: Sequence[ServerId] = ()
    is_disrupted: bool = False


def diagnose(session: Session, branch: Branch, position: int) -> Diagnosis:
    """Explain a lack of progress. The servers must run the built-in protocol."""
    return finish(find_diagnosis(session, branch, position))


def copy_case(session: Session, branch: Branch, position: int) -> DiagnosedWorld:
    """Return a copy of the cluster at a position, on which trials can run."""
    timeline, checks = session.timeline, session.checks_at(branch, position)
    checks.meter = None
    world = timeline.world(branch, position).copy()
    now_us = branch.now_us if position == branch.last_position else world.time_us
    # A server that has received again what was committed before its wipe is as good as any other.
    lost = sorted(checks.committed_at_wipe.items())
    wiped = [server for server, index in lost if world.server(server).node.log.last_index < max(index, 1)]
    return DiagnosedWorld(world, now_us, checks, wiped)


def find_diagnosis(session: Session, branch: Branch, position: int) -> Work[Diagnosis]:
    """Do what `diagnose` does, in short pieces."""
    # The copy keeps the checkpoints.
    session = session.copy()
    if position < branch.last_position:
        yield from session.prepare_fork(branch, position)
    case = copy_case(session, branch, position)
    world, waiting = case.world, (yield from case.try_draws([AUTOMATIC]))
    commit, is_disrupted = waiting.commit, bool(waiting.disruption)
    is_stalled = commit is None or not case.is_by_present_leader(commit)
    if commit and not is_stalled and not is_disrupted:
        says = Stalls.commits(server=server_name(commit.leader), time=format_time(commit.after_us))
        return (yield from _diagnose_followers(case, commit.leader, says))
    chances, attempts = [], []
    if is_stalled:
        chances = list_chances(world, recovers=commit is not None)
        for leader in leaders_of(world):
            attempts += [(yield from try_write(case, leader.id))] if leader.runs else []
        attempts += _select((yield from list_attempts(session.timeline, branch, position)), chances)
    cures = yield from find_cures(case, waiting)
    summary = list(summarize(case, chances, waiting, blames_timing=any(cure.changes_timeouts for cure in cures)))
    summary += [] if attempts or is_disrupted else [Stalls.no_attempt()]
    if not has_working_quorum(world, world.members()):
        # Nobody can be elected, and every attempt fails for the reason that the summary gives.
        attempts, chances = attempts[:1], []
    return Diagnosis(is_stalled, summary, attempts, chances, _list_caveats(waiting, cures), cures, (), is_disrupted)


def _diagnose_followers(case: DiagnosedWorld, leader: ServerId, commits: Phrase) -> Work[Diagnosis]:
    """Explain why members never catch up with a leader that commits."""
    members = [member for member in case.world.server(leader).node.configuration.members if member != leader]
    waiting = yield from replace(case, followers=members).try_out([AUTOMATIC])
    if not waiting.behind:
        return Diagnosis(False, [commits])
    case = replace(case, followers=list(waiting.behind))
    cures = yield from find_cures(case, waiting)
    summary = [*summarize_lag(case, leader, waiting), commits]
    attempt = yield from try_write(case, leader)
    return Diagnosis(False, summary, [attempt], (), _list_caveats(waiting, cures), cures, case.followers)


def _list_caveats(waiting: TrialEnd, cures: Sequence[Cure]) -> list[Phrase]:
    caveats = [] if waiting.commit else [Cures.waiting_fails(format_time(waiting.waited_us))]
    if waiting.needs_luck:
        caveats.append(Cures.waiting_needs_luck())
    elif waiting.commit and waiting.disruption:
        caveats.append(Cures.waiting_disrupted())
    if waiting.harm and cures and all(cure.script for cure in cures) and not any(cure.harm for cure in cures):
        caveats.append(Cures.waiting_harms(waiting.harm))
    return caveats if cures else [*caveats, Cures.none_found()]


def _select(attempts: Sequence[RequestRound], chances: Sequence[Chance]) -> list[RequestRound]:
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
