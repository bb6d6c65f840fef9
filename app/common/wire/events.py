"""A model for each kind of event, derived from the engine's event classes and its own serializer."""

from __future__ import annotations

from dataclasses import fields
from types import NoneType
from typing import Any, Final, Literal, get_args, get_type_hints

from pydantic import Field, create_model

from app.common.wire.state import Document, MessageRef, Role, Said, ServerName
from raft_core.event import Event
from raft_core.ids import SERVER_NAMES
from raft_core.messages import Message, TimeoutNow
from raft_core.trace.events import event_document

_EXAMPLES: Final[dict[object, object]] = {int: 1, bool: True, list[int]: [1], Message: TimeoutNow(1, 2, 1)}
"""An example value for each field type except text."""
_REFINED: Final[dict[str, dict[str, Any]]] = {
    "RoleChanged": {"old": Role, "new": Role},
    "MessageDropped": {"reason": Literal["loss", "cut", "down", "dropped"]},
    "ClientRedirected": {"leader": ServerName | None},
    "ClientRetried": {"server": ServerName | None},
    "ClientMessageLost": {"what": Literal["request", "reply"]},
    "ClientCompleted": {
        "outcome": Literal["ok", "refused", "timeout"],
        "result": str | bool | None,
        "server": ServerName | None,
    },
    "DiskStopped": {"how": Literal["hang", "full"]},
    "ReadServed": {"how": Literal["index", "lease", "follower", "local"]},
    "SteppedDown": {"said": Said},
    "TransferEnded": {"said": Said},
}
"""The types that an example cannot show: enumerations, nullable fields and optional keys."""


def _type_of(value: object) -> object:
    if isinstance(value, list):
        return list[ServerName] if value == [SERVER_NAMES[1]] else list[int]
    if isinstance(value, dict):
        return MessageRef
    return ServerName if value == SERVER_NAMES[1] else type(value)


def _model(kind: type[Any]) -> type[Document]:
    hints = get_type_hints(kind)
    example = event_document(kind(*(_EXAMPLES.get(hints[field.name], "") for field in fields(kind))))
    types = {key: _type_of(value) for key, value in example.items()}
    types |= {"kind": Literal[kind.__name__], **_REFINED.get(kind.__name__, {})}
    # Aliases avoid clashes with BaseModel's attributes, such as `copy`.
    definitions: dict[str, Any] = {
        f"{key}_": (each, Field(alias=key) if key in example else Field(alias=key, default_factory=NoneType))
        for key, each in types.items()
    }
    return create_model(kind.__name__, __base__=Document, **definitions)


EVENT_MODELS: Final = {kind.__name__: _model(kind) for kind in get_args(Event)}
