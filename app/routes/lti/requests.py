"""Requests of learning platforms: their forms, our own address, and what is said when a launch fails."""

from __future__ import annotations

from typing import Any, Final
from urllib.parse import parse_qsl

from fastapi import Request
from starlette.responses import HTMLResponse

from app.context import Context
from app.errors import RequestError
from app.http.own_pages import check_type
from app.http.request_body import read_body
from app.routes.classes.requests import FRESH
from app.texts import Launches

LARGEST_FORM: Final = 256 * 1024
FORM: Final = "application/x-www-form-urlencoded"


class HomeworkDeletedError(RequestError):
    """A launch of a link whose homework is gone. Trying again cannot help, so it carries its own advice."""

    def __init__(self, says: str, advice: str) -> None:
        super().__init__("homework_deleted", says, where="launch", status=410)
        self.advice = advice


async def read_form(request: Request) -> dict[str, str]:
    """The fields of a form, or of the address where there is none. Raises RequestError."""
    if request.method == "GET":
        return dict(request.query_params)
    check_type(request, FORM)
    body = await read_body(request, LARGEST_FORM)
    return dict(parse_qsl(body.decode("utf-8", "replace"), keep_blank_values=True))


def home_of(request: Request) -> str:
    """Where browsers find the lab, as a platform has to know it."""
    root: str = request.scope.get("root_path", "")
    return f"{request.url.scheme}://{request.url.netloc}{root}"


def tell(context: Context, request: Request, error: RequestError) -> HTMLResponse:
    """A page for the person who followed a link in a course."""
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


def fresh_page(context: Context, request: Request, template: str, **values: Any) -> HTMLResponse:  # noqa: ANN401 - of the page
    """A page that nobody keeps: something secret may be in it."""
    page = context.templates.page(template, context.words(request), **values)
    page.headers.update(FRESH)
    return page
