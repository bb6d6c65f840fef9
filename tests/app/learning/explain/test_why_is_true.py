"""Explanations contain no raw Python values, and cite the decision that matches their headline."""

from __future__ import annotations

import pytest

from raft_core.edition import first_world
from raft_core.explore import run_schedule
from raft_core.sim.intervention import carry_out
from raft_core.sim.step import happen
from raft_core.trace.digest import Digest
from raft_core.variant import VARIANTS
from tests.app.saying import SCENARIOS, explained, faults, raw, scripted


@pytest.mark.parametrize("seed", range(5))
def test_explanations_are_correct_for_random_schedules(seed: int) -> None:
    assert [fault for told in explained(run_schedule(seed)) for fault in faults(told)] == []


@pytest.mark.parametrize("seed", range(5))
@pytest.mark.slow
def test_explanations_are_correct_for_variants(seed: int) -> None:
    variant = tuple(VARIANTS)[seed * len(VARIANTS) // 5]
    assert [fault for told in explained(run_schedule(seed, (variant,))) for fault in faults(told)] == []


@pytest.mark.parametrize("name", ["joint_in_a_snapshot", "read_index_five_steps", "wiped_follower_replaced"])
def test_explanations_are_correct_for_scenarios(name: str) -> None:
    assert [fault for told in scripted(SCENARIOS / f"{name}.raft") for fault in faults(told)] == []


@pytest.mark.parametrize("seed", range(3))
def test_explaining_does_not_change_the_run(seed: int) -> None:
    outcome = run_schedule(seed)
    deeds = {deed.position: deed for deed in outcome.deeds}
    asked, silent, world = Digest(), Digest(), first_world(outcome.scenario)
    for _, step, heard in explained(outcome):
        assert heard is not None
        asked.update(step)
        deed = deeds.get(step.position)
        if deed is None:
            assert world.next_us() >= 0
            silent.update(happen(world))
        else:
            silent.update(carry_out(world, deed.intervention, deed.time_us))
    assert asked.hexdigest() == silent.hexdigest()


@pytest.mark.parametrize(
    "says",
    [
        "(2,): the voters",
        "((1, 2), (), ())",
        "up to {value}",
        "it hands over: True",
        "votes for None",
        "<raft_core.snapshot.Snapshot object at 0x7f>",
        "S1's  timer ran out.",
        " had waited long enough",
        "S1 is pre_candidate",
        "up to index -1",
        "Did it? Yes: yes",
        "",
    ],
)
def test_raw_values_are_detected(says: str) -> None:
    assert raw(says)


@pytest.mark.parametrize(
    "says",
    [
        "its last entry is (term 1, index 2), S2's is (term 0, index 0)",
        "5 - 0 ≥ 5",
        "C_old,new at index 3 is the latest configuration",
        "Does it? Yes: it would",
    ],
)
def test_valid_sentences_are_not_flagged(says: str) -> None:
    assert raw(says) == ""
