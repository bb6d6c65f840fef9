"""The page for a client history: its operations as bars, with the contradiction and the faults."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import orjson

from app.checking.histories.history import FileHistory
from app.checking.histories.reasons import explain_result
from app.checking.histories.report import describe_call, describe_fault_time, list_remarks
from app.common.languages import ENGLISH
from app.lab.offline.page import inline_script, standalone_page
from raft_core.check import PENDING, Call
from raft_core.check.counterexample import Counterexample
from raft_core.text import printable

ENTRY: Final = "offline/history.js"
MAX_OPERATIONS: Final = 50_000
"""Of a longer history, the page has the operations around the contradiction, or else the first ones."""


def page_of_history(history: FileHistory, counterexample: Counterexample | None, name: str, verdict: str) -> str:
    """Return the page for a checked history."""
    needed = set(counterexample.calls if counterexample else ())
    calls = _select(history.calls, counterexample.calls if counterexample else ())
    notes = history.notes[:]
    if len(calls) < len(history.calls):
        notes.append(f"operations that this page leaves out: {len(history.calls) - len(calls):,}")
    # JavaScript cannot hold every time exactly, and only the order is drawn. Operations that touch are concurrent.
    starts = {(time, 0) for time in [*(call.invoked for call in calls), *(fault.start for fault in history.faults)]}
    ends = {(time, 1) for time in [*(call.completed for call in calls), *(fault.end or 0 for fault in history.faults)]}
    slots = {moment: slot for slot, moment in enumerate(sorted(starts | ends))}
    operations = [
        {
            **_describe(call, history.unit),
            "from": slots[call.invoked, 0],
            "to": None if call.completed == PENDING else slots[call.completed, 1],
            "isMarked": call in needed,
            "isImpossible": counterexample is not None and call is counterexample.impossible,
        }
        for call in calls
    ]
    faults = [
        {
            "says": printable(fault.name),
            "result": printable(fault.detail),
            "place": describe_fault_time(fault, history.unit),
            "from": slots[fault.start, 0],
            "to": None if fault.end is None else slots[fault.end, 1],
        }
        for fault in history.faults
    ]
    reason = printable(explain_result(counterexample, history)) if counterexample else ""
    data = orjson.dumps({"operations": operations, "faults": faults, "reason": reason}).decode().replace("<", "\\u003c")
    remarks = list_remarks(counterexample, history) if counterexample else []
    if counterexample and counterexample.ignores_initial:
        remarks.insert(0, "That is so whatever the value was before them.")
    texts = {"title": printable(name), "verdict": verdict, "remarks": list(map(printable, remarks)), "notes": notes}
    return standalone_page(
        "offline/history.html", ENGLISH, data, data=data, code=inline_script(ENTRY), is_broken=bool(needed), **texts
    )


def _select(calls: Sequence[Call], needed: Sequence[Call]) -> list[Call]:
    """Return the operations for the page, in the order of their invocations."""
    middle = needed[-1].invoked if needed else 0
    nearest = sorted(calls, key=lambda call: abs(call.invoked - middle))[:MAX_OPERATIONS]
    return sorted(dict.fromkeys([*nearest, *needed]), key=lambda call: call.invoked)


def _describe(call: Call, unit: str) -> dict[str, str]:
    client, operation, result, start, end = map(printable, describe_call(call))
    return {
        "client": client,
        "key": printable(call.command.key),
        "op": "get" if call.command.op == "get" or call.result is False else "put",
        "says": operation,
        "result": "" if call.completed == PENDING else result,
        "place": f"from {unit} {start} to {end}",
    }
