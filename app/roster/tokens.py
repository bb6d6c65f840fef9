"""Who one is in a class: a signed token in a cookie, and keys to rooms that hold for one member alone."""

from __future__ import annotations

import binascii
import json
from base64 import urlsafe_b64decode, urlsafe_b64encode
from dataclasses import asdict, dataclass
from typing import Final

from starlette.requests import HTTPConnection, Request
from starlette.responses import Response

from app.security import Signer, same_token

INSTRUCTOR_COOKIE: Final = "orbital-instructor"
TOKEN: Final = b"orbital token\n"
SEAT: Final = b"orbital seat\n"
"""What is signed begins with what it is for, so that nothing signed for one purpose serves another."""
MAX_TOKEN_LENGTH: Final = 1_000


@dataclass(slots=True, frozen=True)
class Capability:
    """What a token says: in `scope` (a class, a ticket, the instructor) somebody has a role, until a time."""

    scope: str
    member: str
    role: str
    expires: int


def seal(capability: Capability, signer: Signer) -> str:
    """The token of a capability."""
    body = json.dumps(asdict(capability), separators=(",", ":")).encode()
    return f"{urlsafe_b64encode(body).decode()}.{signer.sign(TOKEN + body)}"


def unseal(token: str, scope: str, signer: Signer, now: float) -> Capability | None:
    """What a token says; None for one that is forged, expired or for something else."""
    packed, _, signature = token.partition(".")
    if len(token) > MAX_TOKEN_LENGTH or not token.isascii():
        return None
    try:
        body = urlsafe_b64decode(packed)
    except (ValueError, binascii.Error):
        return None
    if not signer.holds(TOKEN + body, signature):
        return None
    capability = Capability(**json.loads(body))
    return capability if capability.scope == scope and capability.expires > now else None


def seat_key(state: str, room: str, member: str, signer: Signer) -> str:
    """A member's key to a room of a class."""
    return f"{member}.{signer.sign(SEAT + json.dumps([state, room, member]).encode())[:48]}"


def member_of(key: str, state: str, room: str, signer: Signer) -> str | None:
    """The member to whom a key to a room of a class belongs; None for an invalid key."""
    member = key.rpartition(".")[0]
    return member if member and same_token(key, seat_key(state, room, member, signer)) else None


def cookie_of(state: str) -> str:
    """The name of a class's cookie. Each class has its own: one may be in several."""
    return f"orbital-class-{state}"


def class_scope(state: str) -> str:
    """The scope of a member's token."""
    return f"class {state}"


def set_cookie(
    request: Request, response: Response, cookie: str, token: str, seconds: int, *, in_frames: bool = False
) -> None:
    """Put a token where scripts cannot read it and other sites cannot make use of it.

    `in_frames`: the page of a course shows ours in a frame. The cookie then holds in the frames of that site alone.
    """
    path = _path_of(request)
    if in_frames:
        response.set_cookie(cookie, token, max_age=seconds, path=path, secure=True, httponly=True, samesite="none")
        _partition(response)
        return
    secure = request.url.scheme == "https"
    response.set_cookie(cookie, token, max_age=seconds, path=path, secure=secure, httponly=True, samesite="lax")


def delete_cookie(request: Request, response: Response, cookie: str, *, in_frames: bool = False) -> None:
    """Let the browser forget a token, also one that it was given in a frame."""
    secure = request.url.scheme == "https"
    # Those that were given before they had a path are at the root of the host.
    for path in {_path_of(request), "/"}:
        response.delete_cookie(cookie, path=path, secure=secure, httponly=True, samesite="lax")
    if in_frames:
        response.delete_cookie(cookie, path=_path_of(request), secure=True, httponly=True, samesite="none")
        _partition(response)


def _partition(response: Response) -> None:
    """Let the last cookie hold only under the site whose page is at the top (CHIPS)."""
    name, value = response.raw_headers[-1]
    response.raw_headers[-1] = name, value + b"; Partitioned"


def _path_of(request: Request) -> str:
    """Where the lab lies: other applications of the host get no cookie of ours."""
    return request.scope.get("root_path") or "/"


def read_cookie(connection: HTTPConnection, cookie: str) -> str:
    """The token that a browser sent, or none."""
    return connection.cookies.get(cookie, "")
