"""Signed tokens, the cookies that carry them, and per-member room keys."""

from __future__ import annotations

import binascii
import json
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Callable
from dataclasses import asdict, dataclass
from typing import Final

from starlette.requests import HTTPConnection, Request
from starlette.responses import Response

from app.common.security import Signer, same_token

INSTRUCTOR_COOKIE: Final = "orbital-instructor"
IDENTITY_COOKIES: Final = (
    INSTRUCTOR_COOKIE,
    "orbital-staff-",
    "orbital-student-",
    "orbital-class-",
    "orbital-homework-",
)
"""The prefixes of the cookies that sign somebody in."""
TOKEN: Final = b"orbital token\n"
SEAT: Final = b"orbital seat\n"
"""Prefixes of signed data, so that a signature for one purpose is invalid for another."""
MAX_TOKEN_LENGTH: Final = 1_000


@dataclass(slots=True, frozen=True)
class Capability:
    """The content of a token: a member's role in a `scope`, such as a lecture or a ticket, and its expiry time."""

    scope: str
    member: str
    role: str
    expires: int


def seal(capability: Capability, signer: Signer) -> str:
    """Encode and sign a capability."""
    body = json.dumps(asdict(capability), separators=(",", ":")).encode()
    return f"{urlsafe_b64encode(body).decode()}.{signer.sign(TOKEN + body)}"


def unseal(token: str, scope: str, signer: Signer, now: float) -> Capability | None:
    """Decode a token. Return None if it is forged, expired or for another scope."""
    packed, _, signature = token.partition(".")
    if len(token) > MAX_TOKEN_LENGTH or not token.isascii():
        return None
    try:
        body = urlsafe_b64decode(packed)
    except ValueError, binascii.Error:
        return None
    if not signer.holds(TOKEN + body, signature):
        return None
    capability = Capability(**json.loads(body))
    return capability if capability.scope == scope and capability.expires > now else None


def seat_key(state: str, room: str, member: str, signer: Signer, key_version: str = "") -> str:
    """Return a member's key to a room. `state` is the lecture's or homework's ID. See `sign_out` for versions."""
    signed = [state, room, member, key_version] if key_version else [state, room, member]
    return f"{member}.{signer.sign(SEAT + json.dumps(signed).encode())[:48]}"


def member_of(
    key: str, state: str, room: str, signer: Signer, key_version_of: Callable[[str], str] = lambda _member: ""
) -> str | None:
    """Return the ID of the member who owns a room key, or None if the key is invalid."""
    member = key.rpartition(".")[0]
    return member if member and same_token(key, seat_key(state, room, member, signer, key_version_of(member))) else None


def cookie_of(state: str) -> str:
    """Return the name of a lecture's cookie. Each lecture has its own, because a user may be in several."""
    return f"orbital-class-{state}"


def set_cookie(
    request: Request, response: Response, cookie: str, token: str, seconds: int, *, in_frames: bool = False
) -> None:
    """Set an HttpOnly cookie that other sites cannot use.

    With `in_frames`, the cookie is partitioned: it works while a learning platform embeds the lab, and only there.
    """
    path = _path_of(request)
    if in_frames:
        response.set_cookie(cookie, token, max_age=seconds, path=path, secure=True, httponly=True, samesite="none")
        _partition(response)
        return
    secure = request.url.scheme == "https"
    response.set_cookie(cookie, token, max_age=seconds, path=path, secure=secure, httponly=True, samesite="lax")


def delete_cookie(request: Request, response: Response, cookie: str, *, in_frames: bool = False) -> None:
    """Delete a cookie. With `in_frames`, also delete the partitioned one."""
    secure = request.url.scheme == "https"
    # Earlier versions set cookies on the root path.
    for path in {_path_of(request), "/"}:
        response.delete_cookie(cookie, path=path, secure=secure, httponly=True, samesite="lax")
    if in_frames:
        response.delete_cookie(cookie, path=_path_of(request), secure=True, httponly=True, samesite="none")
        _partition(response)


def _partition(response: Response) -> None:
    """Mark the last cookie as partitioned by top-level site (CHIPS)."""
    name, value = response.raw_headers[-1]
    response.raw_headers[-1] = name, value + b"; Partitioned"


def _path_of(request: Request) -> str:
    """Return the cookie path, which excludes other applications on the same host."""
    return request.scope.get("root_path") or "/"


def identity_cookies(connection: HTTPConnection) -> list[str]:
    """Return the names of the cookies with which a client is signed in."""
    return [
        name
        for name in connection.cookies
        if name.startswith(IDENTITY_COOKIES) and name.replace("-", "").isalnum() and name.isascii()
    ]


def read_cookie(connection: HTTPConnection, cookie: str) -> str:
    """Return a cookie's value, or "" if it is missing."""
    return connection.cookies.get(cookie, "")
