"""The questions about an entry: why it is committed or not, and why a server lacks it."""

from collections.abc import Iterator

from raft_core.causes.elections import trace_end, trace_victory
from raft_core.causes.entries import (
    command_at,
    find_append,
    find_author,
    find_entry,
    list_holders,
    name_entry,
    trace_append,
    trace_lack,
    trace_overtaking,
)
from raft_core.causes.faults import (
    describe_missing_majority,
    find_missing_majority,
    find_obstacles,
    find_removal,
    find_unanswered,
)
from raft_core.causes.history import History, LeaderPeriod
from raft_core.causes.model import Answer, Moment
from raft_core.causes.moments import action_at, moment_at, victory_of
from raft_core.causes.snapshots import explain_snapshot
from raft_core.causes.texts import Answers, Moments, Questions
from raft_core.event import CommitAdvanced
from raft_core.ids import ServerId, server_name, server_names
from raft_core.log import NOOP, Log
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.sim.intervention import Restart


def explain_entry(history: History, server: ServerId, index: int) -> Iterator[Answer | None]:
    """Yield the answers about a server's entry at the end of a history, the most important first."""
    world = history.world(history.position)
    node = world.server(server).node
    log, term = node.log, node.log.term_at(index)
    if 0 < index <= node.snapshot.index:
        yield explain_snapshot(history, node)
    if not log.base_index < index <= log.last_index:
        return
    yield _explain_repetition(history, node, index)
    if log.entry(index).kind == NOOP and (author := find_author(history, index, term)):
        question = Questions.no_op(leader=server_name(author.leader), index=index)
        yield Answer(question, Answers.no_op(), trace_append(history, index, term))
    if commit := find_commit(history, index, term):
        leader, committed = commit
        yield explain_commit(history.until(committed), leader, log, index)
        if node.commit_index < index:
            yield _explain_unknown_commit(history, node, index, leader, committed)
    elif node.commit_index < index:
        yield explain_uncommitted(history, log, index)
    for other in world.members():
        if index > other.node.log.base_index and other.node.log.term_at(index) != term:
            yield _explain_absence(history, node, other.node, index)


def find_commit(history: History, index: int, term: int) -> tuple[ServerId, int] | None:
    """Return the leader that committed an entry and the position at which it did, or None."""
    if history.committed_log.term_at(index) != term:
        return None
    period = history.period_of(term) or history.next_period(term)
    while period is not None:
        # A leader that removes itself commits and steps down in one step.
        ends = (history.position,) if period.ended is None else (period.ended - 1, period.ended)
        leader = period.leader
        if last := next((at for at in ends if history.node(leader, at).commit_index >= index), 0):
            return leader, history.find_commit(leader, index, period.elected, last)
        period = history.next_period(period.term)
    return None


def explain_commit(history: History, leader: ServerId, log: Log, index: int) -> Answer:
    """Explain why a leader has committed a log's entry in the last step."""
    position, entry, term = history.position, name_entry(log, index), log.term_at(index)
    node, moments = history.node(leader, position), trace_append(history, index, term)
    if holders := list_holders(history.world(position), index, term):
        stored = Moments.stored(entry=entry, servers=server_names(holders))
        moments.append(moment_at(history, position, stored, *holders, index=index))
    says = Answers.enough_copies(node.name)
    if position == 0 or history.node(leader, position - 1).commit_index >= index:
        says = Answers.committed_before(node.name)
    elif term < node.log.term_at(node.commit_index):
        says = Answers.committed_with_later(leader=node.name, index=node.commit_index)
    return Answer(Questions.committed(entry), says, moments, command_at(log, index))


def explain_late_commit(history: History, event: CommitAdvanced) -> Answer | None:
    """Explain why a leader's commit index has only now, in the last step, passed what an earlier leader committed."""
    position, node = history.position, history.node(event.server, history.position)
    indices = range(event.new, max(event.old, node.log.base_index), -1)
    index = next((each for each in indices if node.log.term_at(each) < node.current_term), 0)
    commit = find_commit(history, index, node.log.term_at(index)) if index else None
    period = history.period_of(node.current_term)
    if commit is None or period is None or commit[1] >= period.elected or history.world(position).settings.variant:
        return None
    entry, earlier = name_entry(node.log, index), server_name(commit[0])
    committed = moment_at(history, commit[1], Moments.committed(leader=earlier, entry=entry), commit[0])
    says = Answers.commit_unknown_to_leader(earlier=earlier, leader=node.name)
    moments = [*trace_victory(history, period), committed, victory_of(history, period)]
    return Answer(Questions.committed_again(leader=node.name, entry=entry), says, moments)


def explain_uncommitted(history: History, log: Log, index: int) -> Answer:
    """Explain why a log's entry is not committed at the end of a history."""
    position, entry, term = history.position, name_entry(log, index), log.term_at(index)
    newest = history.newest_period(position)
    if newest is None:
        says, moments = Answers.never_led(), trace_append(history, index, term)
    elif (leader := history.node(newest.leader, (newest.ended or position + 1) - 1)).log.term_at(index) != term:
        says = Answers.leader_lacks(leader.name)
        if index <= leader.log.last_index:
            says = Answers.leader_has_other(term=term, leader=leader.name, index=index)
        moments = trace_overtaking(history, term, index, entry)
    else:
        says, moments = _trace_waiting(history, newest, index, term)
        if holders := list_holders(history.world(position), index, term):
            copies = Moments.stored(entry=entry, servers=server_names(holders))
            moments.append(moment_at(history, position, copies, *holders, index=index))
    return Answer(Questions.uncommitted(entry), says, moments, command_at(log, index))


def _trace_waiting(history: History, period: LeaderPeriod, index: int, term: int) -> tuple[Phrase, list[Moment]]:
    """Return why the newest leader has not committed an entry that it has."""
    position, leader, name = history.position, period.leader, server_name(period.leader)
    if period.ended is not None:
        return Answers.leader_ended(name), trace_end(history, period, period.ended)
    if faults := find_missing_majority(history, leader, position):
        return describe_missing_majority(history, leader, position), faults
    if history.node(leader, position).log.last_term < period.term:
        return Answers.only_own_term(name), [*trace_victory(history, period), victory_of(history, period)]
    faults = find_unanswered(history, leader, find_append(history, period, index), position, by_timers=False)
    return Answers.confirmations_missing(name), faults or trace_append(history, index, term)


def _explain_repetition(history: History, node: Node, index: int) -> Answer | None:
    """Explain why a log has an entry's request at an earlier index too."""
    log, command = node.log, command_at(node.log, index)
    if not command or not command.client_id or not (first := find_entry(log, lambda each: each == command, index - 1)):
        return None
    moments = [*trace_append(history, first, log.term_at(first)), *trace_append(history, index, log.term_at(index))]
    says = Answers.sent_again(client=command.client_id, index=first)
    return Answer(Questions.repeated(name_entry(log, index)), says, moments, command)


def _explain_unknown_commit(history: History, node: Node, index: int, leader: ServerId, committed: int) -> Answer:
    position, entry = history.position, name_entry(node.log, index)
    question = Questions.unknown_commit(server=node.name, entry=entry)
    commit = moment_at(history, committed, Moments.committed(leader=server_name(leader), entry=entry), leader)
    crashed = history.find_last_crash(node.id)
    if crashed > committed and history.node(node.id, crashed - 1).commit_index >= index:
        return Answer(question, Answers.commit_index_lost(node.name), [commit, action_at(history, crashed, node.id)])
    period = history.newest_period(position)
    moments: list[Moment] = []
    if period is not None and period.leader != node.id:
        first, last = max(committed, period.elected), (period.ended or position + 1) - 1
        moments = find_obstacles(history, period.leader, node.id, first, last, by_timers=False) if first <= last else []
        moments = moments or (trace_end(history, period, period.ended) if period.ended else [])
    moments = moments or trace_append(history, index, node.log.term_at(index))
    return Answer(question, Answers.commit_not_announced(node.name), [*moments, commit])


def _explain_absence(history: History, holder: Node, other: Node, index: int) -> Answer:
    entry, term = name_entry(holder.log, index), holder.log.term_at(index)
    about = command_at(holder.log, index)
    # After a retry, the other server can have the same request at another index.
    has_twin = about is not None and about.client_id and find_entry(other.log, lambda each: each == about)
    question = Questions.absent(entry=Moments.entry(index) if has_twin else entry, server=other.name)
    if (other_term := other.log.term_at(index)) > term:
        says = Answers.other_entry(server=other.name, index=index, term=other_term)
        return Answer(question, says, trace_overtaking(history, term, index, entry), about)
    moments = trace_lack(history, other.id, holder.id, history.position, index)
    says = Answers.not_copied(other.name)
    if moments[0].position in history.find_wipes(other.id):
        says = Answers.wiped(other.name)
    elif (author := find_author(history, index, term)) and author.leader == other.id and author.ended:
        # A leader never deletes its own entries, so only the crash can have taken one that is gone by then.
        restarts = (each.position for each in history.records if each.intervention == Restart(other.id))
        restarted = next((at for at in restarts if at > author.ended), author.ended)
        if history.step(author.ended).cause.intervention and history.node(other.id, restarted).log.last_index < index:
            says = Answers.lost_in_crash(other.name)
    elif moments[:1] == find_removal(history, holder.id, other.id, history.position):
        says = Answers.not_sent(other.name)
    return Answer(question, says, moments, about)
