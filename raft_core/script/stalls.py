"""The lines of a transcript that explain a stall or leaders that keep changing, once for each."""

from collections.abc import Iterator
from typing import Final

from raft_core.analysis.facts.durations import timing_of
from raft_core.analysis.facts.reach import leaders_of, reaches_quorum
from raft_core.analysis.facts.removal import removed_servers
from raft_core.analysis.stalls.answer import Diagnosis, copy_case, diagnose
from raft_core.analysis.stalls.cures import SHORT_WAIT_TIMEOUTS
from raft_core.analysis.stalls.trial import AUTOMATIC, LASTING_TIMEOUTS, MAX_LEADERS
from raft_core.analysis.work import finish
from raft_core.event import BecameLeader, CommitAdvanced
from raft_core.ids import NOBODY
from raft_core.role import FOLLOWER, LEADER, Leader
from raft_core.script.predicate.outlook import is_idle
from raft_core.session import Session
from raft_core.sim.step import BY_INTERVENTION, Step
from raft_core.sim.timeline import Branch
from raft_core.sim.world import World

DISRUPTION_TIMEOUTS: Final = 2 * LASTING_TIMEOUTS
"""The number of election timeouts without a new leader after which a disruption is over."""


class StallReporter:
    """An observer of a growing branch. It diagnoses the cluster only if cheap checks have long seen no progress."""

    def __init__(self, session: Session, branch: Branch) -> None:
        self._session = session
        self._branch = branch
        self._healthy_at_us = 0
        self._check_at_us = 0
        self._is_reported = False
        self._has_changed = False
        self._elected_at_us = 0
        self._recent_leaders = 0
        self._is_disruption_reported = False

    def after_step(self, step: Step) -> list[str]:
        """Return the explanation of a stall that has now lasted longer than an ordinary election."""
        world = self._session.world(self._branch)
        self._has_changed = self._has_changed or step.cause.kind == BY_INTERVENTION
        for event in step.events:
            if isinstance(event, CommitAdvanced) and world.server(event.server).node.role.kind == LEADER:
                self._end_stall()
            elif isinstance(event, BecameLeader):
                self._count_leader(world)
        if self._recent_leaders >= MAX_LEADERS:
            return self._check_disruption(world)
        if step.time_us < self._check_at_us or step.cause.kind == BY_INTERVENTION:
            return []
        self._check_at_us = step.time_us + world.settings.heartbeat
        return self._check(world, is_final=False)

    def after_waiting(self) -> list[str]:
        """Return the explanation of a stall after `run` or `settle`. An idle cluster needs no more time."""
        world = self._session.world(self._branch)
        has_tried = any(server.up and server.node.role.kind != FOLLOWER for server in world.members())
        return self._check(world, is_final=has_tried and not world.held and is_idle(world))

    def after_success(self) -> list[str]:
        """Return the explanation of a removed server that the script leaves running, if it will depose leaders."""
        world = self._session.world(self._branch)
        return self._check_disruption(world) if any(world.server(one).runs for one in removed_servers(world)) else []

    def after_failure(self) -> list[str]:
        """Return why an expectation may have failed: a new stall or disruption, or a follower that never catches up."""
        world = self._session.world(self._branch)
        if world.external is None and _has_lagging_follower(world):
            diagnosis = diagnose(self._session, self._branch, world.position)
            if diagnosis.is_disrupted or any(world.server(server).runs for server in diagnosis.behind):
                return self._report(diagnosis)
        self._is_reported = self._is_reported and not self._has_changed
        return self._check(world, is_final=self._branch.now_us > 0) or self._check_disruption(world)

    def _count_leader(self, world: World) -> None:
        """Count the elections that follow each other closely."""
        if world.time_us - self._elected_at_us > DISRUPTION_TIMEOUTS * timing_of(world).longest_timeout_us:
            self._recent_leaders, self._is_disruption_reported = 0, False
        self._recent_leaders, self._elected_at_us = self._recent_leaders + 1, world.time_us

    def _check_disruption(self, world: World) -> list[str]:
        self._recent_leaders = 0
        if self._is_disruption_reported or world.external is not None or world.settings.timers == "manual":
            return []
        waiting = finish(copy_case(self._session, self._branch, world.position).try_draws([AUTOMATIC]))
        return self._report(diagnose(self._session, self._branch, world.position)) if waiting.disruption else []

    def _report(self, diagnosis: Diagnosis) -> list[str]:
        is_repeated = diagnosis.is_disrupted and self._is_disruption_reported
        self._is_disruption_reported, self._elected_at_us = diagnosis.is_disrupted, self._branch.now_us
        return [] if is_repeated else list(format_diagnosis(diagnosis))

    def _check(self, world: World, *, is_final: bool) -> list[str]:
        if world.external is not None or _looks_healthy(world):
            self._end_stall()
            return []
        is_long = self._branch.now_us - self._healthy_at_us > SHORT_WAIT_TIMEOUTS * timing_of(world).longest_timeout_us
        is_known = self._is_reported or (self._is_disruption_reported and not self._has_changed)
        if is_known or not (is_final or is_long):
            return []
        diagnosis = diagnose(self._session, self._branch, world.position)
        if not diagnosis.is_stalled and not diagnosis.is_disrupted:
            self._end_stall()
            return []
        self._is_reported, self._has_changed = True, False
        return self._report(diagnosis)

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
    yield from dict.fromkeys(f"    {chance.says}" for chance in diagnosis.chances)
    yield "  What would help? Each line was tried on a copy of the cluster."
    yield from (f"    {caveat}" for caveat in diagnosis.caveats)
    for cure in diagnosis.cures:
        yield f"    {cure.says} [{cure.script}]" if cure.script else f"    {cure.says}"
