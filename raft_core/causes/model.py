"""An answer to a question about a run, and the moments that lead to it."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

from raft_core.event import Event
from raft_core.ids import ServerId
from raft_core.phrase import Phrase

MAX_MOMENTS: Final = 4

Kind: TypeAlias = Literal["action", "setting", "draw", "unknown", "event"]
"""An "event" follows from earlier moments. The others are where an explanation begins, or where its evidence ends."""


@dataclass(slots=True, frozen=True)
class Moment:
    """Something that is true at a position. It is about `servers`, or about their entry at `index`.

    An action has its line of script as `directive`.
    """

    position: int
    time_us: int
    kind: Kind
    says: Phrase
    servers: tuple[ServerId, ...] = ()
    index: int = 0
    directive: str = ""


@dataclass(slots=True, frozen=True)
class Answer:
    """A question, its answer in one sentence, and the moments that led there, oldest first.

    `event` is what the question is about, or None if it is about the state of a server.
    """

    question: Phrase
    says: Phrase
    moments: Sequence[Moment]
    event: Event | None = None


def select_moments(moments: Iterable[Moment]) -> list[Moment]:
    """Order some moments, and leave out the oldest events while there are too many. Every cause stays."""
    unique = {(moment.position, moment.says): moment for moment in moments}
    chosen = sorted(unique.values(), key=lambda moment: (moment.position, moment.kind == "event"))
    for moment in chosen[:-1]:
        if len(chosen) > MAX_MOMENTS and moment.kind == "event":
            chosen.remove(moment)
    return chosen
