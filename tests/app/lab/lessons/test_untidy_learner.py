"""A learner who makes stray moves around each planning step can still finish every core scenario."""

from contextlib import suppress
from random import Random

import pytest

from app.common.errors import RequestError
from tests.app.curious import Learner
from tests.app.round_player import story
from tests.catalogue import built_in_lessons

PLANNED = [
    (lesson.id, scenario.id)
    for lesson in built_in_lessons().working
    for scenario in lesson.core
    if any(step.solution for step in scenario.steps)
]
"""The other core scenarios get their stray moves in test_disturbed_steps.py."""
STRAY_MOVES = 3


async def make_stray_moves(learner, at, dice):
    for _ in range(STRAY_MOVES):
        # A move may be refused, such as the crash of a server that is down.
        with suppress(RequestError):
            await learner.stray(dice, at, learner.guide.scenario.steps[at].acts)


async def finish_step(learner, at):
    """Press the step's buttons. If they do not lead to its end, choose "Start this step again" and repeat them."""
    with suppress(RequestError):
        await learner.follow(at)
    question = learner.guide.scenario.steps[at].question
    if learner.progress.step <= at or (question and not learner.progress.is_decided(question.id)):
        await learner.restart(at)
        await learner.follow(at)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
@pytest.mark.parametrize(("lesson", "scenario"), PLANNED)
@story
async def test_stray_moves_around_a_planning_step_do_not_block_the_scenario(make_settings, lesson, scenario, seed):
    dice = Random(f"{scenario} {seed}")  # noqa: S311
    learner = await Learner.open(make_settings(max_rate=10_000), lesson, scenario)
    for at, step in enumerate(learner.guide.scenario.steps):
        if step.solution:
            await make_stray_moves(learner, at, dice)
        await finish_step(learner, at)
        assert learner.progress.step > at, f"{step.id} cannot be finished"
        if step.solution:
            await make_stray_moves(learner, at, dice)
    assert [answer.correct for answer in learner.progress.given] == [True] * len(learner.guide.scenario.questions)
