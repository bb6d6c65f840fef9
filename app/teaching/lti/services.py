"""The client for a platform's gradebook (Assignment and Grade Services) and roster (Names and Roles).

Each request carries an access token, which the platform issues in return for a signed assertion (RFC 7523).
"""

from __future__ import annotations

import json
import re
from asyncio import to_thread
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from time import time
from typing import Any, Final
from urllib.parse import urlencode, urlsplit, urlunsplit

from app.common.security import new_token
from app.common.texts import PlatformProblems
from app.teaching.lti.client import PlatformError, PlatformResponse, send_request
from app.teaching.lti.platforms import Platform
from app.teaching.lti.scopes import LINE_ITEMS, NAMES, RESULTS, SCORES
from app.teaching.lti.signing_keys import SigningKeys

ASSERTION_TYPE: Final = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"
ASSERTION_LIFETIME_S: Final = 300
TOKEN_MARGIN_S: Final = 60
"""An access token is not used in its last minute."""
MAX_PAGES: Final = 200
COLUMN_POINTS: Final = 100
"""Moodle's default limit for an activity. Platforms scale each score to the column's maximum."""
LINE_ITEM_TYPE: Final = "application/vnd.ims.lis.v2.lineitem+json"
SCORE_TYPE: Final = "application/vnd.ims.lis.v1.score+json"
RESULTS_TYPE: Final = "application/vnd.ims.lis.v2.resultcontainer+json"
MEMBERS_TYPE: Final = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"
NEXT_LINK: Final = re.compile(r'<([^<>]+)>\s*;[^,]*\brel="?next"?')


def describe_column(title: str) -> dict[str, Any]:
    """Return the line item for an assignment."""
    return {"label": title, "scoreMaximum": COLUMN_POINTS}


def format_time(seconds: float) -> str:
    """Format a Unix timestamp as the services require: ISO 8601 with fractions of a second."""
    return datetime.fromtimestamp(seconds, UTC).isoformat(timespec="milliseconds")


class PlatformServices:
    """The services of all platforms, with a cache of access tokens. Every method raises PlatformError."""

    def __init__(self, keys: SigningKeys, clock: Callable[[], float] = time) -> None:
        self._keys = keys
        self._clock = clock
        self._tokens: dict[tuple[str, str], tuple[str, float]] = {}

    async def add_column(self, platform: Platform, url: str, link: str | None, title: str) -> str:
        """Create a gradebook column, which belongs to a link if one is given, and return its URL."""
        column = describe_column(title) | ({"resourceLinkId": link} if link is not None else {})
        # Open edX responds with 406 unless the line item's media type is accepted.
        headers = {"Content-Type": LINE_ITEM_TYPE, "Accept": LINE_ITEM_TYPE}
        document = (await self._request(platform, LINE_ITEMS, url, headers, column)).document
        created = document.get("id") if isinstance(document, dict) else None
        if not isinstance(created, str):
            raise PlatformError(PlatformProblems.incomplete_response())
        return created

    async def send_score(self, platform: Platform, column: str, score: Mapping[str, Any]) -> None:
        """Post a score to a column."""
        stamped = {**score, "timestamp": format_time(self._clock())}
        await self._request(platform, SCORES, _subresource(column, "scores"), {"Content-Type": SCORE_TYPE}, stamped)

    async def fetch_grade(self, platform: Platform, column: str, subject: str) -> float | None:
        """Return a user's grade in a column as a fraction of its maximum, or None if they have none."""
        url = _subresource(column, "results", user_id=subject)
        results = (await self._request(platform, RESULTS, url, {"Accept": RESULTS_TYPE})).document
        unreadable = PlatformError(PlatformProblems.incomplete_response(), refusal="rejected")
        if not isinstance(results, list):
            raise unreadable
        for result in results:
            if isinstance(result, dict) and str(result.get("userId")) == subject:
                given, possible = result.get("resultScore"), result.get("resultMaximum") or 1
                if isinstance(given, int | float) and isinstance(possible, int | float):
                    return given / possible
                if given not in (None, ""):
                    raise unreadable
        return None

    async def fetch_members(self, platform: Platform, url: str) -> list[dict[str, Any]]:
        """Return all members of a course."""
        members: list[dict[str, Any]] = []
        for _ in range(MAX_PAGES):
            response = await self._request(platform, NAMES, url, {"Accept": MEMBERS_TYPE})
            page = response.document.get("members") if isinstance(response.document, dict) else None
            if not isinstance(page, list):
                break
            members += [member for member in page if isinstance(member, dict)]
            next_url = _next_page(response)
            if next_url is None:
                return members
            url = next_url
        # A partial list would drop the other students from the roster.
        raise PlatformError(PlatformProblems.incomplete_response())

    async def _request(
        self, platform: Platform, scope: str, url: str, headers: Mapping[str, str], document: object = None
    ) -> PlatformResponse:
        """Send an authorized request: a POST if there is a document, and otherwise a GET."""
        cached, _ = self._tokens.get((platform.id, scope), ("", 0.0))
        try:
            token = await self._access_token(platform, scope)
        except PlatformError as error:
            if error.status:
                # A platform also denies a token when it cannot fetch our keys for a moment.
                error.refusal = ""
            raise
        method, body = ("GET", None) if document is None else ("POST", json.dumps(document).encode())
        try:
            return await send_request(platform, method, url, body, {**headers, "Authorization": f"Bearer {token}"})
        except PlatformError as error:
            if error.refusal in ("forbidden", "tool_disabled"):
                # The token may have expired or been revoked, so the next request gets a new one.
                self._tokens.pop((platform.id, scope), None)
                if token == cached:
                    error.refusal = ""
            raise

    async def _access_token(self, platform: Platform, scope: str) -> str:
        cached, expires = self._tokens.get((platform.id, scope), ("", 0.0))
        now = self._clock()
        if now < expires:
            return cached
        claims = {
            "iss": platform.client_id,
            "sub": platform.client_id,
            "aud": platform.audience or platform.token_url,
            "iat": int(now),
            "exp": int(now) + ASSERTION_LIFETIME_S,
            "jti": new_token(),
        }
        form = {
            "grant_type": "client_credentials",
            "client_assertion_type": ASSERTION_TYPE,
            "client_assertion": await to_thread(self._keys.sign, claims),
            "scope": scope,
        }
        headers = {"Content-Type": "application/x-www-form-urlencoded"}
        response = await send_request(platform, "POST", platform.token_url, urlencode(form).encode(), headers)
        token = response.document.get("access_token") if isinstance(response.document, dict) else None
        if not isinstance(token, str) or not token.isprintable():
            raise PlatformError(f"{platform.name} gave no access token")
        lifetime = response.document.get("expires_in")
        self._tokens[platform.id, scope] = token, now + (lifetime if isinstance(lifetime, int) else 0) - TOKEN_MARGIN_S
        return token


def _subresource(column: str, name: str, **parameters: str) -> str:
    """Return a URL below a column's. Moodle's column URLs have a query string, which must be kept."""
    parts = urlsplit(column)
    query = "&".join(filter(None, (parts.query, urlencode(parameters))))
    return urlunsplit(parts._replace(path=f"{parts.path.rstrip('/')}/{name}", query=query))


def _next_page(response: PlatformResponse) -> str | None:
    """Return the URL of the next page, from the Link header or from the document."""
    found = NEXT_LINK.search(response.headers.get("link", ""))
    if found is not None:
        return found[1]
    url = response.document.get("next")
    return url if isinstance(url, str) else None
