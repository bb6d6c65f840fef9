"""The history of a simulation, including all of its branches.

A run is fully determined by its scenario, its interventions with their positions, and its length. The timeline caches
past worlds for fast scrubbing. Above a limit it discards most of them, and replays from the nearest cached one.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Final, overload

from raft_core.explain import Verdict
from raft_core.listener import Listener
from raft_core.role import NEVER
from raft_core.sim.intervention import Intervention, Refusal, carry_out
from raft_core.sim.intervention.texts import Refused
from raft_core.sim.players import Players
from raft_core.sim.scenario import Scenario
from raft_core.sim.setup import initial_world
from raft_core.sim.step import Step, advance, happen, settle_one
from raft_core.sim.step_history import StepHistory
from raft_core.sim.world import RulesFor, World

MAIN: Final = "main"
KEEP: Final = 4_096
KEEP_EVERY: Final = 64
SAVE_EVERY: Final = 1_024
MAX_SETTLE_STEPS: Final = 10_000


@dataclass(slots=True, frozen=True)
class Recorded:
    """A recorded intervention with its position, time and author.

    For a `settle`, which can span several steps, `intervention` is None and `position` is the first step. `count` is
    the number of steps if it ended before the cluster had settled.
    """

    position: int
    time_us: int
    intervention: Intervention | None
    who: str = ""
    count: int | None = None

    @property
    def directive(self) -> str:
        """The record as a line of Raft script."""
        if self.intervention is not None:
            return self.intervention.directive
        return "settle" if self.count is None else f"settle {self.count}"


@dataclass(slots=True, eq=False)
class Branch:
    """A line of history that is shared with `parent` up to `fork_position`.

    `steps[i]` is the step at position `fork_position + 1 + i`, and `last_position` is the position of the newest step.
    `now_us` is the current time, which may be later than the last step. `settled_from` maps each step of a `settle` to
    the time from which timers were frozen. `steps` shares the three dictionaries, so only modify them in place.
    """

    id: str
    name: str
    parent: "Branch | None"
    fork_position: int
    now_us: int
    last_position: int
    steps: StepHistory
    worlds: dict[int, World]
    recorded: dict[int, Recorded] = field(default_factory=dict)
    settled_from: dict[int, int] = field(default_factory=dict)

    def holder(self, position: int) -> "Branch":
        """Return the branch that took the step at a position: this one, or an ancestor."""
        branch = self
        while position <= branch.fork_position and branch.parent is not None:
            branch = branch.parent
        return branch


class Timeline:
    """A tree of branches. Each caches at least its newest `keep / 2` worlds, and some older ones."""

    def __init__(
        self, scenario: Scenario, rules_for: RulesFor, keep: int = KEEP, players: Players | None = None
    ) -> None:
        self.scenario = scenario
        self._keep = keep
        self._listener = Listener()
        self.start = initial_world(scenario, rules_for, players)
        self.branches: dict[str, Branch] = {}
        self._begin(MAIN, None, self.start)

    def __getstate__(self) -> tuple[object, ...]:
        """Return the state to pickle. Most worlds and all steps are omitted, because they can be recomputed."""
        branches = [
            (
                branch.id,
                branch.name,
                branch.parent.id if branch.parent is not None else None,
                branch.now_us,
                branch.last_position,
                [
                    world
                    for position, world in branch.worlds.items()
                    if position in (branch.fork_position, branch.last_position) or position % SAVE_EVERY == 0
                ],
                branch.recorded,
                branch.settled_from,
            )
            for branch in self.branches.values()
        ]
        return self.scenario, self._keep, branches

    def __setstate__(self, state: tuple[Any, ...]) -> None:
        self.scenario, self._keep, branches = state
        self._listener = Listener()
        self.branches = {}
        for identity, name, parent, now_us, last_position, worlds, recorded, settled_from in branches:
            branch = self._begin(identity, self.branches[parent] if parent is not None else None, worlds[0])
            branch.name, branch.now_us, branch.last_position = name, now_us, last_position
            branch.worlds.update({world.position: world for world in worlds})
            branch.recorded.update(recorded)
            branch.settled_from.update(settled_from)
            branch.steps.forget_until(last_position - branch.fork_position)
        self.start = self.branches[MAIN].worlds[0]

    def copy(self) -> "Timeline":
        """Return a timeline that shares the existing branches, but not those that are forked later."""
        twin = Timeline.__new__(Timeline)
        twin.scenario, twin.start, twin.branches = self.scenario, self.start, self.branches.copy()
        twin._keep, twin._listener = self._keep, self._listener
        return twin

    # Advancing.

    def advance(self, branch: Branch, until_us: int) -> Step | None:
        """Run the next step that is due by `until_us`. If there is none, advance the clock and return None."""
        edge = branch.worlds[branch.last_position]
        due = edge.next_us()
        if due == NEVER or due > until_us:
            branch.now_us = max(branch.now_us, until_us)
            return None
        return self._extend(branch, edge, happen)

    def append(self, branch: Branch, world: World, step: Step) -> None:
        """Append the branch's next step, which was taken on a copy of its newest world. `world` is that copy."""
        branch.steps.append(step)
        branch.last_position = step.position
        branch.worlds[step.position] = world
        branch.now_us = max(branch.now_us, step.time_us)
        if step.position % self._keep == 0:
            self._thin(branch)

    def next_due_us(self, branch: Branch) -> int:
        """Return the time at which the next step is due, or NEVER."""
        # `next_us` reschedules alarms. Call it on a copy, so that a run does not depend on how often it is queried.
        return branch.worlds[branch.last_position].copy().next_us()

    def intervene(self, branch: Branch, intervention: Intervention, who: str = "") -> Step | Refusal:
        """Apply and record an intervention at the end of the branch. A refused intervention is not recorded."""
        edge = branch.worlds[branch.last_position]
        refusal = intervention.refusal(edge)
        if refusal is not None:
            return refusal
        step = self._extend(branch, edge, partial(carry_out, intervention=intervention, time_us=branch.now_us, who=who))
        branch.recorded[step.position] = Recorded(step.position, step.time_us, intervention, who)
        return step

    def settle(self, branch: Branch, count: int | None = None) -> Iterator[Step]:
        """Deliver messages and complete writes with all timers frozen, until none remain or for `count` steps.

        Raises RuntimeError if the cluster does not settle.
        """
        if self.edge(branch).is_settled():
            return
        record = Recorded(branch.last_position + 1, branch.now_us, None)
        for taken in range(1, (MAX_SETTLE_STEPS if count is None else count) + 1):
            step = self._extend(branch, self.edge(branch), partial(settle_one, now_us=branch.now_us))
            branch.settled_from[step.position] = step.cause.settled_from_us
            is_settled = self.edge(branch).is_settled()
            # Update the record after every step, because the caller may stop iterating at any point.
            branch.recorded[record.position] = record if is_settled else replace(record, count=taken)
            yield step
            if is_settled:
                return
        if count is None:
            raise RuntimeError(Refused.not_settled(MAX_SETTLE_STEPS))

    def fork(self, branch: Branch, position: int) -> Branch:
        """Create a branch that shares history up to `position`. Raises IndexError if that is out of range."""
        if not 0 <= position <= branch.last_position:
            raise IndexError(f"branch {branch.id} has positions 0 to {branch.last_position}, not {position}")
        origin = branch
        while position < origin.fork_position and origin.parent is not None:
            origin = origin.parent
        world = self.world(origin, position)
        identity = _branch_id(len(self.branches) - 1)
        return self._begin(identity, origin, world)

    # Reading the history.

    def step(self, branch: Branch, position: int) -> Step | None:
        """Return the step that led to `position`, or None for position 0."""
        branch = branch.holder(position)
        return branch.steps[position - branch.fork_position - 1] if position > branch.fork_position else None

    def steps(self, branch: Branch) -> list[Step]:
        """Return all steps of a branch, including inherited ones."""
        own = branch.steps[:]
        until = branch.fork_position
        while branch.parent is not None:
            branch = branch.parent
            own = [*branch.steps[: until - branch.fork_position], *own]
            until = branch.fork_position
        return own

    def recorded(self, branch: Branch) -> list[Recorded]:
        """Return all recorded interventions of a branch, including inherited ones."""
        own, until = list(branch.recorded.values()), branch.fork_position
        while branch.parent is not None:
            branch = branch.parent
            own = [*self._recorded_until(branch, until), *own]
            until = min(until, branch.fork_position)
        return own

    @staticmethod
    def _recorded_until(branch: Branch, position: int) -> list[Recorded]:
        """Return a branch's recorded interventions up to a fork, which may be in the middle of a settle."""
        found = [record for record in branch.recorded.values() if record.position <= position]
        if found and position + 1 not in branch.recorded and position + 1 in branch.settled_from:
            found[-1] = replace(found[-1], count=position + 1 - found[-1].position)
        return found

    def world(self, branch: Branch, position: int, earlier: World | None = None) -> World:
        """Return the world at `position`, which must not be modified. Raises IndexError if that is out of range.

        If the world was discarded, it is replayed from `earlier`, or else from the nearest one that was kept.
        """
        if not 0 <= position <= branch.last_position:
            raise IndexError(f"branch {branch.id} has positions 0 to {branch.last_position}, not {position}")
        while position < branch.fork_position and branch.parent is not None:
            branch = branch.parent
        kept = branch.worlds.get(position)
        return kept if kept is not None else self._recompute_world(branch, position, earlier)

    def successor(self, branch: Branch, world: World) -> tuple[World, Step]:
        """Return the world and the step that follow one of a branch's worlds. This replays at most one step."""
        position = world.position + 1
        branch = branch.holder(position)
        number = position - branch.fork_position - 1
        if position in branch.worlds and world.position in branch.worlds and branch.steps.is_stored(number):
            return branch.worlds[position], branch.steps[number]
        world = world.copy()
        return world, self.replay(branch, world)

    def stretch(self, branch: Branch, first: int, last: int) -> tuple[list[World], list[Step]]:
        """Return the worlds at positions `first` to `last`, and the steps between them.

        The positions must not be inherited from the parent branch. The worlds share their unchanged parts.
        """
        kept = [branch.worlds[position] for position in range(first, last + 1) if position in branch.worlds]
        if len(kept) > last - first and branch.steps.is_stored(first - branch.fork_position):
            return kept, branch.steps[first - branch.fork_position : last - branch.fork_position]
        worlds, steps = [self.world(branch, first)], []
        for _ in range(first, last):
            world = worlds[-1].copy()
            steps.append(self.replay(branch, world))
            worlds.append(world)
        return worlds, steps

    def explain(self, branch: Branch, position: int) -> list[Verdict]:
        """Replay a step with a listener and return the verdict of each decision. Position 0 has none."""
        if position == 0:
            return []
        world = self.world(branch, position - 1).copy()
        world.listener = self._listener
        self._listener.begin()
        self.replay(branch, world)
        return self._listener.verdicts

    def again(self, branch: Branch) -> Iterator[tuple[World, World]]:
        """Replay a branch from the start, yielding the worlds before and after each step."""
        world = self.start
        for _ in range(branch.last_position):
            before, world = world, world.copy()
            self.replay(branch, world)
            yield before, world

    def edge(self, branch: Branch) -> World:
        """Return the newest world of a branch."""
        return branch.worlds[branch.last_position]

    def _begin(self, identity: str, parent: Branch | None, world: World) -> Branch:
        """Create a branch that starts at `world`. `parent` is None for the main branch."""
        position, no_steps = world.position, StepHistory(lambda _first, _until: [])
        branch = Branch(identity, identity, parent, position, world.time_us, position, no_steps, {position: world})
        # The steps are replayed from a shallow copy of the branch. A reference to the branch itself would form a cycle,
        # which keeps a discarded fork in memory until the next full garbage collection.
        branch.steps = StepHistory(partial(Timeline._replay_steps, replace(branch)))
        self.branches[identity] = branch
        return branch

    @staticmethod
    def _replay_steps(branch: Branch, first: int, until: int) -> list[Step]:
        position = branch.fork_position + first
        world = (branch.worlds.get(position) or Timeline._recompute_world(branch, position)).copy()
        return [Timeline.replay(branch, world) for _ in range(first, until)]

    @staticmethod
    def _recompute_world(branch: Branch, position: int, earlier: World | None = None) -> World:
        """Recompute a discarded world by replaying from `earlier`, or else from the nearest cached one."""
        nearest = position - position % KEEP_EVERY
        if nearest not in branch.worlds:
            nearest = max(kept for kept in branch.worlds if kept <= position)
        world = (earlier or branch.worlds[nearest]).copy()
        while world.position < position:
            Timeline.replay(branch, world)
            if world.position % KEEP_EVERY == 0:
                # Checkpoints contain few worlds. Cache this one, since nearby positions are usually requested next.
                branch.worlds[world.position] = world
                world = world.copy()
        return world

    @staticmethod
    def replay(branch: Branch, world: World) -> Step:
        """Replay in place the branch's step that follows `world`."""
        position = world.position + 1
        branch = branch.holder(position)
        record = branch.recorded.get(position)
        if record is not None and record.intervention is not None:
            return carry_out(world, record.intervention, record.time_us, record.who)
        settled_from_us = branch.settled_from.get(position)
        return advance(world) if settled_from_us is None else settle_one(world, settled_from_us)

    def _extend(self, branch: Branch, edge: World, proceed: Callable[[World], Step]) -> Step:
        world = edge.copy()
        step = proceed(world)
        self.append(branch, world, step)
        return step

    def _thin(self, branch: Branch) -> None:
        """Discard old steps, and all but one in KEEP_EVERY of the old worlds."""
        dense = branch.last_position - self._keep // 2
        for position in list(branch.worlds):
            if branch.fork_position < position <= dense and position % KEEP_EVERY:
                del branch.worlds[position]
        # Keep the steps of external programs: replaying them would mean querying the programs again.
        if self.start.external is None:
            branch.steps.forget_until(dense - branch.fork_position)


class Lineage(Sequence[Step]):
    """A lazy sequence of all steps of a branch, including inherited ones."""

    def __init__(self, timeline: Timeline, branch: Branch) -> None:
        self._timeline = timeline
        self._branch = branch

    def __len__(self) -> int:
        return self._branch.last_position

    @overload
    def __getitem__(self, number: int) -> Step: ...

    @overload
    def __getitem__(self, number: slice) -> list[Step]: ...

    def __getitem__(self, number: int | slice) -> Step | list[Step]:
        if isinstance(number, slice):
            return self._timeline.steps(self._branch)[number]
        step = self._timeline.step(self._branch, range(1, len(self) + 1)[number])
        if step is None:
            raise IndexError(f"no step has number {number}")
        return step


def _branch_id(number: int) -> str:
    """Return the branch ID for a zero-based number: A, B, ... Z, AA, AB and so on."""
    letters = ""
    number += 1
    while number:
        number, rest = divmod(number - 1, 26)
        letters = chr(ord("A") + rest) + letters
    return letters
