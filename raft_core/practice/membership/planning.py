"""The search for a short plan, by counting voters. Only a run in the simulator decides whether a plan works."""

from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from raft_core.configuration import ADD_LEARNER, ADD_VOTER, PROMOTE, RECONFIGURE, REMOVE, Change, Configuration
from raft_core.ids import ServerId
from raft_core.practice.membership.form import TRANSFER
from raft_core.practice.misconceptions.commitment import ONE_JOINT_MAJORITY
from raft_core.practice.misconceptions.membership import CHANGES_IN_ANY_ORDER, RELIES_ON_EMPTY_VOTER, REMOVES_THE_LEADER
from raft_core.practice.problem import Misconception
from raft_core.quorum import majority


@dataclass(frozen=True)
class Task:
    """The voters now and at the end. The servers in `down` stay down, and those only in `goal` are empty."""

    voters: tuple[ServerId, ...]
    leader: ServerId
    down: tuple[ServerId, ...]
    goal: tuple[ServerId, ...]

    @property
    def servers(self) -> list[ServerId]:
        """The present voters, and then the new ones."""
        return [*self.voters, *(server for server in self.goal if server not in self.voters)]

    def seats(
        self,
        voters: Sequence[ServerId],
        leader: ServerId,
        learners: Sequence[ServerId] = (),
        empty: Sequence[ServerId] = (),
    ) -> tuple[str, ...]:
        """Return the seats of a `MembersRow` for a group of voters."""

        def seat(server: ServerId) -> str:
            if server not in voters:
                return "learner" if server in learners else ""
            if server in self.down:
                return "down"
            return "empty" if server in empty else "leader" if server == leader else "voter"

        return tuple(map(seat, self.servers))

    def is_reached_by(self, plan: Sequence[Change]) -> bool:
        """Return whether a plan ends with exactly the wanted members, provided that all its steps succeed."""
        configuration = Configuration(self.voters)
        for step in plan:
            if step.verb != TRANSFER:
                configuration = step.applied_to(configuration)
        return configuration == Configuration(self.goal)


def find_plan(task: Task, verbs: Sequence[str], mistake: Misconception | None = None) -> list[Change] | None:
    """Return a shortest plan without detours, or None. With `mistake`, it is one that such a student would trust."""
    start = Configuration(task.voters), task.leader
    queue: deque[tuple[tuple[Configuration, ServerId], list[Change]]] = deque([(start, [])])
    seen, goal = {start}, Configuration(task.goal)
    while queue:
        (configuration, leader), plan = queue.popleft()
        if configuration == goal:
            return plan
        for step in _steps(task, configuration, leader, removals_first=mistake is CHANGES_IN_ANY_ORDER):
            if step.verb not in verbs:
                continue
            state = (configuration, step.server) if step.verb == TRANSFER else (step.applied_to(configuration), leader)
            if state not in seen and _stays_available(task, configuration, step, state, mistake):
                seen.add(state)
                queue.append((state, [*plan, step]))
    return None


def _steps(task: Task, configuration: Configuration, leader: ServerId, *, removals_first: bool) -> Iterator[Change]:
    """Yield the steps that lead towards the goal."""
    leaving = sorted(set(configuration.voters) - set(task.goal), key=lambda server: (server in task.down, server))
    removals = [Change(REMOVE, (server,)) for server in leaving]
    if removals_first:
        yield from removals
    for server in task.goal:
        if server in configuration.learners:
            yield Change(PROMOTE, (server,))
        elif server not in configuration.voters:
            yield from (Change(ADD_LEARNER, (server,)), Change(ADD_VOTER, (server,)))
    if leader not in task.goal:
        successors = [server for server in configuration.voters if server in task.goal and server not in task.down]
        yield from (Change(TRANSFER, (server,)) for server in successors[:1])
    yield from removals
    yield Change(RECONFIGURE, task.goal)


def _stays_available(
    task: Task, old: Configuration, step: Change, state: tuple[Configuration, ServerId], mistake: Misconception | None
) -> bool:
    new, leader = state
    if leader not in new.voters and mistake is not REMOVES_THE_LEADER:
        return False
    ready = set(new.members + old.members if mistake is RELIES_ON_EMPTY_VOTER else old.members)
    if mistake is not CHANGES_IN_ANY_ORDER:
        ready -= set(task.down)
    voters = {*new.voters, *old.voters} if mistake is ONE_JOINT_MAJORITY and not step.is_single else set(new.voters)
    # The old voters of a joint configuration had their majority before the step.
    return len(ready & voters) >= majority(len(voters))
