"""Client interaction (8): the leader handles commands, and any server can serve a local read."""

from raft_core.event import ReadServed
from raft_core.ids import NOBODY
from raft_core.log import COMMAND, Entry
from raft_core.machine import Command
from raft_core.protocol.commit import advance_commit
from raft_core.protocol.replication import append_as_leader, broadcast
from raft_core.reaction import Reaction
from raft_core.role import Leader


def on_command(reaction: Reaction, command: Command) -> None:
    """Append a command to the log, repeat a stored result, or redirect the client to the leader (8)."""
    node, role = reaction.node, reaction.node.role
    if not reaction.rules.accepts_command.holds(node, command) or not isinstance(role, Leader):
        reaction.answer(command, "not_leader", hint=NOBODY if node.leader_id == node.id else node.leader_id)
        return
    if not reaction.rules.may_execute.holds(node, command):
        session = node.machine.answer_to(command)
        reaction.answer(command, "ok", session.result if session is not None else None, node.id)
        return
    for waiting in role.pending.values():
        if waiting.client_id == command.client_id and waiting.serial_number == command.serial_number:
            return
    index = append_as_leader(reaction, Entry(node.current_term, COMMAND, command))
    role.pending[index] = command
    broadcast(reaction)
    advance_commit(reaction)


def on_local_read(reaction: Reaction, command: Command) -> None:
    """Serve a read from the local state machine, which is fast but may be stale (dissertation 6.4)."""
    node = reaction.node
    reaction.events.append(ReadServed(node.id, command.client_id, command.serial_number, node.last_applied, "local"))
    reaction.answer(command, "ok", node.machine.read(command.key), node.id, node.last_applied)
