"""Routes for grading, exporting and deleting a lecture's data."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request, Response
from starlette.responses import JSONResponse, StreamingResponse

from app.common.http.rate_limits import address_of
from app.teaching.auth.tokens import cookie_of, delete_cookie
from app.teaching.context import Context
from app.teaching.grading.formats.dashboard import TOTALS, GradeRequest
from app.teaching.lectures.actions import PRESENTING
from app.teaching.lectures.archive import archive
from app.teaching.lectures.gradebook import grades, grading_of
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.routes.lectures.requests import LectureAuth
from app.teaching.routes.requests import NO_STORE, EmptyRequest
from app.teaching.routes.single_assignment import roster_router


def grades_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for grades and the roster."""
    auth = LectureAuth(context, lectures)
    return roster_router(
        context,
        "/api/classes",
        lambda request, identity: auth.session(request, identity, *PRESENTING, may_be_over=True),
        lambda session, options: grades(session, context.signer, context.workers, context.library.history, options),
        lectures.expires_at,
    )


def exports_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the export and deletion routes."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = LectureAuth(context, lectures)

    @router.get("/traces")
    async def traces(request: Request, identity: str, names: bool = False) -> Response:
        """Download a ZIP archive of all members' signed traces."""
        session = auth.session(request, identity, *PRESENTING, may_be_over=True)
        headers = {"Content-Disposition": _content_disposition(session.state.code, names, "zip"), **NO_STORE}
        grading = await grading_of(session, context.library.history, GradeRequest(TOTALS), by_name=names)
        pieces = archive(session, context.signer, names, grading=grading)
        return StreamingResponse(pieces, media_type="application/zip", headers=headers)

    @router.get("/gradebook")
    async def table(request: Request, identity: str, names: bool = False) -> Response:
        """Replay and grade the traces, and return a CSV with one row per student and goal or question."""
        session = auth.session(request, identity, *PRESENTING, may_be_over=True)
        made = await grades(
            session, context.signer, context.workers, context.library.history, GradeRequest(names=names)
        )
        headers = {"Content-Disposition": _content_disposition(session.state.code, names, "csv"), **NO_STORE}
        return Response(made.content, media_type="text/csv; charset=utf-8", headers=headers)

    @router.post("/forget")
    async def forget_me(request: Request, identity: str) -> JSONResponse:
        """Delete the requesting member's name, or ask the presenter to if they have work that counts."""
        await auth.body(request, EmptyRequest)
        session, member = auth.member(request, identity, may_be_over=True)
        lectures.joins.release(identity, address_of(request))
        if await auth.courses.delete_own_work(session, member.id):
            return JSONResponse({"requested": True}, 202)
        answer = JSONResponse({})
        delete_cookie(request, answer, cookie_of(identity), in_frames=context.lti.is_used)
        return answer

    @router.post("/members/{other}/forget")
    async def forget_other(request: Request, identity: str, other: str) -> JSONResponse:
        """Delete another member's name, answers and private rooms."""
        await auth.body(request, EmptyRequest)
        session = auth.session(request, identity, *PRESENTING, may_be_over=True)
        await auth.courses.delete_work(request, session, other)
        return JSONResponse({})

    @router.delete("")
    async def forget(request: Request, identity: str) -> JSONResponse:
        """Delete the lecture and all its data."""
        auth.check_origin(request)
        session = auth.session(request, identity, "owner", may_be_over=True)
        await auth.courses.delete(request, session.state)
        answer = JSONResponse({})
        delete_cookie(request, answer, cookie_of(identity), in_frames=context.lti.is_used)
        return answer

    return router


def _content_disposition(code: str, names: bool, ending: str) -> str:
    """Return the Content-Disposition header. Files with names are marked, so that they are not shared by mistake."""
    return f'attachment; filename="orbital-raft-{code}{"-with-names" if names else ""}.{ending}"'


ROUTERS: Final = (grades_router, exports_router)
