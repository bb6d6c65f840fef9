"""One schedule: a cluster and an adversary drawn from a seed, run in place until something breaks or it ends."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Final, Protocol

from raft_core.check import Checks, Finding
from raft_core.edition import checks_of, first_world
from raft_core.explore import convergence, removals
from raft_core.explore.adversary import Adversary
from raft_core.explore.prefix import DirectedPrefix
from raft_core.explore.priorities import Priorities
from raft_core.explore.removals import Removals
from raft_core.explore.seeded_random import SeededRandom
from raft_core.explore.situation import draw_scenario, preparations
from raft_core.explore.stories import STORIES, Story
from raft_core.role import NEVER
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.players import Players
from raft_core.sim.settings import EDITION, Scenario
from raft_core.sim.step import Step, happen
from raft_core.sim.world import World

STEPS: Final = 200
STRATEGIES: Final = ("faults", "priorities", "prefix", "removals")
PORTFOLIO: Final = "portfolio"
REMOVALS_EVERY: Final = 8
"""Of so many schedules of the portfolio one restarts servers while the membership changes."""
_MIX: Final = ("faults", "faults", "priorities", "prefix", "prefix")


class Scheduler(Protocol):
    """What decides what happens next."""

    @property
    def is_busy(self) -> bool:
        """Whether it has plans that it wants to carry out, even if the schedule takes longer than asked."""

    def next(self, step: Step | None) -> Intervention | None:
        """What to do after a step, None to let things take their course; without a step nothing happens by itself."""


@dataclass(slots=True, frozen=True)
class RecordedAction:
    """An intervention of a schedule: the position it became, and when."""

    position: int
    time_us: int
    intervention: Intervention


Deed = RecordedAction
"""The name of `RecordedAction` in the first release."""


@dataclass(slots=True, frozen=True)
class Outcome:
    """How a schedule ended. A scenario and its deeds are a recording: running them again gives the same findings.

    The last deeds, as many as `healing` says, ended the faults.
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
) -> Outcome:
    """The schedule of a seed, against the rules of a variant.

    It ends with the first step that breaks a property: one of those that are wanted, or any when none is named. In a
    cluster that is given, it begins by setting the variant and the options that were drawn.

    With `converge` the faults are healed at the end and the cluster has to get on; if it does not, that is a finding of
    `liveness`. `players` play the servers if there are any; `spares` says what is never done to them. Raises ValueError
    for an unknown variant or strategy.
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
    if players is not None:
        scenario = players.fit(scenario)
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
        return Removals(world, random)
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
    idle = 0
    longest = max(steps, removals.STEPS)
    while world.position < (longest if opponent.is_busy else steps) and idle < steps:
        act = opponent.next(step)
        if act is not None and spares is not None and spares(act):
            act = None
        if act is not None and act.refusal(world) is None:
            step, found = _do(world, checks, deeds, act)
        elif world.next_us() != NEVER:
            step = happen(world)
            found = checks.fold(world, step)
        else:
            # Timers wait for a hand, or everything is down: the adversary has to think of something.
            step = None
            idle += 1
            continue
        if found and (not wanted or any(finding.property in wanted for finding in found)):
            return


def _do(world: World, checks: Checks, deeds: list[RecordedAction], act: Intervention) -> tuple[Step, list[Finding]]:
    step = carry_out(world, act, world.time_us)
    deeds.append(RecordedAction(step.position, step.time_us, act))
    return step, checks.fold(world, step)


def _end(world: World, checks: Checks, deeds: list[RecordedAction], *, with_majority: bool) -> None:
    """Heal everything, or all but the servers that a majority can do without, and see whether the cluster gets on."""
    recovery = convergence.recovers(world, checks, with_majority=with_majority)
    deeds += [RecordedAction(step.position, step.time_us, act) for step, act in recovery.acts]
    if not recovery.got_on:
        checks.note(world, "liveness", convergence.says(world))
