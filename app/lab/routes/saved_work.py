"""The route that judges a student's work, and packs it into one file.

The browser keeps the traces of a student who works alone, because nothing on the server says whose a room is.
"""

from __future__ import annotations

import asyncio
import sys
from dataclasses import replace
from typing import Final

from fastapi import APIRouter, Request
from pydantic import BaseModel, ConfigDict, Field
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin
from app.common.http.rate_limits import JobLimit, address_of
from app.common.texts import Errors, Legal
from app.lab.context import LabContext
from app.lab.live.opening import look_up_scenario
from app.lab.offline.saved_work import BROWSER_ID, save_work
from app.lab.routes.bodies import parse_body
from app.learning.judging.compile import assignment_of
from app.learning.practice.saved_attempts import SavedAttempt
from raft_core.trace.read import read_header

MAX_TRACES: Final = 500
MAX_ATTEMPTS: Final = 1_000
MAX_NOTES: Final = 1_000_000
EXAMPLE: Final = '{"traces": [".."], "name": ".."}'


class SaveWorkRequest(BaseModel):
    """The traces and attempts of one lesson, the name that the student has typed, and the ID of their browser."""

    model_config = ConfigDict(extra="forbid", strict=True)

    traces: list[str] = Field(max_length=MAX_TRACES)
    name: str = Field("", max_length=80)
    browser: str = Field("", pattern=BROWSER_ID)
    attempts: list[SavedAttempt] = Field(default_factory=list, max_length=MAX_ATTEMPTS)
    notes: str = Field("", max_length=MAX_NOTES)


def saved_work_router(context: LabContext) -> APIRouter:
    """Create the route."""
    router = APIRouter()
    jobs = JobLimit(context.settings.max_jobs)

    @router.post("/api/saved-work")
    async def saved_work(request: Request) -> JSONResponse:
        """Return the file with some work on one lesson, and the result of each scenario."""
        check_origin(request, context.settings, Errors.origin_cannot_open)
        body, words = await parse_body(request, SaveWorkRequest, EXAMPLE), context.words(request)
        headers = [each for text in body.traces if (each := read_header(text.partition("\n")[0]))]
        first = headers[0].lesson if headers else next((each.scenario for each in body.attempts), "")
        if not first:
            raise RequestError("no_work", Errors.not_a_recording(), where="traces", legal=Legal.recording(), status=422)
        lesson, _ = look_up_scenario(context.catalogue.spoken(words.tag), first.partition("/")[0])
        history, named = context.library.history, {each.revision for each in headers}
        async with jobs.queue(request):
            # Parsing a revision is slow. A browser has no threads.
            for revision in named if sys.platform != "emscripten" else ():
                await asyncio.to_thread(history.preload, lesson.id, revision)
            revisions = [
                replace(each, scenarios=each.translations.get(words.tag, each).scenarios)
                for each in history.revisions(lesson.id, named)
            ]
            assignment, name = assignment_of(revisions[0], None, revisions), " ".join(body.name.split())
            workers = context.workers.for_visitor(address_of(request))
            arguments = assignment, lesson, body.traces, name, context.signer, words, body.browser, body.attempts
            work = await workers.submit(save_work, *arguments, (), body.notes)
        return JSONResponse(work, headers={"Cache-Control": "no-store"})

    return router
