"""The table of sentences covers every type of event."""

import re
from dataclasses import fields
from itertools import product
from typing import Any, get_args

import pytest

from raft_core import event as happened
from raft_core.descriptions.table import TABLE, label, tell, text_for
from raft_core.descriptions.values import value_of
from raft_core.event import Event
from raft_core.messages import AppendEntries
from raft_core.script.telling import OF_THE_WORLD

SILENT = {happened.RoleChanged, happened.MessageSent, happened.MessageDelivered, happened.WriteStarted}
"""The events without a sentence. Another event explains a role change, and a sent message is described by its cause."""
LISTS = ("votes", "voters", "outgoing_voters", "learners", "repeated", "reached", "unreached")
KINDS = {
    (happened.ClientCompleted, "outcome"): ("ok", "refused", "timeout"),
    (happened.ClientMessageLost, "what"): ("request", "reply"),
    (happened.ReadServed, "how"): ("index", "lease", "follower", "local"),
    (happened.DiskStopped, "how"): ("hang", "full"),
    (happened.MessageDropped, "reason"): ("loss", "cut", "down", "dropped"),
}


def examples(kind: type[Any]) -> list[Event]:
    """Return example events of a type that cover each enumerated value, and both small and large contents."""

    def values(field: str, type_: object) -> tuple[object, ...]:
        if field == "message":
            return (AppendEntries(1, 2, 3, 4, 5, [], 6),)
        if field in LISTS and kind is not happened.VoteCounted:
            return [], [1, 2]
        return KINDS.get((kind, field)) or {int: (0, 1), bool: (False, True)}.get(type_, ("some",))

    return [kind(*given) for given in product(*(values(field.name, field.type) for field in fields(kind)))]


def test_every_event_type_has_a_row_or_is_listed_as_silent() -> None:
    assert set(get_args(Event)) - set(TABLE) == SILENT


@pytest.mark.parametrize("kind", TABLE, ids=lambda kind: kind.__name__)
def test_a_row_formats_every_event_of_its_type(kind: type[Any]) -> None:
    for event in examples(kind):
        said = tell(event)
        assert said is not None
        assert re.fullmatch(r"[A-Z\w].*\.", said)
        assert not (label(event) or "").endswith(".")
        line = text_for(TABLE[kind].line, event)
        for field in line.fields if line is not None else ():
            assert field in OF_THE_WORLD or value_of(event, field) is not None
