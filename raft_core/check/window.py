"""Shrinking of a non-linearizable history to a minimal counterexample."""

from collections.abc import Mapping, Sequence

from raft_core.check.history import PENDING, Call
from raft_core.check.linearizability import linearizable


def smallest_window(
    calls: Sequence[Call], values: Mapping[str, str] | None = None, budget: int = 200_000
) -> list[Call]:
    """Return a minimal set of operations on one key that is not linearizable, in invocation order.

    The history must not be linearizable. Removing operations never introduces a violation: reads have no effects, and a
    write is only removed if no operation observed it.
    """
    window = _failing_key(calls, values, budget)
    window = _until_it_fails(window, values, budget)
    size = len(window)
    while size:
        before = len(window)
        for start in range(0, before, size):
            window = _without(window, window[start : start + size], values, budget)
        # Repeat with single operations until none can be removed.
        if size > 1 or len(window) == before:
            size //= 2
    return sorted(window, key=lambda call: (call.invoked, call.completed))


def _without(window: list[Call], part: list[Call], values: Mapping[str, str] | None, budget: int) -> list[Call]:
    """Return the window without the removable operations of `part`, or unchanged if the rest is linearizable."""
    chosen = set(part)
    others = [call for call in window if call not in chosen]
    going = {call for call in part if _is_removable(call, others)}
    rest = [call for call in window if call not in going]
    if going and all(_is_removable(call, rest) for call in going) and linearizable(rest, values, budget) == "no":
        return rest
    return window


def _failing_key(calls: Sequence[Call], values: Mapping[str, str] | None, budget: int) -> list[Call]:
    for key in sorted({call.command.key for call in calls}):
        of_key = [call for call in calls if call.command.key == key]
        if linearizable(of_key, values, budget) == "no":
            return of_key
    raise ValueError("this history is linearizable; it has no window that is not")


def _until_it_fails(calls: list[Call], values: Mapping[str, str] | None, budget: int) -> list[Call]:
    """Return the shortest non-linearizable prefix. Writes that are unfinished at its end become pending."""
    ends = sorted({call.completed for call in calls if call.completed != PENDING})
    low, high = 0, len(ends) - 1
    while low < high:
        middle = (low + high) // 2
        if linearizable(_before(calls, ends[middle]), values, budget) == "no":
            high = middle
        else:
            low = middle + 1
    return _before(calls, ends[low]) if ends else calls


def _before(calls: list[Call], time: int) -> list[Call]:
    cut: list[Call] = []
    for call in calls:
        if call.completed != PENDING and call.completed <= time:
            cut.append(call)
        elif call.invoked <= time and call.command.op != "get":
            cut.append(Call(call.client, call.command, call.invoked, PENDING, None))
    return cut


def _is_removable(call: Call, rest: list[Call]) -> bool:
    """Return whether `call` can be removed without introducing a violation in `rest`."""
    if call.command.op == "get":
        return True
    if call.completed != PENDING and call.command.op == "cas" and call.result is False:
        return True
    if any(other.command.op == "append" for other in [call, *rest]):
        return False
    seen = {other.result for other in rest if other.command.op == "get"}
    compared = {other.command.expected for other in rest if other.command.op == "cas"}
    written = None if call.command.op == "delete" else call.command.value
    fails = any(other.command.op == "cas" and other.result is False for other in rest)
    return written not in seen and written not in compared and not fails
