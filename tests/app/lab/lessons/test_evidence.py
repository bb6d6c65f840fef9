"""The evidence under a verdict is the event that decided it, and predicted consistency checks come true.

`tests/lessons/test_the_course.py` checks the evidence in every built-in scenario.
"""

import pytest

from app.learning.explain.arrival import check_requests
from app.learning.explain.evidence import evidence, refusal_evidence
from raft_core.event import EntriesRejected
from raft_core.messages import AppendEntries
from raft_core.script import parse, parse_predicate, run
from tests.sim.chaos import chaotic_session

LED = "cluster S1 S2 S3 timers=manual{}\ntimeout S1\nsettle\n"


def played(script):
    sessions = []
    run(parse(script, "test.raft"), observe=lambda session, _: sessions.append(session))
    return sessions[-1]


def evidence_at_end(session, condition):
    return evidence(session, session.main, session.main.last_position, parse_predicate(condition))


def test_a_violation_is_explained_by_the_rule_that_was_left_out():
    lost = "isolate S3\nclient c1 put x 1\nsettle\ncrash S1\nheal\ntimeout S3\nrun until violated.leader_completeness"
    found = evidence_at_end(played(LED.format(" variant=votes_for_any_log") + lost), "violated.leader_completeness")
    assert "S2 voted for S3" in found.headline
    assert found.verdict.rule == "may_grant_vote"
    assert any(clause.left_out and not clause.holds for clause in found.verdict.clauses)


def test_a_condition_that_was_true_already_points_back_to_its_event():
    found = evidence_at_end(played(LED.format("") + "client c1 put x 1\nsettle"), "leader = S1")
    assert found.headline.startswith("S1 won the election for term 1")
    assert found.verdict.rule == "wins_election"


def test_a_refusal_is_explained_by_its_reason_and_not_by_the_step_before():
    session = played(LED.format("") + "isolate S1\nremove S3")
    found = refusal_evidence(session, session.main, "remove S2")
    assert found.headline.startswith("“remove S2” was refused: ")
    assert not found.is_event


@pytest.mark.parametrize(("operation", "is_write"), [("get x read=index", False), ("put x 1", True)])
def test_only_a_write_that_timed_out_may_still_take_effect(operation, is_write):
    session = played(LED.format("") + f"isolate S1\nclient c1 {operation} to=S1\nrun until c1.last = timeout")
    assert ("write" in evidence_at_end(session, "c1.last = timeout").headline) == is_write


def test_the_predicted_consistency_check_is_what_happens_on_delivery():
    outcomes = set()
    for seed in range(1, 4):
        session = chaotic_session(seed)
        for step in session.timeline.steps(session.main):
            flight = step.cause.flight
            if flight is None or not isinstance(flight.message, AppendEntries):
                continue
            before = session.timeline.world(session.main, step.position - 1)
            predicted = check_requests(before, flight.message.target).get(flight.number)
            decisions = session.timeline.explain(session.main, step.position)
            if predicted is not None and any(verdict.rule == "accepts_entries" for verdict in decisions):
                assert predicted.holds != any(isinstance(event, EntriesRejected) for event in step.events)
                outcomes.add(predicted.holds)
    assert outcomes == {True, False}
