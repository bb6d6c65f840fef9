"""The two lines above the cluster, for the frames of real runs."""

from itertools import groupby
from pathlib import Path

import pytest

from tests.app.telling import broadcast_of, told

CASES = Path(__file__).parents[3] / "cases"
FIVE = "cluster S1 S2 S3 S4 S5 seed=1"
LED = f"{FIVE}\ntimeout S1; run 100ms\n"
TYPED = """cluster S1 S2 S3 timers=manual
server S1 term=4 log=1,4,4,4
server S2 term=4 log=1,2,3,3
server S3 term=4 log=1
"""
REQUESTS = LED + "client c1 put x 2; run 100ms; client c1 get x read=index; run 100ms\n"


def lines(script, which="first", **view):
    """Return the successive texts of one line."""
    [texts] = told([broadcast_of(script)[1]], **view)
    return [text for text, _ in groupby(each[which] for each in texts)]


def test_the_first_line_counts_votes_copies_and_confirmations():
    assert lines(REQUESTS + "isolate S1; client c1 put x 3; run 50ms") == [
        "S1 asks for votes in term 1.",
        "S1 has 2 of the 3 votes it needs.",
        "S1 won the election for term 1.",
        "S1 added x = 2 to its log.",
        "As far as S1 knows, 2 of 5 have stored x = 2. It needs 3.",
        "S1 committed x = 2.",
        "S1 has 1 of the 3 confirmations it needs for the read.",
        "S1 has 2 of the 3 confirmations it needs for the read.",
        "The client got its answer from S1.",
        "S1 was cut off from all other servers.",
        "S1 added x = 3 to its log.",
        "As far as S1 knows, 1 of 5 has stored x = 3. It needs 3.",
    ]


def test_a_vote_that_is_kept_for_ever_is_not_dated_to_the_new_term():
    script = "cluster S1 S2 S3 timers=manual variant=keeps_vote_in_new_term\ntimeout S1; settle; timeout S2; settle"
    assert "S3 refused to vote for S2 in term 2. S3's vote still belongs to S1." in lines(script, playing=False)


def test_a_refusal_replaces_the_count_only_where_the_run_has_stopped():
    script = TYPED + "timeout S3; settle"
    assert lines(script) == ["S3 asks for votes in term 5.", "S3 has 1 of the 2 votes it needs."]
    refusal = "S1 refused to vote for S3 in term 5. S3's last entry is from term 1, but S1's is from term 4."
    assert refusal in lines(script, playing=False)
    assert "last entry" not in " ".join(lines(script, playing=False, awaitsAnswer=True))


def test_a_follower_is_not_said_to_refuse_once_it_has_accepted():
    [texts] = told([broadcast_of(TYPED + "timeout S1; settle")[1]])
    repaired = [each["second"] for each in texts if each["first"].startswith("S2 discarded")]
    assert repaired
    assert "S2 refuses" not in " ".join(repaired)


def test_an_earlier_lost_write_does_not_hide_two_leaders():
    script = f"""{FIVE} timers=manual variant=operator_failover
    timeout S5; settle; isolate S4; client c1 put x 1 to=S5; settle; crash S5; heal; timeout S4; settle
    crash S4; timeout S1; timeout S2; settle"""
    alarms = lines(script)
    assert any("was told that x = 1 was stored" in text for text in alarms)
    assert any("both lead term 3" in text for text in alarms)


@pytest.mark.parametrize("view", [{"held": True}, {"awaitsAnswer": True}, {"verbs": ["crash"]}])
@pytest.mark.slow
def test_neither_line_answers_an_open_question(view):
    [texts] = told([broadcast_of(REQUESTS + "remove S2; run 500ms")[1]], **view)
    assert not [each for each in texts if "need" in each["first"] or each["second"]]


def test_a_membership_change_is_proposed_counted_and_committed():
    assert lines(LED + "remove S2; run 50ms; isolate S2; add S6; cut S2-S6; run 50ms")[3:] == [
        "S1 proposes the removal of S2.",
        "As far as S1 knows, 2 of 4 have stored the removal of S2. It needs 3.",
        "S1 committed the removal of S2.",
        "S2 was cut off from all other servers.",
        "S1 proposes the addition of S6.",
        "As far as S1 knows, 2 of 5 have stored the addition of S6. It needs 3.",
        "S1 committed the addition of S6.",
    ]


def test_a_removed_server_is_named_for_as_long_as_it_disrupts():
    cause = "Writes will be interrupted. S2 was removed but doesn't know it."
    assert lines(LED + "remove S2; run 2s", "second")[-2:] == [
        f"{cause} When it times out, it will force an election.",
        f"{cause} Its elections keep deposing the leader.",
    ]


@pytest.mark.slow
def test_the_second_line_names_the_cause_of_what_keeps_happening():
    causes = {
        LED + "isolate S5; run 900ms": "S5 keeps asking for votes but can't get answers from a majority.",
        LED + "set pre_vote=on; cut S1>S5; run 900ms": "because it can't hear from S1.",
        LED + "reconfigure S1 S2 S3; run 100ms": "S4 and S5 were removed but don't know it.",
        f"{FIVE} variant=equal_timeouts\nrun 400ms": "Term 1 had 5 candidates, and none got a majority.",
        f"{FIVE} heartbeat=400ms\nrun 800ms": "timers expire before a heartbeat arrives.",
        f"{FIVE} timers=manual\ntimeout S1; timeout S1": "too few votes arrived in time.",
        TYPED + "timeout S3; settle; timeout S3": "S3 was refused earlier: S3's last entry is from term 1",
        TYPED + "timeout S1; settle": "S2 rejects entries until S1 finds where their logs agree.",
    }
    for cause, texts in zip(causes.values(), told([broadcast_of(script)[1] for script in causes]), strict=True):
        assert any(cause in each["second"] for each in texts), cause
    assert "keep" not in " ".join(lines(LED + "timeout S2; run 100ms; timeout S3; run 100ms", "second"))


def test_only_a_wiped_disk_is_called_empty():
    said = lines(f"{FIVE}\ncrash S3; restart S3; crash S2; wipe S2; restart S2")
    assert [said[1], said[-1]] == ["S3 restarted from its disk.", "S2 restarted with an empty disk."]


def test_the_first_line_says_what_to_do_only_if_nothing_else_can_happen():
    said = lines(TYPED + "timeout S3; settle", role="control", live=True)
    assert [text.endswith("click a server and time it out.") for text in said] == [False, False, True]


def end_of(case, **view):
    """Return all that the lab says at the end of a script in `tests/cases`."""
    [[*_, end]] = told([broadcast_of((CASES / case).read_text())[1]], **view)
    return end


def test_a_stale_read_is_marked_however_many_requests_follow_the_write():
    end = end_of("status/stale-read-after-many-writes.raft")
    assert end["first"] == "A client read x = none after x = 1 was acknowledged."
    assert end["answers"][0] == "Read x locally: none, stale"


def test_a_stale_local_read_stays_in_the_headline_above_the_next_fault():
    script = LED + "isolate S5; client c1 put x 1; run 100ms; client c2 get x to=S5 read=local; run 20ms; crash S4"
    session, broadcast = broadcast_of(script)
    [[*_, before, end]] = told([broadcast], role="control", movedAt=session.main.last_position)
    assert before["first"] == end["first"] == "A client read x = none after x = 1 was acknowledged."
    assert end["second"].startswith("S4 crashed. Writes can commit")
    assert "Read x locally: none, stale" in end["answers"]


def test_a_server_that_committed_its_removal_stays_removed_and_deposes_nobody():
    end = end_of("stalls/removed-leader-never-stands.raft", names={})
    assert "S1" not in end["second"]
    # Only a removed server has this note.
    assert "still running" in end["tags"]["S1"]


def test_the_reason_for_a_refusal_goes_once_the_server_follows_that_candidate():
    script = "cluster S1 S2 S3 timers=manual; server S3 term=1 log=1; server S1 term=1; timeout S1; settle"
    [texts] = told([broadcast_of(script)[1]], names={}, opened=[], layout={"subjects": ["votes"]}, subjects=["votes"])
    labels = [" ".join(each["tags"]["S3"]) for each in texts]
    assert any("refused S1 (S1's log is" in label for label in labels)
    assert "refused S1" in labels[-1]
    assert "log is" not in labels[-1]


def test_the_count_names_a_leaders_newest_write():
    assert "x = 3" in end_of("status/headline-wrong-write.raft")["first"]


def test_a_missing_majority_comes_before_a_removed_server():
    script = """cluster S1 S2 S3
    timeout S1; run 500ms; client c1 put x 1; run 100ms; crash S2; remove S2; run 500ms
    crash S1; restart S2; client c1 put x 2; run 5s"""
    said = lines(script, "second")
    assert said[-1] == "Only 1 of 2 is up, and a majority is 2. No leader can be elected."
    assert "depose" not in " ".join(said)


@pytest.mark.parametrize(
    ("faults", "says"),
    [
        ("partition S1 S2 | S3 S4 | S5", "No server can reach a majority (3 of 5)."),
        ("partition S1 S2 | S3 S4 S5; disk S4 hang", "No server can reach 3 of 5 that can store entries."),
        (
            "partition S1 | S2 S3 | S4 | S5; reconfigure S1 S4 S5",
            "No server can reach a majority (3 of 5 old and 2 of 3 new voters).",
        ),
    ],
)
def test_a_partition_is_described_with_the_majority_that_is_missing(faults, says):
    assert lines(f"{LED}{faults}; run 1s", "second")[-1].startswith(says)


def test_a_read_of_a_write_that_is_pending_is_stale_neither_in_the_headline_nor_on_the_card():
    script = f"""{FIVE} timers=manual
    timeout S1; settle; client c1 put x 1; settle; heartbeat S1; settle; isolate S5
    client c1 put x 2; settle; partition S1 | S2 S3 S4 S5; client c2 put x 1 to=S1; client c3 get x to=S5 read=local"""
    [[*_, end]] = told([broadcast_of(script)[1]])
    assert end["answers"][0] == "Read x locally: 1"
    assert "stale" not in " ".join([end["first"], *end["narration"]])


def test_the_commit_of_a_compare_and_set_says_if_it_changes_nothing():
    said = lines(LED + "client c1 put x 1; run 100ms; client c1 cas x 1 2; run 100ms; client c1 cas x 1 3; run 100ms")
    assert ["nothing changes" in text for text in said if "committed" in text] == [False, False, True]
