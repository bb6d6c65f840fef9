"""Playback stops at a step's figure or, if it has none, at the moment that a verdict or a conclusion describes."""

import asyncio
from dataclasses import replace

import pytest

from app.lab.live import playback_clock
from app.lab.live.room import Room
from tests.app.curious import Learner
from tests.app.round_player import story
from tests.app.watching import ask
from tests.catalogue import built_in_lessons

SCENARIOS = [(lesson.id, each.id) for lesson in built_in_lessons().working for each in lesson.scenarios]


@pytest.fixture(autouse=True)
def _no_waiting(monkeypatch):
    """Make the room's clock tick without delay, as if a minute had passed each time."""
    monkeypatch.setattr(playback_clock, "GATHER_S", 0)
    monkeypatch.setattr(playback_clock, "MAX_WAIT_S", 0)
    monkeypatch.setattr(playback_clock.PlaybackClock, "_passed_s", lambda *_: 60)


class Watcher(Learner):
    """A learner who plays actions, and records the position at which each verdict first appears."""

    def __init__(self, room):
        super().__init__(room)
        self.stops = {}

    async def rest(self):
        while self.room.clock.playing:  # noqa: ASYNC110 - the clock has no event for stopping
            await asyncio.sleep(0)
        for answer in self.progress.given:
            if answer.came_true is None or answer.question.id in self.stops:
                continue
            frame, at = self.frame_of(answer.question.id), answer.question.step
            if self.guide.scenario.steps[at].figure is None or frame.repair:
                self.stops[frame.id] = (frame.stopped_at or frame.position, self.room.branch.last_position)
            elif figure := self.progress.figures.get(at):
                self.stops[frame.id] = (figure.position, self.room.branch.last_position)

    async def send(self, text, position=None, **fields):
        frame = {"type": "act", "request": 1, "text": text, "speed": 20, "branch": self.room.branch.id}
        await ask(self.room, self.viewer, **frame, position=position, **{"pauses": True, **fields})
        await self.rest()

    async def play(self):
        await ask(self.room, self.viewer, type="play", speed=20, pauses=True)
        await self.rest()

    async def finish(self):
        """Answer questions and press Go on, until the action is over."""
        while (held := self.progress.held) is not None or self.room.clock.moment is not None:
            await (self.play() if held is None else self.answer(held.id, held.right_choice))
            await self.rest()

    async def follow(self, step):
        position = None
        for act in self.guide.scenario.steps[step].acts:
            await self.finish()
            if not act.rewinds:
                await self.send(act.text, position)
            position = self.progress.began[step] if act.rewinds else None
        await self.finish()


@pytest.mark.slow
@pytest.mark.parametrize(("lesson", "scenario"), SCENARIOS)
def test_playback_stops_at_every_verdict_and_the_points_stay(make_settings, lesson, scenario):
    async def take():
        learner = await Watcher.open(make_settings(max_rate=10_000), lesson, scenario)
        for step in range(len(learner.guide.scenario.steps)):
            await learner.follow(step)
        return learner

    learner = asyncio.run(take())
    assert set(learner.stops) == {question.id for question in learner.guide.scenario.questions}
    assert {question: stop for question, stop in learner.stops.items() if stop[0] != stop[1]} == {}
    assert learner.progress.is_complete
    assert all(answer.correct for answer in learner.progress.given)


async def without_figures(settings, lesson, scenario):
    """Return a learner in a scenario whose steps have no figures, like those of an instructor's own lesson."""
    opened = (await Watcher.open(settings, lesson, scenario)).room
    steps = tuple(replace(step, figure=None) for step in opened.guide.scenario.steps)
    plain = opened.guide.lesson, replace(opened.guide.scenario, steps=steps)
    return Watcher(Room(opened.session.timeline.scenario, opened.settings, opened.metrics, lesson=plain))


async def before_the_restart(settings):
    """Return a learner who has predicted what S2 knows after a restart."""
    learner = await without_figures(settings, "raft-in-practice", "what-the-disk-must-remember")
    for act in learner.guide.scenario.steps[0].acts[:3]:
        await learner.send(act.text)
    await learner.finish()
    return learner


@story
async def test_the_rest_of_an_action_waits_if_its_gesture_has_decided_the_question(make_settings):
    learner = await before_the_restart(make_settings())
    began = learner.room.branch.last_position
    await learner.do("restart S2")
    await learner.send("play until S2.commit > 0", began=began)
    assert learner.room.branch.last_position == began + 1
    await learner.play()
    assert learner.room.branch.last_position > began + 1
    assert learner.room.clock.moment is None


@story
async def test_play_without_an_action_stops_at_the_conclusion(make_settings):
    learner = await without_figures(make_settings(), "the-raft-algorithm", "only-your-own-term")
    first, second = learner.guide.scenario.steps[0].acts
    await learner.send(first.text)
    await learner.send("; ".join((*second.lines, "play")))
    assert learner.progress.began[1:] == [learner.room.branch.last_position]


@story
async def test_an_action_plays_to_its_end_for_a_program_that_does_not_ask_for_pauses(make_settings):
    learner = await before_the_restart(make_settings())
    began = learner.room.branch.last_position
    await learner.send("restart S2; play until S2.commit > 0", pauses=False)
    assert learner.room.branch.last_position > began + 1
    assert learner.room.clock.moment is None
