"""Test writes on a copy of a cluster."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.analysis.facts.durations import timing_of
from raft_core.analysis.facts.reach import has_connected_majority, leaders_of
from raft_core.analysis.stalls.disruption import explain_step_down
from raft_core.analysis.work import Work, run_through
from raft_core.check import Checks
from raft_core.event import BecameLeader, ClientCompleted, SteppedDown, TransferEnded
from raft_core.ids import ServerId
from raft_core.phrase import Phrase
from raft_core.role import NEVER
from raft_core.sim.intervention import Intervention, InvokeClient, SetSetting, carry_out
from raft_core.sim.intervention.clients import add_client
from raft_core.sim.step import Step, happen
from raft_core.sim.world import World

AUTOMATIC: Final = SetSetting((("timers", "auto"), ("network", "auto")))
TRIAL_TIMEOUTS: Final = 30
"""The length of a trial in election timeouts, as in the check for liveness."""
MAX_TRIAL_STEPS: Final = 6_000
"""A second limit, since settings can fit any number of steps into a timeout."""
LASTING_TIMEOUTS: Final = 6
"""The number of election timeouts for which a leader must stay after its commit."""
MAX_LEADERS: Final = 3
"""The number of leaders of which one must last. A server that returns with a later term deposes the first."""
_FIRST_TEST_CLIENT: Final = 1_000_000


@dataclass(slots=True, frozen=True)
class Commit:
    """A test write that the leader of `term` confirmed, `after_us` into a trial."""

    leader: ServerId
    term: int
    after_us: int


class CureTrial:
    """A run on a copy of a world, after the possible ones of some actions. A copy of `checks` sees each of its steps.

    Every present and future leader gets a write until one is confirmed, so no time goes into a client's search.
    `step_downs` has the cause of each leader's end.
    """

    def __init__(
        self, world: World, now_us: int, actions: Sequence[Intervention], checks: Checks | None = None
    ) -> None:
        self.world = world.copy()
        self.world.wait_until(now_us)
        self.world.time_us = self._began_us = now_us
        self.checks = checks.copy() if checks is not None else None
        for action in actions:
            if action.refusal(self.world) is None:
                self._check(carry_out(self.world, action, now_us))
        self.world.is_recorded = False
        self.commit: Commit | None = None
        self.waited_us = self.steps_taken = 0
        timing = timing_of(self.world)
        self.timeout_us = timing.longest_timeout_us
        # A request for votes that waits for a slow disk or link deposes the leader that much later.
        self._lasting_timeouts = LASTING_TIMEOUTS + timing.longest_silence_us // self.timeout_us
        self.step_downs: list[Phrase] = []
        self._max_steps = MAX_TRIAL_STEPS
        self._terms_led = {leader.id: leader.node.current_term for leader in leaders_of(self.world)}
        self._unasked = list(self._terms_led)

    def run_for(self, timeouts: int) -> Iterator[Step]:
        """Take and yield the steps of some more election timeouts."""
        world, until_us = self.world, self._began_us + self.waited_us + timeouts * self.timeout_us
        while self.steps_taken < self._max_steps:
            if self._unasked and self.commit is None:
                step = self.send_write(self._unasked.pop())
            elif NEVER < world.next_us() <= until_us:
                step = happen(world)
            else:
                self.waited_us = until_us - self._began_us
                return
            self.waited_us, self.steps_taken = step.time_us - self._began_us, self.steps_taken + 1
            self._check(step)
            self._track_leaders(step)
            if self.commit is None:
                self._look_for_commit(step)
            yield step

    def run_until_commit(self, timeouts: int = TRIAL_TIMEOUTS) -> Iterator[Step]:
        """Take and yield steps until a write is confirmed, or the time is over."""
        for step in self.run_for(timeouts):
            yield step
            if self.commit is not None:
                return

    def run_until_leader_lasts(self) -> Work[bool]:
        """Continue after a commit, and return whether its leader stays, or else one of the next leaders that commit."""
        self._max_steps = self.steps_taken + MAX_TRIAL_STEPS
        for _ in range(MAX_LEADERS):
            if self.commit is None:
                yield from run_through(self.run_until_commit())
            if (commit := self.commit) is None:
                break
            steps = self.run_for(self._lasting_timeouts)
            while self._still_leads(commit):
                if next(steps, None) is None:
                    return True
                yield
            self.commit, self._unasked = None, list(self._terms_led)
        return False

    def send_write(self, leader: ServerId) -> Step:
        """Send a write straight to a leader, from a new client that waits for a whole trial."""
        name = f"c{_FIRST_TEST_CLIENT + len(self.world.clients)}"
        add_client(self.world, name, retry=False, timeout_us=TRIAL_TIMEOUTS * self.timeout_us)
        return carry_out(self.world, InvokeClient(name, "put", "test", "1", to=leader), self.world.time_us)

    def _check(self, step: Step) -> None:
        if self.checks is not None:
            self.checks.fold(self.world, step)

    def _still_leads(self, commit: Commit) -> bool:
        return self._terms_led.get(commit.leader) == commit.term

    def _track_leaders(self, step: Step) -> None:
        for event in step.events:
            if isinstance(event, BecameLeader):
                self._terms_led[event.server] = event.term
            elif isinstance(event, SteppedDown) and event.server in self._terms_led:
                self.step_downs.append(explain_step_down(self.world, event, self._terms_led.pop(event.server)))

    def _look_for_commit(self, step: Step) -> None:
        for event in step.events:
            if isinstance(event, (BecameLeader, TransferEnded)):
                self._unasked.append(event.server)
            elif isinstance(event, ClientCompleted) and event.outcome == "ok" and self._is_test(event.client):
                self.commit = Commit(event.server, self.world.server(event.server).node.current_term, self.waited_us)

    def _is_test(self, client: str) -> bool:
        return self.world.clients[client].number >= _FIRST_TEST_CLIENT


def try_stalled(world: World) -> Iterator[bool]:
    """Yield after each step of a trial whether a connected majority has still confirmed no write.

    The cluster is stalled if all values are true. A caller that must not block can pause between them.
    """
    yield has_connected_majority(world)
    trial = CureTrial(world, world.time_us, [AUTOMATIC])
    for _ in trial.run_until_commit():
        yield trial.commit is None
