"""Test writes on copies of a cluster."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.diagnosis.reach import leaders_of, reaches_quorum
from raft_core.event import BecameLeader, ClientCompleted, TransferEnded
from raft_core.ids import ServerId
from raft_core.role import NEVER
from raft_core.sim.intervention import Intervention, InvokeClient, SetSetting, carry_out
from raft_core.sim.intervention.clients import add_client
from raft_core.sim.step import Step, happen
from raft_core.sim.world import World
from raft_core.units import told_duration

AUTOMATIC: Final = SetSetting((("timers", "auto"), ("network", "auto")))
TRIAL_TIMEOUTS: Final = 10
"""The length of a trial, in election timeouts."""
MAX_TRIAL_STEPS: Final = 4_000
MAX_TOTAL_STEPS: Final = 40_000
"""The limit for one search for cures, since settings can fit any number of steps into a timeout."""
_FIRST_TEST_CLIENT: Final = 1_000_000


@dataclass(slots=True, frozen=True)
class Commit:
    """A test write that the leader of `term` confirmed, `after_us` into a trial."""

    leader: ServerId
    term: int
    after_us: int


def longest_timeout_us(world: World) -> int:
    """Return the longest election timeout of any server."""
    return max((server.election_timeout or world.settings.election_timeout)[1] for server in world.members())


def format_time(time_us: int) -> str:
    """Format a time in whole milliseconds."""
    return told_duration(time_us // 1_000 * 1_000)


def send_test_write(world: World, leader: ServerId) -> Step:
    """Send a write straight to a leader, from a new client that waits for a whole trial."""
    name = f"c{_FIRST_TEST_CLIENT + len(world.clients)}"
    add_client(world, name, retry=False, timeout_us=TRIAL_TIMEOUTS * longest_timeout_us(world))
    return carry_out(world, InvokeClient(name, "put", "test", "1", to=leader), world.time_us)


class Trials:
    """Runs that begin with `world` at `now_us`, and leave it unchanged. `waited_us` is the length of the last one."""

    def __init__(self, world: World, now_us: int) -> None:
        self.world = world
        self.now_us = now_us
        self.waited_us = 0
        self._steps_left = MAX_TOTAL_STEPS

    def copy_after(self, actions: Sequence[Intervention]) -> World:
        """Return a copy of the world on which the possible ones of some actions were carried out."""
        future = self.world.copy()
        future.wait_until(self.now_us)
        future.time_us = self.now_us
        for action in actions:
            if action.refusal(future) is None:
                carry_out(future, action, self.now_us)
        return future

    def run(self, actions: Sequence[Intervention]) -> Commit | None:
        """Return the first commit after some actions, or None if there is none within a trial."""
        return self._run(self.copy_after(actions))

    def attempt(self, actions: Sequence[Intervention]) -> Commit | None:
        """Run a trial of a search, unless the search has used up its steps or no server would reach a quorum."""
        future = self.copy_after(actions)
        is_promising = self._steps_left > 0 and any(reaches_quorum(future, server) for server in future.members())
        return self._run(future) if is_promising else None

    def _run(self, future: World) -> Commit | None:
        """Give a write to every present and future leader, so that no time goes into a client's search for it."""
        future.is_recorded = False
        self.waited_us = TRIAL_TIMEOUTS * longest_timeout_us(future)
        unasked = [leader.id for leader in leaders_of(future)]
        for _ in range(MAX_TRIAL_STEPS):
            self._steps_left -= 1
            if not unasked and not NEVER < future.next_us() <= self.now_us + self.waited_us:
                return None
            step = send_test_write(future, unasked.pop()) if unasked else happen(future)
            for event in step.events:
                if isinstance(event, (BecameLeader, TransferEnded)):
                    unasked.append(event.server)
                elif isinstance(event, ClientCompleted) and event.outcome == "ok" and _is_test(future, event.client):
                    term = future.server(event.server).node.current_term
                    return Commit(event.server, term, step.time_us - self.now_us)
        self.waited_us = future.time_us - self.now_us
        return None


def _is_test(world: World, client: str) -> bool:
    return world.clients[client].number >= _FIRST_TEST_CLIENT
