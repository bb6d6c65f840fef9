"""State that the browser carries between requests. It is signed for one purpose, and it expires."""

from __future__ import annotations

import json
from base64 import urlsafe_b64decode, urlsafe_b64encode
from typing import Any, Final

from app.common.security import Signer
from app.common.texts import Launches
from app.teaching.lti.errors import LaunchError

MAX_LENGTH: Final = 8_000


def sign_state(purpose: str, document: dict[str, Any], signer: Signer, expires: float) -> str:
    """Return a URL-safe token that contains the document."""
    body = json.dumps([int(expires), document], separators=(",", ":")).encode()
    return f"{urlsafe_b64encode(body).decode().rstrip('=')}.{signer.sign(_prefix(purpose) + body)}"


def verify_state(purpose: str, token: str, signer: Signer, now: float) -> dict[str, Any]:
    """Return the document in a token. Raises LaunchError if it is forged, expired or for another purpose."""
    encoded, _, signature = token.partition(".")
    try:
        body = urlsafe_b64decode(encoded + "=" * (-len(encoded) % 4))
    except ValueError:
        body = b""
    if len(token) > MAX_LENGTH or not token.isascii() or not signer.holds(_prefix(purpose) + body, signature):
        raise LaunchError("bad_state", Launches.bad_state())
    signed: tuple[float, dict[str, Any]] = json.loads(body)
    expires, document = signed
    if expires <= now:
        raise LaunchError("login_expired", Launches.login_expired())
    return document


def _prefix(purpose: str) -> bytes:
    return f"orbital lti {purpose}\n".encode()
