"""A Raft that probes its followers and works on ticks: its mistakes are found, and no report names a false cause."""

import re
import sys

import pytest

from app.checking.own_raft.console import Console
from app.checking.own_raft.explanations import Explanations
from app.checking.own_raft.results import FailedCheck, PassedCheck
from app.checking.own_raft.running import StageReport
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.trial import try_once
from app.checking.own_raft.wording import Wording
from app.cli import main
from app.cli.test_program import failed_run
from raft_core.programs.account import account_of
from raft_core.script import parse, run
from tests.own_raft.faults import IN_FEATURES, fault
from tests.own_raft.scripts import SEED, failure, script
from tests.own_raft.sweep import LIBRARY, PLAIN
from tests.own_raft.test_sweep import FAULTS

TICKING = PLAIN._replace(features=("probes", "one ticking timer"))
TICK = "        self.left = {name: left - "
COMMITS_ON_TICKS = (
    *("    def advance_commit(self):", "    def advance_commit(self):\n        pass\n\n    def commit_now(self):"),
    *(TICK, f'        if self.role == "leader":\n            self.commit_now()\n{TICK}'),
)
SKIPS_ANY_SNAPSHOT_IN_ITS_LOG = (
    "            agrees = last",
    """            if last["index"] <= self.last_index():
                self.commit = self.answer["commit"] = last["index"]
                self.send(leader, type="InstallSnapshotReply", success=True, match=last["index"])
                return
            agrees = last""",
    *(TICK, f"        self.commit_until(self.commit)\n{TICK}"),
)


def changed(*changes):
    return fault("", "", *changes)


@pytest.mark.slow
@pytest.mark.parametrize("timing", ["one ticking timer", "sends only on ticks"])
@pytest.mark.parametrize(
    ("name", "check"), [("truncates_always", "a repeated request"), ("snapshot_drops_suffix", "entries overtake")]
)
def test_a_late_request_or_snapshot_that_removes_entries_is_found(timing, name, check):
    design, lazy = PLAIN._replace(features=("probes", timing)), changed(*COMMITS_ON_TICKS)
    correct = try_once(design.build(lazy), *script(check), SEED)
    assert (correct.broken, correct.unmet) == (None, "")
    wrong = lazy._replace(changes=lazy.changes + FAULTS[name].changes)
    assert "log differs" in failure(design.build(wrong), check).cause.says


@pytest.mark.slow
def test_a_lost_probe_is_reported_as_silence_and_not_as_a_refusal():
    check = failure(TICKING.build(changed("self.paused = set()  #", "pass  #")), "a leader goes back")
    assert check.says.endswith("still hasn't applied it. S2 has sent S3 nothing since 0.89 s.")


@pytest.mark.slow
def test_elections_before_the_first_leader_are_not_blamed_on_heartbeats():
    in_step = changed("(self.random >> 8) % (span[1] - span[0] + 1)", "(self.term > 11) * int(self.me[1]) * 20_000")
    assert "drew the same election timeouts" in failure(TICKING.build(in_step), "somebody leads").cause.says
    nearly = "election=150_000 + int(self.me[1]) * (20_000 if self.term > 11 else 1),"
    check = failure(PLAIN.build(changed("election=self.election_timeout,", nearly)), "somebody leads")
    assert "Terms with an election after that: 0. Earlier terms with several candidates:" in check.says
    assert "heartbeat" not in check.says


def test_a_snapshot_of_another_term_is_blamed_and_not_the_tick_that_applies():
    check = failure(TICKING.build(changed(*SKIPS_ANY_SNAPSHOT_IN_ITS_LOG)), "replaces other entries")
    assert "received InstallSnapshot" in check.cause.says
    assert "Only a log that has the same index and term may be kept" in check.cause.says


def test_a_commit_on_a_tick_is_compared_with_the_replies_in_the_report_and_by_why():
    counts_sent = "else self.match.get(server, 0) for", "else self.next.get(server, 1) - 1 for"
    program = TICKING.build(changed(*COMMITS_ON_TICKS, *counts_sent))
    check = failure(program, "half of the servers")
    assert "had its tick timer expire. Your program's commitIndex is" in check.cause.says
    outcome = run(parse(check.script, "found"), players=program)
    timeline, branch, position = outcome.session.timeline, outcome.branch, check.step.position
    worlds = [timeline.world(branch, each) for each in (position - 1, position)]
    account = account_of(*worlds, 1, timeline.steps(branch)[: position - 1])
    assert {"what": "commitIndex", "yours": "2", "reference": "1"} in account.document["compared"]


def test_a_solution_of_the_mit_lab_is_not_sent_on_to_membership():
    reports = [StageReport(stage, "passed") for stage in STAGES[:5]]
    *_, last = Console(["--mit-6.5840", "lab"], [], None).total(reports, is_partial=False)
    assert last.startswith("Next: write safety")


def test_the_lab_names_what_has_broken_and_shows_the_rule_and_lines_without_a_cause():
    check = FailedCheck("a", "commit_backing", "Too few copies.", "cluster S1", "A majority.", title="another rule")
    shown = failed_run(check, ["raft.py:7"])
    assert (shown.title, shown.says) == ("commit backing is broken", "Too few copies. A majority.")
    assert (shown.cause, shown.code) == ("", ("raft.py:7",))


@pytest.mark.slow
def test_a_cause_is_printed_once_although_other_scripts_have_survived_it():
    [counts_pre_votes] = [each for each in IN_FEATURES["pre-vote"] if each.name == "pre_votes_count_as_votes"]
    players, stage = LIBRARY.build(counts_pre_votes), STAGES[1]
    explanations, console = Explanations(Wording(), SEED, ""), Console(["raft"], [], None)
    fixed = [scene for scene in scenes(stage.name) if scene.is_fixed]
    tried = [(scene, try_once(players, stage, scene, SEED, compares=True)) for scene in fixed]
    explanations.add_harmless(deviation for _, each in tried if not each.broken for deviation in each.deviations)
    checks = [
        explanations.explain(players, stage, scene, each.broken, shrinks=False) for scene, each in tried if each.broken
    ]
    assert sum(check.cause is not None for check in checks) > 1
    assert sum("Probable cause" in line for check in checks for line in console.failure(stage, check)) == 1


@pytest.mark.parametrize(
    ("states", "is_partial", "total", "next_step"),
    [
        (
            ["passed", "failed", "failed"],
            False,
            "1 of 3 stages",
            "failure of election, and run: .* --only election raft",
        ),
        (["passed", "incomplete"], False, "1 of 2 stages", "let more checks run in election"),
        (["passed"] * 7 + ["not_attempted"], False, "7 of 8 stages", "^Next: liveness was not attempted"),
        (["passed"], True, "1 of 1 stage ", "all checks of this stage: orbital-raft test --only talk raft"),
        (["passed"] * 2, False, "2 of 2 stages", "write replication, and run: .* --stage replication raft"),
        (["passed"] * 8, False, "8 of 8 stages passed. Checks: 8 passed, 0 failed.", ": orbital-raft cluster raft$"),
    ],
)
def test_a_run_ends_with_its_total_and_the_next_step(states, is_partial, total, next_step):
    checks = {"passed": [PassedCheck("a")], "failed": [FailedCheck("a", None, "")]}
    reports = [StageReport(stage, state, checks.get(state, [])) for stage, state in zip(STAGES, states, strict=False)]
    *_, first, last = Console(["raft"], [], None).total(reports, is_partial=is_partial)
    assert first.startswith(f"Total: {total}")
    assert re.search(next_step, last)


@pytest.mark.slow
def test_a_replay_prints_each_input_once_and_folds_idle_ticks(tmp_path, capsys):
    source = PLAIN._replace(features=("probes", "sends only on ticks")).source(changed(*COMMITS_ON_TICKS))
    (tmp_path / "raft.py").write_text(source, encoding="utf-8")
    late = "tests/cases/capstone/snapshot-after-later-entries.raft"
    assert main(["test", "--replay", late, sys.executable, str(tmp_path / "raft.py")]) == 0
    said = capsys.readouterr().out
    assert len(re.findall('was told .*"InstallSnapshot"', said)) == 1
    assert "idle ticks)" in said
    assert 'said     {"timers": {"tick": 25000}}' not in said
