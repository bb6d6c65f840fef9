"""Routes for signing in to a course, and for its students."""

from __future__ import annotations

from contextlib import nullcontext
from functools import partial
from typing import Final

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, JSONResponse

from app.common.errors import RequestError
from app.common.http.forwarded import signed_on_user
from app.common.http.rate_limits import address_of
from app.common.wire.course.assignments import Destination
from app.common.wire.course.base import CourseRequest
from app.common.wire.course.grades import ProjectUpload
from app.common.wire.course.people import Identify, Release, SignedIn, SignIn, Welcome
from app.teaching.auth.tokens import cookie_of, delete_cookie, read_cookie
from app.teaching.context import Context
from app.teaching.courses import assignments, deletion, enrolment
from app.teaching.courses.assignment import Assignment
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.texts import CourseErrors
from app.teaching.roster.entries import offered_names
from app.teaching.routes.course_access import cookie_name
from app.teaching.routes.courses.auth import CourseAuth, respond
from app.teaching.routes.courses.reports import report_response
from app.teaching.routes.homework.requests import cookie_of as homework_cookie_of
from app.teaching.routes.qr_codes import qr_response
from app.teaching.routes.requests import MAX_TABLE_BYTES, QrCodeRequest


def entry_router(context: Context) -> APIRouter:
    """Create the routes that need only the course's ID or a personal link."""
    router = APIRouter(prefix="/api/courses/{identity}")
    auth, courses = CourseAuth(context), context.courses
    has_sign_on = bool(context.settings.sign_on_header)

    @router.get("/welcome")
    async def welcome(request: Request, identity: str) -> JSONResponse:
        """Return what a visitor needs to identify themselves."""
        course = courses.find(identity)
        student = auth.courses.student(request, course)
        accepts, dropped = course.accepts, auth.courses.dropped(request, course)
        offers_names = accepts == ["name"] and not (
            student or dropped or course.platform or course.is_implicit or has_sign_on
        )
        document: Welcome = {
            "id": course.id,
            "title": course.title,
            "asks": course.asks,
            "self_enrol": course.self_enrol,
            "accepts": accepts,
            "names": sorted(offered_names(each for each in course.enrolled if not each.joined)) if offers_names else [],
            "you": _own_label(request, course, student) if student is not None else None,
            "dropped": dropped.id if dropped is not None else None,
            "is_staff": auth.courses.staff(request, course) is not None,
            "sign_on": has_sign_on,
            "user": signed_on_user(request),
            "platform": course.platform,
        }
        return respond(document)

    @router.post("/me")
    async def identify(request: Request, identity: str) -> JSONResponse:
        """Claim a roster entry, or enrol. A client that is already identified stays who it is."""
        body = await auth.body(request, Identify)
        course, user = courses.find(identity), signed_on_user(request)
        if (known := auth.courses.student(request, course)) is not None:
            return await _page(context, request, course, known)
        if auth.courses.dropped(request, course):
            raise RequestError("not_on_roster", CourseErrors.dropped(), where="cookie", status=403)
        if course.is_implicit:
            raise RequestError("opens_elsewhere", CourseErrors.link_not_valid(), where="course", status=403)
        if course.platform:
            says = CourseErrors.opens_on_platform(course.platform)
            raise RequestError("opens_elsewhere", says, where="course", status=403)
        if has_sign_on and user is None:
            raise RequestError("sign_on_needed", CourseErrors.sign_on_needed(), where="identity", status=403)
        was_member = partial(_was_member, context, request, course)
        throttle = course.joins.joining(course.id, address_of(request), len(course.roster.listed))
        with throttle if user is None else nullcontext():
            student = await enrolment.identify(course, body.identity, sure=body.sure, was_member=was_member, user=user)
        response = await _page(context, request, course, student, 201)
        if user is None:
            auth.courses.remember(request, response, course, student)
        return response

    @router.post("/sign-in")
    async def sign_in(request: Request, identity: str) -> JSONResponse:
        """Sign in with a personal link."""
        body = await auth.body(request, SignIn)
        course = courses.find(identity)
        person = await auth.courses.sign_in(course, body.token)
        if isinstance(person, Staff):
            response = respond(SignedIn(role=person.role, name=person.name))
        else:
            response = respond(SignedIn(role="student", name=_own_label(request, course, person)))
        auth.courses.remember(request, response, course, person)
        return response

    @router.post("/qr")
    async def qr_code(request: Request, identity: str) -> JSONResponse:
        """Return a link's QR code to a student or a staff member."""
        body = await auth.body(request, QrCodeRequest)
        if auth.courses.staff(request, courses.find(identity)) is None:
            auth.student(request, identity)
        return qr_response(body.link)

    @router.post("/sign-out")
    async def sign_out(request: Request, identity: str) -> JSONResponse:
        """Delete this browser's cookies for the course. The personal link stays valid."""
        await auth.body(request, CourseRequest)
        return _signed_out(context, request, courses.find(identity), Student, Staff)

    return router


def student_router(context: Context) -> APIRouter:
    """Create the routes for a student's own page."""
    router = APIRouter(prefix="/api/courses/{identity}/me")
    auth, courses = CourseAuth(context), context.courses

    @router.get("")
    async def page(request: Request, identity: str) -> JSONResponse:
        """Return the student's assignments and grades."""
        return await _page(context, request, *auth.student(request, identity))

    @router.get("/link")
    async def link(request: Request, identity: str) -> JSONResponse:
        """Return the student's personal link, for another device."""
        return respond(auth.link(*auth.student(request, identity)))

    @router.post("/release")
    async def release(request: Request, identity: str) -> JSONResponse:
        """Give up a wrongly chosen name. If work was done under it, ask staff to delete that and free the name."""
        body = await auth.body(request, Release)
        course, student = auth.student(request, identity)
        if _is_verified(request, course, student):
            raise RequestError("identity_fixed", CourseErrors.cannot_release(), where="student", status=409)
        if not body.delete_work and deletion.started_by(courses, course, student):
            raise RequestError("has_work", CourseErrors.has_work(), where="delete_work", status=409)
        course.joins.release(course.id, address_of(request))
        if await deletion.give_up_name(courses, course, student):
            return respond({"requested": True}, 202)
        return _signed_out(context, request, course, Student)

    @router.delete("/work")
    async def delete_work(request: Request, identity: str) -> JSONResponse:
        """Ask staff to delete the student's work. Their roster entry stays."""
        auth.check_origin(request)
        course, student = auth.student(request, identity)
        course.joins.release(course.id, address_of(request))
        is_requested = await deletion.delete_own_work(courses, course, student)
        return await _page(context, request, course, student, 202 if is_requested else 200)

    @router.delete("/request")
    async def withdraw_request(request: Request, identity: str) -> JSONResponse:
        """Withdraw the student's request to delete their work or free their name."""
        auth.check_origin(request)
        course, student = auth.student(request, identity)
        await deletion.close_request(course, student, by=None)
        return await _page(context, request, course, student)

    return router


def work_router(context: Context) -> APIRouter:
    """Create the routes for a student's work on one assignment."""
    router = APIRouter(prefix="/api/courses/{identity}/me/assignments/{assignment}")
    auth, courses = CourseAuth(context), context.courses

    def authorize(request: Request, identity: str, assignment: str) -> tuple[Course, Assignment, Student]:
        course, student = auth.student(request, identity)
        return course, course.find_assignment(assignment, visible_at=courses.now()), student

    @router.get("")
    async def grade(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Return the student's grade with its reasons."""
        course, found, student = authorize(request, identity, assignment)
        return respond(auth.documents(course).grade_details(found, student, for_staff=False))

    @router.get("/report", response_class=HTMLResponse)
    async def report(request: Request, identity: str, assignment: str) -> HTMLResponse:
        """Replay the student's work, and return their report."""
        return await report_response(courses, *authorize(request, identity, assignment), for_staff=False)

    @router.post("/open")
    async def open_assignment(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Admit the student to the assignment's lecture or homework, and return the page on which they work."""
        await auth.body(request, CourseRequest)
        path = await assignments.open_assignment(courses, *authorize(request, identity, assignment))
        return respond(Destination(path=path))

    @router.get("/submission")
    async def commands(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Return the commands that write a project's report."""
        _, found, _ = authorize(request, identity, assignment)
        return respond({"commands": courses.project.commands(found)})

    @router.post("/submission")
    async def submit(request: Request, identity: str, assignment: str) -> JSONResponse:
        """Submit a project's test report and source code."""
        body = await auth.body(request, ProjectUpload, MAX_TABLE_BYTES)
        course, found, student = authorize(request, identity, assignment)
        warning = await courses.project.upload(course, found, student.id, body.text, body.source)
        courses.work_arrived(course, found, student.id)
        details = auth.documents(course).grade_details(found, student, for_staff=False)
        return respond({**details, "warning": context.words(request)(warning)})

    return router


def _was_member(context: Context, request: Request, course: Course, student: Student) -> bool:
    """Return whether the client has the student's cookie of a lecture or homework that they joined by name."""
    for assignment in course.assignments.values():
        target, members = assignment.target, assignment.members.get(student.id, ())
        if (session := context.lectures.get(target)) is not None:
            member = context.lectures.member(session, read_cookie(request, cookie_of(target)))
            if member is not None and member.id in members:
                return True
        elif (homework := context.homework.get(target)) is not None:
            known = context.homework.student(homework, read_cookie(request, homework_cookie_of(target)))
            if known is not None and known.id in members:
                return True
    return False


def _is_verified(request: Request, course: Course, student: Student) -> bool:
    """Return whether a platform or a sign-on proxy vouches for the student, who then cannot give up their name."""
    user = signed_on_user(request)
    return bool(student.account) or (user is not None and course.student_by_login(user) is student)


def _own_label(request: Request, course: Course, student: Student) -> str:
    return course.label(student) if _is_verified(request, course, student) else course.public_label(student)


async def _page(
    context: Context, request: Request, course: Course, student: Student, status: int = 200
) -> JSONResponse:
    await enrolment.mark_joined(course, student)
    may_release = not _is_verified(request, course, student)
    documents = CourseAuth(context).documents(course)
    return respond(documents.student_page(student, for_staff=False, may_release=may_release), status)


def _signed_out(context: Context, request: Request, course: Course, *roles: type[Staff | Student]) -> JSONResponse:
    response = respond({})
    for role in roles:
        delete_cookie(request, response, cookie_name(course, role), in_frames=context.lti.is_used)
    return response


ROUTERS: Final = (entry_router, student_router, work_router)
