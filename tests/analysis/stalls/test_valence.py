"""The lamps of the game on FLP agree with a search that tries every move."""

from collections import Counter
from random import Random

import pytest

from app.lab.live.lamps import lamps_field
from raft_core import parse, run
from raft_core.analysis.stalls.valence import Valence
from raft_core.check import Checks
from raft_core.edition import first_world
from raft_core.sim.intervention import (
    DeliverMessage,
    ExpireElectionTimer,
    ExpireHeartbeatTimer,
    OnMessageWithId,
    carry_out,
)

CLUSTER = "cluster S1 S2 S3 network=manual timers=manual fsync=0us"
ELECTED = f"{CLUSTER}; timeout S1; deliver S1>S2; deliver S1>S3; deliver S2>S1; deliver S3>S1"


def list_moves(world):
    timers = [timer(server) for server in (1, 2, 3) for timer in (ExpireElectionTimer, ExpireHeartbeatTimer)]
    messages = [(flight.message, flight.number) for flight in world.held]
    deliveries = [OnMessageWithId(DeliverMessage(one.source, one.target), number) for one, number in messages]
    return [move for move in (*deliveries, *timers) if move.refusal(world) is None]


def after(world, checks, moves):
    world, checks = world.copy(), checks.copy()
    for move in moves:
        checks.fold(world, carry_out(world, move, 0))
    return world, checks


def committed_author(checks):
    return checks.leader_of(checks.committed_log.term_at(1)) if checks.committed_index else None


def check_runs(world, checks, depth, seen):
    """Check every run of some more moves, and return the outcomes of its first state.

    Each lit lamp has a run that commits its entry. No move lights a lamp, and a commit leaves only its own lit. So no
    run within the search commits the entry of a server whose lamp was off.
    """
    lit = set(Valence(world, checks).find_outcomes())
    seen[len(lit)] += 1
    if checks.committed_index:
        assert lit == {committed_author(checks)}
        return lit
    for author in lit:
        assert committed_author(after(world, checks, Valence(world, checks).decide(author))[1]) == author
    for move in list_moves(world) if depth else ():
        assert check_runs(*after(world, checks, [move]), depth - 1, seen) <= lit
    return lit


def start():
    world = first_world(parse(CLUSTER).scenario)
    return world, Checks(world)


@pytest.mark.slow
@pytest.mark.parametrize("depth", [3, pytest.param(5, marks=pytest.mark.exhaustive)])
def test_the_lamps_are_right_in_every_short_run(depth):
    seen = Counter()
    check_runs(*start(), depth, seen)
    assert seen[3] > 100


@pytest.mark.slow
@pytest.mark.ci_sample("0", "1")
@pytest.mark.parametrize("seed", range(200))
def test_the_lamps_are_right_in_every_short_continuation_of_a_long_run(seed):
    random, (world, checks), seen = Random(seed), start(), Counter()  # noqa: S311
    for _ in range(random.randint(8, 30)):
        following = [after(world, checks, [move]) for move in list_moves(world)]
        undecided = [state for state in following if len(Valence(*state).find_outcomes()) > 1]
        # Fewer messages mean more deliveries than timeouts, and so more leaders.
        world, checks = min(random.choices(undecided, k=4), key=lambda state: len(state[0].held))
    assert len(check_runs(world, checks, 2, seen)) > 1


def test_an_outcome_is_decided_before_it_is_committed():
    script = f"{ELECTED}; expect outcomes = 3 and decided = none and delivered = 4; deliver S1>S2; "
    assert run(parse(f"{script}expect decided = S1 and S1.commit = 0 and passed_over = 0")).passed


def test_the_lamps_warn_of_the_delivery_that_would_settle_it():
    for then, settles in (("", "S1"), ("timeout S2", None)):
        session = run(parse(f"{ELECTED}; {then}")).session
        lamps = lamps_field(session.world(session.main), session.checks(session.main))["lamps"]
        assert lamps == {"lit": ["S1", "S2", "S3"], "authors": {"1": "S1"}, "settles": settles}


def test_the_adversary_is_fair_and_never_lets_anything_be_decided():
    world, checks = start()
    for _ in range(5):
        for move in list(Valence(world, checks).keep_open(100)):
            world, checks = after(world, checks, [move])
            assert checks.passed_over <= 2
            assert len(Valence(world, checks).find_outcomes()) > 1
    assert world.messages_sent - len(world.held) > 200
    assert checks.leaders_elected > 5
