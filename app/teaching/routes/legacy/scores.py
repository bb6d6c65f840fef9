"""The route that resends the scores of a homework. The course's page uses `app.teaching.routes.lti.status`."""

from __future__ import annotations

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse

from app.teaching.context import Context
from app.teaching.lti.scores import OVERWRITING
from app.teaching.routes.homework.instructor import results_response
from app.teaching.routes.homework.requests import HomeworkAuth
from app.teaching.routes.requests import EmptyRequest


def scores_router(context: Context) -> APIRouter:
    """Create the route."""
    router, auth = APIRouter(prefix="/api/homework/{identity}"), HomeworkAuth(context)

    @router.post("/scores")
    async def resend_scores(request: Request, identity: str) -> JSONResponse:
        """Resend the scores that have not reached the LMS gradebook."""
        await auth.body(request, EmptyRequest)
        homework = auth.managed(request, identity)
        if (linked := context.connections.find_link(homework.state.course, identity)) is not None:
            # A grade that a teacher entered in the platform is replaced only from the course page, which says so.
            refusals = {delivery.refusal for delivery in linked[1].deliveries.values()} - OVERWRITING
            context.grade_sync.check(*linked, refusals)
        return results_response(context, homework)

    return router
