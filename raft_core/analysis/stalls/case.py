"""A cluster at one position, and the result of trying actions on it."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from raft_core.analysis.facts.durations import format_time, timing_of
from raft_core.analysis.facts.reach import leaders_of, reach_of, reaches_quorum
from raft_core.analysis.stalls.damage import describe_harm, describe_risk
from raft_core.analysis.stalls.texts import Stalls
from raft_core.analysis.stalls.trial import MAX_LEADERS, MAX_TRIAL_STEPS, TRIAL_TIMEOUTS, Commit, CureTrial
from raft_core.analysis.work import Work, run_through
from raft_core.check import Checks
from raft_core.event import SnapshotInstalled
from raft_core.ids import ServerId
from raft_core.phrase import Phrase
from raft_core.sim.intervention import Intervention, SetSetting
from raft_core.sim.world import World

DRAWS: Final = 3
"""The number of seeds with which a cure must work, since any change shifts the random draws."""
DRAWS_IF_SLOW: Final = 10
"""That number while a link or disk is too slow for the timeouts, because much then depends on who is elected."""
DRAWS_IF_DEPOSED: Final = 24
"""That number once a trial has deposed a new leader, because with other seeds that may never end."""


@dataclass(slots=True)
class TrialEnd:
    """The end of a trial after `waited_us`. `behind` has the followers that never caught up, with their snapshots.

    `disruption` explains why no leader lasted. With `needs_luck`, the trial succeeded, but failed with another seed.
    """

    commit: Commit | None
    waited_us: int
    steps: int = 0
    harm: Phrase | None = None
    behind: dict[ServerId, int] = field(default_factory=dict)
    disruption: Sequence[Phrase] = ()
    needs_luck: bool = False
    deposes_new_leader: bool = False

    @property
    def is_cured(self) -> bool:
        """Whether a write was confirmed, a leader lasted, and the followers in question caught up."""
        return self.commit is not None and not (self.behind or self.disruption or self.needs_luck)


@dataclass(slots=True, frozen=True)
class DiagnosedWorld:
    """A world at `now_us` with its checkers. `wiped` have lost their disks, and `followers` must catch up."""

    world: World
    now_us: int
    checks: Checks
    wiped: Sequence[ServerId] = ()
    followers: Sequence[ServerId] = ()

    def world_after(self, actions: Sequence[Intervention]) -> World:
        """Return a copy of the world on which the possible ones of some actions were carried out."""
        return CureTrial(self.world, self.now_us, actions).world

    def is_promising(self, actions: Sequence[Intervention]) -> bool:
        """Return whether some server would reach a quorum and the followers, without which a trial must fail."""
        world = self.world_after(actions)
        return any(
            reaches_quorum(world, server) and {*self.followers} <= {*reach_of(world, server.id)}
            for server in world.members()
        )

    def try_out(self, actions: Sequence[Intervention], timeouts: int = TRIAL_TIMEOUTS) -> Work[TrialEnd]:
        """Run a trial that waits some election timeouts for a commit, and judge it like any run."""
        trial = CureTrial(self.world, self.now_us, actions, self.checks)
        yield from run_through(trial.run_until_commit(timeouts))
        if (commit := trial.commit) is None or trial.checks is None:
            disruption = _describe_disruption(trial) if len(trial.step_downs) >= MAX_LEADERS else []
            return TrialEnd(None, trial.waited_us, trial.steps_taken, disruption=disruption)
        behind, waited_us = (yield from self._catch_up(trial, trial.checks)), trial.waited_us
        disruption = [] if behind or (yield from trial.run_until_leader_lasts()) else _describe_disruption(trial)
        # A leader of an earlier term that is cut off lacks the later writes, which loses none of them.
        leaders = (each for each in leaders_of(trial.world) if each.node.current_term >= commit.term)
        leader = next(leaders, trial.world.server(commit.leader))
        harm = describe_harm(self.world, self.checks, trial.checks, leader.node)
        if harm is None and not self.is_by_present_leader(commit):
            harm = describe_risk(self.world_after(actions), self.checks)
        deposes = len(trial.step_downs) > len(leaders_of(self.world))
        return TrialEnd(commit, waited_us, trial.steps_taken, harm, behind, disruption, deposes_new_leader=deposes)

    def try_draws(self, actions: Sequence[Intervention], timeouts: int = TRIAL_TIMEOUTS) -> Work[TrialEnd]:
        """Return the outcome with the run's own seed, and add what goes wrong with other seeds."""
        outcome = yield from self.try_out(actions, timeouts)
        timing = timing_of(self.world_after(actions))
        draws = DRAWS_IF_SLOW if timing.longest_silence_us > timing.shortest_timeout_us else DRAWS
        for draw in range(1, DRAWS_IF_DEPOSED):
            if not outcome.is_cured or (draw >= draws and not outcome.deposes_new_leader):
                break
            seed = SetSetting((("seed", str(self.world.settings.seed ^ draw)),))
            other = yield from self.try_out([seed, *actions], timeouts)
            outcome.steps += other.steps
            outcome.deposes_new_leader |= other.deposes_new_leader
            outcome.harm = outcome.harm or other.harm
            outcome.disruption, outcome.needs_luck = other.disruption, not other.is_cured
        return outcome

    def is_by_present_leader(self, commit: Commit) -> bool:
        """Return whether a commit needed no election."""
        return any((one.id, one.node.current_term) == (commit.leader, commit.term) for one in leaders_of(self.world))

    def _catch_up(self, trial: CureTrial, checks: Checks) -> Work[dict[ServerId, int]]:
        """Run until each member has applied all that was committed a timeout earlier. Return those that never do."""
        behind, snapshots = list(self.followers), Counter[ServerId]()
        for _ in range(TRIAL_TIMEOUTS):
            if not behind or trial.steps_taken >= MAX_TRIAL_STEPS:
                break
            committed = checks.committed_index
            for step in trial.run_for(1):
                snapshots.update(event.server for event in step.events if isinstance(event, SnapshotInstalled))
                yield
            members = [server for server in behind if server in checks.committed_configuration.members]
            behind = [server for server in members if trial.world.server(server).node.last_applied < committed]
        return {server: snapshots[server] for server in behind}


def _describe_disruption(trial: CureTrial) -> list[Phrase]:
    """Say how often the leaders of a trial stepped down, and the most frequent causes."""
    causes = [cause for cause, _ in Counter(trial.step_downs).most_common(MAX_LEADERS)]
    return [Stalls.step_downs(count=len(trial.step_downs), time=format_time(trial.waited_us)), *causes]
