"""Dynamic registration (LTI 1.0 of it): a platform and the lab tell each other what they have to know.

The operator makes an invitation for one platform. It registers that platform and no other.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any, Final

from pydantic import ValidationError

from app.errors import message_of
from app.lti.calls import PlatformError, ask
from app.lti.known_platforms import platform_of
from app.lti.login import read_note, refused
from app.lti.platforms import ANY, Platform, origin_of
from app.lti.scopes import SCOPES
from app.lti.sealed import seal
from app.security import Signer
from app.texts import Launches, PlatformProblems

PURPOSE: Final = "registration"
INVITED_S: Final = 7 * 86_400
CONFIGURATION: Final = "https://purl.imsglobal.org/spec/lti-tool-configuration"
PLATFORM: Final = "https://purl.imsglobal.org/spec/lti-platform-configuration"
CANVAS: Final = "https://canvas.instructure.com/lti"
CANVAS_SERVICES: Final = ("https://canvas.instructure.com", "https://sso.canvaslms.com")
TITLE: Final = "Orbital Raft"
SAYS: Final = "A Raft cluster to watch, break and check."
SECTION: Final = {"section": "$com.instructure.User.sectionNames"}
"""Canvas replaces this variable with the sections of the person who opens the link."""


def invitation(kind: str, site: str, signer: Signer, now: float) -> str:
    """What lets a platform register itself. Raises ValueError for a wrong address."""
    more = CANVAS_SERVICES if kind == "canvas" else ()
    return seal(PURPOSE, {"kind": kind, "sites": [origin_of(site), *more]}, signer, now + INVITED_S)


def invited(note: str, signer: Signer, now: float) -> Platform:
    """The platform of an invitation, of which only the sites are known. Raises RequestError."""
    found = read_note(PURPOSE, note, signer, now)
    site = found["sites"][0]
    addresses = dict.fromkeys(("login_url", "token_url", "keys_url"), site)
    known = platform_of("other", site, "unknown", [ANY], addresses)
    return known.model_copy(update={"sites": tuple(found["sites"])})


async def register(guest: Platform, address: str, token: str, home: str) -> Platform:
    """Tell a platform of the lab; the platform as it is from now on. Raises RequestError."""
    headers = {"Authorization": f"Bearer {token}"} if token.isascii() and token.isprintable() and token else {}
    try:
        told = (await ask(guest, "GET", address, None, headers)).document
        if not isinstance(told, dict):
            raise PlatformError(PlatformProblems.no_description())
        body = json.dumps(tool_document(home, _family(told))).encode()
        kind = {**headers, "Content-Type": "application/json"}
        made = (await ask(guest, "POST", str(told.get("registration_endpoint")), body, kind)).document
        if not isinstance(made, dict):
            raise PlatformError(PlatformProblems.no_client())
        found = Platform(
            name=guest.name,
            issuer=str(told.get("issuer", "")),
            client_id=str(made.get("client_id", "")),
            deployments=(_deployment(made),),
            login_url=str(told.get("authorization_endpoint", "")),
            token_url=str(told.get("token_endpoint", "")),
            keys_url=str(told.get("jwks_uri", "")),
            sites=guest.sites,
            audience=_audience(told),
        )
    except (PlatformError, ValidationError) as error:
        reason = message_of(error) if isinstance(error, PlatformError) else PlatformProblems.incomplete()
        raise refused("not_registered", Launches.not_registered(name=guest.name, reason=reason), 502) from None
    if not all(guest.has(url) for url in (found.issuer, found.login_url, found.token_url, found.keys_url)):
        raise refused("not_registered", Launches.registers_another(guest.name))
    return found


def tool_document(home: str, family: str) -> dict[str, Any]:
    """The lab as a platform wants to have it described."""
    launch = f"{home}/lti/launch"
    message: dict[str, Any] = {"type": "LtiDeepLinkingRequest", "target_link_uri": launch, "label": TITLE}
    tool: dict[str, Any] = {
        "domain": home.partition("://")[2].partition("/")[0],
        "description": SAYS,
        "target_link_uri": launch,
        "claims": ["iss", "sub", "name", "given_name", "family_name", "email"],
        "messages": [message],
    }
    if family == "canvas":
        message["placements"] = ["assignment_selection", "link_selection"]
        tool |= {"custom_parameters": SECTION, f"{CANVAS}/privacy_level": "public"}
    return {
        "application_type": "web",
        "response_types": ["id_token"],
        "grant_types": ["implicit", "client_credentials"],
        "initiate_login_uri": f"{home}/lti/login",
        "redirect_uris": [launch],
        "client_name": TITLE,
        "jwks_uri": f"{home}/lti/keys",
        "token_endpoint_auth_method": "private_key_jwt",
        "scope": " ".join(SCOPES),
        CONFIGURATION: tool,
    }


def _family(told: Mapping[str, Any]) -> str:
    platform = told.get(PLATFORM)
    return str(platform.get("product_family_code", "")).lower() if isinstance(platform, dict) else ""


def _audience(told: Mapping[str, Any]) -> str:
    """What token requests are addressed to, where that is an address other than that of the requests."""
    server = told.get("authorization_server")
    return server if isinstance(server, str) and server.startswith("https://") else ""


def _deployment(made: Mapping[str, Any]) -> str:
    """The deployment, where the platform has made one already. Else it makes them later, all for this client."""
    tool = made.get(CONFIGURATION)
    return str(tool.get("deployment_id") or ANY) if isinstance(tool, dict) else ANY
