"""The pages that replay a student's traces, to which their report links."""

from __future__ import annotations

from app.lab.offline import LONGEST, page_of_trace
from app.learning.judging.results import Result
from app.teaching.grading.sheet import Sheet
from app.teaching.grading.sources import Source
from raft_core.text import text_of
from raft_core.trace.read import read_trace


def has_replay(result: Result) -> bool:
    """Return whether a trace was replayed, and is short enough for a page."""
    return 0 < result.steps <= LONGEST


def main_replays(sheet: Sheet) -> dict[str, Result]:
    """Return the trace that the report shows for each scenario, if it has a replay, by the scenario's ID."""
    return {scenario: each.main for scenario, each in sheet.combined.items() if has_replay(each.main)}


def replay_page(source: Source, result: Result) -> str:
    """Return the offline page of a trace. Raises SourceError."""
    text = text_of(source.read())
    return page_of_trace(read_trace(text), text, f"{result.scenario}.trace.jsonl")[0]
