"""Parsing of a program's JSON answers. Every field is validated before any of them takes effect."""

import json
from collections.abc import Callable
from typing import Any, Final, TypeAlias

from raft_core.ids import NOBODY, SIMULATED, ServerId
from raft_core.observe.observation import ROLES
from raft_core.programs import failures

NUMBERS: Final = {name: number for number, name in enumerate(SIMULATED, 1)}
INPUTS: Final = ("snapshot", "change")
"""The optional inputs, which a program only receives if it lists them in `wants`."""

_decode: Final = json.JSONDecoder().raw_decode

Span: TypeAlias = "tuple[int, int]"
"""The minimum and maximum duration of a timer, in microseconds."""


class AnswerFormatError(ValueError):
    """Raised for a malformed answer. The message names the field, its value and the valid values."""


class NotJsonError(AnswerFormatError):
    """Raised for a line that is not JSON at all."""


class ReportedEntry:
    """A log entry as a program reports it. A no-op has no command or servers, and `index` is 0 if omitted."""

    __slots__ = ("command", "index", "servers", "term")

    def __init__(self, index: int, term: int, command: str | None, servers: tuple[ServerId, ...] | None) -> None:
        self.index = index
        self.term = term
        self.command = command
        self.servers = servers


class ProgramAnswer:
    """A parsed answer. Omitted fields are None or empty, and `vote` and `leader` may also be NOBODY.

    `is_refusal` is true if the answer contains only `not_leader`, apart from `locations`.
    """

    __slots__ = (
        "apply",
        "commit",
        "error",
        "is_refusal",
        "leader",
        "log",
        "restore",
        "role",
        "send",
        "snapshot",
        "term",
        "timers",
        "vote",
        "wants",
        "write",
    )

    def __init__(self) -> None:
        self.write: dict[str, Any] | None = None
        self.send: list[tuple[ServerId, Any]] = []
        self.timers: dict[str, Span | None] = {}
        self.apply: list[ReportedEntry] = []
        self.leader: ServerId | None = None
        self.is_refusal = False
        self.restore: tuple[int, str] | None = None
        self.error: str | None = None
        self.wants: frozenset[str] = frozenset()
        self.term: int | None = None
        self.role: str | None = None
        self.vote: ServerId | None = None
        self.log: tuple[int, list[ReportedEntry]] | None = None
        self.commit: int | None = None
        self.snapshot: tuple[int, int] | None = None

    @property
    def reports(self) -> bool:
        """Whether the answer reports any server state."""
        return any(said is not None for said in (self.term, self.role, self.vote, self.log, self.commit))


def _json_of(line: str) -> object:
    """Parse a line of JSON. Raises ValueError."""
    try:
        said, end = _decode(line)
    except ValueError:
        said, end = None, 0
    # Fall back to `json.loads`, which handles surrounding whitespace and raises the right error.
    return said if line[end:] == "\n" else json.loads(line)


def decode_answer(line: bytes) -> str:
    """Return the text of an answer. Raises NotJsonError."""
    try:
        return line.decode()
    except UnicodeDecodeError as error:
        raise NotJsonError(failures.NOT_UTF8(byte=f"{line[error.start]:02X}")) from None


def read_answer(text: str) -> ProgramAnswer:
    """Parse and validate an answer. Raises AnswerFormatError."""
    try:
        said = _json_of(text)
    except (ValueError, RecursionError):
        raise NotJsonError(failures.NOT_JSON()) from None
    if not isinstance(said, dict):
        raise AnswerFormatError("its answer is JSON, but not an object; the shortest legal answer is {}")
    answer = ProgramAnswer()
    for name, value in said.items():
        read = _FIELDS.get(name)
        if read is None:
            raise AnswerFormatError(f"its answer has a field {name!r}; legal are {', '.join(_FIELDS)}")
        read(answer, value)
    answer.is_refusal = answer.leader is not None and len(said) == 1 + ("locations" in said)
    return answer


def _wrong(field: str, value: object, legal: str) -> AnswerFormatError:
    shown = json.dumps(value, ensure_ascii=False)
    return AnswerFormatError(f"{field} is {shown if len(shown) <= 80 else shown[:77] + '...'}; legal is {legal}")


def _whole(field: str, value: object, least: int = 0) -> int:
    if type(value) is not int or not least <= value < 2**53:
        raise _wrong(field, value, f"a whole number from {least} on")
    return value


def _server(field: str, value: object) -> ServerId:
    number = NUMBERS.get(value) if isinstance(value, str) else None
    if number is None:
        raise _wrong(field, value, "the name of a server, such as S1")
    return number


def _object(field: str, value: object, needed: tuple[str, ...], legal: tuple[str, ...] = ()) -> dict[str, Any]:
    """Validate an object that has the `needed` keys and, optionally, the `legal` ones."""
    if isinstance(value, dict) and value.keys() >= set(needed) and value.keys() <= {*needed, *legal}:
        return value
    example = f"an object with {' and '.join(needed)}"
    raise _wrong(field, value, f"{example}, and if need be {', '.join(legal)}" if legal else example)


def _write(answer: ProgramAnswer, value: object) -> None:
    if not isinstance(value, dict):
        raise _wrong("write", value, "an object: the keys of the disk that change")
    answer.write = value


def _send(answer: ProgramAnswer, value: object) -> None:
    if not isinstance(value, list):
        raise _wrong("send", value, 'a list of {"to":"S2","message":..}')
    for place, each in enumerate(value):
        logged = _object(f"send[{place}]", each, ("to", "message"))
        answer.send.append((_server(f"send[{place}].to", logged["to"]), logged["message"]))


def _timers(answer: ProgramAnswer, value: object) -> None:
    if not isinstance(value, dict):
        raise _wrong("timers", value, 'an object, such as {"election":[150000,300000]}')
    for name, after in value.items():
        if after is None:
            answer.timers[name] = None
        elif isinstance(after, list):
            if len(after) != 2 or any(type(end) is not int for end in after) or not 0 <= after[0] <= after[1]:
                raise _wrong(f"timers.{name}", after, "[least, most] in microseconds")
            answer.timers[name] = after[0], after[1]
        elif type(after) is int and after >= 0:
            answer.timers[name] = after, after
        else:
            raise _wrong(f"timers.{name}", after, "whole microseconds from now, [least, most], or null to stop it")


def _entry(field: str, value: object) -> ReportedEntry:
    """Parse an entry such as `{"index":4,"term":2,"command":".."}`. Callers check their required fields."""
    if not isinstance(value, dict):
        raise _wrong(field, value, 'an entry, such as {"term":1,"command":".."}')
    said: dict[str, Any] = value
    if unknown := sorted(said.keys() - {"index", "term", "command", "servers"}):
        raise AnswerFormatError(
            f'{field} has the key "{unknown[0]}". An entry may have only "term", "index", a client\'s "command", '
            'and the "servers" of a membership change'
        )
    command, servers = said.get("command"), said.get("servers")
    if command is not None and not isinstance(command, str):
        raise _wrong(f"{field}.command", command, "the text of a request, as it came")
    members = None
    if servers is not None:
        if not isinstance(servers, list):
            raise _wrong(f"{field}.servers", servers, "a list of servers")
        members = tuple([_server(f"{field}.servers", server) for server in servers])
    index, term = _whole(f"{field}.index", said.get("index", 0)), _whole(f"{field}.term", said.get("term", 0))
    return ReportedEntry(index, term, command, members)


def _apply(answer: ProgramAnswer, value: object) -> None:
    if not isinstance(value, list):
        raise _wrong("apply", value, 'a list of {"index":1,"command":".."}')
    for place, each in enumerate(value):
        entry = _entry(f"apply[{place}]", each)
        if not entry.index:
            raise _wrong(f"apply[{place}]", each, "an entry with its index, from 1 on")
        answer.apply.append(entry)


def _log(answer: ProgramAnswer, value: object) -> None:
    said = _object("log", value, ("from", "entries"))
    first, entries = _whole("log.from", said["from"], 1), said["entries"]
    if not isinstance(entries, list):
        raise _wrong("log.entries", entries, 'a list of {"term":1,"command":".."}')
    told = []
    for place, each in enumerate(entries):
        if not isinstance(each, dict) or "term" not in each:
            raise _wrong(f"log.entries[{place}]", each, "an entry with its term")
        told.append(_entry(f"log.entries[{place}]", each))
    answer.log = first, told


def _restore(answer: ProgramAnswer, value: object) -> None:
    said = _object("restore", value, ("index", "data"), ("term", "servers"))
    if not isinstance(said["data"], str):
        raise _wrong("restore.data", said["data"], "the data of a snapshot, as it came")
    answer.restore = _whole("restore.index", said["index"], 1), said["data"]


def _snapshot(answer: ProgramAnswer, value: object) -> None:
    if value is None:
        return
    said = _object("snapshot", value, ("index", "term"), ("data", "servers"))
    answer.snapshot = _whole("snapshot.index", said["index"]), _whole("snapshot.term", said["term"])


def _role(answer: ProgramAnswer, value: object) -> None:
    if value not in ROLES:
        raise _wrong("role", value, ", ".join(ROLES))
    answer.role = str(value)


def _error(answer: ProgramAnswer, value: object) -> None:
    answer.error = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)


def _wants(answer: ProgramAnswer, value: object) -> None:
    if not isinstance(value, list) or any(each not in INPUTS for each in value):
        raise _wrong("wants", value, f"a list of {' and '.join(INPUTS)}")
    answer.wants = frozenset(value)


def _not_leader(answer: ProgramAnswer, value: object) -> None:
    answer.leader = NOBODY if value is None else _server("not_leader", value)


def _term(answer: ProgramAnswer, value: object) -> None:
    answer.term = _whole("term", value)


def _vote(answer: ProgramAnswer, value: object) -> None:
    answer.vote = NOBODY if value is None else _server("vote", value)


def _commit(answer: ProgramAnswer, value: object) -> None:
    answer.commit = _whole("commit", value)


def _locations(answer: ProgramAnswer, value: object) -> None:
    """Validate the source lines. They have no effect, and a report reads them from the answer's text."""
    if not isinstance(value, dict) or not all(isinstance(lines, list) for lines in value.values()):
        raise _wrong("locations", value, 'a list of lines for each field, such as {"send":["src/raft.rs:40"]}')


_FIELDS: Final[dict[str, Callable[[ProgramAnswer, object], None]]] = {
    "write": _write,
    "send": _send,
    "timers": _timers,
    "apply": _apply,
    "not_leader": _not_leader,
    "restore": _restore,
    "error": _error,
    "term": _term,
    "role": _role,
    "vote": _vote,
    "log": _log,
    "commit": _commit,
    "snapshot": _snapshot,
    "wants": _wants,
    "locations": _locations,
}
