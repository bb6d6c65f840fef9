"""Workloads for comparing versions of the engine: `python -m app.cli.benchmarks.workloads`.

The program reads one workload name per line, and prints its CPU seconds or an error. `against` also runs it
in earlier revisions, so top-level imports must exist in the previous release.
"""

from __future__ import annotations

import asyncio
import atexit
import gc
import shutil
import sys
from collections.abc import Callable
from pathlib import Path
from random import Random
from tempfile import mkdtemp
from time import process_time
from typing import Final

from app.cli.benchmarks.own import simulate
from app.cli.benchmarks.work import Work
from raft_core.check import Checks
from raft_core.explore.schedule import run_schedule
from raft_core.explore.search import schedule_seed
from raft_core.role import NEVER
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.sim.intervention import Intervention, perform
from raft_core.sim.step import Step, happen
from raft_core.sim.world import World

CLUSTER: Final = "cluster S1 S2 S3 S4 S5 seed=7"
SECOND_US: Final = 1_000_000

type Run = Callable[[], object]
"""The timed part of a workload."""


def commits() -> Run:
    """Commit 300 entries from 10 clients, with all checkers."""
    return lambda: simulate(Work(entries=300, clients=10))


def idle() -> Run:
    """Send heartbeats for half a minute, with all checkers."""

    def run() -> None:
        world = _first_world()
        _let_time_pass(world, Checks(world), 30 * SECOND_US)

    return run


def partitions() -> Run:
    """Apply 30 random partitions, two per second, while three clients write."""

    def run() -> None:
        world, draw = _first_world(), Random(7)  # noqa: S311 - no secret
        checks = Checks(world)
        for number in range(1, 31):
            servers = draw.sample(["S1", "S2", "S3", "S4", "S5"], 5)
            some = draw.randint(1, 4)
            _do(world, checks, f"partition {' '.join(servers[:some])} | {' '.join(servers[some:])}")
            for client in ("c1", "c2", "c3"):
                _do(world, checks, f"client {client} put x {number}")
            _let_time_pass(world, checks, number * SECOND_US // 2)

    return run


def schedules() -> Run:
    """Run 16 fault schedules on the correct protocol, as `explore` does."""
    return lambda: [run_schedule(schedule_seed(5, number), converge=True) for number in range(16)]


def grading() -> Run:
    """Verify and grade a recorded session of 300 interventions."""
    from app.cli.benchmarks.sessions import recorded_session
    from app.common.data import data_folder
    from app.learning.judging.compile import assignments_of
    from app.learning.lessons import load
    from app.teaching.grading.judge import Grader

    catalogue = load(data_folder("lessons"))
    grader = Grader(assignments_of(catalogue))
    trace = recorded_session(catalogue.lesson("the-raft-algorithm"), 2, 300).encode()
    return lambda: grader.grade("trace", trace)


def seek() -> Run:
    """Encode the state at 50 random positions out of 4,000."""
    from app.lab.live.broadcast import Broadcast

    session = Session(parse(CLUSTER).scenario, keep=1_000)
    broadcast, branch = Broadcast(session), session.main
    while branch.last_position < 4_000:
        session.intervene(branch, _intervention(f"client c1 put x {branch.last_position}"))
        until_us = branch.now_us + 50_000
        while session.advance(branch, until_us) is not None:
            pass
    draw = Random(7)  # noqa: S311 - no secret
    places = [draw.randrange(branch.last_position) for _ in range(50)]
    return lambda: [broadcast.keyframe(branch, place) for place in places]


def reopen(actions: int = 1_000, *, has_checkpoint: bool = True) -> Run:
    """Reopen a saved room, as after a server restart."""
    from app.common.data import data_folder
    from app.common.languages import load_languages
    from app.common.monitoring.metrics import Metrics
    from app.common.security import Signer
    from app.common.settings import Settings
    from app.common.workers import Workers
    from app.lab.live.directives import run_directive
    from app.lab.live.room import Room
    from app.lab.live.store.room_store import RoomStore
    from app.learning.lessons import Library
    from app.storage import MemoryJournal

    folder = mkdtemp()
    atexit.register(shutil.rmtree, folder)
    settings = Settings(data_dir=Path(folder))
    library = Library(data_folder("lessons"), authoring=False)
    languages = load_languages()
    signer = Signer(settings.data_dir)
    store = RoomStore(MemoryJournal(), signer, settings, Metrics(), library, languages, Workers())
    room = Room(parse(CLUSTER).scenario, settings, store.metrics)
    store.begin(room)

    async def act() -> None:
        for number in range(actions):
            async with room.writing():
                await run_directive(room, room.branch, _intervention(f"client c{number % 3 + 1} put x {number}"))
                await room.run(room.branch.now_us + 20_000, lambda _: False)
        if has_checkpoint:
            await store.save_checkpoint(room)

    asyncio.run(act())
    return lambda: asyncio.run(store.rebuild(room.id))


def stream() -> Run:
    """Encode 1,000 steps of a live session as frames, with their deltas."""
    from app.lab.live.broadcast import Broadcast

    def run() -> None:
        session = Session(parse(CLUSTER).scenario)
        broadcast, branch = Broadcast(session), session.main
        while branch.last_position < 1_000:
            done = session.intervene(branch, _intervention(f"client c1 put x {branch.last_position}"))
            if isinstance(done, Step):
                broadcast.add(done)
            until_us = branch.now_us + 40_000
            while (step := session.advance(branch, until_us)) is not None:
                broadcast.add(step)
            if broadcast.active.flush():
                # Read the text, as a viewer would.
                _ = broadcast.active.frames[-1].text

    return run


WORKLOADS: Final[dict[str, Callable[[], Run]]] = {
    "commits": commits,
    "idle cluster": idle,
    "partitions": partitions,
    "schedules": schedules,
    "replay for grading": grading,
    "seek": seek,
    "reopening a room": reopen,
    "stream to a browser": stream,
}


def _first_world() -> World:
    return Session(parse(CLUSTER).scenario).timeline.start


def _intervention(line: str) -> Intervention:
    action = parse_directive(line)
    if not isinstance(action, Intervention):
        raise TypeError(f"{line!r} is no intervention")
    return action


def _do(world: World, checks: Checks, line: str) -> None:
    done = perform(world, _intervention(line), world.time_us)
    if isinstance(done, Step):
        checks.fold(world, done)


def _let_time_pass(world: World, checks: Checks, until_us: int) -> None:
    while NEVER < world.next_us() <= until_us:
        checks.fold(world, happen(world))


def main() -> None:
    """Measure each workload named on stdin."""
    # The same thresholds as the server (app.common.memory).
    gc.set_threshold(1_000_000, 50, 100)
    ready: dict[str, Run] = {}
    for line in sys.stdin:
        name = line.strip()
        try:
            if name not in ready:
                ready[name] = WORKLOADS[name]()
                # Warm up the caches.
                ready[name]()
            gc.collect()
            began = process_time()
            ready[name]()
            print(process_time() - began, flush=True)
        except Exception as fault:  # noqa: BLE001 - an earlier version may lack anything
            print(f"{type(fault).__name__}: {fault}".splitlines()[0], flush=True)


if __name__ == "__main__":
    main()
