"""The HTTP API for practice problems in a lecture."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter, Request
from pydantic import Field
from starlette.responses import JSONResponse

from app.common.wire.lectures import Demonstration
from app.learning.practice.documents import translate
from app.teaching.context import Context
from app.teaching.lectures import demonstrations, problems
from app.teaching.lectures.actions import PRESENTING
from app.teaching.lectures.asked import grades_problems
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.routes.lectures.requests import LectureAuth, room_from_script
from app.teaching.routes.requests import NO_STORE, Body, EmptyRequest


class ProblemRequest(Body):
    """A request to pose a new problem. Unless it is `graded`, it has no points."""

    type: str = Field(max_length=200)
    level: int
    graded: bool = True


class ProblemAnswerRequest(Body):
    """A student's values for the problem's fields."""

    response: Any


class DemonstrationRequest(Body):
    """A request to play a demonstration for a group of answers. Each group's are numbered from 0."""

    group: str = Field(max_length=200)
    number: int = Field(0, ge=0)


def problems_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for posing and answering problems. Only members can use them, so no rate limit applies."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = LectureAuth(context, lectures)

    @router.get("/problems")
    async def list_types(request: Request, identity: str) -> JSONResponse:
        """List the problem types that can be posed in a lecture, and say whether the lecture's weights count them."""
        session = auth.session(request, identity, *PRESENTING)
        context.practice.warm_up()
        document = problems.types_document() | {"can_grade": grades_problems(session.state)}
        return JSONResponse(translate(document, context.words(request)), headers=NO_STORE)

    @router.post("/problems")
    async def pose(request: Request, identity: str) -> JSONResponse:
        """Show a new problem to the class. Close and reveal it like any other question."""
        body = await auth.body(request, ProblemRequest)
        session = auth.session(request, identity, *PRESENTING)
        question = await problems.pose(
            session, context.practice, context.signer, body.type, body.level, graded=body.graded
        )
        return JSONResponse({"question": question}, 201)

    @router.get("/problems/{question}")
    async def get_problem(request: Request, identity: str, question: str) -> JSONResponse:
        """Return the current problem, with a student's own answer and verdict, or with a presenter's groups."""
        session, member = auth.member(request, identity)
        document = await problems.problem_document(session, context.practice, member, question)
        return JSONResponse(translate(document, context.words(request)), headers=NO_STORE)

    @router.post("/problems/{question}/answer")
    async def answer(request: Request, identity: str, question: str) -> JSONResponse:
        """Answer the current problem. The verdict is withheld until the reveal."""
        body = await auth.body(request, ProblemAnswerRequest)
        session, member = auth.member(request, identity, "learner")
        await problems.answer(session, context.practice, member, question, body.response)
        return JSONResponse({})

    @router.post("/problems/{question}/dismiss")
    async def dismiss(request: Request, identity: str, question: str) -> JSONResponse:
        """Take the problem off all screens, and return the class to its scenario."""
        await auth.body(request, EmptyRequest)
        await problems.dismiss(auth.session(request, identity, *PRESENTING), question)
        return JSONResponse({})

    return router


def demonstrations_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for playing the consequence of an answer."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = LectureAuth(context, lectures)

    @router.post("/problems/{question}/demonstration")
    async def start(request: Request, identity: str, question: str) -> JSONResponse:
        """Bring the class to a new room with the demonstration for a group of answers."""
        body = await auth.body(request, DemonstrationRequest)
        session, member = auth.member(request, identity, *PRESENTING)
        words = context.words(request)
        found = await problems.find_demonstration(session, context.practice, question, body.group, body.number)
        room = await room_from_script(context, request, str(found["script"]))
        title, caption = str(words(found["title"])), str(words(found["caption"]))
        shown = Demonstration(room=room.id, title=title, caption=caption, start=found["start"])
        await demonstrations.start(session, room, shown, found["tab"])
        auth.check_still_member(request, identity)
        return JSONResponse({"seat": session.seat(member, room.id).model_dump()}, 201)

    @router.delete("/demonstration")
    async def stop(request: Request, identity: str) -> JSONResponse:
        """End the demonstration. The class sees the problem again, in front of its scenario."""
        auth.check_origin(request)
        await demonstrations.stop(auth.session(request, identity, *PRESENTING))
        return JSONResponse({})

    return router
