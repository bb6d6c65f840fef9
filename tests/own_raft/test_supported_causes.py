"""Mistakes that are easily blamed on correct code: each report says only what its run supports."""

import pytest

from app.checking.own_raft.stage import STAGES
from app.checking.own_raft.trial import schedules_break
from app.checking.own_raft.verdict import of_schedule
from tests.own_raft.faults import fault
from tests.own_raft.sweep import PLAIN
from tests.own_raft.test_situations import failure

pytestmark = pytest.mark.slow
REFUSES_WITHOUT_A_HINT = "match=self.before_term(before))", "match=self.before_term(before) or before)"


def program(*changes):
    return PLAIN.build(fault("", "", *changes))


def test_a_leader_that_cannot_go_back_to_an_empty_log_fails_replication_with_the_refusals():
    check = failure(program(*REFUSES_WITHOUT_A_HINT), "with an empty log catches up")
    assert check.says.endswith("S3 has refused the last 10 requests of S2, all with prevLogIndex 2.")


def test_a_stalled_schedule_cites_no_rule_of_elections_and_no_unrelated_step():
    wrong, stage = program(*REFUSES_WITHOUT_A_HINT), STAGES[-1]
    check = of_schedule(wrong, "", 1, schedules_break(wrong, stage, 1, range(50)), shrinks=False, stage=stage)
    assert "has refused the last" in check.says
    assert (check.property, check.figure_2, check.step) == ("liveness", "", None)


def test_slow_heartbeats_are_reported_with_the_silence_before_the_election():
    check = failure(program("heartbeat=self.heartbeat", "heartbeat=self.election_timeout"), "keeps its office")
    assert "started an election. The heartbeat interval is 50 ms." in check.says


def test_a_vote_that_was_saved_but_not_loaded_is_not_said_to_be_missing_from_the_disk():
    check = failure(program('disk.get("vote")', "None"), "a vote is kept")
    assert check.says.endswith("but it no longer has that vote.")
    assert "did not load it" in check.cause.says


def test_a_snapshot_that_a_restart_has_lost_is_not_blamed_on_a_later_handler():
    check = failure(program("self.save(snapshot=snapshot, log=log)", "self.save(log=log)"), "shortened log is on disk")
    assert "was asked to take a snapshot" in check.cause.says
    assert check.figure_2 == check.cause.says


def test_a_commit_by_the_old_voters_names_the_latest_configuration_and_the_replies():
    counts_old = "servers = self.servers()\n        held", "servers = self.configuration(self.commit)[1]\n        held"
    check = failure(program(*counts_old), "a leader that leaves does not count")
    assert "uses the latest configuration in its log, committed or not" in check.cause.says
    assert "matchIndex is 3 for S2, 2 for S3." in check.cause.says
