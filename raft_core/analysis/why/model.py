"""The subject of a question about a run, the answer, and the moments that lead to it."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from typing import Final, Literal, TypeAlias

from raft_core.analysis.status.model import WrongAnswer
from raft_core.check import Finding
from raft_core.event import Event
from raft_core.ids import NOBODY, ServerId
from raft_core.machine import Command
from raft_core.phrase import Phrase
from raft_core.sim.client import Operation

MAX_MOMENTS: Final = 4

Kind: TypeAlias = Literal["action", "setting", "draw", "unknown", "event"]
"""An "event" follows from earlier moments. The others are where an explanation begins, or where its evidence ends."""


@dataclass(slots=True, frozen=True)
class Subject:
    """The step at a position, a `server` there, that server's entry at `index`, or a `client`'s request.

    Questions about an entry, or about a request that begins or ends in the step, are answered as of `now` if that is
    later. For a server with `now`, the first question is about the votes or confirmations that it is counting. With
    `is_stall`, the question is why the whole cluster makes no progress.
    """

    position: int
    server: ServerId = NOBODY
    index: int = 0
    now: int = 0
    is_stall: bool = False
    client: str = ""


@dataclass(slots=True, frozen=True)
class CausalMoment:
    """Something that is true at a position. It is about `servers`, or about their entry at `index`.

    An action has its line of script as `directive`. If it `has_why`, its first server can be asked about it. The
    decision of a changed rule says what Raft would have done `instead`.
    """

    position: int
    time_us: int
    kind: Kind
    says: Phrase
    servers: tuple[ServerId, ...] = ()
    index: int = 0
    directive: str = ""
    has_why: bool = False
    instead: Phrase | None = None


@dataclass(slots=True, frozen=True)
class Harm:
    """A `wrong` answer to a client, the `finding` of a checker, or else a stall.

    `command` is the request or the entry that it concerns, and `index` the place of a committed entry that is at risk.
    If it `is_confirmed_write`, the leader of the finding lacks that request, which no entry has replaced yet.
    """

    position: int
    command: Command | None = None
    index: int = 0
    finding: Finding | None = field(default=None, hash=False)
    wrong: WrongAnswer | None = field(default=None, hash=False)
    is_confirmed_write: bool = False

    @property
    def is_stall(self) -> bool:
        """Whether the harm is a lack of progress."""
        return self.wrong is None and (self.finding is None or self.finding.property == "liveness")


@dataclass(slots=True, frozen=True)
class WhyAnswer:
    """A question, its answer in one sentence, and the moments that led there, oldest first.

    It is `about` an event, an entry's command, a client's request or a harm. None stands for the state of a server.
    If the rules of one step settled the question, `decided_at` is its position.
    """

    question: Phrase
    says: Phrase
    moments: Sequence[CausalMoment]
    about: Event | Command | Operation | Harm | None = None
    decided_at: int = 0


def select_moments(moments: Iterable[CausalMoment]) -> list[CausalMoment]:
    """Order some moments, and leave out the oldest events while there are too many. Every cause stays."""
    unique = {(moment.position, moment.says): moment for moment in moments}
    chosen = sorted(unique.values(), key=lambda moment: (moment.position, moment.kind == "event"))
    for moment in chosen[:-1]:
        if len(chosen) > MAX_MOMENTS and moment.kind == "event":
            chosen.remove(moment)
    return chosen
