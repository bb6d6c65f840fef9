"""Routes for creating and managing a course and its staff, and for its gradebook."""

from __future__ import annotations

from base64 import b64encode
from contextlib import suppress
from typing import Annotated, Final

from fastapi import APIRouter, Query, Request
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.http.forwarded import signed_on_user
from app.common.wire.course.base import CourseRequest
from app.common.wire.course.grades import Export, ExportedGradebook
from app.common.wire.course.overview import CourseChange, CourseList, ListedCourse, NewCourse
from app.common.wire.course.people import Invitation, NewStaff, StaffChange
from app.teaching.context import Context
from app.teaching.courses import staff
from app.teaching.courses.course import Course, Staff
from app.teaching.courses.creation import create_course
from app.teaching.courses.documents import staff_document
from app.teaching.courses.export import export_gradebook, is_complete
from app.teaching.courses.time_zones import check_time_zone, set_time_zone
from app.teaching.courses.versions import check_current
from app.teaching.grading.formats.export_texts import ExportError
from app.teaching.routes.courses.auth import CourseAuth, respond
from app.teaching.routes.requests import MAX_TABLE_BYTES

FILE_SUFFIXES: Final = {"csv": "gradebook", "canvas-csv": "canvas", "moodle-csv": "moodle"}


def courses_router(context: Context) -> APIRouter:
    """Create the routes for listing and creating courses."""
    router = APIRouter(prefix="/api/courses")
    auth, courses = CourseAuth(context), context.courses

    @router.get("")
    async def list_courses(request: Request) -> JSONResponse:
        """List the courses in which the client is a student or on the staff."""
        listed: list[ListedCourse] = []
        for course in (each for each in courses.all if not each.preview_of and not each.is_implicit):
            member = auth.courses.staff(request, course)
            if member is not None or auth.courses.student(request, course) is not None:
                visible = [each for each in course.assignments.values() if member or each.is_visible(courses.now())]
                listed.append(
                    {
                        **auth.documents(course).summary(),
                        "role": member.role if member is not None else "student",
                        "students": len(course.roster.listed),
                        "assignments": len(visible),
                    }
                )
        return respond(CourseList(courses=listed, may_create=auth.is_instructor(request)))

    async def create_from(request: Request, identity: str | None) -> JSONResponse:
        body = await auth.body(request, NewCourse, MAX_TABLE_BYTES)
        auth.check_instructor(request)
        source = auth.owner(request, identity)[0] if identity is not None else None
        check_time_zone(body.time_zone)
        course, owner = await create_course(courses, body, signed_on_user(request) or "", source)
        await set_time_zone(course, body.time_zone, by=owner.name)
        response = _course(context, course, owner, 201)
        auth.courses.remember(request, response, course, owner)
        return response

    @router.post("")
    async def create(request: Request) -> JSONResponse:
        """Create a course, with the client as its first owner. Requires the instructor key."""
        return await create_from(request, None)

    @router.post("/{identity}/copy")
    async def copy(request: Request, identity: str) -> JSONResponse:
        """Create a course with a copy of this one's material, which the `assignments` may name by its old IDs."""
        return await create_from(request, identity)

    return router


def course_router(context: Context) -> APIRouter:
    """Create the routes for one course's settings and gradebook."""
    router = APIRouter(prefix="/api/courses/{identity}")
    auth, courses = CourseAuth(context), context.courses

    @router.get("")
    async def read(request: Request, identity: str) -> JSONResponse:
        """Return the course with its staff and assignments."""
        course, member = auth.staff(request, identity)
        await staff.mark_joined(course, member)
        await auth.link_members(course)
        return _course(context, course, member)

    @router.patch("")
    async def change(request: Request, identity: str) -> JSONResponse:
        """Change the course's settings. The end date decides when it is deleted, so only owners may change that."""
        body = await auth.body(request, CourseChange)
        course, member = auth.staff(request, identity)
        if body.ends not in (None, course.ends):
            auth.owner(request, identity)
        check_time_zone(body.time_zone)
        changes = body.model_dump(exclude_none=True, exclude={"version", "time_zone"})
        async with course.lock:
            check_current(body.version, course.version)
            await courses.change(course, changes, by=member.name)
            await set_time_zone(course, body.time_zone, by=member.name)
        return _course(context, course, member)

    @router.delete("")
    async def delete(request: Request, identity: str) -> JSONResponse:
        """Delete the course with all its lectures, homework and grades."""
        auth.check_origin(request)
        course, _ = auth.owner(request, identity)
        await courses.delete(course)
        return respond({})

    @router.get("/gradebook")
    async def gradebook(request: Request, identity: str) -> JSONResponse:
        """Return the roster with every stored grade."""
        course, _ = auth.staff(request, identity)
        await auth.link_members(course)
        return respond(auth.documents(course).gradebook())

    @router.post("/export")
    async def export(request: Request, identity: str) -> JSONResponse:
        """Return the gradebook as a file for Canvas, Moodle or a spreadsheet."""
        body = await auth.body(request, Export, MAX_TABLE_BYTES)
        course, member = auth.staff(request, identity)
        if course.is_implicit:
            await auth.link_members(course)
            await courses.gradebook(course).settle()
        try:
            exported = await export_gradebook(courses, course, body)
        except ExportError as error:
            raise error.as_request_error("bad_grades", "form") from None
        allows_deletion = member.role == "owner" and is_complete(courses, course, body, exported)
        if allows_deletion and not body.is_preview:
            # A full disk must not prevent the export.
            with suppress(RequestError):
                await courses.allow_deletion(course)
        name = f"orbital-raft-course-with-names-{FILE_SUFFIXES[body.form]}.csv"
        notes = list(map(context.words(request), exported.notes))
        content = b64encode(exported.text.encode()).decode()
        return respond(ExportedGradebook(name=name, content=content, notes=notes, allows_deletion=allows_deletion))

    @router.post("/allow-deletion")
    async def allow_deletion(request: Request, identity: str) -> JSONResponse:
        """Agree that the course is deleted once it has expired."""
        await auth.body(request, CourseRequest)
        course, member = auth.owner(request, identity)
        await courses.allow_deletion(course)
        return _course(context, course, member)

    @router.get("/history")
    async def history(
        request: Request,
        identity: str,
        student: str = "",
        assignment: str = "",
        offset: Annotated[int, Query(ge=0)] = 0,
        limit: Annotated[int, Query(ge=1, le=1_000)] = 200,
    ) -> JSONResponse:
        """Return the record of who changed what."""
        course, _ = auth.staff(request, identity)
        return respond(auth.documents(course).history(student, assignment, offset, limit))

    return router


def staff_router(context: Context) -> APIRouter:
    """Create the routes for managing staff."""
    router = APIRouter(prefix="/api/courses/{identity}")
    auth = CourseAuth(context)

    def invitation(course: Course, member: Staff, status: int = 200) -> JSONResponse:
        document: Invitation = {**auth.link(course, member), "staff": staff_document(member)}
        return respond(document, status)

    @router.get("/link")
    async def own_link(request: Request, identity: str) -> JSONResponse:
        """Return the client's personal link, for another device. The instructor key has none."""
        course, member = auth.staff(request, identity)
        return invitation(course, course.find_staff(member.id))

    @router.post("/staff")
    async def invite(request: Request, identity: str) -> JSONResponse:
        """Add a staff member, and return their personal link."""
        body = await auth.body(request, NewStaff)
        course, owner = auth.owner(request, identity)
        await auth.link_members(course)
        context.courses.gradebook(course).request_grades()
        invited = await staff.invite(course, body.name, body.role, by=owner.name, login=body.login)
        response = invitation(course, invited, 201)
        await auth.courses.keep_owner(request, response, course, owner)
        return response

    @router.post("/staff/{member}/link")
    async def reinvite(request: Request, identity: str, member: str) -> JSONResponse:
        """Replace a staff member's personal link, which signs out their devices."""
        await auth.body(request, CourseRequest)
        course, owner = auth.owner(request, identity)
        invited = await staff.reinvite(course, member, by=owner.name)
        response = invitation(course, invited)
        if invited is owner:
            auth.courses.remember(request, response, course, owner)
        return response

    @router.patch("/staff/{member}")
    async def change(request: Request, identity: str, member: str) -> JSONResponse:
        """Change a staff member's name, role or login."""
        body = await auth.body(request, StaffChange)
        course, owner = auth.owner(request, identity)
        await staff.change(course, member, body.model_dump(exclude_none=True), by=owner.name)
        return _course(context, course, owner)

    @router.delete("/staff/{member}")
    async def revoke(request: Request, identity: str, member: str) -> JSONResponse:
        """Remove a staff member, also from the lectures that they are presenting."""
        auth.check_origin(request)
        course, owner = auth.owner(request, identity)
        await staff.revoke(course, member, by=owner.name)
        await context.courses.erase_unused_data(course)
        return _course(context, course, owner)

    return router


def _course(context: Context, course: Course, you: Staff, status: int = 200) -> JSONResponse:
    documents = CourseAuth(context).documents(course)
    return respond(documents.course(you, sign_on=bool(context.settings.sign_on_header)), status)


ROUTERS: Final = (courses_router, course_router, staff_router)
