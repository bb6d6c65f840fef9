"""Playback of a draft's preview up to the figure that its author is editing."""

from __future__ import annotations

from app.lab.live.fixed_runs import stop_at
from app.lab.live.guide import Guide
from app.lab.live.questions import submit_answer
from app.lab.live.room import Room
from app.learning.lessons.marks import LEARNER


async def play_steps(room: Room, guide: Guide, count: int) -> None:
    """Press the buttons of a draft's first steps, and give their questions the marked answers."""
    end = max((act.to or 0 for step in guide.scenario.steps[:count] for act in step.acts), default=0)
    async with room.writing():
        room.clock.moment = stop_at(end, LEARNER)
        while True:
            held = guide.held(room.branch)
            if held is not None and held.step < count:
                await submit_answer(room, guide, held.id, held.right_choice)
            elif room.branch.last_position >= end or not await room.run(None, lambda step: step.position >= end):
                break
        room.clock.moment = None
