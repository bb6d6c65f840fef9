"""Verification of a trace by replay, on which grading relies."""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from raft_core.check import Checks
from raft_core.edition import checks_of, first_world
from raft_core.metrics import Meter
from raft_core.role import NEVER
from raft_core.script import parse_directive
from raft_core.sim.intervention import Intervention, Refusal, perform
from raft_core.sim.step import Step, happen, settle_one
from raft_core.sim.timeline import Recorded
from raft_core.sim.world import World
from raft_core.trace.digest import Digest
from raft_core.trace.document import finding_document
from raft_core.trace.events import event_document
from raft_core.trace.read import Trace
from raft_core.trace.record import Declined
from raft_core.trace.texts import Differences

Observer = Callable[[World, Checks, Step | None], None]
"""A callback for the initial world, with no step, and for the world after each step."""
Refuser = Callable[[World, Checks, Declined], None]
"""A callback for each refusal, called after the step at its position."""


@dataclass(slots=True, frozen=True)
class Verification:
    """The result of a verification. `position` is the first mismatch, or None if there is none."""

    position: int | None
    says: str
    steps: int

    @property
    def identical(self) -> bool:
        """Whether the trace reproduces exactly."""
        return self.position is None


class _DifferenceError(Exception):
    """A mismatch between the replay and the trace at a position."""

    def __init__(self, position: int, says: str) -> None:
        super().__init__(says)
        self.position = position
        self.says = says


def verify(
    trace: Trace, observe: Observer | None = None, refuse: Refuser | None = None, *, with_metrics: bool = False
) -> Verification:
    """Replay a trace and compare the result with what it records.

    Set `with_metrics` if the observer evaluates predicates about metrics. It slows the replay down.
    """
    replay = _Replay(trace, observe, refuse, with_metrics)
    try:
        replay.run()
    except _DifferenceError as difference:
        return Verification(difference.position, difference.says, replay.world.position)
    return Verification(None, "identical", replay.world.position)


class _Replay:
    """A replay that changes one world in place and collects no explanations."""

    def __init__(self, trace: Trace, observe: Observer | None, refuse: Refuser | None, with_metrics: bool) -> None:
        self.trace = trace
        self.observe = observe
        self.refuse = refuse
        self.world = first_world(trace.scenario)
        self.checks = checks_of(self.world, trace.scenario.edition)
        self.checks.meter = Meter(self.world) if with_metrics else None
        self.digest = Digest()
        self._events = iter(trace.events)
        self._declined = deque(trace.declined)
        if observe is not None:
            observe(self.world, self.checks, None)

    def run(self) -> None:
        """Run to the end. Raises _DifferenceError at the first difference."""
        trace, end = self.trace, self.trace.end
        self._ask_again()
        for record in trace.records:
            self._advance_to(record.position - 1, record.time_us)
            if record.position != self.world.position + 1:
                raise _DifferenceError(self.world.position + 1, Differences.wrong_position(record.position))
            self._intervene(record, end["position"])
            check = trace.checks.get(self.world.position) if record.intervention is not None else None
            if check is not None and check != self.digest.short():
                raise _DifferenceError(self.world.position, Differences.other_effect(repr(record.directive)))
        self._advance_to(end["position"], end["time_us"])
        self._compare_end()

    def _advance_to(self, position: int, time_us: int) -> None:
        world = self.world
        while world.position < position:
            due = world.next_us()
            if due == NEVER or due > time_us:
                says = Differences.ends_early(time_us=time_us, position=position)
                raise _DifferenceError(world.position + 1, says)
            self._take(happen(world))
        if world.time_us > time_us:
            raise _DifferenceError(
                max(1, world.position), Differences.other_time(recorded_us=time_us, time_us=world.time_us)
            )

    def _intervene(self, record: Recorded, last_position: int) -> None:
        world = self.world
        if (due := self._skipped(record.time_us)) is not None:
            raise _DifferenceError(
                world.position + 1, Differences.due_before(time_us=due, directive=repr(record.directive))
            )
        if record.intervention is None:
            now_us = record.time_us
            if record.count is not None:
                last_position = min(last_position, world.position + record.count)
            while not world.is_settled() and world.position < last_position:
                self._take(settle_one(world, now_us))
                now_us = world.time_us
            return
        done = perform(world, record.intervention, record.time_us, record.who)
        if isinstance(done, Refusal):
            raise _DifferenceError(
                world.position + 1, Differences.refused(directive=repr(record.directive), reason=done.says)
            )
        self._take(done)

    def _skipped(self, time_us: int) -> int | None:
        """Return the time of an event that advancing to `time_us` would skip, if any.

        `settle` can leave a client's timer overdue. An intervention at that same instant skips nothing.
        """
        due = self.world.next_us() if time_us > self.world.time_us else NEVER
        return due if NEVER < due < time_us else None

    def _take(self, step: Step) -> None:
        self.digest.update(step)
        self.checks.fold(self.world, step)
        if self.trace.events:
            self._compare_events(step)
        if self.observe is not None:
            self.observe(self.world, self.checks, step)
        if self._declined:
            self._ask_again()

    def _ask_again(self) -> None:
        """Check that the interventions refused at this position are refused again by the same rule."""
        world = self.world
        while self._declined and self._declined[0].position == world.position:
            declined = self._declined.popleft()
            asked = parse_directive(declined.directive)
            refusal = asked.refusal(world) if isinstance(asked, Intervention) else None
            if refusal is None or refusal.rule != declined.rule:
                raise _DifferenceError(
                    world.position,
                    Differences.not_refused(directive=repr(declined.directive), rule=repr(declined.rule)),
                )
            if self.refuse is not None:
                self.refuse(world, self.checks, declined)

    def _compare_events(self, step: Step) -> None:
        for event in step.events:
            line = next(self._events, None)
            if line is None or line["position"] != step.position or line["event"] != event_document(event):
                raise _DifferenceError(step.position, Differences.other_events(str(event_document(event))))

    def _compare_end(self) -> None:
        world, end = self.world, self.trace.end
        if (due := self._skipped(end["time_us"])) is not None:
            raise _DifferenceError(world.position + 1, Differences.due_before_end(due))
        if end["digest"] != self.digest.hexdigest():
            raise _DifferenceError(world.position, Differences.other_digest())
        if _facts(end["findings"]) != _facts([finding_document(finding) for finding in self.checks.findings]):
            raise _DifferenceError(world.position, Differences.other_findings())
        if self._declined:
            raise _DifferenceError(world.position, Differences.refused_elsewhere(repr(self._declined[0].directive)))


def _facts(findings: list[Any]) -> list[Any]:
    """Return the findings without their sentences, whose wording can change between versions."""
    return [
        {key: value for key, value in finding.items() if key != "says"} if isinstance(finding, dict) else finding
        for finding in findings
    ]
