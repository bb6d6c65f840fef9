"""Support for reverse proxies: the client's address, the scheme, the root path and single sign-on."""

from __future__ import annotations

from ipaddress import ip_address, ip_network
from typing import Final

from starlette.requests import HTTPConnection
from starlette.types import ASGIApp, Receive, Scope, Send

from app.common.settings import Settings

USER_KEY: Final = "orbital.user"
MAX_USER_LENGTH: Final = 200
APACHE_UNSET: Final = "(null)"
"""The value that Apache's mod_headers sends for a variable that is not set."""


def path_of(scope: Scope) -> str:
    """Return the request's path without the root path."""
    path: str = scope["path"]
    return path.removeprefix(scope.get("root_path", ""))


def signed_on_user(connection: HTTPConnection) -> str | None:
    """Return the user whom a trusted proxy has authenticated, or None."""
    user: str | None = connection.scope.get(USER_KEY)
    return user


class ProxyMiddleware:
    """ASGI middleware that corrects the scope for a reverse proxy.

    The client's address, the scheme and the signed-on user come from headers, but only if the proxy is trusted.
    Requests work whether or not the proxy strips the root path.
    """

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        # Imported here, because the static site loads this module without uvicorn.
        from uvicorn.middleware.proxy_headers import ProxyHeadersMiddleware

        self._base = settings.root_path
        self._user_header = settings.sign_on_header.lower().encode()
        self._proxies = [ip_network(each) for each in settings.trusted_proxies]
        trusted = list(settings.trusted_proxies)
        self.app = ProxyHeadersMiddleware(app, trusted) if trusted else app  # type: ignore[arg-type]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        base = self._base
        if base and scope["type"] in ("http", "websocket"):
            path: str = scope["path"]
            scope["root_path"] = base
            if path != base and not path.startswith(f"{base}/"):
                scope["path"] = base + path
        if self._user_header and scope["type"] in ("http", "websocket"):
            # This must see the proxy's own address, before X-Forwarded-For replaces it.
            scope[USER_KEY] = self._read_user(scope)
        await self.app(scope, receive, send)  # type: ignore[arg-type]

    def _read_user(self, scope: Scope) -> str | None:
        try:
            peer = ip_address((scope.get("client") or ("",))[0])
        except ValueError:
            return None
        # A proxy that appends its header to the client's, instead of replacing it, must not let the client choose.
        values = [value for name, value in scope["headers"] if name == self._user_header]
        if len(values) != 1 or not any(peer in network for network in self._proxies):
            return None
        user: str = values[0].decode(errors="replace").strip()
        return user if 0 < len(user) <= MAX_USER_LENGTH and user.isprintable() and user != APACHE_UNSET else None
