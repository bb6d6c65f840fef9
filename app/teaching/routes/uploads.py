"""The page Grade traces, and the routes with which it uploads traces and gets their grades."""

from __future__ import annotations

from functools import partial
from typing import Annotated, Final

from fastapi import APIRouter, Query, Request
from pydantic import Field
from starlette.responses import HTMLResponse, JSONResponse, Response

from app.common.http.own_pages import check_type
from app.common.http.request_body import read_body
from app.lab.routes.log_imports import SERVER_TAG
from app.learning.practice.documents import translate
from app.teaching.context import Context
from app.teaching.grading.sources import MAX_BYTES, MAX_FILES
from app.teaching.grading.uploads import jobs
from app.teaching.grading.uploads.export_file import ExportRequest
from app.teaching.grading.uploads.files import MAX_PART_BYTES, MAX_TOTAL_BYTES
from app.teaching.grading.uploads.registry import KEEP_HOURS, TraceUpload
from app.teaching.grading.uploads.texts import UploadTexts
from app.teaching.routes.personal_pages import personal_page
from app.teaching.routes.requests import MAX_TABLE_BYTES, NO_STORE, Auth, Body, EmptyRequest

PART_TYPE: Final = "application/octet-stream"
LIMITS: Final = {
    "hours": KEEP_HOURS,
    "files": MAX_FILES,
    "file": MAX_BYTES,
    "total": MAX_TOTAL_BYTES,
    "part": MAX_PART_BYTES,
}
"""The limits that the page states and observes."""

ChoicesQuery = Annotated[jobs.ChoicesQuery, Query()]


class AnnouncedFile(Body):
    """A file's size, and its path with the folders that were chosen with it."""

    path: str = Field(min_length=1, max_length=1_000)
    size: int = Field(ge=0)


class Announcement(Body):
    """The files that the client is about to send."""

    files: list[AnnouncedFile] = Field(min_length=1, max_length=MAX_FILES)


def find_upload(auth: Auth, context: Context, request: Request, identity: str) -> TraceUpload:
    """Return an upload to the instructor. Raises RequestError."""
    auth.check_instructor(request)
    return context.uploads.find(identity)


def upload_status(context: Context, request: Request, upload: TraceUpload, code: int = 200) -> JSONResponse:
    """Return the response with an upload's progress."""
    return JSONResponse(translate(upload.status, context.words(request)), code, headers=NO_STORE)


def uploads_router(context: Context) -> APIRouter:
    """Create the routes. All but the page need the instructor key."""
    router, auth, uploads = APIRouter(), Auth(context), context.uploads
    find, status = partial(find_upload, auth, context), partial(upload_status, context)

    @router.get("/grade", response_class=HTMLResponse)
    async def page(request: Request) -> HTMLResponse:
        """Render the Teach page with the form that grades traces."""
        return context.templates.page("teaching/grade_traces.html", context.words(request), limits=LIMITS)

    @router.post("/api/uploads")
    async def create(request: Request) -> JSONResponse:
        """Announce files, and learn which of them are refused."""
        auth.check_instructor(request)
        announced = [(each.path, each.size) for each in (await auth.body(request, Announcement, MAX_TABLE_BYTES)).files]
        return status(request, await uploads.create(announced, request.scope.get(SERVER_TAG, "")), 201)

    @router.put("/api/uploads/{identity}/files/{number}")
    async def receive(request: Request, identity: str, number: int, offset: int = Query(0, ge=0)) -> JSONResponse:
        """Store a part of a file."""
        upload = find(request, identity)
        auth.check_origin(request)
        check_type(request, PART_TYPE, UploadTexts.bad_type())
        await uploads.receive(upload, number, offset, await read_body(request, MAX_PART_BYTES))
        return JSONResponse({})

    @router.post("/api/uploads/{identity}/start")
    async def start(request: Request, identity: str) -> JSONResponse:
        """Start grading the files."""
        upload = find(request, identity)
        await auth.body(request, EmptyRequest)
        await uploads.start(upload)
        return status(request, upload, 202)

    @router.get("/api/uploads/{identity}")
    async def progress(request: Request, identity: str) -> JSONResponse:
        """Return the progress of the grading."""
        return status(request, find(request, identity))

    @router.delete("/api/uploads/{identity}")
    async def delete(request: Request, identity: str) -> JSONResponse:
        """Delete the files and their grades."""
        auth.check_origin(request)
        await uploads.delete(find(request, identity))
        return JSONResponse({})

    @router.get("/api/uploads/{identity}/grades")
    async def grades(request: Request, identity: str, query: ChoicesQuery) -> Response:
        """Return the points of each student in each scenario."""
        tag = context.words(request).tag
        lessons = [each.translations[tag] for each in context.catalogue.working if tag in each.translations]
        titles = {f"{one.id}/{each.id}": (one.title, each.title) for one in lessons for each in one.scenarios}
        content = await uploads.run(find(request, identity), jobs.grades, query.choices, tag, titles)
        return Response(content, media_type="application/json", headers=NO_STORE)

    @router.get("/api/uploads/{identity}/report/{number}", response_class=HTMLResponse)
    async def report(request: Request, identity: str, number: int, query: ChoicesQuery) -> HTMLResponse:
        """Return a student's report."""
        page = await uploads.run(find(request, identity), jobs.report, query.choices, number)
        return personal_page(page, context.settings.root_path)

    @router.get("/api/uploads/{identity}/runs/{digest}", response_class=HTMLResponse)
    async def replay(request: Request, identity: str, digest: str) -> HTMLResponse:
        """Return the page that replays a trace."""
        page = await uploads.run(find(request, identity), jobs.run_page, digest)
        return personal_page(page, context.settings.root_path)

    @router.post("/api/uploads/{identity}/export")
    async def export(request: Request, identity: str, query: ChoicesQuery) -> JSONResponse:
        """Return the grades as a file."""
        upload = find(request, identity)
        wanted = await auth.body(request, ExportRequest, 2 * MAX_TABLE_BYTES)
        file = await uploads.export(upload, query.choices, wanted, context.words(request).tag)
        return JSONResponse(file, headers=NO_STORE)

    return router
