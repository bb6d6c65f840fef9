"""The student reaches a goal in the lab with a limited number of moves."""

from dataclasses import replace
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice.misconceptions.elections import IGNORES_LOGS
from raft_core.practice.problem import Level, ProblemType
from raft_core.practice.puzzles.judging import (
    PuzzleProblem,
    PuzzleTexts,
    count_moves,
    search,
    start_of,
    uses_required_move,
)
from raft_core.practice.puzzles.situations import SITUATIONS
from raft_core.sim.scenario import EDITION

_LEVELS: Final = (
    Level(
        PuzzleTexts.level_1(),
        (IGNORES_LOGS,),
        # Only the first two topics depend on the logs, so they come more often.
        topics=(*("two-leaders", "elect-the-straggler") * 3, "late-vote", "slow-network", "split-vote", "depose"),
    ),
    Level(
        PuzzleTexts.level_2(), (IGNORES_LOGS,), topics=("lose-a-write", "drop-a-write", "shrink", "install-a-snapshot")
    ),
    Level(PuzzleTexts.level_3(), (IGNORES_LOGS,), topics=("three-leaders", "forgotten-vote", "lost-tail", "stall")),
)
_MIN_PAR: Final = (2, 2, 3)
_DRAWS: Final = 100


def generate(random: SeededRandom, number: int, edition: int = EDITION) -> PuzzleProblem | None:
    """Generate a puzzle that is played under an edition of the rules."""
    kind = random.pick(_LEVELS[number - 1].topics)
    for _ in range(_DRAWS):
        if (puzzle := SITUATIONS[kind](random)) is None:
            continue
        puzzle = replace(puzzle, edition=edition)
        start = start_of(puzzle)
        solution = search(puzzle, start)
        if solution and count_moves(solution) >= _MIN_PAR[number - 1] and uses_required_move(puzzle, solution):
            return PuzzleProblem(puzzle, start, solution, kind)
    return None


TYPE: Final = ProblemType(
    name="puzzle",
    title=PuzzleTexts.title(),
    summary=PuzzleTexts.summary(),
    outcomes=(1, 3, 6),
    scenario="a-leader-that-does-not-know",
    order=140,
    levels=_LEVELS,
    generate=generate,
)
