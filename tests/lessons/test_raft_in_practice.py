"""Tests that lesson 3 and the capstone work with other seeds and other plans."""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Final

import pytest

from app.learning.lesson_tools.rehearsal import rehearse
from app.learning.lesson_tools.trial import solve
from app.learning.lessons import Lesson, Scenario
from app.learning.lessons.acts import read_act
from app.learning.lessons.model import Step
from tests.catalogue import built_in_lessons


def lesson(name: str) -> Lesson:
    return built_in_lessons().lesson(name)


SCENARIOS: Final = (*lesson("raft-in-practice").scenarios, *lesson("capstone").scenarios)
each_scenario = pytest.mark.parametrize("scenario", SCENARIOS, ids=[scenario.id for scenario in SCENARIOS])


def test_lesson_covers_its_learning_outcomes() -> None:
    practice = lesson("raft-in-practice")
    assert practice.outcomes == (1, 2, 3, 4, 5, 6)
    for outcome in (4, 5, 6):
        assert sum(outcome in scenario.outcomes for scenario in practice.scenarios) >= 3


WITHOUT_A_PAUSE: Final = frozenset({"wait", "careless"})
"""Steps that are followed immediately by the next one, and so have no reveal."""


@each_scenario
def test_a_scenario_takes_five_to_twelve_minutes_and_asks_three_or_four_questions(scenario: Scenario) -> None:
    assert 5 <= scenario.minutes <= 12
    assert len(scenario.goals) >= 5
    assert 3 <= len(scenario.questions) <= 4
    assert all(question.aim for question in scenario.questions)
    # In a step about the figure of leases, the learner moves its slider and leaves the cluster alone.
    in_the_run = [step for step in scenario.steps if "leases" not in step.layout.views]
    assert all(step.acts and step.reveal for step in in_the_run if step.id not in WITHOUT_A_PAUSE)


def test_the_core_scenarios_leave_plans_to_the_learner_and_ask_on_the_picture() -> None:
    core = [scenario for scenario in SCENARIOS if scenario.is_core]
    assert sum(any(step.solution for step in scenario.steps) for scenario in core) >= 6
    kinds = [question.kind for scenario in core for question in scenario.questions]
    assert sum(kind in ("pick", "order", "number") for kind in kinds) >= 0.45 * len(kinds)


@pytest.mark.parametrize(
    ("name", "moves"),
    [
        ("what-another-server-buys", "remove S3, remove S2, crash S1, wait, wait, client c1 put x 6 to={leader}"),
        ("what-another-server-buys", "remove S2, remove S3, client c1 put x 6, crash S4, client c1 put x 7"),
        # The first write finds no leader, and must have timed out by the end of its turn.
        (
            "what-another-server-buys",
            "remove S2, remove S3, crash S1, client c1 put x 6 to=S1, client c1 put x 7 to={leader}",
        ),
        ("one-server-at-a-time", "add S5 as=learner, wait, wait, promote S5, wait, remove S3, crash S3"),
        (
            "compaction",
            "crash S2, client c1 put x 1, client c1 put x 2, client c1 put x 3, snapshot S1, restart S2, wait",
        ),
        (
            "reading-without-the-log",
            (
                "wait, wait, client c1 put x 1, isolate {leader}, wait, client c1 put x 2 to={leader}, "
                "crash {leader}, client c1 get x read=local to={leader}"
            ),
        ),
        ("dials-slow-and-stable", "crash S4, disk S5 fsync=2ms..4ms, disk S1 fsync=2ms..4ms"),
    ],
)
@pytest.mark.slow
def test_a_plan_other_than_the_solution_counts_and_the_scenario_goes_on(name: str, moves: str) -> None:
    assert problems_of_plan(name, moves) == []


@pytest.mark.parametrize(
    "moves",
    [
        "add S5 as=learner, wait, wait, remove S3, crash S3, promote S5",
        "remove S3, crash S3, wait, add S5 as=learner, wait, wait, promote S5",
        "crash S3, wait, add S5 as=learner, wait, wait, promote S5, remove S3",
        "add S5 as=learner, wait, wait, promote S5, crash S3, remove S3",
    ],
)
def test_a_replacement_that_one_crash_could_stop_does_not_count(moves):
    assert "one-to-spare" in str(problems_of_plan("one-server-at-a-time", moves))


def problems_of_plan(name, moves):
    def in_turns(step: Step) -> Step:
        lines = ["" if move == "wait" else f"{move}; " for move in moves.split(", ")]
        # A turn may go on after the figure, which only an action of the text must end at.
        return replace(step, figure=None, acts=tuple(read_act(f"{line}play {step.task.turn_us}us") for line in lines))

    scenario = lesson("raft-in-practice").scenario(name)
    steps = tuple(in_turns(step) if step.moves else step for step in scenario.steps)
    return list(rehearse(replace(scenario, steps=steps), seeds=1))


@pytest.mark.parametrize("name", ["dials-no-rest", "dials-slow-and-stable", "dials-each-pass"])
def test_a_scenario_on_metrics_opens_on_an_incident_whose_fault_has_no_marker(name: str) -> None:
    first = lesson("raft-in-practice").scenario(name).steps[0]
    changes = {line for act in first.acts for line in act.lines if not line.startswith(("lead", "client"))}
    assert first.playback.begins_us == 0
    assert changes
    assert changes <= set(first.layout.dashboard.hides)


@each_scenario
def test_a_prediction_does_not_ask_for_the_cause_of_what_has_happened(scenario: Scenario) -> None:
    assert [each.id for each in scenario.questions if each.kind == "predict" and "Why " in each.prompt] == []


@pytest.mark.slow
@each_scenario
@pytest.mark.parametrize("seed", [1, 2, *(pytest.param(each, marks=pytest.mark.exhaustive) for each in range(3, 9))])
def test_correct_answers_hold_for_other_seeds(scenario: Scenario, seed: int) -> None:
    """Another seed may change the run, but must not make the author's answer wrong."""
    setup = re.sub(r"seed=\d+", f"seed={seed}", scenario.setup)
    answers = solve(replace(scenario, setup=setup)).progress.answers.given.values()
    assert [answer.question.id for answer in answers if answer.correct is False] == []
