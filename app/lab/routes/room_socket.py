"""The room WebSocket: admitting viewers and exchanging frames with them."""

from __future__ import annotations

import contextlib
import logging
from functools import partial

from fastapi import APIRouter, WebSocket
from starlette.responses import JSONResponse
from starlette.websockets import WebSocketDisconnect

from app.common.errors import RequestError
from app.common.http.rate_limits import ConnectionCounter, address_of, too_many
from app.common.http.websocket_frames import DIRECT
from app.common.monitoring.logging_json import LOGGER
from app.common.monitoring.metrics import Metrics
from app.common.settings import Settings
from app.common.texts import Errors, Legal
from app.common.wire import PROTOCOL
from app.common.wire.browser import Sync, read_frame
from app.common.wire.server import Accepted
from app.lab.context import LabContext
from app.lab.live.commands import handle_frame
from app.lab.live.room import Room
from app.lab.live.viewer import Viewer
from app.lab.routes.connections import (
    BAD_KEY,
    RESTARTS,
    ROOM_OVER,
    TRY_LATER,
    UNKNOWN_ROOM,
    error_frame,
    handshake_error,
    heartbeats,
    last_word,
    received,
    run_duplex,
)
from app.storage import JournalError
from app.storage.writing import read_only


def socket_router(context: LabContext) -> APIRouter:
    """Create the /ws/rooms/{room_id} route."""
    router = APIRouter()
    rooms, settings, metrics = context.rooms, context.settings, context.metrics
    presence = ConnectionCounter(settings.max_connections)
    log = logging.getLogger(f"{LOGGER}.socket")

    @router.websocket("/ws/rooms/{room_id}")
    async def connect(websocket: WebSocket, room_id: str) -> None:
        denial = handshake_error(websocket, settings)
        address = address_of(websocket)
        if denial is None and not presence.enter(address):
            says = Errors.too_many_connections()
            denial = too_many("connections_limit", says, Legal.most_connections(settings.max_connections))
        if denial is not None:
            metrics.errors.labels(denial.code).inc()
            await websocket.send_denial_response(JSONResponse(denial.document(), denial.status, denial.headers))
            return
        try:
            await websocket.accept(subprotocol=PROTOCOL)
            with heartbeats(websocket):
                await serve_viewer(websocket, room_id)
        finally:
            presence.leave(address)

    async def serve_viewer(websocket: WebSocket, room_id: str) -> None:
        try:
            await rooms.wake(room_id, websocket.query_params.get("key", ""))
            room, role = rooms.admit(room_id, websocket.query_params.get("key", ""))
            guest = room.owner.admit(room.id, websocket.query_params.get("key", "")) if room.owner is not None else None
            member = guest.member if guest is not None else None
            viewer = room.enter(role, context.words(websocket), websocket.query_params.get("life", ""), member)
        except JournalError as error:
            await last_word(websocket, read_only(error).spoken(context.words(websocket)), TRY_LATER, metrics)
            return
        except RequestError as error:
            codes = {"unknown_room": UNKNOWN_ROOM, "bad_key": BAD_KEY, "room_over": ROOM_OVER}
            await last_word(
                websocket, error.spoken(context.words(websocket)), codes.get(error.code, TRY_LATER), metrics
            )
            return
        log.info("viewer came", extra={"room": room.id, "role": role, "viewers": len(room.viewers)})
        try:
            await _serve(websocket, room, viewer, settings, metrics)
        finally:
            room.leave(viewer)
            log.info("viewer left", extra={"room": room.id, "role": role, "viewers": len(room.viewers)})

    return router


async def _serve(websocket: WebSocket, room: Room, viewer: Viewer, settings: Settings, metrics: Metrics) -> None:
    """Exchange frames until either side closes the connection."""
    _resume_from_address(websocket, room, viewer)
    reading = _read(websocket, room, viewer, settings, metrics)
    sending = viewer.run(websocket.send_text, websocket.scope["extensions"].get(DIRECT))
    if not await run_duplex(websocket, reading, sending):
        return
    with contextlib.suppress(WebSocketDisconnect):
        if room.is_over:
            await websocket.close(ROOM_OVER)
        elif viewer.is_expelled:
            await websocket.close(BAD_KEY)
        elif viewer.is_over:
            await websocket.close(RESTARTS, "The server restarts.")


def _resume_from_address(websocket: WebSocket, room: Room, viewer: Viewer) -> None:
    """Resume a reconnecting viewer from the position in its URL: ?branch=main&position=412&life=c0ffee."""
    branch, position = websocket.query_params.get("branch"), websocket.query_params.get("position", "")
    if branch not in room.broadcast.streams or not (position.isascii() and position.isdigit()):
        return
    stream = room.broadcast.stream(branch)
    kept = room.generations.kept(websocket.query_params.get("life", ""))
    if kept is not None and branch not in kept:
        return
    known = min(int(position), kept[branch]) if kept is not None else int(position)
    if known <= stream.last_position:
        viewer.cursor.resume(stream, known)


async def _read(websocket: WebSocket, room: Room, viewer: Viewer, settings: Settings, metrics: Metrics) -> None:
    """Handle incoming frames in order.

    An invalid frame gets an error reply and leaves the connection open. Raises WebSocketDisconnect when it closes.
    """
    while not room.is_over:
        await viewer.has_room()
        text = await received(websocket)
        if viewer.is_expelled:
            continue
        request: int | None = None
        try:
            frame = read_frame(text, settings.max_frame_bytes)
            request = getattr(frame, "request", None)
            if isinstance(frame, Sync):
                branch = room.branch
                viewer.reply(
                    Accepted(request=frame.request, branch=branch.id, position=branch.last_position), last=True
                )
                continue
            answer = await room.guard(partial(handle_frame, room, viewer, frame))
        except RequestError as error:
            metrics.errors.labels(error.code).inc()
            viewer.reply(error_frame(error.spoken(viewer.words), request))
            continue
        if answer is not None:
            viewer.reply(answer)
