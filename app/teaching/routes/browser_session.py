"""Routes with which a browser signs out of every course, lecture and homework, and as the instructor."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter, Request
from starlette.responses import JSONResponse

from app.common.http.forwarded import signed_on_user
from app.teaching.auth.tokens import delete_cookie, identity_cookies
from app.teaching.context import Context
from app.teaching.routes.requests import NO_STORE, Auth

MAX_DELETIONS: Final = 6
"""The number of cookies that one response deletes. By default, nginx refuses more than 4 KB of headers."""


def session_router(context: Context) -> APIRouter:
    """Create the routes. They only read and delete cookies, so any of several servers can answer."""
    router, auth = APIRouter(prefix="/api/session"), Auth(context)

    @router.get("")
    async def read(request: Request) -> JSONResponse:
        """Return the number of the client's sign-ins, and its name at a sign-on proxy."""
        document = {"sign_ins": len(identity_cookies(request)), "user": signed_on_user(request)}
        return JSONResponse(document, headers=NO_STORE)

    @router.delete("")
    async def sign_out(request: Request) -> JSONResponse:
        """End some of the client's sign-ins, and return how many remain. Personal links stay valid."""
        auth.check_origin(request)
        cookies = identity_cookies(request)
        response = JSONResponse({"sign_ins": len(cookies[MAX_DELETIONS:])}, headers=NO_STORE)
        for cookie in cookies[:MAX_DELETIONS]:
            delete_cookie(request, response, cookie, in_frames=context.lti.is_used)
        return response

    return router
