"""The reason why an operation's result is impossible, in one sentence."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from app.checking.histories.history import FileHistory, format_value
from raft_core.check import PENDING, Call
from raft_core.check.counterexample import Counterexample
from raft_core.check.observers import observed_by, written_by

MAX_VALUE_LENGTH: Final = 40


def explain_result(counterexample: Counterexample, history: FileHistory) -> str:
    """Return why the impossible operation cannot have its result, or "" if that takes more than one sentence.

    The sentence holds for the whole history, and names an operation of the counterexample.
    """
    call = counterexample.impossible
    if call is None or call.command.op not in ("get", "cas"):
        return ""
    on_key = [each for each in history.calls if each.command.key == call.command.key and each is not call]
    writes = [each for each in on_key if _may_write(each) and each.invoked <= call.completed]
    earlier = [each for each in reversed(counterexample.calls) if _precedes(each, call)]
    if any(each.command.op == "fence" for each in writes):
        return ""
    if any(each.command.op == "append" for each in writes):
        return _explain_appends(call, writes, earlier) if call.command.op == "get" else ""
    if call.result is False:
        return _explain_refusal(call, writes, earlier)
    return _explain_value(call, writes, earlier, history.initial)


def _explain_value(call: Call, writes: Sequence[Call], earlier: Sequence[Call], initial: str | None) -> str:
    value, this = observed_by(call), "this read" if call.command.op == "get" else "this compare-and-set"
    writers = [each for each in writes if written_by(each.command) == value]
    if not writers and value != initial:
        return f"No operation that may have taken effect wrote {_show(value)} before {this} ended."
    reads = [each for each in earlier if each.command.op == "get" and observed_by(each) == value]
    for other in (each for each in earlier if each.result is not False):
        late = [each for each in writes if not _precedes(each, other)]
        if len(writers) == 1 and value != initial and any(_precedes(each, other) for each in reads):
            # The only write of the value has been read, so it has had its effect even if its outcome is unknown.
            late = [each for each in late if each not in writers]
        if value in _find_reachable(newer := _value_after(other), late):
            continue
        if any(each in late for each in writers):
            return (
                f"The value was {_show(newer)} before {this} began, and nothing can have made it {_show(value)} since."
            )
        if other.command.op == "get":
            return f"{_show(newer)} had replaced {_show(value)} before {this} began, as an earlier read shows."
        return f"{_show(newer)} overwrote {_show(value)} before {this} began."
    return ""


def _find_reachable(value: str | None, writes: Sequence[Call]) -> set[str | None]:
    """Return the values that some writes can lead to from a value, in any order."""
    values = {value, *(written_by(each.command) for each in writes if each.command.op != "cas")}
    while more := {written_by(each.command) for each in writes if each.command.expected in values} - values:
        values |= more
    return values


def _explain_refusal(call: Call, writes: Sequence[Call], earlier: Sequence[Call]) -> str:
    value = call.command.expected
    others = [each for each in writes if written_by(each.command) != value]
    for other in earlier:
        if (
            other.result is not False
            and _value_after(other) == value
            and all(_precedes(each, other) for each in others)
        ):
            return f"The value was {_show(value)} throughout this compare-and-set, so it had to succeed."
    return ""


def _explain_appends(read: Call, writes: Sequence[Call], earlier: Sequence[Call]) -> str:
    value = observed_by(read) or ""
    replacing = [each for each in writes if each.command.op != "append"]
    for other in earlier:
        if other.result is False or not all(each is other or _precedes(each, other) for each in replacing):
            continue
        if other.command.op == "append":
            if (other.command.value or "") not in value:
                return (
                    f"The append of {_show(other.command.value)} ended before this read began, but the result lacks it."
                )
        elif not value.startswith(known := _value_after(other) or ""):
            return f"The value was {_show(known)} before this read began, and only appends have changed it since."
    return ""


def _may_write(call: Call) -> bool:
    return call.command.op != "get" and call.result is not False


def _precedes(one: Call, other: Call) -> bool:
    return one.completed != PENDING and one.completed < other.invoked


def _value_after(call: Call) -> str | None:
    return observed_by(call) if call.command.op == "get" else written_by(call.command)


def _show(value: str | None) -> str:
    """Format a value. Of a long one, show the end, which is where appends differ."""
    text = format_value(value)
    return text if len(text) <= MAX_VALUE_LENGTH else f"...{text[-MAX_VALUE_LENGTH:]}"
