"""HTML pages for doing and reviewing homework."""

from __future__ import annotations

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, RedirectResponse

from app.teaching.context import Context


def homework_pages_router(context: Context) -> APIRouter:
    """Create the routes for the homework pages."""
    router = APIRouter(prefix="/homework", default_response_class=HTMLResponse)

    @router.get("")
    async def student(request: Request) -> HTMLResponse:
        """Render the student page. The homework code is in the URL fragment, which servers do not log."""
        return context.templates.page(
            "teaching/homework.html", context.words(request), script="student", width="door", in_assignment=True
        )

    @router.get("/new")
    async def new() -> RedirectResponse:
        """Redirect to the courses, where new homework is set."""
        return RedirectResponse(f"{context.settings.root_path}/courses")

    @router.get("/results")
    async def results(request: Request) -> HTMLResponse:
        """Render the results page. The API checks access when the page loads its data."""
        return context.templates.page("teaching/homework.html", context.words(request), script="results", width="wide")

    return router
