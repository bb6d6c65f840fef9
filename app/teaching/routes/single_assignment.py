"""The routes below a lecture or homework for its grades and for matching names. They use its course."""

from __future__ import annotations

import json
from base64 import b64encode
from collections.abc import Awaitable, Callable, Iterator, Sequence
from typing import Any, Final, Literal

from fastapi import APIRouter, Request
from pydantic import Field
from starlette.responses import JSONResponse, RedirectResponse

from app.common.errors import RequestError
from app.common.languages import Words
from app.common.texts import Errors
from app.common.wire.course.base import PreviewedChange
from app.teaching.context import Context
from app.teaching.courses import linking
from app.teaching.courses.ownership import Ownership, ownership_of
from app.teaching.courses.texts import CourseErrors, CourseNotes
from app.teaching.grading.formats.dashboard import REPORTS, TOTALS, TOTALS_CSV, Graded, GradeRequest
from app.teaching.grading.formats.export_texts import ExportError
from app.teaching.grading.formats.exports import Destination
from app.teaching.grading.texts import Grades
from app.teaching.lectures.state import LectureState
from app.teaching.roster.entries import RosterEntry
from app.teaching.routes.requests import MAX_TABLE_BYTES, NO_STORE, Auth, Body
from app.teaching.sessions.registry import RunningSession
from app.teaching.sessions.roster_documents import attempt_notes, deletion_requests, roster_document
from app.teaching.sessions.state import SessionState

MAX_POINTS: Final = 10_000
ENDINGS: Final = {
    TOTALS_CSV: "-totals.csv",
    "canvas-csv": "-canvas.csv",
    "moodle-csv": "-moodle.csv",
    REPORTS: "-reports.zip",
}


class Weights(Body):
    """The weights of a lecture or homework, which `grading.weights` describes. Omitted ones are the lesson's."""

    goals: float | None = Field(None, ge=0, le=MAX_POINTS)
    questions: float | None = Field(None, ge=0, le=MAX_POINTS)
    participation: float | None = Field(None, ge=0, le=MAX_POINTS)
    total: float | None = Field(None, gt=0, le=MAX_POINTS)
    problems: float | None = Field(None, ge=0, le=100)
    asked_only: int | None = Field(None, ge=0, le=1)


class Points(Weights):
    """Overrides for one request for grades. Omitted fields keep the saved values."""

    late_per_day: float | None = Field(None, ge=0, le=100)
    unsigned: float | None = Field(None, ge=0, le=100)


class GradesRequest(Body):
    """A request for grades. A file for Canvas or Moodle needs the platform's `gradebook`, unless `keep_higher` is off.

    `column` names the gradebook column, by default after the lecture or homework, and `maximum` is its points.
    `missing` is what happens to the students on the roster who did not take part.
    """

    form: Literal["totals", "totals-csv", "canvas-csv", "moodle-csv", "reports"]
    lesson: str | None = Field(None, max_length=200)
    points: Points = Points()
    gradebook: str | None = None
    column: str = Field("", max_length=200)
    missing: Literal["omit", "zero"] = "omit"
    maximum: float | None = Field(None, gt=0, le=MAX_POINTS)
    keep_higher: bool = True

    def options(self, words: Words, absent: Sequence[RosterEntry]) -> GradeRequest:
        """Return the grading options, with warnings in the language of `words`."""
        points = self.points.model_dump(exclude_none=True)
        zeros = {f"absent-{entry.id}": entry.distinct_person for entry in absent if self.missing == "zero"}
        destination = Destination(self.gradebook, maximum=self.maximum, keep_higher=self.keep_higher)
        return GradeRequest(self.form, True, self.lesson, points, destination, words.tag, self.column.strip(), zeros)


class IdentifyRequest(PreviewedChange):
    """A request to link a member to a roster entry. With null, the member is matched by name."""

    entry: str | None = Field(max_length=400)


def roster_router[S: RunningSession](
    context: Context,
    prefix: str,
    managed: Callable[[Request, str], S],
    grade: Callable[[S, GradeRequest], Awaitable[Graded]],
    expires_at: Callable[[S], int],
) -> APIRouter:
    """Create the routes below `prefix`. `managed` returns the session with an ID if the client may manage it."""
    router = APIRouter(prefix=f"{prefix}/{{identity}}")
    auth = Auth(context)

    @router.get("/grades")
    async def gradebook(request: Request, identity: str) -> RedirectResponse:
        """Redirect to the course's gradebook."""
        course = ownership_of(managed(request, identity).state).course
        return RedirectResponse(f"{context.settings.root_path}/courses/{course.id}#gradebook", headers=NO_STORE)

    @router.post("/grades")
    async def grades(request: Request, identity: str) -> JSONResponse:
        """Replay all work, and return the totals or a file for each lesson, without corrections and excuses."""
        body = await auth.body(request, GradesRequest, MAX_TABLE_BYTES)
        session, words = managed(request, identity), context.words(request)
        ownership_of(session.state).share_roster()
        absent = session.state.roster.free
        try:
            graded = await grade(session, body.options(words, absent))
        except ExportError as error:
            raise error.as_request_error("bad_grades", "form") from None
        state = session.state
        notes = [words(note) for note in (*attempt_notes(state), *_differences(state))]
        document: dict[str, Any]
        if body.form == TOTALS:
            document = json.loads(graded.content)
            document["notes"] += notes
            document |= {"list": roster_document(state.roster), "expires_at": expires_at(session)}
            document["requests"] = deletion_requests(state)
            document["weights"] = dict(state.settings.weights)
            document["missing"] = [entry.label for entry in absent]
        else:
            if absent and body.missing == "omit" and body.form != REPORTS:
                notes.append(words(Grades.not_started(len(absent))))
            name = f"orbital-raft-{state.code}-with-names{ENDINGS[body.form]}"
            document = {"name": name, "content": b64encode(graded.content).decode(), "notes": [*graded.notes, *notes]}
        return JSONResponse(document, headers=NO_STORE)

    @router.get("/retention")
    async def retention(request: Request, identity: str) -> JSONResponse:
        """Return when the work and its grades will be deleted, and the time zone in which to show that."""
        session = managed(request, identity)
        document = {"expires_at": expires_at(session), "time_zone": session.state.settings.time_zone}
        return JSONResponse(document, headers=NO_STORE)

    @router.get("/list")
    async def read_list(request: Request, identity: str) -> JSONResponse:
        """Return the roster, and the members who may need to be linked to it."""
        return JSONResponse(roster_document(implicit_owner(managed(request, identity)).roster), headers=NO_STORE)

    @router.put("/members/{member}/entry")
    async def identify(request: Request, identity: str, member: str) -> JSONResponse:
        """Link a member to a roster entry."""
        body = await auth.body(request, IdentifyRequest)
        session = managed(request, identity)
        course = implicit_owner(session).course
        if member not in session.state.roster.members:
            raise RequestError("unknown_member", Errors.no_such_student(), where="member", status=404)
        by = auth.courses.require_staff(request, course).name
        await linking.identify_member(session, context.courses.gradebook(course), member, body.entry, body, by)
        return JSONResponse(roster_document(session.state.roster), headers=NO_STORE)

    return router


def implicit_owner(session: RunningSession) -> Ownership:
    """Return a session's owner. Raises RequestError if other assignments can share its roster."""
    if not session.state.admits_by_name:
        raise RequestError("in_course", CourseErrors.managed_by_course(), where="course", status=409)
    return ownership_of(session.state)


def _differences(state: SessionState) -> Iterator[str]:
    """Yield the reasons why replayed points differ from those in the gradebook."""
    owner = ownership_of(state)
    course, assignment = owner.course, owner.assignment
    if adjusted := sum(assignment.is_adjusted(each.id) for each in course.enrolled):
        yield CourseNotes.adjustments_left_out(adjusted)
    has_one_total = "total" in assignment.weights and not assignment.options.get("total_per_lesson")
    if has_one_total and isinstance(state, LectureState) and len(state.lessons) > 1:
        yield CourseNotes.scaled_per_lesson()
