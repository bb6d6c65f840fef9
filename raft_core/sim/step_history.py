"""The steps of a branch. Only the newest are stored, and older ones are recomputed on demand."""

from collections.abc import Callable, Iterator, Sequence
from typing import Final, overload

from raft_core.sim.step import Step

BLOCK: Final = 64
"""The number of old steps that are recomputed together, since neighbouring steps are usually requested next."""


class StepHistory(Sequence[Step]):
    """A sequence of steps, indexed from 0. `replay(start, stop)` recomputes discarded steps."""

    __slots__ = ("_block", "_block_from", "_forgotten", "_kept", "_replay")

    def __init__(self, replay: Callable[[int, int], list[Step]], forgotten: int = 0) -> None:
        self._replay = replay
        self._forgotten = forgotten
        self._kept: list[Step] = []
        self._block: list[Step] = []
        self._block_from = 0

    def append(self, step: Step) -> None:
        self._kept.append(step)

    def forget_until(self, number: int) -> None:
        """Discard the stored steps before index `number`."""
        if number > self._forgotten:
            del self._kept[: number - self._forgotten]
            self._forgotten = number

    def is_stored(self, number: int) -> bool:
        """Return whether the steps from index `number` on are the original objects, whose events their worlds share."""
        return number >= self._forgotten

    def __len__(self) -> int:
        return self._forgotten + len(self._kept)

    def __iter__(self) -> Iterator[Step]:
        return iter(self[:])

    @overload
    def __getitem__(self, number: int) -> Step: ...

    @overload
    def __getitem__(self, number: slice) -> list[Step]: ...

    def __getitem__(self, number: int | slice) -> Step | list[Step]:
        if isinstance(number, slice):
            return self._between(number)
        at = number - self._forgotten if number >= 0 else len(self._kept) + number
        if at >= 0:
            return self._kept[at]
        at += self._forgotten
        if at < 0:
            raise IndexError(f"there are {len(self)} steps, and none has number {number}")
        if not 0 <= at - self._block_from < len(self._block):
            self._block_from = at - at % BLOCK
            self._block = self._replay(self._block_from, min(self._block_from + BLOCK, self._forgotten))
        return self._block[at - self._block_from]

    def _between(self, numbers: slice) -> list[Step]:
        start, stop, stride = numbers.indices(len(self))
        first = self._forgotten
        if first <= start <= stop and stride == 1:
            return self._kept[start - first : stop - first]
        kept = self._kept[max(start - first, 0) : max(stop - first, 0)]
        found = [*self._replay(start, min(stop, first)), *kept] if start < min(stop, first) else kept
        return found[::stride]
