"""The lecture WebSocket, which streams dashboard updates to presenters and lecture state to students."""

from __future__ import annotations

import contextlib
from typing import Final

from fastapi import APIRouter, WebSocket
from pydantic import TypeAdapter, ValidationError
from starlette.responses import JSONResponse
from starlette.websockets import WebSocketDisconnect

from app.common.errors import RequestError
from app.common.texts import Errors, Legal
from app.common.wire import PROTOCOL
from app.common.wire.lectures import Show, View
from app.common.wire.validation import invalid_field
from app.lab.routes.connections import (
    BAD_KEY,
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
from app.teaching.context import Context
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import Member
from app.teaching.lectures.subscribers import Watcher
from app.teaching.routes.course_access import CourseAccess

SHOW: Final[TypeAdapter[Show]] = TypeAdapter(Show)
MAX_CONNECTIONS: Final = 6
"""The maximum number of connections per member, allowing for several tabs and a projector."""


def lecture_socket_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the /ws/classes/{identity} route."""
    router = APIRouter()
    settings, metrics = context.settings, context.metrics

    @router.websocket("/ws/classes/{identity}")
    async def connect(websocket: WebSocket, identity: str) -> None:
        denial = handshake_error(websocket, settings)
        if denial is not None:
            metrics.errors.labels(denial.code).inc()
            await websocket.send_denial_response(JSONResponse(denial.document(), denial.status))
            return
        await websocket.accept(subprotocol=PROTOCOL)
        with heartbeats(websocket):
            await serve_member(websocket, identity)

    async def serve_member(websocket: WebSocket, identity: str) -> None:
        try:
            session, _ = _admit(lectures, CourseAccess(context), websocket, identity)
            await session.load_room(session.state.round.room)
            # The client may have been signed out while the room was loaded.
            session, member = _admit(lectures, CourseAccess(context), websocket, identity)
        except RequestError as error:
            codes = {"unknown_class": UNKNOWN_ROOM, "not_a_member": BAD_KEY, "class_over": ROOM_OVER}
            spoken = error.spoken(context.words(websocket))
            await last_word(websocket, spoken, codes.get(error.code, TRY_LATER), metrics)
            return
        watcher = session.subscribers.enter(member, context.words(websocket))
        try:
            await _serve(websocket, session, watcher, context)
        finally:
            session.subscribers.leave(watcher)

    return router


def _admit(
    lectures: LectureRegistry, access: CourseAccess, websocket: WebSocket, identity: str
) -> tuple[LectureSession, Member]:
    session = lectures.find(identity)
    member = access.lecture_member(websocket, session)
    if member is None:
        raise RequestError("not_a_member", Errors.not_in_class(), where="cookie", status=401)
    if session.state.ended:
        raise RequestError("class_over", Errors.class_over(), where="class", status=410)
    if session.subscribers.count(member.id) >= MAX_CONNECTIONS:
        legal = Legal.most_tabs(MAX_CONNECTIONS)
        raise RequestError("too_many_tabs", Errors.too_many_tabs(), legal=legal, status=503)
    return session, member


async def _serve(websocket: WebSocket, session: LectureSession, watcher: Watcher, context: Context) -> None:
    """Exchange frames until either side closes the connection."""
    reading = _read(websocket, session, watcher, context)
    sending = watcher.run(websocket.send_text, context.settings.stall_seconds)
    if await run_duplex(websocket, reading, sending) and watcher.is_over:
        with contextlib.suppress(WebSocketDisconnect):
            await websocket.close(ROOM_OVER)


async def _read(websocket: WebSocket, session: LectureSession, watcher: Watcher, context: Context) -> None:
    """Handle incoming frames in order.

    An invalid frame gets an error reply and leaves the connection open. Raises WebSocketDisconnect when it closes.
    """
    while True:
        text = await received(websocket)
        try:
            show(session, watcher, text)
        except RequestError as error:
            context.metrics.errors.labels(error.code).inc()
            # Drop error replies for a client that sends invalid frames faster than it reads.
            if not watcher.is_behind:
                watcher.send(error_frame(error.spoken(watcher.words)).encode())


def show(session: LectureSession, watcher: Watcher, text: str | bytes) -> None:
    """Broadcast a member's view to the class. Raises RequestError for an invalid frame or missing permission."""
    member = session.member(watcher.member) if not watcher.is_over else None
    if member is None or not (member.presents or session.state.control == member.id):
        raise RequestError("not_allowed", Errors.only_leaders_show(), where="type", status=403)
    try:
        frame = SHOW.validate_json(text)
    except ValidationError as error:
        found = error.errors(include_url=False)[0]
        where = ".".join(["view", *map(str, found["loc"])])
        says = invalid_field(where, found)
        raise RequestError("bad_field", says, where=where, legal=list(Show.model_fields)) from None
    latest = session.view.turn if session.view is not None else None
    is_outdated = frame.turn is not None and latest is not None and frame.turn < latest
    if frame.room in (None, session.state.round.shown_room) and not is_outdated:
        session.view = View.model_validate(frame.model_dump(exclude={"type", "room"}))
        session.note_presented(frame.step)
        session.subscribers.show()
