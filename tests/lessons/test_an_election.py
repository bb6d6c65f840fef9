"""Tests that the scenario "An election" works as described, regardless of seed and timing."""

from __future__ import annotations

import random
import re
from dataclasses import replace

import pytest

from app.learning.lesson_tools.trial import do_nothing
from app.learning.lessons import Scenario
from tests.catalogue import built_in_lessons
from tests.lessons.samples import Room

MINUTE = 60_000_000
SECOND = 1_000_000
STEPS = ["timeout", "votes", "third-vote", "split-vote", "next-term", "authority"]


@pytest.fixture(scope="module")
def scenario() -> Scenario:
    return built_in_lessons().lesson("the-raft-algorithm").scenario("an-election")


def test_steps_cover_timeout_votes_split_vote_and_authority(scenario: Scenario) -> None:
    assert [step.id for step in scenario.steps] == STEPS
    assert all(step.goals and step.acts for step in scenario.steps)
    assert [step.id for step in scenario.steps if step.question] == ["timeout", "votes", "split-vote", "authority"]
    assert all(question.aim for question in scenario.questions)


def test_doing_nothing_reaches_no_goal(scenario: Scenario) -> None:
    progress = do_nothing(scenario).progress
    assert (progress.step, progress.points) == (0, 0)


@pytest.mark.parametrize("seed", range(12))
def test_correct_answers_hold_for_other_seeds_and_timings(scenario: Scenario, seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 - this is a test
    room = Room(replace(scenario, setup=re.sub(r"seed=\d+", f"seed={seed}", scenario.setup)))

    def hesitate() -> None:
        room.run(chance.randrange(0, 2 * SECOND))

    def play_until_decided(question: str) -> None:
        while room.progress.answers.given.get(question) is None or not room.progress.answers.given[question].came_true:
            room.run(SECOND)
            assert room.branch.now_us < 5 * MINUTE

    def play_until_step(number: int) -> None:
        while room.progress.step < number:
            room.run(SECOND)
            assert room.branch.now_us < 5 * MINUTE

    hesitate()
    room.do("timeout S4", "crash S1", "crash S2", "crash S3")
    play_until_decided("two-of-two")
    hesitate()
    room.do("restart S1")
    play_until_step(3)
    hesitate()
    room.do("timeout S1", "timeout S4", "timeout S5")  # The current leader rejects its timeout.
    play_until_step(4)
    while not room.progress.mark("no-winner").met:
        room.run(SECOND)
        assert room.branch.now_us < 5 * MINUTE
    hesitate()
    room.do("restart S2", "restart S3")
    play_until_step(5)
    (leader,) = [
        server.node.name for server in room.session.world(room.branch).members() if server.node.role_name == "leader"
    ]
    room.do(f"pause {leader}")
    while "two-leaders" not in room.progress.answers.asked:
        room.run(SECOND)
        assert room.branch.now_us < 5 * MINUTE
    hesitate()
    room.do(f"resume {leader}")
    play_until_step(6)
    assert [answer.correct for answer in room.progress.answers.given.values()] == [True] * 4
