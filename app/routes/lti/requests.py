"""Helpers for LTI requests: form parsing, the lab's base URL and error pages."""

from __future__ import annotations

from typing import Any, Final
from urllib.parse import parse_qsl

from fastapi import Request
from starlette.responses import HTMLResponse

from app.context import Context
from app.errors import RequestError
from app.http.own_pages import check_type
from app.http.request_body import read_body
from app.routes.classes.requests import NO_STORE
from app.texts import Launches

MAX_FORM_BYTES: Final = 256 * 1024
FORM: Final = "application/x-www-form-urlencoded"


class HomeworkDeletedError(RequestError):
    """A launch of a link whose homework was deleted. Retrying cannot help, so the error includes other advice."""

    def __init__(self, says: str, advice: str) -> None:
        super().__init__("homework_deleted", says, where="launch", status=410)
        self.advice = advice


async def read_form(request: Request) -> dict[str, str]:
    """Return the form fields, or the query parameters of a GET request. Raises RequestError."""
    if request.method == "GET":
        return dict(request.query_params)
    check_type(request, FORM)
    body = await read_body(request, MAX_FORM_BYTES)
    return dict(parse_qsl(body.decode("utf-8", "replace"), keep_blank_values=True))


def home_of(request: Request) -> str:
    """Return the lab's public base URL."""
    root: str = request.scope.get("root_path", "")
    return f"{request.url.scheme}://{request.url.netloc}{root}"


def tell(context: Context, request: Request, error: RequestError) -> HTMLResponse:
    """Render the error page for a failed launch."""
    context.metrics.errors.labels(error.code).inc()
    words = context.words(request)
    says = error.spoken(words).says
    title: str = Launches.title()
    then: str = Launches.again()
    if isinstance(error, HomeworkDeletedError):
        title, then = Launches.homework_unavailable(), error.advice
    page = context.templates.page(
        "lti_note.html", words, error.status, title=title, says=says, then=then, code=error.code
    )
    page.headers.update(error.headers)
    return page


def fresh_page(context: Context, request: Request, template: str, **values: Any) -> HTMLResponse:  # noqa: ANN401 - template values
    """Render a page that must not be cached, because it may contain secrets."""
    page = context.templates.page(template, context.words(request), **values)
    page.headers.update(NO_STORE)
    return page
