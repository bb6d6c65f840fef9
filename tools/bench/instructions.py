"""The instructions that running rooms cost, in this checkout and in earlier revisions. It needs Valgrind.

    python -m tools.bench.instructions REVISION...

Processor time varies by a fifth between runs, which hides small changes. Here the rooms play on a simulated clock, so
every run does the same work: ticks, steps, checks, actions and encoding frames. Sockets and the journal are left out.
"""

from __future__ import annotations

import asyncio
import os
import re
import selectors
import subprocess
import sys
import time
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

ROOMS: Final = 10
SECONDS: Final = 24
EVERY_S: Final = 2
CLUSTER: Final = "cluster S1 S2 S3 S4 S5 seed={seed} timing=classroom"
ACTS: Final = ("cut S1-S2", "client c1 put x {n}", "heal S1-S2", "client c2 get x", "pause S3", "resume S3")
ROOT: Final = Path(__file__).parents[2]


class SimulatedClock(selectors.SelectSelector):
    """A selector that advances its own time instead of waiting."""

    now = 0.0

    def select(self, timeout: float | None = None) -> list[tuple[selectors.SelectorKey, int]]:
        """Return no events, as if the timeout had passed."""
        self.now += timeout or 0
        return []


async def play_rooms() -> None:
    """Play the rooms, and print their steps. A child that exits at once leaves the count of the set-up."""
    from app.common.memory import tune_garbage_collector
    from app.common.monitoring.metrics import Metrics
    from app.common.settings import Settings
    from app.common.wire.browser import Intervene, Play
    from app.lab.live.commands import handle_frame
    from app.lab.live.room import Room
    from raft_core.script import parse

    async def discard(_: str) -> None:
        pass

    settings, metrics = Settings(), Metrics()
    rooms = [Room(parse(CLUSTER.format(seed=seed)).scenario, settings, metrics) for seed in range(ROOMS)]
    viewers = [room.enter("control") for room in rooms]
    sending = [asyncio.create_task(viewer.run(discard, lambda _: True)) for viewer in viewers]
    tune_garbage_collector()
    if not os.fork():
        os._exit(0)
    for room, viewer in zip(rooms, viewers, strict=True):
        room.clock.metronome = rooms[0].clock.metronome
        await handle_frame(room, viewer, Play(type="play", speed=1.0))
    for number in range(SECONDS // EVERY_S):
        directive = ACTS[number % len(ACTS)].format(n=number)
        frame = Intervene(type="intervene", request=number, directive=directive, branch="main", position=None)
        for room, viewer in zip(rooms, viewers, strict=True):
            await asyncio.sleep(EVERY_S / ROOMS)
            await handle_frame(room, viewer, frame)
    print(sum(room.steps_taken for room in rooms), flush=True)
    os._exit(any(task.done() for task in sending))


def count(checkout: Path) -> tuple[int, int]:
    """Return the instructions and the steps of the rooms in a checkout."""
    with TemporaryDirectory() as folder:
        valgrind = ["valgrind", "-q", "--tool=cachegrind", "--cache-sim=no", f"--cachegrind-out-file={folder}/%p"]
        variables = {**os.environ, "PYTHONPATH": str(checkout), "PYTHONHASHSEED": "0"}
        steps = subprocess.check_output([*valgrind, sys.executable, "-P", __file__, "--play"], env=variables)
        counts = [int(re.findall(r"summary: (\d+)", each.read_text())[0]) for each in Path(folder).iterdir()]
    return max(counts) - min(counts), int(steps)


def main(revisions: list[str]) -> None:
    """Print the count of each revision, and of this checkout."""
    from app.cli.benchmarks.against import check_out

    for revision in [*revisions, None]:
        with TemporaryDirectory() as folder:
            name = check_out(revision, Path(folder)) if revision else "now"
            instructions, steps = count(Path(folder) if revision else ROOT)
        print(f"{name:<12}{instructions / (ROOMS * SECONDS):>14,.0f} instructions per room-second, {steps:,} steps")


if __name__ == "__main__":
    if sys.argv[1:] == ["--play"]:
        clock = SimulatedClock()
        # The product imports this function by name, so it is replaced before any of its modules is loaded.
        time.monotonic = lambda: clock.now
        asyncio.SelectorEventLoop(clock).run_until_complete(play_rooms())
    else:
        main(sys.argv[1:])
