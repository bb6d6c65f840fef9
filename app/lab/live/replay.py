"""Replay of a trace's actions and answers in a new room."""

from __future__ import annotations

import contextlib
from collections import deque
from collections.abc import Sequence
from typing import Final

from app.common.errors import RequestError
from app.common.texts import Errors, Legal, Locations
from app.common.wire.server import Replay
from app.lab.live.room import Room
from app.lab.live.skipping import begin_skipping, end_skipping
from app.learning.judging.matching import best_version
from app.learning.lessons import Scenario
from app.learning.lessons.marks import LEARNER
from app.learning.lessons.recorded import RecordedAnswers
from raft_core.trace.read import Trace, TraceError, read_trace
from raft_core.trace.record import Declined
from raft_core.trace.replay import ReplayError
from raft_core.trace.replay import replay as do_again
from raft_core.trace.verify import Verification, verify

YIELD_EVERY: Final = 64


def read(text: str) -> Trace:
    """Parse a trace. Raises RequestError with the line number if it is invalid."""
    try:
        return read_trace(text)
    except TraceError as error:
        says = Errors.not_a_trace(line=error.line, reason=error.says)
        raise RequestError(
            "bad_trace", says, where=Locations.line(error.line), legal=Legal.trace_file(), status=422
        ) from None


def verified(text: str) -> Verification:
    """Verify a trace by replaying it. Call this in a worker process, because it repeats the whole run."""
    return verify(read_trace(text))


def best_version_of(text: str, versions: Sequence[Scenario]) -> int:
    """Return the index of the scenario version that fits a trace best. Call this in a worker process."""
    return best_version(read_trace(text), versions)


async def replay(room: Room, trace: Trace, verification: Verification) -> None:
    """Replay a trace in a room, stopping before the first position at which verification failed."""
    end = verification.position - 1 if verification.position is not None else trace.end["position"]
    async with room.writing():
        if trace.skipped:
            begin_skipping(room, trace.skipped)
        # The verification result already reports the error.
        with contextlib.suppress(ReplayError):
            await _replay_steps(room, trace, end)
        if trace.skipped:
            end_skipping(room, None)
        if verification.position is not None:
            # The trace's end time belongs to steps that were not replayed.
            room.branch.now_us = room.session.world(room.branch).time_us
    if room.guide is not None:
        room.guide.resume_planned_actions(room.branch)
        for question in room.guide.asked(room.branch):
            room.tell_question(question)
    room.replay = Replay(
        verified=verification.identical,
        says=room.words(verification.says),
        position=verification.position,
        steps=room.branch.last_position,
        interventions=len(trace.records),
        answers=len(trace.answers),
        findings=len(trace.end["findings"]),
        participant=trace.header.participant,
        created=trace.header.created,
    )


async def _replay_steps(room: Room, trace: Trace, end: int) -> None:
    """Replay the steps up to `end`, applying interventions and answers at their recorded positions."""
    answers, declined = RecordedAnswers(trace.answers), deque(trace.declined)
    _replay_lesson(room, declined, answers, 0)
    for step in do_again(room.session, room.branch, trace.records, end, trace.end["time_us"]):
        room.take(step)
        _replay_lesson(room, declined, answers, step.position)
        if step.position % YIELD_EVERY == 0:
            await room.give_way()


def _replay_lesson(room: Room, declined: deque[Declined], answers: RecordedAnswers, position: int) -> None:
    """Apply the answers and refused directives recorded at a position. A refusal may trigger the next question."""
    _answer(room, answers, position)
    while declined and declined[0].position <= position:
        refused = declined.popleft()
        room.observe(refused.rule, refused.directive, refused.who or LEARNER)
        _answer(room, answers, position)


def _answer(room: Room, answers: RecordedAnswers, position: int) -> None:
    given = answers.due(room.guide.progress(room.branch), position) if room.guide is not None else None
    if room.guide is not None and given is not None:
        # The lesson may have changed since and no longer offer this answer.
        with contextlib.suppress(RequestError):
            choice = given.choice or given.late_choice or None
            room.guide.answer(room.branch, given.question, choice, given.answered_s, is_late=bool(given.late_choice))
            if room.guide.scenario.run is not None:
                room.tell_progress()
                _answer(room, answers, position)
