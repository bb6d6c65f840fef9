"""A stream of random numbers that depends only on its seed."""

from collections.abc import Sequence
from typing import Final, TypeVar

from raft_core.sim import chance

X = TypeVar("X")

SCHEDULE: Final = 100
"""The key that separates these draws from those of the simulated world."""


class SeededRandom:
    """A random number generator. Equal seeds give equal sequences."""

    __slots__ = ("_count", "_seed")

    def __init__(self, seed: int) -> None:
        self._seed = seed
        self._count = 0

    def below(self, limit: int) -> int:
        """Return a number from 0 to limit - 1."""
        self._count += 1
        return chance.below(limit, self._seed, SCHEDULE, 0, self._count)

    def between(self, low: int, high: int) -> int:
        """Return a number from low to high, inclusive."""
        return low + self.below(high - low + 1)

    def happens(self, percent: int) -> bool:
        """Return True with a probability of `percent` percent."""
        return self.below(100) < percent

    def pick(self, choices: Sequence[X]) -> X:
        """Return a random element. Raises IndexError if there are none."""
        return choices[self.below(len(choices))]

    def shuffled(self, things: Sequence[X]) -> list[X]:
        """Return the elements in random order."""
        rest = list(things)
        return [rest.pop(self.below(len(rest))) for _ in things]
