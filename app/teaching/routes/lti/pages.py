"""Form parsing and page rendering for the LTI routes."""

from __future__ import annotations

from typing import Any, Final

from fastapi import Request
from starlette.responses import HTMLResponse

from app.common.errors import RequestError
from app.common.http.own_pages import check_type
from app.common.http.request_body import parse_form, read_body
from app.common.texts import Launches
from app.teaching.context import Context
from app.teaching.lti.errors import LaunchError
from app.teaching.routes.requests import NO_STORE

MAX_FORM_BYTES: Final = 256 * 1024
FORM_TYPE: Final = "application/x-www-form-urlencoded"


async def read_form(request: Request) -> dict[str, str]:
    """Return the form fields, or the query parameters of a GET request. Raises RequestError."""
    if request.method == "GET":
        return dict(request.query_params)
    check_type(request, FORM_TYPE)
    return parse_form(await read_body(request, MAX_FORM_BYTES))


def base_url_of(request: Request) -> str:
    """Return the lab's public base URL."""
    root: str = request.scope.get("root_path", "")
    return f"{request.url.scheme}://{request.url.netloc}{root}"


def error_page(context: Context, request: Request, error: RequestError) -> HTMLResponse:
    """Render the page for a failed launch."""
    context.metrics.errors.labels(error.code).inc()
    words = context.words(request)
    title, advice = (
        (error.title, error.advice) if isinstance(error, LaunchError) else (Launches.title(), Launches.again())
    )
    values = {"title": title, "message": error.spoken(words).says, "advice": advice, "code": error.code}
    page = context.templates.page("teaching/lti/error.html", words, error.status, **values)
    page.headers.update(error.headers)
    return page


def uncached_page(context: Context, request: Request, template: str, **values: Any) -> HTMLResponse:  # noqa: ANN401 - template values
    """Render a page that must not be cached, because it may contain secrets."""
    page = context.templates.page(template, context.words(request), **values)
    page.headers.update(NO_STORE)
    return page
