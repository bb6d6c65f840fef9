"""Tests that `orbital-raft test` reports a failure early and once, and says what a pass is worth."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest

from app.checking.own_raft.earlier_failures import EarlierFailures
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.profile import Profile
from app.checking.own_raft.running import STOPPED, RunPlan, StageRunner
from app.checking.own_raft.selection import SelectionError, select
from app.checking.own_raft.stage import SCHEDULES, STAGES, scenes
from app.checking.own_raft.trial import Program
from app.cli import main
from raft_core.observe.read import read_log
from tests.own_raft.designs import DESIGNS, DISPATCH, hides
from tests.own_raft.faults import FAULTS, SUBTLE, fault, source

HANGS = """import sys, time
for number, line in enumerate(sys.stdin):
    if number == 20:
        time.sleep(60)
    print('{"timers":{"election":[100000,300000]}}', flush=True)
"""


class FirstFailureError(Exception):
    """Ends a run at its first failure."""


def program(folder: Path, text: str) -> tuple[str, ...]:
    (folder / "raft.py").write_text(text, encoding="utf-8")
    return sys.executable, "-S", str(folder / "raft.py")


def named(name: str) -> str:
    return source(next(each for each in (*FAULTS, *SUBTLE, *DESIGNS) if each.name == name))


def combined(*names: str, also: tuple[str, ...] = ()) -> str:
    changes = [text for each in (*FAULTS, *SUBTLE) if each.name in names for change in each.changes for text in change]
    return source(fault("combined", "", *changes, *also))


def until_first_failure(plan: RunPlan, earlier: EarlierFailures) -> tuple[list[str], str]:
    """Return the progress messages up to the first failure, and that check's name."""
    begun: list[str] = []

    def fails(_stage, check) -> None:
        raise FirstFailureError(check.name)

    with pytest.raises(FirstFailureError) as raised:
        list(StageRunner(plan, lambda stage, says: begun.append(f"{stage.name}: {says}"), fails, earlier).stages())
    return begun[1:], str(raised.value)


@pytest.mark.slow
def test_each_script_runs_once_before_any_schedule_and_earlier_failures_before_that(tmp_path: Path) -> None:
    plan = RunPlan(Program(program(tmp_path, named("keeps_match_index")), Timeouts()))
    check = "a new leader forgets old acknowledgements"
    first = until_first_failure(plan, EarlierFailures(tmp_path / "failures.json"))
    assert first == (["election: each script once", "replication: each script once"], check)
    again = until_first_failure(plan, EarlierFailures(tmp_path / "failures.json"))
    assert again == ([f"replication: {check}, which failed last time"], check)


def test_damaged_cache_is_ignored(tmp_path: Path) -> None:
    (tmp_path / "failures.json").write_text("[[1]", encoding="utf-8")
    assert EarlierFailures(tmp_path / "failures.json").get("election", "somebody leads") is None


@pytest.mark.slow
def test_one_cause_is_printed_once_and_its_log_points_to_the_mistake(tmp_path: Path, capsys) -> None:
    command, report = program(tmp_path, named("candidate_saves_nothing")), tmp_path / "report.json"
    options = ["--only", "persistence", "--workers", "1", "--json", str(report), "--out", str(tmp_path)]
    assert main(["test", *options, *command]) == 1
    said = capsys.readouterr().out
    assert said.count("The schedule:") == 1
    assert "Probably from a cause shown above: " in said
    [stage] = json.loads(report.read_text(encoding="utf-8"))["stages"]
    assert sum(check["state"] == "failed" for check in stage["checks"]) > 3
    log = read_log((tmp_path / "persistence-a-vote-is-kept.jsonl").read_text(encoding="utf-8"))
    assert [line.role for line in log.lines if line.line == log.mistake] == ["candidate"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "says"),
    [
        (HANGS, "instead of answering. Does it sleep"),
        ("import sys\nfor _ in sys.stdin:\n    print('debug', flush=True)", "its answer is not JSON"),
        ('import sys\nfor _ in sys.stdin:\n    print(\'{"error":"no disk"}\', flush=True)', "itself: no disk"),
    ],
    ids=["hangs", "prints", "error at the start"],
)
def test_the_run_stops_when_the_program_cannot_answer(tmp_path: Path, text: str, says: str) -> None:
    failures = []
    plan = RunPlan(Program(program(tmp_path, text), Timeouts(waiting_s=0.5)), stops=True)
    reports = list(StageRunner(plan, None, lambda _, check: failures.append(check)).stages())
    assert len(failures) == 1
    assert says in failures[0].says
    assert {(report.state, report.says) for report in reports[2:]} == {("not_attempted", STOPPED)}


@pytest.mark.slow
def test_a_pass_says_what_it_covered_and_what_it_did_not_check(tmp_path: Path, capsys) -> None:
    assert main(["test", "--check", "installed snapshot is saved", *program(tmp_path, named("reports_no_log"))]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert lines[0].split()[:2] == ["snapshots", "passed"]
    covered = "1 election won, 2 commits, 1 crash, 1 snapshot taken, 1 snapshot installed, 17 messages per commit."
    assert lines[1].endswith(covered)
    assert lines[2].startswith('    Not checked, or only in part, because the program does not report its "log": ')


@pytest.mark.slow
def test_a_pass_lists_harmless_differences_from_figure_2(tmp_path: Path, capsys) -> None:
    assert main(["test", "--check", "votes once", *program(tmp_path, named("vote_restarts_no_timer"))]) == 0
    assert "Differs from Figure 2, without breaking anything here: 0.401 s: S3 " in capsys.readouterr().out


@pytest.mark.slow
def test_script_that_cannot_see_its_mistake_is_skipped(tmp_path: Path, capsys) -> None:
    command, report = program(tmp_path, combined("snapshot_keeps_conflict", also=hides("log"))), tmp_path / "out.json"
    assert main(["test", "--check", "replaces other entries", "--json", str(report), *command]) == 0
    assert capsys.readouterr().out.splitlines()[1] == '    Because the program does not report its "log".'
    [stage] = json.loads(report.read_bytes())["stages"]
    assert (stage["state"], stage["checks"], stage["skipped"][0]["counts"]) == ("not_attempted", [], False)


@pytest.mark.parametrize(("lack", "name"), [("log", "snapshot"), ("vote replies", "durability")])
def test_property_that_is_checked_only_in_part_is_named(lack: str, name: str) -> None:
    assert name in Profile(frozenset({lack})).unchecked(STAGES[-1])


@pytest.mark.slow
def test_harmless_difference_is_no_common_cause(tmp_path: Path, capsys) -> None:
    leads_later = (
        "            self.count_votes()\n\n    def count_votes",
        "            self.set_timer(count=1_000)\n\n    def count_votes",
        DISPATCH,
        (
            '    if told.get("timer") == "count":\n'
            '        if server.role == "candidate":\n'
            "            server.count_votes()\n"
            '    elif "timer" in told:\n'
        ),
    )
    command = program(tmp_path, combined("forgets_vote", "saves_only_longer_logs", also=leads_later))
    assert main(["test", "--only", "persistence", "--workers", "1", *command]) == 1
    said = capsys.readouterr().out
    assert "role is candidate" not in said
    assert "saves votedFor before it replies, and loads it" in said
    assert "even if it doesn't grow" in said


def test_a_check_is_selected_by_a_part_of_its_name_or_title() -> None:
    assert (
        select(None, None, "stays-leader")
        == select(None, None, "keeps its office")
        == (STAGES[1:2], "a leader keeps its office")
    )
    assert select("replication", None, "schedules") == (STAGES[1:3], "schedules of faults")
    with pytest.raises(SelectionError, match="fits several checks:\n  an-old-vote-does-not-count\n"):
        select(None, "election", "vote")
    with pytest.raises(SelectionError, match="'glory' is not a check; the checks are:\n  a-command-is-committed"):
        select(None, "safety", "glory")


def test_every_script_counts_for_a_goal_of_its_stage() -> None:
    for stage in STAGES:
        goals = {scene.name for scene in scenes(stage.name) if scene.goal == scene.name}
        assert {scene.goal for scene in scenes(stage.name)} - {SCHEDULES} == goals
