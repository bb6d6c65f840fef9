"""The parts of the marking view that courses and the page Grade traces share."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from pydantic import BaseModel, ConfigDict, Field

from app.common.languages import load_languages
from app.common.wire.course.base import MAX_POINTS
from app.common.wire.marking import MAX_COMMENT, MarkingNote
from app.lab.offline.page import PageOrigin, recording_lines
from app.lab.offline.recording import recording_of_trace
from app.lab.offline.render import tell
from app.learning.judging.results import text_of_note
from raft_core.notes import PlacedNote
from raft_core.practice.puzzles.hand_ins import MAX_TRACE_STEPS
from raft_core.practice.puzzles.puzzle import MAX_STEPS
from raft_core.trace.read import Trace

MAX_SHOWN_EVENTS: Final = 20_000
EVENTS_AFTER: Final = 200


class MarkRequest(BaseModel):
    """An `ExplanationMark` in a request. The route checks the points against the puzzle's maximum."""

    model_config = ConfigDict(extra="forbid", strict=True)

    points: float | None = Field(ge=0, le=MAX_POINTS)
    comment: str = Field(max_length=MAX_COMMENT)


def recording_for_marking(trace: Trace, solved_at: int | None, language: str) -> str:
    """Return a sheet's `recording`, which ends soon after the goal and the notes. Call this in a worker."""
    if trace.end["position"] > MAX_TRACE_STEPS:
        return ""
    moments = [solved_at or trace.notebook.puzzle_start + MAX_STEPS, *(each.position for each in trace.notebook.notes)]
    until = min(max(moments) + EVENTS_AFTER, MAX_SHOWN_EVENTS)
    recording = replace(recording_of_trace(trace, "", None, until), words=load_languages().words(language))
    return b"\n".join(recording_lines(tell(recording), PageOrigin("", trace.header.created, 0), ())).decode()


def notes_for_marking(notes: Iterable[PlacedNote]) -> list[MarkingNote]:
    """Return a sheet's `notes`."""
    return [{"id": each.id, "position": each.position, "says": text_of_note(each.note)} for each in notes]
