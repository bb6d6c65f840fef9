"""The end of a WebSocket's two loops."""

import asyncio
from contextlib import suppress

import pytest
from starlette.websockets import WebSocket, WebSocketDisconnect

from app.lab.routes.connections import run_duplex
from tests.app.round_player import story


async def accepted_socket():
    """Return a connection whose client goes away after the handshake."""

    async def receive():
        return {"type": "websocket.connect"}

    async def send(message):
        if message["type"] == "websocket.send":
            raise OSError

    websocket = WebSocket({"type": "websocket"}, receive, send)
    await websocket.accept()
    return websocket


@story
async def test_sending_after_a_heartbeat_has_found_the_client_gone_ends_the_connection_quietly():
    websocket = await accepted_socket()
    with suppress(WebSocketDisconnect):
        await websocket.send_text("heartbeat")
    assert not await run_duplex(websocket, asyncio.Event().wait(), websocket.send_text("frame"))


@story
async def test_an_error_on_an_open_connection_is_not_hidden():
    async def fail():
        raise RuntimeError("a bug")

    with pytest.raises(RuntimeError, match="a bug"):
        await run_duplex(await accepted_socket(), asyncio.Event().wait(), fail())
