"""HTML pages for joining, creating and monitoring a lecture. Their scripts load the data from the API."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, RedirectResponse

from app.learning.lessons.document import catalogue_document
from app.teaching.context import Context

MAX_CODE_LENGTH: Final = 12
"""The maximum length of a typed join code, including spaces and dashes."""


def lecture_pages_router(context: Context) -> APIRouter:
    """Create the routes for the lecture pages."""
    router = APIRouter(default_response_class=HTMLResponse)

    @router.get("/teach")
    async def teach() -> RedirectResponse:
        """Redirect to the first tab of the Teach page."""
        return RedirectResponse(f"{context.settings.root_path}/classroom")

    @router.get("/classroom")
    async def new_lecture(request: Request, lesson: str = "", scenario: str = "") -> HTMLResponse:
        """Render the Teach page with the form that starts a lecture."""
        words = context.words(request)
        lessons = catalogue_document(context.catalogue.spoken(words.tag))
        return context.templates.page("teaching/teach.html", words, lessons=lessons, wanted=f"{lesson}/{scenario}")

    @router.get("/join")
    async def join(request: Request, code: str = "") -> HTMLResponse:
        """Render the join form. Join links put the code in the URL fragment, which servers do not log."""
        return context.templates.page("teaching/join.html", context.words(request), code=code[:MAX_CODE_LENGTH].upper())

    @router.get("/class")
    async def dashboard(request: Request) -> HTMLResponse:
        """Render the dashboard. The lecture ID is in the URL fragment, and the API checks access."""
        return context.templates.page("teaching/lecture.html", context.words(request))

    return router
