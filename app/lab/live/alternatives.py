"""The runs without one action, or with Raft's rule: shown in place of a room's own, or kept as a branch."""

from __future__ import annotations

from collections.abc import Hashable
from dataclasses import replace
from typing import Final

import orjson

from app.common.errors import RequestError
from app.common.languages import Words
from app.common.texts import Errors
from app.common.wire.browser import Preview, WhatIf
from app.lab.live import branching
from app.lab.live.answers import list_answers, run_of
from app.lab.live.branching import check_position
from app.lab.live.broadcast import keyframe_document
from app.lab.live.commits import Commits
from app.lab.live.directives import run_directive
from app.lab.live.room import Room
from app.lab.live.stream import Stream
from app.learning.explain.causes import awaits_answer, subject_of, words_for
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.alternative import Alternative, Counterfactual, find_last_repeated, play_alternative
from raft_core.analysis.why.model import WhyAnswer
from raft_core.analysis.work import Work
from raft_core.phrase import Phrase
from raft_core.script import Settle
from raft_core.sim.timeline import Branch

MAX_PLAYED_STEPS: Final = 250
"""The number of steps that a browser plays before it jumps to the end. Every student of a lecture receives them."""
STEPS_PER_SLICE: Final = 25


async def preview_frame(room: Room, branch: Branch, frame: Preview, words: Words) -> str:
    """Return the encoded `other_run` frame. The room does not change, so a lesson judges nothing of that run."""
    key, answer, other = await play_preview(room, branch, frame)
    t, end = words_for(run_of(room, branch), answer, words), end_keyframe(other.run)
    notes = " ".join(map(t, other.notes))
    reply = {"type": "other_run", "request": frame.request, "says": t(other.says), "notes": notes, "end": end}
    if other.decision is not None:
        playback = await room.answers.get((key, "playback"), _encode_playback(other.run, other.decision.position))
        reply["playback"] = playback | {"says": t(other.decision.says)}
    return orjson.dumps(reply).decode()


async def play_preview(room: Room, branch: Branch, frame: Preview) -> tuple[Hashable, WhyAnswer, Alternative]:
    """Return a previewed run with its cache key and its answer. Raises RequestError if it would answer a question."""
    guide = room.guide
    # A step often asks how the run of the step before would go with another rule.
    if guide is not None and awaits_answer(guide.progress(branch)):
        raise RequestError("question_open", Errors.answer_before_other_run())
    # Playing on could show the outcome of a prediction that is still to come.
    looks_ahead = guide is None or all(guide.progress(branch).answer_to(each.id) for each in guide.scenario.questions)
    return await _play(room, branch, frame, looks_ahead=looks_ahead, is_whole=False)


def end_keyframe(run: Run) -> dict[str, object]:
    """Serialize the state at the end of a run."""
    return _keyframe(run, run.branch.last_position) | {"time_us": run.branch.now_us}


def _keyframe(run: Run, position: int) -> dict[str, object]:
    commits = [_list_commits(run, position)]
    return keyframe_document("", run.world(position), run.checks, commits, run.status, run.checks.linearizable)


def _list_commits(run: Run, first: int, last: int = 0) -> Commits:
    """Return the commits at a position, and those from there up to `last`."""
    commits = replace(Commits.at_end(run.checks), indices=[(first, run.status.committed_index_at(first))])
    for position in range(first + 1, last + 1):
        if (index := run.status.committed_index_at(position)) != commits.indices[-1][1]:
            commits.indices.append((position, index))
    return commits


def _encode_playback(run: Run, decision: int) -> Work[dict[str, object]]:
    """Serialize a run from just before a decision. Its start already has Raft's rules."""
    start = max(decision - 1, run.branch.fork_position + 1)
    last = min(run.branch.last_position, start + MAX_PLAYED_STEPS)
    stream, parts = Stream(run.session, run.branch, run.status), []
    stream.commits = _list_commits(run, start, last)
    for first in range(start + 1, last + 1, STEPS_PER_SLICE):
        parts.append(stream.describe(first, min(last, first + STEPS_PER_SLICE - 1)))
        yield
    return {"start": _keyframe(run, start), "steps": orjson.Fragment(f"[{','.join(parts)}]"), "decision": decision}


async def keep_alternative(room: Room, branch: Branch, frame: WhatIf) -> Phrase:
    """Make the other run a branch, activate it, and say what happens there. The caller must hold the write lock."""
    if room.guide is not None:
        # A lesson judges each new branch as the learner's own work.
        raise RequestError("unknown_action", Errors.not_a_cause(frame.action), where="action")
    key, _, other = await _play(room, branch, frame, looks_ahead=frame.as_previewed, is_whole=not frame.as_previewed)
    await copy_to_branch(room, branch, key, other.run, other.run.branch.fork_position)
    return other.summary


async def copy_to_branch(room: Room, branch: Branch, key: Hashable, run: Run, position: int) -> None:
    """Activate a fork that repeats another run after a position, unless an unchanged one exists for the same key."""
    played, known = run.branch, room.session.timeline.branches.get(room.answers.kept.get(key, ""))
    if known is not None and known.last_position == played.last_position:
        branching.activate(room, known)
        return
    room.check_steps(played.last_position - position)
    records = [each for each in run.session.timeline.recorded(played) if each.position > position]
    for record in records:
        if record.intervention is not None:
            room.puzzle.check_move(record.intervention)
    fork = branching.fork(room, branch, position, says=None)
    for record in records:
        await _advance(room, record.position - 1, record.time_us)
        await run_directive(room, fork, record.intervention or Settle(record.count))
        await room.give_way()
    await _advance(room, played.last_position, played.now_us)
    room.answers.kept[key] = fork.id


async def _play(
    room: Room, branch: Branch, frame: Preview | WhatIf, *, looks_ahead: bool, is_whole: bool
) -> tuple[Hashable, WhyAnswer, Alternative]:
    """Return the other run with its cache key and its answer. Raises RequestError unless that names the change."""
    subject, change = subject_of(frame), Counterfactual(frame.action, frame.with_raft)
    check_position(branch, max(frame.position, frame.now))
    run, answers = run_of(room, branch), (await list_answers(room, branch, subject))[frame.answer :]
    if not answers or not change.fits(answers[0]):
        raise RequestError("unknown_action", Errors.not_a_cause(frame.action), where="action")
    last = find_last_repeated(run, subject, answers[0], looks_ahead=looks_ahead)
    end = (run.branch.last_position, run.branch.now_us) if is_whole else last
    key = branch.id, subject, frame.answer, change, looks_ahead, end
    work = play_alternative(run, subject, answers[0], change, looks_ahead=looks_ahead, is_whole=is_whole)
    return key, answers[0], await room.answers.get(key, work)


async def _advance(room: Room, position: int, time_us: int) -> None:
    """Play the active branch up to a position, through any violation, and then wait until a time."""
    branch = room.branch
    while branch.last_position < position and await room.run(time_us, lambda step: step.position >= position):
        pass
    branch.now_us = max(branch.now_us, time_us)
