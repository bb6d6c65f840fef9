"""Filtering for clusters that are too large for the stage, which shows only the first nine servers."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict, is_dataclass
from typing import Any, Final

from raft_core.ids import SIMULATED

_ENDS: Final = ("server", "from", "to", "candidate", "voter", "follower", "target")


class HiddenServerFilter:
    """A filter that removes hidden servers, and the items that refer to them, from JSON documents."""

    def __init__(self, servers: Collection[str]) -> None:
        self.hidden: Final = frozenset(servers) - frozenset(SIMULATED)

    def apply(self, document: Any) -> Any:  # noqa: ANN401 - any JSON value
        """Return the document without the hidden servers."""
        return self._filter(document) if self.hidden else document

    def _filter(self, value: Any) -> Any:  # noqa: ANN401
        if is_dataclass(value) and not isinstance(value, type):
            return self._filter(asdict(value))
        if isinstance(value, dict):
            return {key: self._filter(inner) for key, inner in value.items() if key not in self.hidden}
        if isinstance(value, list):
            return [self._filter(inner) for inner in value if not self._concerns_hidden(inner)]
        return None if isinstance(value, str) and value in self.hidden else value

    def _concerns_hidden(self, value: object) -> bool:
        """Return whether a list item is a hidden server, or an event, link or message that involves one."""
        if isinstance(value, dict):
            message = value.get("message")
            return any(value.get(end) in self.hidden for end in _ENDS) or self._concerns_hidden(message)
        return isinstance(value, str) and value in self.hidden
