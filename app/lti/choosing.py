"""Choosing what a link opens (Deep Linking 2.0): what the platform asks for, and the answer that we sign."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime
from typing import Any, Final

from app.errors import RequestError
from app.grading.compile import assignment_of
from app.grading.rubric import read_rubric
from app.lessons import Catalogue
from app.lti.content import Content
from app.lti.launch import CLAIM, VERSION, Launch
from app.lti.login import refused
from app.lti.platforms import Platform
from app.roster.resource_link import ResourceLink
from app.security import new_token
from app.texts import Launches

DEEP_LINKING: Final = "https://purl.imsglobal.org/spec/lti-dl/claim/"
LINK: Final = "ltiResourceLink"
ANSWER_S: Final = 300


@dataclass(slots=True, frozen=True)
class DeepLinkRequest:
    """What is to be chosen. `back` is where the answer goes, `data` what the platform wants back unchanged.

    `place` is a link that is there already, and of which the platform knows nothing: then the lab remembers the answer.
    """

    platform: str
    deployment: str
    back: str
    data: Any = None
    graded: bool = True
    resource_link: dict[str, str] | None = None

    def document(self) -> dict[str, Any]:
        """The same as JSON."""
        return asdict(self)


def read_deep_link_request(launch: Launch) -> DeepLinkRequest:
    """What a launch asks for. Raises RequestError for somebody who does not teach, and for what we do not have."""
    if not launch.teaches:
        raise refused("teachers_only", Launches.teachers_only())
    settings = launch.claims.get(f"{DEEP_LINKING}deep_linking_settings")
    if not isinstance(settings, Mapping) or LINK not in settings.get("accept_types", ()):
        raise refused("no_links_wanted", Launches.no_links_wanted())
    back = str(settings.get("deep_link_return_url", ""))
    if not launch.platform.has(back):
        raise refused("bad_return", Launches.bad_return(name=launch.platform.name, url=back[:200]))
    graded = settings.get("accept_lineitem", True) is not False
    return DeepLinkRequest(launch.platform.id, launch.deployment, back, settings.get("data"), graded)


def deep_link_request_for(resource_link: ResourceLink) -> DeepLinkRequest:
    """What is to be chosen for a link that opens nothing yet."""
    return DeepLinkRequest(resource_link.platform, resource_link.deployment, "", resource_link=asdict(resource_link))


def answer_to(selection: DeepLinkRequest, platform: Platform, items: list[dict[str, Any]], now: int) -> dict[str, Any]:
    """The claims of our answer."""
    claims = {
        "iss": platform.client_id,
        "aud": [platform.issuer],
        "iat": now,
        "exp": now + ANSWER_S,
        "nonce": new_token(),
        f"{CLAIM}deployment_id": selection.deployment,
        f"{CLAIM}message_type": "LtiDeepLinkingResponse",
        f"{CLAIM}version": VERSION,
        f"{DEEP_LINKING}content_items": items,
    }
    return claims if selection.data is None else {**claims, f"{DEEP_LINKING}data": selection.data}


def item_of(content: Content, title: str, url: str, catalogue: Catalogue, *, graded: bool) -> dict[str, Any]:
    """A link as the platform keeps it, with a column of the gradebook."""
    item: dict[str, Any] = {"type": LINK, "title": title, "url": url, "custom": content.parameters}
    if content.is_class:
        return item
    if graded:
        item["lineItem"] = {"label": title, "scoreMaximum": possible_score(content, catalogue)}
    if content.due is not None:
        item["submission"] = {"endDateTime": datetime.fromtimestamp(content.due, UTC).isoformat()}
    return item


def possible_score(content: Content, catalogue: Catalogue) -> float:
    """How many points there are to be had."""
    lesson = catalogue.lesson(content.lesson)
    rubric = read_rubric(lesson.rubric)
    return assignment_of(lesson, replace(rubric, scenarios=content.scenarios or rubric.scenarios)).possible_score


def chosen(fields: Mapping[str, str], content: Content | None, catalogue: Catalogue) -> tuple[Content, str]:
    """What an instructor chose, and what it is to be called. Raises RequestError when it is nothing."""
    if content is None:
        raise RequestError("nothing_chosen", Launches.nothing_chosen(), where="lesson", status=422)
    title = " ".join(fields.get("title", "").split())[:80]
    return content, title or content.title(catalogue)
