"""Serialization of steps and events, with servers given by name."""

from collections.abc import Callable
from dataclasses import fields
from typing import Any, Final, TypeAlias, get_args

from raft_core.event import Event, MessageDelivered, MessageSent, TransferEnded, TransferStarted
from raft_core.ids import SERVER_NAMES
from raft_core.phrase import Phrase
from raft_core.sim.step import CAUSE_KINDS, Cause, Step
from raft_core.trace.document import message_document, name_or_none
from raft_core.trace.parts import Document

_Field: TypeAlias = tuple[str, str, Callable[[Any], object] | None]
"""An event's field, its key in the document, and the function that converts its numbers to names."""

_SERVER_FIELDS: Final = frozenset({"server", "candidate", "voter", "leader", "follower", "target"})
_SERVER_LISTS: Final = frozenset({"votes", "voters", "outgoing_voters", "learners", "reached", "unreached"})
_RENAMED: Final = {"source": "from", "target": "to"}


def step_document(step: Step) -> Document:
    """Serialize a step's position, time, cause and events, without its delta."""
    events: list[Document] = []
    cause = cause_document(step.cause)
    for event in step.events:
        # Most events of a run are about messages, so they take the shortest way.
        if type(event) is MessageSent:
            events.append({"kind": "MessageSent", "message": message_document(event.number, event.message)})
            continue
        if type(event) is MessageDelivered and step.cause.flight is not None and event.number == step.cause.number:
            events.append({"kind": "MessageDelivered", "message": cause["message"].copy()})
            continue
        document = event_document(event)
        if "reason" in document and isinstance(document["reason"], Phrase):
            # Include the data that a browser needs to translate the reason.
            document["said"] = document["reason"].document()
        events.append(document)
    return {
        "position": step.position,
        "time_us": step.time_us,
        "interesting": step.interesting,
        "cause": cause,
        "events": events,
    }


def cause_document(cause: Cause) -> Document:
    """Serialize a step's cause. `position` is the step that sent the message, set the timer or issued the write."""
    return {
        "kind": CAUSE_KINDS[cause.kind],
        "server": name_or_none(cause.server),
        "position": cause.position,
        "says": cause.says,
        "message": message_document(cause.flight.number, cause.flight.message) if cause.flight is not None else None,
        "directive": cause.directive or None,
        "who": cause.who or None,
    }


def event_document(event: Event) -> Document:
    """Serialize an event's kind and fields, with servers by name and messages by their identifying fields."""
    if isinstance(event, MessageSent):
        return {"kind": "MessageSent", "message": message_document(event.number, event.message)}
    if isinstance(event, MessageDelivered):
        return {"kind": "MessageDelivered", "message": message_document(event.number, event.message)}
    document: Document = {"kind": type(event).__name__}
    for field, key, named in _FIELDS[type(event)]:
        value = getattr(event, field)
        document[key] = value if named is None else named(value)
    if "message" in document:
        document["message"] = message_document(document.pop("number"), document["message"])
    return document


def _field(kind: type, name: str) -> _Field:
    if name in _RENAMED and kind not in (TransferStarted, TransferEnded):
        return name, _RENAMED[name], SERVER_NAMES.__getitem__
    if name in _SERVER_FIELDS:
        return name, name, name_or_none
    return name, name, _names if name in _SERVER_LISTS else None


def _names(servers: object) -> object:
    """Convert server numbers to names. `votes` can also be a count, which is left unchanged."""
    return [SERVER_NAMES[server] for server in servers] if isinstance(servers, list) else servers


_FIELDS: Final = {kind: [_field(kind, field.name) for field in fields(kind)] for kind in get_args(Event)}
