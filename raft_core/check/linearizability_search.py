"""An incremental linearizability test that tracks the possible values of a key as the history grows.

It uses Lowe's just-in-time linearization: an operation takes effect when it completes, or earlier only if another
completing operation requires that. This keeps the state small.
"""

from collections import deque
from typing import Final, TypeAlias

from raft_core.check.history import apply_command
from raft_core.machine import Command, Result

MAX_POSSIBILITIES: Final = 4_000
"""The maximum number of possibilities tracked per key. Beyond it, the result is "unknown"."""

Effects: TypeAlias = frozenset[tuple[int, Result]]
Possibility: TypeAlias = tuple["str | None", Effects, frozenset[int]]
"""A value, the pending operations that have taken effect (with results), and the abandoned ones that have.

If two possibilities differ only in their abandoned operations, the one with a subset of them subsumes the other.
"""

_NONE: Final[Effects] = frozenset()
_NO_NUMBERS: Final[frozenset[int]] = frozenset()


class LinearizabilitySearch:
    """The possible states of one key, given the history so far. It is immutable: each event returns a new instance.

    `pending` has the operations that may still complete, and `abandoned` those whose outcome will never be known.
    `possible` is empty if the history is not linearizable, and None if there are too many states to track.
    """

    __slots__ = ("_abandoned", "_pending", "_possible")

    def __init__(
        self,
        pending: dict[int, Command],
        abandoned: dict[int, Command],
        possible: tuple[Possibility, ...] | None,
    ) -> None:
        self._pending = pending
        self._abandoned = abandoned
        self._possible = possible

    @classmethod
    def holding(cls, value: str | None) -> "LinearizabilitySearch":
        """Return the search for a key with an initial value and no operations."""
        return cls({}, {}, ((value, _NONE, _NO_NUMBERS),))

    @property
    def verdict(self) -> str:
        """Whether the history is linearizable: "yes", "no" or "unknown"."""
        if self._possible is None:
            return "unknown"
        return "yes" if self._possible else "no"

    def invoked(self, number: int, command: Command) -> "LinearizabilitySearch":
        """Return the search after the invocation of operation `number`."""
        return LinearizabilitySearch({**self._pending, number: command}, self._abandoned, self._possible)

    def refused(self, number: int) -> "LinearizabilitySearch":
        """Return the search after a refusal, without the states in which the operation took effect."""
        left = self._possible
        if left is not None:
            left = tuple([one for one in left if all(done != number for done, _ in one[1])])
        return LinearizabilitySearch(_without(self._pending, number), self._abandoned, left)

    def given_up(self, number: int) -> "LinearizabilitySearch":
        """Return the search after a timeout. The operation may take effect at any time, or never."""
        abandoned = {**self._abandoned, number: self._pending[number]}
        left = self._possible
        if left is not None:
            left = tuple([_give_up(one, number) for one in left])
        return LinearizabilitySearch(_without(self._pending, number), abandoned, left)

    def completed(self, number: int, result: Result) -> "LinearizabilitySearch":
        """Return the search after an operation completed, and so took effect, with `result`."""
        possible = self._possible
        if possible is not None and len(possible) == len(self._pending) == 1 and not self._abandoned:
            # Shortcut for the common case of no concurrent operations. The general case gives the same result.
            value, effects, used = possible[0]
            if not effects:
                after, got = apply_command(self._pending[number], value)
                return LinearizabilitySearch({}, self._abandoned, ((after, effects, used),) if got == result else ())
        after_all = self._after(number, result) if possible is not None else None
        return LinearizabilitySearch(_without(self._pending, number), self._abandoned, after_all)

    def _after(self, number: int, result: Result) -> tuple[Possibility, ...] | None:
        """Return all states in which the operation has taken effect, after any others in any order."""
        reached = _Reached()
        left = _Reached()
        for one in self._possible or ():
            reached.add(one)
        while reached.new:
            if reached.count > MAX_POSSIBILITIES:
                return None
            value, effects, used = reached.new.popleft()
            if (number, result) in effects:
                left.add((value, effects - {(number, result)}, used))
                continue
            done = {other for other, _ in effects}
            if number in done:
                continue
            for other, command in self._pending.items():
                if other not in done:
                    after, got = apply_command(command, value)
                    reached.add((after, effects | {(other, got)}, used))
            for other, command in self._abandoned.items():
                if other not in used:
                    reached.add((apply_command(command, value)[0], effects, used | {other}))
        return tuple(left.new)


class _Reached:
    """A breadth-first queue of possibilities that omits the subsumed ones."""

    __slots__ = ("_least", "count", "new")

    def __init__(self) -> None:
        self.new: deque[Possibility] = deque()
        self.count = 0
        self._least: dict[tuple[str | None, Effects], list[frozenset[int]]] = {}

    def add(self, one: Possibility) -> None:
        value, effects, used = one
        least = self._least.setdefault((value, effects), [])
        if not any(other <= used for other in least):
            least.append(used)
            self.count += 1
            self.new.append(one)


def _give_up(one: Possibility, number: int) -> Possibility:
    value, effects, used = one
    left = frozenset([(done, result) for done, result in effects if done != number])
    return one if len(left) == len(effects) else (value, left, used | {number})


def _without(commands: dict[int, Command], number: int) -> dict[int, Command]:
    return {other: command for other, command in commands.items() if other != number}


UNTOUCHED: Final = LinearizabilitySearch.holding(None)
"""The initial search for a key that has no value."""
