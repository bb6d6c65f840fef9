"""The history of a simulation, with every branch that was ever taken.

A recording is a scenario, the interventions with their positions, and a length; everything else follows from it. The
timeline keeps the worlds it passed, so that looking back costs nothing; over a cap it thins them and runs again from
the nearest one kept.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Final, overload

from raft_core.explain import Verdict
from raft_core.listener import Listener
from raft_core.role import NEVER
from raft_core.sim.intervention import Intervention, Refusal, carry_out
from raft_core.sim.players import Players
from raft_core.sim.settings import Scenario
from raft_core.sim.setup import initial_world
from raft_core.sim.step import Step, advance, happen, settle_one
from raft_core.sim.step_history import StepHistory
from raft_core.sim.world import RulesFor, World

MAIN: Final = "main"
KEEP: Final = 4_096
KEEP_EVERY: Final = 64
SAVE_EVERY: Final = 1_024
LONGEST_SETTLE: Final = 10_000


@dataclass(slots=True, frozen=True)
class Recorded:
    """An intervention as it is recorded: the position it became, the time, and who did it.

    A `settle` takes as many positions as it takes; `position` is its first, and `intervention` is None. `count` says
    how many it took when it was left before all came to rest.
    """

    position: int
    time_us: int
    intervention: Intervention | None
    who: str = ""
    count: int | None = None

    @property
    def directive(self) -> str:
        """Its line of Raft script."""
        if self.intervention is not None:
            return self.intervention.directive
        return "settle" if self.count is None else f"settle {self.count}"


@dataclass(slots=True, eq=False)
class Branch:
    """One line of history: shared with `parent` up to `fork_position`, its own afterwards.

    `steps[i]` is the step of position fork_position + 1 + i, and `last_position` that of the newest. `now_us` is the
    time reached, which may be later than the last step's. `settled_from` says of each step of a `settle` from when on
    timers stood still.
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


class Timeline:
    """Branches of worlds. A branch keeps its newest `keep` / 2 worlds at least, and some of the older ones."""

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
        """What a saved timeline consists of: few of the worlds. All others, and the steps, follow from them."""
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
            branch.worlds = {world.position: world for world in worlds}
            branch.recorded, branch.settled_from = recorded, settled_from
            branch.steps.forget_until(last_position - branch.fork_position)
        self.start = self.branches[MAIN].worlds[0]

    # Going forward.

    def advance(self, branch: Branch, until_us: int) -> Step | None:
        """The next step that is due at or before a time; None when there is none, and then that time is reached."""
        edge = branch.worlds[branch.last_position]
        due = edge.next_us()
        if due == NEVER or due > until_us:
            branch.now_us = max(branch.now_us, until_us)
            return None
        return self._extend(branch, edge, happen)

    def next_due_us(self, branch: Branch) -> int:
        """When the next step is due, or NEVER."""
        # Asking moves alarms, and a run must not depend on how often somebody asked.
        return branch.worlds[branch.last_position].copy().next_us()

    def intervene(self, branch: Branch, intervention: Intervention, who: str = "") -> Step | Refusal:
        """Carry out an intervention at the branch's edge, now; a refused one leaves no trace."""
        edge = branch.worlds[branch.last_position]
        refusal = intervention.refusal(edge)
        if refusal is not None:
            return refusal
        step = self._extend(branch, edge, partial(carry_out, intervention=intervention, time_us=branch.now_us, who=who))
        branch.recorded[step.position] = Recorded(step.position, step.time_us, intervention, who)
        return step

    def settle(self, branch: Branch, count: int | None = None) -> Iterator[Step]:
        """With all timers frozen, deliver and persist until nothing is in flight, or so many times.

        Raises RuntimeError when it does not come to rest.
        """
        if self.edge(branch).is_settled():
            return
        record = Recorded(branch.last_position + 1, branch.now_us, None)
        for taken in range(1, (LONGEST_SETTLE if count is None else count) + 1):
            step = self._extend(branch, self.edge(branch), partial(settle_one, now_us=branch.now_us))
            branch.settled_from[step.position] = step.cause.settled_from_us
            is_settled = self.edge(branch).is_settled()
            # Noted with every step, since the caller may stop after any of them.
            branch.recorded[record.position] = record if is_settled else replace(record, count=taken)
            yield step
            if is_settled:
                return
        if count is None:
            raise RuntimeError(f"settle did not come to rest within {LONGEST_SETTLE} steps")

    def fork(self, branch: Branch, position: int) -> Branch:
        """A new branch that shares history up to a position. Raises IndexError for a position that is not there."""
        if not 0 <= position <= branch.last_position:
            raise IndexError(f"branch {branch.id} has positions 0 to {branch.last_position}, not {position}")
        origin = branch
        while position < origin.fork_position and origin.parent is not None:
            origin = origin.parent
        world = self.world(origin, position)
        identity = _letter(len(self.branches) - 1)
        return self._begin(identity, origin, world)

    # Looking back.

    def step(self, branch: Branch, position: int) -> Step | None:
        """The step that led to a position; None for position 0."""
        while position <= branch.fork_position and branch.parent is not None:
            branch = branch.parent
        return branch.steps[position - branch.fork_position - 1] if position > branch.fork_position else None

    def steps(self, branch: Branch) -> list[Step]:
        """Every step of a branch from position 1 on, inherited ones included."""
        own = branch.steps[:]
        until = branch.fork_position
        while branch.parent is not None:
            branch = branch.parent
            own = [*branch.steps[: until - branch.fork_position], *own]
            until = branch.fork_position
        return own

    def recorded(self, branch: Branch) -> list[Recorded]:
        """Every intervention of a branch, inherited ones included."""
        own, until = list(branch.recorded.values()), branch.fork_position
        while branch.parent is not None:
            branch = branch.parent
            own = [*self._recorded_until(branch, until), *own]
            until = min(until, branch.fork_position)
        return own

    @staticmethod
    def _recorded_until(branch: Branch, position: int) -> list[Recorded]:
        """The recorded interventions of a branch up to a fork, which may be in the middle of a settle."""
        found = [record for record in branch.recorded.values() if record.position <= position]
        if found and position + 1 not in branch.recorded and position + 1 in branch.settled_from:
            found[-1] = replace(found[-1], count=position + 1 - found[-1].position)
        return found

    def world(self, branch: Branch, position: int) -> World:
        """The world at a position, which must not be changed. Raises IndexError for one that is not there."""
        if not 0 <= position <= branch.last_position:
            raise IndexError(f"branch {branch.id} has positions 0 to {branch.last_position}, not {position}")
        while position < branch.fork_position and branch.parent is not None:
            branch = branch.parent
        kept = branch.worlds.get(position)
        return kept if kept is not None else self._run_again(branch, position)

    def stretch(self, branch: Branch, first: int, last: int) -> tuple[list[World], list[Step]]:
        """The worlds at the positions first to last, which must be a branch's own, and the steps from each to the next.

        The worlds share what did not change.
        """
        kept = [branch.worlds[position] for position in range(first, last + 1) if position in branch.worlds]
        if len(kept) > last - first:
            return kept, branch.steps[first - branch.fork_position : last - branch.fork_position]
        worlds, steps = [self.world(branch, first)], []
        for _ in range(first, last):
            world = worlds[-1].copy()
            steps.append(self._take_again(branch, world))
            worlds.append(world)
        return worlds, steps

    def explain(self, branch: Branch, position: int) -> list[Verdict]:
        """Every decision of a step with its reasons, by taking the step again and listening. Empty at position 0."""
        if position == 0:
            return []
        world = self.world(branch, position - 1).copy()
        world.listener = self._listener
        self._listener.begin()
        self._take_again(branch, world)
        return self._listener.verdicts

    def again(self, branch: Branch) -> Iterator[tuple[World, World]]:
        """The worlds before and after each step of a branch, from the first on, with every step taken once more."""
        world = self.start
        for _ in range(branch.last_position):
            before, world = world, world.copy()
            self._take_again(branch, world)
            yield before, world

    def edge(self, branch: Branch) -> World:
        """The newest world of a branch."""
        return branch.worlds[branch.last_position]

    def _begin(self, identity: str, parent: Branch | None, world: World) -> Branch:
        """A branch that leaves its parent at a world; or the first one."""
        position = world.position

        def take_again(first: int, until: int) -> list[Step]:
            copy = self.world(branch, position + first).copy()
            return [self._take_again(branch, copy) for _ in range(first, until)]

        branch = Branch(
            identity, identity, parent, position, world.time_us, position, StepHistory(take_again), {position: world}
        )
        self.branches[identity] = branch
        return branch

    def _run_again(self, branch: Branch, position: int) -> World:
        """Reach a position whose world was thinned out, from the nearest one kept before it."""
        nearest = position - position % KEEP_EVERY
        if nearest not in branch.worlds:
            nearest = max(kept for kept in branch.worlds if kept <= position)
        world = branch.worlds[nearest].copy()
        while world.position < position:
            self._take_again(branch, world)
            if world.position % KEEP_EVERY == 0:
                # Few worlds are saved. A viewer who looks here will probably look at the next ones, too.
                branch.worlds[world.position] = world
                world = world.copy()
        return world

    @staticmethod
    def _take_again(branch: Branch, world: World) -> Step:
        """Take the step after a world in place, as the branch took it."""
        position = world.position + 1
        while position <= branch.fork_position and branch.parent is not None:
            branch = branch.parent
        record = branch.recorded.get(position)
        if record is not None and record.intervention is not None:
            return carry_out(world, record.intervention, record.time_us, record.who)
        settled_from_us = branch.settled_from.get(position)
        return advance(world) if settled_from_us is None else settle_one(world, settled_from_us)

    def _extend(self, branch: Branch, edge: World, proceed: Callable[[World], Step]) -> Step:
        world = edge.copy()
        step = proceed(world)
        branch.steps.append(step)
        branch.last_position = step.position
        branch.worlds[step.position] = world
        branch.now_us = max(branch.now_us, step.time_us)
        if step.position % self._keep == 0:
            self._thin(branch)
        return step

    def _thin(self, branch: Branch) -> None:
        """Keep the newest worlds and steps, and one in KEEP_EVERY of the older worlds."""
        dense = branch.last_position - self._keep // 2
        branch.worlds = {
            position: world
            for position, world in branch.worlds.items()
            if position > dense or position % KEEP_EVERY == 0 or position == branch.fork_position
        }
        # To take the steps of programs again, they would have to be asked again.
        if self.start.external is None:
            branch.steps.forget_until(dense - branch.fork_position)


class Lineage(Sequence[Step]):
    """The steps of a branch from position 1 on, inherited ones included. It looks up no more than is asked for."""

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


def _letter(number: int) -> str:
    """A, B, ... Z, AA, AB, ..."""
    letters = ""
    number += 1
    while number:
        number, rest = divmod(number - 1, 26)
        letters = chr(ord("A") + rest) + letters
    return letters
