"""Course-wide tests of solutions, evidence, feedback on wrong answers, and the coverage of learning outcomes."""

from __future__ import annotations

import re

import pytest

from app.learning.explain.evidence import evidence
from app.learning.lesson_tools.rehearsal import can_be_rehearsed, play_detours, rehearse
from app.learning.lesson_tools.trial import solve
from app.learning.lessons import Lesson, Scenario
from app.learning.lessons.answers import deciding_condition
from app.learning.lessons.document import question_document
from app.learning.lessons.front_matter import OUTCOMES
from app.learning.lessons.questions.base import START
from app.learning.lessons.questions.design import Design
from raft_core.script import View
from tests.catalogue import built_in_lessons
from tests.lessons.wrong import wrong
from tools.environment import ROOT

LESSONS = built_in_lessons().working
SCENARIOS = [(lesson, scenario) for lesson in LESSONS for scenario in lesson.scenarios]
WRONG_ANSWERS = (0, 1, 2, -1)
HEADLINES = {
    "both-sides-of-a-cut": {"what-becomes": "discarded ind"},
    "one-server-at-a-time": {"removed": "stepped down"},
    "handing-over": {"what-first": "S3 added ind"},
}
"""For some questions, the words by which the evidence shows the event that the right option names."""
MIN_SCENARIOS = 3
ROW = re.compile(r"^\| (\d)\. [^|]+ \| ([^|]+) \|$", re.MULTILINE)


def check_evidence(trial):
    """Check that the evidence for each verdict is about what its condition reads."""
    session, branch = trial.session, trial.branch
    for question, says in HEADLINES.get(trial.progress.scenario.id, {}).items():
        answer = trial.progress.answer_to(question)
        assert says in evidence(session, branch, answer.decided_at, deciding_condition(answer)).headline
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


def check_questions_open_after_their_step_begins(trial):
    for at, step in enumerate(trial.progress.scenario.steps[1:], 1):
        # A question that is asked at the start on purpose comes before an action that would give its answer away.
        if step.question is not None and step.question.ask != START:
            assert trial.asked[step.question.id].position > trial.began[at]


def check_feedback(lesson, scenario, choose):
    """Check that wrong answers get their feedback, and do not block progress."""
    progress = play_detours(solve(scenario, choose), choose).progress
    assert progress.is_complete
    for question in scenario.questions:
        told, because = question_document(question, progress), question.because(None, question.answer)
        feedback = str(told["feedback"])
        assert told["state"] == "wrong"
        # A failed design does not reveal the correct one; learners must find it themselves.
        assert because or isinstance(question, Design)
        if lesson.id in ("why-consensus-is-hard", "the-raft-algorithm"):
            assert ". " in feedback, question.id
            assert feedback.count(".") >= 2, question.id
        assert len(feedback) > len(because)
        assert question.instead(choose(question)).split("}")[-1] in feedback
        assert "{" not in f"{feedback} {told['prompt']} {[option['says'] for option in told['options']]}"


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "scenario"), SCENARIOS, ids=lambda value: value.id)
def test_the_solution_earns_all_points_and_every_answer_gets_its_feedback(lesson: Lesson, scenario: Scenario) -> None:
    trial = solve(scenario)
    check_evidence(trial)
    if scenario.is_round:
        return
    assert trial.progress.is_complete
    assert trial.progress.points == trial.progress.possible_points
    play_detours(trial)
    if lesson.id == "the-raft-algorithm":
        check_questions_open_after_their_step_begins(trial)
    choosers = (wrong(scenario, number, trial) for number in WRONG_ANSWERS)
    for choose in {tuple(map(each, scenario.questions)): each for each in choosers}.values():
        check_feedback(lesson, scenario, choose)


def test_the_expected_headlines_belong_to_existing_scenarios() -> None:
    assert HEADLINES.keys() <= {scenario.id for _, scenario in SCENARIOS}


def test_each_outcome_has_three_scenarios_and_matches_the_docs() -> None:
    text = (ROOT / "docs/instructors/outcomes.md").read_text(encoding="utf-8")
    table = {int(number): named.split(", ") for number, named in ROW.findall(text)}
    served = {
        outcome: [
            f"{lesson.number}.{scenario.number}" for lesson, scenario in SCENARIOS if outcome in scenario.outcomes
        ]
        for outcome in OUTCOMES
    }
    assert table == served
    assert all(len(scenarios) >= MIN_SCENARIOS for scenarios in served.values())


@pytest.mark.parametrize("lesson", LESSONS, ids=lambda lesson: lesson.id)
def test_a_lesson_names_the_outcomes_of_its_scenarios(lesson: Lesson) -> None:
    assert set(lesson.outcomes) == {outcome for scenario in lesson.scenarios for outcome in scenario.outcomes}


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "scenario"), SCENARIOS, ids=lambda value: value.id)
def test_scenario_can_be_completed_after_an_initial_delay(lesson: Lesson, scenario: Scenario) -> None:
    if can_be_rehearsed(scenario):
        assert list(rehearse(scenario, seeds=1, ahead_us=8_000_000)) == []
