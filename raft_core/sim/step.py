"""A single simulation step, caused by the next scheduled item or by an intervention."""

from dataclasses import dataclass
from heapq import heappop
from typing import Final, Protocol

from raft_core.event import Event, MessageDelivered, MessageDropped, MessageWaiting, ServerCrashed
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.node import Write
from raft_core.protocol.dispatch import receive
from raft_core.protocol.durability import on_write_completed, restarted
from raft_core.protocol.leadership import on_heartbeat_timer, on_leader_timer
from raft_core.protocol.pre_votes import on_election_by_hand, on_election_timer
from raft_core.role import LEADER, NEVER, Leader
from raft_core.sim.clients import deliver_answers, deliver_request, on_client_timer
from raft_core.sim.load import on_load_timer
from raft_core.sim.server import Flight, Server
from raft_core.sim.world import CLIENT, LOAD, MESSAGE, SHUTDOWN, TIMER, WRITE, Happening, World, is_write_of

CAUSE_KINDS: Final = ("start", "message", "timer", "write", "client", "intervention")
START: Final = 0
BY_MESSAGE: Final = 1
BY_TIMER: Final = 2
BY_WRITE: Final = 3
BY_CLIENT: Final = 4
BY_INTERVENTION: Final = 5
AFTER_REMOVAL: Final = "shutdown"
"""The author of a crash that `then=shutdown` has caused. Only the request is recorded, and not this crash."""


class HasDirective(Protocol):
    """The part of an intervention's interface that `Cause` needs."""

    @property
    def directive(self) -> str:
        """The intervention as a line of Raft script."""


@dataclass(slots=True, frozen=True)
class Shutdown:
    """The crash of a server whose removal has been committed."""

    server: ServerId

    @property
    def directive(self) -> str:
        """The line of Raft script that has the same effect."""
        return f"crash {SERVER_NAMES[self.server]}"


@dataclass(slots=True, eq=False)
class Cause:
    """The cause of a step. `position` is the step that sent the message, started the timer or issued the write.

    `number` identifies the message or write. `timer` is "election", "heartbeat", "check-quorum" or "transfer".
    A client's step has the timer "load" if it is a write of the background load.
    `settled_from_us` is the time from which `settle` froze the timers, or NEVER.
    """

    kind: int
    server: ServerId
    position: int
    number: int = 0
    flight: Flight | None = None
    timer: str = ""
    client: str = ""
    intervention: "HasDirective | None" = None
    who: str = ""
    settled_from_us: int = NEVER

    @property
    def says(self) -> str:
        """The cause as a sentence."""
        name = SERVER_NAMES[self.server]
        if self.flight is not None:
            message = self.flight.message
            source, target = SERVER_NAMES[message.source], SERVER_NAMES[message.target]
            return f"{message.type_name} from {source} arrived at {target}"
        if self.kind == BY_TIMER:
            return f"{name}'s {self.timer} timer ran out"
        if self.kind == BY_WRITE:
            return f"write {self.number} of {name} became durable"
        if self.kind == BY_CLIENT:
            return "the next background write was due" if self.timer else f"{self.client} waited long enough"
        return self.directive or "the beginning"

    @property
    def directive(self) -> str:
        """The intervention as a line of Raft script, or "" for any other cause."""
        return self.intervention.directive if self.intervention is not None else ""


UNRECORDED: Final = Cause(START, NOBODY, 0)
UNRECORDED_INTERVENTION: Final = Cause(BY_INTERVENTION, NOBODY, 0)
"""Placeholder causes for worlds that do not record causes."""


@dataclass(slots=True, eq=False)
class Step:
    """The cause and events of one step. Positions count steps from 1; position 0 is the initial world."""

    position: int
    time_us: int
    cause: Cause
    events: list[Event]

    @property
    def is_settling(self) -> bool:
        """Whether the step is part of a `settle`, which freezes the timers."""
        return self.cause.settled_from_us != NEVER

    @property
    def interesting(self) -> bool:
        """Whether stepping should stop at any of the step's events."""
        for event in self.events:
            if event.interesting:
                return True
        return False


def advance(world: World) -> Step:
    """Run the next step in place. Raises IndexError if nothing is scheduled (see `World.next_us`)."""
    if world.next_us() == NEVER:
        raise IndexError("nothing is due")
    return happen(world)


def happen(world: World) -> Step:
    """Run the first item in the queue. The caller must first call `World.next_us`, which drops stale timers."""
    return _carry_out(world, heappop(world.queue))


def settle_one(world: World, now_us: int) -> Step:
    """Deliver the next message or complete the next write, with all server timers frozen."""
    world.wait_until(now_us)
    from_us = max(now_us, world.time_us)
    happening = world.take_in_flight()
    if happening is None:
        begin(world, from_us)
        flight = world.held.pop(0)
        step = finish(world, arrive(world, flight))
    else:
        if happening[0] > from_us:
            world.delay_timers(happening[0] - from_us)
        step = _carry_out(world, happening)
    if world.is_recorded:
        step.cause.settled_from_us = from_us
    return step


def _carry_out(world: World, happening: Happening) -> Step:
    time_us, kind, who, what = happening
    begin(world, max(world.time_us, time_us))
    if kind == MESSAGE and isinstance(what, Flight):
        cause = arrive(world, what)
    elif kind == TIMER:
        cause = _timer(world, who)
    elif kind == WRITE and isinstance(what, tuple):
        cause = _written(world, what[0], what[1])
    elif kind == CLIENT and isinstance(what, tuple):
        name = what[0]
        pending = world.clients[name].pending
        cause = Cause(BY_CLIENT, NOBODY, pending.attempt_at_position if pending else 0, client=name)
        on_client_timer(world, name)
    elif kind == LOAD:
        cause = Cause(BY_CLIENT, NOBODY, 0, timer="load")
        on_load_timer(world)
    elif kind == SHUTDOWN and isinstance(what, int):
        cause = Cause(BY_INTERVENTION, NOBODY, what, intervention=Shutdown(who), who=AFTER_REMOVAL)
        world.shutdowns = {server: at for server, at in world.shutdowns.items() if server != who}
        if world.server(who).up:
            stop(world, who)
    else:
        raise TypeError(f"unknown happening of kind {kind}")
    return finish(world, cause)


def begin(world: World, time_us: int) -> None:
    """Start a step at the next position and the given time."""
    world.position += 1
    world.time_us = time_us
    world.events = []


def finish(world: World, cause: Cause) -> Step:
    """Deliver pending responses to the clients and return the completed step."""
    if world.answers:
        deliver_answers(world)
    return Step(world.position, world.time_us, cause, world.events)


def arrive(world: World, flight: Flight) -> Cause:
    """Deliver a message. It is dropped if the target is down, and queued if the target is paused or blocked."""
    number, message = flight.number, flight.message
    server = message.target
    target = world.server(server)
    if not target.up:
        world.events.append(MessageDropped(number, message, "down"))
    elif target.paused or world.is_blocked(target):
        target = world.own(server)
        target.mailbox = (*target.mailbox, flight)
        world.events.append(MessageWaiting(number, message))
    else:
        if world.is_recorded:
            world.events.append(MessageDelivered(number, message))
        world.react(server, receive, message)
    return Cause(BY_MESSAGE, server, flight.sent_at_position, number, flight) if world.is_recorded else UNRECORDED


def release_inputs(world: World, server: ServerId) -> None:
    """Pass a server the messages, timers and client requests that waited while it was paused or blocked."""
    machine = world.own(server)
    mailbox, machine.mailbox = machine.mailbox, ()
    requests, machine.requests = machine.requests, ()
    for flight in mailbox:
        world.launch(flight.released(world.time_us))
    world.set_alarm(machine)
    # A client that has retried meanwhile is in the queue several times.
    for name in dict.fromkeys(requests) if world.settings.blocking_disk else requests:
        deliver_request(world, machine, name)


def stop(world: World, stopped: ServerId) -> None:
    """Stop a server's process, discarding its volatile state and pending writes."""
    server = world.own(stopped)
    lost = max(0, server.node.log.last_index - server.node.durable_index)
    world.unschedule(lambda happening: not is_write_of(happening, stopped))
    world.alarms[stopped] = NEVER
    server.up = False
    server.paused = False
    server.mailbox, server.requests, server.finished = (), (), ()
    server.node = restarted(server.node, world.rules, world.listener)
    if server.external is not None:
        server.external = server.external.stopped()
    world.events.append(ServerCrashed(stopped, lost))


def expire(world: World, server: ServerId) -> Cause:
    """Fire a leader's heartbeat timer, or any other server's election timer."""
    node = world.server(server).node
    leads = node.role.kind == LEADER
    cause = Cause(BY_TIMER, server, node.timer_armed_at_position, timer="heartbeat" if leads else "election")
    world.react(server, on_heartbeat_timer if leads else on_election_by_hand, None)
    return cause


def _timer(world: World, server: ServerId) -> Cause:
    world.alarms[server] = NEVER
    machine = world.server(server)
    node = machine.node
    cause = Cause(
        BY_TIMER, server, node.timer_armed_at_position, timer=_timer_name(machine, machine.local_us(world.time_us))
    )
    world.react(server, on_leader_timer if isinstance(node.role, Leader) else on_election_timer, None)
    return cause


def _timer_name(machine: Server, now_us: int) -> str:
    """Return the name of the expired timer, checking in the same order as the leader's timer handler."""
    if machine.external is not None:
        return machine.external.due_timer
    node = machine.node
    if not isinstance(node.role, Leader):
        return "election"
    if NEVER < node.transfer_deadline_us <= now_us:
        return "transfer"
    return "check-quorum" if NEVER < node.quorum_deadline_us <= now_us else "heartbeat"


def _written(world: World, server: ServerId, write: Write) -> Cause:
    if world.server(server).paused:
        # The write is durable, but the process is not notified until it resumes.
        machine = world.own(server)
        if machine.external is None:
            machine.node.disk = write.state
        machine.finished = (*machine.finished, write)
    else:
        world.react(server, on_write_completed, write)
        if world.settings.blocking_disk and not world.is_blocked(world.server(server)):
            release_inputs(world, server)
    return Cause(BY_WRITE, server, write.started_at_position, write.number)
