"""What is computed from records: the same records lead to the same state, on any server."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


class Fold:
    """What remembers the records of a class or a homework. A record of the kind `moved` is taken in by `_on_moved`."""

    def __init__(self, identity: str) -> None:
        self.id = identity

    def apply(self, kind: str, data: Mapping[str, Any]) -> None:
        """Take in a record. One of a kind that is not known was written by a later version, and changes nothing."""
        handler = getattr(self, f"_on_{kind}", None)
        if handler is not None:
            handler(data)
