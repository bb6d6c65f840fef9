"""Request models and authorization for the lecture API."""

from __future__ import annotations

from http import HTTPStatus
from typing import Annotated, Literal

from fastapi import Request
from pydantic import Field

from app.common.errors import RequestError
from app.common.texts import Errors
from app.common.wire.course.roster import TableChoices
from app.common.wire.lectures import Role
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.room import Room
from app.teaching.context import Context
from app.teaching.lectures.actions import check_role
from app.teaching.lectures.registry import LectureRegistry
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import Member
from app.teaching.lectures.voting import MAX_OPTIONS, MAX_TEXT_LENGTH
from app.teaching.routes.requests import Auth, Body


class SignInRequest(Body):
    """A request to sign in with the instructor key."""

    key: str = Field(max_length=200)


class CreateLectureRequest(Body):
    """A request to create a lecture."""

    title: str = Field(max_length=200)
    name: str = Field(max_length=200)
    lesson: str | None = Field(None, max_length=200)
    scenario: str | None = Field(None, max_length=200)
    students: str = Field("", description="the roster")
    choices: TableChoices | None = Field(None, description="how to read the roster")
    asks: Literal["identifier", "name"] = "identifier"


class MoveLectureRequest(Body):
    """A request to move the class to another lesson or scenario."""

    lesson: str | None = Field(None, max_length=200)
    scenario: str | None = Field(None, max_length=200)


class JoinRequest(Body):
    """A request to join a lecture."""

    code: str = Field(max_length=200)
    name: str = Field("", max_length=400)
    role: Literal["learner", "viewer"] = "learner"
    picked: bool = Field(False, description="the name is one of the roster")
    sure: bool = Field(False, description="join although the name is no identifier on the roster")


class TicketRequest(Body):
    """A request to rejoin with a ticket from the presenter."""

    ticket: str = Field(max_length=1_000)


class ExploreRequest(Body):
    """A request for a private room. By default it starts at the presenter's current position."""

    anew: bool = False
    branch: str | None = Field(None, max_length=16)
    position: int | None = Field(None, ge=0)


class UpdateLectureRequest(Body):
    """A request to change lecture settings. Omitted fields are unchanged."""

    locked: bool | None = None
    frozen: bool | None = None
    names_hidden: bool | None = None
    follow_me: bool | None = None
    title: str | None = Field(None, max_length=200)


class ControlRequest(Body):
    """A request to give control to a member, or with null back to the presenter."""

    member: str | None = Field(max_length=100)


class RevealRequest(Body):
    """A request to show or hide a question's results."""

    question: str = Field(max_length=200)
    revealed: bool = True


class CloseVoteRequest(Body):
    """A request to close a vote after `seconds`. 0 closes it immediately, and null cancels the countdown."""

    question: str = Field(max_length=200)
    seconds: int | None = Field(ge=0, le=3_600)
    hold: bool = Field(False, description="the run keeps waiting, so that the class can vote again")


class ClosedVoteRequest(Body):
    """A request to repeat a closed vote, or to show its outcome."""

    question: str = Field(max_length=200)


Option = Annotated[str, Field(min_length=1, max_length=MAX_TEXT_LENGTH)]


class CustomQuestionRequest(Body):
    """A request to ask a custom question."""

    prompt: str = Field(min_length=1, max_length=MAX_TEXT_LENGTH)
    options: list[Option] = Field(min_length=2, max_length=MAX_OPTIONS)


class AnswerRequest(Body):
    """An answer to a custom question."""

    question: str = Field(max_length=200)
    choice: str = Field(max_length=200)


class HandRequest(Body):
    """A request to raise or lower a hand."""

    up: bool


class RoleRequest(Body):
    """A request to change a member's role."""

    role: Literal["presenter", "learner"]


class LectureAuth(Auth):
    """Body parsing and authorization for lecture requests. Failures raise RequestError."""

    def __init__(self, context: Context, lectures: LectureRegistry) -> None:
        super().__init__(context)
        self._lectures = lectures

    def member(
        self, request: Request, identity: str, *roles: Role, may_be_over: bool = False
    ) -> tuple[LectureSession, Member]:
        """Return the lecture and the requesting member, who must have one of `roles` if any are given."""
        session = self._lectures.find(identity)
        member = self.courses.lecture_member(request, session)
        if member is None:
            says = Errors.not_in_class()
            status = HTTPStatus.UNAUTHORIZED
            raise RequestError("not_a_member", says, where="cookie", legal="POST /api/classes/join", status=status)
        if session.state.ended and not may_be_over:
            raise RequestError("class_over", Errors.class_over(), where="class", status=HTTPStatus.GONE)
        if roles:
            check_role(member, *roles)
        return session, member

    def check_still_member(self, request: Request, identity: str) -> None:
        """Authorize a request again before it gets a room key, in case its client was signed out while it waited."""
        self.member(request, identity, may_be_over=True)

    def session(self, request: Request, identity: str, *roles: Role, may_be_over: bool = False) -> LectureSession:
        """Return the lecture, after checking that the requesting member has one of `roles`."""
        return self.member(request, identity, *roles, may_be_over=may_be_over)[0]


async def new_room(
    context: Context, request: Request, body: CreateLectureRequest | MoveLectureRequest, course: str = ""
) -> Room:
    """Create a presenter's room without registering it. The room limit does not apply to it.

    A lecture that belongs to a `course` can also use that course's own lessons.
    """
    wanted = OpenRoomRequest(lesson=body.lesson, scenario=body.scenario)
    words = context.words(request)
    catalogue = context.courses.material.catalogue(course) if course else context.catalogue
    return await open_room(wanted, catalogue, context.settings, context.metrics, context.workers, words)


async def room_from_script(context: Context, request: Request, script: str, student: str = "") -> Room:
    """Create a room from a script, or from a student's variation of a puzzle, without registering it."""
    wanted, words = OpenRoomRequest(script=script, student=student), context.words(request)
    return await open_room(wanted, context.catalogue, context.settings, context.metrics, context.workers, words)
