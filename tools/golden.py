"""Generates golden traces: runs of one edition that all later engine versions must replay event for event.

They come from the test scripts and from explorer schedules, which exercise most rules in unusual situations.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from itertools import chain
from pathlib import Path
from typing import Final
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from raft_core.explore.schedule import run_schedule
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.session import Session
from raft_core.sim.timeline import Recorded
from raft_core.trace.record import Header, write_trace
from raft_core.trace.replay import replay

SCHEDULES: Final = 150
MAX_STEPS: Final = 20_000
"""Longer scripts are skipped, since a long run of heartbeats tests no more than a short one."""
FOREVER_US: Final = 10**15


def main(arguments: list[str]) -> int:
    """Write the current engine's traces to a zip archive."""
    if len(arguments) != 1:
        sys.exit("usage: python -m tools.golden OUT.zip")
    with ZipFile(arguments[0], "w", ZIP_DEFLATED) as archive:
        for name, trace in chain(_of_schedules(), _of_scripts(Path("tests/scenarios"))):
            # Omit the timestamp to keep the archive reproducible.
            archive.writestr(ZipInfo(f"{name}.trace.jsonl"), trace, ZIP_DEFLATED)
            print(name, len(trace))
    return 0


def _of_scripts(folder: Path) -> Iterator[tuple[str, str]]:
    for path in sorted(folder.rglob("*.raft")):
        outcome = run_silently(parse(path.read_text(encoding="utf-8"), path.name))
        if outcome.branch.last_position <= MAX_STEPS:
            yield f"scripts/{path.stem}", write_trace(outcome.session, outcome.branch, Header())


def _of_schedules() -> Iterator[tuple[str, str]]:
    for seed in range(SCHEDULES):
        outcome = run_schedule(seed)
        session = Session(outcome.scenario)
        records = [Recorded(deed.position, deed.time_us, deed.intervention) for deed in outcome.deeds]
        for _ in replay(session, session.main, records, *_end_of(records)):
            pass
        while session.main.last_position < outcome.steps:
            session.advance(session.main, FOREVER_US)
        yield f"schedules/{seed:03}", write_trace(session, session.main, Header())


def _end_of(records: list[Recorded]) -> tuple[int, int]:
    return (records[-1].position, records[-1].time_us) if records else (0, 0)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
