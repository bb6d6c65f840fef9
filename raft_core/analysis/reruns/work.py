"""Long computations as generators, which yield whenever their caller may do something else."""

from collections.abc import Generator
from typing import TypeAlias, TypeVar, cast

T = TypeVar("T")
Work: TypeAlias = Generator[None, None, T]


def finish(work: Work[T]) -> T:
    """Run a computation to its end, and return its result."""
    try:
        while True:
            next(work)
    except StopIteration as end:
        return cast("T", end.value)
