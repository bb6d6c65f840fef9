"""Playback of a lesson's fixed run, which leads to the author's moment whatever the learner has done before."""

from __future__ import annotations

from app.common.errors import RequestError
from app.common.texts import Errors
from app.lab.live import branching
from app.lab.live.guide import Guide
from app.lab.live.playback_clock import StopPoint
from app.lab.live.room import Room
from app.learning.lessons.marks import LEARNER


def stop_at(position: int, who: str) -> StopPoint:
    """Return the point at which playback of the fixed run stops. Its actions are recorded as those of `who`."""
    return StopPoint(lambda view: view.world.position >= position, repeats_as=who)


async def play_to(room: Room, end: int) -> None:
    """Start to play the fixed run up to the end of an action. Raises RequestError."""
    room.check_steps()
    room.clock.pause()
    async with room.writing():
        _return_to_run(room, room.guide, end)
    room.clock.play_until(stop_at(end, LEARNER))


async def play_outcome(room: Room, step: int) -> None:
    """Play a step whose question has just been answered, if its only action has yet to begin."""
    if room.guide is not None and room.guide.progress(room.branch).step == step and room.clock.moment is None:
        acts = room.guide.scenario.steps[step].acts
        if len(acts) == 1 and acts[0].to is not None:
            await play_to(room, acts[0].to)


def _return_to_run(room: Room, guide: Guide | None, end: int) -> None:
    """Activate a branch from which the fixed run leads to the end of an action. The caller must hold the write lock.

    If the active branch has left the run or passed that end, the new one begins no later than the action does.
    """
    ends = [act.to for step in guide.scenario.steps for act in step.acts] if guide is not None else []
    if guide is None or end not in ends:
        raise RequestError("bad_act", Errors.unexpected(str(end)), where="text")
    branch = room.branch
    left_at = guide.left_run_at(branch)
    if left_at is None and branch.last_position <= end:
        return
    start = max((each for each in ends if each is not None and each < end), default=0)
    branching.fork(room, branch, start if left_at is None else min(start, left_at - 1), says=None)
    room.tell_progress()
