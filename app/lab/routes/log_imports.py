"""Routes for uploading the logs of other Raft implementations. Each run in a log gets its own page.

A log in an unknown format is stored too, and its page asks for a pattern to parse it with.
"""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import AsyncIterator
from http import HTTPStatus
from typing import Final
from urllib.parse import parse_qs

from fastapi import APIRouter, Depends, Request
from starlette.responses import HTMLResponse, JSONResponse, RedirectResponse, Response

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin, check_type
from app.common.http.rate_limits import JobLimit, TokenBucket, address_of, too_many
from app.common.http.request_body import read_body
from app.common.security import new_token
from app.common.texts import Errors, Legal
from app.common.workers import Workers
from app.lab.context import LabContext
from app.lab.offline.log_reading import MAX_LOG_BYTES, MAX_PATTERN_LENGTH, ParsedLog, page_of, read_again, read_first
from app.lab.offline.page import policy_of

MAX_CACHED: Final = 16
"""The maximum number of cached logs, and of cached pages. The oldest is evicted first."""
MAX_JOBS: Final = 8
"""The requests in progress for one address. Each can take seconds, and keeps a log in memory."""
MAX_NAME_LENGTH: Final = 80
SERVER_TAG: Final = "orbital.server"
"""The key in the ASGI scope of a prefix for tokens, by which other servers find the one that has the log."""
LOG_TYPE: Final = "application/x-ndjson"


class Imports:
    """A cache of recently uploaded logs, keyed by token, and of their pages."""

    def __init__(self) -> None:
        self._logs: OrderedDict[str, tuple[str, ParsedLog]] = OrderedDict()
        self._pages: OrderedDict[tuple[str, int], str] = OrderedDict()

    async def take(self, workers: Workers, content: bytes, name: str, prefix: str = "") -> str:
        """Parse and store a log, and return its token. Raises RequestError."""
        answer = await workers.submit(read_first, content, name)
        if answer.line and not answer.wants_pattern:
            where = f"line {answer.line}"
            raise RequestError(
                "bad_log", Errors.bad_log_line(line=answer.line, reason=answer.says), where=where, status=422
            )
        token = prefix + new_token()
        self._logs[token] = name, answer
        if len(self._logs) > MAX_CACHED:
            self._logs.popitem(last=False)
        return token

    async def read(self, workers: Workers, token: str, pattern: str) -> ParsedLog:
        """Parse a stored log again with a pattern. Raises RequestError."""
        name, before = self.log(token)
        if before.page:
            return before
        answer = await workers.submit(read_again, before.packed, pattern)
        if not answer.line:
            self._logs[token] = name, answer
        return answer

    def log(self, token: str) -> tuple[str, ParsedLog]:
        """Return the name and parse result of a stored log. Raises RequestError."""
        found = self._logs.get(token)
        if found is None:
            says = Errors.log_expired()
            raise RequestError("unknown_page", says, where="page", status=404)
        return found

    async def page(self, workers: Workers, token: str, number: int) -> str:
        """Return the page for one run of a log. Raises RequestError."""
        name, answer = self.log(token)
        if not 1 <= number <= len(answer.verdicts):
            raise RequestError("unknown_run", Errors.no_such_run(), where="run", status=404)
        page = self._pages.get((token, number))
        if page is None:
            page = await workers.submit(page_of, answer, name, number)
            self._pages[token, number] = page
            if len(self._pages) > MAX_CACHED:
                self._pages.popitem(last=False)
        return page


def imports_router(context: LabContext) -> APIRouter:
    """Create the routes for uploading and viewing logs."""
    imports, jobs = Imports(), JobLimit(min(MAX_JOBS, context.settings.max_jobs))

    async def admit(request: Request) -> AsyncIterator[None]:
        with jobs.admit(request):
            yield

    def workers(request: Request) -> Workers:
        return context.workers.for_visitor(address_of(request))

    router = APIRouter(dependencies=[Depends(admit)])
    allowance = TokenBucket(context.settings.max_openings)

    def check_rate(request: Request) -> None:
        wait_s = allowance.take(address_of(request))
        if wait_s:
            says = Errors.too_many_logs()
            raise too_many("openings_limit", says, Legal.most_logs_a_minute(allowance.most), wait_s)

    @router.post("/api/imports")
    async def take(request: Request, name: str = "log") -> JSONResponse:
        """Accept a log upload and return the URL of its page."""
        _check_sender(context, request)
        check_rate(request)
        prefix = request.scope.get(SERVER_TAG, "")
        token = await imports.take(workers(request), await _log(request), name[:MAX_NAME_LENGTH], prefix)
        return JSONResponse({"page": f"/imports/{token}"}, 201)

    @router.get("/imports/{token}")
    async def show(request: Request, token: str) -> HTMLResponse:
        """Show a dashboard, the log's only run, a list of its runs, or a pattern form if it could not be parsed."""
        name, answer = imports.log(token)
        if answer.page:
            return _recorded(answer.page)
        if len(answer.verdicts) == 1:
            return _recorded(await imports.page(workers(request), token, 1))
        template = "lab/import_runs.html" if answer.verdicts else "lab/import_pattern.html"
        return context.templates.page(template, context.words(request), name=name, token=token, answer=answer)

    @router.post("/imports/{token}")
    async def read(request: Request, token: str) -> Response:
        """Parse a log with the submitted pattern. The token is the only authorization needed."""
        check_rate(request)
        name, _ = imports.log(token)
        form = parse_qs((await read_body(request, 3 * MAX_PATTERN_LENGTH)).decode("utf-8", "replace"))
        answer = await imports.read(workers(request), token, form.get("pattern", [""])[0])
        if not answer.line:
            return RedirectResponse(f"{context.settings.root_path}/imports/{token}", HTTPStatus.SEE_OTHER)
        words = context.words(request)
        return context.templates.page("lab/import_pattern.html", words, 422, name=name, token=token, answer=answer)

    @router.get("/imports/{token}/{number}")
    async def show_run(request: Request, token: str, number: int) -> HTMLResponse:
        """Show one run of a log that contains several."""
        return _recorded(await imports.page(workers(request), token, number))

    return router


def _recorded(page: str) -> HTMLResponse:
    return HTMLResponse(page, headers={"Content-Security-Policy": policy_of(page), "Cache-Control": "no-store"})


def _check_sender(context: LabContext, request: Request) -> None:
    """Check the upload's origin and content type. Raises RequestError."""
    check_origin(request, context.settings, Errors.origin_cannot_import)
    check_type(request, LOG_TYPE, Errors.body_not_a_log())


async def _log(request: Request) -> bytes:
    """Read the uploaded log, enforcing the size limit. Raises RequestError."""
    try:
        return await read_body(request, MAX_LOG_BYTES)
    except RequestError as error:
        if error.status != HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
            raise
        says, legal = Errors.log_too_large(f"{MAX_LOG_BYTES:,}"), Legal.most_bytes_of_log(f"{MAX_LOG_BYTES:,}")
        raise RequestError("too_large", says, where="body", legal=legal, status=413) from None
