"""The diagnosis names removals and explains leaders that keep changing. After its cures, a leader lasts."""

import pytest

from raft_core import parse, run
from raft_core.script.stalls import format_diagnosis
from tests.diagnosis.clusters import LED, STALLS, THREE
from tests.diagnosis.test_safe_cures import CASES, diagnose_end, follow, play

SETTINGS = ["set pre_vote=on", "set leader_stickiness=on"]
OUTSIDER = "wasn't in the leader's configuration"
DISRUPTIONS = {
    "not yet timed out": ("remove S3; run 60ms", f"S3 {OUTSIDER}", ["crash S3", *SETTINGS]),
    "removed": ("remove S3; run 5s", f"S3 {OUTSIDER}", ["crash S3", *SETTINGS]),
    "writes in between": ("set load=20; remove S3; run 3s", f"S3 {OUTSIDER}", ["crash S3", *SETTINGS]),
    "two removed": ("reconfigure S1 S4 S5; run 3s", OUTSIDER, ["crash S2; crash S3", *SETTINGS]),
    "rare heartbeats": ("set heartbeat=250ms; run 4s", "265ms apart", ["set election_timeout=500ms..1s"]),
}


def read_case(name):
    return (CASES / f"{name}.raft").read_text(encoding="utf-8")


def assert_lasts(session, script, seeds=range(100, 103)):
    for seed in seeds:
        commits, is_safe, elected = follow(session, script, 17, seed)
        assert (commits, is_safe) == (True, True), (script, seed)
        assert sum(elected) <= 2, (script, seed)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "removed", "voters", "wiped", "cure"),
    [
        ("removed-server-returns", "S2", "S1 and S3", [], "crash S2; restart S1"),
        ("removed-server-and-wiped-leader", "S2", "S1 and S3", ["S1"], "crash S2; restart S1"),
        ("last-of-three", "S1", "S2 and S3", ["S2"], "restart S2"),
    ],
)
def test_a_stall_after_a_removal_names_the_voters_and_has_a_safe_cure(name, removed, voters, wiped, cure):
    session = play(read_case(name))
    diagnosis = diagnose_end(session)
    summary = " ".join(diagnosis.summary)
    assert summary.startswith("There is no leader. Too few voters are working: 1 of 2, with 2 needed.")
    assert f"{removed} was removed from the cluster. Only votes from {voters} count." in summary
    assert [says[:2] for says in diagnosis.summary if "lost its disk" in says] == wiped
    assert [(each.script, each.harm) for each in diagnosis.cures] == [(cure, None)]
    assert_lasts(session, cure, range(100, 110))


def test_a_candidate_does_not_count_the_removed_server_that_it_reaches():
    chance = diagnose_end(play(read_case("removed-server-returns"))).chances[2]
    assert chance.says == "S3 can't reach any other voter: its configuration doesn't give S2 a vote."


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2, 3])
@pytest.mark.parametrize("name", DISRUPTIONS)
def test_the_lab_and_the_transcript_give_the_same_cause_and_cures_for_changing_leaders(name, seed):
    script, cause, cures = DISRUPTIONS[name]
    outcome = run(parse(f"{THREE} seed={seed}; {LED}; {script}"))
    diagnosis = diagnose_end(outcome.session)
    for lines in (outcome.transcript, list(format_diagnosis(diagnosis))):
        [summary] = [line for line in lines if "Why is there no progress?" in line]
        assert "? Leaders don't last." in summary
        assert cause in summary
        assert [line.rpartition(" [")[2][:-1] for line in lines if " Then " in line] == cures
    for cure in cures:
        assert_lasts(outcome.session, cure, [100 + seed])


@pytest.mark.slow
def test_check_quorum_alone_is_no_cure_for_a_leader_that_hears_nobody():
    session = play(STALLS["deaf leader"])
    assert_lasts(session, diagnose_end(session).cures[-1].script)
    diagnosis = diagnose_end(play(f"{STALLS['deaf leader']}; set check_quorum=on; run 2s"))
    assert "S1 couldn't hear from" in " ".join(diagnosis.summary)
    assert [cure.script for cure in diagnosis.cures][1:] == SETTINGS


@pytest.mark.parametrize(
    "script",
    ["remove S1; run 2s", "set pre_vote=on; remove S3; run 2s", "remove S3; run 60ms; isolate S3; run 2s"],
)
def test_a_removed_server_that_deposes_nobody_is_not_blamed(script):
    outcome = run(parse(f"{THREE}; {LED}; {script}"))
    assert diagnose_end(outcome.session).summary[0].startswith("Writes can commit.")
    assert "no progress" not in "".join(outcome.transcript)


def test_a_leader_that_removed_itself_is_not_blamed_during_a_later_change():
    summary = " ".join(diagnose_end(play(read_case("removed-leader-never-stands"))).summary)
    assert "S1 and S2 were removed" in summary
    assert f"S1 {OUTSIDER}" not in summary


def test_the_loss_of_messages_is_named_if_leaders_do_not_last():
    diagnosis = diagnose_end(play(f"{THREE}; {LED}; set loss=40%; run 5s"))
    assert "The network loses 40% of all messages." in diagnosis.summary
    assert diagnosis.cures[0].script == "set loss=0%"


def test_one_election_by_a_returning_server_is_no_disruption():
    assert not diagnose_end(play(f"{THREE}; {LED}; isolate S3; run 2s; heal")).is_disrupted


def test_a_transcript_explains_a_stall_that_follows_a_disruption():
    transcript = run(parse(f"{THREE}; {LED}; remove S3; run 2s; crash S1; run 3s")).transcript
    first, second = (line for line in transcript if "no progress" in line)
    assert "Leaders don't last." in first
    assert "1 of 2, with 2 needed. S1 is down." in second


@pytest.mark.parametrize(("then", "is_blamed"), [("", False), ("wipe S3", True)])
def test_a_wipe_is_forgotten_once_the_server_has_its_log_again(then, is_blamed):
    diagnosis = diagnose_end(play(read_case("wiped-long-ago") + then))
    assert ("S3 lost its disk" in " ".join(diagnosis.summary)) == is_blamed


def test_the_log_of_a_cut_off_earlier_leader_is_not_taken_for_a_loss_of_writes():
    diagnosis = diagnose_end(play(read_case("earlier-leader-outlives-the-newer")))
    assert diagnosis.is_disrupted
    assert "loses" not in " ".join([*diagnosis.caveats, *(cure.says for cure in diagnosis.cures)])


def test_a_server_that_cannot_send_is_not_said_to_depose_leaders():
    summary = " ".join(diagnose_end(play(read_case("removed-server-with-a-full-disk"))).summary)
    assert f"S5 {OUTSIDER}" in summary
    assert f"S3 {OUTSIDER}" not in summary
