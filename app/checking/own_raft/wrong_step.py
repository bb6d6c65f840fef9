"""The step at which a run went wrong, as the terminal shows it: the input, the state before, and the answer."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Final

from raft_core.ids import SERVER_NAMES
from raft_core.node import Node
from raft_core.programs.answer import ProgramAnswer
from raft_core.programs.departures import CLEARED_VOTE
from raft_core.programs.disk_audit import ON_DISK
from raft_core.programs.duties import REQUIRED
from raft_core.programs.exchange import Deviation, Exchange
from raft_core.programs.log_comparison import describe_log, describe_place
from raft_core.programs.moment import ProgramState
from raft_core.programs.removed_configurations import SNAPSHOT_SERVERS
from raft_core.programs.requirements import APPLIED

MAX_LENGTH: Final = 240
MAX_LINES: Final = 6
"""The maximum number of source lines that are named for a step."""
_VARIABLES: Final = {
    "currentTerm": ("current_term", "answer.term"),
    "votedFor": ("voted_for", "answer.vote"),
    CLEARED_VOTE: ("current_term", "answer.term"),
    **dict.fromkeys(("commitIndex", "last committed index"), ("commit_index", "answer.commit")),
    "snapshot": ("last_included_index", "last_included_term", "answer.snapshot"),
    "decision": ("commit_index", "answer.commit", "role", "answer.role"),
    "snapshot data": (),
    SNAPSHOT_SERVERS: ("answer.write",),
    "restored index": ("answer.restore",),
    **dict.fromkeys(("role", "stepping down"), ("role", "answer.role")),
    **dict.fromkeys(("log", "new entry", "configuration"), ("log", "answer.log")),
    **dict.fromkeys((APPLIED, "lastApplied", "applying"), ("answer.apply",)),
    **dict.fromkeys(("election timer", "heartbeat timer"), ("answer.timers",)),
}
"""The Python attributes and the answer's fields behind each compared value. All other values are about messages."""
AFTER_WRONG_MATCH: Final = ("retry", "matchIndex", "new entries", "commitIndex")
"""The values that a leader gets wrong if its matchIndex does not start at 0."""
Row = tuple[str, str]


@dataclass(slots=True, frozen=True)
class WrongStep:
    """One answer of a server. `inputs` lead from its start to this step, and `answer` is empty if it gave none.

    If the answer departs from the paper, `what` is the value that differs, and `kind` the kind of the deviation.
    """

    title: str
    inputs: tuple[bytes, ...]
    answer: bytes
    before: str
    changes: str
    required: str = ""
    what: str = ""
    kind: str = ""
    position: int = 0

    @classmethod
    def from_exchange(cls, exchange: Exchange, deviation: Deviation | None = None) -> WrongStep:
        """Describe an exchange, and its deviation if it has one."""
        moment, index = exchange.moment, deviation.index if deviation else None
        row = deviation.row if deviation else None
        before = _describe_state(exchange.before, exchange, moment.before, index)
        after = _describe_state(exchange.after, exchange, moment, index)
        return cls(
            f"{exchange.time_us / 1_000_000:.3f} s, when {exchange.before.name} {exchange.about}",
            tuple(moment.inputs),
            moment.text,
            "; ".join(before),
            "; ".join(part for part in after if part not in before),
            f"{row.what}: {row.reference}{row.remark}" if row and row.reference != REQUIRED else "",
            deviation.what if deviation else "",
            deviation.kind if deviation else "",
            exchange.position,
        )

    def rows(self, event: Row, effects: Iterable[Row]) -> list[Row]:
        """Return the labels and texts to print, given those of the input and of the answer."""
        changes = [("changed", self.changes)] if self.changes else []
        did = [*changes, *effects] or [("did", "nothing" if self.answer else "not answer")]
        return [row for row in (event, ("before", self.before), *did, ("the paper", self.required)) if row[1]]


def variables_behind(what: str) -> set[str]:
    """Return the attributes and effects that decide the compared value `what`, such as `answer.commit`."""
    return set(_VARIABLES.get(what.removesuffix(ON_DISK), ("answer.send",))) if what else set()


def describe_input(line: bytes) -> str:
    """Return an input without its envelope."""
    [(name, value)] = [item for item in json.loads(line).items() if item[0] != "now"]
    if name == "receive":
        return f"from {value['from']}: {_format(value['message'])}"
    return f"start with the disk {_format(value['disk'])}" if name == "start" else f"{name} {_format(value)}"


def describe_answer(text: bytes) -> Iterator[Row]:
    """Yield an answer's effects, other than its changes of state."""
    answer = json.loads(text.decode(errors="replace") or "{}")
    for field, label in (("write", "saved"), ("restore", "restored"), ("apply", "applied"), ("timers", "timers")):
        if answer.get(field):
            yield label, _format(answer[field])
    for sent in answer.get("send", ()):
        yield "sent", f"to {sent['to']}: {_format(sent['message'])}"


def _format(value: object) -> str:
    """Format JSON. Each field of an object is shortened by itself, so that a long log hides none of the others."""
    if isinstance(value, dict) and value:
        return " ".join(f"{name}={_shorten(inner)}" for name, inner in value.items())
    return _shorten(value)


def _shorten(value: object) -> str:
    text = json.dumps(value, ensure_ascii=False, separators=(",", ":"))
    return text if len(text) <= MAX_LENGTH else f"{text[:MAX_LENGTH]}..."


def _describe_state(node: Node, exchange: Exchange, last: ProgramState | None, index: int | None) -> list[str]:
    """Describe the parts of a server's state that its program has reported, as they were after the answer `last`."""
    # The simulator keeps a snapshot that the program has lost or changed, so prefer the one that it reported last.
    place = next((each.snapshot for each in _answers_since_start(last) if each.snapshot or each.restore), None)
    place = place or (node.snapshot.index, node.snapshot.term)
    parts = {
        "role": node.role_name,
        "term": f"currentTerm {node.current_term}",
        "vote": f"votedFor {SERVER_NAMES[node.voted_for]}",
        "commit": f"commitIndex {node.commit_index}",
        # A program does not report lastApplied, so its own may differ.
        "apply": f"applied up to index {node.last_applied}",
        "snapshot": f"snapshot {describe_place(*place)}" if place[0] else "no snapshot",
        "log": f"log {describe_log(node.log, index)}",
    }
    answers = list(_answers_since_start(exchange.moment))
    return [text for field, text in parts.items() if any(getattr(each, field) not in (None, []) for each in answers)]


def _answers_since_start(moment: ProgramState | None) -> Iterator[ProgramAnswer]:
    """Yield the answers of a process, from the latest back to the first."""
    while moment is not None:
        yield moment.answer
        moment = moment.before
