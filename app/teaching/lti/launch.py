"""Validation of a launch message, in the order of the specification (LTI Core 1.3, 5.1.3)."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from app.common.texts import Launches
from app.common.wire.course.people import StaffRole
from app.teaching.lti.claims import CORE, GRADE_SERVICE, ROSTER_SERVICE, VERSION, read_object, read_person, read_text
from app.teaching.lti.errors import LaunchError
from app.teaching.lti.key_sets import KeySets
from app.teaching.lti.login import PendingLogin
from app.teaching.lti.platforms import Platform
from app.teaching.lti.roles import staff_role
from app.teaching.lti.scopes import RESULTS
from app.teaching.roster_files.people import Person
from app.teaching.sessions.resource_link import ResourceLink

LINK_REQUEST: Final = "LtiResourceLinkRequest"
DEEP_LINKING_REQUEST: Final = "LtiDeepLinkingRequest"
MAX_ID_LENGTH: Final = 255
MAX_SECTION_LENGTH: Final = 200


@dataclass(slots=True, frozen=True)
class Launch:
    """A verified launch. `subject` is the platform's ID of the user, and `role` is None for a student."""

    platform: Platform
    base_url: str
    message_type: str
    target: str
    subject: str
    person: Person
    role: StaffRole | None
    resource_link: ResourceLink
    course_title: str
    link_title: str
    custom: Mapping[str, str]
    claims: Mapping[str, Any]

    @property
    def is_staff(self) -> bool:
        """Whether the user teaches the course."""
        return self.role is not None

    @property
    def product(self) -> str:
        """The platform's product in lower case, such as `canvas` or `moodle`."""
        return read_text(read_object(self.claims, f"{CORE}tool_platform"), "product_family_code").lower()

    @property
    def roster_url(self) -> str:
        """The URL of the course's roster, or "" if the platform offers none."""
        return read_text(read_object(self.claims, ROSTER_SERVICE), "context_memberships_url")

    @property
    def column_url(self) -> str:
        """The URL of the link's gradebook column, or "" if the link is not graded."""
        return read_text(read_object(self.claims, GRADE_SERVICE), "lineitem")

    @property
    def columns_url(self) -> str:
        """The URL at which a column can be created, or ""."""
        return read_text(read_object(self.claims, GRADE_SERVICE), "lineitems")

    @property
    def may_read_results(self) -> bool:
        """Whether the platform lets the lab read the grades in its columns."""
        scopes = read_object(self.claims, GRADE_SERVICE).get("scope")
        return isinstance(scopes, list) and RESULTS in scopes

    @property
    def section(self) -> str:
        """The user's sections. Canvas sends a JSON list, and other platforms may leave the variable unexpanded."""
        value = self.custom.get("section", "")
        try:
            sections = json.loads(value)
        except ValueError:
            sections = None
        if isinstance(sections, list):
            value = ", ".join(map(str, sections))
        return "" if value.startswith("$") else value[:MAX_SECTION_LENGTH]


async def verify_launch(token: str, login: PendingLogin, platform: Platform, keys: KeySets) -> Launch:
    """Verify an ID token and return its launch. Raises LaunchError."""
    # PyJWT is slow to import, and a server without a platform never needs it.
    from app.teaching.lti.id_token import verify_id_token

    claims = await verify_id_token(token, platform, keys)
    if claims.get("nonce") != login.nonce:
        raise LaunchError("bad_nonce", Launches.bad_nonce())
    if claims["aud"] not in (platform.client_id, [platform.client_id]):
        # Another tool in the audience could replay the token here.
        raise LaunchError("bad_audience", Launches.bad_audience())
    if claims.get("azp", platform.client_id) != platform.client_id:
        raise LaunchError("bad_azp", Launches.bad_azp())
    return _parse_launch(claims, login, platform)


def _parse_launch(claims: Mapping[str, Any], login: PendingLogin, platform: Platform) -> Launch:
    message_type, version = claims.get(f"{CORE}message_type"), claims.get(f"{CORE}version")
    if version != VERSION:
        raise LaunchError("bad_version", Launches.bad_version(str(version)[:40]))
    if message_type not in (LINK_REQUEST, DEEP_LINKING_REQUEST):
        raise LaunchError("bad_message", Launches.bad_message(str(message_type)[:80]))
    deployment = _require(claims, "deployment_id")
    if not platform.has_deployment(deployment):
        raise LaunchError("unknown_deployment", Launches.unknown_deployment(name=platform.name, deployment=deployment))
    if _require(claims, "target_link_uri") != login.target:
        raise LaunchError("bad_target", Launches.bad_target())
    roles = claims.get(f"{CORE}roles")
    if not isinstance(roles, list):
        raise LaunchError("claim_missing", Launches.claim_missing("roles"))
    subject = claims.get("sub")
    if not isinstance(subject, str) or not 0 < len(subject) <= MAX_ID_LENGTH:
        raise LaunchError("claim_missing", Launches.claim_missing(Launches.nobody()))
    link, course, lis, custom = (
        read_object(claims, f"{CORE}{name}") for name in ("resource_link", "context", "lis", "custom")
    )
    if message_type == LINK_REQUEST and not read_text(link, "id"):
        raise LaunchError("claim_missing", Launches.claim_missing("resource_link.id"))
    return Launch(
        platform=platform,
        base_url=login.base_url,
        message_type=str(message_type),
        target=login.target,
        subject=subject,
        person=read_person(subject, claims, read_text(lis, "person_sourcedid")),
        role=staff_role(roles),
        resource_link=ResourceLink(platform.id, deployment, read_text(course, "id"), read_text(link, "id")),
        course_title=read_text(course, "title") or read_text(course, "label"),
        link_title=read_text(link, "title"),
        custom={str(name).lower(): str(value) for name, value in custom.items() if isinstance(value, str | int)},
        claims=claims,
    )


def _require(claims: Mapping[str, Any], name: str) -> str:
    value = claims.get(f"{CORE}{name}")
    if not isinstance(value, str) or not value:
        raise LaunchError("claim_missing", Launches.claim_missing(name))
    return value
