"""Request models and authorization for the homework API."""

from __future__ import annotations

from typing import Final

from fastapi import Request
from pydantic import Field
from starlette.requests import HTTPConnection
from starlette.responses import Response

from app.common.errors import RequestError
from app.common.http.request_body import MAX_UPLOAD_BYTES
from app.common.texts import Errors
from app.common.wire.course.people import Asks
from app.teaching.auth.tokens import read_cookie, set_cookie
from app.teaching.context import Context
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import MAX_DUE, HomeworkStudent
from app.teaching.routes.requests import Auth, Body
from app.teaching.routes.single_assignment import Weights

MAX_FILE_BYTES: Final = MAX_UPLOAD_BYTES


class UpdateHomeworkRequest(Body):
    """A request to change an assignment. Omitted fields are unchanged; a null `due` removes the due date."""

    title: str | None = Field(None, max_length=200)
    due: int | None = Field(None, ge=0, le=MAX_DUE, description="seconds since 1970")
    late_per_day: float | None = Field(None, ge=0, le=100)
    unsigned: float | None = Field(None, ge=0, le=100)
    open: bool | None = None


class CreateHomeworkRequest(Body):
    """A request to create an assignment. Without `scenarios`, it covers the whole lesson."""

    title: str = Field(max_length=200)
    lesson: str = Field(max_length=200)
    scenarios: list[str] = Field(default_factory=list, max_length=200)
    due: int | None = Field(None, ge=0, le=MAX_DUE, description="seconds since 1970")
    asks: Asks = "identifier"
    late_per_day: float = Field(0, ge=0, le=100)
    unsigned: float = Field(0, ge=0, le=100)
    weights: Weights = Weights()
    students: str = Field("", description="the roster")


class BeginRequest(Body):
    """A request to start an assignment. `sure` confirms an identity that is not on the roster."""

    code: str = Field(max_length=200)
    identity: str = Field(max_length=400)
    sure: bool = False


class RenameRequest(Body):
    """A request to continue under another identity. The fields are those of `BeginRequest`."""

    identity: str = Field(max_length=400)
    sure: bool = False


class PersonalLinkRequest(Body):
    """The token from a student's personal link."""

    token: str = Field(max_length=1_000)


class OpenScenarioRequest(Body):
    """A request to open one of the assignment's scenarios."""

    scenario: str = Field(max_length=200)
    anew: bool = False


class HintsRequest(Body):
    """The number of hints that a student has opened in a step."""

    scenario: str = Field(max_length=200)
    step: str = Field(max_length=200)
    opened: int = Field(ge=1)


class UploadRequest(Body):
    """An uploaded trace or offline page."""

    text: str


def cookie_of(homework: str) -> str:
    """Return the name of the cookie that identifies a student of an assignment."""
    return f"orbital-homework-{homework}"


class HomeworkAuth(Auth):
    """Body parsing and authorization for homework requests."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self._registry = context.homework
        self._homework_kind = context.courses.homework

    def known(self, request: HTTPConnection, homework: HomeworkSession) -> HomeworkStudent | None:
        """Return the student whom the course or the homework's own cookie identifies, or None."""
        course, assignment = self.courses.assignment_of(homework.state)
        if (student := self.courses.student(request, course)) is not None:
            return self._homework_kind.member(assignment, student.id)
        return self._registry.student(homework, read_cookie(request, cookie_of(homework.state.id)))

    def student(self, request: Request, identity: str) -> tuple[HomeworkSession, HomeworkStudent]:
        """Return the assignment and the requesting student. Raises RequestError if the client has not started it."""
        homework = self._registry.find(identity)
        student = self.known(request, homework)
        if student is None:
            says = Errors.unknown_browser()
            raise RequestError("not_a_student", says, where="cookie", legal="POST /api/homework/begin", status=401)
        homework.check_released()
        return homework, student

    def managed(self, request: Request, identity: str) -> HomeworkSession:
        """Return the assignment if the client is the instructor, or teaches the course that it belongs to."""
        homework = self._registry.get(identity)
        if homework is not None and not homework.state.admits_by_name:
            self.courses.require_staff(request, self.courses.assignment_of(homework.state)[0])
        else:
            self.check_instructor(request)
        return self._registry.find(identity)

    async def token(
        self, request: Request, homework: HomeworkSession, student: HomeworkStudent, *, is_own: bool
    ) -> str:
        """Return the token of a student's personal link. In an ordinary course, it signs in to the whole course.

        The cookie of a student who joined by name proves less, so it gets only the homework's token.
        """
        course = self.courses.assignment_of(homework.state)[0]
        if not course.is_implicit and (not is_own or self.courses.student(request, course) is not None):
            return await self.courses.issue_token(request, homework, student.id, is_own=is_own)
        return self._registry.token(homework, student)[0]

    def remember(self, request: Request, answer: Response, homework: HomeworkSession, student: HomeworkStudent) -> None:
        """Set the cookie that identifies the student."""
        set_cookie(request, answer, cookie_of(homework.state.id), *self._registry.token(homework, student))
