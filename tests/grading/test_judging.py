"""Tests that grades come from the replay and never from a trace's claims."""

from __future__ import annotations

from dataclasses import replace

import pytest

from app.learning.lesson_tools.trial import skip
from raft_core.script import parse
from raft_core.session import Session
from raft_core.trace.record import Header, write_trace
from tests.catalogue import built_in_lessons
from tests.grading.sessions import LESSON, changed, graded, session, signed, the_scenario, wrong

EVERY = [(lesson.id, scenario.id) for lesson in built_in_lessons().working for scenario in lesson.scenarios]


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "scenario"), EVERY)
def test_the_solution_of_a_scenario_gets_every_required_goal_and_every_answer(lesson: str, scenario: str) -> None:
    result = graded(signed(session(lesson, scenario)), lesson=lesson)
    assert (result.status, result.signature, result.claims) == ("verified", "valid", ())
    assert [goal.id for goal in result.goals if goal.required and not goal.met] == []
    # A trace is one branch, so a question on an abandoned branch is worth no points.
    assert [answer.id for answer in result.answers if answer.state != "right" and answer.worth] == []


def test_wrong_answer_scores_zero_and_gets_feedback() -> None:
    result = graded(signed(session(choose=wrong)))
    first = result.answers[0]
    assert (first.state, first.earned, first.worth) == ("wrong", 0, 1)
    assert first.choice == "Ask whether any other server still hears from a leader"
    assert first.right_says == "Start an election and vote for itself"
    assert first.feedback.startswith("That's PreVote, an extension in lesson 3.")
    assert "S4 increments its term" in first.feedback


def test_unanswered_questions_are_marked_as_skipped() -> None:
    states = {answer.state for answer in graded(signed(session(choose=skip))).answers}
    assert states <= {"skipped", "not_asked"}


def test_met_goal_has_its_position_and_a_description() -> None:
    goal = graded(signed(session())).goals[0]
    assert (goal.id, goal.met, goal.position) == ("stands", True, 1)
    assert goal.says == "S4 asks for votes in term 1."


def test_false_claims_are_reported_and_earn_no_points() -> None:
    honest = graded(session(choose=wrong), key=None)
    lie = changed(changed(session(choose=wrong), "answer", correct=True), "end", goals={"stands": 1, "no-such": 2})
    result = graded(lie, key=None)
    assert result.score == honest.score
    assert any("'no-such'" in claim for claim in result.claims)
    assert any("claims that the answer to what-a-timeout-does is right" in claim for claim in result.claims)


def test_diverging_trace_scores_zero_and_reports_the_position() -> None:
    result = graded(changed(session(), "intervention", 2, directive="crash S5"), key=None)
    assert (result.status, result.score) == ("not_verified", 0)
    assert result.position is not None
    assert f"differs at position {result.position}" in result.reason
    assert result.would_score > 0


def test_goals_met_before_the_student_took_over_earn_no_points() -> None:
    alone = graded(session(), key=None)
    last = next(goal for goal in reversed(alone.goals) if goal.met)
    until = (last.position or 0) - 1
    result = graded(changed(session(), "header", given_until=until), key=None)
    assert result.verified
    assert {goal.id for goal in result.goals if goal.given} == {
        goal.id for goal in alone.goals if goal.met and (goal.position or 0) <= until
    }
    assert [goal.state for goal in result.goals if goal.id == last.id] == ["met"]
    assert result.goals[0].earned == 0
    assert result.score == alone.score - sum(goal.worth for goal in result.goals if goal.given)
    assert [answer.earned for answer in result.answers] == [answer.earned for answer in alone.answers]


def test_only_answers_count_in_a_presenters_run() -> None:
    alone = graded(session(), key=None)
    result = graded(changed(session(), "header", given_until=alone.steps), key=None)
    assert result.score == sum(answer.earned for answer in alone.answers)
    assert (alone.acts > 0, result.acts) == (True, 0)


@pytest.mark.parametrize("until", ["7", True, 1.5, [1]])
def test_invalid_given_until_makes_the_trace_unreadable(until: object) -> None:
    result = graded(changed(session(), "header", given_until=until), key=None)
    assert (result.status, result.reason) == ("unreadable", "line 1: the header line has no valid 'given_until'")


def test_a_question_that_was_never_asked_is_shown_without_placeholders() -> None:
    """Placeholder values come from the run, which never reached the question."""
    lesson, scenario = "why-consensus-is-hard", "two-generals"
    idle = Session(parse(the_scenario(lesson, scenario).setup).scenario)
    answers = graded(write_trace(idle, idle.main, Header(f"{lesson}/{scenario}")), lesson=lesson, key=None).answers
    assert "not_asked" in {answer.state for answer in answers}
    titles = {step.title for step in the_scenario(lesson, scenario).steps}
    assert any(answer.prompt in titles for answer in answers)
    assert not [answer.prompt for answer in answers if "{" in answer.prompt or "…" in answer.prompt]


def test_the_number_one_has_no_plural_unit():
    question = the_scenario(LESSON, "the-election-restriction").question("who-votes")
    assert [question.describe(each) for each in "12"] == ["1 vote", "2 votes"]
    assert replace(question, unit="ms").describe("1") == "1 ms"
    assert [replace(question, unit=each).describe("1") for each in ("entries", "票")] == ["1 entry", "1 票"]
