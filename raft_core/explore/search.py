"""A search over many schedules, in one or more processes, until enough is found or time runs out.

Schedule i depends only on the search's seed and on i. So the report does not depend on the number of workers, and a
search can resume where another stopped.
"""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import Executor, Future, ProcessPoolExecutor
from dataclasses import dataclass, field, replace
from multiprocessing import get_context
from typing import Final

from raft_core.check import Finding
from raft_core.explore.case import case_of, script_of
from raft_core.explore.schedule import PORTFOLIO, STEPS, Outcome, run_schedule
from raft_core.explore.shrink import shrink, with_plain_writes
from raft_core.sim.scenario import Scenario
from raft_core.variant import find

BATCH: Final = 25
SEED_STRIDE: Final = 1_000_003
SHORT: Final = 30
"""The number of interventions above which the search keeps looking for a shorter counterexample."""
FURTHER: Final = 1_000
"""The extra schedules allowed for that, in addition to as many as the first counterexample took."""


@dataclass(slots=True, frozen=True)
class Plan:
    """The parameters of a search. `servers=None` means clusters of two to seven; `given` fixes the cluster."""

    seed: int = 1
    variant: tuple[str, ...] = ()
    servers: int | None = None
    schedules: int = 2_000
    seconds: float | None = None
    workers: int = 1
    steps: int = STEPS
    strategy: str = PORTFOLIO
    every: bool = False
    given: Scenario | None = None

    @property
    def wanted(self) -> frozenset[str]:
        """The properties that the variants are known to violate. The search can stop once it finds one."""
        return frozenset(name for variant in self.variant for name in find(variant).violates)

    @property
    def converges(self) -> bool:
        """Whether schedules end with a liveness check: for the correct protocol and for variants that break
        liveness.
        """
        return not self.variant or "liveness" in self.wanted


@dataclass(slots=True, frozen=True)
class Found:
    """A violated property, with the first schedule that found it and a shrunk script.

    `schedule` is the source of the script: the first one, unless a later one gave a much shorter script. `also` has
    other properties that the script is known to violate.
    """

    property: str
    first: int
    schedule: int
    seed: int
    strategy: str
    finding: Finding
    interventions: int
    script: str
    also: tuple[str, ...] = ()


@dataclass(slots=True)
class Report:
    """The result of a search. Pass `next_schedule` to `search` to resume it."""

    plan: Plan
    schedules: int = 0
    steps: int = 0
    seconds: float = 0.0
    found: list[Found] = field(default_factory=list)

    @property
    def next_schedule(self) -> int:
        """The number of the first schedule that was not run."""
        return self.schedules


@dataclass(slots=True, frozen=True)
class Batch:
    """The result of consecutive schedules: their step count, and the outcomes that have findings."""

    first: int
    count: int
    steps: int
    broken: tuple[tuple[int, Outcome], ...]


Progress = Callable[[int, int, list[Found]], None]
"""A callback that receives the number of finished schedules, the total, and the findings so far."""


def schedule_seed(seed: int, number: int) -> int:
    """Return the seed of one schedule of a search."""
    return seed * SEED_STRIDE + number


def search(
    plan: Plan,
    first: int = 0,
    tell: Progress | None = None,
    begin: Callable[[], None] | None = None,
    executor: Executor | None = None,
) -> Report:
    """Run a plan's schedules, starting with number `first`.

    `begin` initializes each worker process. With an `executor`, no processes are started, and `plan.workers` should be
    its number of workers. Raises RuntimeError if a worker dies.
    """
    report = Report(plan, first)
    began = time.monotonic()
    for batch in _batches(plan, first, began, begin, executor):
        report.schedules = batch.first + batch.count
        report.steps += batch.steps
        for number, outcome in batch.broken:
            _take(report, number, outcome)
        if tell is not None:
            tell(report.schedules - first, plan.schedules, report.found)
        if _is_enough(report):
            break
    report.seconds = time.monotonic() - began
    return report


def run_batch(plan: Plan, first: int, count: int) -> Batch:
    """Run `count` consecutive schedules."""
    smallest, largest = (plan.servers, plan.servers) if plan.servers is not None else (2, 7)
    if plan.given is not None:
        smallest = largest = len(plan.given.servers)
    steps = 0
    broken: list[tuple[int, Outcome]] = []
    for number in range(first, first + count):
        seed = schedule_seed(plan.seed, number)
        outcome = run_schedule(
            seed,
            plan.variant,
            smallest,
            largest,
            plan.steps,
            plan.strategy,
            plan.converges,
            plan.wanted,
            plan.given,
        )
        steps += outcome.steps
        if outcome.findings:
            broken.append((number, outcome))
    return Batch(first, count, steps, tuple(broken))


def _take(report: Report, number: int, outcome: Outcome) -> None:
    """Shrink and record the findings that are new or may give a shorter script."""
    for finding in outcome.findings:
        known = next((found for found in report.found if found.property == finding.property), None)
        if known is None:
            report.found.append(show(report.plan, number, outcome, finding))
        elif known.interventions > SHORT:
            other = replace(show(report.plan, number, outcome, finding), first=known.first)
            if other.interventions < known.interventions:
                report.found[report.found.index(known)] = other


def show(plan: Plan, number: int, outcome: Outcome, finding: Finding, *, plain: bool = False) -> Found:
    """Shrink a schedule's finding and format it as a script. With `plain`, simplify its writes too."""
    case, replay = shrink(case_of(outcome, finding.property, plan.given is not None))
    if plain:
        case, replay = with_plain_writes(case, replay)
    script = script_of(case, replay, f"Found in schedule {number} of seed {plan.seed} ({outcome.strategy}).")
    broken = replay.finding or finding
    return Found(finding.property, number, number, plan.seed, outcome.strategy, broken, len(replay.acts), script)


def _is_enough(report: Report) -> bool:
    plan = report.plan
    wanted = [found for found in report.found if not plan.wanted or found.property in plan.wanted]
    if plan.every or not wanted:
        return False
    return any(found.interventions <= SHORT or report.schedules > 2 * found.first + FURTHER for found in wanted)


def _batches(
    plan: Plan, first: int, began: float, begin: Callable[[], None] | None, executor: Executor | None
) -> Iterator[Batch]:
    """Yield a plan's batches in order as they finish."""
    starts = range(first, first + plan.schedules, BATCH)
    sizes = {start: min(BATCH, first + plan.schedules - start) for start in starts}
    if executor is None and plan.workers <= 1:
        for start in starts:
            if plan.seconds is not None and time.monotonic() - began >= plan.seconds:
                return
            yield run_batch(plan, start, sizes[start])
        return
    pool = executor or ProcessPoolExecutor(plan.workers, mp_context=get_context("spawn"), initializer=begin)
    pending: list[Future[Batch]] = []
    try:
        todo = list(starts)
        while todo or pending:
            while todo and len(pending) < 2 * plan.workers:
                if plan.seconds is not None and time.monotonic() - began >= plan.seconds:
                    todo = []
                    break
                start = todo.pop(0)
                pending.append(pool.submit(run_batch, plan, start, sizes[start]))
            if pending:
                yield pending.pop(0).result()
    finally:
        for future in pending:
            future.cancel()
        if executor is None:
            pool.shutdown(wait=True)
