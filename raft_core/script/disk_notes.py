"""The sentences of a transcript that name `parallel_disk` or `blocking_disk`, where they have decided what happened.

Many courses assume that a leader writes an entry before it sends it. By default it does both at once (diss. 10.2.1).
"""

from collections.abc import Callable, Iterator
from typing import Final

from raft_core.event import CommitAdvanced, ServerCrashed
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.role import LEADER
from raft_core.sim.blocking import describe_wait, explain_blocking
from raft_core.sim.step import Step
from raft_core.sim.world import World

_ON: Final = "parallel_disk=on lets a leader send entries while it writes them (diss. 10.2.1)."


def notes_on_step(step: Step, world: World, before: Callable[[], World]) -> Iterator[str]:
    """Yield a sentence if a leader commits or loses an entry that its disk lacks, or is delayed by its disk."""
    for event in step.events:
        if isinstance(event, CommitAdvanced):
            node = world.server(event.server).node
            if node.commit_index > node.durable_index and _is_behind_follower(node, world):
                yield f"{node.name}'s own disk does not have index {node.commit_index} yet: {_ON}"
        elif isinstance(event, ServerCrashed) and event.lost_entries:
            earlier = before()
            node = earlier.server(event.server).node
            is_in_flight = any(_is_ahead(flight.message, node) for flight in earlier.flights())
            if _is_behind_follower(node, earlier) or (world.settings.parallel_disk and is_in_flight):
                yield f"{node.name} had already sent index {node.durable_index + 1}: {_ON}"
            elif not world.settings.parallel_disk and any(_is_ahead(each, node) for _, each in node.waiting):
                yield f"Index {node.durable_index + 1} was never sent: with parallel_disk=off, a leader writes first."
    yield from explain_blocking(step, world)


def notes_on_state(world: World) -> Iterator[str]:
    """Yield a sentence for each blocked server, and for each leader whose disk lacks an entry that a follower has."""
    yield from (describe_wait(server, world) for server in world.members() if world.is_blocked(server))
    for server in world.servers:
        if server is not None and server.up and _is_behind_follower(node := server.node, world):
            yield f"{node.name} has sent index {node.durable_index + 1}, which is not on its disk yet: {_ON}"


def _is_behind_follower(node: Node, world: World) -> bool:
    """Return whether a leader's first unwritten entry is in another server's log."""
    if not world.settings.parallel_disk or node.role.kind != LEADER:
        return False
    peers = [server.node for server in world.servers if server is not None and server.node.id != node.id]
    return any(peer.log.term_at(node.durable_index + 1) == node.current_term for peer in peers)


def _is_ahead(message: object, node: Node) -> bool:
    """Return whether a message has entries of a server that are not on that server's disk."""
    return isinstance(message, AppendEntries) and message.source == node.id and message.last_index > node.durable_index
