"""`then=shutdown` stops the removed servers once their removal is committed, and no earlier."""

from random import Random

import pytest

from raft_core import parse, run
from raft_core.event import ServerCrashed
from raft_core.session import Session
from raft_core.trace.replay import replay

LED = "cluster S1 S2 S3 S4 S5\ntimeout S1; run 100ms\n"
NAMES = [f"S{number}" for number in range(1, 10)]


def play(script):
    outcome = run(parse(script), describes_steps=False)
    assert outcome.passed, outcome.failure
    assert not outcome.refused
    return outcome.session


def list_stopped(session):
    return [server.node.name for server in session.world(session.main).members() if not server.up]


@pytest.mark.parametrize("seed", range(40))
@pytest.mark.ci_sample("0", "1", "2", "3")
def test_random_changes_end_with_a_stable_leader_that_commits_a_write(seed):
    random, voters, unused = Random(seed), NAMES[:5], NAMES[5:]  # noqa: S311 - this is a test
    timing, wait = random.choice([("lan", "1500ms"), ("classroom", "30s")])
    lines = [f"cluster {' '.join(voters)} seed={seed} timing={timing}", f"run {wait}"]
    for _ in range(3):
        kept = random.sample(voters, random.randint(1, len(voters)))
        if len(kept) == len(voters) - 1:
            change, voters = f"remove {(set(voters) - set(kept)).pop()}", kept
        elif unused:
            count = random.randint(1, 2)
            voters, unused = kept + unused[:count], unused[count:]
            change = f"reconfigure {' '.join(voters)}"
        else:
            break
        lines += [f"{change} then=shutdown", f"run {wait}"]
    lines += ["client c1 put x 1", "run until c1.last = ok", "always leader != none", f"run {wait}"]
    session = play("\n".join([*lines, "expect converged and violations = 0"]))
    assert list_stopped(session) == sorted(set(NAMES) - {*voters, *unused})


def test_servers_keep_running_while_the_joint_configuration_needs_them():
    script = LED + "partition S1 S2 | S3 S4 S5; reconfigure S1 S2 then=shutdown; run 50ms\n"
    assert list_stopped(play(script)) == []
    assert list_stopped(play(script + "heal; heartbeat S1; settle")) == ["S3", "S4", "S5"]


def test_a_later_change_cancels_the_shutdown_of_one_that_was_lost():
    script = LED + "isolate S1; remove S5 then=shutdown; timeout S2; settle; heal; run 1s; remove S5; settle"
    assert list_stopped(play(script)) == []


def test_a_server_that_was_down_at_its_removal_can_be_restarted():
    assert list_stopped(play(LED + "crash S5; remove S5 then=shutdown; settle; restart S5; run 100ms")) == []


def test_a_forced_cluster_shuts_down_all_others():
    script = LED + "force S3 then=shutdown; run 1s; expect leader = S3"
    assert list_stopped(play(script)) == ["S1", "S2", "S4", "S5"]


@pytest.mark.parametrize("wait", ["settle", "run 100ms"])
def test_the_request_alone_replays_the_shutdown(wait):
    first = play(LED + f"remove S1 then=shutdown; {wait}")
    records, main = first.timeline.recorded(first.main), first.main
    assert "remove S1 then=shutdown" in [record.directive for record in records]
    again = Session(first.timeline.scenario)
    steps = list(replay(again, again.main, records, main.last_position, main.now_us))
    assert [step.cause.directive for step in steps if ServerCrashed in map(type, step.events)] == ["crash S1"]
