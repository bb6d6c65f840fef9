"""Finding the course of an LTI request before it is verified, so that a cluster can forward it to the right server."""

from __future__ import annotations

import json
from base64 import urlsafe_b64decode
from time import time

from app.common.http.request_body import parse_form
from app.common.security import Signer
from app.teaching.lti.claims import CORE, read_object, read_text
from app.teaching.lti.deep_linking import PICKER_PURPOSE
from app.teaching.lti.errors import LaunchError
from app.teaching.lti.login import LAUNCH_PATH
from app.teaching.lti.signed_state import verify_state
from app.teaching.lti.tool import Tool
from app.teaching.sessions.resource_link import ResourceLink


def link_of_request(path: str, body: bytes, tool: Tool, signer: Signer) -> ResourceLink | None:
    """Return the link that a posted form is about, or None if the request is invalid or any server can handle it."""
    form = parse_form(body)
    try:
        if path.endswith(LAUNCH_PATH):
            _, platform = tool.logins.find(form.get("state", ""))
            _, payload, _ = form.get("id_token", "").split(".")
            claims = json.loads(urlsafe_b64decode(payload + "=" * (-len(payload) % 4)))
            if isinstance(claims, dict):
                course, link = (
                    read_text(read_object(claims, CORE + name), "id") for name in ("context", "resource_link")
                )
                return ResourceLink(platform.id, str(claims.get(f"{CORE}deployment_id")), course, link)
        elif path.endswith("/lti/choose"):
            link_fields = verify_state(PICKER_PURPOSE, form.get("wish", ""), signer, time()).get("link")
            return ResourceLink(**link_fields) if link_fields is not None else None
    except LaunchError, ValueError, RecursionError:
        pass
    return None
