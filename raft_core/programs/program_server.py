"""A server that is run by a program. Each input is sent as a JSON line, and the answer is applied.

Answers follow the output commit rule: their messages, applied entries, replies and reported state take effect only when
all writes so far are durable. Each answer gets its own step, because the checkers only see the world after a step.
Timers are set immediately, since they are not visible to other servers.

A directive that fires timers by hand has its whole effect in its own step, however many timers that takes.
"""

import json
from collections.abc import Callable
from typing import Final

from raft_core.configuration import Change
from raft_core.event import WriteStarted
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.machine import Command
from raft_core.messages import AppendEntriesReply, Carrier
from raft_core.node import Node, Write
from raft_core.programs import failures
from raft_core.programs.answer import ProgramAnswer
from raft_core.programs.cluster_context import ClusterContext
from raft_core.programs.effect import reply, take_effect
from raft_core.programs.exchange import Exchange
from raft_core.programs.moment import Conversation, ProgramError, ProgramState
from raft_core.programs.player import MANUAL_TIMERS, Held, Player
from raft_core.programs.program_messages import logged_message_of
from raft_core.programs.texts import packed
from raft_core.programs.timer_effects import (
    ElectionEffect,
    Heartbeats,
    QueuedInputEffect,
    TermAndRole,
    TimerEffect,
    may_be_queued,
    may_restart_election_timer,
)
from raft_core.protocol.clients import on_command, on_local_read
from raft_core.protocol.dispatch import receive
from raft_core.protocol.durability import on_write_completed
from raft_core.protocol.leadership import on_heartbeat_timer, on_leader_timer
from raft_core.protocol.membership import on_change
from raft_core.protocol.pre_votes import on_election_by_hand, on_election_timer
from raft_core.protocol.reads import ReadRequest, on_read
from raft_core.protocol.snapshots import take_snapshot
from raft_core.role import NEVER
from raft_core.sim import chance
from raft_core.sim.server import Server
from raft_core.sim.starting import on_restart, on_start, start_timers
from raft_core.sim.step import stop
from raft_core.sim.world import WRITE, ExternalCluster, World

MAX_FIRINGS: Final = 2_000
"""The maximum number of timers that fire for one effect."""
PER_SERVER: Final = 1_000_000_000
"""The multiplier of the server ID in a write's queue key, as in `World`."""
A_SECOND: Final = 1_000_000
MAX_MESSAGES: Final = 5_000
"""The maximum number of messages per server and simulated second. Complete solutions sent up to 400."""
MAX_RESENT: Final = 100
"""The maximum number of times in a simulated second that a reply is answered with entries that it acknowledges."""

_encoded = json.JSONEncoder(ensure_ascii=False, separators=(",", ":")).encode


class ProgramServer(Player):
    """A server that is run by a program."""

    __slots__ = ()

    def react(self, world: World, machine: Server, handle: Callable[..., None], input_: object) -> None:
        """Send the program the input that `handle` would have processed, and apply its answer."""
        try:
            if handle is on_write_completed and isinstance(input_, Write):
                self._written(world, machine, input_)
            elif handle is on_local_read and isinstance(input_, Command):
                state = machine.node
                reply(world, machine.id, input_, "ok", state.machine.read(input_.key), state.last_applied)
            elif handle is start_timers:
                self._restart_held_timers(world, machine)
            elif handle is on_election_timer or handle is on_leader_timer:
                self._fire_due_timer(world, machine)
            elif handle is on_election_by_hand:
                self._fire_by_hand(world, machine, "election", ElectionEffect(self._standing(machine), world))
            elif handle is on_heartbeat_timer:
                heartbeats = Heartbeats(self._standing(machine), world, machine.node)
                self._fire_by_hand(world, machine, "heartbeat", heartbeats)
            else:
                self._tell(world, machine, handle, input_)
        except ProgramError as trouble:
            stop(world, machine.id)
            if machine.external is not None:
                says = failures.as_sentence(trouble.says)
                machine.external.trouble = failures.AT_SERVER(server=machine.node.name, failure=says)
        else:
            world.set_alarm(machine)

    def _restart_held_timers(self, world: World, machine: Server) -> None:
        stopped_us = self.stopped_us
        held = [name for name, timer in self.timers.items() if name in MANUAL_TIMERS or timer[0] <= stopped_us]
        self.resume_clock(world, machine)
        for name in held:
            self.set_timer(world, machine, name, *self.timers[name][1:])
        self.find_due(world)

    def _tell(self, world: World, machine: Server, handle: Callable[..., None], input_: object) -> None:
        told = self._told(world, machine, handle, input_)
        if told is None:
            return
        was_stopped = self.stopped_us != NEVER
        self.resume_clock(world, machine)
        moment = self._ask(world, machine, told, input_)
        self._advance_to(world, machine, moment)
        cause = input_.command if isinstance(input_, ReadRequest) else input_
        if world.settings.timers != "manual" or moment.starts:
            self._begin_idling(world, machine)
            self._carry_out(world, machine, moment, cause)
            return
        standing = self._standing(machine)
        has_own_timers = self.timers.keys().isdisjoint(MANUAL_TIMERS)
        is_queued = may_be_queued(standing, cause, moment.answer, has_own_timers=has_own_timers)
        role = standing.role
        if may_restart_election_timer(cause, moment.answer):
            self._begin_idling(world, machine)
        standing.update(moment.answer)
        self._carry_out(world, machine, moment, cause)
        if is_queued:
            # Scripts cannot know when a program's next tick is due, so they do not wait for it.
            self._run_ahead(world, machine, QueuedInputEffect(standing, world), skipped={standing.timer})
        elif was_stopped and role == standing.role == "leader" and self.due_us() <= machine.local_us(world.time_us):
            # Its heartbeat is still due. Asking again would cost a replay of all its inputs.
            self.stop_clock(world, machine)
        if was_stopped and not standing.leads and self.idle_until_us <= machine.local_us(world.time_us):
            self.stop_clock(world, machine)

    def _fire_due_timer(self, world: World, machine: Server) -> None:
        """Fire the next timer, or stop the program's clock if `timers=manual` cannot hold back a timer by its name.

        The clock stops before a timer that does the work of Figure 2's. A server that does not lead also stops once it
        has forgotten its leader, so that it has ticks left for replying before its election begins.
        """
        due_us, name, now_us = self.due_us(), self.due_timer, machine.local_us(world.time_us)
        if due_us == NEVER or due_us > now_us:
            return
        moment = self._ask(world, machine, {"timer": name})
        if world.settings.timers == "manual" and (standing := self._standing(machine)).timer not in self.timers:
            if standing.must_wait(moment.answer):
                self.stop_clock(world, machine)
                return
            if not standing.leads and now_us >= self.idle_until_us:
                self.stop_clock(world, machine)
        self._advance_to(world, machine, moment, fired=name)
        self._carry_out(world, machine, moment, None)

    def _fire_by_hand(self, world: World, machine: Server, name: str, effect: TimerEffect) -> None:
        """Fire the timer with Figure 2's name, if it is running, and then as many as the effect still takes."""
        self.resume_clock(world, machine)
        self._begin_idling(world, machine)
        if name in self.timers:
            moment = self._ask(world, machine, {"timer": name})
            self._advance_to(world, machine, moment, fired=name)
            effect.add(moment.answer)
            self._carry_out(world, machine, moment, None)
        if not effect.is_complete:
            self._run_ahead(world, machine, effect, skipped=set())

    def _run_ahead(self, world: World, machine: Server, effect: TimerEffect, skipped: set[str]) -> None:
        """Advance the program's clock from timer to timer until an effect is complete. Undo that if it is in vain."""
        earlier = self.at, self.timers.copy(), self.ahead_us, machine.node.timer_draws
        now_us, until_us, progress = machine.local_us(world.time_us), self.ahead_us + effect.within_us, effect.progress
        moments: list[ProgramState] = []
        while not effect.is_complete and len(moments) < MAX_FIRINGS and (names := self.timers.keys() - skipped):
            due_us, name = min((self.timers[name][0], name) for name in names)
            wait_us = max(0, due_us - now_us)
            if self.ahead_us + wait_us > until_us:
                break
            moment = self._ask(world, machine, {"timer": name}, after_us=wait_us)
            if not effect.allows(moment.answer):
                skipped.add(name)
                if effect.is_entangled(moment.answer):
                    self.note("entangled")
                continue
            self.shift_clock(wait_us)
            self._advance_to(world, machine, moment, fired=name)
            effect.add(moment.answer)
            moments.append(moment)
        if effect.progress == progress:
            self.at, self.timers, self.ahead_us, machine.node.timer_draws = earlier
            self.find_due(world)
            return
        for moment in moments:
            if moment.answer.vote is not None or moment.answer.role is not None:
                self._begin_idling(world, machine)
            # Observers take the step's events for those of one answer.
            events, world.events, self.took_effect_at = world.events, [], NEVER
            try:
                self._carry_out(world, machine, moment, None)
            finally:
                world.events = events + world.events

    def _begin_idling(self, world: World, machine: Server) -> None:
        self.idle_until_us = machine.local_us(world.time_us) + world.settings.election_timeout[0]

    def _standing(self, machine: Server) -> TermAndRole:
        return TermAndRole(machine.node, [waiting.moment.answer for waiting in self.held])

    def _ask(
        self, world: World, machine: Server, told: dict[str, object], cause: object = None, after_us: int = 0
    ) -> ProgramState:
        """Return the program's answer to an input. Nothing changes until `_advance_to` accepts it."""
        now_us = machine.local_us(world.time_us) + self.ahead_us + after_us
        line = _encoded({"now": now_us, **told}).encode() + b"\n"
        try:
            return self.conversation.ask(machine.id, self.at, line)
        except ProgramError:
            self._note_rejection(world, machine.node, ProgramState(self.at, line, b"", ProgramAnswer()), cause)
            raise

    def _advance_to(self, world: World, machine: Server, moment: ProgramState, fired: str | None = None) -> None:
        """Make an answer the program's state, and set its timers."""
        self.at = moment
        if fired is not None:
            del self.timers[fired]
        for name, span in moment.answer.timers.items():
            if span is None:
                self.timers.pop(name, None)
            else:
                self.set_timer(world, machine, name, *span)
                machine.node.timer_armed_at_position = world.position
                if name in MANUAL_TIMERS:
                    self.note(name)
        if fired is not None or moment.answer.timers:
            self.find_due(world)

    def _carry_out(self, world: World, machine: Server, moment: ProgramState, cause: object) -> None:
        self._count(world, moment, cause)
        if moment.answer.write or self.held or self.took_effect_at == world.position:
            self._hold(world, machine, moment, cause)
        else:
            self._take_effect(world, machine, moment, cause)

    def _count(self, world: World, moment: ProgramState, cause: object) -> None:
        """Raise `ProgramError` if the program floods the network, which would make the run endless."""
        if world.time_us - self.sent_since_us > A_SECOND:
            self.sent, self.sent_since_us, self.resent = 0, world.time_us, {}
        self.sent += len(moment.answer.send)
        if self.sent > MAX_MESSAGES:
            last = _encoded(moment.answer.send[-1][1])
            raise ProgramError(failures.FLOODS(limit=f"{MAX_MESSAGES:,}", message=last))
        if isinstance(cause, AppendEntriesReply) and cause.success and self.context.limits_resends:
            for target, payload in moment.answer.send:
                if target == cause.source:
                    self._count_resent(cause, payload)

    def _count_resent(self, reply: AppendEntriesReply, payload: object) -> None:
        """Raise `ProgramError` if a leader and a follower only repeat the same request and reply."""
        request = logged_message_of(payload, reply.target, reply.source)
        if request is None or request.type != "AppendEntries" or (previous := request.prev_index) is None:
            return
        if request.count and previous + request.count <= reply.match_index:
            key = reply.source, previous
            self.resent = self.resent | {key: self.resent.get(key, 0) + 1}
            if self.resent[key] > MAX_RESENT:
                name = SERVER_NAMES[reply.source]
                raise ProgramError(failures.RESENDS(peer=name, limit=MAX_RESENT, previous=previous))

    def _told(
        self, world: World, machine: Server, handle: Callable[..., None], input_: object
    ) -> dict[str, object] | None:
        """Return the program's input for a handler call, or None if the program does not need one."""
        if handle is receive and isinstance(input_, Carrier):
            return {"receive": {"from": SERVER_NAMES[input_.source], "message": input_.payload}}
        if handle is on_command and isinstance(input_, Command):
            return {"request": self.context.texts.request(input_)}
        if handle is on_read and isinstance(input_, ReadRequest):
            return {"request": self.context.texts.request(input_.command)}
        if handle is take_snapshot:
            return self._snapshot(machine)
        if handle is on_change and isinstance(input_, Change):
            return self._change(machine.node, input_)
        return self._start(world, machine) if handle in (on_start, on_restart) else None

    def _change(self, node: Node, change: Change) -> dict[str, object] | None:
        """Return a `change` input, or None to refuse a change that may not differ by exactly one voter.

        The change was validated against `node`, but the program is ahead of that by the answers in `held`.
        """
        known = [(index, configuration.voters) for index, configuration in node.configurations]
        for waiting in self.held:
            answer = waiting.moment.answer
            if answer.restore is not None:
                return None
            if answer.log is not None:
                first, entries = answer.log
                known[1:] = [(index, voters) for index, voters in known[1:] if index < first]
                known += [(index, entry.servers) for index, entry in enumerate(entries, first) if entry.servers]
        voters = change.applied_to(node.configuration).voters
        if self.held and len(set(voters) ^ set(known[-1][1])) != 1:
            return None
        return {"change": [SERVER_NAMES[server] for server in voters]}

    def _snapshot(self, machine: Server) -> dict[str, object]:
        """Return a `snapshot` input with the serialized state machine, so that the program can compact its log."""
        node = machine.node
        known = [placed for placed in node.configurations if placed[0] <= node.last_applied]
        index, data = offer = node.last_applied, packed(node.machine, known[-1][1])
        self.offers = (*[earlier for earlier in self.offers if earlier[0] > node.snapshot.index], offer)
        return {"snapshot": {"index": index, "data": data}}

    def _start(self, world: World, machine: Server) -> dict[str, object]:
        """Return the `start` input for a new process, which knows only what is on its disk."""
        node, settings = machine.node, world.settings
        if self.members is None:
            self.members = node.configuration.voters
        self.starts += 1
        self.at = None
        return {
            "start": {
                "protocol": 1,
                "you": node.name,
                "servers": [SERVER_NAMES[server] for server in self.members],
                "election_timeout": settings.election_timeout,
                "heartbeat": settings.heartbeat,
                "random": chance.draw(settings.seed, chance.PROGRAM, node.id, self.starts) >> 33,
                "disk": self.disk,
            }
        }

    def _hold(self, world: World, machine: Server, moment: ProgramState, cause: object) -> None:
        """Delay an answer until its own write and all earlier ones are durable."""
        # An answer that was held while the process was paused may have a time in the past.
        done_us = max(self.held[-1].done_us, world.time_us) if self.held else world.time_us
        self.issued += 1
        if moment.answer.write:
            low, high = world.settings.fsync if machine.fsync is None else machine.fsync
            duration = chance.between(low, high, world.settings.seed, chance.FSYNC, machine.id, self.issued)
            if not duration and not self.held and self.took_effect_at != world.position:
                self._take_effect(world, machine, moment, cause)
                return
            done_us = max(done_us, world.time_us + duration)
            world.events.append(WriteStarted(machine.id, self.issued))
        self.held = (*self.held, Held(self.issued, done_us, moment, cause))
        self._wait(world, machine, self.issued, done_us)

    def _wait(self, world: World, machine: Server, number: int, until_us: int) -> None:
        write = Write(number, machine.node.disk, world.time_us, world.position)
        write.done_at_us = until_us
        world.schedule(until_us, WRITE, machine.id * PER_SERVER + number, (machine.id, write))

    def _written(self, world: World, machine: Server, write: Write) -> None:
        """Handle a completed write by applying the answer that was waiting for it."""
        if self.took_effect_at == world.position:
            self._wait(world, machine, write.number, world.time_us)
        elif any(waiting.number == write.number for waiting in self.held):
            first, *rest = self.held
            self.held = tuple(rest)
            self._take_effect(world, machine, first.moment, first.cause)
        elif self.takes("snapshot") and machine.node.last_applied > machine.node.snapshot.index:
            # This queue item was a scheduled snapshot offer, not an answer.
            self._tell(world, machine, take_snapshot, None)

    def _take_effect(self, world: World, machine: Server, moment: ProgramState, cause: object) -> None:
        self.took_effect_at = world.position
        self.latest = moment, cause
        witnesses = self.context.witnesses
        before = machine.node.copy() if witnesses else None
        first_event = len(world.events)
        try:
            take_effect(self, world, machine, moment.answer, cause, starts=moment.starts)
        except ProgramError:
            self._note_rejection(world, before or machine.node, moment, cause)
            raise
        self.context.count(
            world.events[first_event:], machine.node, cause, is_restart=moment.starts and self.starts > 1
        )
        self._offer_snapshot(world, machine)
        if before is not None:
            for witness in witnesses:
                witness.observe_answer(world, before.copy(), machine, moment, cause)

    def _note_rejection(self, world: World, before: Node, moment: ProgramState, cause: object) -> None:
        if self.context.witnesses and self.context.rejected is None:
            node = before.copy()
            self.context.rejected = Exchange(world.time_us, world.position, node, node, moment, cause)

    def _offer_snapshot(self, world: World, machine: Server) -> None:
        """Schedule a snapshot offer, in its own step, after every `snapshot_every` applied entries."""
        every, node = world.settings.snapshot_every, machine.node
        if every and self.takes("snapshot"):
            done = max(self.asked_until, node.snapshot.index)
            if node.last_applied >= done + every:
                self.asked_until = node.last_applied
                self.issued += 1
                self._wait(world, machine, self.issued, world.time_us)


class ProgramServers(ExternalCluster):
    """The servers of one cluster, all run by the same program."""

    def __init__(self, conversation: Conversation, context: ClusterContext) -> None:
        self._conversation = conversation
        self._context = context

    def begin(self, server: ServerId) -> ProgramServer:
        return ProgramServer(self._conversation, self._context)

    def react(self, world: World, machine: Server, handle: Callable[..., None], input_: object) -> None:
        if isinstance(machine.external, ProgramServer):
            machine.external.react(world, machine, handle, input_)
