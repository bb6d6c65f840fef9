"""A learner who changes what a step assumes gets no false verdict, and a way back."""

import asyncio
from random import Random

import pytest

from app.common.errors import RequestError
from app.learning.judging.matching import best_replay
from app.learning.lessons.questions.prediction import Prediction
from raft_core.trace.read import read_trace
from raft_core.trace.record import write_trace
from tests.app.curious import Learner, wrong_choice
from tests.app.round_player import story
from tests.app.watching import news
from tests.catalogue import built_in_lessons

SCENARIOS = [(lesson.id, each.id) for lesson in built_in_lessons().working for each in lesson.scenarios]


QUESTION = "five-two-down"


async def at_the_question(settings):
    """Return a learner who is asked whether five voters commit a write after two failures. The answer is `commits`."""
    learner = await Learner.open(settings, "raft-in-practice", "what-another-server-buys")
    await learner.follow(0)
    await learner.follow(1)
    await learner.press(learner.guide.scenario.steps[2].acts[0], 2)
    for line in ("crash S2", "crash S3", "client c1 put x 5"):
        await learner.do(line)
    assert learner.progress.held.id == QUESTION
    return learner


@story
async def test_a_stray_crash_disturbs_an_open_question_which_is_asked_again(make_settings):
    learner = await at_the_question(make_settings())
    await learner.do("crash S4")
    frames = {frame["type"]: frame for frame in news(learner.viewer.cursor)}
    assert frames["goals"]["unexpected"] == ["crash S4"]
    assert (frames["question"]["state"], frames["question"]["disturbed"]) == ("open", True)
    with pytest.raises(RequestError, match="question"):
        await learner.do("run 30s")

    await learner.restart(2)
    await learner.follow(2)
    assert learner.frame_of(QUESTION).state == "right"


@pytest.mark.parametrize("verb", ["client", "deliver", "heartbeat"])
@story
async def test_a_harmless_intervention_leaves_a_question_open_to_answers(make_settings, verb):
    learner = await at_the_question(make_settings())
    await learner.do("heartbeat S1")
    lines = {"client": "client c2 get x", "deliver": "deliver S1>S4", "heartbeat": "heartbeat S1"}
    await learner.do(lines[verb])
    assert not learner.frame_of(QUESTION).disturbed

    await learner.answer(QUESTION, "commits")
    await learner.do("run 60s")
    assert learner.frame_of(QUESTION).state == "right"


@pytest.mark.parametrize(("choice", "verdict"), [("commits", "right"), ("waits", "wrong")])
@story
async def test_a_crash_after_the_answer_gives_no_verdict_and_no_second_try(make_settings, choice, verdict):
    learner = await at_the_question(make_settings())
    await learner.answer(QUESTION, choice)
    await learner.do("crash S4")
    await learner.do("run 60s")
    frame = learner.frame_of(QUESTION)
    assert (frame.state, frame.disturbed, frame.came_true, frame.feedback) == ("locked", True, None, None)

    await learner.restart(2)
    with pytest.raises(RequestError, match="already"):
        await learner.answer(QUESTION, "commits")
    await learner.follow(2)
    frame = learner.frame_of(QUESTION)
    assert (frame.state, frame.chosen, frame.disturbed) == (verdict, choice, False)


@pytest.mark.slow
def test_the_trace_of_a_disturbed_run_earns_no_point_for_the_false_answer(make_settings):
    async def story():
        settings = make_settings()
        learner = await at_the_question(settings)
        await learner.answer(QUESTION, "waits")
        await learner.do("crash S4")
        await learner.do("run 60s")
        room = learner.room
        return write_trace(room.session, room.branch, room.header(room.branch), room.guide.extras(room.branch))

    scenario = built_in_lessons().lesson("raft-in-practice").scenario("what-another-server-buys")
    replay, verification = best_replay(read_trace(asyncio.run(story())), [scenario])
    assert verification.identical
    assert replay.progress.answer_to(QUESTION).correct is None


@story
async def test_a_restart_does_not_reach_a_step_that_the_learner_has_not(make_settings):
    learner = await Learner.open(make_settings(), "raft-in-practice", "what-another-server-buys")
    await learner.restart(3)
    assert (learner.progress.step, learner.progress.points) == (0, 0)


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "scenario"), SCENARIOS)
@story
async def test_a_false_answer_is_never_right_and_a_restart_leads_to_the_end(make_settings, lesson, scenario):
    dice = Random(scenario)  # noqa: S311
    settings = make_settings(max_rate=10_000)
    learner = await Learner.open(settings, lesson, scenario, choose=wrong_choice)
    for at, step in enumerate(learner.guide.scenario.steps):
        await learner.follow_carelessly(at, dice)
        await learner.restart(at)
        await learner.follow(at)
        assert learner.progress.step > at, f"restarting {step.id} does not lead to its end"
        assert not learner.guide.goals(learner.room.branch).unexpected
    for answer in learner.progress.given:
        assert answer.came_true is not None, f"{answer.question.id} has no verdict"
        if answer.choice is not None:
            assert answer.correct is not isinstance(answer.question, Prediction), answer.question.id


@story
async def test_a_button_that_is_tried_again_is_not_blamed(make_settings):
    learner = await Learner.open(make_settings(), "the-raft-algorithm", "only-your-own-term")
    await learner.press(learner.guide.scenario.steps[0].acts[0], 0)
    for line in ("crash S2", "partition S1 S2 | S3 S4 S5", "heal", "partition S1 S2 | S3 S4 S5"):
        await learner.do(line)
    assert learner.guide.goals(learner.room.branch).unexpected == ["crash S2", "heal"]
