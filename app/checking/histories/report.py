"""A counterexample or a valid order as a table for the terminal."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from app.checking.histories.history import FileHistory, InjectedFault, format_value
from app.checking.histories.reasons import explain_result
from app.common import shell
from raft_core.check import PENDING, Call
from raft_core.check.counterexample import Counterexample
from raft_core.check.observers import observed_by, written_by
from raft_core.machine import Command

MAX_ROWS: Final = 40
MAX_FAULTS: Final = 3
MAX_DETAIL_LENGTH: Final = 120
MAX_WIDTH: Final = 40
"""The maximum width that a column is padded to. Results of many appends are much longer."""
REFUSALS: Final = ("temporarily-unavailable", "precondition-failed", "key-does-not-exist", "txn-conflict")
"""Errors by which a system promises, in Maelstrom's protocol, that an operation has no effect."""


def format_counterexample(counterexample: Counterexample, history: FileHistory) -> Iterator[str]:
    """Yield the lines that show a counterexample."""
    calls = counterexample.calls
    if counterexample.ignores_initial:
        yield "  (whatever the value was before them)"
    if len(calls) > MAX_ROWS:
        yield f"  (after {len(calls) - MAX_ROWS:,} earlier operations, which are also needed)"
    shown = [call for call in calls[:-MAX_ROWS] if call is counterexample.impossible] + calls[-MAX_ROWS:]
    yield from _table(shown, ["<- impossible" if call is counterexample.impossible else "" for call in shown], history)
    for remark in filter(None, [explain_result(counterexample, history), *list_remarks(counterexample, history)]):
        yield ""
        yield remark


def list_remarks(counterexample: Counterexample, history: FileHistory) -> list[str]:
    """Return the sentences about the faults around a counterexample, and about its likely explanation."""
    hint = _failed_write_hint(counterexample, history) or _initial_value_hint(counterexample, history)
    return list(filter(None, [_describe_faults(counterexample, history), hint]))


def describe_fault_time(fault: InjectedFault, unit: str) -> str:
    """Return the place of a fault in its file."""
    return f"from {unit} {fault.start} to {'the end' if fault.end is None else fault.end}"


def format_order(order: Sequence[Call], history: FileHistory) -> Iterator[str]:
    """Yield the lines that show a valid order."""
    yield from _table(order, ["<- takes effect here" if call.completed == PENDING else "" for call in order], history)
    if left_out := len(history.calls) - len(order):
        yield f"  (and {left_out:,} with an unknown outcome that had no effect in this order)"


def _table(shown: Sequence[Call], marks: Sequence[str], history: FileHistory) -> Iterator[str]:
    rows = [("client", "operation", "result", f"from {history.unit}", f"to {history.unit}"), *map(describe_call, shown)]
    widths = [min(MAX_WIDTH, max(len(row[column]) for row in rows)) for column in range(5)]
    for mark, row in zip(["", *marks], rows, strict=True):
        cells = [cell.ljust(width) for cell, width in zip(row[:3], widths[:3], strict=True)]
        cells += [cell.rjust(width) for cell, width in zip(row[3:], widths[3:], strict=True)]
        yield "  " + "  ".join([*cells, mark] if mark else cells)


def describe_call(call: Call) -> tuple[str, str, str, str, str]:
    """Return an operation's client, command, result, invocation and completion for display."""
    command = call.command
    values = {"cas": (command.expected, command.value), "put": (command.value,), "append": (command.value,)}
    operation = command.text or " ".join([command.op, command.key, *map(format_value, values.get(command.op, ()))])
    if call.completed == PENDING:
        return call.client, operation, "unknown", str(call.invoked), "?"
    result = format_value(call.result) if command.op in ("get", "cas") and not command.text else ""
    return call.client, operation, result, str(call.invoked), str(call.completed)


def _describe_faults(counterexample: Counterexample, history: FileHistory) -> str:
    """Name the faults during the impossible operation, or else during the others, or else the last one before."""

    def during(start: int, end: int) -> list[InjectedFault]:
        return [fault for fault in history.faults if fault.start <= end and (fault.end is None or fault.end >= start)]

    calls, impossible = counterexample.calls, counterexample.impossible
    end = max(call.completed if call.completed != PENDING else call.invoked for call in calls)
    if impossible is not None and (faults := during(impossible.invoked, impossible.completed)):
        says = "The impossible operation ran during"
    elif faults := during(calls[0].invoked, end):
        says = "Between the first and the last of these operations, the nemesis caused"
    elif faults := sorted(during(0, end), key=lambda fault: fault.end or 0)[-1:]:
        says = "These operations ran without a fault, after"
    else:
        return "These operations ran before the first fault." if history.faults else ""
    named = []
    for fault in faults[-MAX_FAULTS:]:
        detail = fault.detail[:MAX_DETAIL_LENGTH] + "..." * (len(fault.detail) > MAX_DETAIL_LENGTH)
        named.append(f":{fault.name}{detail and f' ({detail})'}, {describe_fault_time(fault, history.unit)}")
    if len(faults) > MAX_FAULTS:
        named.append(f"and {len(faults) - MAX_FAULTS:,} earlier")
    return f"{says} the fault{'s' * (len(faults) > 1)} {'; '.join(named)}."


def _failed_write_hint(counterexample: Counterexample, history: FileHistory) -> str:
    """Return advice if the impossible value was written only by a `:fail` operation."""
    call = counterexample.impossible
    if call is None or call.command.op not in ("get", "cas") or call.result is False:
        return ""
    value = observed_by(call)
    if value is None or value == history.initial:
        return ""

    def writes(command: Command) -> bool:
        if command.key != call.command.key or command.op == "get":
            return False
        return (
            bool(command.value and command.value in value) if command.op == "append" else written_by(command) == value
        )

    # A value made by appends has several writers, so what counts is whether each part has one that did not fail.
    written = {other.command.value for other in history.calls if writes(other.command)}
    for command, invoked, error in history.failed:
        if invoked < call.completed and writes(command) and written.isdisjoint({command.value, value}):
            wrote = f"Only an operation marked :fail wrote {format_value(command.value)} ({history.unit} {invoked})."
            if refusal := next((name for name in REFUSALS if name in error), None):
                return f"{wrote} The system refused it with {refusal}, but it took effect anyway. That is a bug."
            return (
                f"{wrote} If the system refused it, it must have no effect, and this is a bug in the system. "
                "The client should record :info instead only if it got no definite response, such as after a timeout."
            )
    return ""


def _initial_value_hint(counterexample: Counterexample, history: FileHistory) -> str:
    """Return advice if the first result of a key is a value that it may have started with."""
    if len(counterexample.calls) != 1 or history.initial is not None:
        return ""
    (call,) = counterexample.calls
    value = call.command.expected if call.command.op == "cas" else call.result
    others = [other for other in history.calls if other.command.key == call.command.key and other.command.op != "get"]
    if not isinstance(value, str) or any(PENDING < other.completed < call.invoked for other in others):
        return ""
    option = f"--initial {shell.quote(format_value(value))}"
    if not value:
        return f'Keys start empty, and a missing key is null. If it reads as "" in your system, add {option}.'
    return f"Keys start empty. If they start with this value, add {option}."
