"""Metrics over a recent window, and their baseline."""

import pickle

import orjson
import pytest

from app.common.wire.step import Step
from app.lab.live.stream import Stream
from raft_core.metrics import CLUSTER_METRICS, SERVER_METRICS, baseline
from raft_core.metrics.sample import values_of
from raft_core.script import ScriptError, View, parse, parse_predicate, run
from raft_core.session import Session

EXACT = "cluster S1 S2 S3 latency=10ms fsync=2ms load=20; timeout S1; run 3s"
"""A cluster without random delays, whose metrics can be worked out by hand."""


def played(script):
    outcome = run(parse(script))
    assert outcome.passed, outcome.transcript[-3:]
    return outcome.session


def readings(session, branch=None):
    branch = branch or session.main
    return session.readings(branch, 0, branch.last_position)


@pytest.mark.parametrize(
    ("fault", "expected"),
    [
        ("run 0s", "metrics.commits = 40 and metrics.commit_p50_ms = 22 and metrics.commit_p99_ms = 22"),
        ("run 0s", "metrics.led_percent = 100 and metrics.elections = 0 and metrics.new_leaders = 0"),
        ("run 0s", "S2.metrics.fsync_ms = 2 and S2.metrics.round_trip_ms = 20 and S2.metrics.lost_in_percent = 0"),
        ("disk S3 fsync=40ms; run 3s", "S3.metrics.fsync_ms = 40 and metrics.commit_p99_ms = 22"),
        ("disk S3 hang; run 3s", "S3.metrics.fsync_ms > 2900 and S3.metrics.lag > 55 and S2.metrics.lag < 3"),
        ("link S1-S3 latency=30ms; run 3s", "S3.metrics.round_trip_ms = 60 and S2.metrics.round_trip_ms = 20"),
        ("cut S3>S1; run 3s", "S3.metrics.lost_out_percent = 100 and S3.metrics.lost_in_percent = 0"),
        ("cut S3>S1; run 3s", "S1.metrics.lost_in_percent > 30 and S3.metrics.round_trip_ms = none"),
        ("crash S2; crash S1; run 1s; step", "metrics.led_percent = 50 and S3.metrics.elections = metrics.elections"),
        ("crash S1; run 1s", "metrics.new_leaders = 1 and metrics.led_percent < 95 and metrics.led_percent > 70"),
        ("crash S3; run 1s", "S3.metrics.lag >= 19 and S3.metrics.lag <= 21"),
        ("set snapshot_every=4; run 3s", "metrics.snapshots = 30 and S1.metrics.snapshots = 10"),
        ("set snapshot_every=4; crash S3; run 1s; restart S3; run 1s", "S3.metrics.snapshots_installed > 0"),
    ],
)
@pytest.mark.slow
def test_a_fault_shows_in_the_metrics(fault, expected):
    played(f"{EXACT}; {fault}; expect {expected}")


def test_a_fault_leaves_the_window():
    played(f"{EXACT}; crash S1; run 1s; expect metrics.elections > 0; run 2s; expect metrics.elections = 0")


def test_there_are_no_metrics_before_the_first_reading():
    played("cluster S1 S2 S3; expect metrics.elections = none and S1.metrics.lag = none")


def test_a_long_time_without_steps_takes_one_reading_of_an_empty_window():
    session = played("cluster S1 timers=manual; timeout S1; run 3600s; heartbeat S1")
    [reading] = readings(session)
    assert (reading.time_us, reading.cluster.led_percent, reading.cluster.elections) == (3_600_000_000, 100, 0)


def test_a_change_of_timing_changes_the_window():
    session = played(f"{EXACT}; set timing=classroom load=1; run 6s; expect metrics.led_percent = 100")
    assert readings(session)[-1].window_us == 20_000_000


def test_a_fork_and_a_checkpoint_continue_with_the_same_readings():
    session = played(f"{EXACT}; crash S1; run 1s")
    main, crash = session.main, session.timeline.recorded(session.main)[-1]
    fork = session.fork(main, crash.position + 5)
    session = pickle.loads(pickle.dumps(session))  # noqa: S301 - our own pickle
    fork = session.timeline.branches[fork.id]
    while session.advance(fork, main.now_us):
        pass
    assert readings(session, fork) == readings(session)


def test_an_unknown_metric_lists_the_known_ones():
    with pytest.raises(ScriptError, match="fsync_ms"):
        parse_predicate("S1.metrics.speed > 1")


@pytest.mark.slow
def test_frames_carry_the_numbers_that_predicates_read():
    session = Session(parse("cluster S1 S2 S3 load=20 loss=10% snapshot_every=5").scenario)
    stream, expected = Stream(session, session.main), []
    while step := session.advance(session.main, 2_500_000):
        stream.add(step)
        expected.append(View(session.world(session.main), session.checks(session.main).copy()))
    stream.flush()
    steps = [step for frame in stream.frames for step in orjson.loads(frame.text)["steps"] if "metrics" in step]
    assert len(steps) == 12
    for step in steps:
        Step.model_validate(step)
        sent = {f"metrics.{name}": step["metrics"]["cluster"][name] for name in CLUSTER_METRICS}
        sent |= {f"S2.metrics.{name}": step["metrics"]["servers"]["S2"][name] for name in SERVER_METRICS}
        claim = " and ".join(f"{name} = {'none' if value is None else value}" for name, value in sent.items())
        assert parse_predicate(claim).holds(expected[step["position"] - 1])


@pytest.mark.parametrize(("timing", "load", "commits"), [("lan", 20, 40), ("wan", 5, 25), ("classroom", 1, 20)])
@pytest.mark.parametrize("servers", ["S1", "S1 S2 S3 S4", "S1 S2 S3 S4 S5"])
@pytest.mark.slow
def test_the_baseline_is_healthy_however_sick_the_cluster_is(timing, load, commits, servers):
    sick = played(f"cluster {servers} timing={timing} load={load} loss=100% fsync=9s; run 2s")
    healthy = baseline(readings(sick)[-1])
    assert (healthy.cluster.led_percent, healthy.cluster.elections) == (100, 0)
    assert abs(healthy.cluster.commits - commits) <= 1
    assert healthy.server.lag <= 3
    assert healthy.server.fsync_ms <= 100


@pytest.mark.parametrize(
    ("fault", "server", "state", "expected"),
    [
        ("run 0s", "S1", "leader", {"latency": 22, "commits": 20, "disk": 2, "network": 20, "heartbeats": 0}),
        ("run 0s", "S2", "follower", {"latency": None, "commits": 20, "elections": 0, "failures": 0}),
        ("disk S3 hang; run 2s", "S3", "follower", {"disk": None}),
        ("pause S3; run 1s", "S3", "silent", {"commits": None}),
        ("isolate S3; run 1s", "S3", "leaderless", {"commits": 0, "network": None}),
        ("transfer S2; run 400ms", "S2", "leader", {"candidacies": 2.5, "elections": 2.5}),
        ("transfer S2; run 400ms", "S3", "follower", {"candidacies": 0, "elections": 2.5}),
        ("set blocking_disk=on; disk S1 fsync=100ms; run 2s", "S1", "leader", {"disk": 100, "network": 20}),
    ],
)
def test_a_sample_has_what_a_real_server_would_report(fault, server, state, expected):
    report = readings(played(f"{EXACT}; {fault}"))[-1].sample["servers"][server]
    found = {chart: value / 1000 for chart, value in report["values"].items()}
    assert (report["state"], {chart: found.get(chart) for chart in expected}) == (state, expected)


def test_elections_without_a_winner_are_charted_for_the_server_that_starts_them():
    samples = [each.sample for each in readings(played(f"{EXACT}; crash S1; crash S2; run 3s"))[-10:]]
    assert any(values_of(samples, "candidacies", "S3"))
    assert not any(values_of(samples, "elections"))
