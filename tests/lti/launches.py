"""A client that performs LTI launches step by step, so that tests can tamper with each step."""

from __future__ import annotations

import asyncio
import re
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from html import unescape
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import httpx
from fastapi import FastAPI
from lti1p3platform.registration import Registration

from tests.lti.school import School, new_key

LAB = "https://lab.example"
CLAIM = "https://purl.imsglobal.org/spec/lti/claim/"
Claims = dict[str, Any]


@dataclass
class Browser:
    """An in-process HTTP client that keeps cookies."""

    app: FastAPI
    school: School
    cookies: httpx.Cookies = field(default_factory=httpx.Cookies)

    def ask(self, method: str, url: str, **options: Any) -> httpx.Response:
        """Send a request to the lab."""

        async def asked() -> httpx.Response:
            transport = httpx.ASGITransport(self.app, raise_app_exceptions=False)
            async with httpx.AsyncClient(transport=transport, base_url=LAB, cookies=self.cookies) as client:
                answer = await client.request(method, url, **options)
                self.cookies = client.cookies
                return answer

        return asyncio.run(asked())

    def begin(self, user: str, link: str) -> dict[str, str]:
        """Start a login for a link and return the lab's authentication request parameters."""
        answer = self.ask("GET", self.school.begin(user, link))
        assert answer.status_code == 303, code_of(answer)
        return dict(parse_qsl(urlsplit(answer.headers["location"]).query))

    def end(self, asked: dict[str, str], change: Callable[[Claims], object] = lambda _: None) -> httpx.Response:
        """Finish a launch with an ID token whose claims `change` modifies before signing."""
        return self.bring(asked["state"], token(self.school, asked, change))

    def bring(self, state: str, id_token: str, **more: str) -> httpx.Response:
        """Post an ID token to the launch endpoint."""
        return self.ask("POST", "/lti/launch", data={"state": state, "id_token": id_token, **more})

    def launch(self, user: str, link: str, change: Callable[[Claims], object] = lambda _: None) -> httpx.Response:
        """Perform a complete launch."""
        return self.end(self.begin(user, link), change)


def token(
    school: School,
    asked: dict[str, str],
    change: Callable[[Claims], object] = lambda _: None,
    headers: dict[str, str] | None = None,
) -> str:
    """Return an ID token signed by the platform, after applying `change` to its claims."""
    message = school.message(asked)
    message._registration = school.get_registration()
    claims = message.get_launch_data()[0]
    if message._dl is not None:
        claims |= {f"{CLAIM}message_type": "LtiDeepLinkingRequest", **message._deep_linking_launch_data}
    now = int(time.time())
    claims |= {"iat": now, "exp": now + 300}
    change(claims)
    signed: str = Registration.encode_and_sign(
        claims, new_key()[0], headers or {"kid": school.get_registration().get_kid()}
    )
    return signed


def code_of(answer: httpx.Response) -> tuple[int, str]:
    """Return the status and error code of a launch error page."""
    found = re.search(r'data-code="([^"]+)"', answer.text)
    return answer.status_code, unescape(found[1]) if found else answer.text[:200]
