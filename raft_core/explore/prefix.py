"""Directed prefixes: schedules that start with a known failure pattern and continue at random."""

from typing import Final

from raft_core.explore.adversary import Adversary
from raft_core.explore.scene import Scene
from raft_core.explore.seeded_random import SeededRandom
from raft_core.explore.stories import Story
from raft_core.explore.strategies import ask
from raft_core.sim.intervention import ExpireElectionTimer, ExpireHeartbeatTimer, Intervention
from raft_core.sim.step import Step
from raft_core.sim.world import World

CALM: Final = 60
"""The number of fault-free steps before a story starts, enough for an election and a few commits."""

MAX_CALM: Final = 120
"""The number of steps after which a story starts even without a leader."""


class DirectedPrefix:
    """An adversary that waits, plays the start of a story, and then uses its random strategies."""

    __slots__ = ("_habits", "_scene", "_story", "_until")
    is_busy = False

    def __init__(self, world: World, random: SeededRandom, story: Story) -> None:
        self._scene = Scene(world, random)
        self._habits = Adversary(world, random)
        self._story = story
        self._until = random.between(CALM // 2, CALM)

    def next(self, step: Step | None) -> Intervention | None:
        """Return the intervention to apply after a step, or None."""
        scene = self._scene
        due = scene.due(at_once=step is None)
        if due is not None:
            return due
        if self._until >= 0:
            position, leads = scene.world.position, bool(scene.leaders())
            if position < self._until or (position < MAX_CALM and not leads):
                return self._pass_time(leads)
            self._until = -1
            self._story.plan(scene)
        if step is not None and scene.follows and (act := scene.followed(step)) is not None:
            return act
        return self._habits.next(step)

    def _pass_time(self, leads: bool) -> Intervention | None:
        """Send occasional requests during the fault-free phase, and expire a timer if timers are manual."""
        scene, random = self._scene, self._scene.random
        if scene.world.settings.timers == "manual" and random.happens(10):
            if not leads:
                return ExpireElectionTimer(random.pick(scene.world.members()).id)
            return ExpireHeartbeatTimer(scene.leaders()[0].id)
        return ask(scene) if leads and random.happens(10) else None
