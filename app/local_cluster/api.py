"""The HTTP routes of a server. Reads go through the log like writes, so they are linearizable."""

from __future__ import annotations

import asyncio
from dataclasses import asdict
from typing import Final
from urllib.parse import quote

from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.middleware.trustedhost import TrustedHostMiddleware
from starlette.requests import ClientDisconnect, Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from app.local_cluster.host import Host, NotLeader
from app.local_cluster.layout import HOST, Layout

OPERATIONS: Final = {"GET": "get", "HEAD": "get", "PUT": "put", "PATCH": "append", "DELETE": "delete"}
"""POST is missing, because any web page can send it to this machine."""
MAX_VALUE_BYTES: Final = 4_096
TIMEOUT_S: Final = 3.0


def create_app(host: Host, layout: Layout, name: str) -> Starlette:
    """Create the application of one server."""

    async def get_status(_: Request) -> Response:
        return JSONResponse({"server": name, **asdict(host.status)})

    async def execute(request: Request) -> Response:
        op, key = OPERATIONS[request.method], request.path_params["key"]
        value = await _read_value(request)
        if value is None:
            return _text(400, f"A value is text in UTF-8 of at most {MAX_VALUE_BYTES:,} bytes.")
        try:
            result = await asyncio.wait_for(host.execute(op, key, value), TIMEOUT_S)
        except TimeoutError:
            return _text(504, f"{name} has not applied this within {TIMEOUT_S:g} s. It may still take effect.")
        if isinstance(result, NotLeader):
            return refuse(result.leader, key)
        if op != "get":
            return _text(200, "OK")
        return _text(404, f"{key} has no value.") if result is None else _text(200, str(result))

    def refuse(leader: str | None, key: str) -> Response:
        if leader is None or leader == name or leader not in layout.names:
            return _text(503, f"{name} knows no leader. Try again.", {"Retry-After": "1"})
        location = f"{layout.url(leader)}/kv/{quote(key)}"
        return _text(307, f"The leader is {leader}. curl follows this with -L.", {"Location": location})

    return Starlette(
        routes=[Route("/", get_status), Route("/kv/{key}", execute, methods=list(OPERATIONS))],
        middleware=[Middleware(TrustedHostMiddleware, allowed_hosts=[HOST, "localhost"])],
    )


async def _read_value(request: Request) -> str | None:
    """Return the body as text, or None if it is too long, incomplete or no text."""
    body = b""
    try:
        async for chunk in request.stream():
            if len(body := body + chunk) > MAX_VALUE_BYTES:
                return None
        return body.decode()
    except (UnicodeDecodeError, ClientDisconnect):
        return None


def _text(status: int, says: str, headers: dict[str, str] | None = None) -> Response:
    return PlainTextResponse(f"{says}\n", status, headers)
