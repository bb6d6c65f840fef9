"""Parsers for logged values: times, numbers, roles, message types and log entries."""

import json
import re
from collections.abc import Callable
from datetime import datetime, timezone
from typing import Any, Final

from raft_core.messages import MESSAGE_TYPES

NO_VOTE: Final = frozenset({"", "-1", "none", "null", "nil", "<nil>"})
"""The values that programs print for "no vote"."""
_ROLE: Final = re.compile(r"pre.?candidate|candidate|leader|follower", re.IGNORECASE)
_DATE: Final = re.compile(r"(\d{4})[-/](\d\d)[-/](\d\d)[T ](.+?)(?:Z| ?([+-])(\d\d):?(\d\d))?")
_CLOCK: Final = re.compile(r"(\d+):(\d\d):(\d\d(?:[.,]\d+)?)")
_TYPES: Final = {kind.type_name.lower(): kind.type_name for kind in MESSAGE_TYPES} | {
    "heartbeat": "AppendEntries",
    "vote": "RequestVote",
}
_ENTRY: Final = re.compile(r"\{([^{}]*)\}")
_NAMED: Final = re.compile(r"(\w+):(.*?)(?= \w+:|$)")


def time_of(value: object) -> float:
    """Parse a number, a time of day or a date and time, and return seconds. Raises ValueError."""
    if isinstance(value, int | float):
        return float(value)
    text = str(value).strip()
    day_s = 0.0
    date = _DATE.fullmatch(text)
    if date is not None:
        year, month, day, text = int(date[1]), int(date[2]), int(date[3]), date[4]
        day_s = datetime(year, month, day, tzinfo=timezone.utc).timestamp()
        if date[5]:
            day_s -= int(f"{date[5]}1") * (int(date[6]) * 3600 + int(date[7]) * 60)
    clock = _CLOCK.fullmatch(text)
    if clock is not None:
        return day_s + int(clock[1]) * 3600 + int(clock[2]) * 60 + float(clock[3].replace(",", "."))
    try:
        return float(text)
    except ValueError:
        raise ValueError(f"the time is {text!r}; legal is 12.345, 12:00:01.5 or 2024/02/03 12:00:01") from None


def number_of(value: object) -> int:
    """Parse an integer. Raises ValueError."""
    try:
        return int(str(value))
    except ValueError:
        raise ValueError(f"{str(value)!r} appears where a term or an index is expected") from None


def role_of(value: object) -> str:
    """Return the role whose name appears in `value`. Raises ValueError."""
    found = _ROLE.search(str(value))
    if found is None:
        advice = f"say what it means with a line in the pattern, such as: role {value} = leader"
        raise ValueError(f"the role is {str(value)!r}; {advice}")
    name = found[0].lower()
    return "pre_candidate" if name.startswith("pre") else name


def vote_of(value: object) -> str:
    """Return the name of the candidate voted for, or "" for no vote."""
    return "" if str(value).lower() in NO_VOTE else str(value)


def type_of(value: object) -> str:
    """Return the paper's name for a logged message type. Raises ValueError."""
    name = "".join(character for character in str(value).lower() if character.isalpha())
    found = _TYPES.get(name) or _TYPES.get(name.removesuffix("args").removesuffix("request"))
    if found is None:
        advice = f"say what it means with a line in the pattern, such as: send {value} = AppendEntries"
        raise ValueError(f"the message is {str(value)!r}; {advice}")
    return found


def is_true(value: object) -> bool:
    """Return whether a matched group or JSON field counts as true."""
    return value not in (False, "false", "")


VALUES: Final[dict[str, Callable[[Any], Any]]] = {
    "node": str,
    "group": str,
    "time": time_of,
    "term": number_of,
    "role": role_of,
    "vote": vote_of,
    "commit": number_of,
    "applied": number_of,
    "start": is_true,
    "stop": is_true,
}
"""The parser for each scalar field of a log line."""


def entries_in(value: object) -> list[dict[str, Any]]:
    """Parse a whole log from a JSON list or from Go's %+v output. Raises ValueError.

    The placeholder entry of term 0 that the MIT labs keep at index 0 is dropped.
    """
    items = value if isinstance(value, list) else [dict(_NAMED.findall(entry)) for entry in _ENTRY.findall(str(value))]
    entries = []
    for item in items:
        known = {name.lower(): inner for name, inner in item.items()} if isinstance(item, dict) else {}
        if "term" not in known:
            raise ValueError(f"the log is {str(value)[:60]!r}; print it with %+v, so that each entry names its Term")
        command = known.get("command", known.get("cmd"))
        if command is not None and not isinstance(command, str):
            command = json.dumps(command, ensure_ascii=False)
        entries.append({"term": number_of(known["term"]), "command": None if command == "<nil>" else command})
    return entries[1:] if entries and entries[0]["term"] == 0 else entries
