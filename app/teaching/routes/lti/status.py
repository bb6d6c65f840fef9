"""The API with which staff see and repair the connection between a course and its platform."""

from __future__ import annotations

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse

from app.common.errors import RequestError, message_of
from app.common.texts import Launches
from app.common.wire.course.base import CourseRequest
from app.common.wire.lti import Dismiss, Resend
from app.teaching.context import Context
from app.teaching.courses.course import Course
from app.teaching.lti.client import PlatformError
from app.teaching.lti.connection import Connection, PlatformLink
from app.teaching.lti.content import parse_content
from app.teaching.lti.links import LinkedAssignments
from app.teaching.lti.status import platform_status
from app.teaching.routes.courses.auth import CourseAuth, respond


def status_router(context: Context) -> APIRouter:
    """Create the routes for a course's links. Each responds with the status of all of them."""
    router = APIRouter(prefix="/api/courses/{identity}")
    auth = CourseAuth(context)

    def respond_with_status(course: Course) -> JSONResponse:
        return respond(platform_status(course, context.connections.get(course.id), context.courses.now()))

    def find_link(request: Request, identity: str, assignment: str) -> tuple[Course, Connection, PlatformLink]:
        course, _ = auth.staff(request, identity)
        connection = context.connections.get(course.id)
        link = connection.link_of(course.find_assignment(assignment).id) if connection is not None else None
        if connection is None or link is None:
            raise RequestError("not_linked", Launches.not_linked(), where="assignment", status=409)
        return course, connection, link

    @router.get("/platform")
    async def status(request: Request, identity: str) -> JSONResponse:
        """Return the links' problems, and the scores that have not arrived."""
        return respond_with_status(auth.staff(request, identity)[0])

    @router.post("/assignments/{assignment}/platform/resend")
    async def resend(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Send the scores again that were refused for one reason."""
        body = await auth.body(request, Resend)
        course, connection, link = find_link(request, identity, assignment)
        context.grade_sync.check(connection, link, [body.refusal])
        return respond_with_status(course)

    @router.post("/assignments/{assignment}/platform/column")
    async def add_column(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Create a column in the platform's gradebook for a link that has none."""
        await auth.body(request, CourseRequest)
        course, connection, link = find_link(request, identity, assignment)
        async with context.connections.lock(connection.resource_link()):
            try:
                if not link.column_url:
                    await context.grade_sync.add_column(connection, link)
            except PlatformError as error:
                message = Launches.no_column_added(reason=message_of(error))
                raise RequestError("no_column_added", message, where="assignment", status=502) from None
        return respond_with_status(course)

    @router.post("/assignments/{assignment}/platform/replace")
    async def replace(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Give an edited link a new assignment. The old one stays in the course with its work."""
        await auth.body(request, CourseRequest)
        course, connection, link = find_link(request, identity, assignment)
        async with context.connections.lock(connection.resource_link()):
            edited = link.edited or {}
            if (content := parse_content(edited, context.catalogue)) is not None:
                linked = LinkedAssignments(context.courses, course, connection, context.catalogue)
                await linked.switch(link, content, edited["title"])
        return respond_with_status(course)

    @router.post("/assignments/{assignment}/platform/dismiss")
    async def dismiss(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Dismiss one of a link's warnings."""
        body = await auth.body(request, Dismiss)
        course, connection, link = find_link(request, identity, assignment)
        await connection.update_link(link.id, warnings=[each for each in link.warnings if each != body.warning])
        return respond_with_status(course)

    return router
