"""Reads without a log entry: read-index, by the leader or a follower, and leases (8, dissertation 6.4)."""

from dataclasses import dataclass

from raft_core.event import ReadRegistered, ReadServed
from raft_core.ids import NOBODY, ServerId
from raft_core.machine import Command
from raft_core.messages import ReadIndex, ReadIndexReply
from raft_core.node import FollowerRead, Node
from raft_core.protocol.leadership import begin_round
from raft_core.protocol.quorums import confirmed, tally
from raft_core.protocol.replication import send_entries
from raft_core.protocol.terms import observe_term
from raft_core.reaction import Reaction
from raft_core.role import NEVER, SNAPSHOT, Leader, Read
from raft_core.rules import Rules
from raft_core.rules.reads import Acknowledgement, Lease, LeaseTerms


@dataclass(slots=True, frozen=True)
class ReadRequest:
    """A client's read. `how` is index or lease; `here` means that this server should serve it even as a follower."""

    command: Command
    how: str
    here: bool


def on_read(reaction: Reaction, request: ReadRequest) -> None:
    """Serve a linearizable read, or redirect the client to the leader (6.4)."""
    node, role = reaction.node, reaction.node.role
    command = request.command
    if isinstance(role, Leader):
        read = Read(command, NOBODY, NEVER, 0)
        if request.how == "lease" and _is_under_lease(reaction, role, read):
            _serve(reaction, command, node.commit_index, "lease")
        else:
            _register(reaction, role, read)
    elif request.here and node.leader_id != NOBODY:
        _read_as_follower(reaction, command)
    else:
        reaction.answer(command, "not_leader", hint=node.leader_id)


def on_read_index(reaction: Reaction, request: ReadIndex) -> None:
    """Handle a follower's request for a read index (6.4)."""
    node, role = reaction.node, reaction.node.role
    if request.term > node.current_term:
        observe_term(reaction, request)
        role = node.role
    command = Command("get", "", client_id=request.client_id, serial_number=request.serial_number)
    if isinstance(role, Leader):
        _register(reaction, role, Read(command, request.source, NEVER, 0))
    else:
        _reply(reaction, request.source, command, 0, success=False)


def on_read_index_reply(reaction: Reaction, reply: ReadIndexReply) -> None:
    """Record a follower's read index, and serve the read once that index is applied (6.4)."""
    node = reaction.node
    if reply.term > node.current_term:
        observe_term(reaction, reply)
    for read in node.reads:
        command = read.command
        if (command.client_id, command.serial_number) == (reply.client_id, reply.serial_number):
            node.reads = tuple([other for other in node.reads if other is not read])
            if reply.success:
                node.reads = (*node.reads, FollowerRead(command, reply.read_index))
            else:
                reaction.answer(command, "not_leader", hint=node.leader_id)
    serve_follower_reads(reaction)


def confirm_reads(reaction: Reaction) -> None:
    """Answer the reads whose round of heartbeats a quorum has answered (6.4, steps 3 to 5)."""
    node, role = reaction.node, reaction.node.role
    if not isinstance(role, Leader) or not role.reads:
        return
    waiting: list[Read] = []
    for read in role.reads:
        if read.index == NEVER or not _is_confirmed(reaction, role, read):
            waiting.append(read)
        elif read.follower != NOBODY:
            _reply(reaction, read.follower, read.command, read.index, success=True)
        elif reaction.rules.may_serve_read.holds(node, FollowerRead(read.command, read.index)):
            _serve(reaction, read.command, read.index, "index")
        else:
            waiting.append(read)
    role.reads = tuple(waiting)


def find_indices(reaction: Reaction) -> None:
    """Assign an index to the reads that arrived before the leader knew the commit index (6.4, step 1)."""
    role = reaction.node.role
    if isinstance(role, Leader) and any(read.index == NEVER for read in role.reads):
        reads, role.reads = role.reads, tuple([read for read in role.reads if read.index != NEVER])
        for read in reads:
            if read.index == NEVER:
                _register(reaction, role, read)


def serve_follower_reads(reaction: Reaction) -> None:
    """Serve the follower's reads whose index has been applied (6.4, step 4)."""
    node = reaction.node
    waiting: list[FollowerRead] = []
    for read in node.reads:
        if read.index != NEVER and reaction.rules.may_serve_read.holds(node, read):
            _serve(reaction, read.command, read.index, "follower")
        else:
            waiting.append(read)
    node.reads = tuple(waiting)


def lease_end_us(reaction: Reaction, leader: Leader) -> int:
    """Return the local time until which no other leader can exist, or NEVER without a confirmed round (6.4.1)."""
    round_, answered_us = confirmed(reaction, leader)
    starts = [start for number, start in leader.round_starts if number <= round_]
    if not starts:
        return NEVER
    terms = LeaseTerms(starts[-1], answered_us, reaction.least_timeout_us, reaction.options.clock_drift_bound)
    began_us = reaction.rules.lease_start.pick(reaction.node, terms)
    return began_us + reaction.rules.lease_end.pick(reaction.node, terms)


def _is_under_lease(reaction: Reaction, leader: Leader, read: Read) -> bool:
    lease = Lease(lease_end_us(reaction, leader), reaction.now_us)
    return reaction.rules.holds_lease.holds(reaction.node, lease) and reaction.rules.knows_commit_index.holds(
        reaction.node, read
    )


def _register(reaction: Reaction, leader: Leader, read: Read) -> None:
    """Record commitIndex, and start a heartbeat round to confirm leadership (steps 1 to 3)."""
    node, command = reaction.node, read.command
    key = (command.client_id, command.serial_number, read.follower)
    if any((known.command.client_id, known.command.serial_number, known.follower) == key for known in leader.reads):
        return
    if not reaction.rules.knows_commit_index.holds(node, read):
        leader.reads = (*leader.reads, read)
        return
    round_ = reaction.rules.read_round.pick(node, None)
    leader.reads = (*leader.reads, read.at(node.commit_index, round_))
    reaction.events.append(ReadRegistered(node.id, command.client_id, command.serial_number, node.commit_index, round_))
    if round_ > leader.round:
        begin_round(reaction, leader, round_)
        for peer in node.configuration.electors:
            if peer != node.id and peer in leader.progress and leader.progress[peer].mode != SNAPSHOT:
                send_entries(reaction, leader, peer)
    confirm_reads(reaction)


def confirming_servers(node: Node, rules: Rules, leader: Leader, read: Read) -> list[ServerId]:
    """Return the leader, and the peers whose replies count for a read (6.4, step 3)."""
    answered = [node.id]
    for peer, progress in leader.progress.items():
        if progress.acknowledged_round and rules.counts_for_read.holds(
            node, Acknowledgement(read, peer, progress.acknowledged_round)
        ):
            answered.append(peer)
    return sorted(answered)


def _is_confirmed(reaction: Reaction, leader: Leader, read: Read) -> bool:
    answered = confirming_servers(reaction.node, reaction.rules, leader, read)
    return reaction.rules.confirms_read.holds(reaction.node, tally(reaction, read.round, answered))


def _read_as_follower(reaction: Reaction, command: Command) -> None:
    node = reaction.node
    node.reads = tuple([read for read in node.reads if read.command.client_id != command.client_id])
    index = reaction.rules.follower_read_index.pick(node, command)
    node.reads = (*node.reads, FollowerRead(command, index))
    if index == NEVER:
        reaction.send(ReadIndex(node.id, node.leader_id, node.current_term, command.client_id, command.serial_number))
    else:
        serve_follower_reads(reaction)


def _serve(reaction: Reaction, command: Command, index: int, how: str) -> None:
    node = reaction.node
    reaction.events.append(ReadServed(node.id, command.client_id, command.serial_number, index, how))
    reaction.answer(command, "ok", node.machine.read(command.key), node.id, node.last_applied)


def _reply(reaction: Reaction, follower: int, command: Command, index: int, *, success: bool) -> None:
    node = reaction.node
    reaction.send_when_durable(
        ReadIndexReply(node.id, follower, node.current_term, command.client_id, command.serial_number, index, success)
    )
