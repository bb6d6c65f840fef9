"""The LTI launch flow: OIDC login initiation, followed by the launch request."""

from __future__ import annotations

from asyncio import to_thread
from collections.abc import Mapping
from dataclasses import asdict
from time import time
from typing import Final
from urllib.parse import urlencode

from fastapi import APIRouter, Request, Response
from starlette.responses import HTMLResponse, JSONResponse, RedirectResponse

from app.context import Context
from app.errors import RequestError
from app.http.own_pages import check_origin
from app.lti.choosing import deep_link_request_for, read_deep_link_request
from app.lti.launch import Launch, read_launch
from app.lti.login import LOGIN_S, Begun, read_note, refused
from app.lti.platforms import Platform, origin_of
from app.lti.sealed import seal
from app.roster.tokens import read_cookie, set_cookie
from app.routes.classes.requests import NO_STORE
from app.routes.lti.arrivals import SEE_OTHER, LaunchResolver, arrival_of
from app.routes.lti.choosing import choosing_page
from app.routes.lti.requests import fresh_page, home_of, read_form, tell
from app.security import POLICY_HEADER
from app.texts import Errors, Launches

ARRIVAL: Final = "arrival"


def launching_router(context: Context) -> APIRouter:
    """Create the endpoints that a platform calls."""
    router = APIRouter(prefix="/lti")
    tool, arriving = context.lti, LaunchResolver(context)

    @router.get("/keys")
    async def own_keys() -> JSONResponse:
        """Return the lab's public keys as a JSON Web Key Set."""
        if not tool.platforms.all:
            return JSONResponse({"keys": []}, headers=NO_STORE)
        return JSONResponse(await to_thread(tool.own_keys.public), headers=NO_STORE)

    @router.api_route("/login", methods=["GET", "POST"])
    async def login(request: Request) -> Response:
        """Start an OIDC login and redirect to the platform."""
        try:
            leaving = tool.logins.begin(await read_form(request), home_of(request))
        except RequestError as error:
            return tell(context, request, error)
        begun = leaving.begun
        answer: Response = RedirectResponse(leaving.url, SEE_OTHER, NO_STORE)
        if begun.storage:
            kept = {"key": begun.cookie, "secret": leaving.secret, "frame": begun.storage}
            answer = fresh_page(
                context, request, "lti_login.html", url=leaving.url, origin=_store(leaving.platform), **kept
            )
        set_cookie(request, answer, begun.cookie, leaving.secret, LOGIN_S, in_frames=True)
        return answer

    @router.post("/launch")
    async def launch(request: Request) -> Response:
        """Verify a launch and open its target."""
        try:
            form = await read_form(request)
            if "error" in form:
                reason = form.get("error_description") or form["error"]
                raise refused("platform_refused", Launches.platform_refused(reason[:200].rstrip(".")))
            begun, platform = tool.logins.find(form.get("state", ""))
            has_cookie = tool.logins.proves(begun, read_cookie(request, begun.cookie))
            if not has_cookie and not tool.logins.proves(begun, form.get("stored", "")):
                return _without_cookie(context, request, form, begun, platform)
            launched = await read_launch(form.get("id_token", ""), begun, platform, tool.key_sets)
            tool.logins.use(begun)
            return await _open(context, request, launched, arriving, has_cookie=has_cookie)
        except RequestError as error:
            return tell(context, request, error)

    @router.get("/report/{homework}/{member}/{signature}")
    async def report(request: Request, homework: str, member: str, signature: str) -> Response:
        """Return the report on a student's work, which the platform's gradebook links to."""
        page = await context.grade_sync.report(homework, member, signature)
        # The page declares its own policy for its inline scripts and styles.
        policy = "frame-ancestors 'none'"
        return HTMLResponse(page, headers={**NO_STORE, POLICY_HEADER: policy})

    @router.post("/enter")
    async def enter(request: Request) -> Response:
        """Continue a launch in a separate window, where cookies are not blocked."""
        try:
            check_origin(request, context.settings, Errors.origin_not_allowed)
            form = await read_form(request)
            arrival = arrival_of(read_note(ARRIVAL, form.get("arrival", ""), context.signer, time()))
        except RequestError as error:
            return tell(context, request, error)
        return arrival.lead(request, context.settings.root_path)

    return router


async def _open(
    context: Context, request: Request, launched: Launch, arriving: LaunchResolver, *, has_cookie: bool
) -> Response:
    """Open the target of a verified launch."""
    if launched.message == "LtiDeepLinkingRequest":
        return choosing_page(context, request, read_deep_link_request(launched))
    if launched.teaches and arriving.is_empty(launched):
        arriving.check_not_deleted(launched)
        return choosing_page(context, request, deep_link_request_for(launched.resource_link))
    arrival = await arriving.arrive(request, launched)
    if has_cookie:
        return arrival.lead(request, context.settings.root_path)
    note = seal(ARRIVAL, asdict(arrival), context.signer, time() + LOGIN_S)
    return fresh_page(context, request, "lti_window.html", arrival=note, link="")


def _without_cookie(
    context: Context, request: Request, form: Mapping[str, str], begun: Begun, platform: Platform
) -> Response:
    """Handle blocked third-party cookies: try the platform's storage, or else offer to open a new window."""
    if begun.storage and "stored" not in form:
        kept = {"key": begun.cookie, "frame": begun.storage, "origin": _store(platform)}
        sent = {"state": form.get("state", ""), "id_token": form.get("id_token", "")}
        return fresh_page(context, request, "lti_storage.html", sent=sent, **kept)
    asked = context.lti.logins.again(begun)
    if asked is None:
        raise refused("other_browser", Launches.other_browser())
    again = {name: value for name, value in asked.items() if name != "lti_storage_target"}
    return fresh_page(context, request, "lti_window.html", arrival="", link=f"/lti/login?{urlencode(again)}")


def _store(platform: Platform) -> str:
    """Return the only origin trusted for platform storage: that of the login URL."""
    return origin_of(platform.login_url)
