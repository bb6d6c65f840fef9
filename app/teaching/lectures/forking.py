"""Creation of a private room by replaying another room up to a position."""

from __future__ import annotations

import asyncio
import contextlib
from collections import deque
from collections.abc import Mapping
from time import monotonic, time
from typing import Final

from app.common.errors import RequestError
from app.common.languages import Words
from app.lab.live.guide import Guide
from app.lab.live.room import Room
from app.lab.live.skipping import begin_skipping, end_skipping
from app.learning.lessons.marks import PRESENTER
from raft_core.sim.timeline import Branch
from raft_core.trace.record import Declined
from raft_core.trace.replay import replay

SLICE_S: Final = 0.004
"""The maximum time to compute before yielding to the event loop."""

Choices = Mapping[str, str | None]
"""A student's answers, by question; None is a skip."""


async def fork_room(source: Room, branch: Branch, position: int | None, answers: Choices, words: Words) -> Room:
    """Return a copy of a room's branch up to `position`, or up to its end if that is None.

    The copy has the same lesson, with the student's own `answers`. Unanswered questions stay open, or are skipped if
    the run has already decided them.
    """
    async with source.writing():
        session = source.session
        at_edge = position is None or position >= branch.last_position
        end = branch.last_position if position is None else position
        time_us = branch.now_us if at_edge else session.timeline.world(branch, end).time_us
        records = [record for record in session.timeline.recorded(branch) if record.position <= end]
        designs = _designs(source.guide, branch)
        declined = deque(source.guide.declined(branch) if source.guide is not None else ())
        skipped = source.guide.progress(branch).skipped if source.guide is not None else None
    lesson = (source.guide.lesson, source.guide.scenario) if source.guide is not None else None
    scenario = session.timeline.scenario
    room = Room(scenario, source.settings, source.metrics, source.title, lesson, source.workers, words)
    async with room.writing():
        choices, began = {**_without_repairs(room.guide, answers), **designs}, monotonic()
        if skipped:
            begin_skipping(room, skipped)
        _replay_lesson(room, declined, choices)
        for step in replay(room.session, room.branch, records, end, time_us):
            room.take(step)
            _replay_lesson(room, declined, choices)
            if monotonic() - began > SLICE_S:
                await asyncio.sleep(0)
                began = monotonic()
        if skipped:
            end_skipping(room, None)
        if room.guide is not None and source.guide is not None:
            room.guide.repairs.attacks = source.guide.repairs.attacks | room.guide.repairs.attacks
            room.guide.resume_planned_actions(room.branch)
    return room


def _without_repairs(guide: Guide | None, answers: Choices) -> dict[str, str | None]:
    """Return a student's answers without their votes for repairs, each of which would need a run of its own."""
    questions = guide.scenario.questions if guide is not None else ()
    repairs = {question.id for question in questions if question.rewinds}
    return {question: choice for question, choice in answers.items() if question not in repairs}


def _designs(guide: Guide | None, branch: Branch) -> dict[str, str | None]:
    """Return the answers to design questions. They configure the run, so they override the student's own."""
    if guide is None:
        return {}
    return {
        answer.question.id: answer.choice for answer in guide.progress(branch).given if answer.question.is_per_branch
    }


def _replay_lesson(room: Room, declined: deque[Declined], choices: Choices) -> None:
    """Apply the answers and refused directives of the latest position. A refusal may trigger the next question."""
    _answer(room, choices)
    while declined and declined[0].position <= room.branch.last_position:
        refused = declined.popleft()
        room.observe(refused.rule, refused.directive, PRESENTER)
        _answer(room, choices)


def _answer(room: Room, choices: Choices) -> None:
    """Apply the student's answer to the open question, if there is one."""
    guide = room.guide
    if guide is None:
        return
    progress = guide.progress(room.branch)
    held = progress.held or progress.repairable
    if held is not None and held.id in choices and (held is progress.held or choices[held.id] is not None):
        # The answer may come from a branch with other options. The question then stays open.
        with contextlib.suppress(RequestError):
            room.tell_question(guide.answer(room.branch, held.id, choices[held.id], int(time())))
            if guide.scenario.run is not None:
                room.tell_progress()
                _answer(room, choices)
