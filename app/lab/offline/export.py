"""Builds offline pages from a trace, or from a room with all its branches."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from time import time
from typing import Final

from app.common.data import data_folder
from app.common.security import Signer
from app.common.texts import Pages
from app.lab.live.notes import file_stem
from app.lab.live.recording import script_of, signed_trace
from app.lab.offline.page import PageOrigin, SavedFile, offline_page
from app.lab.offline.recording import Difference, Recording, recording_of_trace
from app.lab.offline.render import Progress, tell
from app.learning.judging.matching import best_version
from app.learning.lessons import Catalogue, Lesson, Scenario, load
from app.learning.lessons.history import LessonHistory
from raft_core.sim.timeline import MAIN
from raft_core.trace.read import Trace
from raft_core.trace.record import Extras, Header

LONGEST: Final = 100_000
"""The maximum number of events in a page, across all branches."""
STDIN: Final = "-"


def lesson_of(trace: Trace, catalogue: Catalogue) -> tuple[Lesson, Scenario] | None:
    """Return the lesson and scenario that a trace was recorded with, or None if no known revision fits."""
    versions = LessonHistory(lambda: catalogue).scenarios_of(trace)
    return versions[best_version(trace, [scenario for _, scenario in versions])] if versions else None


@cache
def _built_in_lessons() -> Catalogue:
    """Load the lessons once, because that takes longer than making a page."""
    return load(data_folder("lessons"))


def page_of_trace(
    trace: Trace, text: str, name: str, progress: Progress | None = None
) -> tuple[str, Difference | None]:
    """Return the offline page for a trace file, and the difference between the trace and its replay, if any."""
    source = "" if name == STDIN else name
    stem = source.removesuffix(".jsonl").removesuffix(".trace") or "session"
    lesson = lesson_of(trace, _built_in_lessons()) if trace.header.lesson else None
    told = tell(recording_of_trace(trace, stem, lesson), progress)
    script = script_of(told.session, told.session.main)
    files = [
        SavedFile(MAIN, "trace", f"{stem}.trace.jsonl", text),
        SavedFile(MAIN, "script", f"{stem}.raft", script),
    ]
    return offline_page(told, PageOrigin(source, trace.header.created, int(time())), files), told.difference


def page_of_room(recording: Recording, traces: Mapping[str, tuple[Header, Extras]], signer: Signer | None) -> str:
    """Return the offline page for a room. `traces` has the trace header and lesson data for each branch."""
    told = tell(recording)
    header, _ = traces[MAIN]
    files: list[SavedFile] = []
    for branch in told.session.timeline.branches.values():
        stem = file_stem(recording.notebook, recording.room, branch.id)
        trace = signed_trace(told.session, branch, signer, *traces[branch.id])
        files.append(SavedFile(branch.id, "trace", f"{stem}.trace.jsonl", trace))
        files.append(SavedFile(branch.id, "script", f"{stem}.raft", script_of(told.session, branch)))
    return offline_page(told, PageOrigin(recording.words(Pages.room(recording.room[:6])), 0, header.created), files)
