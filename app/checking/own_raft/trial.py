"""Running a program against scripts and fault schedules until the first failure."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field, replace

from app.checking.own_raft.attempt import FoundError, ScriptAttempt
from app.checking.own_raft.detours import Way
from app.checking.own_raft.late_messages import Copy
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.processes import ProgramProcesses
from app.checking.own_raft.stage import Stage, StageScript
from raft_core.check import Finding
from raft_core.explore.schedule import PORTFOLIO, Outcome, run_schedule
from raft_core.explore.search import schedule_seed
from raft_core.programs.exchange import Deviation
from raft_core.programs.program_cluster import ProgramCluster
from raft_core.programs.reference import Reference
from raft_core.script import Failure, Script
from raft_core.script import Outcome as Played
from raft_core.sim.scenario import Scenario

DETERMINISM_INTERVAL = 20
"""The number of schedules between determinism checks, which replay all input in new processes."""
OTHER_SEEDS = range(100, 1000, 100)
"""The offsets of the seeds for an unlucky run. They stay clear of those that `seed_of` returns."""
COMPACTIONS_INTERVAL = 5
"""One in this many schedules takes snapshots during a membership change, if the stage uses both."""


@dataclass(slots=True, frozen=True)
class Program:
    """The command line and timeouts of the program under test."""

    command: tuple[str, ...]
    timeouts: Timeouts

    def start(self, *, use_cache: bool = True) -> ProgramProcesses:
        """Start the program. Raises OSError."""
        return ProgramProcesses(self.command, self.timeouts, use_cache)


@dataclass(slots=True, frozen=True)
class Broken:
    """The first failure in a series of runs. `finding` is None if a script's expectation failed.

    `number` is the script's seed or the schedule's number. `was_slow` is true if the program timed out, and
    `was_garbled` if it printed something besides its answers. `script` has the directives that led to the failure.
    `missed` is an event that should have happened before a failed expectation, in words.
    """

    number: int
    finding: Finding | None
    failure: Failure | None = None
    outcome: Outcome | None = None
    was_slow: bool = False
    was_garbled: bool = False
    script: Script | None = None
    missed: str = ""


@dataclass(slots=True, frozen=True)
class Tried:
    """The result of a series of runs: its first failure, and what the runs covered.

    `unmet` says why a script has tested nothing, and `stopped_at` is the line of the premise that ended it, if any.
    `deviations` has the first difference from Figure 2 of each kind, if the run was compared. `way` is how the
    script ran. A run `is_unlucky` if another seed may reach the situation that it missed.
    """

    broken: Broken | None = None
    coverage: Counter[str] = field(default_factory=Counter)
    unmet: str = ""
    stopped_at: int | None = None
    way: Way = Way.AS_WRITTEN
    deviations: tuple[Deviation, ...] = ()
    is_unlucky: bool = False


def seed_of(seed: int, number: int) -> int:
    """Return the cluster seed for one run of a script."""
    return 1_000 * seed + number


def play(players: ProgramCluster, scene: StageScript, seed: int, stage: Stage) -> Played:
    """Run a script. Raises FoundError if it violates a property that the stage checks."""
    return ScriptAttempt(stage, scene).play(players, seed)


def try_scene(program: Program, stage: Stage, scene: StageScript, seeds: tuple[int, ...]) -> Tried:
    """Start the program, and run a script with each seed until one fails."""
    with program.start(use_cache=False) as processes:
        return replace(try_seeds(processes, stage, scene, seeds), coverage=processes.coverage)


def try_schedules(program: Program, stage: Stage, seed: int, first: int, count: int) -> Tried:
    """Start the program, and run consecutive schedules until one fails."""
    with program.start(use_cache=False) as processes:
        return Tried(schedules_break(processes, stage, seed, range(first, first + count)), processes.coverage)


def try_once(
    players: ProgramCluster,
    stage: Stage,
    scene: StageScript,
    seed: int,
    *,
    compares: bool = False,
    first: Way = Way.AS_WRITTEN,
) -> Tried:
    """Run a script with one seed, in each way from the `first` on, until it fails or its events happen.

    If it does neither, return the attempt that got furthest. A run that `compares` also returns its deviations.
    """
    untested, witnesses = [], players.witnesses
    try:
        for way in list(Way)[first:] if scene.starts_elections else [Way.AS_WRITTEN]:
            reference = Reference() if compares else None
            players.witnesses += (reference,) if reference else ()
            tried = _try_way(players, stage, scene, seed, way)
            tried = replace(tried, way=way, deviations=tuple(reference.kinds) if reference else ())
            if not tried.unmet or (tried.stopped_at is None and len(scene.repeats) > 1):
                return tried
            untested.append(tried)
    finally:
        players.witnesses = witnesses
    return max(reversed(untested), key=lambda each: each.stopped_at or math.inf)


def _try_way(players: ProgramCluster, stage: Stage, scene: StageScript, seed: int, way: Way) -> Tried:
    """Run a script in one way. Repeat it with other seeds while a program's own random timeouts get in the way."""
    tried = _try_lengths(players, stage, scene, seed, way)
    for offset in OTHER_SEEDS:
        if tried.is_unlucky:
            tried = _try_lengths(players, stage, scene, seed + offset, way)
    return tried


def _try_lengths(players: ProgramCluster, stage: Stage, scene: StageScript, seed: int, way: Way) -> Tried:
    """Run a script, and lengthen it until its events happen, if the script allows."""

    def try_with(copies: list[Copy]) -> Tried:
        return _try_attempt(players, ScriptAttempt(stage, scene, way, copies), seed)

    tried = Tried()
    for count in scene.repeats:
        attempt = ScriptAttempt(stage, scene.repeated(count), way)
        tried = _try_attempt(players, attempt, seed)
        # An observer follows only one run, and the longer ones show the same design again.
        players.witnesses = ()
        if tried.broken is not None and not (tried.broken.was_slow or tried.broken.was_garbled):
            return _reduce_copies(list(dict.fromkeys(attempt.messages.repeated)), try_with) or tried
        if not tried.unmet or tried.stopped_at is not None:
            break
    return tried


def _reduce_copies(copies: list[Copy], try_with: Callable[[list[Copy]], Tried]) -> Tried | None:
    """Leave out ever smaller groups of old messages, and return the failure that needs the fewest, if any."""
    simplest, size = None, len(copies)
    while size > 1:
        size = (size + 1) // 2
        for start in reversed(range(0, len(copies), size)):
            fewer = copies[:start] + copies[start + size :]
            if fewer and (tried := try_with(fewer)).broken is not None:
                simplest, copies = tried, fewer
    return simplest


def _try_attempt(players: ProgramCluster, attempt: ScriptAttempt, seed: int) -> Tried:
    before = players.coverage.copy()
    players.coverage["scripts"] += 1
    try:
        failure = attempt.play(players, seed).failure
    except FoundError as found:
        return Tried(replace(_broken(players, seed, found.finding), script=attempt.script))
    if reason := attempt.why_untested(failure):
        return Tried(unmet=reason, stopped_at=failure.place.line if failure else None, is_unlucky=attempt.is_entangled)
    if failure is not None:
        return Tried(Broken(seed, None, failure, script=attempt.script, missed=attempt.find_missed(failure)))
    return Tried(None, players.coverage - before)


def try_seeds(players: ProgramCluster, stage: Stage, scene: StageScript, seeds: tuple[int, ...]) -> Tried:
    """Run a script with each seed until one fails. It has tested nothing only if that is so with every seed."""
    reasons, way = [], Way.AS_WRITTEN
    for seed in seeds:
        tried = try_once(players, stage, scene, seed, first=way)
        # The design decides which detours are needed, so the other seeds start with the same ones.
        way = tried.way
        if tried.broken is not None:
            return tried
        if seed == seeds[0] and (says := players.contradiction()):
            return Tried(Broken(seed, Finding("program", 0, 0, (), says)))
        reasons.append(tried.unmet)
    return Tried(unmet=reasons[0] if all(reasons) else "")


def scene_breaks(players: ProgramCluster, stage: Stage, scene: StageScript, seeds: tuple[int, ...]) -> Broken | None:
    """Run a script with each seed and return the first failure."""
    return try_seeds(players, stage, scene, seeds).broken


def schedules_break(players: ProgramCluster, stage: Stage, seed: int, numbers: range) -> Broken | None:
    """Return the first schedule that violates a property that the stage checks."""
    players.limits_resends = stage.tests_replication
    for number in numbers:
        players.coverage["schedules"] += 1
        outcome = run_schedule(
            schedule_seed(seed, number),
            smallest=2,
            largest=5,
            strategy=strategy_of(stage, number),
            converge=stage.faults == "healed",
            wanted=stage.judges,
            players=players,
            spares=stage.omits,
            adapt=None if "snapshot" in stage.inputs else _without_snapshots,
        )
        found = [finding for finding in outcome.findings if finding.property in stage.judges]
        if found:
            return _broken(players, number, found[0], outcome)
        if number % DETERMINISM_INTERVAL == 0 and (says := players.contradiction()):
            return Broken(number, Finding("program", outcome.steps, 0, (), says), outcome=outcome)
    return None


def strategy_of(stage: Stage, number: int) -> str:
    """Return the strategy of one of a stage's schedules."""
    has_both = {"snapshot", "change"} <= stage.inputs
    return "compactions" if has_both and number % COMPACTIONS_INTERVAL == 1 else PORTFOLIO


def _broken(players: ProgramCluster, number: int, finding: Finding, outcome: Outcome | None = None) -> Broken:
    return Broken(number, finding, None, outcome, players.was_slow, players.was_garbled)


def _without_snapshots(scenario: Scenario) -> Scenario:
    return replace(scenario, settings=replace(scenario.settings, snapshot_every=0))
