"""Requests to learning platforms: only to addresses of the platform that is asked, and never on to others."""

from __future__ import annotations

import asyncio
import json
import ssl
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from http.client import HTTPConnection, HTTPException, HTTPSConnection, responses
from typing import Any, Final
from urllib.parse import urlsplit

from app.lti.platforms import Platform, origin_of
from app.texts import Parts, PlatformProblems
from raft_core import ENGINE_VERSION

PATIENCE_S: Final = 15.0
MAX_RESPONSE_BYTES: Final = 8 * 1024 * 1024
USER_AGENT: Final = f"orbital-raft/{ENGINE_VERSION}"
"""Hosted Canvas rejects requests without a User-Agent."""
TEMPORARY: Final = (408, 409, 423, 425, 429)
"""The statuses below 500 after which the same request may succeed later."""


class PlatformError(Exception):
    """A platform did not do what it was asked for; the sentence says why. `status` 0: it did not answer at all.

    `refusal` is a code for the reason if repeating the request cannot help, and empty otherwise. The message is logged,
    so it never quotes a URL or a response: Moodle repeats the request in its status text, private links included.
    """

    def __init__(self, says: str, status: int = 0, refusal: str = "") -> None:
        super().__init__(says)
        self.status = status
        self.refusal = refusal


@dataclass(slots=True, frozen=True)
class Answer:
    """What a platform answered. Names of headers are in small letters."""

    document: Any
    headers: Mapping[str, str] = field(default_factory=dict)


async def ask(
    platform: Platform, method: str, url: str, body: bytes | None = None, headers: Mapping[str, str] | None = None
) -> Answer:
    """The JSON that a platform answers. Raises PlatformError."""
    return await asyncio.to_thread(_ask, platform, method, url, body, headers or {})


def _ask(platform: Platform, method: str, url: str, body: bytes | None, headers: Mapping[str, str]) -> Answer:
    if not platform.has(url):
        says = PlatformProblems.unknown_site(origin=_origin(url), name=platform.name)
        raise PlatformError(says, refusal="unknown_site")
    parts = urlsplit(url)
    host = parts.hostname or ""
    connection = (
        HTTPSConnection(host, parts.port, timeout=PATIENCE_S, context=_trust())
        if parts.scheme == "https"
        else HTTPConnection(host, parts.port, timeout=PATIENCE_S)
    )
    try:
        path = (parts.path or "/") + (f"?{parts.query}" if parts.query else "")
        connection.request(method, path, body, {"Accept": "application/json", "User-Agent": USER_AGENT, **headers})
        with connection.getresponse() as answer:
            content = answer.read(MAX_RESPONSE_BYTES + 1)
    except (OSError, HTTPException, ValueError) as error:
        reason = str(error) if isinstance(error, OSError) else ""
        cause = Parts.system_error(type(error).__name__).reworded(reason or type(error).__name__)
        raise PlatformError(PlatformProblems.no_response(host=host, reason=cause)) from None
    finally:
        connection.close()
    if not 200 <= answer.status < 300:
        # No redirect is followed: it could lead anywhere.
        says = PlatformProblems.bad_status(host=host, status=answer.status)
        says = says.reworded(f"{says} {responses.get(answer.status, '')}".rstrip())
        raise PlatformError(says, answer.status, _refusal(answer.status, content))
    if len(content) > MAX_RESPONSE_BYTES:
        raise PlatformError(PlatformProblems.too_large(host=host, limit=f"{MAX_RESPONSE_BYTES:,}"), answer.status)
    try:
        document = json.loads(content) if content.strip() else None
    except ValueError:
        raise PlatformError(PlatformProblems.not_json(host), answer.status) from None
    return Answer(document, {name.lower(): value for name, value in answer.getheaders()})


def _refusal(status: int, content: bytes) -> str:
    """Return the code of a permanent refusal, or "" if the request is worth repeating."""
    # Canvas may report its rate limit as 403.
    if status >= 500 or status in TEMPORARY or b"rate limit exceeded" in content.lower():
        return ""
    return {401: "forbidden", 403: "forbidden", 404: "no_column", 410: "no_column"}.get(status, "rejected")


def _origin(url: str) -> str:
    try:
        return origin_of(url)
    except ValueError:
        return PlatformProblems.bad_url()


@cache
def _trust() -> ssl.SSLContext:
    """The certificates that this machine trusts."""
    return ssl.create_default_context()
