"""The requests, elections and membership changes near an action. A sweep reports the outcome of one of them."""

from dataclasses import dataclass
from typing import Final

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.reach import reaches_quorum
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.sweep.texts import Sweeps
from raft_core.analysis.work import Work
from raft_core.event import BecameLeader, ClientCompleted, ClientInvoked, ConfigurationAppended, ElectionStarted
from raft_core.machine import Command, describe_request
from raft_core.phrase import Phrase
from raft_core.sim.client import RECENT
from raft_core.sim.intervention import ChangeMembership, InvokeClient
from raft_core.sim.step import Step
from raft_core.sim.world import World

NEARBY_STEPS: Final = 1_000
"""The distance from the action within which subjects are found, and later actions are repeated."""
MAX_SUBJECTS: Final = RECENT
"""The limit on the subjects of an action. A fork knows only this many of a client's earlier requests."""


@dataclass(slots=True)
class SweepSubject:
    """A request with its `command`, an election with its first `term`, or else a membership change.

    It began at a position of the original run. `end_us` is None if it did not end nearby.
    """

    name: Phrase
    position: int
    start_us: int
    end_us: int | None = None
    command: Command | None = None
    term: int = 0

    def measure_distance_us(self, time_us: int) -> int:
        """Return how long before or after the subject a time is, or 0 if the subject was under way."""
        return max(0, self.start_us - time_us, 0 if self.end_us is None else time_us - self.end_us)


def list_subjects(run: Run, action: int) -> Work[list[SweepSubject]]:
    """Return the subjects near the action at a position: the one that it began, and then the closest first."""
    finder, world = _SubjectFinder(run, action), run.world(max(0, action - NEARBY_STEPS))
    while world.position < min(run.branch.last_position, action + NEARBY_STEPS):
        world, step = run.session.timeline.successor(run.branch, world)
        finder.add(world, step)
        yield
    subjects, then = finder.subjects, run.world(action)
    if not any(each.term and (each.end_us is None or each.end_us >= then.time_us) for each in subjects):
        # The run may end before the election that the action causes, or another moment may cause one.
        term = max(server.node.current_term for server in then.members()) + 1
        due_us = then.time_us + then.settings.election_timeout[1]
        subjects.append(SweepSubject(Sweeps.election(term), world.position + 1, due_us, term=term))

    def rank(subject: SweepSubject) -> tuple[int, ...]:
        distance_us = subject.measure_distance_us(then.time_us)
        # Random timeouts decide who wins an election that has yet to begin, so a request nearby teaches more.
        is_preferred = not subject.term and distance_us <= then.settings.election_timeout[0]
        is_own, is_under_way = subject.position == action, distance_us == 0
        return not is_own, not is_under_way, not is_preferred, distance_us, subject.term, -subject.position

    return sorted(subjects, key=rank)[:MAX_SUBJECTS]


def choose_subject(run: Run, subjects: list[SweepSubject], position: int | None) -> SweepSubject:
    """Return the subject that began at a position, or else the closest to it. Without a position, return the first."""
    if position is None:
        return subjects[0]
    time_us = run.world(min(position, run.branch.last_position)).time_us
    return min(subjects, key=lambda each: (each.position != position, each.measure_distance_us(time_us)))


class _SubjectFinder:
    """The subjects that begin in a sequence of steps. Failed elections and the one that follows them are one."""

    def __init__(self, run: Run, action: int) -> None:
        self.subjects: list[SweepSubject] = []
        self._run, self._action = run, action
        self._requests: dict[str, SweepSubject] = {}
        self._election: SweepSubject | None = None
        self._changes: dict[int, SweepSubject] = {}

    def add(self, world: World, step: Step) -> None:
        self._add_requests(world, step)
        self._add_election(world, step)
        self._add_change(world, step)

    def _begin(self, step: Step, name: Phrase, command: Command | None = None, term: int = 0) -> SweepSubject:
        self.subjects.append(SweepSubject(name, step.position, step.time_us, command=command, term=term))
        return self.subjects[-1]

    def _add_requests(self, world: World, step: Step) -> None:
        for event in step.events:
            if isinstance(event, ClientInvoked) and isinstance(step.cause.intervention, InvokeClient):
                client = world.clients[event.client]
                command = (client.pending or client.recent[0]).command
                self._requests[event.client] = self._begin(step, Sweeps.request(describe_request(command)), command)
            elif isinstance(event, ClientCompleted) and event.client in self._requests:
                self._requests.pop(event.client).end_us = step.time_us

    def _add_election(self, world: World, step: Step) -> None:
        if started := find_event(step, ElectionStarted):
            # A server that is cut off starts elections all the time, which would always be the closest subject.
            is_possible = self._election is None and reaches_quorum(world, world.server(started.server))
            if is_possible or step.position == self._action:
                self._end_election(step)
                self._election = self._begin(step, Sweeps.election(started.term), term=started.term)
        if find_event(step, BecameLeader):
            self._end_election(step)

    def _end_election(self, step: Step) -> None:
        if self._election is not None:
            self._election.end_us, self._election = step.time_us, None

    def _add_change(self, world: World, step: Step) -> None:
        appended = find_event(step, ConfigurationAppended)
        if appended and isinstance(step.cause.intervention, ChangeMembership):
            members = world.server(appended.server).node.configuration.left().words
            self._changes[appended.index] = self._begin(step, Sweeps.change(members))
        if self._changes and not any(server.node.configuration.is_joint for server in world.members() if server.runs):
            committed = self._run.status.committed_index_at(step.position)
            for index in [each for each in self._changes if each <= committed]:
                self._changes.pop(index).end_us = step.time_us
