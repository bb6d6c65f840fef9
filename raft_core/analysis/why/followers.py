"""The questions about a server that does not lead: why it waits, lags behind or has no vote."""

from raft_core.analysis.facts.durations import format_time
from raft_core.analysis.why.elections import trace_end
from raft_core.analysis.why.entries import trace_lack
from raft_core.analysis.why.faults import find_cut, find_missing_majority, find_removal, find_stop
from raft_core.analysis.why.history import History
from raft_core.analysis.why.model import WhyAnswer
from raft_core.analysis.why.moments import action_at, moment_at
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.configuration import ADD_LEARNER, Change
from raft_core.ids import server_name
from raft_core.node import Node
from raft_core.role import NEVER, Leader
from raft_core.sim.intervention import ChangeMembership


def explain_waiting(history: History, node: Node) -> WhyAnswer | None:
    """Explain why a follower has not stood for election, although its leader is gone, cut off or without a majority."""
    position, period = history.position, history.period_of(node.current_term)
    if period is None or node.election_deadline_us == NEVER or not node.configuration.is_voter(node.id):
        return None
    world, leader = history.world(position), period.leader
    deadline_us = world.server(node.id).world_us(node.election_deadline_us)
    says = Answers.timer_runs(server=node.name, time=format_time(deadline_us))
    if period.ended is not None:
        moments = trace_end(history, period, period.ended)
    else:
        moments = find_stop(history, leader, position) or find_cut(history, leader, node.id, position)
    is_heard = period.ended is None and not world.server(leader).disk and node.leader_id == leader
    if not moments and is_heard and node.id in history.node(leader, position).configuration.members:
        moments = find_missing_majority(history, leader, position)
        says = Answers.still_hears(leader=server_name(leader), server=node.name)
    if not moments or history.next_period(period.term):
        return None
    if world.settings.timers == "manual":
        says = Answers.timers_by_hand()
    follows = moment_at(history, position, Moments.still_follows(node.name), node.id)
    return WhyAnswer(Questions.not_standing(node.name), says, [*moments, follows])


def explain_outsider(history: History, node: Node, leader: Node) -> WhyAnswer | None:
    """Explain why a server is only a learner, or no member."""
    if removal := find_removal(history, leader.id, node.id, history.position):
        says = Answers.removed(leader=leader.name, server=node.name)
        if node.id in node.configuration.members:
            says = Answers.removed_unaware(node.name)
        elif 0 < node.configuration_index <= node.commit_index:
            says = Answers.removed_aware(node.name)
        return WhyAnswer(Questions.no_member(node.name), says, removal)
    if node.id not in leader.configuration.learners or leader.configuration.is_voter(node.id):
        return None
    addition = Change(ADD_LEARNER, (node.id,))
    requests = ((each.position, each.intervention) for each in history.records)
    added = [at for at, action in requests if isinstance(action, ChangeMembership) and action.change == addition]
    moments = [action_at(history, max(added, default=0), node.id)]
    return WhyAnswer(Questions.no_vote(node.name), Answers.is_learner(node.name), moments)


def explain_lag(history: History, node: Node, leader: Node) -> WhyAnswer | None:
    """Explain why a server lacks entries that the leader has committed."""
    index = leader.commit_index
    if index <= node.log.base_index or node.log.term_at(index) == leader.log.term_at(index):
        return None
    says = Answers.entries_missing(server=node.name, leader=leader.name)
    progress = leader.role.progress.get(node.id) if isinstance(leader.role, Leader) else None
    if progress and progress.match_index > node.log.last_index and history.find_wipes(node.id):
        says = Answers.believes_copied(leader=leader.name, server=node.name, index=progress.match_index)
    elif node.id not in leader.configuration.members:
        says = Answers.not_sent(node.name)
    return WhyAnswer(Questions.behind(node.name), says, trace_lack(history, node.id, leader.id, history.position))


def explain_lost_commit_index(history: History, node: Node) -> WhyAnswer | None:
    """Explain why a server's commit index is lower than before its last crash."""
    crashed = history.find_last_crash(node.id)
    if not crashed or history.node(node.id, crashed - 1).commit_index <= node.commit_index:
        return None
    question = Questions.commit_index_fell(server=node.name, index=node.commit_index)
    return WhyAnswer(question, Answers.commit_index_lost(node.name), [action_at(history, crashed, node.id)])
