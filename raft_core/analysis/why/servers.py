"""The questions about the state of a server."""

from collections.abc import Iterable, Iterator
from itertools import pairwise
from typing import Final

from raft_core.analysis.facts.reach import leaders_of, most_up_to_date, reaches_quorum
from raft_core.analysis.why.candidates import explain_candidate, explain_last_vote, explain_missing_vote
from raft_core.analysis.why.defeats import explain_last_defeat
from raft_core.analysis.why.elections import trace_end, trace_term
from raft_core.analysis.why.faults import (
    describe_missing_majority,
    find_missing_majority,
    find_obstacles,
    find_stop,
)
from raft_core.analysis.why.followers import explain_lag, explain_lost_commit_index, explain_outsider, explain_waiting
from raft_core.analysis.why.history import History
from raft_core.analysis.why.leaders import explain_former_leader, explain_leader
from raft_core.analysis.why.model import WhyAnswer
from raft_core.analysis.why.moments import victory_of
from raft_core.analysis.why.snapshots import explain_snapshot
from raft_core.analysis.why.texts import Answers, Questions
from raft_core.analysis.why.votes import explain_victory
from raft_core.event import SnapshotInstalled
from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.node import Node
from raft_core.role import LEADER, Candidate, PreCandidate

MIN_FAILED_ELECTIONS: Final = 2
"""The number of terms in a row without a leader from which a term counts as high."""
RECENT_TIMEOUTS: Final = 3
"""The number of election timeouts for which a question about a server's past comes before the usual ones."""


def explain_server(history: History, server: ServerId) -> Iterator[WhyAnswer | None]:
    """Yield the answers about a server at the end of a history, the most important first."""
    world = history.world(history.position)
    found = world.server(server)
    node, leader = found.node, next((one.node for one in leaders_of(world)), None)
    if stop := find_stop(history, server, history.position):
        yield WhyAnswer(Questions.idle(node.name), describe_missing_majority(history, server, history.position), stop)
    if found.up and node.role.kind == LEADER:
        yield from explain_leader(history, node)
    elif found.up and isinstance(node.role, (Candidate, PreCandidate)):
        yield from explain_candidate(history, node, node.role)
    elif found.runs:
        yield explain_waiting(history, node)
    if leader is not None and leader.id != server:
        yield explain_outsider(history, node, leader)
        yield explain_lag(history, node, leader)
    if found.up:
        yield explain_lost_commit_index(history, node)
    since_us = world.time_us - RECENT_TIMEOUTS * world.settings.election_timeout[1]
    older: list[WhyAnswer] = []

    def take_recent(answers: Iterable[WhyAnswer | None]) -> Iterator[WhyAnswer]:
        for answer in filter(None, answers):
            if max(moment.time_us for moment in answer.moments) >= since_us:
                yield answer
            else:
                older.append(answer)

    yield from take_recent(_explain_past(history, node))
    yield _explain_high_term(history, node)
    yield from take_recent([explain_last_defeat(history, node)])
    if (period := history.period_of(node.current_term)) and period.ended is None:
        yield explain_victory(history, period)
    yield from older
    yield explain_last_vote(history, node)
    yield _explain_term(history, node)
    yield explain_snapshot(history, node)


def _explain_past(history: History, node: Node) -> Iterator[WhyAnswer | None]:
    """Yield the answers about a server's last leadership and snapshot, and about the votes that it did not give."""
    world = history.world(history.position)
    if world.server(node.id).up and node.role.kind != LEADER:
        yield explain_former_leader(history, node)
        # A server's own snapshots are routine, so that question comes last.
        if (snapshot := explain_snapshot(history, node)) and isinstance(snapshot.about, SnapshotInstalled):
            yield snapshot
    for other in world.members():
        if other.id != node.id and other.node.voted_for == other.id:
            yield explain_missing_vote(history, node, other.node)


def explain_stall(history: History) -> WhyAnswer | None:
    """Name the faults behind a lack of progress, if there are any. `stalls` says how they stop it."""
    position, question = history.position, Questions.stall()
    world = history.world(position)
    members, leaders = list(world.members()), leaders_of(world)
    node = leaders[0].node if leaders else most_up_to_date([one for one in members if one.runs] or members)
    if not any(reaches_quorum(world, one) for one in members):
        others = [] if world.server(node.id).runs else [one.id for one in members]
        faults = [each for server in (node.id, *others) for each in find_missing_majority(history, server, position)]
        says = Answers.nobody_has_majority(describe_missing_majority(history, node.id, position))
        return WhyAnswer(question, says, faults) if faults else None
    latest = max((one.node for one in members if one.runs), key=lambda each: each.current_term)
    if leaders and (faults := find_missing_majority(history, node.id, position)):
        return WhyAnswer(question, describe_missing_majority(history, node.id, position), faults)
    if leaders and latest.current_term == node.current_term:
        return next(filter(None, (explain_lag(history, one.node, node) for one in members if one.runs)), None)
    if latest.current_term == 0:
        return None
    period = history.period_of(latest.current_term)
    if period is not None and period.ended is not None:
        moments = trace_end(history, period, period.ended)
    else:
        moments = trace_term(history, latest.id, latest.current_term - 1, position)
    return WhyAnswer(question, Answers.term_without_leader(latest.current_term), moments)


def _explain_high_term(history: History, node: Node) -> WhyAnswer | None:
    """Explain the longest series of terms without a leader, up to a server's."""
    given = max(one.node.current_term for one in history.world(0).members())
    bounds = [given, *(term for term in history.list_led_terms(node.current_term) if term > given)]
    gaps = [range(low + 1, high) for low, high in pairwise([*bounds, node.current_term + 1])]
    failed = max(reversed(gaps), key=len)
    # The election of the server's own term may not be decided yet.
    if len(failed) - (node.current_term in failed) < MIN_FAILED_ELECTIONS:
        return None
    says = Answers.elections_failed(first=failed[0], last=failed[-1])
    return WhyAnswer(
        Questions.high_term(node.name), says, trace_term(history, node.id, failed[-1] - 1, history.position)
    )


def _explain_term(history: History, node: Node) -> WhyAnswer | None:
    term, position = node.current_term, history.position
    question = Questions.term(server=node.name, term=term)
    if (newest := history.newest_period(position)) and newest.term > term:
        last = (newest.ended or position + 1) - 1
        obstacles = find_obstacles(history, newest.leader, node.id, newest.elected, last, by_timers=False)
        says = Answers.unaware(server=node.name, leader=server_name(newest.leader), term=newest.term)
        return WhyAnswer(question, says, [*obstacles, victory_of(history, newest)]) if obstacles else None
    if term == 0 or (candidate := history.find_candidate(node.id, term - 1, position)[0]) == NOBODY:
        return None
    says = Answers.began_term(node.name) if candidate == node.id else Answers.adopted_term(server_name(candidate))
    return WhyAnswer(question, says, trace_term(history, node.id, term - 1, position))
