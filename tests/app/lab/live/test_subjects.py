"""The stage's texts for harm, disks, snapshots and clocks, for the frames of real runs."""

import re
from itertools import groupby

import pytest

from raft_core.explore.demonstration import list_scripts
from tests.app.telling import broadcast_of, told

THREE = "cluster S1 S2 S3 timing=classroom"
WRITTEN = "\ntimeout S1; run 2s; client c1 put x 1; run 2s; "


def pictures(script, **view):
    [steps] = told([broadcast_of(script)[1]], names={}, **view)
    return steps


@pytest.mark.slow
@pytest.mark.parametrize(
    ("harm", "headline", "answer"),
    [
        ("lost_write", "was stored.", "OK, but lost"),
        ("stale_read", "A client read", ", stale"),
        ("ran_twice", "It ran twice.", "ran twice"),
        ("false_failure", "but it took effect.", "refused, but done"),
    ],
)
def test_every_demonstration_ends_with_its_harm_in_the_picture(harm, headline, answer):
    paths = [path for path in list_scripts().values() if path.parent.name == harm]
    runs = told([broadcast_of(path.read_text(encoding="utf-8"))[1] for path in paths])
    ends = {path.stem: (run[-1]["first"], run[-1]["answers"]) for path, run in zip(paths, runs, strict=True)}
    assert ends
    assert {name: end for name, end in ends.items() if headline not in end[0] or answer not in str(end[1])} == {}


@pytest.mark.slow
def test_labels_about_missing_writes_stay_true_after_a_demonstration_ends():
    paths = [path for path in list_scripts().values() if path.parent.name in ("lost_write", "different_values")]
    later = "\nheal; set network=auto timers=auto; client c8 put z 81; step 40; client c9 put z 91; step 40"
    runs = told([broadcast_of(path.read_text(encoding="utf-8") + later)[1] for path in paths], names={})
    claims = set()
    for path, run in zip(paths, runs, strict=True):
        for step in run:
            if found := re.match(r"The client was told that (\w+ = \w+) was stored. (.*)", step["first"]):
                write, fate = found.groups()
                named = list(step["writes"]) if fate == "It is gone." else re.findall(r"S\d", fate)
                marked = [server for server, tag in step["tags"].items() if f"lacks {write}" in tag]
                is_true = bool(named) and all(write not in step["writes"][server] for server in named + marked)
                claims.add((is_true, path.stem, step["first"]))
    assert len(claims) > 30
    assert [claim for is_true, *claim in claims if not is_true] == []


def test_only_the_server_that_skipped_an_entry_is_marked():
    attack = "isolate S3; client c1 put x 2; settle; heal; client c1 put x 3; settle; heartbeat S1; settle"
    script = f"{THREE} timers=manual variant=skips_consistency_check{WRITTEN}{attack}"
    end = pictures(script, subjects=["client"], lessonStep="a")[-1]
    assert end["tags"] == {"S1": [], "S2": [], "S3": ["lacks x = 2"]}
    assert end["answers"][:2] == ["Write x = 3: OK", "Write x = 2: OK, but lost on S3"]
    assert "was stored" not in pictures(script, awaitsAnswer=True, lessonStep="a")[-1]["first"]


def test_a_write_that_only_one_of_two_leaders_lacks_is_lost_on_that_one():
    attack = (
        "cut S2-S3; timeout S3; timeout S2; settle; client c1 put x 2 to=S3; settle; client c1 put x 3 to=S2; settle"
    )
    script = f"cluster S1 S2 S3 S4 timers=manual noop=off variant=votes_twice,elects_with_half{WRITTEN}{attack}"
    end = pictures(script, subjects=["client"], lessonStep="a")[-1]
    assert "Write x = 2: OK, but lost on S2" in end["answers"]


def test_a_stale_local_read_is_the_headline_until_the_next_move():
    script = f"{THREE}{WRITTEN}isolate S3; client c1 put x 2; run 1s; client c2 get x read=local to=S3; crash S2"
    steps = pictures(script, lessonStep="a")
    assert steps[-1]["first"] == "A client read x = 1 after x = 2 was acknowledged."
    assert steps[-1]["second"].startswith("No Raft property is broken")
    assert pictures(script, movedAt=len(steps), lessonStep="a")[-1]["first"].startswith("S2 crashed")


@pytest.mark.parametrize(
    ("variant", "disk", "memory"),
    [
        ("none", "term 1, voted S1, x = 1", "x = 2"),
        ("forgets_term", "no term, not voted, x = 1", "term 1, voted S1, x = 2"),
    ],
)
def test_a_crash_leaves_what_the_disk_showed(variant, disk, memory):
    script = f"{THREE} variant={variant}{WRITTEN}disk S2 fsync=9s; client c1 put x 2; run 1s; crash S2"
    *_, before, after = pictures(script, pinned=["disk"])
    assert before["tags"]["S2"][:2] == [f"disk: {disk}", f"only in memory: {memory}"]
    assert after["tags"]["S2"][0] == f"disk: {disk}"
    assert "memory" not in str(after["tags"]["S2"])


def test_a_snapshot_keeps_its_data_while_the_values_move_on():
    end = pictures(f"{THREE}{WRITTEN}snapshot S1; client c1 put x 2; run 2s", pinned=["snapshots", "values"])[-1]
    assert end["tags"]["S1"] == ["snapshot up to 2: x = 1", "now: x = 2"]


def test_requests_of_the_same_instant_are_listed_in_the_order_in_which_they_were_made():
    reads = "client c2 get a read=local; client c1 get b read=local; client c2 get c read=local"
    assert [answer.split()[1] for answer in pictures(f"{THREE}{WRITTEN}{reads}")[-1]["answers"]] == list("cbax")


def test_a_loss_that_no_client_has_noticed_names_the_write():
    end = pictures(list_scripts()["counts_old_terms"].read_text(encoding="utf-8"), lessonStep="a")[-1]
    assert end["second"] == "No client has noticed yet."
    assert end["tags"]["S5"][0] == "leads without x = 1"


def test_values_alone_are_drawn_as_state_machines():
    tags = pictures(f"{THREE} timers=manual\nisolate S3{WRITTEN}crash S2", pinned=["values"])[-1]["tags"]
    assert tags == {"S1": ["state machine: x = 1"], "S2": [], "S3": ["state machine: empty"]}


def test_a_reconnected_server_that_catches_up_is_the_headline():
    script = f"{THREE} timers=manual{WRITTEN}isolate S3; client c1 put x 2; settle; heal; heartbeat S1; settle"
    assert pictures(script)[-1]["first"] == "S3 is back and has learned that x = 2 is committed."


def test_a_server_whose_vote_is_needed_is_not_called_a_learner():
    change = "add S4 as=learner; run 2s; crash S4; reconfigure S3 S4; run 1s; crash S1; timeout S2"
    steps = pictures(f"{THREE}{WRITTEN}{change}", pinned=["members"])
    tags = [tag for tag, _ in groupby(step["tags"]["S4"] for step in steps if step["tags"].get("S4"))]
    assert tags[-2:] == [["learner"], ["being added"]]
    assert steps[-1]["tags"]["S1"] == ["being removed"]


def test_a_double_vote_names_both_candidates():
    script = f"{THREE} timers=manual latency=100ms variant=votes_twice\ncut S1-S2; timeout S1; timeout S2; settle"
    assert "voted for S1 and S2" in pictures(script, pinned=["votes"])[-1]["tags"]["S3"]


def test_a_slow_leaders_lease_outlasts_the_promises():
    script = f"{THREE} leader_stickiness=on timers=manual{WRITTEN}clock S1 rate=0.2; heartbeat S1; run 3s; isolate S1"
    tags = pictures(script, pinned=["clocks"])[-1]["tags"]
    assert " left, slow clock" in tags["S1"][0]
    assert tags["S2"] == ["promise over"]
    assert pictures(script.replace("run 3s", "run 1s"), pinned=["clocks"])[-1]["tags"]["S2"][-1] == "will not vote"


def test_the_sandbox_follows_events_but_not_a_candidate_that_tries_again():
    script = f"{THREE}{WRITTEN}isolate S3; run 9s; snapshot S1; run 20s; remove S3; run 2s; crash S3"
    subjects = [subject for subject, _ in groupby(step["subjects"][0] for step in pictures(script))]
    assert subjects == ["votes", "copies", "votes", "snapshots", "members", "disk"]
