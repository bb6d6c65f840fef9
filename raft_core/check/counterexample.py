"""Shrinking of a non-linearizable history to a small counterexample.

Each step only relaxes the history. So a violation in the result is also one in the original, and an interrupted
attempt to shrink still gives a valid counterexample.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.check.history import PENDING, Call
from raft_core.check.linearizability import linearizable
from raft_core.check.observers import Observers, observed_by
from raft_core.machine import RETURNING

BUDGET: Final = 5_000
"""The maximum number of search states for one attempt to remove operations."""
SMALL: Final = 8
"""The number of operations up to which a counterexample keeps its initial value."""
MAX_CUTS: Final = 64
"""The maximum number of places at which to try cutting off a counterexample's beginning."""


@dataclass(slots=True, frozen=True)
class Counterexample:
    """Operations on one key that have no valid order, sorted by invocation.

    `impossible` is the first operation whose result contradicts the others, or None if it was not found in time.
    `ignores_initial` means that earlier operations are left out, because there is no order for any initial value.
    """

    calls: list[Call]
    impossible: Call | None
    ignores_initial: bool


def shrink(calls: Sequence[Call], initial: str | None = None, stop: Callable[[], bool] | None = None) -> Counterexample:
    """Return a small counterexample from the operations on one key, which must not be linearizable."""
    return _Shrinker(calls, initial, stop or (lambda: False)).run()


class _Shrinker:
    """The state of one call of `shrink`. `_window` is always known not to be linearizable."""

    def __init__(self, calls: Sequence[Call], initial: str | None, stop: Callable[[], bool]) -> None:
        self._window = sorted(calls, key=lambda call: (call.invoked, call.completed))
        self._initial = initial
        self._stop = stop
        self._ignores_initial = False
        self._originals: dict[Call, Call] = {}

    def run(self) -> Counterexample:
        """Shrink the window, and return it with the operations as they really ended."""
        self._remove_end()
        self._remove_irrelevant()
        if len(self._window) > SMALL and self._remove_beginning():
            self._remove_irrelevant()
        impossible = self._find_impossible()
        return Counterexample(
            [self._originals.get(call, call) for call in self._window], impossible, self._ignores_initial
        )

    def _fails(self, calls: list[Call], any_initial: bool = False) -> bool:
        """Return whether the calls are proven not to be linearizable."""
        if not calls or self._stop():
            return False
        initials = {self._initial}
        if any_initial or self._ignores_initial:
            initials = {observed_by(call) for call in calls if call.command.op in ("get", "cas")}
            initials.add(Observers(calls).unobserved)
        key = calls[0].command.key
        return all(
            linearizable(calls, None if value is None else {key: value}, BUDGET, self._stop) == "no"
            for value in initials
        )

    def _relax(self, calls: list[Call], is_relaxed: Callable[[Call], bool]) -> list[Call]:
        """Return the calls with the outcome of some unknown. Such reads have no effect, and are left out."""
        relaxed: list[Call] = []
        for call in calls:
            if call.completed == PENDING or not is_relaxed(call):
                relaxed.append(call)
            elif call.command.op != "get":
                relaxed.append(Call(call.client, call.command, call.invoked, PENDING, None))
                self._originals[relaxed[-1]] = call
        return relaxed

    def _until(self, time: int) -> list[Call]:
        """Return the window as it was known at a time."""
        return self._relax([call for call in self._window if call.invoked <= time], lambda call: call.completed > time)

    def _since(self, time: int) -> list[Call]:
        """Return the window from a time on. Operations that were running then may already have had their effect."""
        running = [call for call in self._window if call.completed == PENDING or call.completed >= time]
        return self._relax(running, lambda call: call.invoked < time)

    def _remove_end(self) -> None:
        """Cut the window at the first completion that makes it fail."""
        ends = sorted({call.completed for call in self._window if call.completed != PENDING})
        low, high = 0, len(ends) - 1
        while low < high:
            middle = (low + high) // 2
            if self._fails(self._until(ends[middle])):
                high = middle
            else:
                low = middle + 1
        self._window = self._until(ends[high])

    def _remove_beginning(self) -> bool:
        """Cut the window at the last invocation from which it fails for any initial value, if there is one."""
        # With appends, every prefix of every result would have to be tried as the initial value, and with fenced
        # writes every token.
        if any(call.command.op in ("append", "fence") for call in self._window):
            return False
        for time in sorted({call.invoked for call in self._window}, reverse=True)[:MAX_CUTS]:
            rest = self._since(time)
            if len(rest) < len(self._window) and self._fails(rest, any_initial=True):
                self._window, self._ignores_initial = rest, True
                return True
        return False

    def _remove_irrelevant(self) -> None:
        """Remove ever smaller groups of operations, as long as the rest fails."""
        size = len(self._window)
        while size:
            before = self._window
            for start in range(0, len(before), size):
                if self._stop():
                    return
                rest = _without(self._window, set(before[start : start + size]))
                if len(rest) < len(self._window) and self._fails(rest):
                    self._window = rest
            # Repeat with single operations until none can be removed.
            if size > 1 or len(self._window) == len(before):
                size //= 2

    def _find_impossible(self) -> Call | None:
        """Return the last result without which the window is linearizable."""
        values = None if self._initial is None else {self._window[0].command.key: self._initial}
        results = [call for call in self._window if call.completed != PENDING and call.command.op in RETURNING]
        last = max(results, key=lambda call: call.completed)
        rest = self._relax(self._window, lambda call: call is last)
        if self._ignores_initial:
            return None if self._stop() or self._fails(rest) else last
        return last if linearizable(rest, values, BUDGET, self._stop) == "yes" else None


def _without(calls: list[Call], chosen: set[Call]) -> list[Call]:
    """Return the calls without those of `chosen` whose removal cannot cause a violation."""
    kept = {call for call in calls if call not in chosen}
    while True:
        rest = [call for call in calls if call in kept]
        observers = Observers([*rest, *[call for call in chosen if call.command.op == "append"]])
        # A failed compare-and-set may depend on any write.
        has_failed_cas = any(call.result is False for call in rest)
        needed = {
            call
            for call in calls
            if call not in kept and call.command.op != "get" and call.result is not False
            if has_failed_cas or observers.of_write(call.command)
        }
        if not needed:
            return rest
        kept |= needed
