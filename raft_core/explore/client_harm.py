"""The harms that a cluster can do to its clients. Each function describes one, or returns None if it is absent.

The checkers report the first property that breaks, which is often long before a client could notice.
"""

from collections.abc import Callable, Iterator, Mapping
from itertools import combinations
from typing import Final

from raft_core.analysis.facts.losses import LossJudge
from raft_core.machine import Result, in_short
from raft_core.node import Node
from raft_core.phrase import Phrase, Text, Texts
from raft_core.role import LEADER
from raft_core.sim.client import Operation
from raft_core.sim.staleness import last_write
from raft_core.sim.world import World

LONG_WAIT_S: Final = 12
"""The wait after which a request counts as unanswered: three of the longest election timeouts of `timing=classroom`."""


class Harms(Texts):
    """The sentences that say what a client has suffered."""

    lost_write = Text("An acknowledged write is gone: {writer} got an OK for {write}, and now {reader} reads {read}.")
    stale_read = Text("A read is stale: {writer} got an OK for {write}, and afterward {reader} reads {read}.")
    different_values = Text("Two servers hold different values: {one} has {value}, and {other} has {other_value}.")
    ran_twice = Text("A command ran twice: {client} asked for {write} once, and {server} now has {value}.")
    false_failure = Text("A rejected write took effect: {writer} was told that {write} failed, and {reader} reads it.")
    no_answer = Text("Nobody answers: {client} has waited {seconds} s for {write}, with {up} of {size} voters up.")
    lost_leader = Text("A working leader was deposed: nothing failed, but {client} can't find a leader for {write}.")
    no_value = Text("no value for {key}")


def _lost_write(world: World) -> Phrase | None:
    return _outdated_read(world, Harms.lost_write, is_lost=True)


def _stale_read(world: World) -> Phrase | None:
    return _outdated_read(world, Harms.stale_read, is_lost=False)


def _outdated_read(world: World, text: Text, *, is_lost: bool) -> Phrase | None:
    """Describe a read that misses an acknowledged write, which is lost or not."""
    judge = LossJudge(world, is_broken=True)
    for read in _operations(world, "ok"):
        write = last_write(world, read) if read.is_stale else None
        loss = judge.find_loss(write.command, write.index) if write is not None else None
        if write is not None and is_lost == (loss is not None and not loss.is_disputed):
            return text(
                writer=write.command.client_id,
                write=in_short(write.command),
                reader=read.command.client_id,
                read=_format_value(read.command.key, read.result),
            )
    return None


def _different_values(world: World) -> Phrase | None:
    """Describe two servers that disagree about a key, although neither of them merely lags behind the other."""
    conflicts = [
        (one, other, key)
        for one, other in combinations(_running(world), 2)
        if one.last_applied == other.last_applied or _have_diverged(one, other)
        for key in sorted({*one.machine.values, *other.machine.values})
        if one.machine.read(key) != other.machine.read(key)
    ]
    if not conflicts:
        return None
    # Two values make the point better than a value and a missing key.
    one, other, key = max(conflicts, key=lambda each: all(each[2] in node.machine.values for node in each[:2]))
    value, other_value = (_format_value(key, node.machine.read(key)) for node in (one, other))
    return Harms.different_values(one=one.name, value=value, other=other.name, other_value=other_value)


def _ran_twice(world: World) -> Phrase | None:
    appends = [each.command for each in _operations(world) if each.command.op == "append"]
    for command in appends:
        sent = sum([other.words == command.words for other in appends])
        for node in _running(world):
            value = node.machine.read(command.key) or ""
            if sent == 1 and command.value and value.count(command.value) > 1:
                held = _format_value(command.key, value)
                return Harms.ran_twice(client=command.client_id, write=in_short(command), server=node.name, value=held)
    return None


def _false_failure(world: World) -> Phrase | None:
    for write in [each.command for each in _operations(world, "refused") if each.command.op == "put"]:
        for read in _operations(world, "ok"):
            if read.command.op == "get" and (read.command.key, read.result) == (write.key, write.value):
                reader = read.command.client_id
                return Harms.false_failure(writer=write.client_id, write=in_short(write), reader=reader)
    return None


def _no_answer(world: World) -> Phrase | None:
    """Describe a client that has long tried all servers, although a majority of the voters is up."""
    nodes = _running(world)
    voters = {voter for node in nodes for voter in node.configuration.voters}
    up, size = sum([node.id in voters for node in nodes]), len(voters)
    for request in _operations(world, "pending"):
        seconds = (world.time_us - request.invoked_at_us) // 1_000_000
        if seconds >= LONG_WAIT_S and not request.to and 2 * up > size:
            command = request.command
            return Harms.no_answer(client=command.client_id, seconds=seconds, write=in_short(command), up=up, size=size)
    return None


def _lost_leader(world: World) -> Phrase | None:
    """Describe a write whose leader was deposed in a cluster without faults, which pre-votes should prevent."""
    nodes = _running(world)
    is_healthy = not world.network.changed and all(server.runs for server in world.members())
    if not world.settings.pre_vote or not is_healthy or any(node.role.kind == LEADER for node in nodes):
        return None
    newest = [node.log.entry(node.log.last_index).data for node in nodes if node.log.last_index > node.log.base_index]
    for request in _operations(world, "pending"):
        if request.command in newest:
            return Harms.lost_leader(client=request.command.client_id, write=in_short(request.command))
    return None


HARMS: Final[Mapping[str, Callable[[World], Phrase | None]]] = {
    "lost_write": _lost_write,
    "stale_read": _stale_read,
    "different_values": _different_values,
    "ran_twice": _ran_twice,
    "false_failure": _false_failure,
    "no_answer": _no_answer,
    "lost_leader": _lost_leader,
}


def _running(world: World) -> list[Node]:
    return [server.node for server in world.members() if server.up]


def _operations(world: World, outcome: str | None = None) -> Iterator[Operation]:
    """Yield the clients' pending and recent operations, or only those with the given outcome."""
    for client in world.clients.values():
        for operation in (client.pending, *client.recent):
            if operation is not None and outcome in (None, operation.outcome):
                yield operation


def _have_diverged(one: Node, other: Node) -> bool:
    """Return whether two logs differ at an index that both servers have applied."""
    first = max(one.log.base_index, other.log.base_index) + 1
    last = min(one.last_applied, other.last_applied, one.log.last_index, other.log.last_index)
    return any(one.log.entry(index).data != other.log.entry(index).data for index in range(first, last + 1))


def _format_value(key: str, value: Result) -> str:
    return Harms.no_value(key) if value is None else f"{key} = {value}"
