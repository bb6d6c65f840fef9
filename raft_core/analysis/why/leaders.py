"""The questions about a server that leads, or once did."""

from collections.abc import Iterator
from dataclasses import replace

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.why.candidates import find_candidacy
from raft_core.analysis.why.commits import explain_uncommitted, explain_unknown_commit
from raft_core.analysis.why.elections import candidacy_at, trace_election, trace_victory
from raft_core.analysis.why.faults import find_cut, find_missing_majority, find_obstacles, find_removal
from raft_core.analysis.why.history import History, LeaderPeriod
from raft_core.analysis.why.model import WhyAnswer
from raft_core.analysis.why.moments import action_at, victory_of
from raft_core.analysis.why.texts import Answers, Questions
from raft_core.analysis.why.votes import explain_step_down, explain_victory
from raft_core.configuration import REMOVE, Change
from raft_core.event import CandidateIgnored, ConfigurationAppended, SteppedDown
from raft_core.ids import NOBODY, server_name
from raft_core.log import COMMAND
from raft_core.node import Node
from raft_core.quorum import majority
from raft_core.role import CANDIDATE, PRE_CANDIDATE
from raft_core.settings import breaks_rule
from raft_core.sim.intervention import ChangeMembership, ExpireElectionTimer, Restart


def explain_leader(history: History, node: Node) -> Iterator[WhyAnswer | None]:
    """Yield the answers about a server that believes that it leads."""
    period, newest = history.period_of(node.current_term), history.newest_period(history.position)
    if period is None or newest is None or period.leader != node.id:
        yield from _explain_waiting_entries(history, node)
        return
    is_newest = newest.term == period.term
    trouble = _explain_lone_leader(history, node) if is_newest else _explain_old_leader(history, period, newest)
    yield trouble or _explain_leaving(history, node) or explain_victory(history, period)
    yield from _explain_waiting_entries(history, node)
    yield _explain_challenge(history, period) if is_newest else _explain_lone_leader(history, node)
    yield _explain_quorum(history, node)


def explain_former_leader(history: History, node: Node) -> WhyAnswer | None:
    """Explain why a server's last time as the leader has ended."""
    terms = history.list_led_terms(node.current_term, node.id)
    period = next(filter(None, map(history.period_of, reversed(terms))), None)
    if period is None or period.ended is None:
        return None
    if event := find_event(history.step(period.ended), SteppedDown, node.id):
        answer = explain_step_down(history.until(period.ended), node.id)
        return answer and replace(answer, about=event, decided_at=period.ended)
    # Under a changed rule, a period also ends when a leader enters a newer term.
    if history.world(period.ended).server(node.id).up:
        return None
    restarts = (each.position for each in history.records if each.intervention == Restart(node.id))
    if not (restarted := next((at for at in restarts if at > period.ended), 0)):
        return None
    moments = [action_at(history, at, node.id) for at in (period.ended, restarted)]
    if successor := history.next_period(period.term):
        moments.append(victory_of(history, successor))
    return WhyAnswer(Questions.no_longer_leads(node.name), Answers.restarted_as_follower(node.name), moments)


def _explain_old_leader(history: History, period: LeaderPeriod, newest: LeaderPeriod) -> WhyAnswer:
    name, successor = server_name(period.leader), server_name(newest.leader)
    moments = find_obstacles(history, newest.leader, period.leader, newest.elected, history.position)
    says = Answers.unaware(server=name, leader=successor, term=newest.term)
    return WhyAnswer(
        Questions.still_leads(name), says, [*(moments or trace_victory(history, newest)), victory_of(history, newest)]
    )


def _explain_lone_leader(history: History, node: Node) -> WhyAnswer | None:
    world = history.world(history.position)
    found = world.server(node.id)
    if not found.runs or found.disk or not (faults := find_missing_majority(history, node.id, history.position)):
        return None
    says = Answers.checks_quorum_later(node.name) if world.settings.check_quorum else Answers.keeps_leading()
    if world.settings.check_quorum and world.settings.timers == "manual":
        says = Answers.checks_quorum_by_hand()
    return WhyAnswer(Questions.leads_alone(node.name), says, faults)


def _explain_leaving(history: History, node: Node) -> WhyAnswer | None:
    """Explain why a server leads that its own configuration does not contain."""
    is_pending = node.configuration_index > node.commit_index
    if not is_pending or not (removal := find_removal(history, node.id, node.id, history.position)):
        return None
    return WhyAnswer(Questions.leads_from_outside(node.name), Answers.leads_until_committed(), removal)


def _explain_challenge(history: History, period: LeaderPeriod) -> WhyAnswer | None:
    """Explain why a leader has outlasted the latest timeout of a current candidate, or the latest one by hand."""
    position, name = history.position, server_name(period.leader)
    world = history.world(position)
    standing = [one.node for one in world.members() if one.up and one.node.role.kind in (CANDIDATE, PRE_CANDIDATE)]
    timeouts = [(find_candidacy(history, node), node.id) for node in standing]
    timeouts += [
        (each.position, each.intervention.server)
        for each in history.records
        if isinstance(each.intervention, ExpireElectionTimer)
    ]
    stood, server = max(timeouts, default=(0, NOBODY))
    if stood <= period.elected or not (candidacy := candidacy_at(history, server, stood)):
        return None
    rival, moments = history.node(server, stood), [*trace_election(history, server, stood)[1], *candidacy]
    if rival.role.kind == PRE_CANDIDATE:
        if history.node(server, position).current_term > max(rival.current_term, period.term):
            return None
        says = Answers.only_pre_votes(rival.name)
    elif rival.current_term <= period.term:
        says = Answers.term_not_newer(candidate=rival.name, term=rival.current_term)
    elif any(find_event(step, CandidateIgnored, period.leader) for step in history.steps(stood, position)):
        says = Answers.sticks()
    elif breaks_rule(world.settings):
        return None
    else:
        says = Answers.term_unheard(server=name, term=rival.current_term)
        cut = find_cut(history, server, period.leader, position)
        moments += cut or find_obstacles(history, server, period.leader, stood, position, by_timers=False)
    return WhyAnswer(Questions.not_deposed(candidate=rival.name, server=name), says, moments)


def _explain_waiting_entries(history: History, node: Node) -> Iterator[WhyAnswer | None]:
    """Yield why a leader has not committed its oldest write or its change of members, and what that holds up."""
    waiting = range(node.commit_index + 1, node.log.last_index + 1)
    if not waiting:
        return
    is_changing = node.configuration_index > node.commit_index
    writes = (index for index in waiting if node.log.entry(index).kind == COMMAND)
    index = node.configuration_index if is_changing else next(writes, waiting[0])
    if history.is_committed(node.log, index):
        yield explain_unknown_commit(history, node, index)
        return
    answer = explain_uncommitted(history, node.log, index)
    yield replace(answer, question=Questions.change_unfinished()) if is_changing else answer
    if not history.world(history.position).rules.may_change_membership.holds(node, Change(REMOVE, (node.id,))):
        if is_changing:
            yield WhyAnswer(Questions.no_change(node.name), Answers.change_pending(), answer.moments)
        elif node.log.term_at(node.commit_index) < node.current_term:
            yield WhyAnswer(Questions.no_change(node.name), Answers.own_term_uncommitted(node.name), answer.moments)


def _explain_quorum(history: History, node: Node) -> WhyAnswer | None:
    """Explain the size of a leader's quorum after a change of members."""
    changes = [each.position for each in history.records if isinstance(each.intervention, ChangeMembership)]
    if not changes or node.configuration.is_joint or breaks_rule(history.world(history.position).settings):
        return None
    voters = len(node.configuration.voters)
    resized = [
        at
        for at in changes
        if (event := find_event(history.step(at), ConfigurationAppended))
        and set(event.voters) == set(node.configuration.voters)
    ]
    if not resized or voters < 2:
        return None
    says = Answers.majority_of(voters=voters, count=majority(voters))
    return WhyAnswer(Questions.quorum(server=node.name, count=majority(voters)), says, [action_at(history, resized[0])])
