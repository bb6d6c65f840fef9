"""Tests for the timeline: immutable history, forks and replay."""

import gc
import pickle
import sys
from typing import Any

import pytest

from raft_core.session import Session
from raft_core.settings import Settings
from raft_core.sim.intervention import Crash, InvokeClient, Isolate, Refusal, Restart
from raft_core.sim.scenario import Scenario
from raft_core.sim.timeline import Branch
from raft_core.trace.digest import Digest
from raft_core.trace.document import state_document
from tests.sim.chaos import chaotic_session

LAB = Scenario((1, 2, 3), settings=Settings(seed=3))


def document(session: Session, branch: Branch, position: int) -> dict[str, Any]:
    return state_document(session.timeline.world(branch, position), [], "yes")


def run(session: Session, branch: Branch, until_us: int) -> None:
    while session.advance(branch, until_us):
        pass


def digest(session: Session, branch: Branch) -> str:
    taken = Digest()
    for step in session.timeline.steps(branch):
        taken.update(step)
    return taken.hexdigest()


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_later_step_never_changes_an_earlier_world(seed: int) -> None:
    early = chaotic_session(seed, rounds=12)
    positions = range(0, early.main.last_position + 1, 7)
    before = [document(early, early.main, position) for position in positions]
    late = chaotic_session(seed, rounds=40)
    assert [document(late, late.main, position) for position in positions] == before


def test_fork_shares_history_and_does_not_affect_its_parent() -> None:
    session = Session(LAB)
    run(session, session.main, 1_000_000)
    known = digest(session, session.main)
    new_branch = session.fork(session.main, 10)
    session.intervene(new_branch, Isolate(1))
    run(session, new_branch, 2_000_000)
    assert digest(session, session.main) == known
    assert [step.position for step in session.timeline.steps(new_branch)] == list(
        range(1, new_branch.last_position + 1)
    )
    assert document(session, new_branch, 10) == document(session, session.main, 10)
    assert document(session, new_branch, 5) == document(session, session.main, 5)
    assert [record.directive for record in session.timeline.recorded(new_branch)] == ["isolate S1"]


def test_nested_fork_inherits_its_whole_history() -> None:
    session = Session(LAB)
    run(session, session.main, 500_000)
    first = session.fork(session.main, 12)
    session.intervene(first, InvokeClient("c1", "put", "x", "1"))
    run(session, first, 900_000)
    second = session.fork(first, 8)
    third = session.fork(first, first.last_position)
    assert session.timeline.recorded(second) == []
    assert [record.directive for record in session.timeline.recorded(third)] == ["client c1 put x 1"]
    assert digest(session, third) == digest(session, first)
    assert (second.id, third.id) == ("B", "C")


def test_fork_without_interventions_repeats_the_history() -> None:
    session = Session(LAB)
    run(session, session.main, 1_000_000)
    new_branch = session.fork(session.main, 15)
    run(session, new_branch, 1_000_000)
    assert digest(session, new_branch) == digest(session, session.main)


def test_discarded_worlds_are_recomputed() -> None:
    dense = chaotic_session(5)
    sparse = chaotic_session(5)
    sparse.timeline._keep = 10
    sparse.timeline._thin(sparse.main)
    assert len(sparse.main.worlds) < len(dense.main.worlds) // 4
    for position in range(0, dense.main.last_position + 1, 11):
        assert document(sparse, sparse.main, position) == document(dense, dense.main, position)


@pytest.mark.parametrize("is_restored", [False, True])
def test_discarded_steps_are_recomputed_with_their_interventions(is_restored: bool) -> None:
    dense, sparse = chaotic_session(5), chaotic_session(5)
    sparse.timeline._keep = 10
    sparse.timeline._thin(sparse.main)
    if is_restored:
        sparse = pickle.loads(pickle.dumps(sparse))  # noqa: S301 - the data is this test's own
    assert not sparse.main.steps.is_stored(0)
    assert digest(sparse, sparse.main) == digest(dense, dense.main)


def test_fork_in_a_discarded_copy_is_freed_without_a_garbage_collection() -> None:
    """Explanations and sweeps make hundreds of such forks, and the server rarely runs a full collection."""
    session = Session(LAB).copy()
    fork = session.fork(session.main, 0)
    run(session, fork, 1_000_000)
    world = session.world(fork)
    gc.disable()
    try:
        references = sys.getrefcount(world)
        del session, fork
        assert sys.getrefcount(world) < references
    finally:
        gc.enable()


def test_replayed_step_equals_the_original() -> None:
    session = chaotic_session(4, rounds=25)
    timeline, branch = session.timeline, session.main
    for step in branch.steps:
        world = timeline.world(branch, step.position - 1).copy()
        again = timeline.replay(branch, world)
        known, repeated = Digest(), Digest()
        known.update(step)
        repeated.update(again)
        assert repeated.hexdigest() == known.hexdigest()


def test_every_explanation_is_fully_formatted() -> None:
    session = chaotic_session(6, rounds=25)
    for step in session.main.steps:
        for verdict in session.timeline.explain(session.main, step.position):
            assert verdict.title.endswith("?")
            assert all(clause.says and "{" not in clause.says for clause in verdict.clauses)


def test_refused_intervention_is_not_recorded() -> None:
    session = Session(LAB)
    refused = session.intervene(session.main, Restart(1))
    assert isinstance(refused, Refusal)
    assert refused.says == "S1 is running; only a stopped server can be restarted"
    assert session.main.last_position == 0
    assert session.timeline.recorded(session.main) == []


def test_out_of_range_position_reports_the_valid_range() -> None:
    session = Session(LAB)
    with pytest.raises(IndexError, match="positions 0 to 0, not 1"):
        session.fork(session.main, 1)


def test_dropping_one_message_shifts_no_other_draw() -> None:
    calm, faulty = Session(LAB), Session(LAB)
    run(calm, calm.main, 100_000)
    run(faulty, faulty.main, 100_000)
    # S3 is the first candidate. Its request to S2 is lost in the second run, but reaches S1 at the same time in both.
    faulty.intervene(faulty.main, Crash(2))
    run(calm, calm.main, 200_000)
    run(faulty, faulty.main, 200_000)
    arrivals = [
        [step.time_us for step in each.main.steps if step.cause.flight is not None and step.cause.server == 1]
        for each in (calm, faulty)
    ]
    assert arrivals[0][:1] == arrivals[1][:1] != []
