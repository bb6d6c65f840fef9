"""The explanations of the failures of one test run. Each runs the program again, so they are cached."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.stage import Stage, StageScript
from app.checking.own_raft.trial import Broken
from app.checking.own_raft.verdict import of_scene, of_schedule
from app.checking.own_raft.wording import Wording
from raft_core.programs.exchange import Deviation
from raft_core.programs.program_cluster import ProgramCluster


class Explanations:
    """A cache of failure reports. `schedules_name` is the name of the check that runs the fault schedules."""

    def __init__(self, wording: Wording, seed: int, schedules_name: str) -> None:
        self._wording = wording
        self._seed = seed
        self._schedules_name = schedules_name
        self._checks: dict[tuple[str, str, int, bool], FailedCheck] = {}
        self._causes: set[str] = set()
        self._harmless: dict[str, Deviation] = {}

    def add_harmless(self, deviations: Iterable[Deviation]) -> None:
        """Record the differences from Figure 2 in a script that did not fail."""
        self._harmless |= {each.kind: each for each in deviations}

    def explain(
        self, players: ProgramCluster, stage: Stage, scene: StageScript | None, broken: Broken, *, shrinks: bool = True
    ) -> FailedCheck:
        """Explain the failure of a script, or of a fault schedule if `scene` is None."""
        name = scene.name if scene is not None else self._schedules_name
        key = stage.name, name, broken.number, shrinks
        if key not in self._checks:
            if scene is not None:
                check = of_scene(players, stage, scene, broken, shrinks=shrinks)
            else:
                check = of_schedule(players, name, self._seed, broken, shrinks=shrinks, stage=stage)
            self._checks[key] = self._wording.failure(check, scene)
        check = self._checks[key]
        # Failures that share only a harmless difference have different causes. But an unsafe one that is blamed here
        # has only been lucky in other scripts.
        blamed = check.step.kind if check.cause is not None and check.step is not None else ""
        harmless = {kind for kind, each in self._harmless.items() if kind != blamed or each.is_cautious}
        return replace(check, causes=check.causes - harmless)

    def explain_next(
        self, players: ProgramCluster, stage: Stage, scene: StageScript | None, broken: Broken
    ) -> FailedCheck:
        """Explain the report's next failure, and shrink it only if no earlier one had the same cause."""
        causes = self.explain(players, stage, scene, broken, shrinks=False).causes
        check = self.explain(players, stage, scene, broken, shrinks=self._causes.isdisjoint(causes))
        self._causes |= causes | check.causes
        return check
