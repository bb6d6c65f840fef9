"""One input of a program with its answer, and the ways in which that answer can differ from the paper."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.messages import Carrier, Message, ProgramMessage
from raft_core.node import Node
from raft_core.programs.moment import ProgramState


@dataclass(slots=True, frozen=True)
class Exchange:
    """An input and its answer, with the server's reported state before and after. `cause` is the message or command."""

    time_us: int
    position: int
    before: Node
    after: Node
    moment: ProgramState
    cause: object = None
    sent: Sequence[Message] = ()

    @property
    def input(self) -> dict[str, Any]:
        """The parsed input line."""
        parsed: dict[str, Any] = json.loads(self.moment.line)
        return parsed

    @property
    def timer(self) -> str:
        """The name of the timer that ran out, or "" for another input."""
        return str(self.input.get("timer", "")) if self.cause is None else ""

    @property
    def input_kind(self) -> str:
        """The kind of input: a message's type, or the key of the input line."""
        if isinstance(self.cause, Carrier):
            return self.cause.type_name
        return next(key for key in self.input if key != "now")

    @property
    def about(self) -> str:
        """The input as a phrase that follows the server's name."""
        cause = self.cause
        if isinstance(cause, Carrier):
            message = "a message" if isinstance(cause, ProgramMessage) else f"{cause.type_name} of term {cause.term}"
            return f"received {message} from {SERVER_NAMES[cause.source]}"
        return {
            "start": "restarted" if self.before.current_term else "started",
            "timer": f"had its {self.timer} timer expire",
            "request": "received a client's command",
            "snapshot": "was asked to take a snapshot",
            "change": "was asked to change the membership",
        }.get(self.input_kind, "received a message")


@dataclass(slots=True, frozen=True)
class Compared:
    """One value, as computed by the program and by the reference.

    `reference` is "" if the program reported too little for the reference to compute it. `remark` qualifies it.
    `rule` is the sentence that requires it, if no verdict of the reference does, and `index` the log entry concerned.
    """

    what: str
    yours: str
    reference: str
    remark: str = ""
    rule: str = ""
    index: int | None = None

    @property
    def differs(self) -> bool:
        """Whether the reference computed a different value."""
        return self.reference != "" and self.yours != self.reference


@dataclass(slots=True, frozen=True)
class Deviation:
    """A point where a program deviates from the paper: the exchange, the value that differs and the deciding clause.

    Deviations of the same `kind` probably come from the same line of the program. `index` is the log entry concerned.
    A deviation `is_cautious` if the program did less than Figure 2 allows. `place` names the check that showed it.
    A mistake that is certain has a `headline`, which replaces the words of a script that was written for another one.
    """

    exchange: Exchange
    row: Compared
    differs: str
    clause: str
    kind: str
    index: int | None = None
    is_cautious: bool = False
    place: str = ""
    headline: str = ""

    @property
    def what(self) -> str:
        """The name of the value that differs."""
        return self.row.what

    @property
    def position(self) -> int:
        """The position at which the answer took effect."""
        return self.exchange.position

    @property
    def server(self) -> ServerId:
        """The server that answered."""
        return self.exchange.before.id

    @property
    def says(self) -> str:
        """The deviation as text."""
        when, about = f"{self.exchange.time_us / 1_000_000:.3f} s", self.exchange.about + self.place
        return f"{when}: {SERVER_NAMES[self.server]} {about}. {self.differs}. {self.clause}".rstrip()
