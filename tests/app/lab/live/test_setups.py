"""Set up's changes to a script, and its verdict on the settings, compared with what the cluster then does."""

import pytest

from app.lab.routes.setups import judge_scenario
from raft_core import parse
from raft_core.event import BecameLeader
from raft_core.script.run import run_silently
from tests.analysis.why.random_runs import play

THREE = "cluster S1 S2 S3 seed=3"


@pytest.mark.parametrize(
    ("script", "says", "leaders"),
    [
        (THREE, "fair", range(1, 2)),
        (f"{THREE} latency=1ms..5ms fsync=0ms", "steady", range(1, 2)),
        (f"{THREE} election_timeout=200ms", "equal", range(1)),
        (f"{THREE} election_timeout=200ms latency=0ms fsync=0ms", "steady", range(1, 2)),
        (f"{THREE} election_timeout=200ms pre_vote=on", "close", range(2)),
        (f"{THREE} election_timeout=200ms; server S2 election_timeout=150ms", "fixed", range(1, 2)),
        (f"{THREE} heartbeat=400ms", "deaf", range(3, 99)),
        (f"{THREE} loss=50%", "lossy", range(2, 99)),
        (f"{THREE} latency=50ms..90ms", "slow", range(99)),
        (f"{THREE} timers=manual", "manual", range(1)),
        ("cluster S1 election_timeout=200ms", "alone", range(1, 2)),
    ],
)
def test_the_verdict_fits_the_run(script, says, leaders):
    assert judge_scenario(parse(script).scenario).says.key == f"stabilities.{says}"
    session = play(f"{script}; run 4s")
    events = [event for step in session.timeline.steps(session.main) for event in step.events]
    assert sum(isinstance(event, BecameLeader) for event in events) in leaders


def edit(client, script, changes=None):
    return client.post("/api/setups", json={"script": script, "changes": changes or {}}).json()


def test_a_bad_field_is_named_in_the_forms_terms(client):
    answer = edit(client, THREE, {"S1": "1s..2s", "S2": "0ms", "S1-S3": "soon", "heartbeat": "0ms", "servers": "10"})
    assert answer["script"] == f"{THREE}\nserver S1 election_timeout=1s..2s\n"
    assert list(answer["problems"]) == ["S2", "S1-S3", "heartbeat", "servers"]
    assert answer["problems"]["S1-S3"].startswith("The delay between S1 and S3 must be a time")
    assert edit(client, THREE)["form"]["stability"]["verdict"] == "fair"


def test_an_invalid_script_is_returned_unchanged_with_its_mistake(client):
    answer = edit(client, "cluster S1\nfly", {"seed": "2"})
    assert answer["script"] == "cluster S1\nfly"
    assert answer["mistake"].startswith("script:2:1")


def test_the_cluster_line_has_only_settings_that_differ_from_the_pace(client):
    changes = {"servers": "2", "timing": "wan", "latency": "0us..1500000us", "loss": "5%", "noop": "on"}
    answer = edit(client, f"{THREE} heartbeat=1s", changes)
    assert answer["script"] == "cluster S1 S2 seed=3 timing=wan latency=0us..1500ms loss=5%\n"


def test_a_change_keeps_everything_else_that_was_written(client):
    script = (
        "# Question 4\ncluster S1 S2 S3 max_inflight=2 # slow\nserver S1 down; server S2 log=1,1\n"
        "client c1 retry=off\nlink S2>S1 latency=1s loss=5%; run 1s # wait\nlink S1-S2 latency=9s\n"
    )
    answer = edit(client, script, {"S2": "150 - 2 s", "S1-S2": "30", "S3": "170"})
    assert answer["script"].splitlines() == [
        *("# Question 4", "# slow", "cluster S1 S2 S3 seed=1 max_inflight=2", "server S1 down"),
        *("server S2 log=1,1 election_timeout=150ms..2s", "server S3 election_timeout=170ms", "client c1 retry=off"),
        *("link S2>S1 loss=5%", "link S1-S2 latency=30ms", "run 1s # wait", "link S1-S2 latency=9s"),
    ]
    assert answer["form"]["times"] == {"S2": "150ms..2s", "S3": "170ms", "S1-S2": "30ms"}
    assert edit(client, answer["script"], {"S2": "", "S3": "", "S1-S2": " "})["form"]["times"] == {}


def test_a_removed_server_takes_its_lines_and_votes_along(client):
    script = f"{THREE}\nserver S1 term=1 voted_for=S3\nserver S3 term=1 leader\nlink S1-S3 latency=1s"
    assert edit(client, script, {"servers": "2", "S3": "1s"})["script"] == "cluster S1 S2 seed=3\nserver S1 term=1\n"


def test_on_the_whiteboard_only_the_learner_acts_and_next_index_goes_back_by_one(client):
    logs = f"{THREE}\nserver S1 log=1,2,2,2 leader\nserver S2 term=2 log=1\n"
    answer = edit(client, logs, {"whiteboard": "on", "timing": "wan"})
    assert (answer["form"]["is_whiteboard"], answer["form"]["settings"]["fsync"]) == (True, [0, 0])
    session = play(f"{answer['script']}run 9s; heartbeat S1; run 9s; deliver S1>S2; deliver S2>S1")
    leader = session.timeline.world(session.main, session.main.last_position).server(1).node
    assert (session.main.last_position, leader.role.progress[2].next_index) == (3, 4)
    assert edit(client, answer["script"], {"whiteboard": "off", "timing": "lan"})["script"] == logs


def test_delays_and_timeouts_decide_who_votes_for_whom(client):
    leader = {"servers": [{"log": [], "leads": True}] + [{"log": []}] * 3, "setup": "cluster S1 fsync=0ms"}
    times = {"S2": "40", "S3": "60", "S4": "200", "S1-S2": "25", "S1-S3": "5", "S2-S4": "30", "S3-S4": "8"}
    script = edit(client, client.post("/api/starting-states", json=leader).json()["script"], times)["script"]
    # S2 and S3 both time out 65 ms after the heartbeat, and S3 is closer to S4.
    claims = "run 64ms; expect max_term = 1; run 10ms; expect S4.voted_for = S3 and S2.voted_for = S2"
    assert run_silently(parse(f"{script}heartbeat S1; crash S1; {claims}")).passed


def test_a_size_in_which_the_leader_lacks_the_votes_is_refused(client):
    script = f"{THREE}\nserver S1 log=1,2 leader\nserver S2 term=2 log=1,2\nserver S3 term=2 log=1\n"
    assert edit(client, script, {"servers": "5"})["problems"] == {}
    answer = edit(client, script, {"servers": "9"})
    assert answer["problems"]["servers"].startswith("S1 needs 5 votes in term 2")
    assert answer["form"]["servers"] == ["S1", "S2", "S3"]
