"""A minimal learning platform that answers in the server's process, so that the stored addresses lead nowhere."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager
from functools import cache
from typing import Any, Final
from unittest.mock import patch
from urllib.parse import parse_qsl, urlencode, urlsplit

import httpx

from app.teaching.lti.claims import CORE, GRADE_SERVICE, VERSION
from app.teaching.lti.platforms import Platform
from app.teaching.lti.rsa_keys import generate_key, public_jwk, sign_jwt
from app.teaching.lti.scopes import SCOPES

ORIGIN: Final = "https://school.example"
REGISTRATION: Final = Platform(
    name="School",
    issuer=ORIGIN,
    client_id="lab",
    deployments=("1",),
    login_url=f"{ORIGIN}/auth",
    token_url=f"{ORIGIN}/token",
    keys_url=f"{ORIGIN}/keys",
)
_private_key: Final = cache(generate_key)


class LearningPlatform:
    """A platform whose courses are named after the product that they imitate. `grades` are by column and user."""

    def __init__(self) -> None:
        self.grades: dict[tuple[str, str], float] = {}

    def answering(self) -> AbstractContextManager[object]:
        """Return a context in which the lab's requests to any platform arrive here."""
        return patch("app.teaching.lti.client._exchange", self._exchange)

    def launch(self, send: Callable[..., Any], lab: str, user: str, link: Mapping[str, Any], **custom: str) -> Any:  # noqa: ANN401 - the client's response
        """Open a link as a user, and return the response. `send` is the `request` method of their HTTP client."""
        target = f"{lab}/lti/launch"
        login = send(
            "GET", f"{lab}/lti/login?{urlencode({'iss': ORIGIN, 'login_hint': user, 'target_link_uri': target})}"
        )
        query, now = dict(parse_qsl(urlsplit(login.headers["location"]).query)), int(time.time())
        role = "Instructor" if user == "instructor" else "Learner"
        about = {
            "message_type": "LtiResourceLinkRequest",
            "version": VERSION,
            "deployment_id": "1",
            "target_link_uri": target,
            "roles": [f"http://purl.imsglobal.org/vocab/lis/v2/membership#{role}"],
            "context": {"id": link["product"], "title": link["product"].title()},
            "tool_platform": {"product_family_code": link["product"]},
            "resource_link": {"id": link["id"], "title": link["id"].title()},
            "custom": {**link["custom"], **custom},
        }
        column = {"lineitem": f"{ORIGIN}/lineitems/{link['id']}"} if link["is_graded"] else {}
        claims = {
            "iss": ORIGIN,
            "aud": "lab",
            "nonce": query["nonce"],
            "iat": now,
            "exp": now + 3_600,
            "sub": account_of(user),
            "name": user,
            **{CORE + name: value for name, value in about.items()},
            GRADE_SERVICE: {"scope": list(SCOPES), "lineitems": f"{ORIGIN}/lineitems", **column},
        }
        form = {"state": query["state"], "id_token": sign_jwt(claims, _private_key(), "1")}
        # A client does not return the login's secure cookie over HTTP.
        cookie = {"Cookie": login.headers["set-cookie"].partition(";")[0]}
        return send("POST", target, data=form, headers=cookie)

    def _exchange(self, _method: str, url: str, body: bytes | None, _headers: object) -> tuple[httpx.Response, bytes]:
        document: object = None
        match urlsplit(url).path.split("/")[1:]:
            case ["keys"]:
                document = {"keys": [{**public_jwk(_private_key()), "kid": "1"}]}
            case ["token"]:
                document = {"access_token": "token", "expires_in": 3_600}
            case ["lineitems"]:
                document = {"id": f"{ORIGIN}/lineitems/added"}
            case ["lineitems", column, "scores"]:
                score = json.loads(body or b"")
                self.grades[column, score["userId"]] = score["scoreGiven"] / score["scoreMaximum"]
            case ["lineitems", column, "results"]:
                grades = self.grades.items()
                document = [{"userId": user, "resultScore": grade} for (of, user), grade in grades if of == column]
        return httpx.Response(200), json.dumps(document).encode()


def account_of(user: str) -> str:
    """Return the platform's ID of a user."""
    return "ID-" + user.replace(" ", "-")
