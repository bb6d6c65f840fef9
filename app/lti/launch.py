"""What a platform says of a launch, checked point by point as the specification lists them (LTI Core 1.3, 5.1.3)."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Final, Literal

from app.grading.people import Person
from app.lti.key_sets import KeySets
from app.lti.login import Begun, refused
from app.lti.people import person, text
from app.lti.platforms import Platform
from app.roster.resource_link import ResourceLink
from app.texts import Launches

CLAIM: Final = "https://purl.imsglobal.org/spec/lti/claim/"
DEEP_LINKING: Final = "https://purl.imsglobal.org/spec/lti-dl/claim/"
GRADES: Final = "https://purl.imsglobal.org/spec/lti-ags/claim/endpoint"
NAMES: Final = "https://purl.imsglobal.org/spec/lti-nrps/claim/namesroleservice"
MEMBERSHIP: Final = "http://purl.imsglobal.org/vocab/lis/v2/membership"
TEACHES: Final = ("Instructor", "Administrator", "ContentDeveloper", "Manager")
ADMINISTRATORS: Final = tuple(
    f"http://purl.imsglobal.org/vocab/lis/v2/{kind}/person#Administrator" for kind in ("institution", "system")
)
VERSION: Final = "1.3.0"
MAX_ID_LENGTH: Final = 255

Message = Literal["LtiResourceLinkRequest", "LtiDeepLinkingRequest"]
MESSAGES: Final = ("LtiResourceLinkRequest", "LtiDeepLinkingRequest")


@dataclass(slots=True, frozen=True)
class Launch:
    """A launch that counts: who comes, as what, from which course, to what."""

    platform: Platform
    home: str
    message: str
    deployment: str
    target: str
    user: str
    person: Person
    teaches: bool
    course: str
    course_title: str
    link: str = ""
    link_title: str = ""
    custom: Mapping[str, str] = field(default_factory=dict)
    claims: Mapping[str, Any] = field(default_factory=dict)

    @property
    def resource_link(self) -> ResourceLink:
        """Where the link is."""
        return ResourceLink(self.platform.id, self.deployment, self.course, self.link)


async def read_launch(token: str, begun: Begun, platform: Platform, keys: KeySets) -> Launch:
    """Check a token, and what it says. Raises RequestError for whatever is not as it must be."""
    # This takes long to load, and a server without a platform never needs it.
    from app.lti.tokens import signed_claims

    claims = await signed_claims(token, platform, keys)
    if claims.get("nonce") != begun.nonce:
        raise refused("bad_nonce", Launches.bad_nonce())
    if claims["aud"] not in (platform.client_id, [platform.client_id]):
        # Another tool could launch us with what it was sent.
        raise refused("bad_audience", Launches.bad_audience())
    if claims.get("azp", platform.client_id) != platform.client_id:
        raise refused("bad_azp", Launches.bad_azp())
    return launch_of(claims, begun, platform)


def launch_of(claims: Mapping[str, Any], begun: Begun, platform: Platform) -> Launch:
    """What claims say that are the platform's. Raises RequestError for a message that is not one for us."""
    message, version = claims.get(f"{CLAIM}message_type"), claims.get(f"{CLAIM}version")
    if version != VERSION:
        raise refused("bad_version", Launches.bad_version(str(version)[:40]))
    if message not in MESSAGES:
        raise refused("bad_message", Launches.bad_message(str(message)[:80]))
    deployment = _needed(claims, "deployment_id")
    if not platform.deploys(deployment):
        raise refused("unknown_deployment", Launches.unknown_deployment(name=platform.name, deployment=deployment))
    if _needed(claims, "target_link_uri") != begun.target:
        raise refused("bad_target", Launches.bad_target())
    roles = claims.get(f"{CLAIM}roles")
    if not isinstance(roles, list):
        raise refused("claim_missing", Launches.claim_missing("roles"))
    user = claims.get("sub")
    if not isinstance(user, str) or not 0 < len(user) <= MAX_ID_LENGTH:
        raise refused("claim_missing", Launches.nobody())
    link, course = _part(claims, "resource_link"), _part(claims, "context")
    if message == "LtiResourceLinkRequest" and not text(link, "id"):
        raise refused("claim_missing", Launches.claim_missing("resource_link.id"))
    custom = _part(claims, "custom")
    return Launch(
        platform,
        begun.home,
        str(message),
        deployment,
        begun.target,
        user,
        person(user, claims, text(_part(claims, "lis"), "person_sourcedid")),
        teaches(roles),
        text(course, "id"),
        text(course, "title") or text(course, "label"),
        text(link, "id"),
        text(link, "title"),
        {str(name).lower(): str(value) for name, value in custom.items() if isinstance(value, str | int)},
        claims,
    )


def teaches(roles: list[Any]) -> bool:
    """Return whether a user with these roles teaches the course.

    Course roles decide, because Canvas sends a user's institution roles in every course. A learner who also has a
    helper's role, such as a forum moderator in Open edX, is a student. Administrators of the platform teach only
    where they have no course role.
    """
    principal: set[str] = set()
    # A sub-role such as membership/Instructor#TeachingAssistant names its principal role before the #.
    implied: set[str] = set()
    for role in roles:
        kind, _, name = str(role).rpartition("#")
        if kind in ("", MEMBERSHIP):
            principal.add(name)
        elif kind.startswith(f"{MEMBERSHIP}/"):
            implied.add(kind.removeprefix(f"{MEMBERSHIP}/"))
    if not principal and not implied:
        return any(role in ADMINISTRATORS for role in roles)
    if "Learner" in principal | implied:
        return "Instructor" in principal
    return "Instructor" in implied or not principal.isdisjoint(TEACHES)


def _needed(claims: Mapping[str, Any], name: str) -> str:
    value = claims.get(f"{CLAIM}{name}")
    if not isinstance(value, str) or not value:
        raise refused("claim_missing", Launches.claim_missing(name))
    return value


def _part(claims: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    found = claims.get(f"{CLAIM}{name}")
    return found if isinstance(found, dict) else {}
