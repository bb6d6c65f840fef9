"""The routes below a lecture or homework that change its weights, its roster and its requests."""

from __future__ import annotations

from collections.abc import Callable

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse

from app.common.wire.course.roster import TableChoices
from app.teaching.context import Context
from app.teaching.courses import deletion, linking
from app.teaching.courses.ownership import ownership_of
from app.teaching.lectures.actions import PRESENTING
from app.teaching.roster.upload import read_replacement
from app.teaching.routes.homework.requests import HomeworkAuth
from app.teaching.routes.lectures.requests import LectureAuth
from app.teaching.routes.requests import MAX_TABLE_BYTES, NO_STORE, Auth, Body
from app.teaching.routes.single_assignment import Weights, implicit_owner
from app.teaching.sessions.registry import RunningSession
from app.teaching.sessions.roster_documents import roster_document


class RosterRequest(Body):
    """A request to set the roster. Empty text removes it."""

    text: str
    choices: TableChoices | None = None


def lectures_router(context: Context) -> APIRouter:
    """Create the routes below a lecture."""
    auth = LectureAuth(context, context.lectures)
    return _router(
        context,
        "/api/classes",
        lambda request, identity: auth.session(request, identity, *PRESENTING, may_be_over=True),
    )


def homework_router(context: Context) -> APIRouter:
    """Create the routes below a homework."""
    return _router(context, "/api/homework", HomeworkAuth(context).managed)


def _router(context: Context, prefix: str, managed: Callable[[Request, str], RunningSession]) -> APIRouter:
    router = APIRouter(prefix=f"{prefix}/{{identity}}")
    auth = Auth(context)

    @router.api_route("/weights", methods=["PUT", "PATCH"])
    async def change_weights(request: Request, identity: str) -> JSONResponse:
        """Replace the saved weights, or with PATCH only those that are given. Null removes a weight."""
        body = await auth.body(request, Weights)
        session = managed(request, identity)
        saved, changes = session.state.settings.weights, body.model_dump(exclude_unset=True)
        if request.method == "PUT":
            changes = dict.fromkeys(saved) | changes
        # The body has the weights of both kinds, and those of the other kind have no effect.
        changes.pop("problems" if ownership_of(session.state).assignment.kind == "lecture" else "asked_only", None)
        await auth.courses.change(request, session.state, {"weights": changes})
        return JSONResponse(dict(session.state.settings.weights), headers=NO_STORE)

    @router.put("/list")
    async def replace_list(request: Request, identity: str) -> JSONResponse:
        """Replace the roster."""
        body = await auth.body(request, RosterRequest, MAX_TABLE_BYTES)
        session = managed(request, identity)
        async with session.lock:
            owner = implicit_owner(session)
            by, grades = auth.courses.require_staff(request, owner.course).name, context.courses.gradebook(owner.course)
            people = read_replacement(body.text, session.state.roster, body.choices)
            await linking.replace_list(owner, grades, people, by=by)
        return JSONResponse(roster_document(session.state.roster), headers=NO_STORE)

    @router.delete("/members/{member}/request")
    async def decline_request(request: Request, identity: str, member: str) -> JSONResponse:
        """Decline a member's request to delete their work."""
        auth.check_origin(request)
        session = managed(request, identity)
        owner = ownership_of(session.state)
        if (student := owner.student(member)) is not None and owner.asks_deletion(member):
            await deletion.close_request(
                owner.course, student, by=auth.courses.require_staff(request, owner.course).name
            )
        return JSONResponse({})

    return router
