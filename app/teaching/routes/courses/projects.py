"""Routes with which staff get a project's hand-ins, and import its scores."""

from __future__ import annotations

import asyncio
from typing import Annotated

from fastapi import APIRouter, Query, Request
from starlette.responses import JSONResponse, Response

from app.common.wire.course import grades as wire
from app.teaching.autograders.hand_ins import find_identical, write_hand_ins
from app.teaching.context import Context
from app.teaching.routes.courses.auth import CourseAuth, respond
from app.teaching.routes.requests import MAX_TABLE_BYTES, NO_STORE


def projects_router(context: Context) -> APIRouter:
    """Create the routes for a project's hand-ins and scores."""
    router = APIRouter(prefix="/api/courses/{identity}/assignments/{assignment}")
    auth, courses = CourseAuth(context), context.courses

    @router.get("/submissions")
    async def summary(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Return how many students have handed in, who has no source, and who has the same files."""
        course, _ = auth.staff(request, identity)
        found = course.find_assignment(assignment)
        hand_ins = await courses.project.hand_ins(course, found, with_files=False)
        identical = find_identical(hand_ins)
        return respond(
            wire.HandIns(
                count=len(hand_ins),
                untested=len(await courses.project.hand_ins(course, found, with_files=False, only_untested=True)),
                untestable=await courses.project.failures(course, found),
                without_source=[each.person.name for each in hand_ins if not each.source],
                same_source=identical["source"],
                same_report=identical["report"],
            )
        )

    @router.get("/submissions/archive")
    async def download(
        request: Request,
        identity: str,
        assignment: str,
        untested: bool = False,
        name: Annotated[str, Query(pattern=r"^[a-z0-9-]{1,60}$")] = "hand-ins",
    ) -> Response:
        """Return the archive that `orbital-raft grade-projects` tests."""
        course, _ = auth.staff(request, identity)
        found = course.find_assignment(assignment)
        hand_ins = await courses.project.hand_ins(course, found, with_files=True, only_untested=untested)
        content = await asyncio.to_thread(write_hand_ins, found.options["stages"], hand_ins)
        headers = {"Content-Disposition": f'attachment; filename="{name}.zip"', **NO_STORE}
        return Response(content, media_type="application/zip", headers=headers)

    @router.post("/scores")
    async def import_scores(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Import a project's scores from Gradescope, or from `orbital-raft grade-projects`."""
        body = await auth.body(request, wire.Upload, MAX_TABLE_BYTES)
        course, staff = auth.staff(request, identity)
        found = course.find_assignment(assignment)
        imported = await courses.project.import_scores(
            courses.gradebook(course), found, body.text, by=staff.name, request=body
        )
        courses.work_arrived(course, found, None)
        return respond(imported)

    return router
