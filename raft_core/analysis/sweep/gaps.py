"""The gaps between the events of the run without an action. The action can be moved into each of them."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from raft_core.analysis.facts.action_sentences import describe_line
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.reruns.moved_run import MovedRun
from raft_core.analysis.sweep.texts import Sweeps
from raft_core.analysis.why.entries import command_at
from raft_core.analysis.work import Work
from raft_core.descriptions.steps import main_event
from raft_core.descriptions.table import tell
from raft_core.event import ClientInvoked, EntriesAppended, LinkChanged, LinkCut, LinkHealed
from raft_core.ids import server_name
from raft_core.machine import in_short
from raft_core.phrase import Phrase
from raft_core.sim.intervention import InvokeClient, perform
from raft_core.sim.step import Step
from raft_core.sim.timeline import Recorded
from raft_core.sim.world import World


@dataclass(slots=True)
class Gap:
    """The time from some simultaneous `steps` to the next step, with the world in between."""

    start_us: int
    world: World
    steps: list[Step] = field(default_factory=list)

    def describe_start(self) -> Phrase | None:
        """Name the event with which the gap begins."""
        for step in self.steps:
            # In a paused run, a request has the time of the event before it, and matters more.
            if invoked := find_event(step, ClientInvoked):
                return tell(invoked)
        for step in self.steps:
            if step.cause.flight and (appended := find_event(step, EntriesAppended)):
                node = self.world.server(appended.server).node
                if command := command_at(node.log, appended.last_index):
                    return Sweeps.got_entry(server=node.name, entry=in_short(command))
        if self.steps and all(step.cause.timer == "heartbeat" for step in self.steps):
            return Sweeps.sent_heartbeats(server_name(self.steps[0].cause.server))
        events = [event for step in self.steps for event in step.events]
        if event := main_event(events):
            step = next(each for each in self.steps if event in each.events)
            return describe_line(step) if isinstance(event, (LinkCut, LinkHealed, LinkChanged)) else tell(event)
        if flight := next((step.cause.flight for step in self.steps if step.cause.flight), None):
            message = flight.message
            return Sweeps.got_message(source=server_name(message.source), server=server_name(message.target))
        return None


def list_gaps(without: MovedRun, action: Recorded, start_us: int, end_us: int) -> Work[list[Gap]]:
    """Play a run that has not reached `start_us` until `end_us`, and return the gaps between those times."""
    gaps = [Gap(start_us, without.run.world())]
    for step in without.play_until(end_us):
        is_action = step.position in without.run.branch.recorded
        # A `settle` can't be interrupted, so all of its steps count as happening when it begins.
        time_us = step.time_us if not step.is_settling else step.cause.settled_from_us if is_action else 0
        # At the same instant, the moved action precedes whatever followed it in the original.
        is_later = time_us == action.time_us and step.position >= action.position
        if is_later or (is_action and time_us > action.time_us):
            time_us += 1
        if time_us > gaps[-1].start_us:
            gaps.append(Gap(time_us, without.run.world()))
        gaps[-1].world = without.run.world()
        gaps[-1].steps.append(step)
        yield
    return [gap for gap in gaps if gap.start_us <= end_us]


def find_range(
    without: MovedRun, gesture: Sequence[Recorded], gaps: Sequence[Gap], end_us: int
) -> Work[tuple[int, int]]:
    """Return the first and last time to which an action can be moved. `without` has been played through the gaps.

    The action must have an effect at all times in between, and must not pass a later action that needs it.
    """
    original, action_us, start_us = without.original, gesture[0].time_us, gaps[0].start_us
    had_effect = any(original.step(each.position).events for each in gesture)
    for gap, next_us in zip(gaps, [*(each.start_us for each in gaps[1:]), end_us], strict=True):
        yield
        if not _is_possible(gesture, gap, needs_effect=had_effect):
            if gap.start_us > action_us:
                end_us = gap.start_us - 1
                break
            start_us = min(next_us, action_us)
    for record in original.session.timeline.recorded(original.branch):
        # A client that is still busy is an outcome of the move, and no obstacle to it.
        is_later = record.position > gesture[-1].position and not isinstance(record.intervention, InvokeClient)
        if is_later and record.position in without.repeated:
            step = without.repeated[record.position]
            if step is None or (not step.events and original.step(record.position).events):
                return start_us, min(end_us, record.time_us)
    return start_us, end_us


def _is_possible(gesture: Sequence[Recorded], gap: Gap, *, needs_effect: bool) -> bool:
    world = gap.world.copy()
    time_us = max(gap.start_us, world.time_us)
    results = [perform(world, each.intervention, time_us) for each in gesture if each.intervention]
    steps = [each for each in results if isinstance(each, Step)]
    return len(steps) == len(results) and (not needs_effect or any(step.events for step in steps))
