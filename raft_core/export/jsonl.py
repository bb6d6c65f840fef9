"""Export to JSON Lines, with the cause and events of every step."""

import json
from collections.abc import Iterable

from raft_core.sim.step import Step
from raft_core.trace.events import step_document


def json_lines(steps: Iterable[Step]) -> str:
    """Return one JSON object per step, with the keys cause, events, position and time_us."""
    return "".join(
        json.dumps(step_document(step), sort_keys=True, separators=(",", ":"), ensure_ascii=False) + "\n"
        for step in steps
    )
