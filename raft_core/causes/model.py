"""The subject of a question about a run, the answer, and the moments that lead to it."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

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
    later. With `is_stall`, the question is why the whole cluster makes no progress.
    """

    position: int
    server: ServerId = NOBODY
    index: int = 0
    now: int = 0
    is_stall: bool = False
    client: str = ""


@dataclass(slots=True, frozen=True)
class Moment:
    """Something that is true at a position. It is about `servers`, or about their entry at `index`.

    An action has its line of script as `directive`. If it `has_why`, its first server can be asked about it.
    """

    position: int
    time_us: int
    kind: Kind
    says: Phrase
    servers: tuple[ServerId, ...] = ()
    index: int = 0
    directive: str = ""
    has_why: bool = False


@dataclass(slots=True, frozen=True)
class Answer:
    """A question, its answer in one sentence, and the moments that led there, oldest first.

    It is `about` an event, an entry's command or a client's request. None stands for the state of a server.
    """

    question: Phrase
    says: Phrase
    moments: Sequence[Moment]
    about: Event | Command | Operation | None = None


def select_moments(moments: Iterable[Moment]) -> list[Moment]:
    """Order some moments, and leave out the oldest events while there are too many. Every cause stays."""
    unique = {(moment.position, moment.says): moment for moment in moments}
    chosen = sorted(unique.values(), key=lambda moment: (moment.position, moment.kind == "event"))
    for moment in chosen[:-1]:
        if len(chosen) > MAX_MOMENTS and moment.kind == "event":
            chosen.remove(moment)
    return chosen
