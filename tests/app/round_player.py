"""Plays a round of Invent Raft in a room."""

import asyncio
from functools import wraps

from app.learning.lessons.attacks import solution_attack
from raft_core.trace.record import write_trace
from tests.app.curious import Learner
from tests.app.watching import ask

LESSON = "invent-raft"
HOUR_US = 3_600_000_000


class Player(Learner):
    """A learner whose turns take no real time."""

    @classmethod
    async def at_the_attack(cls, make_settings, scenario="whose-log"):
        player = await cls.open(make_settings(max_rate=10_000), LESSON, scenario)
        await player.follow(0)
        return player

    @classmethod
    async def at_the_repair(cls, make_settings, scenario="whose-log"):
        player = await cls.at_the_attack(make_settings, scenario)
        await player.move(*solution_attack(player.guide.scenario, player.guide.scenario.question("rule")))
        return player

    @property
    def repair(self):
        return self.frame_of("rule")

    @property
    def trace(self):
        room = self.room
        return write_trace(room.session, room.branch, room.header(room.branch), self.guide.extras(room.branch))

    def watch(self):
        if self.room.clock.playing:
            self.room.clock.fast_forward(self.room.branch.now_us + HOUR_US)

    async def move(self, *lines):
        for line in lines:
            await self.do(line)
            self.watch()

    async def choose_repair(self, choice):
        await self.answer("rule", choice)
        self.watch()

    async def go_on(self):
        await ask(self.room, self.viewer, type="play", speed=1, pauses=True)
        self.watch()


def story(test):
    """Run an asynchronous test in an event loop of its own."""

    @wraps(test)
    def run(*args, **kwargs):
        asyncio.run(test(*args, **kwargs))

    return run
