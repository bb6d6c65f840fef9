"""Tests that the check for Figure 8 adapts to a program's design, and claims nothing that it did not see."""

from __future__ import annotations

import weakref

import pytest

from app.checking.own_raft.attempt import ScriptAttempt
from app.checking.own_raft.console import Console
from app.checking.own_raft.report import document
from app.checking.own_raft.running import StageReport
from app.checking.own_raft.trial import try_once
from raft_core import ENGINE_VERSION
from raft_core.script import parse, run
from tests.own_raft.designs import HEARTBEAT_PACE, OWN_MESSAGES, PRE_VOTE, STICKY, batches_of
from tests.own_raft.faults import NO_NOOP, PROBES, fault, source
from tests.own_raft.in_process import InProcessCluster
from tests.own_raft.scripts import SEED, check_only_the_wrong_one_fails, failure, script
from tests.own_raft.test_causes import NO_OP, student
from tests.own_raft.test_causes import run as run_check

STAGE, SCENE = script("by counting")
COUNTS_OLD_TERMS = (" and self.term_at(index) == self.term:", ":")
COUNTS_AT_HEARTBEATS = (
    *("+ 1\n            self.advance_commit()\n", "+ 1\n"),
    *(
        "self.set_timer(heartbeat=self.heartbeat)\n",
        "self.set_timer(heartbeat=self.heartbeat); self.advance_commit()\n",
    ),
)
DESIGNS = {
    "no no-op": NO_NOOP,
    "one entry": batches_of(1),
    "8 entries": batches_of(8),
    "64 entries with heartbeats": (*batches_of(64), *HEARTBEAT_PACE),
    "100 entries": batches_of(100),
    "pre-vote": (*batches_of(8), *PRE_VOTE),
    "stickiness": (*batches_of(8), *STICKY),
    "own messages": (*batches_of(8), *OWN_MESSAGES),
    "counts at heartbeats": (*batches_of(8), *COUNTS_AT_HEARTBEATS),
}


def program(*changes):
    return InProcessCluster(source(fault("", STAGE.name, *changes)))


@pytest.mark.parametrize("design", DESIGNS)
@pytest.mark.slow
def test_the_check_tells_the_mistake_from_the_correct_rule(design):
    correct, wrong = program(*DESIGNS[design]), program(*DESIGNS[design], *COUNTS_OLD_TERMS)
    assert check_only_the_wrong_one_fails(correct, wrong, SCENE.name).finding.property == "own_term_commit"


def test_a_leader_that_sends_everything_is_caught_by_its_empty_requests():
    assert (
        try_once(program(*PROBES, *COUNTS_OLD_TERMS), STAGE, SCENE, SEED).broken.finding.property == "own_term_commit"
    )


def test_a_long_backlog_is_printed_briefly_and_saved_whole():
    wrong = program(*batches_of(64), *COUNTS_OLD_TERMS)
    check = failure(wrong, SCENE.name)
    printed = "\n".join(Console((), (), None).failure(STAGE, check))
    assert printed.count("client c1 put y") == 1
    assert "The 2 lines above run 70 times" in printed
    assert "its own term" in check.cause.says
    assert run(parse(check.script, "found"), players=wrong).passed


@pytest.mark.slow
def test_the_report_claims_no_check_if_the_no_op_goes_with_all_old_entries():
    reports: list[StageReport] = run_check(student(*NO_OP), STAGE.name, SCENE.name)
    report = document(["raft"], 1, reports)
    [stage] = report["stages"]
    [skipped] = stage["skipped"]
    assert (stage["checks"], skipped["counts"], report["tests_version"]) == ([], False, ENGINE_VERSION)
    assert f"even {SCENE.repeats[-1]} together with its no-op" in skipped["says"]
    assert "Figure 8 didn't arise" in skipped["says"]


def test_a_finished_attempt_is_freed_without_the_garbage_collector():
    attempt = ScriptAttempt(STAGE, SCENE)
    attempt.play(program(), SEED)
    reference = weakref.ref(attempt)
    del attempt
    assert reference() is None
