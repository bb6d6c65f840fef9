"""Test writes on a copy of a cluster."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.check import Checks
from raft_core.diagnosis.reach import has_connected_majority, leaders_of
from raft_core.diagnosis.timing import timing_of
from raft_core.event import BecameLeader, ClientCompleted, TransferEnded
from raft_core.ids import ServerId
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
_FIRST_TEST_CLIENT: Final = 1_000_000


@dataclass(slots=True, frozen=True)
class Commit:
    """A test write that the leader of `term` confirmed, `after_us` into a trial."""

    leader: ServerId
    term: int
    after_us: int


class Trial:
    """A run on a copy of a world, after the possible ones of some actions. A copy of `checks` sees each of its steps.

    Every present and future leader gets a write until one is confirmed, so no time goes into a client's search.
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
        self.timeout_us = timing_of(self.world).longest_timeout_us
        self._unasked = [leader.id for leader in leaders_of(self.world)]

    def run_for(self, timeouts: int) -> Iterator[Step]:
        """Take and yield the steps of some more election timeouts."""
        world, until_us = self.world, self._began_us + self.waited_us + timeouts * self.timeout_us
        while self.steps_taken < MAX_TRIAL_STEPS:
            if self._unasked and self.commit is None:
                step = self.send_write(self._unasked.pop())
            elif NEVER < world.next_us() <= until_us:
                step = happen(world)
            else:
                self.waited_us = until_us - self._began_us
                return
            self.waited_us, self.steps_taken = step.time_us - self._began_us, self.steps_taken + 1
            self._check(step)
            if self.commit is None:
                self._look_for_commit(step)
            yield step

    def run_until_commit(self, timeouts: int = TRIAL_TIMEOUTS) -> Iterator[Step]:
        """Take and yield steps until a write is confirmed, or the time is over."""
        for step in self.run_for(timeouts):
            yield step
            if self.commit is not None:
                return

    def send_write(self, leader: ServerId) -> Step:
        """Send a write straight to a leader, from a new client that waits for a whole trial."""
        name = f"c{_FIRST_TEST_CLIENT + len(self.world.clients)}"
        add_client(self.world, name, retry=False, timeout_us=TRIAL_TIMEOUTS * self.timeout_us)
        return carry_out(self.world, InvokeClient(name, "put", "test", "1", to=leader), self.world.time_us)

    def _check(self, step: Step) -> None:
        if self.checks is not None:
            self.checks.fold(self.world, step)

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
    trial = Trial(world, world.time_us, [AUTOMATIC])
    for _ in trial.run_until_commit():
        yield trial.commit is None
