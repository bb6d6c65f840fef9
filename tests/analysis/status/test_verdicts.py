"""Clusters in which a simpler rule than the engine's would say something false."""

import pytest

from tests.app.telling import broadcast_of

LED = "cluster S1 S2 S3 S4 S5 seed=1\ntimeout S1; run 100ms\n"


def status_after(script):
    return broadcast_of(LED + script)[1].active.status.latest


@pytest.mark.parametrize(
    "script",
    [
        "remove S1; run 1s",
        "isolate S5; add S6; run 1s",
        "set leader_stickiness=on; cut S1>S5; run 1s",
        "disk S5 hang; cut S1>S5; run 1s",
        "add S6 as=learner; run 200ms; cut S1>S6; run 1s",
        "partition S1 S3 S5 | S2 S4; add S6 as=learner; run 1s",
        "add S6 as=learner; run 200ms; partition S1 S3 S5 | S2 S4; run 1s",
    ],
)
def test_a_server_that_never_stands_or_is_ignored_deposes_nobody(script):
    availability = status_after(script).availability
    assert (availability.verdict, availability.rivals) == ("commits", [])


def test_a_voter_that_hears_no_leader_may_depose_it():
    assert status_after("cut S1>S5").availability.rivals == ["S5"]


def test_a_voter_may_depose_a_leader_through_another_server():
    assert status_after("cut S1-S5; cut S2-S5; cut S3-S5").availability.rivals == ["S5"]


@pytest.mark.parametrize(
    ("script", "obstacle"),
    [
        ("remove S5; run 100ms; crash S2; crash S3; run 1s", "down"),
        ("remove S5; run 100ms; pause S2; disk S3 full; run 1s", "disks"),
        ("isolate S3; disk S2 full; pause S1; run 1s", "links"),
        ("isolate S3; client c1 put x 1; run 50ms; heal; crash S1; crash S5; cut S2-S4; run 1s", "logs"),
    ],
)
def test_a_stuck_cluster_has_an_obstacle_and_no_other_trouble(script, obstacle):
    status = status_after(script)
    assert (status.availability.verdict, status.availability.obstacle, status.trouble) == ("stuck", obstacle, None)


@pytest.mark.parametrize(
    ("script", "kind", "servers"),
    [
        ("reconfigure S1 S2 S3; run 80ms", "will_disrupt", ["S4", "S5"]),
        ("reconfigure S1 S2 S3; run 80ms; disk S4 hang; run 1s", "disrupts", ["S5"]),
        ("remove S5; run 80ms; link S2-S3 loss=50%; run until leaders = 0", "disrupts", ["S5"]),
        ("set pre_vote=on; remove S5; run 1s", "unaware", ["S5"]),
        ("remove S5; run 80ms; partition S1 S2 S3 | S4 S5; pause S4; run 1s", "no_majority", ["S5"]),
        ("cut S1-S5; cut S2-S5; cut S3-S5; pause S4; run 1s", "no_majority", ["S5"]),
        (
            "set timers=manual; crash S1; timeout S2; crash S5; timeout S3; settle; timeout S2",
            "split_vote",
            ["S2", "S3"],
        ),
    ],
)
def test_the_trouble_names_only_the_servers_that_cause_it(script, kind, servers):
    trouble = status_after(script).trouble
    assert (trouble.kind, trouble.servers) == (kind, servers)


def test_a_new_member_is_not_removed_because_an_earlier_leader_does_not_know_it():
    script = "isolate S1; run 1s; add S6; cut S1-S6; run 500ms; timeout S6; run until leaders = 1"
    assert status_after(script).removed == []


@pytest.mark.parametrize(("variant", "needed"), [("commits_alone", 3), ("waits_for_all", 3), ("elects_with_all", 5)])
def test_a_leaders_votes_are_measured_against_the_quorum_that_elected_it(variant, needed):
    assert status_after(f"set variant={variant}").leaders["S1"].votes_needed == [needed]
