"""An index of the operations on one key by the values that they observe, for pruning the linearizability search."""

from bisect import bisect_left, bisect_right
from collections.abc import Sequence

from raft_core.check.history import PENDING, Call
from raft_core.machine import Command


class Observers:
    """The reads and compare-and-sets that depend on each value, as bits that stand for positions in `calls`.

    A read observes its result, and a compare-and-set its expected value. If the history has appends, they also observe
    every prefix of that value. `unobserved` is a value that none of them observes. `fences` are the fenced writes,
    which observe every value.
    """

    __slots__ = (
        "_by_suffix",
        "_by_value",
        "_calls",
        "_cumulative",
        "_lengths",
        "_required",
        "_sorted",
        "_writers",
        "fences",
        "has_appends",
        "unobserved",
    )

    def __init__(self, calls: Sequence[Call]) -> None:
        self._calls = calls
        self.has_appends = any(call.command.op == "append" for call in calls)
        self.fences = sum([1 << number for number, call in enumerate(calls) if call.command.op == "fence"])
        self._by_value: dict[str | None, int] = {}
        self._by_suffix: dict[str, int] = {}
        self._writers: dict[str | None, list[int]] = {}
        # The operations that cannot be ordered without their observed value.
        self._required = 0
        for number, call in enumerate(calls):
            op = call.command.op
            if op in ("get", "cas"):
                value = observed_by(call)
                self._by_value[value] = self._by_value.get(value, 0) | 1 << number
                if call.completed != PENDING and call.result is not False:
                    self._required |= 1 << number
            if op not in ("get", "append") and call.result is not False:
                self._writers.setdefault(written_by(call.command), []).append(number)
        for writers in self._writers.values():
            writers.sort(key=lambda writer: calls[writer].invoked)
        self._lengths = sorted({len(value) for value in self._writers if value is not None})
        self._sorted = sorted([value for value in self._by_value if value is not None])
        self.unobserved = max(self._sorted, key=len, default="") + "."
        # Values with a common prefix are adjacent when sorted, so their observers are a difference of two unions.
        self._cumulative = [0]
        for each in self._sorted if self.has_appends else ():
            self._cumulative.append(self._cumulative[-1] | self._by_value[each])

    def of_value(self, value: str | None) -> int:
        """Return the operations that may observe a value, possibly after more appends."""
        if not self.has_appends:
            return self._by_value.get(value, 0) | self.fences
        if value is None:
            return self._by_value.get(None, 0) | self._cumulative[-1] | self.fences
        prefix: str = value
        first = bisect_left(self._sorted, prefix)
        last = bisect_left(self._sorted, True, first, key=lambda other: not other.startswith(prefix))
        return (self._cumulative[last] ^ self._cumulative[first]) | self.fences

    def of_write(self, command: Command) -> int:
        """Return the operations that may observe the effect of a write."""
        if command.op != "append":
            return self.of_value(written_by(command))
        suffix = command.value or ""
        if suffix not in self._by_suffix:
            self._by_suffix[suffix] = sum([self._by_value[value] for value in self._sorted if suffix in value])
        return self._by_suffix[suffix] | self.fences

    def are_satisfiable(self, initial: str | None) -> bool:
        """Return whether each required value is the initial one or is written in time."""
        unexplained = self._required & ~self.of_value(initial)
        return all(self._can_be_written(number, 0) for number in range(len(self._calls)) if unexplained >> number & 1)

    def is_lost(self, old: str | None, new: str | None, done: int) -> bool:
        """Return whether replacing `old` by `new` makes the next operation that requires `old` impossible."""
        waiting = self._required & ~done & self.of_value(old) & ~self.of_value(new)
        return waiting != 0 and not self._can_be_written((waiting & -waiting).bit_length() - 1, done)

    def _can_be_written(self, number: int, done: int) -> bool:
        """Return whether a write that is not `done` can still provide the value that an operation requires."""
        call = self._calls[number]
        value = observed_by(call)
        sources = [value]
        if self.has_appends and value is not None:
            sources = [None, *[value[:length] for length in self._lengths if length <= len(value)]]
        for source in sources:
            writers = self._writers.get(source, [])
            in_time = bisect_right(writers, call.completed, key=lambda writer: self._calls[writer].invoked)
            for place in range(in_time - 1, -1, -1):
                if not done >> writers[place] & 1:
                    return True
        return False


def observed_by(call: Call) -> str | None:
    """Return the result of a read, or the expected value of a compare-and-set."""
    if call.command.op == "cas":
        return call.command.expected
    return call.result if isinstance(call.result, str) else None


def written_by(command: Command) -> str | None:
    """Return the value that a put, a delete or a successful compare-and-set leaves."""
    return None if command.op == "delete" else command.value or ""
