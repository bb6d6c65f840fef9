"""The first step of a launch: OpenID Connect login initiation."""

from __future__ import annotations

from collections.abc import Mapping
from http import HTTPStatus
from typing import Final
from urllib.parse import urlencode

from fastapi import APIRouter, Request, Response
from starlette.responses import RedirectResponse

from app.common.errors import RequestError
from app.teaching.auth.tokens import read_cookie, set_cookie
from app.teaching.context import Context
from app.teaching.lti.login import LOGIN_TIMEOUT_S
from app.teaching.lti.platforms import origin_of
from app.teaching.routes.lti.pages import base_url_of, error_page, read_form, uncached_page
from app.teaching.routes.requests import NO_STORE

TEST_COOKIE: Final = "orbital-lti-test"
TESTED: Final = "cookie_tested"
"""The query parameter that marks a login request as repeated after the test cookie was set."""


def login_router(context: Context) -> APIRouter:
    """Create the route at which a platform initiates a login."""
    router = APIRouter(prefix="/lti")

    @router.api_route("/login", methods=["GET", "POST"])
    async def login(request: Request) -> Response:
        """Start a login and redirect to the platform.

        Moodle and Canvas accept each login's hint once. So a frame first finds out whether it can keep the login's
        secret, and otherwise offers a new window while the hint is still unused.
        """
        try:
            parameters = await read_form(request)
            auth = context.lti.logins.start(parameters, base_url_of(request))
        except RequestError as error:
            return error_page(context, request, error)
        window_path = _login_path(parameters)
        response: Response
        if auth.login.storage_frame:
            storage = {"key": auth.login.cookie, "secret": auth.secret, "frame": auth.login.storage_frame}
            # Only the origin of the login URL is trusted to store the secret.
            origin = origin_of(auth.platform.login_url)
            response = uncached_page(
                context, request, "teaching/lti/login.html", url=auth.url, origin=origin, link=window_path, **storage
            )
        elif request.headers.get("sec-fetch-dest") != "iframe" or read_cookie(request, TEST_COOKIE):
            response = RedirectResponse(auth.url, HTTPStatus.SEE_OTHER, NO_STORE)
        elif TESTED in parameters:
            return uncached_page(context, request, "teaching/lti/window.html", entry="", link=window_path)
        else:
            url = f"{context.settings.root_path}{window_path}&{TESTED}=1"
            response = RedirectResponse(url, HTTPStatus.SEE_OTHER, NO_STORE)
            set_cookie(request, response, TEST_COOKIE, "1", LOGIN_TIMEOUT_S, in_frames=True)
            return response
        set_cookie(request, response, auth.login.cookie, auth.secret, LOGIN_TIMEOUT_S, in_frames=True)
        return response

    return router


def _login_path(parameters: Mapping[str, str]) -> str:
    """Return the path that repeats a login request without the platform's storage."""
    kept = {name: value for name, value in parameters.items() if name not in ("lti_storage_target", TESTED)}
    return f"/lti/login?{urlencode(kept)}"
