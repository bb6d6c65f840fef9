"""The registry of export formats, and the function that converts a trace to one."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from raft_core.check import Checks
from raft_core.export.history import DrawnHistory
from raft_core.export.jsonl import json_lines
from raft_core.export.mermaid import mermaid_diagram
from raft_core.export.perfetto import perfetto_trace
from raft_core.export.script import script_text
from raft_core.export.shiviz import shiviz_log
from raft_core.export.svg import svg_picture
from raft_core.export.tla import TlaWriter
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.trace.read import Trace
from raft_core.trace.verify import Verification, verify


class DiffersError(ValueError):
    """Raised when a trace differs from its replay, so that an export would show a different run."""

    def __init__(self, verification: Verification) -> None:
        super().__init__(f"differs at position {verification.position}: {verification.says}")


@dataclass(slots=True)
class ReplayedTrace:
    """A replayed trace, which is the input of every exporter. `name` is for formats that embed a name."""

    trace: Trace
    name: str
    steps: list[Step]
    history: DrawnHistory
    tla: TlaWriter


@dataclass(slots=True, frozen=True)
class ExportFormat:
    """An export format: its file extension, media type and rendering function."""

    ending: str
    media_type: str
    make: Callable[[ReplayedTrace], str]


def _script(run: ReplayedTrace) -> str:
    trace = run.trace
    return script_text(trace.scenario, run.steps, trace.records, trace.end["time_us"], trace.notebook)


FORMS: Final = {
    "script": ExportFormat(".raft", "text/plain", _script),
    "jsonl": ExportFormat(".events.jsonl", "application/x-ndjson", lambda run: json_lines(run.steps)),
    "shiviz": ExportFormat(".shiviz.log", "text/plain", lambda run: shiviz_log(run.history)),
    "tla": ExportFormat(".tla", "text/plain", lambda run: run.tla.module(run.name)),
    "mermaid": ExportFormat(".mmd", "text/plain", lambda run: mermaid_diagram(run.history)),
    "svg": ExportFormat(".svg", "image/svg+xml", lambda run: svg_picture(run.history)),
    "perfetto": ExportFormat(".perfetto.json", "application/json", lambda run: perfetto_trace(run.history)),
}


def converted(trace: Trace, form: str, name: str = "Trace") -> str:
    """Export a trace. Raises DiffersError if it differs from its replay, and KeyError for an unknown format."""
    made = FORMS[form]
    run = ReplayedTrace(trace, name, [], DrawnHistory(), TlaWriter())

    def observe(world: World, checks: Checks, step: Step | None) -> None:
        run.tla.observe(world, checks, step)
        run.history.observe(world, checks, step)
        if step is not None:
            run.steps.append(step)

    verification = verify(trace, observe)
    if not verification.identical:
        raise DiffersError(verification)
    run.history.end(trace.end["time_us"])
    return made.make(run)
