"""Request models and authorization for the homework API."""

from __future__ import annotations

from typing import Final

from fastapi import Request
from pydantic import Field
from starlette.responses import Response

from app.classroom.capability import give, token_in
from app.context import Context
from app.errors import RequestError
from app.grading.sources import MAX_BYTES
from app.homework.study import Study
from app.homework.task import LATEST, Asks, Student
from app.routes.classes.requests import Body, ClassAuth
from app.texts import Errors

MAX_FILE_BYTES: Final = MAX_BYTES


class Changing(Body):
    """A request to change an assignment. Omitted fields are unchanged; a null `due` removes the due date."""

    title: str | None = Field(None, max_length=200)
    due: int | None = Field(None, ge=0, le=LATEST, description="seconds since 1970")
    late_per_day: float | None = Field(None, ge=0, le=100)
    unsigned: float | None = Field(None, ge=0, le=100)
    open: bool | None = None


class Setting(Body):
    """A request to create an assignment. Without `scenarios`, it covers the whole lesson."""

    title: str = Field(max_length=200)
    lesson: str = Field(max_length=200)
    scenarios: list[str] = Field(default_factory=list, max_length=200)
    due: int | None = Field(None, ge=0, le=LATEST, description="seconds since 1970")
    asks: Asks = "name"
    late_per_day: float = Field(0, ge=0, le=100)
    unsigned: float = Field(0, ge=0, le=100)
    students: str = Field("", description="the class list")


class Beginning(Body):
    """A request to start an assignment. `sure` confirms an identity that is not on the class list."""

    code: str = Field(max_length=200)
    identity: str = Field(max_length=400)
    sure: bool = False


class Link(Body):
    """The token from a student's personal link."""

    token: str = Field(max_length=1_000)


class Opening(Body):
    """A request to open one of the assignment's scenarios."""

    scenario: str = Field(max_length=200)
    anew: bool = False


class File(Body):
    """An uploaded trace or offline page."""

    text: str


def cookie_of(homework: str) -> str:
    """Return the name of the cookie that identifies a student of an assignment."""
    return f"orbital-homework-{homework}"


class HomeworkAuth(ClassAuth):
    """Body parsing and authorization for homework requests."""

    def __init__(self, context: Context) -> None:
        super().__init__(context, context.classes)
        self._studies = context.studies

    def known(self, request: Request, study: Study) -> Student | None:
        """Return the student identified by the request's cookie, or None."""
        return self._studies.student(study, token_in(request, cookie_of(study.task.id)))

    def student(self, request: Request, identity: str) -> tuple[Study, Student]:
        """Return the assignment and the requesting student. Raises RequestError if the client has not started it."""
        study = self._studies.find(identity)
        student = self.known(request, study)
        if student is None:
            says = Errors.unknown_browser()
            raise RequestError("not_a_student", says, where="cookie", legal="POST /api/homework/begin", status=401)
        return study, student

    def overseen(self, request: Request, identity: str) -> Study:
        """Return the assignment if the client is the instructor or a teacher of its LMS course."""
        if not self._teaches(request, identity):
            self.check_instructor(request)
        return self._studies.find(identity)

    def _teaches(self, request: Request, identity: str) -> bool:
        study = next((study for study in self._studies.all if study.task.id == identity), None)
        place = study.task.place if study is not None else None
        return (
            study is not None and place is not None and self._studies.is_teacher(study, token_in(request, place.cookie))
        )

    def remember(self, request: Request, answer: Response, study: Study, student: Student) -> None:
        """Set the cookie that identifies the student."""
        give(request, answer, cookie_of(study.task.id), *self._studies.token(study, student))
