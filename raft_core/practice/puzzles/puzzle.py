"""The rules of a puzzle, and the referee that replays a student's moves."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Final

from raft_core.analysis.goals.watch import GoalWatch
from raft_core.check import Checks, Finding
from raft_core.role import NEVER
from raft_core.script import RunFor, Settle, parse, parse_directive
from raft_core.script.directive import Action, StepOn
from raft_core.script.puzzles import kinds_of
from raft_core.script.run import run_silently
from raft_core.sim.intervention import Intervention, carry_out
from raft_core.sim.scenario import EDITION
from raft_core.sim.step import Step, happen, settle_one
from raft_core.sim.world import World

MAX_STEPS: Final = 5_000
"""The number of steps after which a replay stops. Generated puzzles need fewer than 200."""


@dataclass(frozen=True)
class Puzzle:
    """A starting situation and a goal.

    `setup` is the script that leads to the situation, and `verbs` are the allowed kinds of move. The goal is reached
    when `is_solved` is true of a world, when the checkers report a violation for which `is_proved` is true, or when a
    `watch` over the whole run says so. A run for which `is_lost` becomes true cannot reach the goal any more.

    The other fields are for generated puzzles, which count moves. `claim` is a predicate that holds after a solution,
    and `idea` explains why a solution works. `required` is a verb that a solution must use, because the puzzle
    practises it. `has_race` says that a solution needs two servers to time out before any message arrives. With
    `delays_only_votes`, the solution delays no requests, so that the simplest strategy fits within the limit.
    """

    setup: str
    goal: str
    verbs: tuple[str, ...]
    is_solved: Callable[[World], bool] = lambda _: False
    claim: str = ""
    idea: str = ""
    is_lost: Callable[[World], bool] | None = None
    required: str = ""
    has_race: bool = False
    delays_only_votes: bool = False
    is_proved: Callable[[Finding], bool] | None = None
    edition: int = EDITION
    watch: Callable[[], GoalWatch] | None = None
    counts_moves: bool = True

    @property
    def script(self) -> str:
        """The setup with the edition of the rules on its first line."""
        return re.sub(r"^cluster [^;\n]*", rf"\g<0> edition={self.edition}", self.setup)

    def allows(self, move: Intervention) -> bool:
        """Return whether a move is allowed. Where moves are counted, one must not be about all links or messages."""
        arguments = move.directive.split()[1:]
        if self.counts_moves and (not arguments or "all" in arguments):
            return False
        return kinds_of(move).issubset(self.verbs)


@dataclass
class Play:
    """The result of a student's run, up to the moment at which it was solved or lost, or broke the rules.

    `missing` is about the latest near miss, at the position `missing_at`, and says which part of the goal it lacked.
    """

    moves: list[Intervention]
    solved_at: int | None = None
    is_lost: bool = False
    violation: Finding | None = None
    forbidden: Intervention | None = None
    is_too_long: bool = False
    missing: str = ""
    missing_at: int = 0

    @property
    def is_solved(self) -> bool:
        """Whether the goal was reached with allowed moves."""
        return self.solved_at is not None

    @property
    def is_over(self) -> bool:
        """Whether nothing that follows can change the result."""
        return self.is_solved or self.is_lost or self.is_too_long or self.forbidden is not None


class Referee:
    """The judge of one run of a puzzle, which the student takes over at the position `start`.

    If the puzzle has a `watch`, it must see every position from 0. Otherwise, those after the start are enough.
    """

    def __init__(self, puzzle: Puzzle, start: int) -> None:
        self.puzzle, self.start, self.play = puzzle, start, Play([])
        self.is_solved_at_start = False
        self._watch = puzzle.watch() if puzzle.watch is not None else None

    def see(self, world: World, checks: Checks, step: Step | None) -> None:
        """Judge the next position, whose step `checks` has seen. `step` is None at position 0."""
        puzzle, play, watch = self.puzzle, self.play, self._watch
        if play.is_over:
            return
        is_reached, missing = False, ""
        if watch is not None:
            is_reached, missing, watch.missing = watch.is_reached(world, checks, step), watch.missing, ""
        if step is None or step.position <= self.start:
            self.is_solved_at_start = is_reached
            return
        if isinstance(move := step.cause.intervention, Intervention):
            play.moves.append(move)
            # The run has failed, and a move such as `set heartbeat=1us` would make the rest of it expensive.
            if not puzzle.allows(move):
                play.forbidden = move
                return
        if puzzle.is_proved is not None:
            found = (each for each in checks.findings if each.position == step.position)
            play.violation = next(filter(puzzle.is_proved, found), None)
        if is_reached or play.violation is not None or puzzle.is_solved(world):
            play.solved_at, play.missing = step.position, ""
        elif missing and missing != play.missing:
            play.missing, play.missing_at = missing, step.position
        play.is_lost = puzzle.is_lost is not None and puzzle.is_lost(world)
        play.is_too_long = not play.is_solved and step.position > self.start + MAX_STEPS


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
    world, judge = start.copy(), Referee(puzzle, start.position)
    checks = checked.copy() if puzzle.is_proved else checked
    for step in take_steps(world, now_us, map(parse_directive, lines)):
        if puzzle.is_proved:
            checks.fold(world, step)
        judge.see(world, checks, step)
        if judge.play.is_over:
            break
    return judge.play


def take_steps(world: World, now_us: int, actions: Iterable[Action]) -> Iterator[Step]:
    """Run directives as the lab does, but without history or checkers. Yield each step."""
    for action in actions:
        now_us = max(now_us, world.time_us)
        match action:
            case Intervention() if action.refusal(world) is None:
                yield carry_out(world, action, now_us)
            case RunFor(duration_us=duration_us):
                now_us += duration_us
                while NEVER < world.next_us() <= now_us:
                    yield happen(world)
            case StepOn(count=count):
                for _ in range(count):
                    if world.next_us() == NEVER:
                        break
                    yield happen(world)
            case Settle(count=count):
                for _ in range(MAX_STEPS + 1 if count is None else count):
                    if world.is_settled():
                        break
                    yield settle_one(world, max(now_us, world.time_us))
