"""A run that differs from the original in one thing: an action is left out, or Raft's rules are restored."""

from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from raft_core.analysis.facts.actions import list_actions
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.status.requests import Fate, judge_request
from raft_core.analysis.work import Work
from raft_core.event import ClientCompleted, ClientInvoked
from raft_core.machine import Command
from raft_core.role import NEVER
from raft_core.sim.client import Operation
from raft_core.sim.intervention import Intervention, Refusal, SetSetting
from raft_core.sim.step import Step
from raft_core.sim.timeline import MAX_SETTLE_STEPS, Recorded

if TYPE_CHECKING:
    from typing import Self

MAX_EXTRA_TIMEOUTS: Final = 4
MAX_EXTRA_STEPS: Final = 2_000
"""The limits of playing on without any action: this many election timeouts, and this many steps."""


class OtherRun:
    """A fork at a position, in a copy of the session, so that it counts towards none of a room's limits.

    `later` are the actions to repeat. `impossible` has the positions of those that are then refused, and `refusals`
    the reason for each.
    """

    def __init__(self, original: Run, position: int, later: list[Recorded]) -> None:
        self.original = original
        self.run = original.fork(position)
        self.impossible: list[int] = []
        self.refusals: tuple[Refusal, ...] = ()
        self.fork_position = position
        self._later = later
        self._delay_us = 0
        self._serials: dict[tuple[str, int], int] = {}
        self._requests: dict[tuple[str, int], Operation] = {}
        self._note_requests()

    @classmethod
    def without(cls, original: Run, *actions: int) -> "Work[OtherRun]":
        """Prepare the run without the actions at some positions. Raises ValueError if one of them has none."""
        timeline = original.session.timeline
        records = timeline.recorded(original.branch)
        found = {each.position: action for action in list_actions(timeline, original.branch) for each in action.records}
        if not found.keys() >= set(actions):
            raise ValueError(f"one of the positions {actions} has no action")
        omitted = {each.position: each for position in actions for each in found[position].records}
        position = min(omitted) - 1
        yield from original.session.prepare_fork(original.branch, position)
        later = [each for each in records if each.position > position and each.position not in omitted]
        other = cls(original, position, later)
        for record in omitted.values():
            other._match_request(record, None)
        return other

    @classmethod
    def with_raft(cls, original: Run, decision: int, only: tuple[str, ...] = ()) -> "Work[Self]":
        """Prepare the run without its variants, or without `only` some, from just before the step at a position."""
        position, records = decision - 1, original.session.timeline.recorded(original.branch)
        yield from original.session.prepare_fork(original.branch, position)
        later = [each for one in records if one.position >= decision and (each := _without_variants(one, only))]
        holder = original.branch.holder(decision)
        if decision in holder.settled_from and decision not in holder.recorded:
            settle = next(record for record in reversed(records) if record.position < decision)
            count = settle.count and settle.count - (decision - settle.position)
            later.insert(0, Recorded(decision, holder.settled_from[decision], None, count=count))
        other = cls(original, position, later)
        other._intervene(SetSetting((("variant", _leave_out(original.world(position).settings.variant, only)),)))
        return other

    def copy(self) -> "Self":
        """Return a run that continues independently from the end of this one."""
        twin = copy(self)
        twin.run = self.run.fork(self.run.branch.last_position)
        twin.impossible, twin._later = self.impossible[:], self._later[:]
        twin._serials, twin._requests = self._serials.copy(), self._requests.copy()
        return twin

    def repeat(self, last: int, until_us: int) -> Iterator[Step]:
        """Repeat the original's actions up to a position at their times, and continue until a time of the original."""
        while self._later and self._later[0].position <= last:
            yield from self._repeat_next()
        yield from self._advance(until_us + self._delay_us)

    def play_on(self, request: Command | None = None) -> Iterator[Step]:
        """Play for an election timeout, and longer while an election or a request is undecided."""
        branch, timeout_us = self.run.branch, self.run.world().settings.election_timeout[1]
        last = branch.last_position + MAX_EXTRA_STEPS
        for _ in range(MAX_EXTRA_TIMEOUTS):
            for step in self._advance(branch.now_us + timeout_us):
                yield step
                if step.position >= last:
                    return
            availability, operation = self.run.status.latest.availability, self.find_request(request)
            is_electing = (
                availability and availability.verdict == "elects" and self.run.world().settings.timers == "auto"
            )
            if not is_electing and not (operation and operation.outcome == "pending"):
                return

    def match(self, command: Command) -> Command:
        """Return one of the original's commands with its serial number here, which is 0 if it was not sent."""
        serial = self._serials.get((command.client_id, command.serial_number), command.serial_number)
        return replace(command, serial_number=serial)

    def find_request(self, command: Command | None) -> Operation | None:
        """Return what has become of one of the original's requests, or None if it was not sent."""
        return self._requests.get((command.client_id, self.match(command).serial_number)) if command else None

    def judge(self, request: Operation) -> Fate:
        """Return what has become of one of this run's requests."""
        return judge_request(self.run.status, self.run.checks, request, self.run.branch.last_position)

    def list_requests(self) -> list[Operation]:
        """Return this run's requests, from those that were recent at its fork on."""
        return list(self._requests.values())

    def _repeat_next(self) -> Iterator[Step]:
        record = self._later.pop(0)
        yield from self._advance_to(record)
        yield from self._do(record)

    def _do(self, record: Recorded) -> Iterator[Step]:
        if record.intervention is None:
            yield from self._settle(record)
            return
        step = self._intervene(record.intervention)
        self._match_request(record, step)
        if step is None:
            self.impossible.append(record.position)
        else:
            yield step

    def _advance(self, until_us: int) -> Iterator[Step]:
        while step := self.run.session.advance(self.run.branch, until_us):
            yield self._add(step)

    def _advance_to(self, record: Recorded) -> Iterator[Step]:
        """Play until an action is due. If it came between two steps of the same instant, it does so again."""
        time_us, branch = record.time_us + self._delay_us, self.run.branch
        if not NEVER < self.original.world(record.position - 1).copy().next_us() <= record.time_us:
            yield from self._advance(time_us)
            return
        yield from self._advance(time_us - 1)
        for position in range(record.position - 1, self.fork_position, -1):
            earlier = self.original.step(position)
            if earlier.time_us < record.time_us or earlier.cause.intervention or earlier.is_settling:
                break
            if step := self.run.session.advance(branch, time_us):
                yield self._add(step)
        branch.now_us = max(branch.now_us, time_us)

    def _settle(self, record: Recorded) -> Iterator[Step]:
        """Repeat a `settle`. If it takes longer than it did, the later actions keep their distance from its end."""
        yield from map(self._add, self.run.session.settle(self.run.branch, record.count or MAX_SETTLE_STEPS))
        end, holder = record.position, self.original.branch.holder
        while end + 1 in holder(end + 1).settled_from and end + 1 not in holder(end + 1).recorded:
            end += 1
        self._delay_us = max(self._delay_us, self.run.branch.now_us - self.original.world(end).time_us)

    def _intervene(self, action: Intervention) -> Step | None:
        step = self.run.session.intervene(self.run.branch, action)
        if isinstance(step, Step):
            return self._add(step)
        self.refusals += (step,)
        return None

    def _match_request(self, record: Recorded, step: Step | None) -> None:
        """Remember which request repeats the one that an action made. Two requests can have the same text."""
        if invoked := find_event(self.original.step(record.position), ClientInvoked):
            again = find_event(step, ClientInvoked) if step else None
            self._serials[invoked.client, invoked.serial] = again.serial if again else 0

    def _add(self, step: Step) -> Step:
        self.run.status.add(self.run.world(), step, self.run.checks)
        if find_event(step, ClientInvoked) or find_event(step, ClientCompleted):
            self._note_requests(step)
        return step

    def _note_requests(self, step: Step | None = None) -> None:
        clients = self.run.world().clients
        for client in clients.values():
            for operation in filter(None, (*client.recent, client.pending)):
                key = client.name, operation.command.serial_number
                if key not in self._requests or self._requests[key].outcome == "pending":
                    self._requests[key] = operation.copy()
        # A recent operation names the server that was asked last, but an earlier one may have answered.
        for event in step.events if step else ():
            if isinstance(event, ClientCompleted):
                serial = clients[event.client].recent[0].command.serial_number
                self._requests[event.client, serial].server = event.server


def _leave_out(variants: Sequence[str], only: tuple[str, ...]) -> str:
    return ",".join(name for name in variants if only and name not in only) or "none"


def _without_variants(record: Recorded, only: tuple[str, ...]) -> Recorded | None:
    """Return a record that sets no variant, or all but `only` some. Return None if nothing is left of it."""
    if not isinstance(record.intervention, SetSetting):
        return record
    pairs = tuple(
        (key, _leave_out(value.split(","), only) if key == "variant" else value)
        for key, value in record.intervention.pairs
        if only or key != "variant"
    )
    return replace(record, intervention=SetSetting(pairs)) if pairs else None
