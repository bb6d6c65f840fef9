"""The lines of a transcript that explain a stall, once for each."""

from collections.abc import Iterator

from raft_core.diagnosis.answer import Diagnosis, diagnose
from raft_core.diagnosis.cures import SHORT_WAIT_TIMEOUTS
from raft_core.diagnosis.reach import leaders_of, reaches_quorum
from raft_core.diagnosis.timing import timing_of
from raft_core.event import CommitAdvanced
from raft_core.ids import NOBODY
from raft_core.role import FOLLOWER, LEADER, Leader
from raft_core.script.predicate.outlook import is_idle
from raft_core.session import Session
from raft_core.sim.step import BY_INTERVENTION, Step
from raft_core.sim.timeline import Branch
from raft_core.sim.world import World


class StallReporter:
    """An observer of a growing branch. It diagnoses the cluster only if cheap checks have long seen no progress."""

    def __init__(self, session: Session, branch: Branch) -> None:
        self._session = session
        self._branch = branch
        self._healthy_at_us = 0
        self._check_at_us = 0
        self._is_reported = False
        self._has_changed = False

    def after_step(self, step: Step) -> list[str]:
        """Return the explanation of a stall that has now lasted longer than an ordinary election."""
        world = self._session.world(self._branch)
        self._has_changed = self._has_changed or step.cause.kind == BY_INTERVENTION
        for event in step.events:
            if isinstance(event, CommitAdvanced) and world.server(event.server).node.role.kind == LEADER:
                self._end_stall()
        if step.time_us < self._check_at_us or step.cause.kind == BY_INTERVENTION:
            return []
        self._check_at_us = step.time_us + world.settings.heartbeat
        return self._check(world, is_final=False)

    def after_waiting(self) -> list[str]:
        """Return the explanation of a stall after `run` or `settle`. An idle cluster needs no more time."""
        world = self._session.world(self._branch)
        has_tried = any(server.up and server.node.role.kind != FOLLOWER for server in world.members())
        return self._check(world, is_final=has_tried and not world.held and is_idle(world))

    def after_failure(self) -> list[str]:
        """Return why an expectation may have failed: a new stall, or a running follower that never catches up."""
        world = self._session.world(self._branch)
        if world.external is None and _has_lagging_follower(world):
            diagnosis = diagnose(self._session, self._branch, world.position)
            if any(world.server(server).runs for server in diagnosis.behind):
                return list(format_diagnosis(diagnosis))
        self._is_reported = self._is_reported and not self._has_changed
        return self._check(world, is_final=self._branch.now_us > 0)

    def _check(self, world: World, *, is_final: bool) -> list[str]:
        if world.external is not None or _looks_healthy(world):
            self._end_stall()
            return []
        is_long = self._branch.now_us - self._healthy_at_us > SHORT_WAIT_TIMEOUTS * timing_of(world).longest_timeout_us
        if self._is_reported or not (is_final or is_long):
            return []
        diagnosis = diagnose(self._session, self._branch, world.position)
        if not diagnosis.is_stalled:
            self._end_stall()
            return []
        self._is_reported, self._has_changed = True, False
        return list(format_diagnosis(diagnosis))

    def _end_stall(self) -> None:
        self._healthy_at_us, self._is_reported = self._branch.now_us, False


def _looks_healthy(world: World) -> bool:
    """Return whether a leader reaches a quorum, takes writes, and has no entry of its own term left to commit."""
    for leader in leaders_of(world):
        node = leader.node
        is_waiting = node.commit_index < node.log.last_index and node.log.last_term == node.current_term
        is_leaving = isinstance(node.role, Leader) and node.role.transfer_to != NOBODY
        if not is_waiting and not is_leaving and reaches_quorum(world, leader):
            return True
    return False


def _has_lagging_follower(world: World) -> bool:
    """Return whether a running server has applied less than the latest leader has committed."""
    committed = next((leader.node.commit_index for leader in leaders_of(world)), 0)
    return any(server.runs and server.node.last_applied < committed for server in world.members())


def format_diagnosis(diagnosis: Diagnosis) -> Iterator[str]:
    """Yield the diagnosis as lines of text."""
    question = "Why does a follower stay behind?" if diagnosis.behind else "Why is there no progress?"
    yield f"{question} {' '.join(diagnosis.summary)}"
    for attempt in diagnosis.attempts:
        yield f"  {attempt.says}"
        yield from (f"    {response.says}" for response in attempt.responses)
        yield from (f"    {note}" for note in attempt.notes)
    if diagnosis.chances:
        yield "  Who can be elected?"
    yield from (f"    {chance.says}" for chance in diagnosis.chances)
    yield "  What would help? Each line was tried on a copy of the cluster."
    yield from (f"    {caveat}" for caveat in diagnosis.caveats)
    for cure in diagnosis.cures:
        yield f"    {cure.says} [{cure.script}]" if cure.script else f"    {cure.says}"
