"""The grades of a class over HTTP: totals for the dashboard, files for learning platforms, and the class list."""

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
from app.classroom.class_list import list_document, read_class_list
from app.classroom.classes import Classes
from app.classroom.gradebook import grades
from app.classroom.session import ClassSession
from app.context import Context
from app.errors import RequestError
from app.grading.formats.canvas import GradebookError
from app.grading.formats.dashboard import REPORTS, TOTALS, TOTALS_CSV, Graded, Wanted
from app.grading.formats.exports import ExportError
from app.routes.classes.requests import FRESH, LARGEST_TABLE, Asking, Body

MOST_POINTS: Final = 10_000
ENDINGS: Final = {
    TOTALS_CSV: "-totals.csv",
    "canvas-csv": "-canvas.csv",
    "moodle-csv": "-moodle.csv",
    REPORTS: "-reports.zip",
}


class Points(Body):
    """Points of every goal and every question, and for taking part. What is not given is as the lesson has it."""

    goals: float | None = Field(None, ge=0, le=MOST_POINTS)
    questions: float | None = Field(None, ge=0, le=MOST_POINTS)
    participation: float | None = Field(None, ge=0, le=MOST_POINTS)
    total: float | None = Field(None, gt=0, le=MOST_POINTS)
    late_per_day: float | None = Field(None, ge=0, le=100)
    unsigned: float | None = Field(None, ge=0, le=100)


class Grading(Body):
    """The grades that somebody wants, and for Canvas the gradebook that they go into."""

    form: Literal["totals", "totals-csv", "canvas-csv", "moodle-csv", "reports"]
    lesson: str | None = Field(None, max_length=200)
    points: Points = Points()
    gradebook: str | None = None

    @property
    def wanted(self) -> Wanted:
        """The same as a gradebook takes it."""
        return Wanted(self.form, True, self.lesson, self.points.model_dump(exclude_none=True), self.gradebook)


async def answer(
    making: Awaitable[Graded], wish: Grading, code: str, listed: dict[str, Any], expires_at: int
) -> JSONResponse:
    """The grades as a document with the class list, or as a file. Raises RequestError if a platform takes none."""
    try:
        made = await making
    except (ExportError, GradebookError) as error:
        says = f"{str(error)[:1].upper()}{str(error)[1:]}."
        raise RequestError("bad_grades", says, where="form", status=422) from None
    if wish.form == TOTALS:
        return JSONResponse({**json.loads(made.content), "list": listed, "expires_at": expires_at}, headers=FRESH)
    name = f"orbital-raft-{code}-with-names{ENDINGS[wish.form]}"
    file = {"name": name, "content": b64encode(made.content).decode(), "notes": list(made.notes)}
    return JSONResponse(file, headers=FRESH)


class Listing(Body):
    """The students of the course; an empty text takes the list away."""

    text: str


class Identifying(Body):
    """Who a member is on the class list; null leaves that to the name."""

    entry: str | None = Field(max_length=400)


def grades_router(context: Context, classes: Classes) -> APIRouter:
    """The routes of the grades."""
    router = APIRouter(prefix="/api/classes/{identity}")
    asking = Asking(context, classes)

    @router.post("/grades")
    async def make(request: Request, identity: str) -> JSONResponse:
        """Grade everybody, and answer with totals or with a file."""
        wish = await asking.body(request, Grading, LARGEST_TABLE)
        session = asking.session(request, identity, *PRESENTING, may_be_over=True)
        making = grades(session, context.signer, context.workers, context.library.history, wish.wanted)
        return await answer(making, wish, session.state.code, _list_document(session), classes.expires_at(session))

    @router.get("/retention")
    async def retention(request: Request, identity: str) -> JSONResponse:
        """Return when the class and its grades will be deleted."""
        session = asking.session(request, identity, *PRESENTING, may_be_over=True)
        return JSONResponse({"expires_at": classes.expires_at(session)}, headers=FRESH)

    @router.put("/list")
    async def keep_list(request: Request, identity: str) -> JSONResponse:
        """Keep the class list, in place of the one before."""
        wish = await asking.body(request, Listing, LARGEST_TABLE)
        session = asking.session(request, identity, *PRESENTING, may_be_over=True)
        people = read_class_list(wish.text)
        async with session.lock:
            await session.log.write("listed", people=[asdict(person) for person in people])
        return JSONResponse(_list_document(session), headers=FRESH)

    @router.put("/members/{other}/entry")
    async def identify(request: Request, identity: str, other: str) -> JSONResponse:
        """Say who a member is on the class list."""
        wish = await asking.body(request, Identifying)
        session = asking.session(request, identity, *PRESENTING, may_be_over=True)
        found = member_of(session, other)
        async with session.lock:
            await session.log.write("identified", member=found.id, entry=wish.entry)
        return JSONResponse(_list_document(session), headers=FRESH)

    return router


def _list_document(session: ClassSession) -> dict[str, Any]:
    return list_document(session.state.named, session.state.class_list)


ROUTERS: Final = (grades_router,)
