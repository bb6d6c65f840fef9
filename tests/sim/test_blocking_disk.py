"""With `blocking_disk=on`, a server does nothing else while it waits for its disk."""

import pytest

from app.learning.explain.why import explain
from raft_core import parse, run
from raft_core.event import ElectionStarted, MessageWaiting
from raft_core.settings import Settings
from raft_core.trace.document import settings_document

CLUSTER = "cluster S1 S2 S3 load=10 election_timeout=1s..2s heartbeat=100ms"


def play(lines, setting="blocking_disk=on"):
    outcome = run(parse(f"{CLUSTER} {setting}\ntimeout S1; run 1s; {lines}; expect violations = 0"))
    assert outcome.passed, outcome.failure
    return outcome


@pytest.mark.parametrize(
    ("fault", "blocking", "default"),
    [
        ("disk S2 fsync=300ms", "metrics.commit_p99_ms < 40 and S2.metrics.lag < 8", "metrics.commit_p99_ms < 40"),
        ("disk S2 fsync=3s", "leader = S1 and max_term = 1", "leader = S1 and max_term = 1"),
        ("disk S1 fsync=300ms", "metrics.commit_p50_ms = 300 and max_term = 1", "metrics.commit_p99_ms < 40"),
        ("disk S1 fsync=3s", "leader != S1 and metrics.commit_p50_ms < 40", "leader = S1"),
        ("disk S1 hang", "leader != S1 and metrics.commits > 15", "leader = S1 and metrics.commits = 0"),
    ],
)
def test_only_the_leaders_disk_delays_writes_or_causes_an_election(fault, blocking, default):
    play(f"{fault}; run 8s; expect {blocking}")
    play(f"{fault}; run 8s; expect {default}", "")


@pytest.mark.parametrize(
    "cure", ["set blocking_disk=off; disk S2 fsync=1ms", "disk S2 fsync=1ms", "crash S2; disk S2 fsync=1ms; restart S2"]
)
@pytest.mark.parametrize("meanwhile", ["run 1s", "pause S2; run 1s; resume S2"])
def test_a_blocked_server_catches_up_and_its_timer_runs_again(meanwhile, cure):
    alone = "isolate S2; run 3s; expect S2.term > 1"
    play(f"disk S2 hang; run 1s; {meanwhile}; {cure}; run 1s; expect S2.metrics.lag < 3 and max_term = 1; {alone}")


def test_turning_the_setting_off_releases_a_server_whose_write_is_unfinished():
    play("disk S1 fsync=20s; run 500ms; set blocking_disk=off; run 4s; expect leader = S1 and metrics.commits > 15")


def test_a_blocked_leader_cannot_be_made_to_send_a_heartbeat():
    outcome = run(parse(f"{CLUSTER} blocking_disk=on\ntimeout S1; run 1s; disk S1 hang; run 300ms; heartbeat S1"))
    assert "S1 is waiting for its disk" in " ".join(outcome.transcript)


def test_why_names_the_setting():
    session = play("disk S1 fsync=3s; run 3s").session
    steps = [step for step in session.timeline.steps(session.main) if step.time_us > 1_200_000]
    for kind, words in ((MessageWaiting, "it does nothing else"), (ElectionStarted, "it sends no heartbeats")):
        position = next(step.position for step in steps if any(isinstance(event, kind) for event in step.events))
        assert f"With blocking_disk=on, {words}" in explain(session, session.main, position, None, 1).text
    assert "S1 has waited" in explain(session, session.main, position, "S1", 1).text


def test_documents_of_runs_without_the_setting_do_not_name_it():
    assert "blocking_disk" not in settings_document(Settings())
    assert settings_document(Settings(blocking_disk=True))["blocking_disk"] is True
