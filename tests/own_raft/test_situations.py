"""Tests that a check passes only if its situation arose, and that it gets there in the designs of real libraries."""

from __future__ import annotations

import pytest

from app.checking.own_raft.attempt import ScriptAttempt
from app.checking.own_raft.detours import Way
from app.checking.own_raft.in_process import COMMAND, SourceProgram
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.profile import REASONS, Profile
from app.checking.own_raft.report import document
from app.checking.own_raft.running import RunPlan, StageRunner
from app.checking.own_raft.stage import STAGES
from app.checking.own_raft.trial import schedules_break, try_once
from app.checking.own_raft.verdict import of_schedule
from raft_core.script import parse, run
from tests.own_raft.designs import OWN_MESSAGES, hides
from tests.own_raft.faults import fault, on_starter
from tests.own_raft.features import USUAL, WITHOUT_TIMERS
from tests.own_raft.scripts import SCRIPTS, SEED, check_only_the_wrong_one_fails, failure, script
from tests.own_raft.sweep import LIBRARY, PLAIN, judge_correct, try_until_tested
from tests.own_raft.test_causes import run as run_check
from tests.own_raft.test_sweep import FAULTS

OWN_FORMAT = fault("", "", *OWN_MESSAGES)


def in_own_format(name):
    return FAULTS[name]._replace(changes=FAULTS[name].changes + OWN_FORMAT.changes)


def test_every_script_names_its_event():
    assert [scene.name for _, scene in SCRIPTS if not scene.events] == []


@pytest.mark.slow
@pytest.mark.parametrize("features", [USUAL, WITHOUT_TIMERS], ids=["usual", "without_timers"])
def test_every_script_tests_a_program_with_all_features(features):
    assert judge_correct(LIBRARY._replace(features=features)) == ([], [])


@pytest.mark.slow
def test_every_script_tests_a_program_with_its_own_message_format():
    program = LIBRARY.build(OWN_FORMAT)
    tried = {scene.name: try_until_tested(program, stage, scene) for stage, scene in SCRIPTS}
    assert [name for name, each in tried.items() if each.broken or each.unmet] == []


def test_a_check_whose_snapshot_never_arrives_has_not_passed():
    stage, scene = script("undoes nothing")
    silent = fault("", "", 'self.send(peer, type="InstallSnapshot", last=self.snapshot)', "pass")
    reports = run_check(on_starter(PLAIN.source(silent)), stage.name, scene.name)
    [reported] = document(["raft"], 1, reports)["stages"]
    reason = "it never happened that S3 has no snapshot, and receives one that is older than its commitIndex"
    reason += f". Probably {REASONS['sends snapshots']}"
    assert (reported["checks"], [each["says"] for each in reported["skipped"]]) == ([], [reason])


@pytest.mark.parametrize(
    ("name", "words"),
    [
        ("counts_old_votes", "old vote does not count"),
        ("counts_votes_twice", "vote counts once"),
        ("forgets_vote", "vote is kept"),
        ("compares_snapshot_with_snapshot", "undoes nothing"),
        ("old_leader_installs_snapshot", "installs nothing"),
    ],
)
def test_an_own_message_format_avoids_no_check(name, words):
    check_only_the_wrong_one_fails(LIBRARY.build(OWN_FORMAT), LIBRARY.build(in_own_format(name)), words)


def test_an_event_that_the_program_hides_is_not_said_to_be_absent():
    stage, scene = script("undoes nothing")
    sent, _, received, _ = OWN_MESSAGES
    encodes = sent, '"message": json.dumps({"term": self.term, **message})', received, f"json.loads({received})"
    tried = try_once(PLAIN.build(fault("", "", *encodes)), stage, scene, SEED)
    assert tried.unmet.startswith("some messages lack the names of Figure 2")
    assert '"log"' in Profile(frozenset({"log"})).why_not(scene.event_needs)


@pytest.mark.slow
@pytest.mark.parametrize(("name", "counts"), [(None, True), ("votes_twice", False)])
def test_a_check_that_is_not_tested_earns_its_point_only_if_the_schedules_pass(name, counts):
    """This program lets seconds pass at its first timeout, so the only script of the stage cannot elect its leader."""
    handler = "    def on_election_timer(self):\n"
    hesitates = """        if not hasattr(self, "waited"):
            self.waited = True
            return self.set_timer(election=5 * self.election_timeout[1])
"""
    text = on_starter(PLAIN.source(FAULTS.get(name))).replace(handler, handler + hesitates)
    plan = RunPlan(SourceProgram(COMMAND, Timeouts(), text), STAGES[-1:], seeds=1, schedules=3 if counts else 30)
    [stage] = document(["raft"], 1, list(StageRunner(plan).stages()))["stages"]
    assert [each["state"] for each in stage["checks"]] == ["passed" if counts else "failed"]
    assert [each["counts"] for each in stage["skipped"]] == [counts]


def test_a_lost_election_names_who_refused_and_a_detour_wins_it():
    program = LIBRARY._replace(features=WITHOUT_TIMERS).build()
    attempt = ScriptAttempt(*script("conflicting entries"), Way.AS_WRITTEN)
    assert "but S3 refused its pre-vote" in attempt.why_untested(attempt.play(program, SEED).failure)
    assert try_once(program, *script("conflicting entries"), SEED).unmet == ""


@pytest.mark.parametrize(
    ("name", "words"), [("compares_last_term_only", "same term loses"), ("snapshot_has_current_term", "its last entry")]
)
def test_a_failure_on_a_detour_is_reported_as_an_ordinary_script(name, words):
    program = LIBRARY.build(FAULTS[name])
    check = failure(program, words)
    outcome = run(parse(check.script, "found"), players=program)
    assert "PreVote" in check.script
    assert check.says in [finding.says for finding in outcome.session.checks(outcome.branch).findings]


@pytest.mark.parametrize("name", ["installs_old_snapshot", "old_leader_installs_snapshot", "heartbeat_truncates"])
@pytest.mark.slow
def test_old_messages_find_a_fault_in_any_format_and_the_report_keeps_one(name):
    hidden = in_own_format(name)
    check = failure(LIBRARY.build(hidden), "old messages")
    assert check.script.count("\ndelay ") == 1
    outcome = run(parse(check.script, "found"), players=LIBRARY.build(hidden))
    assert outcome.failure or outcome.session.checks(outcome.branch).findings


@pytest.mark.slow
def test_the_report_keeps_both_old_votes_that_elect_a_restarted_leader():
    assert failure(PLAIN.build(FAULTS["any_vote_elects_again"]), "old messages").script.count("\ndelay ") == 2


def test_old_messages_also_test_a_program_without_a_disk_snapshots_or_changes():
    stage, scene = script("old messages")
    profile = Profile(frozenset({"snapshot", "change", "crashes"}))
    tried = try_once(PLAIN.build(fault("", "", *hides("write", "wants"))), profile.fit(stage), scene, SEED)
    assert (profile.skips_scene(scene), tried.broken, tried.unmet) == ("", None, "")


def test_a_configuration_that_stays_in_use_is_blamed_on_the_step_that_removed_it():
    check = failure(LIBRARY.build(FAULTS["config_not_rolled_back"]), "overwritten change")
    assert "S1 received AppendEntries of term 2 from S2" in check.cause.says
    assert "removed the configuration S1, S2, S3 at index 3" in check.cause.says
    other = failure(LIBRARY.build(FAULTS["snapshot_has_latest_configuration"]), "no later configuration")
    assert "removed the configuration" not in other.figure_2
    assert "saved the servers S1, S2, S3 with it" in other.cause.says


@pytest.mark.parametrize(
    ("name", "words", "rule"),
    [
        ("pre_votes_count_as_votes", "vote counts once", "A pre-vote isn't a vote"),
        ("ignores_term_of_refused_pre_vote", "from an old term", "adopts a newer term"),
    ],
)
def test_a_mishandled_reply_to_a_pre_vote_is_blamed(name, words, rule):
    check = failure(LIBRARY.build(FAULTS[name]), words)
    assert "received PreVoteReply" in check.cause.says
    assert rule in check.cause.says
    assert "nobody stands" not in check.waits


def test_a_refused_pre_vote_that_restarts_the_timer_is_blamed():
    check = failure(LIBRARY.build(FAULTS["timer_reset_on_any_pre_vote"]), "holds nobody up")
    assert "received PreVote" in check.cause.says
    assert "Your program restarted the election timer" in check.cause.says
    assert check.step.what == "election timer"


@pytest.mark.slow
def test_the_script_of_a_shrunk_schedule_fails_at_the_position_that_the_lab_shows():
    program = PLAIN.build(FAULTS["votes_twice"])
    check = of_schedule(program, "", 1, schedules_break(program, STAGES[1], 1, range(50)), stage=STAGES[1])
    outcome = run(parse(check.script, "found"), players=program)
    found = [(finding.position, finding.says) for finding in outcome.session.checks(outcome.branch).findings]
    assert (check.position, check.says) in found
