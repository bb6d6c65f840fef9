"""Conversion of a run to a draft, with one step and one button for each note."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import groupby
from typing import Final

from app.common.wire.material import (
    MAX_RUN_LENGTH,
    Draft,
    DraftButton,
    DraftFigure,
    DraftNote,
    DraftOption,
    DraftQuestion,
    DraftStep,
)
from app.learning.lessons.fixed_run import action_of
from app.teaching.drafts.playing import play
from app.teaching.drafts.texts import DraftErrors
from raft_core.notes import PlacedNote, RunNote, asked_at
from raft_core.script import Outcome, format_scenario
from raft_core.script.parse import parse
from raft_core.script.run import run_silently
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION
from raft_core.sim.step import Step
from raft_core.units import format_duration

MAX_EVENTS: Final = 20_000
"""The length of a run that a class's room can play several times."""


def draft_of(script: str, label: str, fallback: str = "") -> Draft:
    """Return the draft of a script's run, which ends at its last note. Raises ScriptError and ValueError.

    `label` is that of the buttons, and `fallback` the title of a run that has none.
    """
    return _convert(_run(script), label, fallback)


def record(draft: Draft, script: str, label: str) -> dict[str, object]:
    """Return a run as a `Recording`. If it continues the draft's run, it has only the additional steps."""
    outcome, played = _run(script), play(draft)
    start, start_us = played.steps[-1].position, sum(step.duration_us for step in played.steps)
    events, notes = outcome.session.timeline.steps(outcome.branch), outcome.session.notebook.on(outcome.branch)
    continues = (
        0 < start <= len(events)
        and _setup_of(outcome) == played.setup
        and list(filter(None, map(action_of, events[:start]))) == played.actions
        and all(event.time_us >= start_us for event in events[start : start + 1])
        and all(note.position > start for note in notes)
    )
    new = _convert(outcome, label, draft.title, *((start, start_us) if continues else (0, 0)))
    return {"draft": new.model_dump(), "continues": continues}


def _run(script: str) -> Outcome:
    outcome = run_silently(parse(script, "script"))
    if outcome.failure is not None:
        raise ValueError(DraftErrors.run_fails(outcome.failure.says))
    return outcome


def _setup_of(outcome: Outcome) -> str:
    return format_scenario(outcome.session.timeline.scenario, DEFAULT_LESSON_EDITION)


def _convert(outcome: Outcome, label: str, fallback: str, start: int = 0, start_us: int = 0) -> Draft:
    """Convert the part of a run that follows a position and a time."""
    timeline, branch, notebook = outcome.session.timeline, outcome.branch, outcome.session.notebook
    title, notes = notebook.title or fallback, notebook.on(branch)
    if not notes and branch.last_position == start:
        raise ValueError(DraftErrors.empty_run())
    notes = notes or [PlacedNote("", branch.id, branch.last_position, RunNote("", notebook.marks))]
    if notes[-1].position > MAX_EVENTS:
        raise ValueError(DraftErrors.run_too_long())
    events, steps, is_whole = timeline.steps(branch), [], start == 0
    for number, placed in enumerate(notes, 1):
        stretch = events[start : placed.position]
        run = "\n".join(_lines(stretch, start_us))
        if len(run) > MAX_RUN_LENGTH:
            raise ValueError(DraftErrors.run_too_long())
        button = DraftButton(label=label, script="", wait_ms=0, run=run)
        heading = f"{title} ({number}/{len(notes)})" if title and len(notes) > 1 and is_whole else title
        steps.append(_step(heading, button, placed.note, asked_at(timeline, branch, placed, start) - start))
        start, start_us = placed.position, stretch[-1].time_us if stretch else start_us
    return Draft(title=title, summary="", setup=_setup_of(outcome), steps=steps)


def _step(title: str, button: DraftButton, note: RunNote, asked_after: int) -> DraftStep:
    notes = [DraftNote(target=" ".join(note.targets), text=note.says)] if note.says or note.targets else []
    question = None
    if note.question:
        question = DraftQuestion(
            prompt=note.question,
            is_fixed=True,
            answer=note.right,
            options=[DraftOption(text=answer, condition="", feedback="") for answer in note.answers],
            is_ordered=True,
            asked_after=asked_after,
        )
    figure = DraftFigure(notes=notes, conclusion="") if notes else None
    return DraftStep(title=title, text="", buttons=[button], goals=[], question=question, figure=figure)


def _lines(events: list[Step], now_us: int) -> Iterator[str]:
    """Yield the script of some events. It counts them, because several can have the same time."""
    for is_due, group in groupby(events, key=lambda event: action_of(event) is None):
        stretch = list(group)
        if is_due:
            yield f"step {len(stretch)}"
            now_us = stretch[-1].time_us
        for event in stretch:
            if (action := action_of(event)) is not None:
                if action.time_us > now_us:
                    yield f"run {format_duration(action.time_us - now_us)}"
                yield action.directive
                now_us = event.time_us
