"""The HTTP API for the members of a lecture."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.texts import Errors, Legal
from app.teaching.auth.tokens import cookie_of, delete_cookie
from app.teaching.context import Context
from app.teaching.courses.ownership import ownership_of
from app.teaching.courses.texts import CourseErrors
from app.teaching.lectures import actions, documents, voting
from app.teaching.lectures.actions import PRESENTING
from app.teaching.lectures.gradebook import lesson_of
from app.teaching.lectures.records import LectureSwitched
from app.teaching.lectures.registry import TICKET_S, LectureRegistry
from app.teaching.lectures.snapshot import earlier_scene, snapshot_of
from app.teaching.roster.names import read_title
from app.teaching.routes.lectures.problems import demonstrations_router, problems_router
from app.teaching.routes.lectures.puzzles import puzzles_router
from app.teaching.routes.lectures.requests import (
    AnswerRequest,
    ClosedVoteRequest,
    CloseVoteRequest,
    ControlRequest,
    CustomQuestionRequest,
    ExploreRequest,
    HandRequest,
    LectureAuth,
    MoveLectureRequest,
    RevealRequest,
    RoleRequest,
    UpdateLectureRequest,
    new_room,
)
from app.teaching.routes.requests import NO_STORE, EmptyRequest


def lecture_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for all members of a lecture."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = LectureAuth(context, lectures)

    @router.get("")
    async def whole(request: Request, identity: str) -> JSONResponse:
        """Return the member's view of the lecture, the same as the WebSocket's first frame."""
        session, member = auth.member(request, identity, may_be_over=True)
        await session.load_room(session.state.round.room)
        auth.check_still_member(request, identity)
        document = documents.lecture_document(snapshot_of(session), member)
        return JSONResponse(document.model_dump(mode="json"), headers=NO_STORE)

    @router.post("/explore")
    async def explore(request: Request, identity: str) -> JSONResponse:
        """Open a private room for the student."""
        body = await auth.body(request, ExploreRequest)
        session, member = auth.member(request, identity)
        seat, is_new = await actions.explore(
            session, member, context.words(request), anew=body.anew, branch=body.branch, position=body.position
        )
        auth.check_still_member(request, identity)
        return JSONResponse({"seat": seat.model_dump()}, 201 if is_new else 200)

    @router.post("/return")
    async def come_back(request: Request, identity: str) -> JSONResponse:
        """Return the key to the presenter's room, so that the student can follow again."""
        await auth.body(request, EmptyRequest)
        session, member = auth.member(request, identity)
        await session.room()
        auth.check_still_member(request, identity)
        return JSONResponse({"seat": session.seat(member, session.state.round.shown_room).model_dump()})

    @router.post("/leave")
    async def leave(request: Request, identity: str) -> JSONResponse:
        """Delete the browser's lecture cookie. The member's work is kept."""
        await auth.body(request, EmptyRequest)
        answer = JSONResponse({})
        delete_cookie(request, answer, cookie_of(identity), in_frames=context.lti.is_used)
        return answer

    @router.post("/hand")
    async def raise_hand(request: Request, identity: str) -> JSONResponse:
        """Raise or lower the student's hand."""
        body = await auth.body(request, HandRequest)
        session, member = auth.member(request, identity, "learner")
        await actions.raise_hand(session, member, body.up)
        return JSONResponse({"up": body.up})

    @router.post("/answer")
    async def answer(request: Request, identity: str) -> JSONResponse:
        """Answer a custom question from the presenter."""
        body = await auth.body(request, AnswerRequest)
        session, member = auth.member(request, identity, "learner")
        await voting.answer_custom_question(session, member, body.question, body.choice)
        return JSONResponse({})

    @router.post("/control")
    async def hand(request: Request, identity: str) -> JSONResponse:
        """Grant, revoke or give back control of the presenter's room."""
        body = await auth.body(request, ControlRequest)
        session, member = auth.member(request, identity)
        await actions.hand(session, member, body.member)
        return JSONResponse(actions.head_of(session).model_dump())

    return router


def presenting_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for presenters."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = LectureAuth(context, lectures)

    @router.patch("")
    async def switch(request: Request, identity: str) -> JSONResponse:
        """Change the lecture's title, or its locked, frozen, names-hidden and follow-me flags."""
        body = await auth.body(request, UpdateLectureRequest)
        session = auth.session(request, identity, *PRESENTING)
        if body.title is not None:
            await auth.courses.change(request, session.state, {"title": read_title(body.title)})
        switches = LectureSwitched(
            locked=body.locked, frozen=body.frozen, names_hidden=body.names_hidden, follow_me=body.follow_me
        )
        await actions.switch(session, switches)
        return JSONResponse(actions.head_of(session).model_dump())

    @router.post("/reveal")
    async def reveal(request: Request, identity: str) -> JSONResponse:
        """Show or hide a question's results for the students."""
        body = await auth.body(request, RevealRequest)
        session = auth.session(request, identity, *PRESENTING)
        return JSONResponse((await actions.reveal(session, body.question, body.revealed)).model_dump())

    @router.get("/rounds/{number}")
    async def earlier(request: Request, identity: str, number: int) -> JSONResponse:
        """Return the results of an earlier scenario. Rounds are numbered from 0."""
        session = auth.session(request, identity, *PRESENTING, may_be_over=True)
        rounds = session.state.rounds
        if not 0 <= number < len(rounds):
            legal = Legal.positions(len(rounds) - 1)
            raise RequestError("unknown_round", Errors.no_such_round(), legal=legal, status=404)
        lesson = await lesson_of(session, rounds[number], context.library.history)
        scenario = lesson.scenario(rounds[number].scenario or "") if lesson is not None else None
        return JSONResponse(documents.earlier_document(earlier_scene(session, number, scenario)), headers=NO_STORE)

    @router.post("/room")
    async def move(request: Request, identity: str) -> JSONResponse:
        """Move the class to a new room, with the same or another lesson."""
        body = await auth.body(request, MoveLectureRequest)
        session, member = auth.member(request, identity, *PRESENTING)
        room = await new_room(context, request, body, session.state.course)
        await actions.move(session, room)
        auth.check_still_member(request, identity)
        return JSONResponse({"seat": session.seat(member, room.id).model_dump()})

    @router.post("/call")
    async def call(request: Request, identity: str) -> JSONResponse:
        """Call all exploring students back to the presenter's room."""
        await auth.body(request, EmptyRequest)
        session = auth.session(request, identity, *PRESENTING)
        session.subscribers.call()
        return JSONResponse({})

    @router.post("/end")
    async def end(request: Request, identity: str) -> JSONResponse:
        """End the lecture."""
        await auth.body(request, EmptyRequest)
        session = auth.session(request, identity, "owner")
        await actions.end(session)
        owner = ownership_of(session.state)
        context.courses.work_arrived(owner.course, owner.assignment, None)
        return JSONResponse({})

    return router


def voting_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes with which presenters run votes."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = LectureAuth(context, lectures)

    @router.post("/vote")
    async def close_vote(request: Request, identity: str) -> JSONResponse:
        """Close a vote, or start or cancel its countdown."""
        body = await auth.body(request, CloseVoteRequest)
        session = auth.session(request, identity, *PRESENTING)
        if body.seconds == 0:
            await voting.close_vote(session, body.question, body.hold)
        else:
            voting.count_down(session, body.question, body.seconds, body.hold)
        return JSONResponse(actions.head_of(session).model_dump())

    @router.post("/vote/again")
    async def vote_again(request: Request, identity: str) -> JSONResponse:
        """Open a second round of a closed vote."""
        body = await auth.body(request, ClosedVoteRequest)
        session = auth.session(request, identity, *PRESENTING)
        await voting.vote_again(session, body.question)
        return JSONResponse(actions.head_of(session).model_dump())

    @router.post("/vote/outcome")
    async def show_outcome(request: Request, identity: str) -> JSONResponse:
        """Show the results of a closed vote, and let the run continue."""
        body = await auth.body(request, ClosedVoteRequest)
        session = auth.session(request, identity, *PRESENTING)
        await voting.show_outcome(session, body.question)
        return JSONResponse(actions.head_of(session).model_dump())

    @router.post("/questions")
    async def ask_custom_question(request: Request, identity: str) -> JSONResponse:
        """Ask the class a custom question."""
        body = await auth.body(request, CustomQuestionRequest)
        session = auth.session(request, identity, *PRESENTING)
        poll = await voting.ask_custom_question(session, body.prompt, body.options)
        return JSONResponse({"question": poll.id}, 201)

    return router


def members_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes with which presenters manage members."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = LectureAuth(context, lectures)

    @router.post("/members/{other}/ticket")
    async def ticket(request: Request, identity: str, other: str) -> JSONResponse:
        """Issue a ticket with which a member can rejoin on another device."""
        await auth.body(request, EmptyRequest)
        session = auth.session(request, identity, *PRESENTING)
        if not session.state.admits_by_name and actions.member_of(session, other).role == "owner":
            # A ticket would outlast the revocation of the staff member who used it.
            raise RequestError("not_allowed", CourseErrors.staff_need_links(), where="member", status=409)
        return JSONResponse({"ticket": lectures.ticket(session, other), "minutes": TICKET_S // 60}, headers=NO_STORE)

    @router.post("/members/{other}/hand")
    async def lower_hand(request: Request, identity: str, other: str) -> JSONResponse:
        """Lower or raise a student's hand."""
        body = await auth.body(request, HandRequest)
        session = auth.session(request, identity, *PRESENTING)
        await actions.raise_hand(session, actions.member_of(session, other), body.up)
        return JSONResponse({})

    @router.post("/members/{other}/role")
    async def set_role(request: Request, identity: str, other: str) -> JSONResponse:
        """Change a member's role to presenter or learner."""
        body = await auth.body(request, RoleRequest)
        session = auth.session(request, identity, "owner")
        auth.courses.require_owner(request, ownership_of(session.state).course)
        await actions.set_role(session, other, body.role)
        await context.courses.link_members(session.state)
        return JSONResponse({})

    @router.post("/members/{other}/remove")
    async def remove(request: Request, identity: str, other: str) -> JSONResponse:
        """Remove a member from the lecture."""
        await auth.body(request, EmptyRequest)
        session = auth.session(request, identity, *PRESENTING)
        await actions.remove(session, other)
        await context.courses.link_members(session.state)
        return JSONResponse({})

    return router


ROUTERS: Final = (
    lecture_router,
    presenting_router,
    voting_router,
    members_router,
    problems_router,
    demonstrations_router,
    puzzles_router,
)
