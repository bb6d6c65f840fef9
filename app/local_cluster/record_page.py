"""An excerpt of a record as the lab's offline page."""

from __future__ import annotations

import json
import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from app.common import shell
from app.lab.offline.imported_log import page_of_record
from app.local_cluster.layout import ClusterError
from app.local_cluster.record import PAGE, RunRecord, format_line
from app.local_cluster.record_causes import BrokenRule, CauseFinder, read_record
from app.local_cluster.record_code import StateChange, describe_code
from app.local_cluster.record_lines import Line
from app.local_cluster.record_state import RESTATED, ClusterState
from raft_core.observe.observation import LogError
from raft_core.observe.observed import Observed

PAGE_LINES: Final = 5_000
"""About two minutes of three idle servers, or two seconds under load."""
LINES_AFTER: Final = 200
CHANGES: Final = {
    "commit_backing": StateChange.COMMITS,
    "own_term_commit": StateChange.COMMITS,
    "one_vote_per_term": StateChange.VOTES,
    "leader_append_only": StateChange.EDITS_LOG,
}
"""The properties that only one kind of change can break, so that they need no cause to point to a line."""


@dataclass(slots=True, frozen=True)
class RecordPage:
    """A page and its findings. Its `url` opens it at the first of them, or else at the last fault.

    `code` quotes the lines of the program behind the first finding, if they are known.
    """

    path: Path
    url: str
    findings: list[str]
    code: str


def write_page(
    record: RunRecord, time_s: float = math.inf, causes: Iterable[BrokenRule] = (), command: Sequence[str] = ()
) -> RecordPage:
    """Write the page for the lines up to shortly after a time. `causes` may lie before them. Raises ClusterError.

    `command` is empty for the built-in Raft.
    """
    lines = read_excerpt(record, time_s)
    if not lines:
        raise ClusterError("nothing has been recorded")
    text = "".join(map(format_line, [{"cluster": record.names}, *lines]))
    name, path = f"Real servers, from {lines[0]['time']:.3f} s to {lines[-1]['time']:.3f} s", record.folder / PAGE
    try:
        observed = Observed(read_record(text))
        remarks, findings, code = _explain(observed, CauseFinder(causes), command)
        log = read_record(text)
        log.mistake = observed.lines[observed.findings[0].position - 1].line if observed.findings else 0
        path.write_text(
            page_of_record(log, name, remarks, shell.join(command) or "Orbital Raft"), encoding="utf-8", newline="\n"
        )
    except LogError as error:
        raise ClusterError(f"the program's reports contradict each other: {error.says}") from None
    except OSError as error:
        raise ClusterError(f"cannot write {path}: {error.strerror}") from None
    faults = [at for at, line in enumerate(lines, 1) if line.get("note", RESTATED) != RESTATED or "start" in line]
    event = observed.findings[0].position if observed.findings else max(faults, default=len(lines))
    return RecordPage(path.resolve(), f"{path.resolve().as_uri()}#event={event}", findings, code)


def _explain(observed: Observed, finder: CauseFinder, command: Sequence[str]) -> tuple[dict[int, str], list[str], str]:
    """Replay an excerpt. Return what went wrong at each position, its findings as lines, and the first one's code."""
    remarks, findings, codes = {}, [], []
    code_of = {change: describe_code(command, change) for change in StateChange}
    for seen, mistakes in finder.play(observed):
        sentences = [] if seen.found else [text for each in mistakes for text in (each.says, code_of[each.change])]
        for finding in seen.found:
            causes = [str(cause)] if (cause := finder.find_cause(finding)) else []
            change = cause.change if cause else CHANGES.get(finding.property)
            codes.append(code_of[change] if change else "")
            sentences += [finding.says, *causes, codes[-1]]
            findings += [f"At {finding.time_us / 1e6:.3f} s, {finding.property}: {finding.says}", *causes]
        remarks[seen.step.position] = " ".join(dict.fromkeys(filter(None, sentences)))
    return remarks, findings, codes[0] if codes else ""


def read_excerpt(record: RunRecord, time_s: float) -> list[Line]:
    """Return the last lines up to shortly after a time, preceded by the state that the earlier ones lead to."""
    parts = record.list_parts()
    count = max(1, sum(part.time_s <= time_s for part in parts))
    lines: list[Line] = []
    for part in parts[max(0, count - 2) : count + 1]:
        # A write that has failed may leave half a line at the end.
        own = [json.loads(line) for line in record.read(part).split("\n")[1:-1]]
        lines += [line for line in own if line.get("note") != RESTATED] if lines else own
    end = min(len(lines), sum(line["time"] <= time_s for line in lines) + LINES_AFTER)
    start, state = max(0, end - PAGE_LINES), ClusterState(record.names)
    # The lines that restate a cluster only make sense together.
    while 0 < start < end - 1 and lines[start].get("note") == RESTATED:
        start += 1
    for line in lines[:start]:
        state.update(line)
    return [*state.restate(lines[start]["time"]), *lines[start:end]] if lines else []
