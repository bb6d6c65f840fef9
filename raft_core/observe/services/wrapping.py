"""Removal of the prefixes and JSON objects that loggers and log collectors put around a message."""

import json
import re
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from raft_core.observe.fatal_lines import is_fatal
from raft_core.observe.lines import Fields, json_object
from raft_core.observe.prefixes import split_prefix, without_colours
from raft_core.observe.services.message import find_messages

MAX_LENGTH: Final = 2_000
MAX_DEPTH: Final = 4
TIME: Final = re.compile(
    r"\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z| ?[+-]\d\d:?\d\d)?"
    r"|(?:[A-Z][a-z]{2} [ \d]?\d )?\b\d\d:\d\d:\d\d(?:\.\d+)?"
)
_LEADING_TIME: Final = re.compile(rf'(?:raft ?|\[|time=")?({TIME.pattern})[\]":]?\s*')
_MESSAGE_KEYS: Final = ("msg", "@message", "message", "MESSAGE", "log")
_TIME_KEYS: Final = ("ts", "@timestamp", "time", "timestamp", "__REALTIME_TIMESTAMP")
_UNIX_TIME: Final = re.compile(r"(\d{10})\.?(\d*)")
"""Seconds since 1970, or a smaller unit."""


@dataclass(slots=True)
class Unwrapped:
    """The parts of a line. `text` is the innermost message, followed by the fields of its JSON objects as `key=value`.

    `prefixes` are those that were removed, and `source` is the container or host that they name.
    """

    text: str
    time: str = ""
    source: str = ""
    prefixes: str = ""
    is_fatal: bool = False


def unwrap(raw: str) -> Unwrapped:
    """Take a line apart. The innermost time and source count, because they are closest to the server."""
    line, before, printed, after = Unwrapped(raw), "", raw, list[str]()
    for depth in range(MAX_DEPTH + 1):
        whole = without_colours(printed)
        source, printed = split_prefix(whole)
        line.source = source or line.source
        line.prefixes += whole.removesuffix(printed)
        line.is_fatal |= is_fatal(printed)
        if found := _LEADING_TIME.match(printed):
            line.time, printed = found[1], printed[found.end() :]
        fields, key = _fields_of(printed) if depth < MAX_DEPTH else ({}, None)
        if key is None:
            break
        before += printed[: printed.find('{"')]
        printed = _plain(fields.pop(key)).strip()
        line.time = next((_time(fields.pop(name)) for name in _TIME_KEYS if name in fields), line.time)
        after[:0] = [f"{_plain(name)}={_plain(value)}" for name, value in fields.items()]
    if not line.time and (found := TIME.search(raw[:MAX_LENGTH])):
        line.time = found[0]
    text = " ".join([before + printed, *after])
    line.text = text if len(text) <= MAX_LENGTH else f"{text[:MAX_LENGTH]}..."
    return line


def _fields_of(printed: str) -> tuple[Fields, str | None]:
    """Return the JSON object at the end of a text and the key of its message, which is None if it has no message."""
    try:
        fields = json_object(printed) or {}
    except ValueError:
        return {}, None
    usual = next((key for key in _MESSAGE_KEYS if key in fields), None)
    if usual or not fields:
        return fields, usual
    texts = {key: _plain(value)[:MAX_LENGTH] for key, value in fields.items()}
    for key, text in texts.items():
        if any(message.kind != "error" for message, _ in find_messages(text)):
            return fields, key
    # After a text, an object without a known message has only the fields of that text.
    sentences = [key for key in texts if printed.startswith("{") and " " in TIME.sub("", texts[key]).strip()]
    return fields, max(sentences, key=lambda key: len(texts[key]), default=None)


def _time(value: object) -> str:
    if found := _UNIX_TIME.fullmatch(str(value)):
        seconds = float(f"{found[1]}.{found[2]}")
        return f"{(datetime.fromisoformat('1970-01-01') + timedelta(seconds=seconds)).isoformat()}Z"
    return _plain(value)


def _plain(value: object) -> str:
    # JSON can have half of a surrogate pair, which cannot be written as UTF-8.
    return value.encode(errors="replace").decode() if isinstance(value, str) else json.dumps(value)
