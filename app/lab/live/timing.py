"""*Earlier or later?* in a room: the bands of an action, the run of one moment, and that run as a branch."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import orjson

from app.common.errors import RequestError
from app.common.languages import Words
from app.common.texts import Errors
from app.common.wire.browser import MoveAction, PreviewMove, SweepAction
from app.common.wire.server import Timing, TimingBand, TimingEvent, TimingRow, TimingSubject
from app.lab.live import branching
from app.lab.live.alternatives import copy_to_branch, end_keyframe
from app.lab.live.analyses import Analysis
from app.lab.live.answers import run_of
from app.lab.live.room import Room
from app.learning.explain.causes import may_move_action
from app.learning.explain.client_words import ClientWords
from raft_core.analysis.facts.action_sentences import describe_action
from raft_core.analysis.facts.actions import RunAction
from raft_core.analysis.reruns.moved_run import MovedRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.sweep.row import Band, BandRow
from raft_core.analysis.sweep.subjects import SweepSubject, choose_subject, list_subjects
from raft_core.analysis.sweep.sweep import Sweep, find_gesture
from raft_core.analysis.sweep.texts import Sweeps
from raft_core.analysis.work import Work
from raft_core.phrase import Phrase
from raft_core.sim.timeline import Branch, Recorded

BUDGET_S: Final = 0.1
"""The time for which one request fills a sweep. Its reply has the bands so far."""


@dataclass(slots=True, frozen=True)
class OpenSweep:
    """A sweep with the sentence of its action, the subjects to choose from, and the work that fills it."""

    sweep: Sweep
    says: Phrase
    subjects: list[SweepSubject]
    filling: Analysis[None]


async def timing_frame(room: Room, branch: Branch, frame: SweepAction, words: Words) -> Timing:
    """Fill a sweep a little further, and return its bands."""
    t = ClientWords(words, room.session.world(branch))
    opened = await _open(room, branch, frame)
    await opened.filling.advance(BUDGET_S)
    sweep = opened.sweep
    action = RunAction(sweep.gesture)
    return Timing(
        request=frame.request,
        is_complete=opened.filling.work.is_complete,
        directive=action.script,
        kind=action.kind,
        says=t(opened.says),
        time_us=sweep.gesture[0].time_us,
        subject=sweep.subject.position,
        subjects=[TimingSubject(position=each.position, name=words(each.name)) for each in opened.subjects],
        rows=[_describe_row(row, t) for row in sweep.rows],
        events=[TimingEvent(time_us=time_us, says=t(says)) for time_us, says in sweep.rows[0].events],
    )


async def moved_run_frame(room: Room, branch: Branch, frame: PreviewMove, words: Words) -> str:
    """Return the encoded `other_run` frame for one moment. The room does not change."""
    sweep, moved = await play_moved_run(room, branch, frame)
    texts = {"says": words(sweep.judge(moved).says), "notes": " ".join(map(words, sweep.list_notes(moved)))}
    reply = {"type": "other_run", "request": frame.request, **texts, "end": end_keyframe(moved.run)}
    return orjson.dumps(reply).decode()


async def keep_moved_run(room: Room, branch: Branch, frame: MoveAction) -> Phrase:
    """Make the run of one moment a branch, activate it, and say how it ends. The caller must hold the write lock."""
    if room.guide is not None:
        # A lesson judges each new branch as the learner's own work.
        raise RequestError("not_here", Errors.no_moved_run_in_lesson(), where="type")
    sweep, moved = await play_moved_run(room, branch, frame)
    if frame.time_us == sweep.gesture[0].time_us and not frame.with_raft:
        branching.activate(room, branch)
    else:
        key = branch.id, frame.action, frame.now, frame.time_us, frame.with_raft
        await copy_to_branch(room, branch, key, moved.run, moved.fork_position)
    return sweep.judge(moved).says


async def _open(room: Room, branch: Branch, frame: SweepAction | PreviewMove | MoveAction) -> OpenSweep:
    """Return the sweep that a frame names. Raises RequestError if it has no action, or would answer a question."""
    run = run_of(room, branch)
    try:
        gesture = find_gesture(run, frame.action)
    except ValueError:
        raise RequestError("unknown_action", Sweeps.not_movable(), where="action") from None
    if room.guide is not None and not may_move_action(room.guide.progress(branch), gesture[-1].directive):
        raise RequestError("question_open", Errors.answer_before_other_run())
    key = branch.id, frame.action, frame.subject, frame.now
    return await room.answers.get(key, _prepare(room, run, gesture, frame.subject), "sweep")


def _prepare(room: Room, run: Run, gesture: list[Recorded], subject: int | None) -> Work[OpenSweep]:
    subjects = yield from list_subjects(run, gesture[-1].position)
    sweep = Sweep(run, gesture, choose_subject(run, subjects, subject))
    says, filling = describe_action(run.session.timeline, run.branch, RunAction(gesture)), sweep.fill()
    yield
    yield from sweep.rows[0].fill_first(filling)
    return OpenSweep(sweep, says, subjects, room.answers.create(filling))


async def play_moved_run(room: Room, branch: Branch, frame: PreviewMove | MoveAction) -> tuple[Sweep, MovedRun]:
    """Return the run of one moment with its sweep."""
    opened = await _open(room, branch, frame)
    sweep = opened.sweep
    row = sweep.rows[-1 if frame.with_raft else 0]
    await room.answers.create(row.fill_first(opened.filling.work.join())).advance()
    if not row.outcomes:
        raise RequestError("sweep_limit", Errors.too_much_to_repeat(), where="action")
    time_us = frame.time_us if frame.time_us is None else row.clamp(frame.time_us)
    return sweep, await room.answers.get((row, time_us), sweep.play(row, time_us), "moment")


def _describe_row(row: BandRow, words: Words) -> TimingRow:
    bands = [_describe_band(row, band, words) for band in row.bands]
    return TimingRow(
        with_raft=row.is_raft, is_sample=row.is_sample, tried=len(row.outcomes), moments=row.moments, bands=bands
    )


def _describe_band(row: BandRow, band: Band, words: Words) -> TimingBand:
    outcome = band.outcome
    tried = (each for each in row.outcomes if band.start_us <= each <= band.end_us and row.outcomes[each] == outcome)
    return TimingBand(
        start_us=band.start_us,
        end_us=band.end_us,
        middle_us=min(tried, key=lambda each: abs(2 * each - band.start_us - band.end_us)),
        says=words(outcome.says),
        kind=outcome.kind,
        harm=outcome.harm,
        border=words(band.border) if band.border else None,
    )
