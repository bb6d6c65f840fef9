"""The periods in which the lab plays a room's lesson for the learner. All functions need the write lock."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from app.lab.live.room import Room
from app.lab.saving.records import SkippingBegan, SkippingEnded
from app.learning.lessons import Question
from raft_core.trace.record import Skipped


def begin_skipping(room: Room, skipped: Skipped) -> None:
    """Pass these goals and questions on the active branch and its new forks, until `end_skipping` is called."""
    if room.guide is not None:
        for question in room.guide.visited.begin_skipping(room.branch.id, skipped):
            room.tell_question(question)
        room.guide.catch_up(room.branch)
        room.tell_progress()


def end_skipping(room: Room, step: int | None) -> None:
    """Give the lesson back to the learner. `step` is the index of the step that has been opened, if any."""
    if room.guide is not None:
        room.guide.visited.end_skipping(step)
        room.tell(room.guide.goals(room.branch), "goals", for_newcomers=True)
        room.notify_owner()


@asynccontextmanager
async def skipping(room: Room, skipped: Skipped, step: int | None = None) -> AsyncIterator[None]:
    """Skip goals and questions within a block, and save that. The block opens `step`, or gets as close as it can."""
    await room.log.act(
        room.branch,
        SkippingBegan(branch=room.branch.id, goals=sorted(skipped.goals), questions=sorted(skipped.questions)),
    )
    begin_skipping(room, skipped)
    try:
        yield
    finally:
        if step is not None and room.guide is not None:
            step = min(step, room.guide.progress(room.branch).step)
        room.log.mark(room.branch)
        room.log.note(SkippingEnded(branch=room.branch.id, step=step))
        end_skipping(room, step)


async def skip_question(room: Room, question: Question) -> None:
    """Close an open question on the active branch without an answer. Other branches can still ask it."""
    async with skipping(room, Skipped(questions=frozenset({question.id}))):
        room.notify_owner()
