"""The rules of a puzzle, and the referee that replays a student's moves."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Final

from raft_core.script import parse, run
from raft_core.session import Session
from raft_core.sim.intervention import Intervention
from raft_core.sim.world import World

MAX_STEPS: Final = 5_000
"""The number of steps after which a replay stops. Solutions need fewer than 200."""


@dataclass(frozen=True)
class Puzzle:
    """A starting situation and a goal.

    `setup` is the script that leads to the situation. `verbs` are the first words of the allowed directives. `claim` is
    a predicate that holds after a solution, and `idea` explains why a solution works. A run for which `is_lost` becomes
    true cannot reach the goal any more. `required` is a verb that a solution must use, because the puzzle practises it.
    `has_race` says that a solution needs two servers to time out before any message arrives.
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

    def allows(self, move: Intervention) -> bool:
        """Return whether a move is allowed. Directives for all links or all messages would be several moves in one."""
        verb, *arguments = move.directive.split()
        return verb in self.verbs and bool(arguments) and "all" not in arguments


@dataclass
class Play:
    """The result of a student's run, up to the moment at which it was solved or lost, or broke the rules."""

    moves: list[Intervention]
    world: World
    is_solved: bool = False
    is_lost: bool = False


class _Finished(Exception):  # noqa: N818 - control flow, not an error
    """The signal that ends a replay."""


def referee(puzzle: Puzzle, start: int, lines: Sequence[str]) -> Play:
    """Replay a run. `start` is the position after the set-up. Refused moves and moves after the goal do not count."""
    plays: list[Play] = []

    def observe(session: Session, refused_by: str) -> None:
        branch = session.main
        if refused_by or branch.last_position < start:
            return
        world = session.world(branch)
        if not plays:
            plays.append(Play([], world))
            return
        play, record = plays[0], branch.recorded.get(branch.last_position)
        if record is not None and record.intervention is not None:
            play.moves.append(record.intervention)
            # The run has failed, and a move such as `set heartbeat=1us` would make the rest of it expensive.
            if not puzzle.allows(record.intervention):
                raise _Finished
        play.world, play.is_solved = world, puzzle.is_solved(world)
        play.is_lost = puzzle.is_lost is not None and puzzle.is_lost(world)
        if play.is_solved or play.is_lost or branch.last_position > start + MAX_STEPS:
            raise _Finished

    with suppress(_Finished):
        run(parse(puzzle.setup + "\n".join(lines)), observe=observe)
    return plays[0]
