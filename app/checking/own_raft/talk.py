"""The first stage, which checks that a program follows the line protocol."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Final

from app.checking.own_raft.attempt import FoundError
from app.checking.own_raft.processes import ProgramProcesses
from app.checking.own_raft.profile import Profile
from app.checking.own_raft.results import FailedCheck, PassedCheck, passed
from app.checking.own_raft.run_limit import RunLimitError, ShortTimerLimit
from app.checking.own_raft.stage import Stage, StageScript
from app.checking.own_raft.timing import find_missed_requirements
from app.checking.own_raft.trial import play
from app.checking.own_raft.verdict import of_short_timer, unanswered, watch
from app.checking.own_raft.wrong_step import WrongStep
from raft_core.edition import first_world
from raft_core.programs import failures
from raft_core.role import LEADER, NEVER

QUIET_S = 0.05
"""The time to watch an idle program for unexpected output."""

CHECKS: Final = {
    "says the same again": "gives the same answers again",
    "prints nothing else": "prints nothing else",
    "sets its election timer": "sets its election timer",
}
"""The names and titles of the checks that follow the stage's script."""


@dataclass(slots=True, frozen=True)
class Interview:
    """The checks of the first stage, and what they showed about the program."""

    checks: list[PassedCheck | FailedCheck]
    profile: Profile

    @property
    def can_answer(self) -> bool:
        """Whether the program answered every line."""
        return self.checks[0].state == "passed"


def talk(processes: ProgramProcesses, stage: Stage, scene: StageScript, seed: int) -> list[PassedCheck | FailedCheck]:
    """Run the checks of the first stage."""
    return interview(processes, stage, scene, seed).checks


def interview(processes: ProgramProcesses, stage: Stage, scene: StageScript, seed: int) -> Interview:
    """Run the checks of the first stage, and find out what the program reports."""
    reference, transcript = watch(processes, stage)
    processes.witnesses += (ShortTimerLimit(reference),)
    try:
        session = play(processes, scene, seed, stage).session
    except (FoundError, RunLimitError) as error:
        if isinstance(error, FoundError):
            check = unanswered(processes, scene, seed, error.finding, reference, transcript)
        else:
            check = of_short_timer(scene, seed, reference.deviations[-1], transcript)
        return Interview([check], Profile(frozenset({"snapshot", "change"}) - processes.wants))
    finally:
        processes.witnesses = ()
    world = session.world(session.main)
    profile = Profile.from_world(world, processes.wants)
    contradiction = processes.contradiction()
    noisy = processes.find_noisy_server(QUIET_S)
    noise = f"{noisy} printed to stdout without an input. Print exactly one line for each input." if noisy else ""
    checks = [
        FailedCheck(name, None, says, causes=frozenset({name}), title=title) if says else PassedCheck(name, title=title)
        for (name, title), says in zip(CHECKS.items(), (contradiction, noise, _idle(processes, scene)), strict=True)
    ]
    starts = [each for each in reference.duties.omissions if each.exchange.moment.starts]
    if isinstance(last := checks[-1], FailedCheck) and starts:
        checks[-1] = replace(last, step=WrongStep.from_exchange(starts[0].exchange, starts[0]))
    has_leader = any(server.node.role.kind == LEADER for server in world.members())
    if has_leader and all(check.state == "passed" for check in checks):
        commits = any(server.node.machine.values for server in world.members())
        takes_snapshots = not profile.why_not(("snapshot", "log"))
        missed = find_missed_requirements(processes, commits=commits, takes_snapshots=takes_snapshots)
        profile = replace(profile, lacks=profile.lacks | missed)
    return Interview([passed(scene), *checks], profile)


def _idle(processes: ProgramProcesses, scene: StageScript) -> str:
    """Return an error message if a server starts without setting a timer, or "" otherwise."""
    world = first_world(scene.script.scenario, processes)
    for server in world.members():
        if server.external is not None and server.external.due_us() == NEVER:
            low, high = world.settings.election_timeout
            return failures.NO_TIMER(server=server.node.name, remedy=failures.SET_TIMER(low=low, high=high))
    return ""
