"""Notes to ourselves that a browser carries: signed, for one purpose, and until a time."""

from __future__ import annotations

import binascii
import json
from base64 import urlsafe_b64decode, urlsafe_b64encode
from typing import Any, Final

from app.security import Signer

MAX_LENGTH: Final = 8_000


def seal(purpose: str, document: dict[str, Any], signer: Signer, expires: float) -> str:
    """A note that holds until a time, in letters that an address may have."""
    body = json.dumps([int(expires), document], separators=(",", ":")).encode()
    return f"{urlsafe_b64encode(body).decode().rstrip('=')}.{signer.sign(_label(purpose) + body)}"


def unseal(purpose: str, note: str, signer: Signer, now: float) -> dict[str, Any] | None:
    """What a note says; None when it is forged, or for something else. Raises TimeoutError when it is too old."""
    packed, _, signature = note.partition(".")
    if len(note) > MAX_LENGTH or not note.isascii():
        return None
    try:
        body = urlsafe_b64decode(packed + "=" * (-len(packed) % 4))
    except (ValueError, binascii.Error):
        return None
    if not signer.holds(_label(purpose) + body, signature):
        return None
    expires, document = json.loads(body)
    if expires <= now:
        raise TimeoutError
    found: dict[str, Any] = document
    return found


def _label(purpose: str) -> bytes:
    """What is signed begins with what it is for, so that nothing signed for one purpose serves another."""
    return f"orbital lti {purpose}\n".encode()
