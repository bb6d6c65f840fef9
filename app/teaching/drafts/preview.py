"""Playback of a draft's preview up to the figure that its author is editing."""

from __future__ import annotations

from app.lab.live.directives import run_directive
from app.lab.live.guide import Guide
from app.lab.live.questions import submit_answer
from app.lab.live.room import Room
from raft_core.script import parse_directive


async def play_steps(room: Room, guide: Guide, count: int) -> None:
    """Press the buttons of a draft's first steps, and give their questions the marked answers."""

    async def may_go_on() -> bool:
        held = guide.held(room.branch)
        if held is not None and held.step < count:
            await submit_answer(room, guide, held.id, held.right_choice)
        return guide.held(room.branch) is None

    async with room.writing():
        for act in (act for step in guide.scenario.steps[:count] for act in step.acts):
            for line in act.lines:
                if await may_go_on():
                    await run_directive(room, room.branch, parse_directive(line))
            until_us = room.branch.now_us + (act.for_us or 0)
            while act.plays and await may_go_on() and await room.run(until_us, lambda _: False):
                pass
            # The next step's question opens at the last event, which is before the end of the button's time.
            if room.session.next_due_us(room.branch) > until_us:
                await room.run(until_us, lambda _: False)
