"""LTI Deep Linking: the catalogue in which an instructor chooses the content of a link."""

from __future__ import annotations

from asyncio import to_thread
from time import time
from typing import Final

from fastapi import APIRouter, Request, Response
from starlette.responses import HTMLResponse

from app.context import Context
from app.errors import RequestError
from app.http.own_pages import check_origin
from app.lessons.document import catalogue_document
from app.lti.choosing import DeepLinkRequest, answer_to, chosen, item_of
from app.lti.content import read_content
from app.lti.login import LAUNCH, read_note, refused
from app.lti.platforms import origin_of
from app.lti.sealed import seal
from app.roster.resource_link import ResourceLink
from app.routes.lti.arrivals import LaunchResolver
from app.routes.lti.requests import fresh_page, home_of, read_form, tell
from app.security import POLICY_HEADER, policy_for
from app.texts import Errors, Launches

SELECTION: Final = "wish"
CHOOSE_S: Final = 3_600
PROJECT: Final = ("capstone", "write-it")
"""The scenario that introduces the build-your-own-Raft project."""


def choosing_page(context: Context, request: Request, selection: DeepLinkRequest) -> HTMLResponse:
    """Render the catalogue, with the signed state needed to respond to the platform."""
    words = context.words(request)
    catalogue = context.catalogue.spoken(words.tag)
    lesson, scenario = PROJECT
    has_project = any(
        one.id == lesson and any(each.id == scenario for each in one.scenarios) for one in catalogue.working
    )
    return fresh_page(
        context,
        request,
        "lti_choose.html",
        lessons=catalogue_document(catalogue),
        project="/".join(PROJECT) if has_project else "",
        is_new=selection.resource_link is None,
        wish=seal(SELECTION, selection.document(), context.signer, time() + CHOOSE_S),
    )


def choosing_router(context: Context) -> APIRouter:
    """Create the route that receives the instructor's choice."""
    router = APIRouter(prefix="/lti")

    @router.post("/choose")
    async def choose(request: Request) -> Response:
        """Sign the Deep Linking response and return a form that posts it to the platform."""
        try:
            check_origin(request, context.settings, Errors.origin_not_allowed)
            form = await read_form(request)
            selection = DeepLinkRequest(**read_note(SELECTION, form.get("wish", ""), context.signer, time()))
            platform = context.lti.platforms.find(selection.platform)
            if platform is None:
                raise refused("login_expired", Launches.login_expired())
            form["lesson"], _, form["scenario"] = form.get("chosen", "").partition("/")
            content, title = chosen(form, read_content(form, context.catalogue), context.catalogue)
        except RequestError as error:
            return tell(context, request, error)
        if selection.resource_link is not None:
            resource_link = ResourceLink(**selection.resource_link)
            homework = await context.homework.at(resource_link, content.homework(title, context.catalogue))
            return LaunchResolver(context).teach(homework, resource_link).lead(request, context.settings.root_path)
        url = f"{home_of(request)}{LAUNCH}"
        item = item_of(content, title, url, context.catalogue, graded=selection.graded)
        token = await to_thread(context.lti.own_keys.sign, answer_to(selection, platform, [item], int(time())))
        page = fresh_page(context, request, "lti_chosen.html", back=selection.back, token=token)
        # Allow this form to post to the platform's return URL, and nowhere else.
        policy = policy_for(context.lti.platforms.origins)
        page.headers[POLICY_HEADER] = policy.replace("form-action 'self'", f"form-action {origin_of(selection.back)}")
        return page

    return router
