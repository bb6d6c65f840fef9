"""Support for reverse proxies: the client's address, the scheme and the root path."""

from __future__ import annotations

from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.middleware.proxy_headers import ProxyHeadersMiddleware

from app.settings import Settings


def path_of(scope: Scope) -> str:
    """Return the request's path without the root path."""
    path: str = scope["path"]
    return path.removeprefix(scope.get("root_path", ""))


class ProxyMiddleware:
    """ASGI middleware that corrects the scope for a reverse proxy.

    The client's address and the scheme come from forwarding headers, but only if the proxy is trusted. Requests work
    whether or not the proxy strips the root path.
    """

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self._base = settings.root_path
        trusted = list(settings.trusted_proxies)
        self.app = ProxyHeadersMiddleware(app, trusted) if trusted else app  # type: ignore[arg-type]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        base = self._base
        if base and scope["type"] in ("http", "websocket"):
            path: str = scope["path"]
            scope["root_path"] = base
            if path != base and not path.startswith(f"{base}/"):
                scope["path"] = base + path
        await self.app(scope, receive, send)  # type: ignore[arg-type]
