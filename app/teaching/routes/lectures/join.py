"""Routes for instructor sign-in and for creating and joining lectures."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse, RedirectResponse

from app.common.errors import RequestError
from app.common.http.rate_limits import address_of
from app.common.texts import Errors
from app.teaching.auth.codes import format_code
from app.teaching.auth.tokens import INSTRUCTOR_COOKIE, cookie_of, delete_cookie, set_cookie
from app.teaching.context import Context
from app.teaching.courses.implicit import create_implicit_course
from app.teaching.lectures.actions import PRESENTING, check_role
from app.teaching.lectures.registry import INSTRUCTOR_S, Joined, LectureRegistry
from app.teaching.roster.names import read_name, read_title
from app.teaching.roster.upload import as_table, read_upload
from app.teaching.routes.lectures.requests import (
    CreateLectureRequest,
    JoinRequest,
    LectureAuth,
    SignInRequest,
    TicketRequest,
    new_room,
)
from app.teaching.routes.qr_codes import qr_response
from app.teaching.routes.requests import MAX_TABLE_BYTES, NO_STORE, CodeRequest, EmptyRequest, QrCodeRequest

MAX_LISTS: Final = 10


def instructor_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for instructor sign-in."""
    router = APIRouter()
    auth = LectureAuth(context, lectures)

    @router.get("/api/instructor")
    async def instructor(request: Request) -> JSONResponse:
        """Return whether the client is signed in as the instructor."""
        return JSONResponse({"known": auth.is_instructor(request)}, headers=NO_STORE)

    @router.post("/api/instructor")
    async def show_key(request: Request) -> JSONResponse:
        """Sign in with the instructor key."""
        body = await auth.body(request, SignInRequest)
        token = lectures.instructor_token(body.key, address_of(request))
        answer = JSONResponse({"known": True})
        set_cookie(request, answer, INSTRUCTOR_COOKIE, token, INSTRUCTOR_S)
        return answer

    @router.get("/sign-in")
    async def sign_in(request: Request, token: str = "") -> RedirectResponse:
        """Sign in the browser that the server has opened, and redirect to the home page, which drops the token."""
        answer = RedirectResponse(f"{context.settings.root_path}/", 303, NO_STORE)
        try:
            set_cookie(request, answer, INSTRUCTOR_COOKIE, lectures.redeem_sign_in(token), INSTRUCTOR_S)
        except RequestError:
            # The Back button can lead the browser that is signed in here again.
            if not auth.is_instructor(request):
                raise
        return answer

    @router.delete("/api/instructor")
    async def forget_key(request: Request) -> JSONResponse:
        """Sign out as the instructor."""
        auth.check_origin(request)
        answer = JSONResponse({"known": False})
        delete_cookie(request, answer, INSTRUCTOR_COOKIE)
        return answer

    return router


def opening_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for creating and listing lectures."""
    router = APIRouter()
    auth = LectureAuth(context, lectures)

    @router.post("/api/classes")
    async def open_lecture(request: Request) -> JSONResponse:
        """Create a lecture outside a course, with its presenter's room."""
        body = await auth.body(request, CreateLectureRequest, MAX_TABLE_BYTES)
        auth.check_instructor(request)
        read_title(body.title)
        read_name(body.name)
        people = read_upload(body.students, body.choices)
        lectures.check_space()
        room = await new_room(context, request, body)
        joined = await lectures.open(body.title, body.name, room)
        await create_implicit_course(context.courses, joined.session, people, body.asks)
        return _welcome(request, lectures, joined)

    @router.get("/api/classes")
    async def list_lectures(request: Request) -> JSONResponse:
        """List the server's lectures. Requires the instructor key."""
        auth.check_instructor(request)
        known = [
            {
                "class": session.state.id,
                "code": format_code(session.state.code),
                "title": session.state.settings.title,
                "members": len(session.state.students),
                "opened": session.state.opened,
                "ended": session.state.ended,
                "expires_at": lectures.expires_at(session),
            }
            for session in lectures.sessions
            if not context.courses.is_preview(session.state.course)
        ]
        return JSONResponse(sorted(known, key=lambda each: each["opened"], reverse=True), headers=NO_STORE)

    @router.get("/api/lists")
    async def saved_rosters(request: Request) -> JSONResponse:
        """Return the most recent rosters, for reuse."""
        auth.check_instructor(request)
        known: dict[str, dict[str, object]] = {}
        for course in (each for each in context.courses.all if not each.preview_of):
            title, created, people = (
                course.title,
                course.created,
                [each.person for each in course.enrolled if each.listed],
            )
            text = as_table(people)
            if text:
                known.setdefault(text, {"title": title, "students": len(people), "text": text, "created": created})
            if len(known) == MAX_LISTS:
                break
        return JSONResponse(list(known.values()), headers=NO_STORE)

    @router.post("/api/classes/{identity}/owner")
    async def own_again(request: Request, identity: str) -> JSONResponse:
        """Sign in as a lecture's owner from another browser."""
        await auth.body(request, EmptyRequest)
        session = lectures.get(identity)
        if session is not None and not session.state.admits_by_name:
            auth.courses.require_staff(request, context.courses.find(session.state.course))
            _, member = auth.member(request, identity, may_be_over=True)
            return _welcome(request, lectures, Joined(session, member, is_new=False), remember=False)
        auth.check_instructor(request)
        session = lectures.find(identity)
        owner = session.state.presenter
        if owner is None:
            raise RequestError("unknown_member", Errors.class_has_no_owner(), where="class", status=404)
        return _welcome(request, lectures, Joined(session, owner, is_new=False))

    @router.post("/api/classes/{identity}/qr")
    async def draw(request: Request, identity: str) -> JSONResponse:
        """Return a link's QR code as rows of 0 (light) and 1 (dark). POST keeps the link out of access logs."""
        body = await auth.body(request, QrCodeRequest)
        _, member = auth.member(request, identity)
        check_role(member, *PRESENTING)
        return qr_response(body.link)

    return router


def joining_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for joining a lecture."""
    router = APIRouter()
    auth = LectureAuth(context, lectures)

    @router.post("/api/classes/look")
    async def look(request: Request) -> JSONResponse:
        """Look up a lecture by its join code, and report whether the client is already a member."""
        body = await auth.body(request, CodeRequest)
        if (ended := lectures.find_ended(body.code)) is not None and auth.courses.may_review(request, ended):
            return JSONResponse({"class": ended.state.id, "ended": True})
        session = lectures.look(body.code, address_of(request))
        member = auth.courses.lecture_member(request, session)
        presenter, accepts = session.state.presenter, session.state.identifiers or ["name"]
        return JSONResponse(
            {
                "class": session.state.id,
                "title": session.state.settings.title,
                "presenter": presenter.name if presenter is not None else "",
                "locked": session.state.locked,
                "you": member.name if member is not None else None,
                "accepts": accepts,
                "names": session.state.free_names if session.state.admits_by_name and accepts == ["name"] else [],
                "course": session.state.public_course,
            }
        )

    @router.post("/api/classes/join")
    async def join(request: Request) -> JSONResponse:
        """Join a lecture."""
        body = await auth.body(request, JoinRequest)
        session = lectures.look(body.code, address_of(request))
        member = auth.courses.lecture_member(request, session)
        if not session.state.admits_by_name and (member is not None or body.role == "learner"):
            joined = (
                Joined(session, member, is_new=False) if member else await auth.courses.join_lecture(request, session)
            )
            return _welcome(request, lectures, joined, remember=False)
        if member is not None:
            return _welcome(request, lectures, Joined(session, member, is_new=False))
        with lectures.joins.joining(session.state.id, address_of(request), context.settings.max_members):
            joined = await lectures.join(session, body.name, body.role, None, picked=body.picked, sure=body.sure)
        await context.courses.link_members(session.state)
        return _welcome(request, lectures, joined)

    @router.post("/api/classes/{identity}/back")
    async def come_back(request: Request, identity: str) -> JSONResponse:
        """Rejoin on another device with a ticket from the presenter."""
        body = await auth.body(request, TicketRequest)
        return _welcome(
            request, lectures, lectures.come_back(lectures.find(identity), body.ticket, address_of(request))
        )

    return router


def _welcome(request: Request, lectures: LectureRegistry, joined: Joined, *, remember: bool = True) -> JSONResponse:
    """Respond with the member's identity and room key. Members whom a course identifies need no lecture cookie."""
    session, member = joined.session, joined.member
    document = {
        "class": session.state.id,
        "code": format_code(session.state.code),
        "member": member.id,
        "role": member.role,
        "name": member.name,
        "renamed": joined.renamed,
        "seat": session.seat(member, session.state.round.shown_room).model_dump(),
    }
    answer = JSONResponse(document, 201 if joined.is_new else 200, headers=NO_STORE)
    if remember:
        set_cookie(request, answer, cookie_of(session.state.id), *lectures.token(session, member))
    return answer


ROUTERS: Final = (instructor_router, opening_router, joining_router)
