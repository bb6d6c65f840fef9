"""Routes for class grades: dashboard totals, LMS exports and the class list."""

from __future__ import annotations

import json
from base64 import b64encode
from collections.abc import Awaitable
from dataclasses import asdict
from typing import Any, Final, Literal

from fastapi import APIRouter, Request
from pydantic import Field
from starlette.responses import JSONResponse

from app.classroom.actions import PRESENTING, member_of
from app.classroom.classes import Classes
from app.classroom.gradebook import grades
from app.classroom.session import ClassSession
from app.context import Context
from app.errors import RequestError, as_sentence, message_of
from app.grading.formats.canvas import GradebookError
from app.grading.formats.dashboard import REPORTS, TOTALS, TOTALS_CSV, Graded, GradeRequest
from app.grading.formats.exports import ExportError
from app.languages import Words
from app.roster.class_list import list_document, read_class_list
from app.routes.classes.requests import MAX_TABLE_BYTES, NO_STORE, Body, ClassAuth

MAX_POINTS: Final = 10_000
ENDINGS: Final = {
    TOTALS_CSV: "-totals.csv",
    "canvas-csv": "-canvas.csv",
    "moodle-csv": "-moodle.csv",
    REPORTS: "-reports.zip",
}


class Points(Body):
    """Overrides for the grading rubric. Omitted fields keep the lesson's values."""

    goals: float | None = Field(None, ge=0, le=MAX_POINTS)
    questions: float | None = Field(None, ge=0, le=MAX_POINTS)
    participation: float | None = Field(None, ge=0, le=MAX_POINTS)
    total: float | None = Field(None, gt=0, le=MAX_POINTS)
    late_per_day: float | None = Field(None, ge=0, le=100)
    unsigned: float | None = Field(None, ge=0, le=100)


class GradesRequest(Body):
    """A request for grades. The Canvas format also needs the exported gradebook to fill in."""

    form: Literal["totals", "totals-csv", "canvas-csv", "moodle-csv", "reports"]
    lesson: str | None = Field(None, max_length=200)
    points: Points = Points()
    gradebook: str | None = None

    def options(self, words: Words) -> GradeRequest:
        """Return the grading options, with warnings in the language of `words`."""
        points = self.points.model_dump(exclude_none=True)
        return GradeRequest(self.form, True, self.lesson, points, self.gradebook, words.tag)


async def answer(
    making: Awaitable[Graded], body: GradesRequest, code: str, listed: dict[str, Any], expires_at: int
) -> JSONResponse:
    """Respond with the totals and the class list, or with a file. Raises RequestError if the export fails."""
    try:
        made = await making
    except (ExportError, GradebookError) as error:
        raise RequestError("bad_grades", as_sentence(message_of(error)), where="form", status=422) from None
    if body.form == TOTALS:
        return JSONResponse({**json.loads(made.content), "list": listed, "expires_at": expires_at}, headers=NO_STORE)
    name = f"orbital-raft-{code}-with-names{ENDINGS[body.form]}"
    file = {"name": name, "content": b64encode(made.content).decode(), "notes": list(made.notes)}
    return JSONResponse(file, headers=NO_STORE)


class ClassListRequest(Body):
    """A request to set the class list. Empty text removes it."""

    text: str


class IdentifyRequest(Body):
    """A request to link a member to a class list entry. With null, the member is matched by name."""

    entry: str | None = Field(max_length=400)


def grades_router(context: Context, classes: Classes) -> APIRouter:
    """Create the routes for grades and the class list."""
    router = APIRouter(prefix="/api/classes/{identity}")
    auth = ClassAuth(context, classes)

    @router.post("/grades")
    async def make(request: Request, identity: str) -> JSONResponse:
        """Grade all students, and return the totals or a file."""
        body = await auth.body(request, GradesRequest, MAX_TABLE_BYTES)
        session = auth.session(request, identity, *PRESENTING, may_be_over=True)
        options = body.options(context.words(request))
        making = grades(session, context.signer, context.workers, context.library.history, options)
        return await answer(making, body, session.state.code, _list_document(session), classes.expires_at(session))

    @router.get("/retention")
    async def retention(request: Request, identity: str) -> JSONResponse:
        """Return when the class and its grades will be deleted."""
        session = auth.session(request, identity, *PRESENTING, may_be_over=True)
        return JSONResponse({"expires_at": classes.expires_at(session)}, headers=NO_STORE)

    @router.put("/list")
    async def keep_list(request: Request, identity: str) -> JSONResponse:
        """Replace the class list."""
        body = await auth.body(request, ClassListRequest, MAX_TABLE_BYTES)
        session = auth.session(request, identity, *PRESENTING, may_be_over=True)
        people = read_class_list(body.text)
        async with session.lock:
            await session.log.write("listed", people=[asdict(person) for person in people])
        return JSONResponse(_list_document(session), headers=NO_STORE)

    @router.put("/members/{other}/entry")
    async def identify(request: Request, identity: str, other: str) -> JSONResponse:
        """Link a member to a class list entry."""
        body = await auth.body(request, IdentifyRequest)
        session = auth.session(request, identity, *PRESENTING, may_be_over=True)
        found = member_of(session, other)
        async with session.lock:
            await session.log.write("identified", member=found.id, entry=body.entry)
        return JSONResponse(_list_document(session), headers=NO_STORE)

    return router


def _list_document(session: ClassSession) -> dict[str, Any]:
    return list_document(session.state.named, session.state.class_list)


ROUTERS: Final = (grades_router,)
