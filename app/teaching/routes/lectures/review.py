"""The page on which a class reviews a lecture that has ended, and the route that opens its runs."""

from __future__ import annotations

from http import HTTPStatus

from fastapi import APIRouter, Request
from pydantic import Field
from starlette.responses import HTMLResponse, JSONResponse

from app.common.errors import RequestError
from app.common.http.rate_limits import TokenBucket, address_of, too_many
from app.common.templates import TranslatedTexts
from app.common.texts import Errors, Legal
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.turns import wait_for_turn
from app.lab.routes.scenario_texts import ScenarioTexts, resolve_links
from app.teaching.context import Context
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.lectures.review.rounds import Reviews, count_problems, count_votes
from app.teaching.lectures.review.texts import ReviewTexts
from app.teaching.lectures.session import LectureSession
from app.teaching.routes.lectures.requests import LectureAuth
from app.teaching.routes.requests import NO_STORE, Body


class OpenRunRequest(Body):
    """A request for a copy of a run. Rounds and their runs are numbered from 0."""

    round: int = Field(ge=0)
    run: int = Field(ge=0)


def review_router(context: Context, lectures: LectureRegistry) -> APIRouter:
    """Create the routes for reviewing a lecture."""
    router = APIRouter()
    auth, reviews = LectureAuth(context, lectures), Reviews()
    openings = TokenBucket(context.settings.max_openings)

    def admit(request: Request, identity: str) -> LectureSession:
        session = lectures.find(identity)
        if not auth.courses.may_review(request, session):
            raise RequestError("not_a_member", ReviewTexts.not_admitted(), where="cookie", status=401)
        if not session.state.ended:
            raise RequestError("not_ended", ReviewTexts.not_ended(), where="class", status=409)
        return session

    @router.get("/classes/{identity}/review", response_class=HTMLResponse)
    async def page(request: Request, identity: str) -> HTMLResponse:
        """Render what was presented in a lecture that has ended, with the class's votes."""
        session, words = admit(request, identity), context.words(request)
        state = session.state
        rounds = [(each, await reviews.read(session, each)) for each in state.rounds]
        await wait_for_turn()
        # The lecture or the member may have been deleted in the meantime.
        admit(request, identity)
        course, _ = auth.courses.assignment_of(state)
        response = context.templates.page(
            "teaching/review.html",
            words,
            lecture=identity,
            title=state.settings.title,
            course=state.public_course,
            is_staff=auth.courses.staff(request, course) is not None,
            rounds=[
                (number, taught.title, reviewed, count_votes(state, taught, reviewed), count_problems(state, taught))
                for number, (taught, reviewed) in enumerate(rounds)
            ],
            resolve_links=resolve_links,
            texts=TranslatedTexts(ReviewTexts, words),
            labels=TranslatedTexts(ScenarioTexts, words),
        )
        response.headers.update(NO_STORE)
        return response

    @router.post("/api/classes/{identity}/review/rooms")
    async def open_run(request: Request, identity: str) -> JSONResponse:
        """Open a copy of a reviewed run in a sandbox room, which doesn't belong to the lecture."""
        body = await auth.body(request, OpenRunRequest)
        session, words = admit(request, identity), context.words(request)
        if wait_s := openings.take(address_of(request)):
            legal = Legal.most_rooms_a_minute(openings.most)
            raise too_many("openings_limit", Errors.too_many_openings(wait_s), legal, wait_s)
        rounds = session.state.rounds
        runs = (await reviews.read(session, rounds[body.round])).runs if body.round < len(rounds) else []
        if body.run >= len(runs):
            raise RequestError("unknown_run", ReviewTexts.no_such_run(), where="run", status=HTTPStatus.NOT_FOUND)
        wanted = OpenRoomRequest(script=runs[body.run].script)
        # A whole class may share one address, so these requests wait in the lecture's queue instead of being refused.
        async with session.forking:
            await wait_for_turn()
            context.rooms.check_space()
            room = await open_room(wanted, context.catalogue, context.settings, context.metrics, context.workers, words)
            await context.rooms.keep(room)
        return JSONResponse({"room": room.id, "key": room.control}, HTTPStatus.CREATED, NO_STORE)

    return router
