"""The HTTP routes of a server. Reads go through the log like writes, so they are linearizable."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from dataclasses import asdict
from typing import Final
from urllib.parse import quote

from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.middleware import Middleware
from starlette.middleware.trustedhost import TrustedHostMiddleware
from starlette.requests import ClientDisconnect, Request
from starlette.responses import JSONResponse, PlainTextResponse, Response
from starlette.routing import Route

from app.local_cluster.host import Host, NotLeader
from app.local_cluster.layout import HOST, Layout
from app.local_cluster.store import StoreFull

OPERATIONS: Final = {"GET": "get", "HEAD": "get", "PUT": "put", "PATCH": "append", "DELETE": "delete"}
"""POST is missing, because any web page can send it to this machine."""
KEY_PATHS: Final = ("/kv/{key}", "/kv/{key:path}")
"""Only the first matches a line break, and only the second a slash."""
MAX_VALUE_BYTES: Final = 4_096
TIMEOUT_S: Final = 3.0
USAGE: Final = "On /kv/KEY, GET reads, PUT writes, PATCH appends and DELETE deletes. GET / shows the server's state."


def create_app(host: Host, layout: Layout, name: str) -> Starlette:
    """Create the application of one server."""

    async def get_status(_: Request) -> Response:
        return JSONResponse({"server": name, **asdict(host.status)})

    async def execute(request: Request) -> Response:
        op, key = OPERATIONS[request.method], request.path_params["key"].rstrip("/")
        if not key:
            raise HTTPException(404)
        value = await _read_value(request)
        if value is None:
            return _text(400, f"A value is text in UTF-8 of at most {MAX_VALUE_BYTES:,} bytes.")
        try:
            result = await asyncio.wait_for(host.execute(op, key, value), TIMEOUT_S)
        except TimeoutError:
            return _text(504, f"{name} has not applied this within {TIMEOUT_S:g} s. It may still take effect.")
        if isinstance(result, NotLeader):
            return refuse(result.leader, key)
        if isinstance(result, StoreFull):
            says = f"The store is full: keys and values may have {result.limit:,} bytes in all. Nothing was written."
            return _text(507, f"{says} Delete some keys to make room.")
        if op != "get":
            return _text(200, "OK")
        return _text(404, f"{key} has no value.") if result is None else _text(200, str(result))

    def refuse(leader: str | None, key: str) -> Response:
        if leader is None or leader == name or leader not in layout.names:
            return _text(503, f"{name} knows no leader. Try again.", {"Retry-After": "1"})
        location = f"{layout.url(leader)}/kv/{quote(key, safe='')}"
        return _text(307, f"The leader is {leader}. curl follows this with -L.", {"Location": location})

    return Starlette(
        routes=[Route("/", get_status), *(Route(path, execute, methods=list(OPERATIONS)) for path in KEY_PATHS)],
        middleware=[Middleware(TrustedHostMiddleware, allowed_hosts=[HOST, "localhost"])],
        exception_handlers={HTTPException: _explain_routes},
    )


def _explain_routes(request: Request, error: Exception) -> Response:
    status, headers = (error.status_code, error.headers) if isinstance(error, HTTPException) else (404, None)
    return _text(status, f"There is no {request.method} {request.url.path}. {USAGE}", headers)


async def _read_value(request: Request) -> str | None:
    """Return the body as text, or None if it is too long, incomplete or no text."""
    body = b""
    try:
        async for chunk in request.stream():
            if len(body := body + chunk) > MAX_VALUE_BYTES:
                return None
        return body.decode()
    except UnicodeDecodeError, ClientDisconnect:
        return None


def _text(status: int, says: str, headers: Mapping[str, str] | None = None) -> Response:
    return PlainTextResponse(f"{says}\n", status, headers)
