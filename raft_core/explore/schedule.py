"""One schedule: a cluster and an adversary drawn from a seed, run until a violation or the step limit."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Final, Protocol

from raft_core.check import Checks, Finding
from raft_core.edition import checks_of, first_world
from raft_core.explore import compactions, convergence, removals
from raft_core.explore.adversary import Adversary
from raft_core.explore.planned import PlannedAdversary
from raft_core.explore.prefix import DirectedPrefix
from raft_core.explore.priorities import Priorities
from raft_core.explore.seeded_random import SeededRandom
from raft_core.explore.situation import draw_scenario, preparations
from raft_core.explore.stories import STORIES, Story
from raft_core.role import NEVER
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.players import Players
from raft_core.sim.scenario import EDITION, Scenario
from raft_core.sim.step import BY_TIMER, Step, happen
from raft_core.sim.world import World

STEPS: Final = 200
TICKS_PER_STEP: Final = 4
"""The number of a program's idle timers that a schedule passes over, for each of its steps."""
STRATEGIES: Final = ("faults", "priorities", "prefix", "removals", "compactions")
PORTFOLIO: Final = "portfolio"
REMOVALS_EVERY: Final = 8
"""The portfolio uses the `removals` strategy once in this many schedules."""
_MIX: Final = ("faults", "faults", "priorities", "prefix", "prefix")


class Scheduler(Protocol):
    """The interface of an adversary."""

    @property
    def is_busy(self) -> bool:
        """Whether the adversary has plans left that should extend the schedule beyond its step limit."""

    def next(self, step: Step | None) -> Intervention | None:
        """Return the intervention to apply after a step, or None. `step` is None if the cluster is idle."""


@dataclass(slots=True, frozen=True)
class RecordedAction:
    """An intervention of a schedule, with its position and time."""

    position: int
    time_us: int
    intervention: Intervention


@dataclass(slots=True, frozen=True)
class Outcome:
    """The result of a schedule. Replaying `deeds` on the scenario gives the same findings.

    The last `healing` deeds are those that ended the faults.
    """

    seed: int
    scenario: Scenario
    deeds: tuple[RecordedAction, ...]
    steps: int
    findings: tuple[Finding, ...]
    strategy: str = "faults"
    healing: int = 0


def run_schedule(
    seed: int,
    variant: tuple[str, ...] = (),
    smallest: int = 2,
    largest: int = 7,
    steps: int = STEPS,
    strategy: str = PORTFOLIO,
    converge: bool = False,
    wanted: frozenset[str] = frozenset(),
    given: Scenario | None = None,
    players: Players | None = None,
    spares: Callable[[Intervention], bool] | None = None,
    edition: int = EDITION,
    adapt: Callable[[Scenario], Scenario] | None = None,
) -> Outcome:
    """Run the schedule of a seed against a variant.

    The run stops at the first violation of a `wanted` property, or of any property if none is named. With a `given`
    cluster, it first sets the variant and the drawn options. With `converge`, it heals all faults at the end and
    reports a `liveness` finding if the cluster does not recover. `players` replace the built-in servers, and `spares`
    selects the interventions never to apply to them. `adapt` changes the drawn cluster. Raises ValueError for an
    unknown variant or strategy.
    """
    if strategy != PORTFOLIO and strategy not in STRATEGIES:
        raise ValueError(f"{strategy!r} is not a strategy; strategies are {', '.join(STRATEGIES)} and {PORTFOLIO}")
    random = SeededRandom(seed)
    chosen = random.pick(_MIX) if strategy == PORTFOLIO else strategy
    if strategy == PORTFOLIO and seed % REMOVALS_EVERY == 0 and smallest <= 3 <= largest and not variant:
        chosen = "removals"
    scenario = replace(draw_scenario(random, smallest, largest, variant), edition=edition)
    if chosen == "priorities":
        settings = replace(scenario.settings, network="manual", timers="manual", leader_stickiness=False)
        scenario = replace(scenario, settings=settings)
    story = random.pick(STORIES)
    if chosen == "prefix":
        scenario = story.fit(scenario, smallest, largest)
    if chosen == "removals":
        scenario = removals.fit(scenario)
    if chosen == "compactions":
        scenario = compactions.fit(scenario)
    if players is not None:
        scenario = players.fit(scenario)
    if adapt is not None:
        scenario = adapt(scenario)
    first = preparations(given, scenario) if given is not None else []
    world = first_world(given or scenario, players)
    world.is_recorded = players is not None
    checks = checks_of(world, (given or scenario).edition)
    deeds: list[RecordedAction] = []
    for act in first:
        _do(world, checks, deeds, act)
    _play(world, checks, _opponent(chosen, world, random, story), steps, deeds, wanted, spares)
    before = len(deeds)
    if converge and not checks.findings:
        _end(world, checks, deeds, with_majority=chosen == "removals")
    healing = len(deeds) - before
    return Outcome(seed, given or scenario, tuple(deeds), world.position, tuple(checks.findings), chosen, healing)


def _opponent(strategy: str, world: World, random: SeededRandom, story: Story) -> Scheduler:
    if strategy == "priorities":
        return Priorities(world, random)
    if strategy == "removals":
        return PlannedAdversary(removals.plan(world, random))
    if strategy == "compactions":
        return PlannedAdversary(compactions.plan(world, random))
    return DirectedPrefix(world, random, story) if strategy == "prefix" else Adversary(world, random)


def _play(
    world: World,
    checks: Checks,
    opponent: Scheduler,
    steps: int,
    deeds: list[RecordedAction],
    wanted: frozenset[str],
    spares: Callable[[Intervention], bool] | None,
) -> None:
    step: Step | None = None
    idle = ticks = 0
    longest = max(steps, removals.STEPS)
    while world.position - ticks < (longest if opponent.is_busy else steps) and idle < steps:
        act = opponent.next(step)
        if act is not None and spares is not None and spares(act):
            act = None
        if act is not None and act.refusal(world) is None:
            step, found = _do(world, checks, deeds, act)
        elif world.next_us() != NEVER:
            step = happen(world)
            found = checks.fold(world, step)
            # A program's ticks that do nothing would otherwise use up the schedule before anything has happened.
            while not found and ticks < TICKS_PER_STEP * steps and _is_idle_tick(world, step):
                ticks += 1
                step = happen(world)
                found = checks.fold(world, step)
        else:
            # Timers are manual or all servers are down, so only the adversary can make progress.
            step = None
            idle += 1
            continue
        if found and (not wanted or any(finding.property in wanted for finding in found)):
            return


def _is_idle_tick(world: World, step: Step) -> bool:
    """Return whether a program's timer fired without any effect, and something else is due."""
    return world.external is not None and step.cause.kind == BY_TIMER and not step.events and world.next_us() != NEVER


def _do(world: World, checks: Checks, deeds: list[RecordedAction], act: Intervention) -> tuple[Step, list[Finding]]:
    step = carry_out(world, act, world.time_us)
    deeds.append(RecordedAction(step.position, step.time_us, act))
    return step, checks.fold(world, step)


def _end(world: World, checks: Checks, deeds: list[RecordedAction], *, with_majority: bool) -> None:
    """Heal all faults, or just enough for a majority, and check that the cluster recovers."""
    recovery = convergence.recovers(world, checks, with_majority=with_majority)
    deeds += [RecordedAction(step.position, step.time_us, act) for step, act in recovery.acts]
    if not recovery.recovered:
        checks.note(world, "liveness", convergence.says(world))
