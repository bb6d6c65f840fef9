"""Explanations of what `blocking_disk=on` has caused, for transcripts and the Why tab."""

from collections.abc import Iterator

from raft_core.event import CommitAdvanced, ElectionStarted, MessageWaiting, PreVoteStarted
from raft_core.phrase import Phrase, Text, Texts
from raft_core.role import LEADER
from raft_core.sim.server import Server
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.units import told_duration


class Blocking(Texts):
    """The effects of a disk that blocks its server."""

    waits = Text("{server} has waited {time} for its disk. With blocking_disk=on, it does nothing else meanwhile.")
    no_heartbeats = Text(
        "The leader {server} has waited {time} for its disk. With blocking_disk=on, it sends no heartbeats meanwhile."
    )
    late_commit = Text("The reply had waited {time}: with blocking_disk=on, {server} reads nothing while it writes.")


def describe_wait(server: Server, world: World) -> Phrase:
    """Say how long a blocked server has been waiting."""
    return Blocking.waits(server=server.node.name, time=_waited(server, world))


def explain_blocking(step: Step, world: World, *, with_messages: bool = False) -> Iterator[Phrase]:
    """Yield a sentence if a blocked leader has caused a step's election or delayed its commit.

    `with_messages` also explains a message that has to wait.
    """
    if not world.settings.blocking_disk:
        return
    for event in step.events:
        if isinstance(event, (ElectionStarted, PreVoteStarted)) and step.cause.timer:
            for server in world.members():
                if server.node.role.kind == LEADER and _has_missed_heartbeat(server, world):
                    yield Blocking.no_heartbeats(server=server.node.name, time=_waited(server, world))
        elif isinstance(event, CommitAdvanced) and step.cause.flight is not None:
            node = world.server(event.server).node
            if node.role.kind == LEADER and step.cause.flight.waited_us > 0:
                yield Blocking.late_commit(server=node.name, time=_rounded(step.cause.flight.waited_us))
        elif isinstance(event, MessageWaiting) and with_messages:
            target = world.server(event.message.target)
            if not target.paused:
                yield describe_wait(target, world)


def _has_missed_heartbeat(leader: Server, world: World) -> bool:
    return world.is_blocked(leader) and leader.world_us(leader.node.heartbeat_deadline_us) < world.time_us


def _waited(server: Server, world: World) -> str:
    return _rounded(world.time_us - server.node.writes[0].started_at_us)


def _rounded(length_us: int) -> str:
    return told_duration(length_us // 1_000 * 1_000 or length_us)
