"""The questions about the state of a server."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import pairwise
from typing import Final

from raft_core.causes.candidates import explain_candidate, explain_last_vote, explain_missing_vote
from raft_core.causes.defeats import explain_last_defeat
from raft_core.causes.elections import trace_end, trace_term
from raft_core.causes.entries import explain_snapshot, trace_lack
from raft_core.causes.faults import (
    describe_missing_majority,
    find_cut,
    find_missing_majority,
    find_obstacles,
    find_removal,
    find_stop,
)
from raft_core.causes.history import History, find_event
from raft_core.causes.leaders import explain_former_leader, explain_leader
from raft_core.causes.model import Answer
from raft_core.causes.moments import action_at, moment_at, victory_of
from raft_core.causes.texts import Answers, Moments, Questions
from raft_core.causes.votes import explain_victory
from raft_core.configuration import ADD_LEARNER, Change
from raft_core.diagnosis.reach import leaders_of, most_up_to_date, reaches_quorum
from raft_core.diagnosis.timing import format_time
from raft_core.event import SnapshotInstalled
from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.node import Node
from raft_core.role import LEADER, NEVER, Candidate, Leader, PreCandidate
from raft_core.sim.intervention import ChangeMembership
from raft_core.sim.world import World

MIN_FAILED_ELECTIONS: Final = 2
"""The number of terms in a row without a leader from which a term counts as high."""
RECENT_TIMEOUTS: Final = 3
"""The number of election timeouts for which a question about a server's past comes before the usual ones."""


def explain_server(history: History, server: ServerId) -> Iterator[Answer | None]:
    """Yield the answers about a server at the end of a history, the most important first."""
    world = history.world(history.position)
    found = world.server(server)
    node, leader = found.node, next((one.node for one in leaders_of(world)), None)
    if stop := find_stop(history, server, history.position):
        yield Answer(Questions.idle(node.name), describe_missing_majority(history, server, history.position), stop)
    if found.up and node.role.kind == LEADER:
        yield from explain_leader(history, node)
    elif found.up and isinstance(node.role, (Candidate, PreCandidate)):
        yield from explain_candidate(history, node, node.role)
    elif found.runs:
        yield _explain_patience(history, node)
    if leader is not None and leader.id != server:
        yield _explain_outsider(history, node, leader)
        yield _explain_lag(history, node, leader)
    since_us = world.time_us - RECENT_TIMEOUTS * world.settings.election_timeout[1]
    older: list[Answer] = []

    def take_recent(answers: Iterable[Answer | None]) -> Iterator[Answer]:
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


def _explain_past(history: History, node: Node) -> Iterator[Answer | None]:
    """Yield the answers about a server's last leadership and snapshot, and about the votes that it did not give."""
    world = history.world(history.position)
    if world.server(node.id).up and node.role.kind != LEADER:
        yield explain_former_leader(history, node)
        yield _explain_installation(history, node)
    for other in world.members():
        if other.id != node.id and other.node.voted_for == other.id:
            yield explain_missing_vote(history, node, other.node)


def explain_stall(history: History) -> Answer | None:
    """Name the faults behind a lack of progress, if there are any. `raft_core.diagnosis` says how they stop it."""
    position, question = history.position, Questions.stall()
    world = history.world(position)
    members, leaders = list(world.members()), leaders_of(world)
    node = leaders[0].node if leaders else most_up_to_date([one for one in members if one.runs] or members)
    if not any(reaches_quorum(world, one) for one in members):
        others = [] if world.server(node.id).runs else [one.id for one in members]
        faults = [each for server in (node.id, *others) for each in find_missing_majority(history, server, position)]
        return Answer(question, Answers.nobody_has_majority(), faults) if faults else None
    latest = max((one.node for one in members if one.runs), key=lambda each: each.current_term)
    if leaders and (faults := find_missing_majority(history, node.id, position)):
        return Answer(question, describe_missing_majority(history, node.id, position), faults)
    if leaders and latest.current_term == node.current_term:
        return next(filter(None, (_explain_lag(history, one.node, node) for one in members if one.runs)), None)
    if latest.current_term == 0:
        return None
    period = history.period_of(latest.current_term)
    if period is not None and period.ended is not None:
        moments = trace_end(history, period, period.ended)
    else:
        moments = trace_term(history, latest.id, latest.current_term - 1, position)
    return Answer(question, Answers.term_without_leader(latest.current_term), moments)


def _explain_patience(history: History, node: Node) -> Answer | None:
    """Explain why a follower has not stood for election, although no more heartbeats can come from its leader."""
    position, period = history.position, history.period_of(node.current_term)
    if period is None or node.election_deadline_us == NEVER or not node.configuration.is_voter(node.id):
        return None
    if period.ended is not None:
        moments = trace_end(history, period, period.ended)
    else:
        moments = find_stop(history, period.leader, position) or find_cut(history, period.leader, node.id, position)
    if not moments or history.next_period(period.term):
        return None
    world = history.world(position)
    deadline_us = world.server(node.id).world_us(node.election_deadline_us)
    says = Answers.timer_runs(server=node.name, time=format_time(deadline_us))
    if world.settings.timers == "manual":
        says = Answers.timers_by_hand()
    follows = moment_at(history, position, Moments.still_follows(node.name), node.id)
    return Answer(Questions.not_standing(node.name), says, [*moments, follows])


def _explain_installation(history: History, node: Node) -> Answer | None:
    def has_snapshot(world: World) -> bool:
        return (found := world.servers[node.id]) is not None and found.node.snapshot.index >= node.snapshot.index

    position = history.find_start(has_snapshot, history.position)
    event = find_event(history.step(position), SnapshotInstalled, node.id) if position else None
    return replace(explain_snapshot(history.until(position), event), about=event) if event else None


def _explain_outsider(history: History, node: Node, leader: Node) -> Answer | None:
    """Explain why a server is only a learner, or no member."""
    if removal := find_removal(history, leader.id, node.id, history.position):
        says = Answers.removed(leader=leader.name, server=node.name)
        if node.id in node.configuration.members:
            says = Answers.removed_unaware(node.name)
        elif 0 < node.configuration_index <= node.commit_index:
            says = Answers.removed_aware(node.name)
        return Answer(Questions.no_member(node.name), says, removal)
    if node.id not in leader.configuration.learners or leader.configuration.is_voter(node.id):
        return None
    addition = Change(ADD_LEARNER, (node.id,))
    requests = ((each.position, each.intervention) for each in history.records)
    added = [at for at, action in requests if isinstance(action, ChangeMembership) and action.change == addition]
    moments = [action_at(history, max(added, default=0), node.id)]
    return Answer(Questions.no_vote(node.name), Answers.is_learner(node.name), moments)


def _explain_lag(history: History, node: Node, leader: Node) -> Answer | None:
    index = leader.commit_index
    if index <= node.log.base_index or node.log.term_at(index) == leader.log.term_at(index):
        return None
    says = Answers.entries_missing(server=node.name, leader=leader.name)
    progress = leader.role.progress.get(node.id) if isinstance(leader.role, Leader) else None
    if progress and progress.match_index > node.log.last_index and history.find_wipes(node.id):
        says = Answers.believes_copied(leader=leader.name, server=node.name, index=progress.match_index)
    return Answer(Questions.behind(node.name), says, trace_lack(history, node.id, leader.id, history.position))


def _explain_high_term(history: History, node: Node) -> Answer | None:
    """Explain the longest series of terms without a leader, up to a server's."""
    given = max(one.node.current_term for one in history.world(0).members())
    bounds = [given, *(term for term in history.list_led_terms(node.current_term) if term > given)]
    gaps = [range(low + 1, high) for low, high in pairwise([*bounds, node.current_term + 1])]
    failed = max(reversed(gaps), key=len)
    # The election of the server's own term may not be decided yet.
    if len(failed) - (node.current_term in failed) < MIN_FAILED_ELECTIONS:
        return None
    says = Answers.elections_failed(first=failed[0], last=failed[-1])
    return Answer(Questions.high_term(node.name), says, trace_term(history, node.id, failed[-1] - 1, history.position))


def _explain_term(history: History, node: Node) -> Answer | None:
    term, position = node.current_term, history.position
    question = Questions.term(server=node.name, term=term)
    if (newest := history.newest_period(position)) and newest.term > term:
        last = (newest.ended or position + 1) - 1
        obstacles = find_obstacles(history, newest.leader, node.id, newest.elected, last, by_timers=False)
        says = Answers.unaware(server=node.name, leader=server_name(newest.leader), term=newest.term)
        return Answer(question, says, [*obstacles, victory_of(history, newest)]) if obstacles else None
    if term == 0 or (candidate := history.find_candidate(node.id, term - 1, position)[0]) == NOBODY:
        return None
    says = Answers.began_term(node.name) if candidate == node.id else Answers.adopted_term(server_name(candidate))
    return Answer(question, says, trace_term(history, node.id, term - 1, position))
