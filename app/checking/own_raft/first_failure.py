"""The test runner for a student who is writing code: it ends at the first failure, and gets there quickly."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Final

from app.checking.own_raft.earlier_failures import EarlierFailures
from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.running import RunPlan, StageReport, StageRunner
from app.checking.own_raft.stage import SCHEDULES, STAGES, Stage

PASSED: Final = ""
"""The name under which `EarlierFailures` remembers that a whole stage has passed. No check has it."""


class _StopError(Exception):
    """Ends the run."""


class FirstFailureRunner(StageRunner):
    """A run that repeats the last failure, and then takes the stages in order.

    A stage that has passed in an earlier run only runs each script once at first. Its other seeds and its schedules
    come last, because the next failure is far more likely to be in the stage that the student is working on.
    """

    def __init__(
        self,
        plan: RunPlan,
        begins: Callable[[Stage, str], None],
        fails: Callable[[Stage, FailedCheck], None],
        earlier: EarlierFailures,
    ) -> None:
        super().__init__(plan, begins, fails, earlier)
        self.reports: dict[str, StageReport] = {}

    @property
    def passed_earlier(self) -> list[str]:
        """The names of the stages that have passed before, and have not run in full this time."""
        names = [stage.name for stage in self._plan.stages if stage.name not in self.reports]
        return [name for name in names if self._earlier.get(name, PASSED)]

    def run(self) -> None:
        """Run the checks until one fails. Raises OSError if the program cannot be started."""
        with self._resources, suppress(_StopError):
            report = self._talk()
            if STAGES[0] in self._plan.stages:
                self.reports[report.stage.name] = report
            stages = [self.profile.fit(stage) for stage in self._plan.stages if stage != STAGES[0]]
            attempted = [stage for stage in stages if not self.profile.skips_stage(stage)]
            self._retry(attempted)
            for stage in stages:
                if stage in attempted:
                    self._find_first_failure([stage])
                if stage.name not in self.passed_earlier:
                    self._complete(stage)
            for stage in stages:
                if stage.name not in self.reports:
                    self._complete(stage)

    def _retry(self, stages: Sequence[Stage]) -> None:
        for stage, scene, broken in self._retries(stages):
            if broken is not None:
                self._record(stage, scene, broken, self._explanations.explain(self._processes, stage, scene, broken))
            self._earlier.record(stage.name, scene.name if scene else SCHEDULES, None)

    def _complete(self, stage: Stage) -> None:
        report = self.reports[stage.name] = self._stage(stage)
        if not self._plan.check:
            self._earlier.record(stage.name, PASSED, 1 if report.state == "passed" else None)

    def _report_failure(self, stage: Stage, check: FailedCheck) -> None:
        self._earlier.record(stage.name, PASSED, None)
        super()._report_failure(stage, check)
        raise _StopError
