"""The diagnosis names removals and explains leaders that keep changing. After its cures, a leader lasts."""

import pytest

from raft_core import parse, run
from raft_core.analysis.stalls.texts import Cures, Stalls
from raft_core.script.stalls import format_diagnosis
from tests.analysis.stalls.clusters import LED, STALLS, THREE
from tests.analysis.stalls.diagnoses import (
    diagnose_end,
    diagnose_script,
    list_advice,
    list_cures,
    list_explanations,
    name_removed,
    read_case,
)
from tests.analysis.stalls.test_safe_cures import follow
from tests.analysis.why.random_runs import play
from tests.phrases import list_keys, list_values

SETTINGS = ["set pre_vote=on", "set leader_stickiness=on"]
OUTSIDER = Stalls.outsider_deposes
RARE = Stalls.rare_heartbeats(time="265ms", timeout="150ms")
DISRUPTIONS = {
    "not yet timed out": ("remove S3; run 60ms", [OUTSIDER("S3")], ["crash S3", *SETTINGS]),
    "removed": ("remove S3; run 5s", [OUTSIDER("S3")], ["crash S3", *SETTINGS]),
    "writes in between": ("set load=20; remove S3; run 3s", [OUTSIDER("S3")], ["crash S3", *SETTINGS]),
    "two removed": (
        "reconfigure S1 S4 S5; run 3s",
        [OUTSIDER("S2"), OUTSIDER("S3")],
        ["crash S2; crash S3", *SETTINGS],
    ),
    "rare heartbeats": ("set heartbeat=250ms; run 4s", [RARE], ["set election_timeout=500ms..1s"]),
}


def list_outsiders(diagnosis):
    return list_values(OUTSIDER, "server", *diagnosis.summary)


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
    assert diagnosis.summary[:2] == [Stalls.no_leader(), Stalls.too_few(working=1, voters=2, needed=2)]
    assert (name_removed(diagnosis), list_values(Stalls.voters, "servers", *diagnosis.summary)) == (removed, [voters])
    assert list_values(Stalls.wiped, "server", *diagnosis.summary) == wiped
    assert [(each.script, each.harm) for each in diagnosis.cures] == [(cure, None)]
    assert_lasts(session, cure, range(100, 110))


def test_a_candidate_does_not_count_the_removed_server_that_it_reaches():
    chance = diagnose_script(read_case("removed-server-returns")).chances[2]
    assert chance.says == Stalls.reaches_no_voter(server="S3", servers="S2")


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, 2, 3])
@pytest.mark.parametrize("name", DISRUPTIONS)
def test_the_lab_and_the_transcript_give_the_same_cause_and_cures_for_changing_leaders(name, seed):
    script, causes, cures = DISRUPTIONS[name]
    outcome = run(parse(f"{THREE} seed={seed}; {LED}; {script}"))
    diagnosis = diagnose_end(outcome.session)
    for lines in (outcome.transcript, list(format_diagnosis(diagnosis))):
        [summary] = list_explanations(lines)
        assert f"? {Stalls.disrupted()}" in summary
        assert any(cause in summary for cause in causes)
        assert list_advice(lines) == cures
    for cure in cures:
        assert_lasts(outcome.session, cure, [100 + seed])


@pytest.mark.slow
def test_check_quorum_alone_is_no_cure_for_a_leader_that_hears_nobody():
    session = play(STALLS["deaf leader"])
    assert_lasts(session, diagnose_end(session).cures[-1].script)
    diagnosis = diagnose_script(f"{STALLS['deaf leader']}; set check_quorum=on; run 2s")
    assert "S1" in list_values(Stalls.cut_off_deposes, "server", *diagnosis.summary)
    assert list_cures(diagnosis)[1:] == SETTINGS


@pytest.mark.parametrize(
    "script",
    ["remove S1; run 2s", "set pre_vote=on; remove S3; run 2s", "remove S3; run 60ms; isolate S3; run 2s"],
)
def test_a_removed_server_that_deposes_nobody_is_not_blamed(script):
    outcome = run(parse(f"{THREE}; {LED}; {script}"))
    assert diagnose_end(outcome.session).summary[0].key == Stalls.commits.key
    assert list_explanations(outcome.transcript) == []


def test_a_leader_that_removed_itself_is_not_blamed_during_a_later_change():
    diagnosis = diagnose_script(read_case("removed-leader-never-stands"))
    assert name_removed(diagnosis) == "S1 and S2"
    assert "S1" not in list_outsiders(diagnosis)


def test_the_loss_of_messages_is_named_if_leaders_do_not_last():
    diagnosis = diagnose_script(f"{THREE}; {LED}; set loss=40%; run 5s")
    assert Stalls.loss("40%") in diagnosis.summary
    assert diagnosis.cures[0].script == "set loss=0%"


def test_one_election_by_a_returning_server_is_no_disruption():
    assert not diagnose_script(f"{THREE}; {LED}; isolate S3; run 2s; heal").is_disrupted


def test_a_transcript_explains_a_stall_that_follows_a_disruption():
    transcript = run(parse(f"{THREE}; {LED}; remove S3; run 2s; crash S1; run 3s")).transcript
    first, second = list_explanations(transcript)
    assert Stalls.disrupted() in first
    assert f"{Stalls.too_few(working=1, voters=2, needed=2)} {Stalls.down('S1')}" in second


@pytest.mark.parametrize(("then", "is_blamed"), [("", False), ("wipe S3", True)])
def test_a_wipe_is_forgotten_once_the_server_has_its_log_again(then, is_blamed):
    diagnosis = diagnose_script(read_case("wiped-long-ago") + then)
    assert (Stalls.wiped("S3") in diagnosis.summary) == is_blamed


def test_the_log_of_a_cut_off_earlier_leader_is_not_taken_for_a_loss_of_writes():
    diagnosis = diagnose_script(read_case("earlier-leader-outlives-the-newer"))
    assert diagnosis.is_disrupted
    keys = list_keys(*diagnosis.caveats, *(cure.says for cure in diagnosis.cures))
    assert {Cures.loses.key, Cures.loses_many.key}.isdisjoint(keys)


def test_a_server_that_cannot_send_is_not_said_to_depose_leaders():
    assert list_outsiders(diagnose_script(read_case("removed-server-with-a-full-disk"))) == ["S5"]
