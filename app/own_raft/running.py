"""The test runner, which runs the stages in order and reports each result as it becomes available."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Future, ProcessPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from multiprocessing import get_context
from typing import Final

from app.memory import tune_garbage_collector
from app.own_raft.process import Timeouts
from app.own_raft.processes import ProgramProcesses
from app.own_raft.stage import SEEDS, STAGES, Stage, scenes
from app.own_raft.talk import talk
from app.own_raft.trial import Broken, Program, seed_of, try_scene, try_schedules
from app.own_raft.verdict import Check, of_scene, of_schedule
from raft_core.check import PROPERTIES

BATCH: Final = 25
"""The number of consecutive schedules in one worker task."""
SHORT_TIMEOUTS: Final = Timeouts(1.0, 5.0, 1.0)
"""Shorter timeouts for a program that has already timed out once."""

CALM: Final = Stage("calm", "breaks nothing while servers do not crash", frozenset(PROPERTIES), "calm")
HEALED: Final = Stage("healed", "breaks nothing, and recovers in the end", frozenset(PROPERTIES), "healed")


@dataclass(slots=True)
class StageReport:
    """The result of a stage. `state` is "passed", "failed" or "not_attempted"."""

    stage: Stage
    state: str = "passed"
    checks: list[Check] = field(default_factory=list)


@dataclass(slots=True, frozen=True)
class Plan:
    """The program to test, and the stages, seeds and schedules to test it with."""

    program: Program
    stages: tuple[Stage, ...] = STAGES
    seed: int = 1
    schedules: int = 300
    workers: int = 1
    seeds: int = SEEDS


class StageRunner:
    """A single test run. Running it raises OSError if the program cannot be started."""

    def __init__(self, plan: Plan, begins: Callable[[Stage, str], None] | None = None) -> None:
        """Prepare the run. `begins` is called at the start of each check."""
        self._plan = plan
        self._begins = begins or (lambda stage, check: None)
        self._program = plan.program
        self._wants: frozenset[str] = frozenset()
        # Schedules that violate no property at all need not be repeated for each stage.
        self._clean: dict[Stage, bool] = {}

    def stages(self) -> Iterator[StageReport]:
        """Run the stages and yield a report for each."""
        with self._pool() as pool:
            for stage in self._plan.stages:
                report = StageReport(stage)
                if stage.needs and stage.needs not in self._wants:
                    report.state = "not_attempted"
                    yield report
                    continue
                report.checks += self._talk(stage) if stage.name == "talk" else self._checks(stage, pool)
                if any(check.state == "failed" for check in report.checks):
                    report.state = "failed"
                yield report

    @contextmanager
    def _pool(self) -> Iterator[ProcessPoolExecutor | None]:
        if self._plan.workers <= 1:
            yield None
            return
        pool = ProcessPoolExecutor(
            self._plan.workers, mp_context=get_context("spawn"), initializer=tune_garbage_collector
        )
        try:
            yield pool
        finally:
            pool.shutdown(wait=True, cancel_futures=True)

    def _talk(self, stage: Stage) -> list[Check]:
        with self._start_processes() as processes:
            checks = talk(processes, stage, scenes(stage.name)[0], seed_of(self._plan.seed, 1))
            self._wants = processes.wants
            self._adjust_timeouts(processes.was_slow)
        return checks

    def _checks(self, stage: Stage, pool: ProcessPoolExecutor | None) -> Iterator[Check]:
        seeds = [seed_of(self._plan.seed, number) for number in range(1, self._plan.seeds + 1)]
        for scene in scenes(stage.name):
            middle = (len(seeds) + 1) // 2
            halves = [tuple(some) for some in (seeds[:middle], seeds[middle:]) if some]
            self._begins(stage, scene.name)
            broken = self._first_failure(pool, try_scene, [(stage, scene, some) for some in halves])
            if broken is None:
                yield Check(scene.name)
                continue
            self._begins(stage, f"{scene.name}: failed, looking for the shortest way there")
            with self._start_processes() as processes:
                yield of_scene(processes, stage, scene, broken)
        if stage.faults:
            yield self._faults(stage, pool)

    def _faults(self, stage: Stage, pool: ProcessPoolExecutor | None) -> Check:
        """Run fault schedules until one fails."""
        name = f"{self._plan.schedules} schedules of faults"
        self._begins(stage, name)
        whole = CALM if stage.faults == "calm" else HEALED
        if whole not in self._clean:
            self._clean[whole] = self._schedules(whole, pool) is None
        if self._clean[whole]:
            return Check(name)
        # The violated property may belong to a later stage, so check again with only this stage's properties.
        broken = self._schedules(stage, pool)
        if broken is None:
            return Check(name)
        self._begins(stage, f"{name}: failed, looking for the shortest way there")
        with self._start_processes() as processes:
            return of_schedule(processes, name, self._plan.seed, broken)

    def _schedules(self, stage: Stage, pool: ProcessPoolExecutor | None) -> Broken | None:
        seed, most = self._plan.seed, self._plan.schedules
        parts = [(stage, seed, first, min(BATCH, most - first)) for first in range(0, most, BATCH)]
        return self._first_failure(pool, try_schedules, parts)

    def _first_failure(
        self, pool: ProcessPoolExecutor | None, work: Callable[..., Broken | None], parts: Sequence[tuple[object, ...]]
    ) -> Broken | None:
        """Run tasks and return the first failure in task order, regardless of which worker finishes first."""
        broken = None
        if pool is None:
            for part in parts:
                broken = work(self._program, *part)
                if broken is not None:
                    break
        else:
            waiting: list[Future[Broken | None]] = [pool.submit(work, self._program, *part) for part in parts]
            while waiting and broken is None:
                broken = waiting.pop(0).result()
            for future in waiting:
                future.cancel()
        if broken is not None:
            self._adjust_timeouts(broken.was_slow)
        return broken

    def _start_processes(self) -> ProgramProcesses:
        return ProgramProcesses(self._program.command, self._program.timeouts)

    def _adjust_timeouts(self, was_slow: bool) -> None:
        """Shorten the timeouts after the program has timed out."""
        if was_slow:
            self._program = replace(self._program, timeouts=SHORT_TIMEOUTS)
