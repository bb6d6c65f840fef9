"""Body parsing and instructor authorization for the APIs of lectures, homework and courses."""

from __future__ import annotations

from typing import Final

from fastapi import Request
from pydantic import BaseModel, ConfigDict, Field, ValidationError

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin, check_type
from app.common.http.rate_limits import JobLimit
from app.common.http.request_body import has_many_values, read_body
from app.common.texts import Errors
from app.common.wire.validation import invalid_field
from app.teaching.auth.tokens import INSTRUCTOR_COOKIE, read_cookie
from app.teaching.context import Context
from app.teaching.routes.course_access import CourseAccess

MAX_BODY_BYTES: Final = 16_384
MAX_TABLE_BYTES: Final = 4 * 1024 * 1024
"""The size limit in bytes for a request with a roster or an exported gradebook."""
MAX_PARSING_JOBS: Final = 4
NO_STORE: Final = {"Cache-Control": "no-store"}


class Body(BaseModel):
    """The base class for request bodies. Validation is strict and rejects unknown fields."""

    model_config = ConfigDict(extra="forbid", strict=True)


class EmptyRequest(Body):
    """An empty request body."""


class QrCodeRequest(Body):
    """A link to show as a QR code."""

    link: str = Field(min_length=1, max_length=400)


class CodeRequest(Body):
    """A request to look up a join code."""

    code: str = Field(max_length=200)


class Auth:
    """Body parsing and the check for the instructor key. Failures raise RequestError."""

    def __init__(self, context: Context) -> None:
        self._settings = context.settings
        self._lectures = context.lectures
        self._workers = context.workers
        self._parsing = JobLimit(MAX_PARSING_JOBS)
        self.courses = CourseAccess(context)

    async def body[B: BaseModel](
        self, request: Request, kind: type[B], largest: int = MAX_BODY_BYTES, too_large: str = ""
    ) -> B:
        """Parse and validate the body. It must be same-origin JSON, which cross-site forms cannot send.

        `too_large` replaces the message for a body of more than `largest` bytes.
        """
        self.check_origin(request)
        check_type(request)
        content = await read_body(request, largest, too_large)
        if has_many_values(content):
            with self._parsing.admit(request) as address:
                return await self._workers.for_visitor(address).submit(_parse_body, kind, content)
        return _parse_body(kind, content)

    def check_origin(self, request: Request) -> None:
        """Raise RequestError for a cross-origin request."""
        check_origin(request, self._settings, Errors.origin_not_allowed)

    def is_instructor(self, request: Request) -> bool:
        """Return whether the client is signed in as the instructor."""
        return self._lectures.is_instructor(read_cookie(request, INSTRUCTOR_COOKIE))

    def check_instructor(self, request: Request) -> None:
        """Raise RequestError unless the client is signed in as the instructor."""
        if not self.is_instructor(request):
            says = Errors.instructor_key_needed()
            raise RequestError("instructor_only", says, where="cookie", legal="POST /api/instructor", status=403)


def _parse_body[B: BaseModel](kind: type[B], content: bytes) -> B:
    try:
        return kind.model_validate_json(content or b"{}")
    except ValidationError as error:
        found = error.errors(include_url=False)[0]
        where = ".".join(["body", *map(str, found["loc"])])
        # The body's fields say nothing about a mistake inside one of them.
        legal = list(kind.model_fields) if len(found["loc"]) <= 1 else None
        raise RequestError("bad_body", invalid_field(where, found), where=where, legal=legal, status=422) from None
