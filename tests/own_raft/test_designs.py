"""Tests that correct programs pass, whatever their design and however little they report."""

from __future__ import annotations

import json
from dataclasses import replace

import pytest

from app.checking.own_raft.profile import Profile
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.trial import schedules_break, try_once
from raft_core.explore.seeded_random import SeededRandom
from raft_core.programs.answer import AnswerFormatError, read_answer
from raft_core.programs.moment import ProgramError, ProgramState
from tests.own_raft.designs import DESIGNS, HEARTBEAT_PACE, ONE_ENTRY, batches_of, hides
from tests.own_raft.faults import FAULTS, WHOLE, fault, source
from tests.own_raft.in_process import InProcessCluster
from tests.own_raft.scripts import SEED, STAGE_BY_NAME, script
from tests.own_raft.sweep import profile_of

NAMES = [stage.name for stage in STAGES]
RUNS = 20
SLOW_DESIGNS = ("applies_later", "sends_only_with_heartbeats", "own_timer_names")


def failures(program: InProcessCluster, last: str, *, with_timers: bool) -> list[str]:
    """Run the scripts that apply, up to a stage, and return the names of those that fail.

    The scripts with automatic timers take most of the time, so without `with_timers` only each stage's first one runs.
    """
    profile = profile_of(program)
    stages = [profile.fit(stage) for stage in STAGES[1 : NAMES.index(last) + 1] if not profile.skips_stage(stage)]
    return [
        scene.name
        for stage in stages
        for scene in scenes(stage.name)
        if with_timers or scene.is_fixed or scene is scenes(stage.name)[0]
        if not profile.skips_scene(scene) and try_once(program, stage, scene, SEED).broken
    ]


def design(name: str) -> InProcessCluster:
    return InProcessCluster(source(next(design for design in DESIGNS if design.name == name)))


@pytest.mark.slow
@pytest.mark.parametrize("each", DESIGNS, ids=lambda design: design.name)
def test_correct_design_passes(each) -> None:
    assert failures(InProcessCluster(source(each)), each.stage, with_timers=each.name in SLOW_DESIGNS) == []


@pytest.mark.slow
def test_the_slowest_design_catches_up_on_the_long_log() -> None:
    program = InProcessCluster(source(fault("slowest", "", *HEARTBEAT_PACE, *ONE_ENTRY)))
    assert try_once(program, *script("long log"), SEED).broken is None


@pytest.mark.slow
def test_no_script_is_skipped_for_the_complete_raft_with_batches() -> None:
    program = InProcessCluster(source(fault("batches", "", *batches_of(8))))
    assert profile_of(program).lacks == set()
    with_premises = [(stage, scene) for stage in STAGES for scene in scenes(stage.name) if scene.premises]
    assert [scene.name for stage, scene in with_premises if try_once(program, stage, scene, SEED).unmet] == []


@pytest.mark.parametrize(
    ("name", "lacks"),
    [
        ("reports_term_and_leadership", {"log", "vote", "candidate"}),
        ("applies_later_and_reports_no_commit", {"commit"}),
        ("own_timer_names", set()),
        ("own_message_format", {"vote replies", "append replies"}),
    ],
)
@pytest.mark.slow
def test_schedules_skip_what_a_program_does_not_reveal(name: str, lacks: set[str]) -> None:
    program = design(name)
    profile = profile_of(program)
    assert profile.lacks == lacks
    assert schedules_break(program, profile.fit(STAGES[-1]), 1, range(5)) is None


@pytest.mark.parametrize("name", ["saves_nothing_yet", "snapshots_are_unfinished"])
@pytest.mark.slow
def test_schedules_use_nothing_that_a_later_stage_teaches(name: str) -> None:
    program = design(name)
    assert schedules_break(program, STAGE_BY_NAME["replication"], 1, range(8)) is None
    assert schedules_break(program, STAGE_BY_NAME["snapshots"], 1, range(8)) is not None


def test_program_without_a_disk_passes_the_last_stage_without_crashes() -> None:
    stage = Profile(frozenset({"crashes"})).fit(STAGES[-1])
    assert schedules_break(design("saves_nothing_yet"), stage, 1, range(8)) is None


@pytest.mark.parametrize(("name", "stage"), [("votes_twice", "election"), ("votes_for_any_log", "replication")])
def test_fault_is_found_without_a_log_or_a_vote(name: str, stage: str) -> None:
    [changes] = [each.changes for each in FAULTS if each.name == name]
    hidden = fault(name, stage, *[text for change in changes for text in change], *hides("log", "vote", "commit"))
    program, found = InProcessCluster(source(hidden)), STAGE_BY_NAME[stage]
    fixed = [scene for scene in scenes(stage) if scene.is_fixed and "log" not in scene.needs]
    assert any(try_once(program, found, scene, SEED).broken for scene in fixed)


class Erratic(InProcessCluster):
    """The complete Raft, with a wrong number or a missing field in some of its answers."""

    def __init__(self, seed: int) -> None:
        super().__init__(WHOLE.read_text(encoding="utf-8"))
        self._random = SeededRandom(seed)

    def answer(self, server, at, line):
        moment = super().answer(server, at, line)
        if not isinstance(moment, ProgramState):
            return moment
        said = json.loads(moment.text)
        fields = sorted(said.keys() & {"apply", "commit", "log", "restore", "snapshot", "term", "role"})
        if not fields or not self._random.happens(30 if "snapshot" in said else 4):
            return moment
        field, number = self._random.pick(fields), self._random.below(6)
        if self._random.happens(30):
            del said[field]
        elif field in ("commit", "term"):
            said[field] = number
        elif field == "log":
            said[field]["from"] = number
        elif field in ("restore", "snapshot"):
            said[field]["index"] = number
        else:
            said["apply"] = [{"index": number}]
        text = json.dumps(said)
        try:
            return ProgramState(at, line, text.encode(), read_answer(text))
        except AnswerFormatError as error:
            return ProgramError(str(error))


@pytest.mark.slow
def test_inconsistent_reports_give_findings_and_no_exceptions() -> None:
    """An early stage runs on after violations that it does not judge, so the checkers see the most nonsense there."""
    stage = replace(STAGE_BY_NAME["membership"], judges=frozenset({"program"}))
    found = [schedules_break(Erratic(seed), stage, 1, range(seed, seed + 1)) for seed in range(RUNS)]
    assert any(found)
