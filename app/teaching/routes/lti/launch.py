"""The second step of a launch, in which the platform posts its ID token, and the report that its gradebook links to."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from time import time
from typing import Final

from fastapi import APIRouter, Request, Response

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin
from app.common.texts import Errors, Launches
from app.teaching.auth.tokens import read_cookie
from app.teaching.context import Context
from app.teaching.lti.deep_linking import parse_request
from app.teaching.lti.errors import LaunchError
from app.teaching.lti.launch import DEEP_LINKING_REQUEST, verify_launch
from app.teaching.lti.login import LOGIN_TIMEOUT_S, PendingLogin
from app.teaching.lti.platforms import Platform, origin_of
from app.teaching.lti.reports import resolve_report
from app.teaching.lti.signed_state import sign_state, verify_state
from app.teaching.routes.courses.reports import report_response
from app.teaching.routes.lti.deep_linking import picker_page
from app.teaching.routes.lti.entry import EmptyLink, LaunchResolver, LaunchTarget
from app.teaching.routes.lti.pages import error_page, read_form, uncached_page

ENTRY: Final = "entry"
"""The purpose of the signed state that carries a launch into a new window."""


def launch_router(context: Context) -> APIRouter:
    """Create the routes that complete a launch."""
    router = APIRouter(prefix="/lti")
    tool, resolver = context.lti, LaunchResolver(context)

    async def complete(request: Request, form: Mapping[str, str]) -> Response:
        if "error" in form:
            reason = form.get("error_description") or form["error"]
            raise LaunchError("platform_refused", Launches.platform_refused(reason[:200].rstrip(".")))
        login, platform = tool.logins.find(form.get("state", ""))
        has_cookie = login.has_secret(read_cookie(request, login.cookie))
        if not has_cookie and not login.has_secret(form.get("stored", "")):
            return _storage_page(context, request, form, login, platform)
        verified = await verify_launch(form.get("id_token", ""), login, platform, tool.key_sets)
        tool.logins.consume(login)
        if verified.message_type == DEEP_LINKING_REQUEST:
            return picker_page(context, request, parse_request(verified))
        target = await resolver.resolve(request, verified)
        if isinstance(target, EmptyLink):
            return picker_page(context, request, target)
        if not has_cookie:
            state = sign_state(ENTRY, asdict(target), context.signer, time() + LOGIN_TIMEOUT_S)
            return uncached_page(context, request, "teaching/lti/window.html", entry=state, link="")
        return target.redirect(request, context.settings.root_path)

    @router.post("/launch")
    async def launch(request: Request) -> Response:
        """Verify a launch and open its target."""
        try:
            return await complete(request, await read_form(request))
        except RequestError as error:
            return error_page(context, request, error)

    @router.post("/enter")
    async def enter(request: Request) -> Response:
        """Continue a launch in a separate window, where cookies are not blocked."""
        try:
            check_origin(request, context.settings, Errors.origin_not_allowed)
            form = await read_form(request)
            entry = LaunchTarget(**verify_state(ENTRY, form.get("arrival", ""), context.signer, time()))
        except RequestError as error:
            return error_page(context, request, error)
        return entry.redirect(request, context.settings.root_path)

    @router.get("/report/{owner}/{work}/{signature}")
    async def report(owner: str, work: str, signature: str) -> Response:
        """Return the report on a student's work."""
        found = resolve_report(context.courses, owner, work, signature, context.signer)
        return await report_response(context.courses, *found, for_staff=False)

    return router


def _storage_page(
    context: Context, request: Request, form: Mapping[str, str], login: PendingLogin, platform: Platform
) -> Response:
    """Return the page that fetches the login's secret from the platform's storage. Raises LaunchError without one."""
    if not login.storage_frame or "stored" in form:
        raise LaunchError("other_browser", Launches.other_browser(), advice=Launches.use_new_window())
    storage = {"key": login.cookie, "frame": login.storage_frame, "origin": origin_of(platform.login_url)}
    sent = {"state": form.get("state", ""), "id_token": form.get("id_token", "")}
    return uncached_page(context, request, "teaching/lti/storage.html", sent=sent, **storage)
