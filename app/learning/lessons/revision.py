"""Revisions of a lesson, identified by a digest of everything that decides points.

Prose is left out of the digest, so correcting or translating a text does not make a new revision. This module needs
only the standard library, because autograders import it.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, fields, is_dataclass
from hashlib import sha256
from typing import Any, Final

DIGITS: Final = 12
LAST_UNNAMED_EDITION: Final = 2
"""The edition of the rules in the last release whose saved work names no revision."""

NOT_JUDGED: Final = frozenset(
    {
        *("title", "html", "text", "hints", "reveal", "notes", "sources", "acts", "task", "playback", "layout"),
        *("figure", "missed", "late", "prompt", "aim", "answer", "outcome", "unit", "claims"),
        *("says", "because", "instead", "says_because", "says_instead", "moves", "rule", "rule_name"),
        *("table", "logs", "start", "attacks", "names", "given", "replaces", "timing", "is_ordered"),
    }
)
"""Fields of steps, goals and questions that cannot change a grade. A new field counts until it is listed here."""


@dataclass(slots=True, frozen=True)
class Revision:
    """The ID of a revision, and when it was in use.

    Work from early versions names no revision, and is matched by its age. `editions` is set for the built-in lessons
    of those versions: the editions of the rules that they recorded. `modified_s` is set for all lessons that are not
    built in: when their files were last changed, in seconds since 1970.
    """

    id: str = ""
    editions: tuple[int, ...] = ()
    modified_s: int | None = None

    def rank(self, created_s: int, edition: int) -> tuple[int, int]:
        """Return a sort key that puts the most likely revision first, for work of a given time and edition."""
        if self.modified_s is not None and self.modified_s <= created_s:
            return 0, -self.modified_s
        if edition in self.editions:
            return 1, 0
        if self.modified_s is not None:
            return 2, self.modified_s
        return 3, -max(self.editions, default=0)


def scenario_fingerprint(setup: str, steps: Iterable[object]) -> str:
    """Return the digest of a scenario's rules. `setup` is its cluster as a formatted script."""
    return _digest([setup, *map(_judged, steps)])


def revision_id(lesson: str, fingerprints: Mapping[str, str], rubric: Mapping[str, Any]) -> str:
    """Return the ID of a lesson's revision, from the fingerprints of its scenarios by their IDs."""
    return _digest([lesson, list(fingerprints.items()), rubric])


def _judged(value: object) -> object:
    if isinstance(value, tuple):
        return [_judged(item) for item in value]
    if not is_dataclass(value):
        return value
    # Defaults are skipped, so that adding an optional field keeps the IDs of existing lessons.
    return {
        field.name: _judged(getattr(value, field.name))
        for field in fields(value)
        if field.name not in NOT_JUDGED and getattr(value, field.name) != field.default
    }


def _digest(document: object) -> str:
    return sha256(json.dumps(document, default=str).encode()).hexdigest()[:DIGITS]
