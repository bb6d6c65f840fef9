"""The HTTP API for a puzzle in a lecture. Students open their variations with `explore`."""

from __future__ import annotations

from fastapi import APIRouter, Request
from pydantic import Field
from starlette.responses import JSONResponse

from app.common.wire.lectures import Demonstration
from app.teaching.context import Context
from app.teaching.lectures import actions, demonstrations, puzzles
from app.teaching.lectures.actions import PRESENTING
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.routes.lectures.requests import LectureAuth, room_from_script
from app.teaching.routes.requests import Body, EmptyRequest
from raft_core.script.words import MAX_BYTES


class PosePuzzleRequest(Body):
    """A request to pose the puzzle in a `script`, or else the `ready` puzzle with this name."""

    script: str = Field("", max_length=MAX_BYTES)
    ready: str = Field("", max_length=100)


def puzzles_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes with which presenters pose a puzzle and show a student's run."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = LectureAuth(context, lectures)

    @router.post("/puzzle")
    async def pose(request: Request, identity: str) -> JSONResponse:
        """Move the class to a puzzle. The presenter's room has a variation too, without the solution."""
        auth.session(request, identity, *PRESENTING)
        body = await auth.body(request, PosePuzzleRequest)
        handout = await context.workers.submit(puzzles.make_handout, body.script, body.ready, context.words(request))
        session, member = auth.member(request, identity, *PRESENTING)
        room = await room_from_script(context, request, handout, member.pseudonym)
        await actions.move(session, room, handout)
        auth.check_still_member(request, identity)
        return JSONResponse({"seat": session.seat(member, room.id).model_dump()}, 201)

    @router.post("/members/{other}/show")
    async def show(request: Request, identity: str, other: str) -> JSONResponse:
        """Play a student's run of the current puzzle to the class, without their name and notes."""
        await auth.body(request, EmptyRequest)
        session, member = auth.member(request, identity, *PRESENTING)
        script, notebook = await puzzles.export_run(session, actions.member_of(session, other))
        room = await room_from_script(context, request, script)
        title = str(context.words(request)(puzzles.LecturePuzzleTexts.shown()))
        task = notebook.puzzle.task if notebook.puzzle is not None else ""
        shown = Demonstration(room=room.id, title=title, caption=task, start=notebook.puzzle_start)
        await demonstrations.start(session, room, shown, None)
        auth.check_still_member(request, identity)
        return JSONResponse({"seat": session.seat(member, room.id).model_dump()}, 201)

    return router
