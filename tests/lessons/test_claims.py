"""Tests for claims: statements of fact that `lessons check` verifies."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from app.learning.lesson_tools.check import check_scenario
from app.learning.lessons import BrokenLesson, Lesson, load
from tests.catalogue import built_in_lessons
from tests.lessons.samples import LESSON, only_lesson, write_lesson

SETUP = "cluster S1 S2 S3 seed=7 timing=classroom\n"
SOLUTION = "timeout S3\nrun until leader = S3\ncrash S1\n"
ACTIONS = "[Elect S3]{timeout S3; play until leader = S3} [Crash S1]{crash S1; play until S2.commit = 1}"
SCENARIO = """---
id: first
title: A first scenario
summary: S3 is elected.
minutes: 3
outcomes: [1]
---

::: step elect
title: Elect S3
source: §5.2
remember: before = max_term

The term is 0. ACTIONS

::: predict who
ask: S3.role = candidate
answer: wins
outcome: term = max_term
source: §5.2
aim: Nobody wins.

S3 has voted for itself. Does it win?

::: option wins
when: leader = S3
because: It leads term {term}.

Yes
:::

::: option loses
when: max_term > 1
instead: Nobody else is a candidate.

No
:::
:::

::: goal leads
eventually: leader = S3; not S1.up

S3 leads without S1
:::

::: reveal
S2 has committed **one
entry**.
:::
CLAIM
:::
"""
DESIGN = """---
id: first
title: A first scenario
summary: S3 is elected.
minutes: 3
outcomes: [1]
---

::: step choose
title: Choose
source: §5.2

Choose a server. [Play]{play 10s}

::: design who
ask: start
answer: one
then: run 1ms
stands: S2.up
within: 1s
source: §5.2
aim: Any will do.

Which may crash, if S2 must stay up?

::: option one
do: crash S1
because: S2 is up.

S1
:::

::: option two
do: crash S2
instead: S2 is down.

S2
:::
:::
CLAIM
:::
"""


def write(folder: Path, says: str, holds: str, scenario: str = SCENARIO, actions: str = ACTIONS) -> Path:
    claim = f"\n::: claim\nsays: {says}\nholds: {holds}\n:::" if says else ""
    text = scenario.replace("ACTIONS", actions).replace("CLAIM", claim)
    return write_lesson(folder, LESSON, text, SETUP, "run 10s\n" if scenario is DESIGN else SOLUTION)


def lesson_with(folder: Path, *args: str, **kwargs: str) -> Lesson:
    return only_lesson(load(write(folder, *args, **kwargs)))


def problems(folder: Path, *args: str, **kwargs: str) -> list[str]:
    lesson = lesson_with(folder, *args, **kwargs)
    return check_scenario(lesson.scenarios[0], lesson).problems


@pytest.mark.parametrize(
    ("part", "says", "holds"),
    [
        ("text", "The term is 0", "max_term = 0 and max_term = {before}"),
        ("question", "S3 has voted for itself", "S3.role = candidate and S2.voted_for = none"),
        ("feedback", "It leads term", "leader = S3 and S3.term = {term} and S3.commit = 0"),
        ("reveal", "committed **one entry**", "S2.commit = 1"),
    ],
)
@pytest.mark.slow
def test_claim_is_evaluated_when_its_sentence_is_shown(tmp_path: Path, part: str, says: str, holds: str) -> None:
    assert problems(tmp_path / "true", says, holds) == []
    (problem,) = problems(tmp_path / "false", says, f"not ({holds})")
    assert problem.startswith(f"step elect: its {part} says")


def test_false_claim_is_reported_with_the_real_values(tmp_path: Path) -> None:
    assert problems(tmp_path, "one entry", "S2.commit = 2") == [
        "step elect: its reveal says 'one entry', but 'S2.commit = 2' is false: S2.commit is 1"
    ]


def test_scenario_without_actions_is_checked_against_its_solution(tmp_path: Path) -> None:
    (problem,) = problems(tmp_path, "one entry", "S2.commit = 1", actions="")
    assert problem.endswith("S2.commit is 0")


def test_feedback_of_a_design_is_checked_in_a_run_with_that_design(tmp_path: Path) -> None:
    assert problems(tmp_path / "true", "S2 is down", "not S2.up", DESIGN) == []
    (problem,) = problems(tmp_path / "false", "S2 is down", "S2.up", DESIGN)
    assert "its feedback says 'S2 is down'" in problem


def test_claim_must_quote_its_step(tmp_path: Path) -> None:
    (problem,) = problems(tmp_path, "two entries", "S2.commit = 1")
    assert "the claim 'two entries' is not in its text" in problem


def test_claim_cannot_use_a_value_that_is_remembered_later(tmp_path: Path) -> None:
    (problem,) = problems(tmp_path, "The term is 0", "max_term != {term}")
    assert "uses a value that is not remembered yet" in problem


def test_invalid_predicate_is_reported_with_its_line(tmp_path: Path) -> None:
    (lesson,) = load(write(tmp_path, "one entry", "S2.comit = 1")).lessons
    assert isinstance(lesson, BrokenLesson)
    assert "scenario.md:53:8" in lesson.reasons[0]


def test_question_on_an_abandoned_branch_must_be_worth_no_points() -> None:
    lesson = built_in_lessons().lesson("the-raft-algorithm")
    scenario = lesson.scenario("only-your-own-term")
    steps = tuple(
        replace(step, question=replace(step.question, points=1)) if step.id == "gone" else step
        for step in scenario.steps
    )
    (problem,) = check_scenario(replace(scenario, steps=steps), lesson).problems
    assert problem.startswith("question can-it-win is asked only before a rewind")


def test_claims_do_not_change_the_revision(tmp_path: Path) -> None:
    claimed, plain = lesson_with(tmp_path / "a", "one entry", "S2.commit = 1"), lesson_with(tmp_path / "b", "", "")
    assert claimed.scenarios[0].steps[0].claims
    assert claimed.revision.id == plain.revision.id
