"""Tests for `orbital-raft new` and `orbital-raft test`, from a beginner's point of view."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest

from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.running import RunPlan, StageRunner
from app.checking.own_raft.stage import STAGES
from app.checking.own_raft.trial import Program
from app.cli import main
from app.lab.offline.imported_log import render_log
from raft_core.observe.observed import Observed
from raft_core.observe.read import read_log

WHOLE = Path(__file__).parent / "programs" / "raft.py"


@pytest.mark.slow
def test_empty_project_fails_with_advice_on_the_first_step(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["new", "python", str(tmp_path / "mine")]) == 0
    command = [sys.executable, str(tmp_path / "mine" / "my_raft.py")]
    report, out = tmp_path / "report.json", tmp_path / "found"
    options = ["--stage", "election", "--schedules", "2", "--workers", "1", "--json", str(report), "--out", str(out)]
    assert main(["test", *options, *command]) == 1
    said = capsys.readouterr().out
    assert "In __init__, call self.set_timer(election=self.election_timeout)" in said
    assert "When its election timer expires, a server has to start an election" in said
    found = json.loads(report.read_text(encoding="utf-8"))
    assert {name: found[name] for name in ("format", "version", "program", "seed")} == {
        "format": "orbital-raft-test",
        "version": 1,
        "program": command,
        "seed": 1,
    }
    talk, election = found["stages"]
    states = {check["name"]: check["state"] for check in talk["checks"]}
    assert states == {
        "answers every line": "passed",
        "says the same again": "passed",
        "prints nothing else": "passed",
        "sets its election timer": "failed",
    }
    nobody = next(check for check in election["checks"] if check["name"] == "somebody leads")
    assert (nobody["state"], nobody["property"]) == ("failed", "liveness")
    script = out / "election-somebody-leads.raft"
    assert script.read_text(encoding="utf-8") == nobody["script"]
    assert main(["test", "--replay", str(script), "--out", str(tmp_path / "again"), *command]) == 1
    assert (tmp_path / "again" / "election-somebody-leads.jsonl").read_text(encoding="utf-8").startswith('{"cluster":')
    assert 'S1 was told {"now":0,"start":' in capsys.readouterr().out
    # In the lab, the Why panel compares the program's answer at each step with Figure 2.
    log = read_log(script.with_suffix(".jsonl").read_text(encoding="utf-8"))
    assert log.failed.startswith(nobody["says"])
    rows = render_log(Observed(log), "").reasons.rows
    timers = [row["played"] for row in rows if "played" in row and '"timer":"election"' in row["played"]["told"]]
    assert all(played["said"].startswith("{") for played in timers)


def test_replay_of_a_fixed_bug_succeeds(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    script = tmp_path / "two-votes.raft"
    script.write_text("cluster S1 S2 S3 seed=1\nrun 500ms\nexpect violated.one_vote_per_term\n", encoding="utf-8")
    assert main(["test", "--replay", str(script), sys.executable, str(WHOLE)]) == 0
    assert capsys.readouterr().out.splitlines()[-1] == "The mistake is gone: nothing breaks anymore."


@pytest.mark.slow
def test_complete_raft_passes_every_stage() -> None:
    program = Program((sys.executable, str(WHOLE)), Timeouts())
    reports = list(StageRunner(RunPlan(program, schedules=4, seeds=1)).stages())
    assert [check for report in reports for check in report.checks if check.state != "passed"] == []
    assert [(report.stage, report.state) for report in reports] == [(stage, "passed") for stage in STAGES]


@pytest.mark.parametrize(
    ("arguments", "says"),
    [
        (["test", "no-such-program"], "orbital-raft: cannot start no-such-program: No such file or directory"),
        (["test", "tests"], "orbital-raft: cannot start tests: it is a folder. Its README says how to build and start"),
        (
            ["test", "--stage", "glory", "true"],
            "orbital-raft: --stage: 'glory' is no stage; stages are talk, election, ",
        ),
        (["new", "cobol", "mine"], "orbital-raft: there is no project in 'cobol'; there is one in "),
        (["new", "python", "."], "orbital-raft: . already exists and isn't empty; name a new folder"),
    ],
)
def test_bad_input_exits_with_status_2(arguments: list[str], says: str, capsys: pytest.CaptureFixture[str]) -> None:
    assert main(arguments) == 2
    assert says in capsys.readouterr().err
