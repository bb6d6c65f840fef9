"""Long computations as generators, which yield whenever their caller may do something else."""

from collections.abc import Generator, Iterable
from typing import Generic, TypeAlias, TypeVar, cast

T = TypeVar("T")
Work: TypeAlias = Generator[None, None, T]


class SharedWork(Generic[T]):
    """A computation that several callers advance. One that gives up leaves its progress to the others."""

    def __init__(self, work: Work[T]) -> None:
        self._work = work
        self._result: T | None = None
        self._error: Exception | None = None
        self.is_complete = False

    @property
    def result(self) -> T:
        """The result, or None while there is none. If the computation has failed, every caller gets its exception."""
        if self._error is not None:
            raise self._error
        return cast("T", self._result)

    def join(self) -> Work[T]:
        """Continue the computation, and return its result."""
        while not self.is_complete:
            try:
                next(self._work)
            except StopIteration as end:
                self._result, self.is_complete = end.value, True
            except Exception as error:  # noqa: BLE001 - `result` raises it
                self._error, self.is_complete = error, True
            else:
                yield
        return self.result


def run_through(steps: Iterable[object]) -> Work[None]:
    """Take all steps of a lazy sequence."""
    for _ in steps:
        yield


def finish(work: Work[T]) -> T:
    """Run a computation to its end, and return its result."""
    try:
        while True:
            next(work)
    except StopIteration as end:
        return cast("T", end.value)
