"""Helpers that launch course links on a running server and wait for their effects."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import httpx

from tests.app.classmates import SCENARIO, Person, person
from tests.app.line import Served
from tests.lti.launches import CLAIM, token
from tests.lti.school import School

ELECTION = {"lesson": "the-raft-algorithm", "scenario": SCENARIO}


def launch(served: Served, school: School, user: str, link: str, **custom: str) -> Person:
    """Launch a link and return the user's client. Secure cookies are copied by hand, because tests use plain HTTP."""
    who = person(served)
    asked = dict(parse_qsl(urlsplit(who.client.get(school.begin(user, link)).headers["location"]).query))
    carry(who)
    signed = token(school, asked, lambda claims: claims.setdefault(f"{CLAIM}custom", {}).update(custom))
    answer = who.client.post("/lti/launch", data={"state": asked["state"], "id_token": signed})
    assert answer.status_code == 303, answer.text
    carry(who)
    return who


def carry(who: Person) -> None:
    known = {cookie.name: cookie.value or "" for cookie in who.client.cookies.jar}
    who.client.cookies = httpx.Cookies(known)


def until(arrived: Callable[[], Any], timeout_s: float = 60) -> Any:
    """Poll until `arrived` returns a true value, and return that value."""
    deadline = time.monotonic() + timeout_s
    while not (found := arrived()):
        assert time.monotonic() < deadline, "it did not come"
        time.sleep(0.05)
    return found
