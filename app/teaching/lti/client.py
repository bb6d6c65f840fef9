"""The HTTP client for learning platforms. It contacts only registered origins and follows no redirects."""

from __future__ import annotations

import asyncio
import json
import re
import ssl
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from typing import Any, Final
from urllib.parse import urlsplit
from urllib.request import getproxies, proxy_bypass

import httpx

from app.common.texts import Parts, PlatformProblems
from app.teaching.lti.platforms import Platform, origin_of
from raft_core import ENGINE_VERSION

TIMEOUT_S: Final = 15.0
MAX_RESPONSE_BYTES: Final = 8 * 1024 * 1024
USER_AGENT: Final = f"orbital-raft/{ENGINE_VERSION}"
"""Hosted Canvas rejects requests without a User-Agent."""
UNAUTHORIZED: Final = 401
TEMPORARY_STATUSES: Final = (408, 409, 423, 425, 429)
"""The statuses below 500 after which the same request may succeed later."""
_MISSING_SCOPE: Final = re.compile(rb"(invalid|insufficient)_scope|insufficient permissions", re.IGNORECASE)
"""Matches the errors of OAuth (RFC 6749 and 6750) and of Canvas for a permission that the tool does not have."""
_TOOL_DISABLED: Final = re.compile(rb"(invalid|inactive) developer key|not linked to a tool", re.IGNORECASE)
"""Matches Canvas's errors for a key that is switched off, and for a tool that was removed from the course."""
_NOT_A_STUDENT: Final = re.compile(rb"not found in course or is not a student", re.IGNORECASE)
_COURSE_CONCLUDED: Final = re.compile(rb"course has concluded", re.IGNORECASE)
"""Matches Canvas's error for a concluded course. Unless a feature flag is on, it responds as for a missing column."""


class PlatformError(Exception):
    """A failed request to a platform. `status` is 0 if there was no response.

    `refusal` is a code for the reason if repeating the request cannot help, and empty otherwise. The message is logged,
    so it never quotes a URL or a response: Moodle repeats the request in its status text, private links included.
    `lacks_scope` is set if the platform said that the tool does not have the permission.
    """

    def __init__(self, message: str, status: int = 0, refusal: str = "", *, lacks_scope: bool = False) -> None:
        super().__init__(message)
        self.status = status
        self.refusal = refusal
        self.lacks_scope = lacks_scope


@dataclass(slots=True, frozen=True)
class PlatformResponse:
    """A platform's parsed JSON response. Header names are in lower case."""

    document: Any
    headers: Mapping[str, str] = field(default_factory=dict)


async def send_request(
    platform: Platform, method: str, url: str, body: bytes | None = None, headers: Mapping[str, str] | None = None
) -> PlatformResponse:
    """Send a request to a platform and parse its response. Raises PlatformError."""
    return await asyncio.to_thread(_send, platform, method, url, body, headers or {})


def _send(
    platform: Platform, method: str, url: str, body: bytes | None, headers: Mapping[str, str]
) -> PlatformResponse:
    if not platform.owns(url):
        message = PlatformProblems.unknown_site(origin=_describe_origin(url), name=platform.name)
        raise PlatformError(message, refusal="unknown_site")
    host = urlsplit(url).hostname or ""
    try:
        response, content = _exchange(method, url, body, headers)
    except (httpx.TransportError, httpx.InvalidURL, OSError, ValueError) as error:
        cause = Parts.system_error(type(error).__name__).reworded(_describe_error(error))
        raise PlatformError(PlatformProblems.no_response(host=host, reason=cause)) from None
    status = response.status_code
    if not 200 <= status < 300:
        message = PlatformProblems.bad_status(host=host, status=status)
        message = message.reworded(f"{message} {httpx.codes.get_reason_phrase(status)}".rstrip())
        lacks_scope = status < 500 and bool(_MISSING_SCOPE.search(content))
        raise PlatformError(message, status, _refusal_code(status, content), lacks_scope=lacks_scope)
    if len(content) > MAX_RESPONSE_BYTES:
        raise PlatformError(PlatformProblems.too_large(host=host, limit=f"{MAX_RESPONSE_BYTES:,}"), status)
    try:
        document = json.loads(content) if content.strip() else None
    except ValueError:
        raise PlatformError(PlatformProblems.not_json(host), status) from None
    return PlatformResponse(document, dict(response.headers))


def _exchange(method: str, url: str, body: bytes | None, headers: Mapping[str, str]) -> tuple[httpx.Response, bytes]:
    """Send a request, and read its response until that ends or exceeds the maximum size."""
    request = httpx.Request(
        method,
        url,
        content=body,
        headers={"Accept": "application/json", "Accept-Encoding": "identity", "User-Agent": USER_AGENT, **headers},
        extensions={"timeout": httpx.Timeout(TIMEOUT_S).as_dict()},
    )
    # `httpx.Client` would log every URL, so use its transport directly.
    with httpx.HTTPTransport(verify=_ssl_context(), proxy=_find_proxy(url)) as transport:
        response = transport.handle_request(request)
        content = bytearray()
        for chunk in response.iter_raw():
            content += chunk
            if len(content) > MAX_RESPONSE_BYTES:
                break
    return response, bytes(content)


def _find_proxy(url: str) -> str | None:
    """Return the proxy that `HTTPS_PROXY` and `NO_PROXY` choose for a URL."""
    parts, address = urlsplit(url), getproxies().get("https")
    if parts.scheme != "https" or not address or proxy_bypass(parts.netloc):
        return None
    return address if "://" in address else f"http://{address}"


def _describe_error(error: Exception) -> str:
    """Describe why a request failed. The messages of errors other than the network's may quote the response."""
    if isinstance(error, httpx.ProxyError):
        return f"Tunnel connection failed: {error}"
    is_from_network = isinstance(error, httpx.NetworkError | httpx.TimeoutException | OSError)
    return (str(error) if is_from_network else "") or type(error).__name__


def _refusal_code(status: int, content: bytes) -> str:
    """Return the code of a permanent refusal, or "" if the request is worth repeating."""
    # Canvas may report its rate limit as 403.
    if status >= 500 or status in TEMPORARY_STATUSES or b"rate limit exceeded" in content.lower():
        return ""
    if status == UNAUTHORIZED and _TOOL_DISABLED.search(content):
        return "tool_disabled"
    if _COURSE_CONCLUDED.search(content):
        return "course_concluded"
    if _NOT_A_STUDENT.search(content):
        return "not_a_student"
    return {401: "forbidden", 403: "forbidden", 404: "no_column", 410: "no_column"}.get(status, "rejected")


def _describe_origin(url: str) -> str:
    try:
        return origin_of(url)
    except ValueError:
        return PlatformProblems.bad_url()


@cache
def _ssl_context() -> ssl.SSLContext:
    return ssl.create_default_context()
