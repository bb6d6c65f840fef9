"""Parsing and validation of traces."""

import json
import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Final

from raft_core import ENGINE_VERSION
from raft_core.edition import EDITION, FIRST
from raft_core.notes import (
    MAX_NOTES,
    MAX_TITLE,
    NO_NOTES,
    Notebook,
    NoteError,
    NoteProblems,
    PlacedNote,
    PuzzleTerms,
    clean_targets,
    clean_text,
    make_note,
)
from raft_core.phrase import Text, Texts
from raft_core.script import Scenario, ScriptError, Settle, parse, parse_directive
from raft_core.script.puzzles import SetPuzzle
from raft_core.sim.intervention import Intervention
from raft_core.sim.timeline import MAIN, Recorded
from raft_core.trace.record import (
    NOTHING_SKIPPED,
    TRACE_FORMAT,
    TRACE_VERSION,
    Answered,
    Declined,
    Header,
    Line,
    Skipped,
)

MAX_TRACE_BYTES: Final = 100 * 1024 * 1024
_REVISION: Final = re.compile(r"[0-9a-f]{0,64}")
_SPACE: Final = " \t\r\n"
_DECODE: Final[Callable[[str], tuple[Any, int]]] = json.JSONDecoder().raw_decode
_FIELDS: Final[dict[str, dict[str, tuple[type, ...]]]] = {
    "header": {
        "format": (str,),
        "version": (int,),
        "engine": (str,),
        "script": (str,),
        "lesson": (str,),
        "participant": (str,),
        "room": (str,),
        "created": (int,),
    },
    "intervention": {"position": (int,), "time_us": (int,), "directive": (str,), "who": (str,)},
    "answer": {"question": (str,), "choice": (str, type(None)), "position": (int,), "correct": (bool, type(None))},
    "event": {"position": (int,), "time_us": (int,), "event": (dict,)},
    "end": {"position": (int,), "time_us": (int,), "digest": (str,), "findings": (list,), "goals": (dict,)},
    "signature": {"value": (str,)},
}
"""The required fields of each line type. The application adds and checks the signature line."""


MAX_NUMBER: Final = 2**62
"""The limit for positions and times. Not every JSON library supports larger numbers."""


class TraceProblems(Texts):
    """Reasons why a trace cannot be read."""

    located = Text("line {line}: {reason}")
    too_large = Text("a trace can have at most {limit} bytes")
    no_header = Text("a trace begins with its header line")
    no_end = Text("the end line is missing; the trace was cut off")
    repeated_line = Text("a second {kind} line")
    invalid_field = Text("the {kind} line has no valid '{field}'")
    not_json = Text("this is not a JSON object")
    unknown_type = Text("{kind} is not a line type; the types are {legal}")
    other_format = Text("the format is {found}; this engine reads {supported}")
    other_version = Text("the trace has version {found} (engine {engine}); this engine reads version {supported}")
    other_engine = Text("the trace was made by engine {found}; this is {current}")
    newer_edition = Text(
        "the trace was made by a newer version (edition {found}); this one supports editions 1 to {newest}"
    )
    invalid_setup = Text("the setup is not a script: {error}")
    directives_in_setup = Text("the setup contains more than setup lines")
    invalid_directive = Text("the directive is not Raft script: {error}")
    no_effect = Text("{directive} isn't an action on the cluster")


class TraceError(ValueError):
    """An invalid trace, with the line number and the reason."""

    def __init__(self, line: int, says: str) -> None:
        super().__init__(line, says)
        self.line = line
        self.says = says

    @property
    def message(self) -> str:
        """The reason with the line number. Unlike `str(error)`, it can be translated."""
        return TraceProblems.located(line=self.line, reason=self.says)

    def __str__(self) -> str:
        return str(self.message)


@dataclass(slots=True, frozen=True)
class Trace:
    """A parsed trace. `checks` maps the position of each intervention to its running digest."""

    header: Header
    scenario: Scenario
    records: tuple[Recorded, ...]
    checks: dict[int, str]
    answers: tuple[Answered, ...]
    events: tuple[Line, ...]
    end: Line
    declined: tuple[Declined, ...] = ()
    skipped: Skipped = NOTHING_SKIPPED
    engine: str = ENGINE_VERSION
    notebook: Notebook = NO_NOTES

    @property
    def is_from_later_release(self) -> bool:
        """Whether the release that wrote the trace is newer than this one."""
        return _version_numbers(self.engine) > _version_numbers(ENGINE_VERSION)


def _version_numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"[0-9]{1,9}", version)]


def read_trace(text: str) -> Trace:
    """Parse a trace. Raises TraceError if it is invalid, for example if the end line is missing."""
    if len(text) > MAX_TRACE_BYTES:
        raise TraceError(1, TraceProblems.too_large(MAX_TRACE_BYTES))
    lines = [
        (number, _line(number, line))
        for number, line in enumerate(text.removeprefix("\ufeff").split("\n"), 1)
        if line.strip()
    ]
    if not lines or lines[0][1]["type"] != "header":
        raise TraceError(1, TraceProblems.no_header())
    header, scenario = _header(lines[0][1])
    body = [(number, line) for number, line in lines[1:] if line["type"] != "signature"]
    if not body or body[-1][1]["type"] != "end":
        raise TraceError(lines[-1][0], TraceProblems.no_end())
    for number, line in body[:-1]:
        if line["type"] in ("header", "end"):
            raise TraceError(number, TraceProblems.repeated_line(line["type"]))
    records = tuple(_record(number, line) for number, line in body if line["type"] == "intervention")
    return Trace(
        header,
        scenario,
        records,
        {line["position"]: line["check"] for _, line in body if isinstance(line.get("check"), str)},
        tuple(
            Answered(
                line["question"],
                line["choice"] or "",
                line["position"],
                line["correct"],
                _optional(number, line, "given_at"),
                _optional(number, line, "answered_s"),
                str(line.get("late_choice") or ""),
            )
            for number, line in body
            if line["type"] == "answer"
        ),
        tuple(line for _, line in body if line["type"] == "event"),
        body[-1][1],
        _declined(*body[-1]),
        _skipped(*body[-1]),
        engine=lines[0][1]["engine"],
        notebook=_notebook(*body[-1]),
    )


def _optional(number: int, line: Line, field: str) -> int | None:
    """Read an optional position or time."""
    value: int | None = line.get(field)
    if value is not None and not _is_number(value):
        raise TraceError(number, TraceProblems.invalid_field(kind=line["type"], field=field))
    return value


def read_header(first_line: str) -> Header | None:
    """Parse a trace's first line, or return None if it is not a header."""
    try:
        line = _line(1, first_line)
        return _whose(line) if _is_header(line) else None
    except TraceError:
        return None


def _whose(line: Line) -> Header:
    given_until = _optional(1, line, "given_until")
    # In traces of 0.10.0 and 0.11.0, `revision` may name an earlier one with the same scenario.
    named, own = _revision(line, "revision"), _revision(line, "own_revision")
    return Header(line["lesson"], line["participant"], line["room"], line["created"], given_until, own or named)


def _revision(line: Line, field: str) -> str:
    revision = line.get(field, "")
    if not isinstance(revision, str) or not _REVISION.fullmatch(revision):
        raise TraceError(1, TraceProblems.invalid_field(kind="header", field=field))
    return revision


def _is_header(line: Line) -> bool:
    return bool(line["type"] == "header" and line["format"] == TRACE_FORMAT)


def _line(number: int, text: str) -> Line:
    text = text.strip(_SPACE)
    try:
        # json.loads takes twice as long, and a trace has thousands of lines.
        line, end = _DECODE(text)
        if end < len(text):
            raise ValueError(text)
        if "\\u" in text:
            # this parser accepts lone surrogates, which cannot be encoded later
            json.dumps(line, ensure_ascii=False).encode()
    except (ValueError, RecursionError):
        raise TraceError(number, TraceProblems.not_json()) from None
    if not isinstance(line, dict):
        raise TraceError(number, TraceProblems.not_json())
    fields = _FIELDS.get(str(line.get("type")))
    if fields is None:
        legal = ", ".join(_FIELDS)
        raise TraceError(number, TraceProblems.unknown_type(kind=repr(line.get("type")), legal=legal))
    for field, types in fields.items():
        value = line.get(field, ...)
        kind = type(value)
        if kind not in types or (kind is int and not 0 <= value <= MAX_NUMBER):
            raise TraceError(number, TraceProblems.invalid_field(kind=line["type"], field=field))
    return line


def _is_number(value: object) -> bool:
    return type(value) is int and 0 <= value <= MAX_NUMBER


def _header(line: Line) -> tuple[Header, Scenario]:
    if line["format"] != TRACE_FORMAT:
        raise TraceError(1, TraceProblems.other_format(found=repr(line["format"]), supported=repr(TRACE_FORMAT)))
    if line["version"] != TRACE_VERSION:
        raise TraceError(
            1, TraceProblems.other_version(found=line["version"], engine=line["engine"], supported=TRACE_VERSION)
        )
    if line["engine"].split(".")[0] != ENGINE_VERSION.split(".", maxsplit=1)[0]:
        raise TraceError(1, TraceProblems.other_engine(found=line["engine"], current=ENGINE_VERSION))
    edition = line.get("edition", FIRST)
    if not _is_number(edition) or edition < FIRST:
        raise TraceError(1, TraceProblems.invalid_field(kind="header", field="edition"))
    if edition > EDITION:
        raise TraceError(1, TraceProblems.newer_edition(found=edition, newest=EDITION))
    try:
        script = parse(line["script"], "set-up", edition)
    except ScriptError as error:
        raise TraceError(1, TraceProblems.invalid_setup(error.message)) from None
    if script.directives:
        raise TraceError(1, TraceProblems.directives_in_setup())
    header = _whose(line)
    return header, script.scenario


def _record(number: int, line: Line) -> Recorded:
    action = _action(number, line["directive"])
    if isinstance(action, Settle):
        return Recorded(line["position"], line["time_us"], None, line["who"], action.count)
    return Recorded(line["position"], line["time_us"], action, line["who"])


def _declined(number: int, end: Line) -> tuple[Declined, ...]:
    """Read the refusals from the end line."""
    told = end.get("refused", [])
    if not isinstance(told, list):
        raise TraceError(number, TraceProblems.invalid_field(kind="end", field="refused"))
    found = []
    for each in told:
        fields = each if isinstance(each, dict) else {}
        numbers, words = (
            [fields.get(key) for key in ("position", "time_us")],
            [fields.get(key) for key in ("directive", "rule", "who")],
        )
        if not all(_is_number(value) for value in numbers) or any(not isinstance(value, str) for value in words):
            raise TraceError(number, TraceProblems.invalid_field(kind="end", field="refused"))
        _action(number, fields["directive"])
        found.append(Declined(**{key: fields[key] for key in ("position", "time_us", "directive", "rule", "who")}))
    return tuple(found)


def _skipped(number: int, end: Line) -> Skipped:
    """Read the skipped goals and questions from the end line."""
    match end.get("skipped", NOTHING_SKIPPED.document()):
        case {"goals": list(goals), "questions": list(questions)} if all(
            type(each) is str for each in goals + questions
        ):
            return Skipped(frozenset(goals), frozenset(questions))
    raise TraceError(number, TraceProblems.invalid_field(kind="end", field="skipped"))


def _notebook(number: int, end: Line) -> Notebook:
    """Read the title, the marks, the notes and the puzzle from the end line."""
    title, marks, notes = end.get("title", ""), end.get("marks", []), end.get("notes", [])
    if not (_are_texts([title]) and _are_texts(marks) and isinstance(notes, list)):
        raise TraceError(number, TraceProblems.invalid_field(kind="end", field="notes"))
    if len(notes) > MAX_NOTES:
        raise TraceError(number, NoteProblems.too_many_notes(MAX_NOTES))
    try:
        placed = tuple(_note(number, end, fields, str(at)) for at, fields in enumerate(notes, 1))
        return Notebook(clean_text(title, MAX_TITLE), clean_targets(marks), placed, *_puzzle(number, end))
    except NoteError as error:
        raise TraceError(number, error.says) from None


def _puzzle(number: int, end: Line) -> tuple[PuzzleTerms | None, int]:
    match end.get("puzzle"):
        case None:
            return None, 0
        case {"position": int(start), "directive": str(line)} if _is_number(start) and start <= end["position"]:
            with suppress(ScriptError):
                if isinstance(action := parse_directive(line), SetPuzzle):
                    return action.terms, start
    raise TraceError(number, TraceProblems.invalid_field(kind="end", field="puzzle"))


def _note(number: int, end: Line, fields: object, identity: str) -> PlacedNote:
    found: Line = fields if isinstance(fields, dict) else {}
    position, right = found.get("position", -1), found.get("right")
    says, question = found.get("says", ""), found.get("question", "")
    targets, answers = found.get("targets", []), found.get("answers", [])
    is_placed = _is_number(position) and position <= end["position"] and (right is None or _is_number(right))
    if not (is_placed and _are_texts([says, question]) and _are_texts(targets) and _are_texts(answers)):
        raise TraceError(number, TraceProblems.invalid_field(kind="end", field="notes"))
    return PlacedNote(identity, MAIN, position, make_note(says, targets, question, answers, right))


def _are_texts(values: object) -> bool:
    return isinstance(values, list) and all(type(each) is str for each in values)


def _action(number: int, directive: str) -> Intervention | Settle:
    try:
        action = parse_directive(directive)
    except ScriptError as error:
        raise TraceError(number, TraceProblems.invalid_directive(error.message)) from None
    if not isinstance(action, Intervention | Settle):
        raise TraceError(number, TraceProblems.no_effect(repr(directive)))
    return action
