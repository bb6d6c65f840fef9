"""The questions about an entry: why it is committed or not, and why a server lacks it."""

from collections.abc import Iterator

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.reach import count, reach_of
from raft_core.analysis.why.counts import describe_share, list_known_copies
from raft_core.analysis.why.elections import trace_end, trace_victory
from raft_core.analysis.why.entries import (
    MAX_ENTRIES_READ,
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
from raft_core.analysis.why.faults import (
    describe_missing_majority,
    find_missing_majority,
    find_obstacles,
    find_removal,
    find_return,
    find_unanswered,
)
from raft_core.analysis.why.history import History, LeaderPeriod, is_leader
from raft_core.analysis.why.model import CausalMoment, WhyAnswer
from raft_core.analysis.why.moments import action_at, moment_at, victory_of
from raft_core.analysis.why.snapshots import explain_snapshot
from raft_core.analysis.why.texts import Answers, Moments, Questions
from raft_core.configuration import Configuration
from raft_core.event import CommitAdvanced
from raft_core.ids import ServerId, server_name, server_names
from raft_core.log import NOOP, Log
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.role import LEADER
from raft_core.settings import breaks_rule
from raft_core.sim.intervention import Restart


def explain_entry(history: History, server: ServerId, index: int) -> Iterator[WhyAnswer | None]:
    """Yield the answers about a server's entry at the end of a history, the most important first."""
    world = history.world(history.position)
    node = world.server(server).node
    log, term = node.log, node.log.term_at(index)
    if 0 < index <= node.snapshot.index:
        yield explain_snapshot(history, node)
    if not log.base_index < index <= log.last_index:
        return
    is_committed, holders = history.is_committed(log, index), list_holders(world, index, term)
    # After a violation, a server may have committed this entry although another one was committed there first.
    is_waiting = not is_committed and all(world.server(each).node.commit_index < index for each in holders)
    if is_waiting and log.entry(index).kind != NOOP:
        yield explain_uncommitted(history, log, index)
    yield _explain_repetition(history, node, index)
    if log.entry(index).kind == NOOP and (author := find_author(history, index, term)):
        question = Questions.no_op(leader=server_name(author.leader), index=index)
        yield WhyAnswer(question, Answers.no_op(), trace_append(history, index, term), decided_at=author.elected)
    if is_committed and (commit := find_commit(history, index, term)):
        leader, committed = commit
        yield explain_commit(history.until(committed), leader, log, index)
        if node.commit_index < index:
            yield explain_unknown_commit(history, node, index)
    elif is_waiting and log.entry(index).kind == NOOP:
        yield explain_uncommitted(history, log, index)
    yield _explain_joint_change(history, log, index)
    for other in world.members():
        if index > other.node.log.base_index and other.node.log.term_at(index) != term:
            yield _explain_absence(history, node, other.node, index)


def find_commit(history: History, index: int, term: int) -> tuple[ServerId, int] | None:
    """Return who committed an entry and at which position, or None if it has not happened in the run."""
    if history.committed_log.term_at(index) != term or index > history.status.committed_index_at(history.position):
        return None
    position = history.status.find_commit(index)
    event = find_event(history.step(position), CommitAdvanced) if position else None
    return (event.server, position) if event else None


def explain_commit(history: History, leader: ServerId, log: Log, index: int) -> WhyAnswer:
    """Explain why a leader has committed a log's entry in the last step."""
    position, entry, term = history.position, name_entry(log, index), log.term_at(index)
    node, moments = history.node(leader, position), trace_append(history, index, term)
    appended = moments[-1].position
    if holders := list_holders(history.world(position), index, term, entry):
        stored = Moments.stored(entry=entry, servers=server_names(holders))
        moments.append(moment_at(history, position, stored, *holders, index=index))
    # The commit of a joint configuration appends the next one in the same step, which may commit further entries.
    before, counted = history.node(leader, position - 1), list_known_copies(history, leader, index)
    is_joint = before.configuration.is_joint and count(history.world(position), before, counted).is_reached
    counting = before if is_joint else node
    moments += _find_needed_returns(history, counting, counted, appended)
    share = describe_share(history.world(position), counting, counted)
    says = Answers.enough_copies(leader=node.name, share=share)
    if LEADER not in (before.role.kind, node.role.kind):
        says = Moments.committed(leader=node.name, entry=entry)
    elif term < node.log.term_at(node.commit_index):
        says = Answers.committed_with_later(leader=node.name, index=node.commit_index)
    elif term < node.current_term:
        says = Answers.committed_by_counting(leader=node.name, term=node.current_term, earlier=term)
    return WhyAnswer(Questions.committed(entry), says, moments, command_at(log, index), position)


def _find_needed_returns(history: History, leader: Node, counted: list[ServerId], first: int) -> list[CausalMoment]:
    """Return the actions after a position that brought counted servers back, unless the others were a quorum."""
    world = history.world(history.position)
    returns = {server: find_return(history, server, leader.id, first) for server in counted if server != leader.id}
    others = [server for server in reach_of(world, leader.id) if not returns.get(server)]
    return [] if count(world, leader, others).is_reached else [each for found in returns.values() for each in found]


def explain_catching_up(history: History, event: CommitAdvanced) -> WhyAnswer | None:
    """Explain why a follower that was away has only now, in the last step, learned of a commit."""
    position, node = history.position, history.node(event.server, history.position)
    flight, index = history.step(position).cause.flight, event.new
    commit = find_commit(history, index, node.log.term_at(index))
    if flight is None or commit is None or commit[1] == position:
        return None
    leader, entry = flight.message.source, name_entry(node.log, index)
    if not (returned := find_return(history, node.id, leader, commit[1])):
        return None
    question = Questions.learned_commit(server=node.name, entry=entry)
    committed = moment_at(history, commit[1], Moments.committed(leader=server_name(commit[0]), entry=entry), commit[0])
    crashed = history.find_last_crash(node.id)
    if crashed > commit[1] and history.node(node.id, crashed - 1).commit_index >= index:
        moments = [committed, action_at(history, crashed, node.id)]
        return WhyAnswer(question, Answers.commit_index_lost(node.name), moments)
    obstacles = find_obstacles(history, leader, node.id, commit[1], returned[0].position, by_timers=False)
    says = Answers.commit_announced(leader=server_name(leader), server=node.name)
    return WhyAnswer(question, says, [*obstacles, committed, *returned]) if obstacles else None


def explain_late_commit(history: History, event: CommitAdvanced) -> WhyAnswer | None:
    """Explain why a leader's commit index has only now, in the last step, passed what an earlier leader committed."""
    position, node = history.position, history.node(event.server, history.position)
    indices = range(event.new, max(event.old, node.log.base_index), -1)
    index = next((each for each in indices if node.log.term_at(each) < node.current_term), 0)
    commit = find_commit(history, index, node.log.term_at(index)) if index else None
    period = history.period_of(node.current_term)
    if commit is None or period is None or commit[1] >= period.elected or breaks_rule(history.world(position).settings):
        return None
    entry, earlier = name_entry(node.log, index), server_name(commit[0])
    committed = moment_at(history, commit[1], Moments.committed(leader=earlier, entry=entry), commit[0])
    says = Answers.commit_unknown_to_leader(earlier=earlier, leader=node.name)
    moments = [*trace_victory(history, period), committed, victory_of(history, period)]
    return WhyAnswer(Questions.committed_again(leader=node.name, entry=entry), says, moments)


def explain_uncommitted(history: History, log: Log, index: int) -> WhyAnswer:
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
    elif index > max(log.base_index, leader.log.base_index) and name_entry(leader.log, index) != entry:
        # Two leaders of one term have written different entries here.
        says, moments = (
            Answers.leader_lacks(leader.name),
            [*trace_victory(history, newest), victory_of(history, newest)],
        )
    else:
        says, moments = _trace_waiting(history, newest, index, term)
        if holders := list_holders(history.world(position), index, term, entry):
            copies = Moments.stored(entry=entry, servers=server_names(holders))
            moments.append(moment_at(history, position, copies, *holders, index=index))
    return WhyAnswer(Questions.uncommitted(entry), says, moments, command_at(log, index))


def _trace_waiting(history: History, period: LeaderPeriod, index: int, term: int) -> tuple[Phrase, list[CausalMoment]]:
    """Return why the newest leader has not committed an entry that it has."""
    position, leader, name = history.position, period.leader, server_name(period.leader)
    if period.ended is not None and not is_leader(history.world(position), leader):
        return Answers.leader_ended(name), trace_end(history, period, period.ended)
    if faults := find_missing_majority(history, leader, position):
        return describe_missing_majority(history, leader, position), faults
    if history.node(leader, position).log.last_term < period.term and _counts_only_own_term(history):
        return Answers.only_own_term(name), [*trace_victory(history, period), victory_of(history, period)]
    faults = find_unanswered(history, leader, find_append(history, period, index), position, by_timers=False)
    node = history.node(leader, position)
    share = describe_share(history.world(position), node, list_known_copies(history, leader, index))
    if term < period.term and _counts_only_own_term(history):
        return Answers.waits_for_own_entry(name), faults or trace_append(history, index, term)
    return Answers.confirmations_missing(leader=name, share=share), faults or trace_append(history, index, term)


def _counts_only_own_term(history: History) -> bool:
    return not any(clause.left_out for clause in history.world(history.position).rules.may_commit.clauses)


def _explain_joint_change(history: History, log: Log, index: int) -> WhyAnswer | None:
    """Explain why an entry has a joint configuration, or the one that follows it."""
    if not isinstance(log.entry(index).data, Configuration):
        return None
    entries = log.entries(max(log.base_index + 1, index - MAX_ENTRIES_READ), index)
    if not any(each.is_joint for each in [one.data for one in entries if isinstance(one.data, Configuration)][-2:]):
        return None
    return WhyAnswer(Questions.two_entries(), Answers.two_entries(), trace_append(history, index, log.term_at(index)))


def _explain_repetition(history: History, node: Node, index: int) -> WhyAnswer | None:
    """Explain why a log has an entry's request at an earlier index too."""
    log, command = node.log, command_at(node.log, index)
    if not command or not command.client_id or not (first := find_entry(log, lambda each: each == command, index - 1)):
        return None
    moments = [*trace_append(history, first, log.term_at(first)), *trace_append(history, index, log.term_at(index))]
    says = Answers.sent_again(client=command.client_id, index=first)
    return WhyAnswer(Questions.repeated(name_entry(log, index)), says, moments, command)


def explain_unknown_commit(history: History, node: Node, index: int) -> WhyAnswer | None:
    """Explain why a server does not know that its entry is committed, unless it was set up that way."""
    if (found := find_commit(history, index, node.log.term_at(index))) is None:
        return None
    leader, committed = found
    position, entry = history.position, name_entry(node.log, index)
    question = Questions.unknown_commit(server=node.name, entry=entry)
    commit = moment_at(history, committed, Moments.committed(leader=server_name(leader), entry=entry), leader)
    crashed = history.find_last_crash(node.id)
    if crashed > committed and history.node(node.id, crashed - 1).commit_index >= index:
        return WhyAnswer(question, Answers.commit_index_lost(node.name), [commit, action_at(history, crashed, node.id)])
    period = history.newest_period(position)
    if period is not None and period.leader == node.id != leader and period.ended is None:
        elected = [*trace_victory(history, period), victory_of(history, period)]
        return WhyAnswer(question, Answers.commit_not_inherited(), [commit, *elected])
    moments: list[CausalMoment] = []
    if period is not None and period.leader != node.id:
        first, last = max(committed, period.elected), (period.ended or position + 1) - 1
        moments = find_obstacles(history, period.leader, node.id, first, last, by_timers=False) if first <= last else []
        moments = moments or (trace_end(history, period, period.ended) if period.ended else [])
    moments = moments or trace_append(history, index, node.log.term_at(index))
    return WhyAnswer(question, Answers.commit_not_announced(node.name), [*moments, commit])


def _explain_absence(history: History, holder: Node, other: Node, index: int) -> WhyAnswer:
    entry, term = name_entry(holder.log, index), holder.log.term_at(index)
    about = command_at(holder.log, index)
    # After a retry, the other server can have the same request at another index.
    has_twin = about is not None and about.client_id and find_entry(other.log, lambda each: each == about)
    question = Questions.absent(entry=Moments.entry(index) if has_twin else entry, server=other.name)
    if (other_term := other.log.term_at(index)) > term:
        says = Answers.other_entry(server=other.name, index=index, term=other_term)
        return WhyAnswer(question, says, trace_overtaking(history, term, index, entry), about)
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
    return WhyAnswer(question, says, moments, about)
