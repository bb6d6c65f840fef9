"""Conversion of problems and verdicts to JSON values."""

from collections.abc import Mapping, Sequence
from dataclasses import fields, is_dataclass
from typing import TypeAlias

Json: TypeAlias = "bool | int | str | Sequence[Json] | Mapping[str, Json] | None"


def to_json(value: object) -> Json:
    """Convert nested dataclasses, mappings and sequences. A dataclass's `kind` is included, if it has one.

    Phrases stay phrases, so that the server can translate the result for each student.
    """
    if value is None or isinstance(value, bool | int | str):
        return value
    if isinstance(value, Mapping):
        return {str(key): to_json(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [to_json(item) for item in value]
    if is_dataclass(value):
        kind: dict[str, Json] = {"kind": value.kind} if hasattr(value, "kind") else {}
        return kind | {field.name: to_json(getattr(value, field.name)) for field in fields(value)}
    raise TypeError(f"cannot convert {type(value).__name__} to JSON")
