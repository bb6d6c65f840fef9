"""Tests that the feedback on typical student programs is accurate and identifies the cause."""

from __future__ import annotations

from pathlib import Path
from typing import Final

import pytest

from app.checking.own_raft.attempt import FoundError
from app.checking.own_raft.stage import STAGES, StageScript, scenes
from app.checking.own_raft.trial import play, scene_breaks
from app.checking.own_raft.verdict import of_scene
from raft_core.check import PROPERTIES, Finding
from raft_core.explore.case import Case, Replay, script_of
from raft_core.observe.read import read_log
from raft_core.observe.verdict import judged
from raft_core.programs.reference import Reference
from raft_core.programs.transcript import Transcript
from raft_core.script import parse
from tests.own_raft.in_process import InProcessCluster
from tests.own_raft.scripts import script

FIGURE_2: Final = (Path(__file__).parent / "programs" / "figure_2.py").read_text(encoding="utf-8")
STEPS_DOWN: Final = "self.set_timer(heartbeat=None, election=self.election_timeout)"
DIVIDED: Final = """cluster S1 S2 S3
run until leader != none within 5s
client c1 put x 1
run until committed.x = 1 within 5s
isolate S1
client c2 put x 2
run until committed.x = 2 within 10s
heal
run 1s
"""
TWICE: Final = "cluster S1 S2 S3\ntimeout S1\nrun 100ms\ntimeout S2\nrun 100ms\n"


def program(*changes: str) -> str:
    """Return the Figure 2 program with the given (old, new) replacements applied."""
    text = FIGURE_2
    for right, wrong in zip(changes[::2], changes[1::2], strict=True):
        assert right in text
        text = text.replace(right, wrong)
    return text


def scene_of(text: str) -> StageScript:
    return StageScript("mine", text, parse(text, "mine.raft"), {})


def reference_on(source: str, text: str = DIVIDED, seed: int = 1) -> Reference:
    """Run a script with a program, and return its comparison with the reference."""
    reference, players = Reference(), InProcessCluster(source)
    players.witnesses = (reference,)
    try:
        play(players, scene_of(text), seed, STAGES[2])
    except FoundError as found:
        raise AssertionError(found.finding.says) from found
    return reference


# With these seeds, a new leader is elected before it knows that the last entry is committed.
@pytest.mark.parametrize(("scene", "seed"), [("a follower catches up", 1020), ("a minority waits", 1016)])
def test_figure_2_is_enough_for_replication(scene: str, seed: int) -> None:
    assert scene_breaks(InProcessCluster(FIGURE_2), *script(scene), (seed,)) is None


@pytest.mark.slow
def test_timed_out_script_names_the_step_that_stopped_the_cluster() -> None:
    """A leader that steps down never restarts its election timer, so no election starts."""
    players = InProcessCluster(program(STEPS_DOWN, "pass"))
    stage, scene = script("a follower catches up")
    broken = scene_breaks(players, stage, scene, (1001,))
    assert broken is not None
    check = of_scene(players, stage, scene, broken)
    assert check.says == "S1 can hear the others again, and no command was committed within 10 s."
    assert "has no election timer running" in check.figure_2


@pytest.mark.parametrize("does", ["self.set_timer(heartbeat=None)", "self.set_timer(election=self.election_timeout)"])
def test_election_stage_detects_incomplete_step_down(does: str) -> None:
    players = InProcessCluster(program(STEPS_DOWN, does))
    stage = STAGES[1]
    assert any(
        scene_breaks(players, stage, scene, (1001,)) for scene in scenes(stage.name) if "steps down" in scene.name
    )


@pytest.mark.parametrize("name", ["matchIndex", "match", "match_index", "upTo"])
def test_field_names_do_not_cause_false_deviations(name: str) -> None:
    assert reference_on(program("matchIndex", name)).deviations == []


def test_transcript_treats_applied_entries_as_committed() -> None:
    transcript, players = Transcript(Reference()), InProcessCluster(FIGURE_2)
    players.witnesses = (transcript,)
    play(players, scene_of(DIVIDED), 1, STAGES[2])
    assert max(server.node.commit_index for server in judged(read_log(transcript.text)).end.members()) == 2


def test_uncleared_vote_is_explained() -> None:
    reference = reference_on(program("self.vote = None\n", "pass\n"), TWICE)
    assert any("A new term clears votedFor, which was S" in opinion.says for opinion in reference.deviations)


def test_script_for_a_crashed_program_is_parseable() -> None:
    scenario = parse("cluster S1 S2 S3", "mine.raft").scenario
    finding = Finding("program", 1, 0, (1,), "S1: it ended. Its last output on stderr:\nTraceback\n  File x")
    assert finding.property in PROPERTIES
    text = script_of(Case(scenario, (), 1, "program"), Replay(finding, (), 1), "Found.")
    assert "Traceback" not in text
    parse(text, "found.raft")
