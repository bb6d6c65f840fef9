"""Digests with which a request says what its user has seen, so that a stale form cannot undo a newer change."""

from __future__ import annotations

import json
from hashlib import sha256

from app.common.errors import RequestError
from app.teaching.courses.texts import CourseErrors


def digest_of(values: object) -> str:
    """Return a short text that changes with a JSON value."""
    return sha256(json.dumps(values, sort_keys=True).encode()).hexdigest()[:12]


def check_current(seen: str | None, current: str) -> None:
    """Raise RequestError if a form was filled in for another version of the settings."""
    if seen not in (None, current):
        raise RequestError("settings_changed", CourseErrors.settings_changed(), where="version", status=409)
