"""Platform registration: a page of URLs, Canvas's JSON configuration, and dynamic registration."""

from __future__ import annotations

from time import time
from typing import Any, Final

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse, JSONResponse

from app.context import Context
from app.errors import RequestError
from app.lti.login import LAUNCH
from app.lti.registration import SAYS, SECTION, TITLE, invited, register
from app.lti.scopes import SCOPES
from app.routes.lti.requests import fresh_page, home_of, tell
from app.security import CONTENT_SECURITY_POLICY, POLICY_HEADER, policy_for
from app.texts import Pages

COMMANDS: Final = """orbital-raft lti add moodle https://moodle.school.example --client-id ID --deployment ID
orbital-raft lti add canvas https://school.instructure.example --client-id ID --deployment ID"""
PLACEMENTS: Final = (
    ("assignment_selection", "LtiDeepLinkingRequest"),
    ("link_selection", "LtiDeepLinkingRequest"),
)


def registering_router(context: Context) -> APIRouter:
    """Create the routes for registering the lab with a platform."""
    router = APIRouter(prefix="/lti")

    @router.get("")
    async def page(request: Request) -> HTMLResponse:
        """Render the URLs that an administrator enters in the platform."""
        home = home_of(request)
        launch = f"{home}{LAUNCH}"
        addresses = (
            (Pages.lti_target(), launch),
            (Pages.lti_login(), f"{home}/lti/login"),
            (Pages.lti_redirect(), launch),
            (Pages.lti_keys(), f"{home}/lti/keys"),
            (Pages.lti_selection(), launch),
            (Pages.lti_canvas(), f"{home}/lti/canvas.json"),
        )
        is_safe = home.startswith("https:")
        words = context.words(request)
        return context.templates.page("lti.html", words, addresses=addresses, is_safe=is_safe, commands=COMMANDS)

    @router.get("/canvas.json")
    async def canvas(request: Request) -> JSONResponse:
        """Return the JSON configuration for Canvas."""
        return JSONResponse(canvas_document(home_of(request)))

    @router.get("/register/{note}")
    async def register_platform(
        request: Request, note: str, openid_configuration: str = "", registration_token: str = ""
    ) -> HTMLResponse:
        """Perform dynamic registration for an invited platform."""
        framers: tuple[str, ...] = ()
        try:
            guest = invited(note, context.signer, time())
            framers = guest.origins
            platform = await register(guest, openid_configuration, registration_token, home_of(request))
            context.lti.platforms.add(platform)
            page = fresh_page(context, request, "lti_registered.html")
        except RequestError as error:
            page = tell(context, request, error)
        # The platform shows this page in a frame, and may not be registered yet.
        page.headers[POLICY_HEADER] = policy_for(framers) if framers else CONTENT_SECURITY_POLICY
        return page

    return router


def canvas_document(home: str) -> dict[str, Any]:
    """Build the configuration for a Canvas LTI developer key."""
    launch = f"{home}{LAUNCH}"
    placements = [
        {"placement": placement, "message_type": message, "target_link_uri": launch, "text": TITLE}
        for placement, message in PLACEMENTS
    ]
    extension = {
        "domain": home.partition("://")[2].partition("/")[0],
        "tool_id": "orbital-raft",
        "platform": "canvas.instructure.com",
        "privacy_level": "public",
        "settings": {"text": TITLE, "selection_height": 800, "selection_width": 900, "placements": placements},
    }
    return {
        "title": TITLE,
        "description": SAYS,
        "oidc_initiation_url": f"{home}/lti/login",
        "target_link_uri": launch,
        "redirect_uris": [launch],
        "scopes": list(SCOPES),
        "public_jwk_url": f"{home}/lti/keys",
        "extensions": [extension],
        "custom_fields": SECTION,
    }
