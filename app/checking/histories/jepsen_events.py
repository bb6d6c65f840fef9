"""Parsers for the forms of a Jepsen history: EDN maps, the same maps as JSON, and the lines of its log.

Knossos, Maelstrom and Porcupine's test data use the same forms.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import lru_cache
from typing import Any, Final

import edn_format
from edn_format import Keyword

from app.checking.histories.history import BadLineError

EXAMPLE: Final = "{:process 0, :type :invoke, :f :write, :value 1}"
JSON_EXAMPLE: Final = '{"process":0,"type":"invoke","f":"write","value":1}'
LOG_LINE: Final = re.compile(r"(?:^|\s)(\d+|:[\w-]+)\s+:(invoke|ok|fail|info)\s+:(\S+)[ \t]*([^\t]*)")
TAG: Final = re.compile(r"#([A-Za-z][\w./$-]*)")
NAMES: Final = ("process", "type", "f", "value", "key", "error")
FIELDS: Final = tuple(Keyword(name) for name in NAMES)
NOT_SPACE: Final = re.compile(r"\S")


@dataclass(slots=True, frozen=True)
class JepsenEvent:
    """The invocation or completion of an operation. `position` is its line, or its index if it has no line."""

    position: int
    process: int
    type: str
    function: str
    value: Any
    key: Any = None
    error: str = ""


@dataclass(slots=True, frozen=True)
class NemesisEvent:
    """The invocation or completion of a fault or a repair. `value` is text for display, and empty for `nil`."""

    position: int
    function: str
    value: str


@dataclass(slots=True, frozen=True)
class Events:
    """The events of a file's clients and nemesis. `unit` names their positions, and `skipped` counts other lines."""

    events: list[JepsenEvent]
    unit: str
    nemesis: list[NemesisEvent]
    skipped: int = 0


def parse_log(text: str) -> Events:
    """Parse the operations in `history.txt` or `jepsen.log`. Raises BadLineError."""
    events, nemesis, skipped = [], [], 0
    for number, line in enumerate(text.split("\n"), 1):
        found = LOG_LINE.search(line)
        if found is None:
            skipped += bool(line.strip())
        elif not found[1].isdigit():
            value = found[4].strip()
            nemesis.append(NemesisEvent(number, found[3], "" if value == "nil" else value.strip('"')))
        else:
            # In place of its value, an operation that did not succeed may have an error in any form.
            value = _parse_value(found[4], number) if found[2] in ("invoke", "ok") else None
            events.append(JepsenEvent(number, int(found[1]), found[2], found[3], value, error=line[found.end(3) :]))
    return Events(events, "line", nemesis, skipped)


def parse_edn(text: str) -> Events:
    """Parse a sequence of EDN maps, which may be enclosed in a vector or list. Raises BadLineError."""
    try:
        forms = _load(text)
    except ValueError as error:
        raise BadLineError(
            f"{_find_bad_line(text)}this is not valid EDN ({error}). A correct line: {EXAMPLE}"
        ) from None
    if len(forms) == 1 and is_sequence(forms[0]):
        forms = list(forms[0])
    events, nemesis = [], []
    for index, form in enumerate(forms):
        process, kind, function, value, key, failure = (
            map(form.get, FIELDS) if isinstance(form, Mapping) else [None] * 6
        )
        if isinstance(process, Keyword):
            nemesis.append(_nemesis_event(index, function, value, format_edn))
        elif isinstance(process, int) and isinstance(kind, Keyword) and isinstance(function, Keyword):
            events.append(JepsenEvent(index, process, kind.name, function.name, value, key, str(failure or "")))
        else:
            raise BadLineError(f"event {index}: expected a map with :process, :type and :f, such as {EXAMPLE}")
    return Events(events, "event", nemesis)


def parse_json(text: str) -> Events:
    """Parse a sequence of JSON objects, which may be enclosed in an array. Raises BadLineError."""
    forms = _load_json(text)
    if len(forms) == 1 and isinstance(forms[0], list):
        forms = forms[0]
    events, nemesis = [], []
    for index, form in enumerate(forms):
        process, kind, function, value, key, failure = map(form.get, NAMES) if isinstance(form, dict) else [None] * 6
        if process in ("nemesis", ":nemesis"):
            nemesis.append(_nemesis_event(index, function, value, json.dumps))
        elif isinstance(process, int) and isinstance(kind, str) and isinstance(function, str):
            events.append(
                JepsenEvent(
                    index, process, kind.removeprefix(":"), function.removeprefix(":"), value, key, str(failure or "")
                )
            )
        else:
            raise BadLineError(f"event {index}: expected an object with process, type and f, such as {JSON_EXAMPLE}")
    return Events(events, "event", nemesis)


def is_sequence(value: object) -> bool:
    """Return whether a parsed value is a vector or a list."""
    return isinstance(value, Sequence) and not isinstance(value, str)


def format_edn(value: object) -> str:
    """Return a parsed value as EDN. Equal values give equal texts."""
    return str(edn_format.dumps(value, sort_keys=True, sort_sets=True))


def _nemesis_event(index: int, function: object, value: object, dump: Callable[[object], str]) -> NemesisEvent:
    try:
        text = "" if value is None else value if isinstance(value, str) else dump(value)
    except TypeError, NotImplementedError, RecursionError:
        # The value is only displayed, so one that cannot be sorted or printed must not prevent a verdict.
        text = ""
    return NemesisEvent(index, str(function or "nemesis").removeprefix(":"), text)


def _load(text: str) -> list[Any]:
    """Parse all forms in a text. Raises ValueError."""
    # Jepsen prints records and exceptions with tags, and the library rejects tags that it does not know.
    for tag in set(TAG.findall(text)) - {"inst", "uuid"}:
        edn_format.add_tag(tag, lambda element: element)
    try:
        return list(edn_format.loads_all(text, write_ply_tables=False))
    except (NotImplementedError, ArithmeticError, RecursionError, TypeError) as error:
        raise ValueError(str(error)) from None


def _load_json(text: str) -> list[Any]:
    """Parse all JSON values in a text. Raises BadLineError."""
    decoder, forms, end = json.JSONDecoder(), [], 0
    while (content := NOT_SPACE.search(text, end)) is not None:
        try:
            form, end = decoder.raw_decode(text, content.start())
        except (ValueError, RecursionError) as error:
            place = f"{error.lineno}: " if isinstance(error, json.JSONDecodeError) else ""
            raise BadLineError(f"{place}this is not valid JSON. A correct event: {JSON_EXAMPLE}") from None
        forms.append(form)
    return forms


@lru_cache(maxsize=4_096)
def _first_form(text: str) -> Any:  # noqa: ANN401 - any EDN value
    return _load(text)[0]


def _parse_value(text: str, line: int) -> Any:  # noqa: ANN401 - any EDN value
    try:
        return _first_form(text.strip())
    except ValueError, IndexError:
        raise BadLineError(f"{line}: found {text[:40]!r}; expected a value such as nil, 3 or [1 2]") from None


def _find_bad_line(text: str) -> str:
    """Return the place of a syntax error, if the file has one map per line as Jepsen writes it."""
    lines = [(number, line) for number, line in enumerate(text.split("\n"), 1) if line.strip()]
    for count, (number, line) in enumerate(lines):
        try:
            _load(line)
        except ValueError:
            return f"{number}: " if count else ""
    return ""
