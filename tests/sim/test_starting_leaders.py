"""Servers that lead when a run starts."""

from random import Random

import pytest

from raft_core.practice.starting_states import find_false_leaders
from raft_core.role import LEADER
from raft_core.script import ScriptError, format_scenario, parse
from raft_core.script.run import run_silently
from raft_core.sim.scenario import Scenario, ServerStart
from tests.analysis.why.random_runs import list_answers, play

THREE = "cluster S1 S2 S3"


def test_a_leader_round_trips_and_sends_its_first_heartbeat_after_one_interval():
    script = f"{THREE} seed=1\nserver S1 log=1,2 leader\n"
    assert format_scenario(parse(script).scenario) == script
    lines = "expect leader = S1 and S1.voted_for = S1; run 49ms; expect S2.term = 0; run 1s; expect converged"
    assert run_silently(parse(f"{script}{lines} and S3.commit = 2 and max_term = 2 and violations = 0")).passed


def test_the_only_voter_has_committed_its_own_entries():
    assert run_silently(parse("cluster S1; server S1 log=1,2 leader; expect S1.commit = 2 and S1.kv.e2 = t2")).passed


def test_a_second_leader_of_the_starting_term_is_a_violation():
    lines = "server S1 term=1 leader; isolate S1; timeout S2; run 100ms; expect violated.election_safety"
    assert run_silently(parse(f"{THREE}; {lines}")).passed


@pytest.mark.parametrize(
    ("lines", "says"),
    [
        ("; server S1 leader", "term 0"),
        ("; server S1 term=1 leader down", "is down"),
        ("; server S1 term=1 voted_for=S2 leader", "voted for S2"),
        ("; server S1 term=1 leader; server S2 term=1 leader", "can't both lead"),
        (" learners=S4; server S4 term=1 leader", "is a learner"),
    ],
)
def test_a_server_that_cannot_lead_is_refused(lines, says):
    with pytest.raises(ScriptError, match=says):
        parse(THREE + lines)


def random_faults(random, count):
    for number in range(count):
        one = random.choice(("S1", "S2", "S3"))
        fault = random.choice((f"isolate {one}", "heal", f"timeout {one}", f"crash {one}; restart {one}"))
        yield f"{fault}; client c{number + 1} put x {number}; run {random.choice((5, 30, 300))}ms"


def start_of(server):
    node = server.node
    log = tuple(node.log.term_at(index) for index in range(1, node.log.last_index + 1))
    leads = server.up and node.role.kind == LEADER
    return ServerStart(node.id, node.current_term, node.voted_for, log, node.commit_index, server.up, leads=leads)


@pytest.mark.slow
def test_every_real_leader_is_accepted_and_continues_safely():
    checked = 0
    for seed in range(12):
        random = Random(seed)  # noqa: S311
        session = play("; ".join([f"{THREE} seed={seed} fsync=0ms", "run 400ms", *random_faults(random, 8)]))
        for position in range(1, session.main.last_position, 3):
            starts = tuple(map(start_of, session.timeline.world(session.main, position).members()))
            assert find_false_leaders(starts) == {}, (seed, position)
            if any(start.leads for start in starts):
                led, checked = starts, checked + 1
        resumed = play(format_scenario(Scenario((1, 2, 3), starts=led)) + "; ".join(random_faults(random, 3)))
        assert resumed.checks(resumed.main).findings == []
        assert seed > 2 or all(answer.says for _, answer in list_answers(resumed))
    assert checked > 200
