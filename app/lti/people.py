"""Who somebody is, as a platform tells it in a launch or in a list of its course."""

from __future__ import annotations

from collections.abc import Mapping
from hashlib import sha256
from typing import Any, Final

from app.grading.people import Person

MAX_LENGTH: Final = 90


def person(user: str, told: Mapping[str, Any], student_id: str) -> Person:
    """A student with the school's identifier, or else the platform's own. Not every platform tells names."""
    email = text(told, "email")
    parts = " ".join(filter(None, (text(told, "given_name"), text(told, "family_name"))))
    name = text(told, "name") or parts or email or f"Student {sha256(user.encode()).hexdigest()[:4]}"
    return Person(name[:MAX_LENGTH], id=student_id or user, email=email)


def text(told: Mapping[str, Any], name: str) -> str:
    """A text that a platform tells, without what cannot be printed; "" for none."""
    value = told.get(name)
    if not isinstance(value, str):
        return ""
    return "".join(letter for letter in " ".join(value.split()) if letter.isprintable())
