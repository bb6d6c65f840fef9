"""The questions about the state of a server."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import pairwise
from typing import Final

from raft_core.causes.commits import explain_uncommitted
from raft_core.causes.elections import candidacy_at, trace_election, trace_term, trace_victory
from raft_core.causes.entries import trace_lack
from raft_core.causes.faults import (
    describe_missing_majority,
    find_missing_majority,
    find_obstacles,
    find_removal,
    find_stop,
    find_unanswered,
)
from raft_core.causes.history import History, LeaderPeriod, find_event
from raft_core.causes.model import Answer
from raft_core.causes.moments import action_at, moment_at, victory_of
from raft_core.causes.texts import Answers, Moments, Questions
from raft_core.causes.votes import explain_candidacy, explain_refusal, explain_step_down, explain_victory
from raft_core.configuration import ADD_LEARNER, REMOVE, Change
from raft_core.diagnosis.reach import leaders_of, most_up_to_date, reaches_quorum
from raft_core.event import PreVoteAnswered, SteppedDown, VoteRefused
from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.log import COMMAND
from raft_core.node import Node
from raft_core.role import LEADER, Candidate, PreCandidate
from raft_core.sim.intervention import ChangeMembership, Restart

MIN_FAILED_ELECTIONS: Final = 2
"""The number of terms in a row without a leader from which a term counts as high."""


def explain_server(history: History, server: ServerId) -> Iterator[Answer | None]:
    """Yield the answers about a server at the end of a history, the most important first."""
    world = history.world(history.position)
    found = world.server(server)
    node, leader = found.node, next((one.node for one in leaders_of(world)), None)
    if stop := find_stop(history, server, history.position):
        yield Answer(Questions.idle(node.name), describe_missing_majority(history, server, history.position), stop)
    if found.up and node.role.kind == LEADER:
        yield from _explain_leader(history, node)
    elif found.up and isinstance(node.role, (Candidate, PreCandidate)):
        yield from _explain_candidate(history, node, node.role)
    if leader is not None and leader.id != server:
        yield _explain_outsider(history, node, leader)
        yield _explain_lag(history, node, leader)
    if found.up and node.role.kind != LEADER:
        yield _explain_former_leader(history, node)
    yield _explain_high_term(history, node)
    for other in world.members():
        if other.id != server and other.node.voted_for == other.id:
            yield _explain_missing_vote(history, node, other.node)
    if (period := history.period_of(node.current_term)) and period.ended is None:
        yield explain_victory(history, period)
    yield _explain_term(history, node)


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
    moments = trace_term(history, latest.id, latest.current_term - 1, position)
    return Answer(question, Answers.term_without_leader(latest.current_term), moments)


def _explain_leader(history: History, node: Node) -> Iterator[Answer | None]:
    period, newest = history.period_of(node.current_term), history.newest_period(history.position)
    if period is not None and newest is not None and period.leader == node.id:
        is_newest = newest.term == period.term
        yield explain_victory(history, period) if is_newest else _explain_old_leader(history, period, newest)
    waiting = range(node.commit_index + 1, node.log.last_index + 1)
    if not waiting:
        return
    is_changing = node.configuration_index > node.commit_index
    writes = (index for index in waiting if node.log.entry(index).kind == COMMAND)
    index = node.configuration_index if is_changing else next(writes, waiting[0])
    answer = explain_uncommitted(history, node.log, index)
    yield replace(answer, question=Questions.change_unfinished()) if is_changing else answer
    if not history.world(history.position).rules.may_change_membership.holds(node, Change(REMOVE, (node.id,))):
        if is_changing:
            yield Answer(Questions.no_change(node.name), Answers.change_pending(), answer.moments)
        elif node.log.term_at(node.commit_index) < node.current_term:
            yield Answer(Questions.no_change(node.name), Answers.own_term_uncommitted(node.name), answer.moments)


def _explain_old_leader(history: History, period: LeaderPeriod, newest: LeaderPeriod) -> Answer:
    name, successor = server_name(period.leader), server_name(newest.leader)
    moments = find_obstacles(history, newest.leader, period.leader, newest.elected, history.position)
    says = Answers.unaware(server=name, leader=successor, term=newest.term)
    return Answer(
        Questions.still_leads(name), says, [*(moments or trace_victory(history, newest)), victory_of(history, newest)]
    )


def _explain_candidate(history: History, node: Node, role: Candidate | PreCandidate) -> Iterator[Answer | None]:
    position, question = history.position, Questions.not_won(node.name)
    # Asking for votes restarts the election timer.
    stood = node.timer_armed_at_position
    has_stood = stood > 0 and candidacy_at(history, node.id, stood)
    asks = moment_at(history, position, Moments.still_asks(node.name), node.id)
    if faults := find_missing_majority(history, node.id, position):
        yield Answer(question, describe_missing_majority(history, node.id, position), [*faults, asks])
    elif role.refusals and (refusal := _find_refusal(history, role.refusals[0], node.id, stood)):
        says = Answers.was_refused(voter=server_name(role.refusals[0]), reason=refusal.says)
        yield Answer(question, says, refusal.moments)
    elif has_stood:
        moments = find_unanswered(history, node.id, stood, position) or trace_election(history, node.id, stood)[1]
        yield Answer(question, Answers.votes_missing(node.name), [*moments, asks])
    if has_stood:
        yield explain_candidacy(history.until(stood), node.id)


def _find_refusal(history: History, voter: ServerId, candidate: ServerId, first: int) -> Answer | None:
    """Explain the first refusal of a candidate by a voter since a position."""
    for step in history.steps(first, history.position):
        event = find_event(step, VoteRefused, voter) or find_event(step, PreVoteAnswered, voter)
        if event and event.candidate == candidate and not getattr(event, "granted", False):
            return replace(explain_refusal(history.until(step.position), event), about=event)
    return None


def _explain_missing_vote(history: History, node: Node, candidate: Node) -> Answer | None:
    """Explain why a voter has not voted for a candidate of the latest term."""
    term, position = candidate.current_term, history.position
    has_voted = (node.current_term, node.voted_for) == (term, candidate.id)
    if has_voted or term < node.current_term or not candidate.configuration.is_voter(node.id):
        return None
    first, stood = history.find_candidate(candidate.id, term - 1, position)
    if first != candidate.id or history.world(stood).servers[node.id] is None:
        return None
    if refusal := _find_refusal(history, node.id, candidate.id, stood):
        return refusal
    period = history.period_of(term)
    obstacles = find_obstacles(history, candidate.id, node.id, stood, period.elected if period else position)
    if not obstacles or history.find_wipes(node.id, stood):
        return None
    question = Questions.refused(server=node.name, candidate=candidate.name)
    says = Answers.not_asked(candidate=candidate.name, server=node.name)
    return Answer(question, says, [*obstacles, *candidacy_at(history, candidate.id, stood)])


def _explain_former_leader(history: History, node: Node) -> Answer | None:
    """Explain why one of the last two leaders no longer leads."""
    periods = map(history.period_of, history.list_led_terms(node.current_term)[-2:])
    period = next((each for each in reversed(list(periods)) if each and each.leader == node.id), None)
    if period is None or period.ended is None:
        return None
    if event := find_event(history.step(period.ended), SteppedDown, node.id):
        answer = explain_step_down(history.until(period.ended), node.id)
        return answer and replace(answer, about=event)
    restarts = (each.position for each in history.records if each.intervention == Restart(node.id))
    if not (restarted := next((at for at in restarts if at > period.ended), 0)):
        return None
    moments = [action_at(history, at, node.id) for at in (period.ended, restarted)]
    if successor := history.next_period(period.term):
        moments.append(victory_of(history, successor))
    return Answer(Questions.no_longer_leads(node.name), Answers.restarted_as_follower(node.name), moments)


def _explain_outsider(history: History, node: Node, leader: Node) -> Answer | None:
    """Explain why a server is only a learner, or no member."""
    if removal := find_removal(history, leader.id, node.id, history.position):
        says = Answers.removed(leader=leader.name, server=node.name)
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
