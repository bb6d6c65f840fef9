"""A run that was stopped in the middle of a lesson's action continues to the same point after a replay."""

from random import Random

import pytest

from app.common.monitoring.metrics import Metrics
from app.lab.live.opening import OpenRoomRequest, open_room
from app.learning.lessons.lab_moves import LAB_MOVES
from app.site.services import InlineWorkers
from raft_core.trace.record import write_trace
from tests.app.curious import Learner
from tests.app.round_player import story
from tests.app.watching import ask
from tests.catalogue import built_in_lessons

SCENARIOS = [
    (lesson.id, scenario.id)
    for lesson in built_in_lessons().working
    for scenario in lesson.scenarios
    if any(act.plays for step in scenario.steps for act in step.acts)
]


async def continue_elsewhere(learner, settings):
    room = learner.room
    trace = write_trace(room.session, room.branch, room.header(room.branch), learner.guide.extras(room.branch))
    wish = OpenRoomRequest(trace=trace, resume=True)
    return Learner(await open_room(wish, built_in_lessons(), settings, Metrics(), InlineWorkers()))


async def finish_action(learner):
    """Play to the stopping point, and return its position and time."""
    room = learner.room
    room.clock.pauses_for_texts = True
    await learner.answer_if_asked()
    while (moment := room.clock.moment) is not None:
        room.clock.play_until(moment)
        room.clock.fast_forward(moment.time_us)
        await learner.answer_if_asked()
    room.clock.hold()
    return room.branch.last_position, room.branch.now_us


class Interrupter(Learner):
    """A learner who stops each action at a random moment, and compares the room with a replayed one."""

    async def press(self, act, step):
        room = self.room
        if not (act.until or act.for_us) or self.rewound is not None:
            return await super().press(act, step)
        await self.answer_if_asked()
        before = len(room.branch.recorded)
        await ask(
            room,
            self.viewer,
            type="act",
            request=1,
            text=act.text,
            speed=1,
            branch=room.branch.id,
            position=None,
            pauses=True,
        )
        if moment := room.clock.moment:
            room.clock.fast_forward(min(moment.time_us, room.branch.now_us + self.dice.choice([1, 1_000, 400_000])))
        room.clock.hold("question" if self.progress.held else None, comes_back=True)
        if room.clock.moment is not None:
            other = await continue_elsewhere(self, self.settings)
            assert not other.room.clock.playing
            if act.lines and len(room.branch.recorded) > before and not any(map(LAB_MOVES.fullmatch, act.lines)):
                assert await finish_action(other) == await finish_action(self), act.text
            else:
                # No line of the trace shows this action, so the lab offers its button again.
                assert other.room.clock.moment is None, act.text
                await other.press(act, step)
                await finish_action(self)
                assert (other.progress.step, other.progress.points) == (self.progress.step, self.progress.points), (
                    act.text
                )
        await finish_action(self)
        assert (await continue_elsewhere(self, self.settings)).room.clock.moment is None, act.text
        return None


@pytest.mark.slow
@pytest.mark.ci_sample("1", "7", "10")
@pytest.mark.parametrize("seed", range(len(SCENARIOS)))
@story
async def test_an_action_ends_where_it_would_have_ended(make_settings, seed):
    settings = make_settings(max_rate=10_000)
    learner = await Interrupter.open(settings, *SCENARIOS[seed])
    learner.settings, learner.dice = settings, Random(seed)  # noqa: S311
    for step, each in enumerate(learner.guide.scenario.steps):
        if each.solution:
            break
        await learner.follow(step)
