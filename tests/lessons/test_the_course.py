"""Course-wide tests of wrong-answer feedback and learning outcome coverage."""

from __future__ import annotations

import re

import pytest

from app.learning.lesson_tools.rehearsal import can_be_rehearsed, play_detours, rehearse
from app.learning.lesson_tools.trial import solve
from app.learning.lessons import Lesson, Scenario
from app.learning.lessons.document import question_document
from app.learning.lessons.front_matter import OUTCOMES
from app.learning.lessons.questions.design import Design
from app.learning.lessons.questions.prediction import Prediction
from tests.catalogue import built_in_lessons
from tests.lessons.wrong import wrong
from tools.environment import ROOT

LESSONS = built_in_lessons().working
SCENARIOS = [(lesson, scenario) for lesson in LESSONS for scenario in lesson.scenarios]
MAX_WRONG_ANSWERS = 3
MIN_SCENARIOS = 3
ROW = re.compile(r"^\| (\d)\. [^|]+ \| ([^|]+) \|$", re.MULTILINE)


def wrong_answers(scenario: Scenario) -> range:
    """Return the numbers for `wrong` that give different runs. A higher one would repeat the first."""
    counts = [
        len(each.options) - 1 if isinstance(each, Prediction) else MAX_WRONG_ANSWERS for each in scenario.questions
    ]
    return range(min(MAX_WRONG_ANSWERS, max(counts, default=1)))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scenario", "number"),
    [(scenario, number) for _, scenario in SCENARIOS if not scenario.is_round for number in wrong_answers(scenario)],
    ids=lambda value: getattr(value, "id", value),
)
def test_every_wrong_answer_gets_feedback_and_does_not_block_progress(scenario: Scenario, number: int) -> None:
    choose = wrong(scenario, number)
    progress = play_detours(solve(scenario, choose), choose).progress
    assert progress.is_complete
    for question in scenario.questions:
        told, because = question_document(question, progress), question.because(None, question.answer)
        assert told["state"] == "wrong"
        # A failed design does not reveal the correct one; learners must find it themselves.
        assert because or isinstance(question, Design)
        assert len(str(told["feedback"])) > len(because)
        assert "{" not in str(told["feedback"])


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
