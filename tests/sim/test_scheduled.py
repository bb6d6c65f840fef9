"""Tests for scheduled interventions, and how forks inherit them."""

from raft_core.role import NEVER
from raft_core.script import parse
from raft_core.session import Session
from raft_core.sim.intervention import Crash, Isolate, Restart
from raft_core.sim.timeline import Branch
from raft_core.trace.read import read_trace
from raft_core.trace.record import Header, write_trace
from raft_core.trace.verify import verify

SECOND = 1_000_000


def session(cluster: str = "cluster S1 S2 S3 seed=3") -> Session:
    return Session(parse(cluster).scenario)


def run(session: Session, branch: Branch, seconds: int) -> None:
    until_us = branch.now_us + seconds * SECOND
    while session.advance(branch, until_us):
        pass


def done(session: Session, branch: Branch) -> list[tuple[str, int]]:
    return [(record.directive, record.time_us) for record in session.timeline.recorded(branch)]


def test_scheduled_interventions_run_on_time_and_in_order() -> None:
    lab = session()
    lab.plan(lab.main, [(0, Crash(1)), (2 * SECOND, Isolate(2)), (2 * SECOND, Restart(1))], "lesson")
    run(lab, lab.main, 1)
    assert done(lab, lab.main) == [("crash S1", 0)]
    run(lab, lab.main, 2)
    assert done(lab, lab.main) == [("crash S1", 0), ("isolate S2", 2 * SECOND), ("restart S1", 2 * SECOND)]
    assert lab.planned(lab.main) == ()
    assert {record.who for record in lab.timeline.recorded(lab.main)} == {"lesson"}


def test_refused_intervention_is_skipped() -> None:
    lab = session()
    lab.plan(lab.main, [(SECOND, Restart(1)), (SECOND, Crash(1))], "lesson")
    run(lab, lab.main, 2)
    assert done(lab, lab.main) == [("crash S1", SECOND)]


def test_new_plan_replaces_the_old_one() -> None:
    lab = session()
    lab.plan(lab.main, [(2 * SECOND, Crash(1))], "lesson")
    run(lab, lab.main, 1)
    lab.plan(lab.main, [], "lesson")
    run(lab, lab.main, 2)
    assert done(lab, lab.main) == []


def test_scheduled_intervention_is_due_in_an_idle_cluster() -> None:
    lab = session("cluster S1 S2 S3 timers=manual network=manual fsync=0us")
    assert lab.next_due_us(lab.main) == NEVER
    lab.plan(lab.main, [(SECOND, Crash(1))], "lesson")
    assert lab.next_due_us(lab.main) == SECOND


def test_fork_inherits_pending_interventions() -> None:
    lab = session()
    run(lab, lab.main, 1)
    planned_at = lab.main.last_position
    lab.plan(lab.main, [(2 * SECOND, Crash(1)), (3 * SECOND, Crash(2))], "lesson")
    run(lab, lab.main, 3)
    crashed_at = next(record.position for record in lab.timeline.recorded(lab.main))
    early, between, late = (lab.fork(lab.main, at) for at in (planned_at - 1, crashed_at - 1, crashed_at))
    assert [len(lab.planned(branch)) for branch in (early, between, late)] == [0, 2, 1]
    run(lab, between, 3)
    assert [directive for directive, _ in done(lab, between)] == ["crash S1", "crash S2"]


def test_trace_replays_without_the_plan() -> None:
    lab = session()
    lab.plan(lab.main, [(SECOND, Isolate(1)), (2 * SECOND, Crash(2))], "lesson")
    run(lab, lab.main, 3)
    trace = read_trace(write_trace(lab, lab.main, Header()))
    assert [record.who for record in trace.records] == ["lesson", "lesson"]
    assert verify(trace).identical
