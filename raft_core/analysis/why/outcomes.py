"""The sentence on which another run ends. It is about the thing that was asked, and anything else goes into notes."""

from collections.abc import Iterator
from typing import Final

from raft_core.analysis.facts.losses import is_doomed
from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.dropped import list_dropped
from raft_core.analysis.why.entries import find_entry, name_entry
from raft_core.analysis.why.harm_texts import Outcomes, Upheld
from raft_core.analysis.why.harms import list_unsafe
from raft_core.analysis.why.history import leads
from raft_core.analysis.why.model import Harm, WhyAnswer
from raft_core.check import Finding
from raft_core.ids import ServerId, server_name, server_names
from raft_core.log import Log
from raft_core.machine import Command, in_short, name_request
from raft_core.phrase import Phrase, Roles, Text
from raft_core.role import CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE
from raft_core.sim.client import Operation

ROLES: Final = {
    FOLLOWER: Roles.follower,
    PRE_CANDIDATE: Roles.pre_candidate,
    CANDIDATE: Roles.candidate,
    LEADER: Roles.leader,
}


def describe_outcome(other: OtherRun, answer: WhyAnswer, command: Command | None, server: ServerId) -> Phrase:
    """Say in at most two clauses what has become of an answer's subject, or of its `command` if it has one."""
    *earlier, last = dict.fromkeys(_list_facts(other, answer, command, server))
    return Outcomes.and_also(first=earlier[0], second=last) if earlier else last


def list_notes(other: OtherRun, answer: WhyAnswer, command: Command | None, last: int) -> Iterator[Phrase]:
    """Yield the other differences that a reader should know. The run has followed the original up to `last`."""
    if write := _find_failed_write(other, command, last):
        yield Outcomes.other_write(describe_request(other, write))
    if isinstance(answer.about, Harm) and (unsafe := list_unsafe(other.run)):
        yield Outcomes.unsafe(unsafe[-1].says)
    yield from list_dropped(other, last)


def _list_facts(other: OtherRun, answer: WhyAnswer, command: Command | None, server: ServerId) -> Iterator[Phrase]:
    about = answer.about
    harm = about if isinstance(about, Harm) else None
    if command is not None and (isinstance(about, Operation) or (harm is not None and not harm.index)):
        yield describe_request(other, command, harm)
    elif command is not None:
        if harm is not None:
            yield from _describe_lost_election(other, harm.position)
        yield _describe_entry(other, command, harm)
    elif harm is None:
        yield _describe_leader(other.run)
        yield from _describe_server(other.run, getattr(about, "server", server))
    elif harm.finding is not None and not harm.is_stall:
        yield from _describe_property(other, harm, harm.finding)
    else:
        yield _describe_progress(other, harm)


def _describe_property(other: OtherRun, harm: Harm, finding: Finding) -> Iterator[Phrase]:
    """Say that a property holds. If it does not, the notes say so, and this only names the leader."""
    if any(each.property == finding.property for each in other.run.checks.findings):
        yield _describe_leader(other.run)
    elif finding.property == "election_safety" and isinstance(finding.says, Phrase):
        term = int(finding.says.values["term"])
        winner = other.run.checks.leaders.get(term)
        yield Outcomes.one_winner(server=server_name(winner), term=term) if winner else Outcomes.no_winner(term)
    else:
        yield from _describe_lost_election(other, harm.position)
        upheld: Text = getattr(Upheld, finding.property, Upheld.other)
        yield upheld()


def _describe_lost_election(other: OtherRun, position: int) -> Iterator[Phrase]:
    """Name a leader of the original that is not elected in the other run."""
    start, winners = other.original.world(other.run.branch.fork_position), other.run.checks.leaders
    has_rivals = any(each.property in ("election_safety", "leader_term") for each in other.run.checks.findings)
    for leader in leaders_of(other.original.world(position)):
        term = leader.node.current_term
        if not (has_rivals or leads(start, leader.id, term) or winners.get(term) == leader.id):
            later = next((each for each, winner in winners.items() if each > term and winner == leader.id), 0)
            yield (Outcomes.leads_later if later else Outcomes.not_elected)(server=leader.node.name, term=later or term)
            return


def _describe_leader(run: Run) -> Phrase:
    if not (leaders := leaders_of(run.world())):
        return Outcomes.no_leader()
    node = leaders[0].node
    is_same = leads(run.world(run.branch.fork_position), node.id, node.current_term)
    return (Outcomes.still_leads if is_same else Outcomes.leads)(server=node.name, term=node.current_term)


def _describe_progress(other: OtherRun, harm: Harm) -> Phrase:
    """Say what becomes of a request that a stall has held up, or else how far the log is committed."""
    waiting = (each.pending.command for each in other.original.world(harm.position).clients.values() if each.pending)
    if command := next((each for each in waiting if other.find_request(each)), None):
        return describe_request(other, command)
    index = other.run.checks.committed_index
    return Outcomes.committed_until(index) if index else Outcomes.nothing_committed()


def _describe_server(run: Run, server: ServerId) -> Iterator[Phrase]:
    if (found := run.world().servers[server]) is None:
        return
    node = found.node
    if not found.runs:
        yield (Outcomes.is_paused if found.up else Outcomes.is_down)(node.name)
    elif found not in leaders_of(run.world())[:1]:
        role = ROLES[node.role.kind]()
        yield Outcomes.state(server=node.name, role=role, term=node.current_term, index=node.log.last_index)


def describe_request(other: OtherRun, command: Command, harm: Harm | None = None) -> Phrase:
    """Say what answer one of the original's requests gets."""
    operation, request = other.find_request(command), name_request(command)
    if operation is None:
        return _describe_entry(other, command)
    fate = other.judge(operation)
    if fate.harm == "lost_write":
        return Outcomes.acknowledged_and_lost(request)
    if fate.answer == "unanswered":
        return Outcomes.unanswered(client=command.client_id, request=request)
    if fate.answer in ("waiting", "refused"):
        return (Outcomes.waits if fate.answer == "waiting" else Outcomes.refused)(request)
    if fate.answer == "returned":
        return Outcomes.finds_nothing() if operation.result is None else Outcomes.returns(str(operation.result))
    if fate.answer == "condition_failed":
        return Outcomes.condition_fails(request)
    if harm and harm.wrong and harm.wrong.kind == "twice" and not other.run.checks.findings:
        return Outcomes.runs_once(request)
    return Outcomes.confirmed(request=request, server=server_name(operation.server))


def _describe_entry(other: OtherRun, command: Command, harm: Harm | None = None) -> Phrase:
    same, entry, committed = other.match(command), in_short(command), other.run.checks.committed_log
    if command.serial_number and not same.serial_number:
        return Outcomes.not_sent(name_request(command))
    index, request = find_entry(committed, lambda each: each == same, limit=None), other.find_request(command)

    def has_entry(log: Log) -> bool:
        # A retry can leave the same request in another entry, which is not the committed one.
        if index:
            return index <= log.base_index or (index <= log.last_index and log.shares_entry(committed, index))
        return bool(find_entry(log, lambda each: each == same, limit=None))

    servers = server_names(holders := [one.id for one in other.run.world().members() if has_entry(one.node.log)])
    if not index:
        if request is not None and request.outcome != "ok":
            return Outcomes.unconfirmed(entry=entry, client=command.client_id)
        return Outcomes.uncommitted(entry=entry, servers=servers)
    is_lost = request is not None and other.judge(request).harm == "lost_write"
    if is_lost or not holders or is_doomed(other.run.world(), other.run.checks, index):
        return Outcomes.lost(entry=name_entry(committed, index), servers=servers)
    if harm and request and request.outcome == "ok" and request.retries:
        client = other.original.world(harm.position).clients[command.client_id]
        first = next((each for each in client.recent if each.command == command and each.outcome == "ok"), None)
        if first is not None and first.server != request.server:
            old, new = server_name(first.server), server_name(request.server)
            return Outcomes.confirmed_elsewhere(old=old, client=client.name, server=new, entry=entry)
    return Outcomes.committed(entry=name_entry(committed, index), servers=servers)


def _find_failed_write(other: OtherRun, asked: Command | None, position: int) -> Command | None:
    """Return another write that the original had confirmed by a position, and that fails in the other run."""
    for client in other.original.world(position).clients.values():
        for write in client.recent:
            again = other.find_request(write.command)
            is_confirmed = write.outcome == "ok" and write.command.op != "get" and write.command != asked
            if is_confirmed and again and again.command.words == write.command.words and again.outcome != "ok":
                return write.command
    return None
