"""Security headers, access tokens, origin checks and signing."""

from __future__ import annotations

import hashlib
import hmac
import os
import re
import secrets
from collections.abc import Callable, Mapping
from functools import lru_cache
from pathlib import Path
from typing import Final
from urllib.parse import urlsplit

from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

CONTENT_SECURITY_POLICY: Final = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
    "font-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
)

POLICY_HEADER: Final = "Content-Security-Policy"

HEADERS: Final = {
    POLICY_HEADER: CONTENT_SECURITY_POLICY,
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Permissions-Policy": "camera=(), geolocation=(), microphone=(), payment=(), usb=()",
}

KEY_FILE: Final = "signing.key"
KEY_BYTES: Final = 32


NO_FRAMES: Final = "frame-ancestors 'none'"
_FRAMED: Final = re.compile(r"frame-ancestors (?!'none')")
"""A policy that lets some origins frame a page. X-Frame-Options cannot list origins, so such a page omits it."""


class SecurityHeaders:
    """Middleware that adds the security headers to every response. Only the origins in `framers` may embed pages."""

    def __init__(self, app: ASGIApp, framers: Callable[[], tuple[str, ...]] = tuple) -> None:
        self.app = app
        self._framers = framers

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        async def guarded(message: Message) -> None:
            if message["type"] in ("http.response.start", "websocket.http.response.start"):
                headers = MutableHeaders(scope=message)
                for name, value in _headers(self._framers()).items():
                    # Keep an existing policy: pages with inline scripts set their own.
                    if name != POLICY_HEADER or name not in headers:
                        headers[name] = value
                if _FRAMED.search(headers[POLICY_HEADER]):
                    del headers["X-Frame-Options"]
            await send(message)

        await self.app(scope, receive, guarded)


@lru_cache(maxsize=4)
def _headers(framers: tuple[str, ...]) -> Mapping[str, str]:
    """Return the security headers for a server whose pages the given origins may frame."""
    return {**HEADERS, POLICY_HEADER: policy_for(framers)} if framers else HEADERS


def policy_for(framers: tuple[str, ...]) -> str:
    """Return the Content Security Policy that allows the given origins to embed a page."""
    return CONTENT_SECURITY_POLICY.replace(NO_FRAMES, f"frame-ancestors {' '.join(framers)}")


def new_token() -> str:
    """Generate an unguessable token with 192 random bits."""
    return secrets.token_urlsafe(24)


def same_token(one: str, other: str) -> bool:
    """Compare two tokens in constant time."""
    return hmac.compare_digest(one.encode(), other.encode())


def is_own_origin(origin: str | None, host: str | None, others: tuple[str, ...] = ()) -> bool:
    """Return whether `origin` is this server's own or one of the allowed `others`.

    A missing origin is accepted: browsers always send one where it matters, and other clients do not.
    """
    if origin is None:
        return True
    if origin in others:
        return True
    parts = urlsplit(origin)
    return parts.scheme in ("http", "https") and host is not None and parts.netloc.lower() == host.lower()


class Signer:
    """An HMAC-SHA256 signer for downloads, with its key stored in the data folder."""

    signs_traces = True

    def __init__(self, data_dir: Path) -> None:
        """Load or create the key. Raises OSError if the folder is unusable and ValueError if the key is invalid."""
        try:
            self._key = _read_or_make_key(data_dir / KEY_FILE)
        except OSError as error:
            raise OSError(f"cannot use the data folder {data_dir}: {error.strerror or error}") from None

    @property
    def key(self) -> bytes:
        """The signing key, for verifying signatures in another process."""
        return self._key

    def sign(self, content: bytes) -> str:
        """Return the hexadecimal signature of `content`."""
        return hmac.new(self._key, content, hashlib.sha256).hexdigest()

    def holds(self, content: bytes, signature: str) -> bool:
        """Return whether `signature` is valid for `content`."""
        return hmac.compare_digest(self.sign(content).encode(), signature.encode())


def _read_or_make_key(path: Path) -> bytes:
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    try:
        handle = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
    except FileExistsError:
        key = path.read_bytes()
        if len(key) != KEY_BYTES:
            raise ValueError(
                f"{path} does not hold a signing key of {KEY_BYTES} bytes; remove it to get a new one"
            ) from None
        return key
    key = secrets.token_bytes(KEY_BYTES)
    try:
        with os.fdopen(handle, "wb") as file:
            file.write(key)
    except OSError:
        # A full disk can leave a partial key, which would break the next start.
        path.unlink(missing_ok=True)
        raise
    return key
