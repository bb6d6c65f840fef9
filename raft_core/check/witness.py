"""A linearizability test that uses the committed log as the order (section 8, dissertation 6.4).

Given the log index of each command and read, no search is needed. The test checks that every result matches sequential
execution, and that the order respects real time. It takes O(n log n) time.
"""

from collections.abc import Mapping, Sequence

from raft_core.check.history import PENDING, Call, apply_command
from raft_core.log import Log
from raft_core.machine import Command


def follows_log(calls: Sequence[Call], committed: Log, values: Mapping[str, str] | None = None) -> bool:
    """Return whether the committed log is a linearization of the history. False is inconclusive.

    `values` has the initial value of each key. A read is placed at its own `index`.
    """
    places = _places(committed)
    ordered: list[tuple[int, int, int, Call]] = []
    for number, call in enumerate(calls):
        command = call.command
        place = places.get((command.client_id, command.serial_number))
        if place is not None:
            ordered.append((place, 0, number, call))
        elif call.completed == PENDING:
            # A pending operation that is not in the log has had no effect.
            continue
        elif command.op == "get" and call.index:
            ordered.append((call.index, 1, number, call))
        else:
            return False
    ordered.sort(key=lambda item: item[:3])
    return _respects_time([item[3] for item in _by_time(ordered)]) and _explains(ordered, values or {})


def _places(committed: Log) -> dict[tuple[str, int], int]:
    """Return the first log index of each command, by (client, serial number)."""
    places: dict[tuple[str, int], int] = {}
    first = committed.base_index + 1
    for index, entry in enumerate(committed.entries(first, committed.last_index), first):
        if isinstance(entry.data, Command) and entry.data.client_id:
            places.setdefault((entry.data.client_id, entry.data.serial_number), index)
    return places


def _by_time(ordered: list[tuple[int, int, int, Call]]) -> list[tuple[int, int, int, Call]]:
    """Sort reads at the same index by invocation time, since any order among them is valid."""
    return sorted(ordered, key=lambda item: (item[0], item[1], item[3].invoked))


def _respects_time(calls: list[Call]) -> bool:
    latest = -1
    for call in calls:
        if call.completed != PENDING and call.completed < latest:
            return False
        latest = max(latest, call.invoked)
    return True


def _explains(ordered: list[tuple[int, int, int, Call]], values: Mapping[str, str]) -> bool:
    state: dict[str, str | None] = dict(values)
    for _, _, _, call in ordered:
        key = call.command.key
        after, result = apply_command(call.command, state.get(key))
        if call.completed != PENDING and result != call.result:
            return False
        state[key] = after
    return True
