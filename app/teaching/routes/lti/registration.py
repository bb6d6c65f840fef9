"""Platform registration: a page of URLs, the lab's keys, Canvas's JSON configuration, and dynamic registration."""

from __future__ import annotations

from asyncio import to_thread
from time import time
from typing import Final

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, JSONResponse

from app.common.errors import RequestError
from app.common.security import CONTENT_SECURITY_POLICY, POLICY_HEADER, policy_for
from app.common.texts import Pages
from app.teaching.context import Context
from app.teaching.lti.login import LAUNCH_PATH
from app.teaching.lti.registration import canvas_configuration, read_invitation, register
from app.teaching.routes.lti.pages import base_url_of, error_page, uncached_page
from app.teaching.routes.requests import NO_STORE

COMMANDS: Final = """orbital-raft lti add moodle https://moodle.school.example --client-id ID --deployment ID
orbital-raft lti add canvas https://school.instructure.example --client-id ID --deployment ID"""


def registration_router(context: Context) -> APIRouter:
    """Create the routes for registering the lab with a platform."""
    router = APIRouter(prefix="/lti")

    @router.get("")
    async def page(request: Request) -> HTMLResponse:
        """Render the URLs that an administrator enters in the platform."""
        base_url = base_url_of(request)
        launch_url = base_url + LAUNCH_PATH
        addresses = (
            (Pages.lti_target(), launch_url),
            (Pages.lti_login(), f"{base_url}/lti/login"),
            (Pages.lti_redirect(), launch_url),
            (Pages.lti_keys(), f"{base_url}/lti/keys"),
            (Pages.lti_selection(), launch_url),
            (Pages.lti_canvas(), f"{base_url}/lti/canvas.json"),
        )
        is_safe = base_url.startswith("https:")
        words = context.words(request)
        return context.templates.page(
            "teaching/lti/setup.html", words, addresses=addresses, is_safe=is_safe, commands=COMMANDS
        )

    @router.get("/keys")
    async def keys() -> JSONResponse:
        """Return the lab's public keys as a JSON Web Key Set."""
        if not context.lti.is_used:
            return JSONResponse({"keys": []}, headers=NO_STORE)
        return JSONResponse(await to_thread(context.lti.signing_keys.key_set), headers=NO_STORE)

    @router.get("/canvas.json")
    async def canvas(request: Request) -> JSONResponse:
        """Return the JSON configuration for Canvas."""
        return JSONResponse(canvas_configuration(base_url_of(request)))

    @router.get("/register/{invitation}")
    async def register_platform(
        request: Request, invitation: str, openid_configuration: str = "", registration_token: str = ""
    ) -> HTMLResponse:
        """Perform dynamic registration for an invited platform."""
        origins: tuple[str, ...] = ()
        try:
            invited = read_invitation(invitation, context.signer, time())
            origins = invited.origins
            platform = await register(invited, openid_configuration, registration_token, base_url_of(request))
            context.lti.platforms.add(platform)
            page = uncached_page(context, request, "teaching/lti/registered.html")
        except RequestError as error:
            page = error_page(context, request, error)
        # The platform shows this page in a frame, and may not be registered yet.
        page.headers[POLICY_HEADER] = policy_for(origins) if origins else CONTENT_SECURITY_POLICY
        return page

    return router
