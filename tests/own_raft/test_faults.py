"""Tests that each faulty rule is detected by the stage that teaches it."""

from __future__ import annotations

from typing import Final

import pytest

from app.checking.own_raft.console import Console
from app.checking.own_raft.selection import select
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.trial import COMPACTIONS_INTERVAL, scene_breaks, schedules_break, seed_of
from app.checking.own_raft.verdict import of_scene
from tests.own_raft.faults import FAULTS, IN_SAVING, SUBTLE, WHOLE, Fault, source
from tests.own_raft.in_process import InProcessCluster
from tests.own_raft.scripts import STAGE_BY_NAME, script

SCHEDULES: Final = 300
OTHER_SEEDS: Final = (2, 3, 4, 5)
SURE: Final = frozenset(
    {
        "accepts_old_leaders",
        "compares_last_term_only",
        "counts_old_terms",
        "forgets_term",
        "forgets_vote",
        "half_is_enough",
        "keeps_conflicting_entries",
        "leader_counts_twice",
        "loses_log_tail",
        "never_steps_down",
        "saves_no_vote",
        "starts_without_snapshot",
        "truncates_always",
        "votes_for_any_log",
        "votes_twice",
    }
)
"""The faults that random schedules alone found with every seed tried (see `tests.own_raft.survey_faults`)."""


@pytest.mark.parametrize("fault", FAULTS, ids=lambda fault: fault.name)
@pytest.mark.slow
def test_fault_is_caught_by_its_stage(fault: Fault) -> None:
    stage = STAGE_BY_NAME[fault.stage]
    program = InProcessCluster(source(fault))
    cheapest_first = sorted(scenes(stage.name), key=lambda scene: not scene.is_fixed)
    assert any(scene_breaks(program, stage, scene, (seed_of(1, 1),)) for scene in cheapest_first)


@pytest.mark.parametrize("fault", SUBTLE + IN_SAVING, ids=lambda fault: fault.name)
@pytest.mark.slow
def test_a_script_finds_the_fault_and_leads_to_it(fault: Fault) -> None:
    stage, scene = script(select(None, fault.stage, fault.check)[1], fault.stage)
    program = InProcessCluster(source(fault))
    broken = scene_breaks(program, stage, scene, (seed_of(1, 1),))
    assert broken is not None
    check = of_scene(program, stage, scene, broken, shrinks=False)
    assert fault.says in "\n".join(Console((), (), None).failure(stage, check))


@pytest.mark.parametrize("name", ["install_ignores_configuration", "snapshot_has_latest_configuration"])
def test_schedules_take_snapshots_during_membership_changes(name: str) -> None:
    fault = next(fault for fault in SUBTLE if fault.name == name)
    program = InProcessCluster(source(fault))
    broken = schedules_break(program, STAGE_BY_NAME[fault.stage], 1, range(1, SCHEDULES, COMPACTIONS_INTERVAL))
    assert broken is not None
    assert broken.outcome.strategy == "compactions"
    assert broken.finding.property in ("configuration", "commit_backing")


@pytest.mark.slow
def test_message_flood_is_reported() -> None:
    fault = next(fault for fault in FAULTS if fault.name == "never_goes_back")
    broken = scene_breaks(InProcessCluster(source(fault)), *script("a minority waits"), (seed_of(1, 1),))
    assert "it sent more than 5,000 messages within a second. The last one is {" in broken.finding.says


@pytest.mark.slow
@pytest.mark.parametrize("fault", [fault for fault in FAULTS if fault.name in SURE], ids=lambda fault: fault.name)
def test_schedules_alone_find_the_fault_with_other_seeds(fault: Fault) -> None:
    program = InProcessCluster(source(fault))
    assert all(schedules_break(program, STAGE_BY_NAME[fault.stage], seed, range(SCHEDULES)) for seed in OTHER_SEEDS)


@pytest.mark.slow
@pytest.mark.parametrize("stage", [stage for stage in STAGES if stage.faults], ids=lambda stage: stage.name)
def test_schedules_find_no_fault_in_the_complete_raft(stage: object) -> None:
    program = InProcessCluster(WHOLE.read_text(encoding="utf-8"))
    assert schedules_break(program, stage, 2, range(20)) is None
