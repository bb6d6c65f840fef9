"""The values that a clause has compared, in a form that the lab can point at."""

from dataclasses import dataclass
from typing import Literal, NamedTuple, TypeAlias

from raft_core.ids import ServerId
from raft_core.phrase import Phrase

MarkKind: TypeAlias = Literal[
    "last_term",
    "last_index",
    "term_at",
    "index",
    "log_start",
    "copy",
    "commit_index",
    "last_applied",
    "term",
    "vote",
    "role",
    "members",
    "reply",
    "silence",
    "lease",
]
"""An "index" is a place in a log that a message or a read names. A "copy" and a "reply" are what a leader counts."""


@dataclass(slots=True, frozen=True)
class MarkedValue:
    """One value of a server, with its place in that server's log if it has one.

    If it `is_sent`, the clause read it from a message, and the server may have changed since.
    """

    kind: MarkKind
    server: ServerId
    index: int = 0
    value: int = 0
    is_sent: bool = False


class Marking(NamedTuple):
    """The `marks` of all values that a clause has read, and a short label.

    `context` has the places that the label mentions, although the clause didn't read them. Without a label, the
    clause's own sentence is shown.
    """

    label: Phrase | None
    marks: tuple[MarkedValue, ...]
    context: tuple[MarkedValue, ...] = ()
