"""Authorization for the course API."""

from __future__ import annotations

from fastapi import Request
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.wire.course.people import PersonalLink
from app.teaching.context import Context
from app.teaching.courses import tokens
from app.teaching.courses.course import Course, Staff, Student
from app.teaching.courses.documents import Documents
from app.teaching.courses.texts import CourseErrors
from app.teaching.routes.requests import NO_STORE, Auth


class CourseAuth(Auth):
    """Body parsing and authorization for course requests. Failures raise RequestError."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self._registry = context.courses
        self._signer = context.signer

    def staff(self, request: Request, identity: str) -> tuple[Course, Staff]:
        """Return the course and the requesting owner or assistant."""
        course = self._registry.find(identity)
        return course, self.courses.require_staff(request, course)

    def owner(self, request: Request, identity: str) -> tuple[Course, Staff]:
        """Return the course and the requesting owner."""
        course = self._registry.find(identity)
        return course, self.courses.require_owner(request, course)

    def student(self, request: Request, identity: str) -> tuple[Course, Student]:
        """Return the course and the requesting student."""
        course = self._registry.find(identity)
        student = self.courses.student(request, course)
        if student is None:
            says = CourseErrors.dropped() if self.courses.dropped(request, course) else CourseErrors.not_identified()
            raise RequestError("not_identified", says, where="cookie", legal="POST /api/courses/ID/me", status=401)
        return course, student

    async def link_members(self, course: Course) -> None:
        """Match an implicit course's members with its current roster."""
        if course.implicit_session is not None:
            await self._registry.link_members(course.implicit_session)

    def link(self, course: Course, person: Staff | Student) -> PersonalLink:
        """Return a personal link. The token is in the fragment, which servers do not log."""
        token = tokens.issue(course, person, self._signer)
        page = "#invite=" if isinstance(person, Staff) else "/me#token="
        return {"token": token, "path": f"/courses/{course.id}{page}{token}"}

    def documents(self, course: Course) -> Documents:
        """Return the builder of a course's documents, which mark the grades that are out of date."""
        self._registry.gradebook(course).request_grades()
        return Documents(self._registry, course)


def respond(document: object, status: int = 200) -> JSONResponse:
    """Return a JSON response that browsers do not cache."""
    return JSONResponse(document, status, headers=NO_STORE)
