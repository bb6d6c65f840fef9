"""The room WebSocket: admitting viewers and exchanging frames with them."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from functools import partial
from typing import Final

from fastapi import APIRouter, WebSocket
from starlette.responses import JSONResponse
from starlette.websockets import WebSocketDisconnect

from app.common.errors import RequestError
from app.common.http.rate_limits import ConnectionCounter, address_of, too_many
from app.common.http.websocket_frames import DIRECT
from app.common.monitoring.logging_json import LOGGER
from app.common.texts import Errors, Legal
from app.common.wire import PROTOCOL
from app.common.wire.browser import AnyBrowserFrame, CancelRequest, Resume, Seek, Sync, read_frame
from app.common.wire.server import Accepted
from app.lab.context import LabContext
from app.lab.live.commands import handle_frame, is_analysis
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

MAX_ANALYSES: Final = 8
"""The number of analyses that one viewer may wait for. A page asks for fewer. With more, its frames wait."""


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
            await _serve(websocket, room, viewer)
        finally:
            room.leave(viewer)
            log.info("viewer left", extra={"room": room.id, "role": role, "viewers": len(room.viewers)})

    return router


async def _serve(websocket: WebSocket, room: Room, viewer: Viewer) -> None:
    """Exchange frames until either side closes the connection."""
    _resume_from_address(websocket, room, viewer)
    reading = _Reader(room, viewer).run(websocket)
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


class _Reader:
    """The handler of one viewer's frames. Each analysis has a task of its own, and all other frames run in order."""

    def __init__(self, room: Room, viewer: Viewer) -> None:
        self._room, self._viewer = room, viewer
        self._analyses: dict[asyncio.Task[None], int] = {}

    async def run(self, websocket: WebSocket) -> None:
        """Handle frames until the connection closes, which raises WebSocketDisconnect and cancels the analyses.

        An invalid frame gets an error reply and leaves the connection open.
        """
        try:
            while not self._room.is_over:
                await self._viewer.has_room()
                text = await received(websocket)
                if self._viewer.is_expelled:
                    continue
                try:
                    await self._take(read_frame(text, self._room.settings.max_frame_bytes))
                except RequestError as error:
                    self._refuse(error)
        finally:
            for task in self._analyses:
                task.cancel()

    async def _take(self, frame: AnyBrowserFrame) -> None:
        if isinstance(frame, Sync):
            branch = self._room.branch
            reply = Accepted(request=frame.request, branch=branch.id, position=branch.last_position)
            self._viewer.reply(reply, last=True)
        elif isinstance(frame, CancelRequest):
            for task, request in self._analyses.items():
                if request == frame.number:
                    task.cancel()
        elif is_analysis(frame):
            if len(self._analyses) >= MAX_ANALYSES:
                await asyncio.wait(self._analyses, return_when=asyncio.FIRST_COMPLETED)
            task = asyncio.create_task(self._answer(frame))
            self._analyses[task] = getattr(frame, "request", -1)
            task.add_done_callback(self._analyses.pop)
            # The task starts now, and so sees the run as it is before the next frame.
            await self._room.give_way()
        else:
            if isinstance(frame, (Seek, Resume)):
                # These compute earlier steps again, and frames that have already arrived are read without yielding.
                await self._room.give_way()
            await self._answer(frame)

    async def _answer(self, frame: AnyBrowserFrame) -> None:
        try:
            reply = await self._room.guard(partial(handle_frame, self._room, self._viewer, frame))
        except RequestError as error:
            self._refuse(error, getattr(frame, "request", None))
        else:
            if reply is not None and not self._viewer.is_expelled:
                self._viewer.reply(reply)

    def _refuse(self, error: RequestError, request: int | None = None) -> None:
        self._room.metrics.errors.labels(error.code).inc()
        self._viewer.reply(error_frame(error.spoken(self._viewer.words), request))
