"""The picker in which an instructor selects the content of a link."""

from __future__ import annotations

from asyncio import to_thread
from dataclasses import asdict
from time import time
from typing import Final

from fastapi import APIRouter, Request, Response
from starlette.responses import HTMLResponse

from app.common.errors import RequestError
from app.common.http.own_pages import check_origin
from app.common.security import POLICY_HEADER, policy_for
from app.common.texts import Errors, Launches
from app.learning.lessons.document import catalogue_document
from app.learning.practice.syllabus import LAB_ANSWERS
from app.teaching.context import Context
from app.teaching.courses.kinds.puzzle_files import list_ready, read_assigned
from app.teaching.courses.texts import CourseErrors
from app.teaching.lti.content import MAX_LINKED_PUZZLE, Content, pack_handout, parse_content
from app.teaching.lti.deep_linking import PICKER_PURPOSE, DeepLinkRequest, content_item, response_claims
from app.teaching.lti.errors import LaunchError
from app.teaching.lti.links import LinkedAssignments
from app.teaching.lti.login import LAUNCH_PATH
from app.teaching.lti.platforms import origin_of
from app.teaching.lti.signed_state import sign_state, verify_state
from app.teaching.roster.names import MAX_TITLE_LENGTH
from app.teaching.routes.lti.entry import EmptyLink, LaunchTarget
from app.teaching.routes.lti.pages import base_url_of, error_page, read_form, uncached_page
from app.teaching.sessions.resource_link import ResourceLink
from raft_core.practice import TYPES

PICKER_TIMEOUT_S: Final = 3_600
PROJECT: Final = ("capstone", "write-it")
"""The scenario that introduces the build-your-own-Raft project."""


def picker_page(context: Context, request: Request, target: DeepLinkRequest | EmptyLink) -> HTMLResponse:
    """Render the picker, for a platform's request or for an existing link without content."""
    catalogue = context.catalogue.spoken(context.words(request).tag)
    has_project = any((lesson.id, each.id) == PROJECT for lesson in catalogue.working for each in lesson.scenarios)
    origin = context.connections.of_context(target.link) if isinstance(target, EmptyLink) else target
    return uncached_page(
        context,
        request,
        "teaching/lti/picker.html",
        is_canvas=origin is not None and origin.is_canvas,
        lessons=catalogue_document(catalogue),
        project="/".join(PROJECT) if has_project else "",
        puzzles=list_ready(),
        lab_answers=LAB_ANSWERS,
        problem_types=sorted(TYPES.values(), key=lambda each: each.order),
        state=sign_state(PICKER_PURPOSE, asdict(target), context.signer, time() + PICKER_TIMEOUT_S),
    )


def deep_linking_router(context: Context) -> APIRouter:
    """Create the route that receives the instructor's selection."""
    router = APIRouter(prefix="/lti")

    @router.post("/choose")
    async def choose(request: Request) -> Response:
        """Return the selection to the platform, or create the assignment of a link that it already has."""
        try:
            check_origin(request, context.settings, Errors.origin_not_allowed)
            form = await read_form(request)
            target = verify_state(PICKER_PURPOSE, form.get("wish", ""), context.signer, time())
            form["lesson"], _, form["scenario"] = form.get("chosen", "").partition("/")
            if form.get("opens") == "puzzle" and not form.get("puzzle"):
                form["puzzle"] = await _pack_file(context, form.get("puzzle_file", ""))
            content = parse_content(form, context.catalogue)
            if content is None:
                raise LaunchError("nothing_chosen", Launches.nothing_chosen(), 422)
            title = " ".join(form.get("title", "").split())[:MAX_TITLE_LENGTH] or content.default_title(
                context.catalogue
            )
            if "link" in target:
                link = EmptyLink(ResourceLink(**target["link"]), target["staff"])
                return await _fill_link(context, request, link, content, title)
            return await _respond_to_platform(context, request, DeepLinkRequest(**target), content, title)
        except RequestError as error:
            return error_page(context, request, error)

    return router


async def _pack_file(context: Context, text: str) -> str:
    """Return the parameter for an author's file. The platform gets only the handout. Raises RequestError."""
    packed = pack_handout((await context.workers.for_visitor("lti").submit(read_assigned, text))["puzzle"])
    if len(packed) > MAX_LINKED_PUZZLE:
        raise LaunchError("bad_puzzle", CourseErrors.puzzle_too_long(), 422)
    return packed


async def _respond_to_platform(
    context: Context, request: Request, target: DeepLinkRequest, content: Content, title: str
) -> Response:
    """Return a form that posts the signed response to the platform."""
    platform = context.lti.platforms.find(target.platform)
    if platform is None:
        raise LaunchError("login_expired", Launches.login_expired())
    item = content_item(target, content, title, base_url_of(request) + LAUNCH_PATH)
    token = await to_thread(context.lti.signing_keys.sign, response_claims(target, platform, item, int(time())))
    page = uncached_page(context, request, "teaching/lti/selected.html", return_url=target.return_url, token=token)
    # Allow this form to post to the platform's return URL, and nowhere else.
    policy = policy_for(context.lti.platforms.origins)
    page.headers[POLICY_HEADER] = policy.replace("form-action 'self'", f"form-action {origin_of(target.return_url)}")
    return page


async def _fill_link(context: Context, request: Request, target: EmptyLink, content: Content, title: str) -> Response:
    """Create a link's assignment, unless it has one by now, and redirect to the course page."""
    connection = context.connections.of_context(target.link)
    if connection is None:
        raise LaunchError("login_expired", Launches.login_expired())
    course = context.courses.find(connection.id)
    staff, link = course.find_staff(target.staff), connection.links[target.link.link]
    async with context.connections.lock(target.link):
        linked = LinkedAssignments(context.courses, course, connection, context.catalogue)
        if linked.find(link.id) is None:
            await linked.create(link, content, title)
    return LaunchTarget.to(f"/courses/{course.id}", context, course, staff).redirect(
        request, context.settings.root_path
    )
