"""The generators of version 5 whose runs depend on the edition of the rules, which was 2."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice.problem import Problem, ProblemGenerator
from raft_core.practice.problems import on_call, puzzle


def _generate_puzzle(random: SeededRandom, level: int) -> Problem | None:
    """Generate a puzzle whose picture doesn't name the edition. The picture is part of the problem's digest."""
    problem = puzzle.generate(random, level, edition=2)
    if problem is not None:
        problem.picture = replace(problem.picture, script=problem.picture.script.replace(" edition=2", ""))
    return problem


GENERATORS: Final[Mapping[str, ProblemGenerator]] = {
    "on-call": partial(on_call.generate, edition=2),
    "puzzle": _generate_puzzle,
}
