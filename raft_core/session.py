"""A timeline with property checks on every branch, scheduled interventions, and its author's notes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.check import Checks, Finding
from raft_core.edition import checks_of, rules_in
from raft_core.metrics import Meter, Reading
from raft_core.notes import NO_NOTES
from raft_core.role import NEVER
from raft_core.sim.intervention import Intervention, Refusal
from raft_core.sim.players import Players
from raft_core.sim.scenario import Scenario
from raft_core.sim.scheduled import InterventionPlan, Planned, ScheduledInterventions
from raft_core.sim.step import Step
from raft_core.sim.timeline import KEEP, KEEP_EVERY, MAIN, Branch, Timeline
from raft_core.sim.world import World
from raft_core.variant import Variant

CHECKPOINT_EVERY: Final = 1_024
"""The number of positions between checkpoints of the checkers. A fork rechecks the steps after the nearest one."""
MOST_CHECKPOINTS: Final = 24
"""The limit above which every second checkpoint is dropped, since each grows with the history."""


@dataclass(slots=True, frozen=True)
class Stretch:
    """The result of `count` steps without an intervention, with enough worlds to compute each of them again.

    `now_us` and `checks` are those at the end, and `checkpoints` has the checkers at some positions on the way.
    """

    count: int
    now_us: int
    last_step: Step
    worlds: dict[int, World]
    checks: Checks
    checkpoints: dict[int, Checks]


class Session:
    """A timeline, with checkers that have seen every step of each branch.

    `variant` is applied after the variants that the scenario names. Raises ValueError if one of those is unknown.
    """

    def __init__(
        self, scenario: Scenario, keep: int = KEEP, players: Players | None = None, *, variant: Variant | None = None
    ) -> None:
        self.timeline = Timeline(scenario, rules_in(scenario.edition, variant), keep, players)
        checks = checks_of(self.timeline.start, scenario.edition)
        checks.meter = Meter(self.timeline.start)
        self._checks = {MAIN: checks}
        self._checkpoints = {MAIN: {0: checks.copy()}}
        self._agendas = {MAIN: ScheduledInterventions()}
        self.notebook = NO_NOTES

    @property
    def main(self) -> Branch:
        """The initial branch."""
        return self.timeline.branches[MAIN]

    def copy(self) -> "Session":
        """Return a session whose forks this one does not get. The existing branches are shared, for reading only."""
        twin = Session.__new__(Session)
        twin.timeline, twin.notebook = self.timeline.copy(), self.notebook
        twin._checks, twin._agendas = self._checks.copy(), self._agendas.copy()
        twin._checkpoints = {branch: kept.copy() for branch, kept in self._checkpoints.items()}
        return twin

    def world(self, branch: Branch) -> World:
        """Return the newest world of a branch."""
        return self.timeline.edge(branch)

    def checks(self, branch: Branch) -> Checks:
        """Return the checkers at the end of a branch."""
        return self._checks[branch.id]

    def findings(self, branch: Branch, position: int) -> list[Finding]:
        """Return the property violations found up to a position."""
        return [finding for finding in self._checks[branch.id].findings if finding.position <= position]

    def readings(self, branch: Branch, first: int, last: int) -> list[Reading]:
        """Return the readings of the metrics that were taken at the positions `first` to `last`."""
        meter = self._checks[branch.id].meter
        return meter.between(first, last) if meter is not None else []

    def advance(self, branch: Branch, until_us: int) -> Step | None:
        """Take the next step that is due by `until_us`. If there is none, move to that time and return None."""
        while (planned := self._agendas[branch.id].next) is not None and planned.time_us <= until_us:
            before = self._advance(branch, planned.time_us) if planned.time_us > branch.now_us else None
            done = before if before is not None else next(self.catch_up(branch), None)
            if done is not None:
                return done
        return self._advance(branch, until_us)

    def append(self, branch: Branch, world: World, step: Step) -> None:
        """Append and check the step that `advance` would take next. The caller took it on `world`, a copy."""
        self.timeline.append(branch, world, step)
        self._fold(branch, step)

    def stretch(self, branch: Branch, first: int) -> Stretch:
        """Return the result of a branch's own steps after a position. They must not include an intervention."""
        last = branch.last_position
        worlds = {
            position: world
            for position, world in branch.worlds.items()
            if position >= last - 1 or (position > first + 1 and position % KEEP_EVERY == 0)
        }
        checkpoints = {position: each for position, each in self._checkpoints[branch.id].items() if position > first}
        return Stretch(last - first, branch.now_us, branch.steps[-1], worlds, self.checks(branch).copy(), checkpoints)

    def append_stretch(self, branch: Branch, stretch: Stretch) -> None:
        """Append the steps that another session has taken from the same state, without taking them again."""
        branch.steps.forget_until(len(branch.steps) + stretch.count - 1)
        branch.steps.append(stretch.last_step)
        branch.worlds.update(stretch.worlds)
        branch.last_position, branch.now_us = stretch.last_step.position, stretch.now_us
        self._checks[branch.id] = stretch.checks.copy()
        self._checkpoints[branch.id].update(stretch.checkpoints)

    def next_due_us(self, branch: Branch) -> int:
        """Return the time of the next event or scheduled intervention, or NEVER."""
        planned = self._agendas[branch.id].next
        due_us = self.timeline.next_due_us(branch)
        if planned is None:
            return due_us
        planned_us = max(planned.time_us, branch.now_us)
        return planned_us if due_us == NEVER else min(due_us, planned_us)

    def plan(self, branch: Branch, plan: Sequence[tuple[int, Intervention]], who: str) -> None:
        """Schedule (time, intervention) pairs, replacing the previous schedule."""
        items = tuple(Planned(time_us, intervention) for time_us, intervention in plan)
        self._agendas[branch.id].plan(InterventionPlan(branch.last_position, who, items))

    def restore_plan(self, branch: Branch) -> None:
        """Give a branch without steps the schedule that it had when it was forked."""
        if branch.parent is not None:
            self._agendas[branch.id] = self._agendas[branch.parent.id].at(branch.fork_position)

    def catch_up(self, branch: Branch) -> Iterator[Step]:
        """Apply the scheduled interventions that are due, and yield their steps."""
        while (planned := self._agendas[branch.id].next) is not None and planned.time_us <= branch.now_us:
            step = self._carry_out(branch, planned)
            if step is not None:
                yield step

    def planned(self, branch: Branch) -> tuple[Planned, ...]:
        """Return the scheduled interventions that have not run yet."""
        return self._agendas[branch.id].left

    def intervene(self, branch: Branch, intervention: Intervention, who: str = "") -> Step | Refusal:
        """Apply an intervention at the end of a branch. A refused one changes nothing."""
        done = self.timeline.intervene(branch, intervention, who)
        if isinstance(done, Step):
            self._fold(branch, done)
        return done

    def settle(self, branch: Branch, count: int | None = None) -> Iterator[Step]:
        """Deliver messages and finish writes with timers frozen, until none remain or for `count` steps."""
        for step in self.timeline.settle(branch, count):
            self._fold(branch, step)
            yield step

    def fork(self, branch: Branch, position: int) -> Branch:
        """Create a branch at a position. Raises IndexError if the position does not exist."""
        fork = self.timeline.fork(branch, position)
        checks = self.checks_at(branch, position)
        self._checks[fork.id] = checks
        self._checkpoints[fork.id] = {position: checks.copy()}
        self._agendas[fork.id] = self._agendas[branch.id].at(position)
        return fork

    def prepare_fork(self, branch: Branch, position: int) -> Iterator[None]:
        """Add checkpoints up to a position, and yield after each. Forks at or before it then take little time."""
        holder = branch.holder(position)
        kept = self._checkpoints[holder.id]
        nearest = max(checkpoint for checkpoint in kept if checkpoint <= position)
        world, checks = self.timeline.world(holder, nearest).copy(), kept[nearest].copy()
        while world.position < position - position % KEEP_EVERY:
            checks.fold(world, self.timeline.replay(holder, world))
            if world.position % KEEP_EVERY == 0:
                kept[world.position] = checks.copy()
                world = world.copy()
                yield

    def checks_at(self, branch: Branch, position: int) -> Checks:
        """Return a copy of the checkers as of a position."""
        if position == branch.last_position:
            return self._checks[branch.id].copy()
        origin = branch
        while position < origin.fork_position and origin.parent is not None:
            origin = origin.parent
        kept = self._checkpoints[origin.id]
        nearest = max(checkpoint for checkpoint in kept if checkpoint <= position)
        checks = kept[nearest].copy()
        worlds, steps = self.timeline.stretch(origin, nearest, position)
        for world, step in zip(worlds[1:], steps, strict=True):
            checks.fold(world, step)
        return checks

    def _advance(self, branch: Branch, until_us: int) -> Step | None:
        step = self.timeline.advance(branch, until_us)
        if step is not None:
            self._fold(branch, step)
        return step

    def _carry_out(self, branch: Branch, planned: Planned) -> Step | None:
        """Apply a scheduled intervention. Return None if it is refused."""
        agenda = self._agendas[branch.id]
        done = self.intervene(branch, planned.intervention, agenda.who)
        agenda.done(planned, branch.last_position)
        return done if isinstance(done, Step) else None

    def _fold(self, branch: Branch, step: Step) -> None:
        checks = self._checks[branch.id]
        checks.fold(self.timeline.edge(branch), step)
        if step.position % CHECKPOINT_EVERY == 0:
            kept = self._checkpoints[branch.id]
            kept[step.position] = checks.copy()
            if len(kept) > MOST_CHECKPOINTS:
                for position in sorted(kept)[1::2]:
                    del kept[position]
