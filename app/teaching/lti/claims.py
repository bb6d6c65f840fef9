"""The names of LTI claims, and lenient readers for their values."""

from __future__ import annotations

from collections.abc import Mapping
from hashlib import sha256
from typing import Any, Final

from app.teaching.roster_files.people import Person

CORE: Final = "https://purl.imsglobal.org/spec/lti/claim/"
DEEP_LINKING: Final = "https://purl.imsglobal.org/spec/lti-dl/claim/"
GRADE_SERVICE: Final = "https://purl.imsglobal.org/spec/lti-ags/claim/endpoint"
ROSTER_SERVICE: Final = "https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice"
VERSION: Final = "1.3.0"
MAX_NAME_LENGTH: Final = 90


def read_person(subject: str, claims: Mapping[str, Any], student_id: str) -> Person:
    """Return a user with the school's ID, or else the platform's. Make up a name if the platform shares none."""
    email = read_text(claims, "email")
    parts = " ".join(filter(None, (read_text(claims, "given_name"), read_text(claims, "family_name"))))
    name = read_text(claims, "name") or parts or email or f"Student {sha256(subject.encode()).hexdigest()[:4]}"
    return Person(name[:MAX_NAME_LENGTH], id=student_id or subject, email=email)


def read_text(claims: Mapping[str, Any], name: str) -> str:
    """Return a string without its unprintable characters, or "" if it is missing."""
    value = claims.get(name)
    if not isinstance(value, str):
        return ""
    return "".join(character for character in " ".join(value.split()) if character.isprintable())


def read_object(claims: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    """Return a JSON object, which is empty if it is missing."""
    value = claims.get(name)
    return value if isinstance(value, dict) else {}
