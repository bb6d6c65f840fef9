"""State that is computed by applying journal records in order."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Mapping
from typing import Any


class EventSourced(ABC):
    """The base class for event-sourced state."""

    def __init__(self, identity: str) -> None:
        self.id = identity

    @abstractmethod
    def apply(self, kind: str, data: Mapping[str, Any]) -> None:
        """Apply a stored record. Read it with the state's `StreamType`, and end the `match` with `assert_never`."""
