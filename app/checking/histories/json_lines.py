"""Parser for our own history format: JSON lines, one operation each."""

from __future__ import annotations

import json
from typing import Any, Final

from app.checking.histories.history import BadLineError, encode_value
from raft_core.check import PENDING, Call
from raft_core.machine import Command

FIELDS: Final = ("client", "op", "key", "value", "expected", "result", "invoke_us", "complete_us")
EXAMPLES: Final = {
    "put": '{"client":"c1","op":"put","key":"x","value":"1","invoke_us":0,"complete_us":1}',
    "get": '{"client":"c2","op":"get","key":"x","result":"1","invoke_us":2,"complete_us":3}',
    "cas": '{"client":"c1","op":"cas","key":"x","expected":"1","value":"2","result":true,'
    '"invoke_us":4,"complete_us":5}',
    "delete": '{"client":"c1","op":"delete","key":"x","invoke_us":6,"complete_us":7}',
    "append": '{"client":"c1","op":"append","key":"x","value":"b","invoke_us":8,"complete_us":9}',
}
"""A valid line for each operation, shown in error messages."""


def read_history(text: str) -> list[Call]:
    """Parse a history into calls. Raises BadLineError with the line number."""
    calls: list[tuple[int, Call]] = []
    for number, line in enumerate(text.split("\n"), 1):
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        try:
            calls.append((number, _operation(line.strip())))
        except BadLineError as error:
            raise BadLineError(f"{number}: {error}") from None
    _refuse_overlaps(calls)
    return [call for _, call in calls]


def _operation(line: str) -> Call:
    fields = _fields(line)
    op = fields.get("op")
    op = op.lower() if isinstance(op, str) else op
    if op not in EXAMPLES:
        raise _bad_line(f"op is {_shown(op)}; legal are {', '.join(EXAMPLES)}")
    try:
        return _call(op, fields)
    except BadLineError as error:
        raise _bad_line(str(error), op) from None


def _fields(line: str) -> dict[str, Any]:
    """Parse a line into its fields. Names are case-insensitive, because Go capitalizes them."""
    try:
        found = json.loads(line)
    except ValueError, RecursionError:
        raise _bad_line(f"this is not a JSON object{_json_hint(line)}") from None
    if not isinstance(found, dict):
        raise _bad_line(f"found {_shown(found)}; legal is one JSON object per line")
    fields: dict[str, Any] = {}
    for written, value in found.items():
        name = written.lower()
        if name not in FIELDS:
            raise _bad_line(f"found the field {written!r}; legal are {', '.join(FIELDS)}")
        if name in fields:
            raise _bad_line(f"{name} is there twice")
        fields[name] = value
    return fields


def _json_hint(line: str) -> str:
    if line in ("[", "]") or line.endswith(","):
        return ": write one object per line, without [ ] around them and without commas between them"
    if line in ("{", "}"):
        return ": write the whole object in one line"
    return ": put names and strings in double quotes" if "'" in line and '"' not in line else ""


def _call(op: str, fields: dict[str, Any]) -> Call:
    client, key = (_text(fields, name) for name in ("client", "key"))
    invoked, completed = _time(fields, "invoke_us"), _time(fields, "complete_us")
    if invoked is None:
        raise BadLineError("invoke_us is missing; expected a whole number of microseconds")
    if completed is not None and completed < invoked:
        raise BadLineError(f"complete_us {completed} is before invoke_us {invoked}; expected {invoked} or later")
    command = Command(op, key, _value(fields, "value", op), _value(fields, "expected", op))
    result = _result(fields, op, completed)
    return Call(client, command, invoked, PENDING if completed is None else completed, result)


def _text(fields: dict[str, Any], name: str) -> str:
    found = fields.get(name)
    if not isinstance(found, str):
        raise BadLineError(f"{name} is {_shown(found)}; expected a string")
    return found


def _time(fields: dict[str, Any], name: str) -> int | None:
    found = fields.get(name)
    if found is None:
        return None
    if isinstance(found, float) and found.is_integer():
        found = int(found)
    if isinstance(found, bool) or not isinstance(found, int) or found < 0:
        raise BadLineError(f"{name} is {_shown(found)}; expected a whole number of microseconds")
    return found


def _value(fields: dict[str, Any], name: str, op: str) -> str | None:
    """Validate the field `name` for this operation and return it as a string. The values 1 and "1" stay distinct."""
    wants = op in ("put", "append", "cas") if name == "value" else op == "cas"
    found = fields.get(name)
    if not wants:
        if found is not None:
            hint = "; what the read returned goes into result" if op == "get" else ""
            raise BadLineError(f"{op} has no {name}; found {_shown(found)}{hint}")
        return None
    if name not in fields or (found is None and name == "value"):
        raise BadLineError(f"{op} needs {name}; expected a string, a number, true or false")
    if isinstance(found, (dict, list)):
        raise BadLineError(f"{name} is {_shown(found)}; expected a string, a number, true or false")
    if op == "append" and not isinstance(found, str):
        raise BadLineError(f"append has the value {_shown(found)}; expected a string")
    return encode_value(found)


def _result(fields: dict[str, Any], op: str, completed: int | None) -> str | bool | None:
    found = fields.get("result")
    if op == "get":
        if completed is not None and "result" not in fields:
            says = "a completed get has no result; what the read returned goes into result, null for a missing key"
            raise BadLineError(says)
        if isinstance(found, (dict, list)):
            raise BadLineError(f"result is {_shown(found)}; expected a value or null")
        return encode_value(found)
    if op == "cas":
        if completed is not None and not isinstance(found, bool):
            raise BadLineError(f"the result of a completed cas is {_shown(found)}; expected true or false")
        return found if isinstance(found, bool) else None
    if found is not None:
        raise BadLineError(f"{op} has the result {_shown(found)}; expected none")
    return None


def _refuse_overlaps(calls: list[tuple[int, Call]]) -> None:
    """Reject overlapping operations of one client, unless the earlier operation never completed."""
    busy: dict[str, tuple[int, int]] = {}
    for line, call in sorted(calls, key=lambda found: (found[1].invoked, found[1].completed)):
        until, other = busy.get(call.client, (-1, 0))
        if call.invoked < until:
            raise BadLineError(
                f"{line}: {call.client} begins this at {call.invoked} us, and what it does in line {other} ends at "
                f"{until} us; a client does one thing at a time. Give concurrent operations different clients, such "
                f'as "client":"{call.client}-2"'
            )
        if call.completed >= until:
            busy[call.client] = call.completed, line


def _bad_line(says: str, op: str = "get") -> BadLineError:
    return BadLineError(f"{says}. A correct line: {EXAMPLES[op]}")


def _shown(found: object) -> str:
    text = json.dumps(found)
    return "nothing" if found is None else text if len(text) <= 40 else text[:37] + "..."
