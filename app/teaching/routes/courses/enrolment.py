"""Routes with which staff manage a course's students."""

from __future__ import annotations

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse

from app.common.wire.course.base import CourseRequest
from app.common.wire.course.people import Approval, NewStudent, StudentChange, StudentMerge
from app.common.wire.course.roster import RosterUpload
from app.teaching.context import Context
from app.teaching.courses import deletion, enrolment
from app.teaching.courses.course import Course
from app.teaching.courses.merging import StudentMerger
from app.teaching.courses.records import PersonalLinkIssued
from app.teaching.courses.roster_upload import upload_roster
from app.teaching.roster_files.people import Person
from app.teaching.routes.courses.auth import CourseAuth, respond
from app.teaching.routes.requests import MAX_TABLE_BYTES


def roster_router(context: Context) -> APIRouter:
    """Create the routes for the roster and its entries."""
    router = APIRouter(prefix="/api/courses/{identity}")
    auth, courses = CourseAuth(context), context.courses

    async def page(course: Course, identity: str, status: int = 200) -> JSONResponse:
        student = course.find_student(identity)
        document = auth.documents(course).student_page(student, for_staff=True, may_release=not student.account)
        await auth.link_members(course)
        return respond(document, status)

    @router.put("/roster")
    async def upload(request: Request, identity: str) -> JSONResponse:
        """Preview or update the roster from a table. Known students keep their IDs and their work."""
        body = await auth.body(request, RosterUpload, MAX_TABLE_BYTES)
        course, staff = auth.staff(request, identity)
        result = await upload_roster(course, body, context.words(request), by=staff.name)
        await auth.link_members(course)
        return respond(result)

    @router.post("/students")
    async def add(request: Request, identity: str) -> JSONResponse:
        """Add one student."""
        body = await auth.body(request, NewStudent)
        course, staff = auth.staff(request, identity)
        person = Person(body.name, body.sis_id.strip(), body.login.strip(), body.email.strip())
        return await page(course, (await enrolment.add_student(course, person, by=staff.name)).id, 201)

    @router.get("/students/{student}")
    async def read(request: Request, identity: str, student: str) -> JSONResponse:
        """Return a student's grades."""
        course, _ = auth.staff(request, identity)
        return await page(course, student)

    @router.patch("/students/{student}")
    async def change(request: Request, identity: str, student: str) -> JSONResponse:
        """Change a roster entry."""
        body = await auth.body(request, StudentChange)
        course, staff = auth.staff(request, identity)
        await enrolment.change_student(course, student, body.model_dump(exclude_none=True), by=staff.name)
        return await page(course, student)

    @router.post("/students/{student}/merge")
    async def merge(request: Request, identity: str, student: str) -> JSONResponse:
        """Move a student's work to another entry, and erase theirs."""
        body = await auth.body(request, StudentMerge)
        course, owner = auth.owner(request, identity)
        duplicate, kept = course.find_student(student), course.find_student(body.into)
        await StudentMerger(courses, course, duplicate, kept).apply(body, by=owner.name)
        return await page(course, kept.id)

    @router.post("/students/{student}/link")
    async def link(request: Request, identity: str, student: str) -> JSONResponse:
        """Return a student's personal link. Whoever has it can act as the student, so the request is recorded."""
        await auth.body(request, CourseRequest)
        course, staff = auth.staff(request, identity)
        found = course.find_student(student)
        await course.log.write(PersonalLinkIssued(student=found.id, by=staff.name))
        return respond(auth.link(course, found))

    @router.post("/students/{student}/release")
    async def release(request: Request, identity: str, student: str) -> JSONResponse:
        """Free a student's name and sign out their devices. The work stays with the entry."""
        await auth.body(request, CourseRequest)
        course, staff = auth.staff(request, identity)
        await enrolment.release(course, student, by=staff.name)
        return await page(course, student)

    @router.post("/students/{student}/request")
    async def approve(request: Request, identity: str, student: str) -> JSONResponse:
        """Approve a student's request, which deletes their work."""
        body = await auth.body(request, Approval)
        course, owner = auth.owner(request, identity)
        found = course.find_student(student)
        await auth.courses.approve_request(course, found, body, by=owner.name)
        return await page(course, student) if student in course.students else respond({})

    @router.delete("/students/{student}/request")
    async def decline(request: Request, identity: str, student: str) -> JSONResponse:
        """Decline a student's request, and keep their work."""
        auth.check_origin(request)
        course, staff = auth.staff(request, identity)
        await deletion.close_request(course, course.find_student(student), by=staff.name)
        return await page(course, student)

    @router.delete("/students/{student}/work")
    async def delete_work(request: Request, identity: str, student: str) -> JSONResponse:
        """Delete a student's work, and keep their entry."""
        auth.check_origin(request)
        course, owner = auth.owner(request, identity)
        await deletion.delete_work(courses, course, course.find_student(student), by=owner.name)
        return await page(course, student)

    @router.get("/students/{student}/name-matches")
    async def name_matches(request: Request, identity: str, student: str) -> JSONResponse:
        """List the members of lectures who have a student's name, but are not known to be the student."""
        course, _ = auth.owner(request, identity)
        return respond({"name_matches": deletion.name_matches(courses, course, course.find_student(student))})

    @router.delete("/students/{student}")
    async def delete(request: Request, identity: str, student: str) -> JSONResponse:
        """Delete a student's work and their entry, and each `member` that matches their name. List those who stay."""
        auth.check_origin(request)
        course, owner = auth.owner(request, identity)
        found, confirmed = course.find_student(student), request.query_params.getlist("member")
        kept = [each for each in deletion.name_matches(courses, course, found) if each["member"] not in confirmed]
        await deletion.delete_student(courses, course, found, by=owner.name, confirmed=confirmed)
        await auth.link_members(course)
        return respond({"name_matches": kept})

    return router
