"""The test runner, which looks for a first failure quickly, and then runs the stages in order."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Executor, ProcessPoolExecutor
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from fractions import Fraction
from itertools import groupby
from multiprocessing import get_context
from typing import Final

from app.checking.own_raft.attempt import HIDDEN
from app.checking.own_raft.earlier_failures import EarlierFailures
from app.checking.own_raft.explanations import Explanations
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.processes import ProgramProcesses
from app.checking.own_raft.profile import Profile
from app.checking.own_raft.remote import in_current_folder
from app.checking.own_raft.results import FailedCheck, PassedCheck, SkippedCheck, passed, skipped
from app.checking.own_raft.stage import SCHEDULES, SEEDS, STAGES, Stage, StageScript, quickest_first, scenes
from app.checking.own_raft.talk import interview
from app.checking.own_raft.trial import Broken, Program, Tried, seed_of, try_once, try_scene, try_schedules
from app.checking.own_raft.wording import Wording
from app.common.memory import tune_garbage_collector
from raft_core.programs.exchange import Deviation
from raft_core.programs.failures import is_kind

BATCH: Final = 25
"""The number of consecutive schedules in one worker task."""
SHORT_TIMEOUTS: Final = Timeouts(1.0, 5.0, 1.0)
"""Shorter timeouts for a program that has already timed out once."""
MAX_UNTESTED: Final = Fraction(1, 5)
"""The share of a stage's checks that may be untested in a stage that passes."""
SEEDS_PER_STAGE: Final = 1_000_000
"""The distance between the seeds from which consecutive stages draw their schedules."""
COMPARE: Final = 'Compare your design with "What the tests assume" in docs/reference/program-protocol.md'
RETRY: Final = ", which failed last time"
STOPPED: Final = "the run stopped, because the program could not answer"

QuickRun = tuple[Stage, StageScript | None, Broken | None]
"""A single run of a script, or of a schedule if the script is None, with its failure."""


@dataclass(slots=True)
class StageReport:
    """The result of a stage. `state` is "passed", "failed", "incomplete" or "not_attempted".

    `says` has the reason why a stage was not attempted, or what to change so that it is complete.

    `skipped` and `unchecked` have the reasons for the checks and the properties that were left out. `deviations` has
    the first difference from Figure 2 of each kind, in the scripts that passed.
    """

    stage: Stage
    state: str = "passed"
    checks: list[PassedCheck | FailedCheck] = field(default_factory=list)
    says: str = ""
    skipped: list[SkippedCheck] = field(default_factory=list)
    unchecked: dict[str, str] = field(default_factory=dict)
    coverage: Counter[str] = field(default_factory=Counter)
    deviations: dict[str, Deviation] = field(default_factory=dict)

    @property
    def failures(self) -> list[FailedCheck]:
        return [check for check in self.checks if isinstance(check, FailedCheck)]

    def earns_point(self, check: SkippedCheck) -> bool:
        """Return whether a skipped check earns its point.

        A correct design may avoid a situation, but so may a mistake. So the rest of the stage has to pass.
        """
        return self.state in ("passed", "incomplete") and not check.is_lacking

    def conclude(self) -> None:
        """Set the state of a stage whose checks have all had their turn."""
        count = len(self.checks) + len(self.skipped)
        if self.failures:
            self.state = "failed"
        elif len(self.skipped) > MAX_UNTESTED * count:
            lacks = [each.says for each in self.skipped if each.is_lacking]
            lacks += [each.missed_timing for each in self.skipped if each.missed_timing]
            remedy = f"Change this: {'; '.join(dict.fromkeys(lacks))}" if lacks else COMPARE
            self.state = "incomplete"
            self.says = f"{len(self.skipped)} of {count} checks could not run. {remedy}."


@dataclass(slots=True, frozen=True)
class RunPlan:
    """The program to test, and the stages, seeds and schedules to test it with.

    `check` is the name of the only check to run. With `stops`, the run ends when the program cannot answer, and a stage
    whose scripts fail runs no schedules.
    """

    program: Program
    stages: tuple[Stage, ...] = STAGES
    seed: int = 1
    schedules: int = 200
    workers: int = 1
    seeds: int = SEEDS
    check: str = ""
    crashes: bool = True
    stops: bool = False
    wording: Wording = field(default_factory=Wording)


class StageRunner:
    """A single test run. Running it raises OSError if the program cannot be started.

    `begins` is called at the start of each check, and `fails` with each failure as soon as it is found. The first one
    may belong to any stage, and may be passed again in its turn. The reports depend neither on the `earlier` failures
    nor on the number of workers, unless the run stops. An `executor` replaces the pool of worker processes.
    """

    def __init__(
        self,
        plan: RunPlan,
        begins: Callable[[Stage, str], None] | None = None,
        fails: Callable[[Stage, FailedCheck], None] | None = None,
        earlier: EarlierFailures | None = None,
        executor: Executor | None = None,
    ) -> None:
        self.profile = Profile()
        self._plan = plan
        self._begins = begins or (lambda stage, check: None)
        self._fails = fails
        self._earlier = earlier or EarlierFailures()
        self._program = plan.program
        self._resources = ExitStack()
        self._pool = executor
        self._is_remote = executor is not None
        self._running: ProgramProcesses | None = None
        self._explanations = Explanations(plan.wording, plan.seed, f"{plan.schedules} {SCHEDULES}")
        self._fatal: tuple[str, FailedCheck] | None = None
        self._first_runs: dict[tuple[str, str], Tried] = {}

    def stages(self) -> Iterator[StageReport]:
        """Run the stages and yield a report for each."""
        with self._resources:
            # Every run needs to know what the program reports, and that it can answer.
            report = self._talk()
            if STAGES[0] in self._plan.stages or self._fatal is not None:
                yield report
            stages = [self.profile.fit(stage) for stage in self._plan.stages if stage != STAGES[0]]
            if self._fails is not None and report.state == "passed":
                self._find_first_failure([stage for stage in stages if not self.profile.skips_stage(stage)])
            for stage in stages:
                yield replace(self._stage(stage), stage=next(each for each in STAGES if each.name == stage.name))

    def _talk(self) -> StageReport:
        stage = STAGES[0]
        self._begins(stage, scenes(stage.name)[0].title)
        result = interview(self._processes, stage, scenes(stage.name)[0], seed_of(self._plan.seed, 1))
        wording, lacks = self._plan.wording, result.profile.lacks
        self.profile = Profile(lacks if self._plan.crashes else lacks | {"crashes"}, wording.reasons)
        checks = [wording.failure(check, None) if isinstance(check, FailedCheck) else check for check in result.checks]
        failed = [check for check in checks if isinstance(check, FailedCheck)]
        if not result.can_answer:
            self._cannot_answer(stage, failed[0], was_slow=self._processes.was_slow)
        if stage in self._plan.stages or self._fatal is not None:
            for check in failed:
                self._report_failure(stage, check)
        return StageReport(stage, "failed" if failed else "passed", checks)

    def _find_first_failure(self, stages: Sequence[Stage]) -> None:
        """Repeat the earlier failures, then run each script once, and report the first failure."""
        for stage, scene, broken in self._quick_runs(stages):
            if broken is not None:
                self._record(stage, scene, broken, self._explanations.explain(self._processes, stage, scene, broken))
                return

    def _quick_runs(self, stages: Sequence[Stage]) -> Iterator[QuickRun]:
        yield from self._retries(stages)
        for (stage, runs), own in groupby(self._quick_scripts(stages), key=lambda pair: (pair[0], pair[1].runs)):
            self._begins(stage, "each long script once" if runs else "each script once")
            for _, scene in own:
                yield stage, scene, self._first_run(stage, scene).broken

    def _retries(self, stages: Sequence[Stage]) -> Iterator[QuickRun]:
        for stage, scene in self._quick_scripts(stages):
            if (seed := self._earlier.get(stage.name, scene.name)) is not None:
                self._begins(stage, f"{scene.title}{RETRY}")
                yield stage, scene, try_once(self._processes, stage, scene, seed).broken
        for stage in filter(self._has_schedules, stages):
            number = self._earlier.get(stage.name, SCHEDULES)
            if number is not None and number < self._plan.schedules:
                self._begins(stage, f"schedule {number}{RETRY}")
                yield stage, None, self._schedules(stage, range(number, number + 1)).broken

    def _quick_scripts(self, stages: Sequence[Stage]) -> list[tuple[Stage, StageScript]]:
        scripts = [(stage, scene) for stage, scene in quickest_first(stages) if self._plan.check in ("", scene.name)]
        return [(stage, scene) for stage, scene in scripts if not self.profile.skips_scene(scene)]

    def _stage(self, stage: Stage) -> StageReport:
        if self._fatal is not None:
            name, check = self._fatal
            if name == stage.name:
                return StageReport(stage, "failed", [check])
            return StageReport(stage, "not_attempted", says=STOPPED)
        if says := self.profile.skips_stage(stage):
            return StageReport(stage, "not_attempted", says=says)
        report = StageReport(stage, unchecked=self.profile.unchecked(stage))
        for scene in self._scenes(stage):
            if self._fatal is None:
                self._run_scene(report, scene)
        lacks_all = bool(report.skipped) and not report.checks and all(each.is_lacking for each in report.skipped)
        if not lacks_all and self._has_schedules(stage) and self._fatal is None:
            self._run_schedules(report)
        if report.skipped and not report.checks:
            return StageReport(stage, "not_attempted", says=report.skipped[0].says, skipped=report.skipped)
        report.conclude()
        return report

    def _run_scene(self, report: StageReport, scene: StageScript) -> None:
        stage = report.stage
        if says := self.profile.skips_scene(scene):
            report.skipped.append(skipped(scene, says))
            return
        self._begins(stage, scene.title)
        tried = first = self._first_run(stage, scene)
        report.coverage += tried.coverage
        if tried.broken is None and not scene.runs_once and self._plan.seeds > 1:
            seeds = tuple(seed_of(self._plan.seed, number) for number in range(2, self._plan.seeds + 1))
            middle = (len(seeds) + 1) // 2
            halves = [some for some in (seeds[:middle], seeds[middle:]) if some]
            tried = self._first_failure(try_scene, [(stage, scene, some) for some in halves])
            report.coverage += tried.coverage
        if tried.broken is not None:
            report.checks.append(self._failed(stage, scene, tried.broken))
            return
        self._earlier.record(stage.name, scene.name, None)
        check = self._judge_pass(scene, first if tried.unmet else tried)
        if isinstance(check, SkippedCheck):
            report.skipped.append(check)
        else:
            report.checks.append(check)
        for deviation in first.deviations:
            report.deviations.setdefault(deviation.kind, replace(deviation, place=f", in the check {scene.title!r}"))

    def _judge_pass(self, scene: StageScript, tried: Tried) -> PassedCheck | SkippedCheck:
        """Return the result of a script that did not fail. It has passed only if it could have failed."""
        if says := self.profile.why_not(scene.reads):
            return skipped(scene, says)
        if not tried.unmet:
            return passed(scene)
        if tried.stopped_at is None and (says := self.profile.why_not(scene.event_needs)):
            return skipped(scene, says)
        if is_kind(tried.unmet, HIDDEN):
            return skipped(scene, tried.unmet)
        missed = self.profile.explain_premise(scene)
        says = f"{tried.unmet}. Probably {missed}" if missed else tried.unmet
        return skipped(scene, says, is_lacking=False, missed_timing=missed)

    def _run_schedules(self, report: StageReport) -> None:
        stage, name = report.stage, f"{self._plan.schedules} {SCHEDULES}"
        if self._plan.stops and report.failures:
            report.skipped.append(SkippedCheck(name, says="a script of the stage failed", is_lacking=True))
            return
        self._begins(stage, name)
        tried = self._schedules(stage, range(self._plan.schedules))
        report.coverage += tried.coverage
        if tried.broken is None:
            self._earlier.record(stage.name, SCHEDULES, None)
        report.checks.append(PassedCheck(name) if tried.broken is None else self._failed(stage, None, tried.broken))

    def _scenes(self, stage: Stage) -> list[StageScript]:
        return [scene for scene in scenes(stage.name) if self._plan.check in ("", scene.name)]

    def _has_schedules(self, stage: Stage) -> bool:
        return bool(stage.faults) and self._plan.check in ("", SCHEDULES)

    def _first_run(self, stage: Stage, scene: StageScript) -> Tried:
        """Run a script with its first seed, and compare the program with Figure 2."""
        key = stage.name, scene.name
        if key not in self._first_runs:
            seed = seed_of(self._plan.seed, 1)
            tried = self._first_runs[key] = try_once(self._processes, stage, scene, seed, compares=True)
            if tried.broken is None:
                self._explanations.add_harmless(tried.deviations)
        return self._first_runs[key]

    def _schedules(self, stage: Stage, numbers: range) -> Tried:
        """Run fault schedules until one violates a property of the stage."""
        # Each stage draws its own schedules, so that it adds to what the earlier ones have covered.
        seed = self._plan.seed + SEEDS_PER_STAGE * [each.name for each in STAGES].index(stage.name)
        parts = [(stage, seed, first, min(BATCH, numbers.stop - first)) for first in numbers[::BATCH]]
        return self._first_failure(try_schedules, parts)

    def _first_failure(self, work: Callable[..., Tried], parts: Sequence[tuple[object, ...]]) -> Tried:
        """Run tasks and return the first failure in task order, regardless of which worker finishes first."""
        is_parallel = (self._is_remote or self._plan.workers > 1) and len(parts) > 1
        program = in_current_folder(self._program) if self._is_remote else self._program
        futures = [self._workers.submit(work, program, *part) for part in parts] if is_parallel else []
        results = (future.result() for future in futures) if futures else (work(self._program, *p) for p in parts)
        coverage: Counter[str] = Counter()
        reasons = []
        for tried in results:
            reasons.append(tried.unmet)
            coverage += tried.coverage
            if tried.broken is not None:
                for future in futures:
                    future.cancel()
                return Tried(tried.broken, coverage)
        return Tried(None, coverage, reasons[0] if reasons and all(reasons) else "")

    def _failed(self, stage: Stage, scene: StageScript | None, broken: Broken) -> FailedCheck:
        """Explain and record a failure."""
        if not (broken.was_slow or broken.was_garbled):
            self._run_each_once(stage)
        check = self._explanations.explain_next(self._processes, stage, scene, broken)
        self._record(stage, scene, broken, check)
        return check

    def _run_each_once(self, stage: Stage) -> None:
        """Run a stage's scripts ahead of their turn, to learn which differences from Figure 2 are harmless."""
        for scene in self._scenes(stage):
            broken = None if self.profile.skips_scene(scene) else self._first_run(stage, scene).broken
            if broken is not None and (broken.was_slow or broken.was_garbled):
                return

    def _record(self, stage: Stage, scene: StageScript | None, broken: Broken, check: FailedCheck) -> None:
        """Remember a failure for the next run, and report it."""
        self._earlier.record(stage.name, scene.name if scene is not None else SCHEDULES, broken.number)
        if broken.was_slow or broken.was_garbled:
            self._cannot_answer(stage, check, was_slow=broken.was_slow)
        self._report_failure(stage, check)

    def _report_failure(self, stage: Stage, check: FailedCheck) -> None:
        if self._fails is not None:
            self._fails(stage, check)

    def _cannot_answer(self, stage: Stage, check: FailedCheck, *, was_slow: bool) -> None:
        """Stop the run, or else wait less for a program that has timed out."""
        if self._plan.stops:
            self._fatal = stage.name, check
        elif was_slow and self._program.timeouts != SHORT_TIMEOUTS:
            self._program = replace(self._program, timeouts=SHORT_TIMEOUTS)
            self._running = None

    @property
    def _processes(self) -> ProgramProcesses:
        """The processes for everything that is not worth a worker. Reusing them saves the program's start-up time."""
        if self._running is None:
            self._running = self._resources.enter_context(self._program.start())
        return self._running

    @property
    def _workers(self) -> Executor:
        if self._pool is None:
            context = get_context("spawn")
            self._pool = ProcessPoolExecutor(self._plan.workers, mp_context=context, initializer=tune_garbage_collector)
            self._resources.callback(self._pool.shutdown, wait=True, cancel_futures=True)
        return self._pool
