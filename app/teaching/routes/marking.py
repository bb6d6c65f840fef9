"""The frame of the marking view, and the routes with which the page Grade traces marks a puzzle."""

from __future__ import annotations

from functools import partial
from typing import Annotated

from fastapi import APIRouter, Request
from pydantic import Field
from starlette.responses import HTMLResponse, JSONResponse, Response

from app.common.security import POLICY_HEADER, policy_for
from app.teaching.context import Context
from app.teaching.grading.marking import MarkRequest
from app.teaching.grading.puzzle_files import MAX_PUZZLE_BYTES
from app.teaching.grading.uploads import jobs
from app.teaching.routes.requests import MAX_TABLE_BYTES, NO_STORE, Auth, Body
from app.teaching.routes.uploads import ChoicesQuery, find_upload, upload_status


class AddedPuzzle(Body):
    """The name and the text of a puzzle's file."""

    name: str = Field(max_length=1_000)
    text: str


class MarksRequest(Body):
    """The marks of some runs, by their IDs."""

    marks: dict[Annotated[str, Field(pattern=r"^run-[0-9a-f]{1,16}$")], MarkRequest]


def marking_router(context: Context) -> APIRouter:
    """Create the routes. All but the frame need the instructor key."""
    router, auth, uploads = APIRouter(), Auth(context), context.uploads
    find, status = partial(find_upload, auth, context), partial(upload_status, context)

    @router.get("/marked-run", response_class=HTMLResponse)
    async def marked_run(request: Request) -> HTMLResponse:
        """Render the lab in which the marking view shows a student's run."""
        page = context.templates.page("teaching/marked_run.html", context.words(request))
        page.headers[POLICY_HEADER] = policy_for(("'self'", *context.trusted_framers))
        return page

    @router.put("/api/uploads/{identity}/puzzle")
    async def add_puzzle(request: Request, identity: str) -> JSONResponse:
        """Grade the files again, as runs of this puzzle."""
        upload = find(request, identity)
        added = await auth.body(request, AddedPuzzle, MAX_PUZZLE_BYTES)
        await uploads.add_puzzle(upload, added.name, added.text)
        return status(request, upload, 202)

    @router.get("/api/uploads/{identity}/marking/{run}")
    async def marking(request: Request, identity: str, run: str, query: ChoicesQuery) -> Response:
        """Return a student's run of a puzzle, for marking."""
        tag = context.words(request).tag
        content = await uploads.run(find(request, identity), jobs.sheet_to_mark, query.choices, run, tag)
        return Response(content, media_type="application/json", headers=NO_STORE)

    @router.patch("/api/uploads/{identity}/marks")
    async def mark(request: Request, identity: str) -> JSONResponse:
        """Store marks for explanations."""
        upload = find(request, identity)
        marks = (await auth.body(request, MarksRequest, MAX_TABLE_BYTES)).marks
        uploads.mark(upload, {run: {"points": each.points, "comment": each.comment} for run, each in marks.items()})
        return status(request, upload)

    return router
