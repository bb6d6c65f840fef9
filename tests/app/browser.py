"""An in-process HTTP client for the application."""

from __future__ import annotations

import asyncio
from typing import Any

import httpx
from starlette.applications import Starlette


class Browser:
    """An HTTP client that calls an ASGI application directly."""

    def __init__(self, app: Starlette) -> None:
        self._app = app

    def get(self, path: str, **options: Any) -> httpx.Response:
        """Send a GET request."""
        return asyncio.run(self.ask("GET", path, **options))

    def post(self, path: str, **options: Any) -> httpx.Response:
        """Send a POST request."""
        return asyncio.run(self.ask("POST", path, **options))

    async def ask(self, method: str, path: str, **options: Any) -> httpx.Response:
        """Send a request and return the response."""
        transport = httpx.ASGITransport(self._app, raise_app_exceptions=False)
        async with httpx.AsyncClient(transport=transport, base_url="http://lab.example") as client:
            return await client.request(method, path, **options)


def opened(client: Browser, **wish: str) -> dict[str, str]:
    """Create a room and return its ID and keys."""
    answer = client.post("/api/rooms", json=wish)
    assert answer.status_code == 201, answer.text
    seat: dict[str, str] = answer.json()
    return seat


def error_of(answer: httpx.Response) -> dict[str, Any]:
    """Check the shape of an error response and return its body."""
    document: dict[str, Any] = answer.json()
    assert document.keys() == {"code", "says", "where", "legal"}
    assert document["says"].endswith(".")
    return document
