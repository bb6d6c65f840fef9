"""The classic runs in which a broken rule loses a confirmed write."""

import pytest

from raft_core import parse, run
from raft_core.explore import Plan
from raft_core.explore.lost_write import PLOTS, find_lost_write

LOSERS = {
    "votes_for_any_log": "a server that missed the write",
    "ack_before_fsync": "a power cut",
    "counts_itself_before_fsync": "a leader with a slow disk",
    "loses_log_tail": "a follower that restarts",
    "half_is_enough": "a leader in one half",
    "compares_log_length_only": "a long log from an old term",
    "never_steps_down": "an old leader that returns",
    "truncates_always": "a late heartbeat",
    "counts_old_terms": "Figure 8",
}


def plan(size, *variant):
    names = " ".join(f"S{number}" for number in range(1, size + 1))
    return Plan(variant=variant, given=parse(f"cluster {names} timing=classroom seed=4").scenario)


@pytest.mark.parametrize(("variant", "plot"), LOSERS.items())
@pytest.mark.slow
def test_a_variant_loses_a_write_that_its_client_saw_succeed(variant, plot):
    found = find_lost_write(plan(4 if variant == "half_is_enough" else 5, variant))
    assert found.strategy == plot
    _, client, *_ = found.finding.says.split()
    outcome = run(parse(f"{found.script}expect {client}.last = ok and violated.{found.property}"))
    assert outcome.passed, outcome.failure
    world = outcome.session.world(outcome.branch)
    commands = [entry.data for server in world.members() for entry in server.node.log.entries(1, 99)]
    assert world.clients[client].operation.command not in commands


def test_every_plot_is_needed():
    assert set(PLOTS) == set(LOSERS.values())


@pytest.mark.parametrize("size", [2, 3, 4, 5, 9])
@pytest.mark.ci_sample("2", "3", "4", "5")
@pytest.mark.slow
def test_raft_loses_no_write_in_any_plot(size):
    assert find_lost_write(plan(size)) is None
