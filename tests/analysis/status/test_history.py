"""The status is judged only after some steps, and is yet right at every position, on every branch and in the frames."""

import json
from dataclasses import replace

import pytest

from raft_core.analysis.status import history
from raft_core.analysis.status.history import StatusHistory
from raft_core.script import parse_directive
from tests.analysis.status.random_runs import random_run
from tests.app.telling import broadcast_of

RUNS = [*((seed, "") for seed in range(12)), (275, "variant=commits_alone"), (283, "variant=half_is_enough")]
pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("seed", "options"), RUNS)
def test_no_step_that_changes_a_verdict_is_skipped(seed, options):
    session, broadcast = random_run(seed, options)
    for position in range(session.main.last_position + 1):
        fresh = StatusHistory(session.timeline.world(session.main, position), session.checks(session.main)).latest
        kept = broadcast.active.status.at(position)
        # These depend on the earlier steps, which a new history does not have.
        kept = replace(kept, trouble=None, wrong_answers=[], doomed_writes=[], harms=[], lost_entries={})
        assert kept == replace(fresh, trouble=None), position


@pytest.mark.parametrize(("seed", "options"), RUNS[-4:])
def test_the_changes_in_the_steps_add_up_to_each_keyframe(seed, options):
    session, broadcast = random_run(seed, options)
    status = json.loads(broadcast.keyframe(session.main, 0))["status"]
    for step in (step for frame in broadcast.active.frames for step in json.loads(frame.text)["steps"]):
        status |= step.get("status", {})
        if step["interesting"]:
            assert status == json.loads(broadcast.keyframe(session.main, step["position"]))["status"]


def test_a_branch_knows_the_requests_before_its_fork_and_none_after_it():
    session, broadcast = broadcast_of(
        "cluster S1 S2 S3\ntimeout S1; run 100ms; isolate S3; client c1 put x 1; run 100ms"
    )
    written = max(session.main.recorded)
    for position, kinds in ((written - 1, []), (written, []), (session.main.last_position, ["stale"])):
        stream = broadcast.open(session.fork(session.main, position))
        stream.branch.now_us = session.main.now_us
        stream.add(session.intervene(stream.branch, parse_directive("client c2 get x to=S3 read=local")))
        assert [each.kind for each in stream.status.latest.wrong_answers] == kinds
    assert not broadcast.active.status.latest.wrong_answers


def test_heartbeats_and_writes_of_a_healthy_cluster_are_not_judged(monkeypatch):
    times = []
    monkeypatch.setattr(history, "removed_servers", lambda world: times.append(world.time_us) or [])
    broadcast_of("cluster S1 S2 S3 load=20\ntimeout S1; run 2s")
    assert max(times) < 100_000
