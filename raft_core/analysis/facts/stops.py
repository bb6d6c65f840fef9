"""The steps at which stepping stops, and the topics that each belongs to.

A *stop* is a step in which a server decides or changes something, or the user acts. A *topic* is something that
stepping can follow: "server:S2", "election:8" (by its term) or "request:c1:3" (by its client and serial number).
"""

from typing import Final

from raft_core import event as happened
from raft_core import messages
from raft_core.event import Event
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.log import Log
from raft_core.machine import Command
from raft_core.messages import AppendEntries, AppendEntriesReply, Message
from raft_core.node import Node
from raft_core.role import Leader
from raft_core.sim.load import LOAD_CLIENTS
from raft_core.sim.step import Step
from raft_core.sim.world import World

ROUTINE_EVENTS: Final = frozenset(
    {
        happened.MessageSent,
        happened.MessageDelivered,
        happened.MessageWaiting,
        happened.MessageDropped,
        happened.MessageDuplicated,
        happened.WriteStarted,
        happened.WriteCompleted,
    }
)
EVENTS_WITHOUT_TOPICS: Final = ROUTINE_EVENTS | {happened.EntriesApplied, happened.TermChanged}
SERVER_TOPICS: Final = [f"server:{name}" for name in SERVER_NAMES]
MAX_REQUESTS: Final = 64


def list_topics(before: World, step: Step, world: World) -> list[str] | None:
    """Return the topics of the step between two worlds, or None if it is not a stop."""
    cause, flight = step.cause, step.cause.flight
    # This runs for every step of playback, and most are heartbeats.
    if ROUTINE_EVENTS.issuperset(map(type, step.events)) and (
        cause.intervention is None if flight is None else not _has_effect(flight.message, before, world)
    ):
        return None
    if flight is None:
        topics = [SERVER_TOPICS[server] for server in _list_servers(step)]
    else:
        message = flight.message
        topics = [SERVER_TOPICS[message.source], SERVER_TOPICS[message.target]]
        if type(message) is not AppendEntries:
            topics += _list_message_topics(message, before, world)
    for event in step.events:
        if type(event) not in EVENTS_WITHOUT_TOPICS:
            topics += [topic for topic in _list_event_topics(event, before, world) if topic not in topics]
    return topics


def is_stop(before: World, step: Step, world: World, topic: str = "") -> bool:
    """Return whether a step is a stop of a topic, or any stop if there is no topic."""
    topics = list_topics(before, step, world)
    return topics is not None and (not topic or topic in topics)


def _has_effect(message: Message, before: World, world: World) -> bool:
    """Return whether a message has changed something for which there is no event."""
    earlier, later = before.servers[message.target], world.servers[message.target]
    if earlier is None or later is None:
        return False
    old, new = earlier.node, later.node
    if isinstance(message, AppendEntries):
        return old.leader_id != new.leader_id
    if isinstance(message, AppendEntriesReply):
        has_gone_back = not message.success and _has_gone_back(message, old, new)
        return has_gone_back or bool(_list_confirmed_reads(message, old, new))
    is_vote = isinstance(message, (messages.RequestVoteReply, messages.PreVoteReply, messages.ProgramMessage))
    # A server that is down or paused has not read the message.
    return not is_vote and old is not new and later.runs


def _has_gone_back(reply: AppendEntriesReply, old: Node, new: Node) -> bool:
    """Return whether a refusal has made the leader change nextIndex, or probe the follower's log."""
    if reply.success or not isinstance(old.role, Leader) or not isinstance(new.role, Leader):
        return False
    earlier, later = old.role.progress.get(reply.source), new.role.progress.get(reply.source)
    if earlier is None or later is None:
        return False
    return earlier.next_index != later.next_index or earlier.mode != later.mode


def _list_confirmed_reads(reply: AppendEntriesReply, old: Node, new: Node) -> list[Command]:
    """Return the waiting reads for which a reply is the follower's first confirmation."""
    if not isinstance(old.role, Leader) or not old.role.reads or not isinstance(new.role, Leader):
        return []
    earlier, later = old.role.progress.get(reply.source), new.role.progress.get(reply.source)
    if earlier is None or later is None:
        return []
    rounds = range(earlier.acknowledged_round + 1, later.acknowledged_round + 1)
    return [read.command for read in old.role.reads if read.round in rounds]


def _list_servers(step: Step) -> list[ServerId]:
    """Return the servers that a timer, a disk write or an action is about."""
    servers = {step.cause.server}
    for event in step.events:
        if type(event) not in ROUTINE_EVENTS:
            servers.update([getattr(event, field, NOBODY) for field in ("server", "follower", "source", "target")])
        elif step.cause.timer == "heartbeat" and isinstance(event, happened.MessageSent):
            servers.add(event.message.target)
    return sorted(servers - {NOBODY})


def _list_message_topics(message: Message, before: World, world: World) -> list[str]:
    old, new = _node_before(message.target, before, world), world.server(message.target).node
    if isinstance(message, AppendEntriesReply):
        topics = [_request(each.client_id, each.serial_number) for each in _list_confirmed_reads(message, old, new)]
        if _has_gone_back(message, old, new):
            topics += _list_requests(new.log, message.prev_log_index, new.log.last_index, world)
        return topics
    if isinstance(message, (messages.RequestVote, messages.PreVote)):
        return [_election(message.term)]
    # A refusal carries the voter's term, which may be a later one.
    if isinstance(message, messages.RequestVoteReply):
        return [_election(old.current_term)]
    if isinstance(message, messages.PreVoteReply):
        return [_election(old.current_term + 1)]
    if isinstance(message, (messages.ReadIndex, messages.ReadIndexReply)):
        return [_request(message.client_id, message.serial_number)]
    return []


def _list_event_topics(event: Event, before: World, world: World) -> list[str]:
    if isinstance(event, happened.EntriesAppended):
        return _list_requests(world.server(event.server).node.log, event.first_index, event.last_index, world)
    if isinstance(event, happened.CommitAdvanced):
        return _list_requests(_longer_log(event.server, before, world), event.old + 1, event.new, world)
    if isinstance(event, happened.MatchAdvanced):
        leader = _node_before(event.server, before, world)
        progress = leader.role.progress.get(event.follower) if isinstance(leader.role, Leader) else None
        return _list_requests(leader.log, progress.match_index + 1, event.match_index, world) if progress else []
    if isinstance(event, happened.EntriesTruncated):
        return _list_requests(_node_before(event.server, before, world).log, event.first_index, event.last_index, world)
    if isinstance(event, happened.EntriesRejected) and world.servers[event.leader] is not None:
        log = world.server(event.leader).node.log
        return _list_requests(log, event.prev_log_index + 1, log.last_index, world)
    if isinstance(
        event, (happened.ElectionStarted, happened.PreVoteStarted, happened.VoteCounted, happened.BecameLeader)
    ):
        return [_election(event.term)]
    if isinstance(event, happened.RoleChanged) and event.old == "candidate":
        return [_election(_node_before(event.server, before, world).current_term)]
    if isinstance(event, (happened.ClientInvoked, happened.ReadRegistered, happened.ReadServed)):
        return [_request(event.client, event.serial)]
    if isinstance(event, (happened.ClientRedirected, happened.ClientRetried, happened.ClientCompleted)):
        return (
            [_request(event.client, world.clients[event.client].serial_number)] if event.client in world.clients else []
        )
    return []


def _node_before(server: ServerId, before: World, world: World) -> Node:
    """Return a server's state before a step. In an imported log, a server's first line also creates it."""
    return (before.servers[server] or world.server(server)).node


def _longer_log(server: ServerId, before: World, world: World) -> Log:
    """Return a server's log after a step, or before it if the step has compacted the log."""
    old, new = _node_before(server, before, world).log, world.server(server).node.log
    return old if new.base_index > old.base_index else new


def _list_requests(log: Log, first: int, last: int, world: World) -> list[str]:
    """Return the requests in a range of a log. Only the newest are listed, so that a long repair stays cheap."""
    last = min(last, log.last_index)
    first = max(first, log.base_index + 1, last - MAX_REQUESTS + 1)
    commands = [log.entry(index).data for index in range(first, last + 1)]
    return [
        _request(command.client_id, command.serial_number)
        for command in commands
        if isinstance(command, Command) and command.client_id in world.clients and command.client_id not in LOAD_CLIENTS
    ]


def _request(client: str, serial_number: int) -> str:
    return f"request:{client}:{serial_number}"


def _election(term: int) -> str:
    return f"election:{term}"
