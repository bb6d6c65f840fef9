"""The correct protocol violates no property under random faults, and recovers when they end."""

from __future__ import annotations

import pytest

from raft_core.explore import run_schedule

SCHEDULES = 2_000
BLOCKS = 8


@pytest.mark.parametrize("block", range(BLOCKS))
@pytest.mark.slow
@pytest.mark.ci_sample("0", "5")
def test_two_thousand_schedules_find_nothing(block: int) -> None:
    size = SCHEDULES // BLOCKS
    outcomes = [run_schedule(seed, converge=True) for seed in range(block * size, (block + 1) * size)]
    assert [(outcome.seed, outcome.findings) for outcome in outcomes if outcome.findings] == []
    # The schedules are not idle: servers campaign, win and commit during the faults.
    assert sum(len(outcome.deeds) for outcome in outcomes) > 20 * size
    assert {len(outcome.scenario.servers) for outcome in outcomes} == {2, 3, 4, 5, 6, 7}


@pytest.mark.slow
@pytest.mark.parametrize("first", range(100_000, 100_040, 8))
@pytest.mark.ci_sample("100000")
def test_longer_schedules_find_nothing_either(first: int) -> None:
    assert all(run_schedule(seed, steps=2_000).findings == () for seed in range(first, first + 8))


def test_the_removals_strategy_finds_the_bug_of_edition_1() -> None:
    """A removed server that restarts must campaign until its removal is committed (dissertation 4.2.2)."""
    seeds = range(0, 8 * 4, 8)
    assert all(run_schedule(seed, converge=True).strategy == "removals" for seed in seeds)
    assert all(run_schedule(seed, converge=True).findings == () for seed in seeds)
    then = [run_schedule(seed, converge=True, edition=1) for seed in seeds]
    assert all(finding.property == "liveness" for outcome in then for finding in outcome.findings)
    assert any(outcome.findings for outcome in then)
