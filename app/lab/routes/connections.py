"""WebSocket helpers shared by rooms and lectures: handshake checks, heartbeats, receiving, sending and closing."""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Coroutine, Iterator
from typing import Any, Final

from fastapi import WebSocket
from starlette.websockets import WebSocketDisconnect, WebSocketState

from app.common.errors import RequestError
from app.common.http.own_pages import foreign
from app.common.monitoring.metrics import Metrics
from app.common.settings import Settings
from app.common.texts import Errors
from app.common.wire import PROTOCOL
from app.common.wire.server import Error, Heartbeat
from app.lab.live.viewer import Stalled

BAD_KEY: Final = 4401
UNKNOWN_ROOM: Final = 4404
ROOM_OVER: Final = 4410
TRY_LATER: Final = 1013
RESTARTS: Final = 1012
"""WebSocket close codes. Browsers do not reconnect after the first three, and show a restart notice after the last."""
HEARTBEAT: Final = Heartbeat().encode()
HEARTBEAT_S: Final = 4.0


@contextlib.contextmanager
def heartbeats(websocket: WebSocket) -> Iterator[None]:
    """Send heartbeats during the block if the URL has `heartbeat=1`, because a page cannot see a WebSocket's pings."""

    async def beat() -> None:
        with contextlib.suppress(WebSocketDisconnect, RuntimeError):
            while websocket.query_params.get("heartbeat") == "1":
                await asyncio.sleep(HEARTBEAT_S)
                await websocket.send_text(HEARTBEAT)

    beating = asyncio.create_task(beat())
    try:
        yield
    finally:
        beating.cancel()


def handshake_error(websocket: WebSocket, settings: Settings) -> RequestError | None:
    """Return the reason to reject the handshake, or None to accept it."""
    error = foreign(websocket, settings, Errors.origin_cannot_connect)
    if error is None and PROTOCOL not in websocket.scope["subprotocols"]:
        says = Errors.protocol_not_supported()
        return RequestError("bad_protocol", says, where="Sec-WebSocket-Protocol", legal=PROTOCOL)
    return error


def error_frame(error: RequestError, request: int | None = None) -> Error:
    """Convert a RequestError to an error frame."""
    number = error.request if error.request is not None else request
    return Error(request=number, code=error.code, says=error.says, where=error.where, legal=error.legal)


async def last_word(websocket: WebSocket, error: RequestError, code: int, metrics: Metrics) -> None:
    """Send an error frame and close the connection."""
    metrics.errors.labels(error.code).inc()
    with contextlib.suppress(WebSocketDisconnect, RuntimeError):
        await websocket.send_text(error_frame(error).encode())
        await websocket.close(code)


async def received(websocket: WebSocket) -> str | bytes:
    """Return the next raw frame. Raises WebSocketDisconnect when the connection closes."""
    message = await websocket.receive()
    if message["type"] == "websocket.disconnect":
        raise WebSocketDisconnect(message.get("code", 1000))
    text: str | None = message.get("text")
    return text if text is not None else message.get("bytes") or b""


async def run_duplex(
    websocket: WebSocket, reading: Coroutine[Any, Any, None], sending: Coroutine[Any, Any, None]
) -> bool:
    """Run both coroutines until one finishes.

    Return True if the server ended the exchange, or False if the client disconnected or stalled.
    """
    tasks = asyncio.create_task(reading), asyncio.create_task(sending)
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    except WebSocketDisconnect, Stalled:
        return False
    except RuntimeError:
        # Starlette raises this, or a subclass, if another task has already found the connection closed.
        if WebSocketState.DISCONNECTED not in (websocket.application_state, websocket.client_state):
            raise
        return False
    finally:
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
    return True
