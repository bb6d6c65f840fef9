"""The run that a question is about."""

from collections.abc import Hashable
from dataclasses import dataclass, field
from typing import Any

from raft_core.analysis.status.history import StatusHistory
from raft_core.analysis.work import SharedWork
from raft_core.check import Checks
from raft_core.session import Session
from raft_core.sim.intervention import SetSetting
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.sim.world import World


@dataclass(slots=True, frozen=True)
class Run:
    """A branch with its status. `cache` has the analyses whose results later steps cannot change."""

    session: Session
    branch: Branch
    status: StatusHistory
    cache: dict[Hashable, SharedWork[Any]] = field(default_factory=dict)

    @classmethod
    def judge(cls, session: Session, branch: Branch) -> "Run":
        """Compute the status of a branch that was played without it."""
        world, checks = session.timeline.start, session.checks_at(branch, 0)
        status = StatusHistory(world, checks)
        while world.position < branch.last_position:
            world, step = session.timeline.successor(branch, world)
            checks.fold(world, step)
            status.add(world, step, checks)
        return cls(session, branch, status)

    def fork(self, position: int) -> "Run":
        """Return a run that ends at a position, without scheduled actions. Neither run sees the other's later steps."""
        session = self.session.copy()
        branch = session.fork(self.branch, position)
        session.plan(branch, [], "")
        return Run(session, branch, self.status.fork(session.world(branch)))

    @property
    def checks(self) -> Checks:
        """The checkers at the end of the branch."""
        return self.session.checks(self.branch)

    def world(self, position: int | None = None) -> World:
        """Return the world at a position, by default the last."""
        return self.session.timeline.world(self.branch, self.branch.last_position if position is None else position)

    def list_settings_changes(self, last: int) -> list[int]:
        """Return 0, and the positions up to `last` at which the settings, including the rules, were changed."""
        records = (each for each in self.session.timeline.recorded(self.branch) if each.position <= last)
        return [0, *(each.position for each in records if isinstance(each.intervention, SetSetting))]

    def step(self, position: int) -> Step:
        """Return the step that led to a position above 0."""
        return self.session.timeline.successor(self.branch, self.world(position - 1))[1]
