"""The evidence under a verdict is the event that decided it, and predicted consistency checks come true."""

import pytest

from app.learning.explain.arrival import check_requests
from app.learning.explain.evidence import evidence, refusal_evidence
from app.learning.lesson_tools.trial import solve
from app.learning.lessons.answers import deciding_condition
from raft_core.event import EntriesRejected
from raft_core.messages import AppendEntries
from raft_core.script import View, parse, parse_predicate, run
from tests.catalogue import built_in_lessons
from tests.sim.chaos import chaotic_session

SCENARIOS = [scenario for lesson in built_in_lessons().working for scenario in lesson.scenarios if scenario.questions]
LED = "cluster S1 S2 S3 timers=manual{}\ntimeout S1\nsettle\n"


def played(script):
    sessions = []
    run(parse(script, "test.raft"), observe=lambda session, _: sessions.append(session))
    return sessions[-1]


def evidence_at_end(session, condition):
    return evidence(session, session.main, session.main.last_position, parse_predicate(condition))


@pytest.mark.slow
@pytest.mark.parametrize("scenario", SCENARIOS, ids=lambda scenario: scenario.id)
def test_evidence_is_about_what_the_condition_reads(scenario):
    trial = solve(scenario)
    session, branch = trial.session, trial.branch
    for answer in trial.progress.given:
        condition = deciding_condition(answer)
        if condition is None or any(name.field == "refused" for name in condition.names):
            continue
        found = evidence(session, branch, answer.decided_at, condition)
        before, after = [
            View(session.timeline.world(branch, position), session.checks_at(branch, position))
            for position in (found.position - 1, found.position)
        ]
        if "ignored" in found.headline:
            assert found.verdict.rule == "hears_candidate"
            continue
        changed = [name for name in condition.names if name.value(before) != name.value(after)]
        assert changed, (answer.question.id, found.headline)
        assert condition.holds(after), answer.question.id
        if any(name.field == "metrics" for name in condition.names):
            assert found.headline.startswith("Decided by the metrics at "), (answer.question.id, found.headline)
            assert (found.is_event, found.verdict) == (False, None)
        elif all(name.owner for name in changed):
            assert any(name.owner in found.headline for name in changed), (answer.question.id, found.headline)
        if any(name.field == "violated" for name in changed):
            assert any(finding.says in found.headline for finding in after.checks.findings), answer.question.id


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


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scenario", "question", "says"),
    [
        ("both-sides-of-a-cut", "what-becomes", "discarded ind"),
        ("one-server-at-a-time", "removed", "stepped down"),
        ("handing-over", "what-first", "S3 added ind"),
    ],
)
def test_evidence_shows_the_event_that_the_right_option_names(scenario, question, says):
    trial = solve(next(each for each in SCENARIOS if each.id == scenario))
    answer = next(each for each in trial.progress.given if each.question.id == question)
    assert says in evidence(trial.session, trial.branch, answer.decided_at, deciding_condition(answer)).headline
