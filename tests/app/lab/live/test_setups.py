"""Set up's verdict on a cluster's settings, compared with what the cluster then does."""

import pytest

from app.lab.routes.setups import judge_script
from raft_core.event import BecameLeader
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
    assert judge_script(script).says.key == f"stabilities.{says}"
    session = play(f"{script}; run 4s")
    events = [event for step in session.timeline.steps(session.main) for event in step.events]
    assert sum(isinstance(event, BecameLeader) for event in events) in leaders


def test_a_bad_field_is_named_in_the_forms_terms(client):
    body = {"script": f"{THREE}\nserver S2 election_timeout=0ms", "own_timeouts": {"S1": "1s..2s", "S2": "0ms"}}
    answer = client.post("/api/setups", json=body).json()
    assert (answer["stability"], list(answer["problems"])) == (None, ["S2"])
    assert client.post("/api/setups", json={"script": THREE}).json()["stability"]["verdict"] == "fair"
