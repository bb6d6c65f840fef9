"""The WebSocket that tells a student's open page when their assignment closes, reopens, is late or gets new dates."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Final

from fastapi import APIRouter, WebSocket
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.http.rate_limits import ConnectionCounter, address_of, too_many
from app.common.texts import Errors, Legal
from app.common.wire import PROTOCOL
from app.common.wire.problems import Dates
from app.lab.routes.connections import BAD_KEY, TRY_LATER, handshake_error, heartbeats, last_word, received, run_duplex
from app.teaching.context import Context
from app.teaching.courses.ownership import ownership_of
from app.teaching.courses.texts import CourseErrors
from app.teaching.routes.course_access import CourseAccess
from app.teaching.routes.homework.requests import HomeworkAuth

CHECK_S: Final = 1.0
"""The interval at which a connection compares its dates. Time changes them as well as staff do."""

Reader = Callable[[], object]
"""A function that returns the current frame. It raises RequestError once the assignment is deleted or has moved."""


def dates_socket_router(context: Context) -> APIRouter:
    """Create the routes for a homework, and for any other assignment of a course."""
    router, settings, courses = APIRouter(), context.settings, context.courses
    presence = ConnectionCounter(settings.max_connections)

    def dates(course: str, assignment: str, student: str | None) -> Dates:
        return courses.find(course).find_assignment(assignment).dates_for(student, courses.now())

    def own_puzzle(identity: str, assignment: str, student: str) -> object:
        course = courses.find(identity)
        own = courses.puzzle.own_document(course, course.find_assignment(assignment), student)
        return {**dates(identity, assignment, student), "handed_in": own["handed_in"], "marking": own["marking"]}

    @router.websocket("/ws/homework/{identity}/dates")
    async def watch_homework(websocket: WebSocket, identity: str) -> None:
        def admit() -> Reader:
            homework = context.homework.find(identity)
            if (member := HomeworkAuth(context).known(websocket, homework)) is None:
                raise RequestError("not_a_student", Errors.unknown_browser(), where="cookie", status=401)
            owner = ownership_of(homework.state)
            student = owner.student(member.id)
            ids = owner.course.id, owner.assignment.id, student.id if student is not None else None
            # Work is collected a little after its deadline, which the page must show too.
            return lambda: {**dates(*ids), "handed_in": member.handed_in}

        await serve(websocket, admit)

    @router.websocket("/ws/courses/{identity}/me/assignments/{assignment}/dates")
    async def watch_assignment(websocket: WebSocket, identity: str, assignment: str) -> None:
        def admit() -> Reader:
            course = courses.find(identity)
            if (student := CourseAccess(context).student(websocket, course)) is None:
                raise RequestError("not_identified", CourseErrors.not_identified(), where="cookie", status=401)
            if course.find_assignment(assignment, visible_at=courses.now()).kind == "puzzle":
                return lambda: own_puzzle(identity, assignment, student.id)
            return lambda: dates(identity, assignment, student.id)

        await serve(websocket, admit)

    async def serve(websocket: WebSocket, admit: Callable[[], Reader]) -> None:
        denial, address = handshake_error(websocket, settings), address_of(websocket)
        if denial is None and not presence.enter(address):
            legal = Legal.most_connections(settings.max_connections)
            denial = too_many("connections_limit", Errors.too_many_connections(), legal)
        if denial is not None:
            await websocket.send_denial_response(JSONResponse(denial.document(), denial.status, denial.headers))
            return
        read = None
        try:
            await websocket.accept(subprotocol=PROTOCOL)
            read = admit()
            with heartbeats(websocket):
                await run_duplex(websocket, _ignore_frames(websocket), _send_changes(websocket, read))
        except RequestError as error:
            # An assignment that has moved to another course or server is found by the next connection.
            code = BAD_KEY if read is None else TRY_LATER
            await last_word(websocket, error.spoken(context.words(websocket)), code, context.metrics)
        finally:
            presence.leave(address)

    return router


async def _ignore_frames(websocket: WebSocket) -> None:
    """Read until the client disconnects, and then raise WebSocketDisconnect."""
    while True:
        await received(websocket)


async def _send_changes(websocket: WebSocket, read: Reader) -> None:
    sent = None
    while True:
        if (frame := read()) != sent:
            await websocket.send_json(sent := frame)
        await asyncio.sleep(CHECK_S)
