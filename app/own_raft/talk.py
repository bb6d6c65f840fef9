"""The first stage, which checks that a program follows the line protocol."""

from __future__ import annotations

from typing import Final

from app.own_raft.processes import ProgramProcesses
from app.own_raft.stage import Scene, Stage
from app.own_raft.trial import FoundError, play
from app.own_raft.verdict import Check
from raft_core.edition import first_world
from raft_core.role import NEVER

QUIET_S = 0.05
"""The time to watch an idle program for unexpected output."""


CHECKS: Final = ("says the same again", "prints nothing else", "sets its election timer")
"""The names of the checks that follow the stage's script."""


def talk(processes: ProgramProcesses, stage: Stage, scene: Scene, seed: int) -> list[Check]:
    """Run the checks of the first stage."""
    try:
        play(processes, scene, seed, stage)
    except FoundError as found:
        return [Check(scene.name, "failed", None, found.finding.says, scene.text)]
    checks = [Check(scene.name)]
    says = processes.contradiction()
    same, quiet, timer = CHECKS
    checks.append(Check(same, "failed" if says else "passed", None, says))
    noisy = processes.noisy(QUIET_S)
    says = f"{noisy} printed to stdout without an input. Print exactly one line for each input." if noisy else ""
    checks.append(Check(quiet, "failed" if says else "passed", None, says))
    says = _idle(processes, scene)
    checks.append(Check(timer, "failed" if says else "passed", None, says))
    return checks


def _idle(processes: ProgramProcesses, scene: Scene) -> str:
    """Return an error message if a server starts without setting a timer, or "" otherwise."""
    world = first_world(scene.script.scenario, processes)
    for server in world.members():
        if server.external is not None and server.external.due_us() == NEVER:
            low, high = world.settings.election_timeout
            return (
                f"{server.node.name} started without setting a timer, so it will never stand for election. "
                f'Answer the start with {{"timers":{{"election":[{low},{high}]}}}}; the numbers come with it, as '
                "election_timeout (5.2)."
            )
    return ""
