"""Routes with which staff manage and grade assignments."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, JSONResponse

from app.common.wire.course.assignments import (
    AssignmentChange,
    AssignmentRequest,
    Destination,
    Move,
    PreviewedAssignment,
)
from app.common.wire.course.base import CourseRequest, Line, PreviewedChange
from app.common.wire.course.grades import NewCorrection, NewExcuse, NewExtension
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.room import Room
from app.teaching.auth.tokens import delete_cookie
from app.teaching.context import Context
from app.teaching.courses import assignments, moving
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.creation import create_preview
from app.teaching.routes.course_access import cookie_name
from app.teaching.routes.courses.auth import CourseAuth, respond
from app.teaching.routes.courses.puzzles import MAX_PUZZLE_BYTES
from app.teaching.routes.courses.reports import report_response

PREVIEW_FIELDS: Final = tuple(PreviewedChange.model_fields)


def assignments_router(context: Context) -> APIRouter:
    """Create the routes for adding, changing and opening assignments."""
    router = APIRouter(prefix="/api/courses/{identity}")
    auth, courses = CourseAuth(context), context.courses

    def summary(course: Course, identity: str, status: int = 200) -> JSONResponse:
        return respond(auth.documents(course).assignment_summary(course.find_assignment(identity)), status)

    @router.post("/assignments")
    async def add(request: Request, identity: str) -> JSONResponse:
        """Add an assignment."""
        body = await auth.body(request, PreviewedAssignment, MAX_PUZZLE_BYTES)
        course, staff = auth.staff(request, identity)
        if course.is_implicit:
            auth.owner(request, identity)
            await auth.link_members(course)
            courses.gradebook(course).request_grades()
        settings = body.model_dump(exclude={"kind", "title", *PREVIEW_FIELDS})
        added = await assignments.add_assignment(
            courses, course, body.kind, body.title, settings, by=staff.name, request=body
        )
        response = summary(course, added.id, 201)
        await auth.courses.keep_owner(request, response, course, staff)
        return response

    @router.get("/assignments/{assignment}")
    async def read(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Return an assignment's settings and counts."""
        course, _ = auth.staff(request, identity)
        return summary(course, assignment)

    @router.patch("/assignments/{assignment}")
    async def change(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Change an assignment. Grades that depend on the change are computed again."""
        body = await auth.body(request, AssignmentChange, MAX_PUZZLE_BYTES)
        course, staff = auth.staff(request, identity)
        given = body.model_dump(exclude_unset=True, exclude={"version", *PREVIEW_FIELDS})
        nullable = AssignmentRequest.model_fields
        changes = {name: value for name, value in given.items() if value is not None or name in nullable}
        await assignments.change_assignment(
            courses, course, assignment, changes, by=staff.name, version=body.version, request=body
        )
        return summary(course, assignment)

    @router.delete("/assignments/{assignment}")
    async def delete(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Delete an assignment with all work and grades."""
        auth.check_origin(request)
        course, owner = auth.owner(request, identity)
        await assignments.delete_assignment(courses, course, assignment, by=owner.name)
        return respond({})

    @router.post("/assignments/{assignment}/open")
    async def open_assignment(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Return the path of the page on which staff follow an assignment, and start a lecture if necessary."""
        await auth.body(request, CourseRequest)
        course, staff = auth.staff(request, identity)
        path = await open_for_staff(context, request, course, course.find_assignment(assignment), staff)
        return respond(Destination(path=path))

    @router.post("/assignments/{assignment}/preview")
    async def preview(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Make the client the student of a hidden copy of an assignment, and return the path of their page."""
        await auth.body(request, CourseRequest)
        course, staff = auth.staff(request, identity)
        found, in_frames = course.find_assignment(assignment), bool(course.platform)
        earlier = [each for each in courses.previews(course) if each.previewer == staff.id]
        for each in earlier:
            await courses.delete(each)
        hidden, copy, student = await create_preview(courses, course, found, staff)
        await open_for_staff(context, request, hidden, copy, staff)
        response = respond(Destination(path=f"/courses/{hidden.id}/me"), 201)
        auth.courses.remember(request, response, hidden, student, in_frames=in_frames)
        for each in earlier:
            delete_cookie(request, response, cookie_name(each, Student), in_frames=in_frames)
        return response

    @router.get("/movable")
    async def movable(request: Request, identity: str) -> JSONResponse:
        """List the lectures and homework outside courses. They belong to the instructor key, so that is required."""
        auth.check_instructor(request)
        return respond(moving.movable(courses))

    @router.post("/moves")
    async def move(request: Request, identity: str) -> JSONResponse:
        """Move a lecture or homework that has no course into this one, with its students and grades."""
        body = await auth.body(request, Move)
        auth.check_instructor(request)
        course, owner = auth.owner(request, identity)
        return summary(course, (await moving.move(courses, course, body.kind, body.target, by=owner.name)).id, 201)

    return router


def grading_router(context: Context) -> APIRouter:
    """Create the routes for students' grades in one assignment."""
    router = APIRouter(prefix="/api/courses/{identity}/assignments/{assignment}")
    auth, courses = CourseAuth(context), context.courses

    def details(course: Course, assignment: str, student: str) -> JSONResponse:
        found = course.find_assignment(assignment), course.find_student(student)
        return respond(auth.documents(course).grade_details(*found, for_staff=True))

    @router.get("/students/{student}")
    async def grade(request: Request, identity: str, assignment: str, student: str) -> JSONResponse:
        """Return a student's grade with its reasons."""
        course, _ = auth.staff(request, identity)
        return details(course, assignment, student)

    @router.get("/students/{student}/report", response_class=HTMLResponse)
    async def report(request: Request, identity: str, assignment: str, student: str) -> HTMLResponse:
        """Replay a student's work, and return their report."""
        course, _ = auth.staff(request, identity)
        found = course.find_assignment(assignment), course.find_student(student)
        return await report_response(courses, course, *found, for_staff=True)

    @router.put("/students/{student}/extension")
    async def extend(request: Request, identity: str, assignment: str, student: str) -> JSONResponse:
        """Set or remove a student's extension."""
        body = await auth.body(request, NewExtension)
        course, staff = auth.staff(request, identity)
        assignments.check_version(courses, course, assignment, student, body.version)
        await assignments.extend(
            courses, course, assignment, student, body.due, body.reason, by=staff.name, request=body
        )
        return details(course, assignment, student)

    @router.put("/students/{student}/correction")
    async def correct(request: Request, identity: str, assignment: str, student: str) -> JSONResponse:
        """Set or remove a student's corrected score and comment."""
        body = await auth.body(request, NewCorrection)
        course, staff = auth.staff(request, identity)
        assignments.check_version(courses, course, assignment, student, body.version)
        if not body.allow_extra:
            assignments.check_maximum(courses, course, assignment, body.points)
        await assignments.correct(courses, course, assignment, student, body.points, body.comment, by=staff.name)
        return details(course, assignment, student)

    @router.put("/students/{student}/excuse")
    async def excuse(request: Request, identity: str, assignment: str, student: str) -> JSONResponse:
        """Excuse a student from the assignment. Their work and correction are kept."""
        body = await auth.body(request, NewExcuse)
        course, staff = auth.staff(request, identity)
        await assignments.excuse(
            courses, course, assignment, student, body.reason, by=staff.name, request=PreviewedChange()
        )
        return details(course, assignment, student)

    @router.delete("/students/{student}/excuse")
    async def remove_excuse(
        request: Request, identity: str, assignment: str, student: str, accepted_effects: Line | None = None
    ) -> JSONResponse:
        """Remove a student's excuse."""
        auth.check_origin(request)
        course, staff = auth.staff(request, identity)
        preview = PreviewedChange(accepted_effects=accepted_effects)
        await assignments.excuse(courses, course, assignment, student, None, by=staff.name, request=preview)
        return details(course, assignment, student)

    return router


async def open_for_staff(
    context: Context, request: Request, course: Course, assignment: Assignment, staff: Staff
) -> str:
    """Return the path of the page on which staff follow an assignment, after starting a lecture's session."""

    async def new_room() -> Room:
        wanted = OpenRoomRequest(lesson=assignment.options["lesson"], scenario=assignment.options["scenario"])
        words, catalogue = context.words(request), context.courses.material.catalogue(course.material_course)
        return await open_room(wanted, catalogue, context.settings, context.metrics, context.workers, words)

    if assignment.kind == "lecture":
        session = await context.courses.lecture.present(course, assignment, staff, new_room)
        return f"/class#{session.state.id}"
    return f"/homework/results#{assignment.target}" if assignment.kind == "homework" else f"/courses/{course.id}"


ROUTERS: Final = (assignments_router, grading_router)
