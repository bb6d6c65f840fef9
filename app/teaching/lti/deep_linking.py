"""LTI Deep Linking 2.0: the platform's request for content, and the lab's response."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any, Final

from app.common.security import new_token
from app.common.texts import Launches
from app.teaching.lti.claims import CORE, DEEP_LINKING, VERSION, read_object
from app.teaching.lti.content import Content
from app.teaching.lti.errors import LaunchError
from app.teaching.lti.launch import Launch
from app.teaching.lti.platforms import Platform
from app.teaching.lti.registration import CANVAS_VARIABLES
from app.teaching.lti.services import describe_column

RESOURCE_LINK: Final = "ltiResourceLink"
RESPONSE_LIFETIME_S: Final = 300
PICKER_PURPOSE: Final = "picker"
"""The purpose of the signed state in the form that selects content."""
DUE_VARIABLE: Final = "$ResourceLink.submission.endDateTime"


@dataclass(slots=True, frozen=True)
class DeepLinkRequest:
    """A request to select content. `data` is returned to the platform unchanged."""

    platform: str
    deployment: str
    course_key: str
    return_url: str
    data: Any
    accepts_column: bool
    is_canvas: bool


def parse_request(launch: Launch) -> DeepLinkRequest:
    """Return the request in a launch. Raises LaunchError unless it is from staff and accepts a link."""
    if not launch.is_staff:
        raise LaunchError("teachers_only", Launches.teachers_only())
    settings = read_object(launch.claims, f"{DEEP_LINKING}deep_linking_settings")
    if RESOURCE_LINK not in settings.get("accept_types", ()):
        raise LaunchError("no_links_wanted", Launches.no_links_wanted())
    return_url = str(settings.get("deep_link_return_url", ""))
    if not launch.platform.owns(return_url):
        raise LaunchError("bad_return", Launches.bad_return(name=launch.platform.name, url=return_url[:200]))
    return DeepLinkRequest(
        platform=launch.platform.id,
        deployment=launch.resource_link.deployment,
        course_key=launch.resource_link.course_id,
        return_url=return_url,
        data=settings.get("data"),
        accepts_column=settings.get("accept_lineitem", True) is not False,
        is_canvas=launch.product == "canvas",
    )


def content_item(request: DeepLinkRequest, content: Content, title: str, url: str) -> dict[str, Any]:
    """Return the link for the platform to store. It asks for the platform's own due date at each launch."""
    due_variable = CANVAS_VARIABLES["platform_due"] if request.is_canvas else DUE_VARIABLE
    custom = {**content.parameters, "course_key": request.course_key, "platform_due": due_variable}
    item: dict[str, Any] = {"type": RESOURCE_LINK, "title": title, "url": url, "custom": custom}
    if request.accepts_column:
        item["lineItem"] = describe_column(title)
    if content.due is not None:
        item["submission"] = {"endDateTime": datetime.fromtimestamp(content.due, UTC).isoformat()}
    return item


def response_claims(request: DeepLinkRequest, platform: Platform, item: Mapping[str, Any], now: int) -> dict[str, Any]:
    """Return the claims of the response that carries a link."""
    claims = {
        "iss": platform.client_id,
        "aud": [platform.issuer],
        "iat": now,
        "exp": now + RESPONSE_LIFETIME_S,
        "nonce": new_token(),
        f"{CORE}deployment_id": request.deployment,
        f"{CORE}message_type": "LtiDeepLinkingResponse",
        f"{CORE}version": VERSION,
        f"{DEEP_LINKING}content_items": [item],
    }
    return claims if request.data is None else {**claims, f"{DEEP_LINKING}data": request.data}
