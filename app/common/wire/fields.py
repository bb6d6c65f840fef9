"""Markers for model fields, from which the browser's types are generated."""

from __future__ import annotations

from dataclasses import dataclass
from types import NoneType
from typing import Any, Final

from pydantic import Field

OPTIONAL: Final[Any] = Field(default_factory=NoneType)
"""The default of a key that the server may omit. Keys with any other default are always sent."""
OMITTED: Final[Any] = Field(default_factory=NoneType, exclude_if=lambda value: value is None)
"""The same for a key that a model leaves out, where `OPTIONAL` would be encoded as null."""


@dataclass(frozen=True)
class Shape:
    """Metadata for `Annotated`: the precise type of a loosely typed value.

    pydantic ignores it, so it costs nothing at run time. The browser's types are generated from it.
    """

    type: Any
