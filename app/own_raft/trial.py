"""Running a program against scripts and fault schedules until the first failure."""

from __future__ import annotations

from dataclasses import dataclass, replace

from app.own_raft.process import Timeouts
from app.own_raft.processes import ProgramProcesses
from app.own_raft.stage import Scene, Stage
from raft_core.check import Finding
from raft_core.explore.schedule import Outcome, run_schedule
from raft_core.explore.search import schedule_seed
from raft_core.outside.program_cluster import ProgramCluster
from raft_core.script import Failure, run, with_seed
from raft_core.script import Outcome as Played
from raft_core.session import Session
from raft_core.sim.intervention import Crash, Intervention, Restart, Wipe

DETERMINISM_INTERVAL = 20
"""The number of schedules between determinism checks, which replay all input in new processes."""


@dataclass(slots=True, frozen=True)
class Program:
    """The command line and timeouts of the program under test."""

    command: tuple[str, ...]
    timeouts: Timeouts


@dataclass(slots=True, frozen=True)
class Broken:
    """The first failure in a series of runs. `finding` is None if a script's expectation failed.

    `number` is the script's seed or the schedule's number. `was_slow` is true if the program timed out.
    """

    number: int
    finding: Finding | None
    failure: Failure | None = None
    outcome: Outcome | None = None
    was_slow: bool = False


class FoundError(Exception):
    """Raised to stop a run at the first violation of a property that the stage checks."""

    def __init__(self, session: Session, finding: Finding) -> None:
        super().__init__(finding.says)
        self.session = session
        self.finding = finding


def seed_of(seed: int, number: int) -> int:
    """Return the cluster seed for one run of a script."""
    return 1_000 * seed + number


def play(players: ProgramCluster, scene: Scene, seed: int, stage: Stage) -> Played:
    """Run a script. Raises FoundError if it violates a property that the stage checks."""

    def watch(session: Session, _: str) -> None:
        for finding in session.checks(session.main).findings:
            if finding.property in stage.judges:
                raise FoundError(session, finding)

    return run(with_seed(scene.script, seed), observe=watch, players=players)


def try_scene(program: Program, stage: Stage, scene: Scene, seeds: tuple[int, ...]) -> Broken | None:
    """Start the program, run a script with each seed, and return the first failure."""
    with ProgramProcesses(program.command, program.timeouts) as processes:
        broken = scene_breaks(processes, stage, scene, seeds)
        return replace(broken, was_slow=processes.was_slow) if broken is not None else None


def try_schedules(program: Program, stage: Stage, seed: int, first: int, count: int) -> Broken | None:
    """Start the program, run consecutive schedules, and return the first failure."""
    with ProgramProcesses(program.command, program.timeouts, remembers=False) as processes:
        broken = schedules_break(processes, stage, seed, range(first, first + count))
        return replace(broken, was_slow=processes.was_slow) if broken is not None else None


def scene_breaks(players: ProgramCluster, stage: Stage, scene: Scene, seeds: tuple[int, ...]) -> Broken | None:
    """Run a script with each seed and return the first failure."""
    for seed in seeds:
        try:
            failure = play(players, scene, seed, stage).failure
        except FoundError as found:
            return Broken(seed, found.finding)
        if failure is not None:
            return Broken(seed, None, failure)
        if seed == seeds[0] and (says := players.contradiction()):
            return Broken(seed, Finding("program", 0, 0, (), says))
    return None


def schedules_break(players: ProgramCluster, stage: Stage, seed: int, numbers: range) -> Broken | None:
    """Return the first schedule that violates a property that the stage checks."""
    for number in numbers:
        outcome = run_schedule(
            schedule_seed(seed, number),
            smallest=2,
            largest=5,
            converge=stage.faults == "healed",
            wanted=stage.judges,
            players=players,
            spares=is_spared if stage.faults == "calm" else None,
        )
        found = [finding for finding in outcome.findings if finding.property in stage.judges]
        if found:
            return Broken(number, found[0], outcome=outcome)
        if number % DETERMINISM_INTERVAL == 0 and (says := players.contradiction()):
            return Broken(number, Finding("program", outcome.steps, 0, (), says), outcome=outcome)
    return None


def is_spared(act: Intervention) -> bool:
    """Return whether calm schedules omit this intervention. They never crash, restart or wipe a server."""
    return isinstance(act, Crash | Restart | Wipe)
