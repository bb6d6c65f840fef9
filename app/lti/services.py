"""What the lab asks of a platform on its own behalf: scores for the gradebook, and the names of a course.

Each request carries an access token, which the platform gives in return for one that we sign (RFC 7523).
"""

from __future__ import annotations

import json
import re
from asyncio import to_thread
from collections.abc import Callable, Iterator, Mapping
from datetime import UTC, datetime
from time import time
from typing import Any, Final
from urllib.parse import urlencode, urlsplit, urlunsplit

from app.lti.calls import Answer, PlatformError, ask
from app.lti.own_keys import OwnKeys
from app.lti.platforms import Platform
from app.lti.scopes import LINE_ITEMS, NAMES, RESULTS, SCORES
from app.security import new_token

ASSERTION: Final = "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"
ASSERTION_S: Final = 300
EARLY_S: Final = 60
"""An access token is not used in its last minute."""
MAX_PAGES: Final = 200
LINE_ITEM: Final = "application/vnd.ims.lis.v2.lineitem+json"
SCORE: Final = "application/vnd.ims.lis.v1.score+json"
RESULT_LIST: Final = "application/vnd.ims.lis.v2.resultcontainer+json"
MEMBERS: Final = "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"
NEXT: Final = re.compile(r'<([^<>]+)>\s*;[^,]*\brel="?next"?')


class Services:
    """The services of all platforms."""

    def __init__(self, own_keys: OwnKeys, clock: Callable[[], float] = time) -> None:
        self._own_keys = own_keys
        self._clock = clock
        self._tokens: dict[tuple[str, str], tuple[str, float]] = {}

    async def add_column(self, platform: Platform, url: str, link: str, title: str, possible: float) -> str:
        """Add a column for a link to the gradebook; its address. Raises PlatformError."""
        column = {"scoreMaximum": possible, "label": title, "resourceLinkId": link}
        answer = await self._ask(platform, LINE_ITEMS, "POST", url, json.dumps(column).encode(), LINE_ITEM)
        found = answer.document.get("id") if isinstance(answer.document, dict) else None
        if not isinstance(found, str):
            raise PlatformError(f"{platform.name} added no column to its gradebook")
        return found

    async def send_score(self, platform: Platform, column: str, score: Mapping[str, Any]) -> None:
        """Put a score into a column. Raises PlatformError."""
        parts = urlsplit(column)
        url = urlunsplit(parts._replace(path=f"{parts.path.rstrip('/')}/scores"))
        sent = {**score, "timestamp": datetime.fromtimestamp(self._clock(), UTC).isoformat(timespec="milliseconds")}
        await self._ask(platform, SCORES, "POST", url, json.dumps(sent).encode(), SCORE)

    async def grade(self, platform: Platform, column: str, user: str) -> float:
        """Return a user's grade in a column as a fraction of its maximum, or 0. Raises PlatformError."""
        parts = urlsplit(column)
        query = "&".join(filter(None, (parts.query, urlencode({"user_id": user}))))
        url = urlunsplit(parts._replace(path=f"{parts.path.rstrip('/')}/results", query=query))
        results = (await self._ask(platform, RESULTS, "GET", url, accepted=RESULT_LIST)).document
        for result in results if isinstance(results, list) else ():
            if isinstance(result, dict) and str(result.get("userId")) == user:
                given, possible = result.get("resultScore"), result.get("resultMaximum") or 1
                if isinstance(given, int | float) and isinstance(possible, int | float):
                    return given / possible
        return 0

    async def members(self, platform: Platform, url: str) -> list[dict[str, Any]]:
        """Everybody in a course. Raises PlatformError."""
        found: list[dict[str, Any]] = []
        for _ in range(MAX_PAGES):
            answer = await self._ask(platform, NAMES, "GET", url, accepted=MEMBERS)
            found += _members_in(answer.document)
            following = _next(answer)
            if following is None:
                break
            url = following
        return found

    async def _ask(
        self,
        platform: Platform,
        scope: str,
        method: str,
        url: str,
        body: bytes | None = None,
        kind: str = "",
        accepted: str = "application/json",
    ) -> Answer:
        cached, _ = self._tokens.get((platform.id, scope), ("", 0.0))
        try:
            token = await self._token(platform, scope)
        except PlatformError as error:
            if error.status:
                # A platform also denies a token when it cannot fetch our keys for a moment.
                error.refusal = ""
            raise
        headers = {"Authorization": f"Bearer {token}", "Accept": accepted}
        if kind:
            headers["Content-Type"] = kind
        try:
            return await ask(platform, method, url, body, headers)
        except PlatformError as error:
            if error.status == 401:
                # It may have forgotten the token: the next request gets another one.
                self._tokens.pop((platform.id, scope), None)
                if token == cached:
                    error.refusal = ""
            raise

    async def _token(self, platform: Platform, scope: str) -> str:
        known, until = self._tokens.get((platform.id, scope), ("", 0.0))
        now = self._clock()
        if now < until:
            return known
        claims = {
            "iss": platform.client_id,
            "sub": platform.client_id,
            "aud": platform.audience or platform.token_url,
            "iat": int(now),
            "exp": int(now) + ASSERTION_S,
            "jti": new_token(),
        }
        selection = {
            "grant_type": "client_credentials",
            "client_assertion_type": ASSERTION,
            "client_assertion": await to_thread(self._own_keys.sign, claims),
            "scope": scope,
        }
        kind = {"Content-Type": "application/x-www-form-urlencoded"}
        document = (await ask(platform, "POST", platform.token_url, urlencode(selection).encode(), kind)).document
        token = document.get("access_token") if isinstance(document, dict) else None
        if not isinstance(token, str) or not token.isprintable():
            raise PlatformError(f"{platform.name} gave no access token")
        lasts = document.get("expires_in")
        self._tokens[platform.id, scope] = token, now + (lasts if isinstance(lasts, int) else 0) - EARLY_S
        return token


def _members_in(document: object) -> Iterator[dict[str, Any]]:
    members = document.get("members") if isinstance(document, dict) else None
    return (member for member in members if isinstance(member, dict)) if isinstance(members, list) else iter(())


def _next(answer: Answer) -> str | None:
    """The next page: in a header as the specification says, or in the document."""
    found = NEXT.search(answer.headers.get("link", ""))
    if found is not None:
        return found[1]
    following = answer.document.get("next") if isinstance(answer.document, dict) else None
    return following if isinstance(following, str) else None
