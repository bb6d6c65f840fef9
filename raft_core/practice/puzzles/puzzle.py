"""The rules of a puzzle, and the referee that replays a student's moves."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from raft_core.check import Checks, Finding
from raft_core.role import NEVER
from raft_core.script import RunFor, Settle, parse, parse_directive
from raft_core.script.directive import StepOn
from raft_core.script.run import run_silently
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.scenario import EDITION
from raft_core.sim.step import Step, happen, settle_one
from raft_core.sim.world import World

MAX_STEPS: Final = 5_000
"""The number of steps after which a replay stops. Solutions need fewer than 200."""


@dataclass(frozen=True)
class Puzzle:
    """A starting situation and a goal.

    `setup` is the script that leads to the situation. `verbs` are the first words of the allowed directives. `claim` is
    a predicate that holds after a solution, and `idea` explains why a solution works. A run for which `is_lost` becomes
    true cannot reach the goal any more. `required` is a verb that a solution must use, because the puzzle practises it.
    `has_race` says that a solution needs two servers to time out before any message arrives. With
    `delays_only_votes`, the solution delays no requests, so that the simplest strategy fits within the limit. A run
    also reaches the goal when the checkers report a violation for which `is_proved` is true.
    """

    setup: str
    goal: str
    verbs: tuple[str, ...]
    is_solved: Callable[[World], bool]
    claim: str
    idea: str
    is_lost: Callable[[World], bool] | None = None
    required: str = ""
    has_race: bool = False
    delays_only_votes: bool = False
    is_proved: Callable[[Finding], bool] | None = None
    edition: int = EDITION

    @property
    def script(self) -> str:
        """The setup with the edition of the rules on its first line."""
        return re.sub(r"^cluster [^;\n]*", rf"\g<0> edition={self.edition}", self.setup)

    def allows(self, move: Intervention) -> bool:
        """Return whether a move is allowed. Directives for all links or all messages would be several moves in one."""
        verb, *arguments = move.directive.split()
        return verb in self.verbs and bool(arguments) and "all" not in arguments


@dataclass
class Play:
    """The result of a student's run, up to the moment at which it was solved or lost, or broke the rules."""

    moves: list[Intervention]
    is_solved: bool = False
    is_lost: bool = False
    violation: Finding | None = None


def set_up(setup: str) -> tuple[World, int]:
    """Run the script of a situation. Return its world, which must not be changed, and the time on the lab's clock."""
    return _run_setup(setup)[:2]


@lru_cache(maxsize=64)
def _run_setup(setup: str) -> tuple[World, int, Checks]:
    outcome = run_silently(parse(setup))
    return outcome.session.world(outcome.branch), outcome.branch.now_us, outcome.session.checks(outcome.branch)


def referee(puzzle: Puzzle, lines: Sequence[str]) -> Play:
    """Replay a run. Refused moves and moves after the goal do not count."""
    start, now_us, checked = _run_setup(puzzle.script)
    world, play = start.copy(), Play([])
    checks = checked.copy() if puzzle.is_proved else None
    for step, move in _take_steps(world, now_us, lines):
        if move is not None:
            play.moves.append(move)
            # The run has failed, and a move such as `set heartbeat=1us` would make the rest of it expensive.
            if not puzzle.allows(move):
                break
        if checks is not None:
            play.violation = next(filter(puzzle.is_proved, checks.fold(world, step)), None)
        play.is_solved = play.violation is not None or puzzle.is_solved(world)
        play.is_lost = puzzle.is_lost is not None and puzzle.is_lost(world)
        if play.is_solved or play.is_lost or world.position > start.position + MAX_STEPS:
            break
    return play


def _take_steps(world: World, now_us: int, lines: Sequence[str]) -> Iterator[tuple[Step, Intervention | None]]:
    """Run directives as the lab does, but without history or checkers. Yield each step, with its move if any."""
    for line in lines:
        now_us = max(now_us, world.time_us)
        match action := parse_directive(line):
            case Intervention() if action.refusal(world) is None:
                yield carry_out(world, action, now_us), action
            case RunFor(duration_us=duration_us):
                now_us += duration_us
                while NEVER < world.next_us() <= now_us:
                    yield happen(world), None
            case StepOn(count=count):
                for _ in range(count):
                    if world.next_us() == NEVER:
                        break
                    yield happen(world), None
            case Settle(count=count):
                for _ in range(MAX_STEPS + 1 if count is None else count):
                    if world.is_settled():
                        break
                    yield settle_one(world, max(now_us, world.time_us)), None
