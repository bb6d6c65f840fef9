"""A linearizability test for client histories (section 8, dissertation 6.3).

It uses Wing and Gong's search with Lowe's memoization. The search looks for a valid sequential order in which each
operation takes effect between its invocation and its completion. Keys are independent and are searched separately.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final

from raft_core.check.history import PENDING, Call, apply_command
from raft_core.machine import Result

BUDGET: Final = 2_000_000
"""The maximum number of search states per key. Beyond it, the result is "unknown"."""


def linearizable(
    calls: Sequence[Call],
    values: Mapping[str, str] | None = None,
    budget: int = BUDGET,
    stop: Callable[[], bool] | None = None,
) -> str:
    """Return "yes" or "no", or "unknown" if the budget runs out or `stop` returns True.

    `values` has the initial value of each key. Operations with equal timestamps are concurrent.
    """
    keys: dict[str, list[Call]] = {}
    for call in calls:
        keys.setdefault(call.command.key, []).append(call)
    answer = "yes"
    for key in sorted(keys):
        found = _Search(keys[key], budget, stop).run(values.get(key) if values is not None else None)
        if found == "no":
            return found
        if found == "unknown":
            answer = found
    return answer


class _Search:
    """A depth-first search for a linearization of the operations on one key.

    Operations are numbered in invocation order. One may come next if it was invoked before every remaining operation
    completed. A search state is a bit set of the ordered operations and the resulting value, and is visited only once.

    Three shortcuts keep the search feasible with many clients. A read that matches the current value is ordered at
    once, since nothing can depend on it. Writes whose values no remaining read returns are ordered together, just
    before another write. If clients only append, every value must be a prefix of the longest value that was read.
    """

    __slots__ = ("_appends", "_budget", "_calls", "_ends", "_longest", "_must", "_overwrites", "_readers", "_stop")

    def __init__(self, calls: Sequence[Call], budget: int, stop: Callable[[], bool] | None) -> None:
        self._calls = sorted(calls, key=lambda call: (call.invoked, call.completed))
        self._budget = budget
        self._stop = stop
        latest = max((max(call.invoked, call.completed) for call in calls), default=0) + 1
        self._ends = [latest if call.completed == PENDING else call.completed for call in self._calls]
        self._must = sum(1 << number for number, call in enumerate(self._calls) if call.completed != PENDING)
        self._overwrites = all(call.command.op in ("get", "put", "delete") for call in calls)
        self._appends = all(call.command.op in ("get", "append") for call in calls)
        self._readers: dict[Result, int] = {}
        for number, call in enumerate(self._calls):
            if call.command.op == "get" and call.completed != PENDING:
                self._readers[call.result] = self._readers.get(call.result, 0) | 1 << number
        self._longest = max((str(result) for result in self._readers if result is not None), key=len, default="")

    def run(self, first: str | None) -> str:
        """Return the verdict for this key, given its initial value."""
        # A stack of states: the ordered operations as bits, the value, and the length of the fully ordered prefix.
        open_ = [self._without_choices(0, first, 0)]
        seen = {open_[0]}
        spent = 0
        while open_:
            done, value, front = open_.pop()
            if done & self._must == self._must:
                return "yes"
            spent += 1
            if spent > self._budget or (self._stop is not None and spent % 256 == 0 and self._stop()):
                return "unknown"
            for after, left in self._choices(done, value, front):
                state = self._without_choices(after, left, front)
                if state not in seen:
                    seen.add(state)
                    open_.append(state)
        return "no"

    def _without_choices(self, done: int, value: str | None, front: int) -> tuple[int, str | None, int]:
        """Extend the order with all operations that can come next without ruling out any solution."""
        while done & self._must != self._must:
            while done >> front & 1:
                front += 1
            candidates = self._candidates(done, front)
            more = sum(1 << number for number in candidates if self._changes_nothing(self._calls[number], value))
            if self._overwrites and not self._readers.get(value, 0) & ~(done | more):
                value = self._longest + "."  # a value that no read returned
                more |= self._unread_writes(done, candidates)
            if not more:
                break
            done |= more
        return done, value, front

    def _choices(self, done: int, value: str | None, front: int) -> Iterator[tuple[int, str | None]]:
        """Yield the states that order one more operation, the most promising last."""
        candidates = self._candidates(done, front)
        unread = self._unread_writes(done, candidates) if self._overwrites else 0
        is_longest_due = self._appends and self._readers.get(self._longest, 0) & ~done
        if unread:
            yield done | unread, self._longest + "."
        for number in candidates:
            call = self._calls[number]
            after, result = apply_command(call.command, value)
            if is_longest_due and not self._longest.startswith(after or ""):
                continue
            if not unread >> number & 1 and (call.completed == PENDING or result == call.result):
                yield done | unread | 1 << number, after

    @staticmethod
    def _changes_nothing(call: Call, value: str | None) -> bool:
        """Return whether an operation is valid for `value` and has no effect."""
        if call.command.op == "get":
            return call.completed == PENDING or call.result == value
        return call.command.op == "cas" and call.result is False and call.command.expected != value

    def _unread_writes(self, done: int, candidates: list[int]) -> int:
        """Return, as bits, the candidate writes whose values no remaining read returns."""
        found = 0
        for number in candidates:
            command = self._calls[number].command
            if command.op != "get" and not self._readers.get(apply_command(command, None)[0], 0) & ~done:
                found |= 1 << number
        return found

    def _candidates(self, done: int, front: int) -> list[int]:
        """Return the operations that may come next. The earliest to complete is last, so that it is tried first."""
        candidates, deadline = [], self._ends[front]
        for number in range(front, len(self._calls)):
            if self._calls[number].invoked > deadline:
                break
            if not done >> number & 1:
                candidates.append(number)
                deadline = min(deadline, self._ends[number])
        candidates.sort(key=lambda number: -self._ends[number])
        return [number for number in candidates if self._calls[number].invoked <= deadline]
