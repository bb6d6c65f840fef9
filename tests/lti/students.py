"""Helpers that launch course links on a running server and wait for their effects."""

from __future__ import annotations

import asyncio
from typing import Any
from urllib.parse import parse_qsl, urlsplit

import httpx

from tests.app.classmates import SCENARIO, Person, person
from tests.app.line import NO_CERTIFICATES, Line, Served
from tests.app.waiting import wait_until
from tests.lti.launches import token
from tests.lti.school import CLAIM, School

ELECTION = {"lesson": "the-raft-algorithm", "scenario": SCENARIO}


def launch(served: Served, school: School, user: str, link: str, **custom: str) -> Person:
    """Launch a link and return the user's client. Secure cookies are copied by hand, because tests use plain HTTP."""
    who = person(served)
    query = dict(parse_qsl(urlsplit(who.client.get(school.login_url(user, link)).headers["location"]).query))
    _keep_cookies(who)
    signed = token(school, query, lambda claims: claims.setdefault(f"{CLAIM}custom", {}).update(custom))
    response = who.client.post("/lti/launch", data={"state": query["state"], "id_token": signed})
    assert response.status_code == 303, response.text
    _keep_cookies(who)
    return who


def _keep_cookies(who: Person) -> None:
    known = {cookie.name: cookie.value or "" for cookie in who.client.cookies.jar}
    who.client.cookies = httpx.Cookies(known)


def course_api(served: Served) -> str:
    """Return the API path of the server's only course."""
    (course,) = served.context.courses.all
    return f"/api/courses/{course.id}"


def assignment_api(served: Served, user: str | None = None) -> str:
    """Return the API path of the newest assignment, or of a user's grade in it."""
    (course,) = served.context.courses.all
    path = f"{course_api(served)}/assignments/{list(course.assignments)[-1]}"
    return f"{path}/students/{course.student_by_account(user).id}" if user else path


def homework_api(served: Served) -> str:
    (homework,) = served.context.homework.all
    return f"/api/homework/{homework.state.id}"


def open_room(served: Served, student: Person) -> Line:
    return student.enter(student.ask("POST", f"{homework_api(served)}/room", {"scenario": SCENARIO})["seat"])


def link_status(served: Served, teacher: Person) -> dict[str, Any]:
    return teacher.ask("GET", f"{course_api(served)}/platform")["links"][-1]


def wait_until_sent(served: Served) -> None:
    """Wait until no work is waiting to be handed in, graded or sent."""
    context = served.context

    async def is_idle() -> bool:
        for course in context.courses.all:
            await context.courses.gradebook(course).settle()
        is_submitting = any("AutoSubmitter" in repr(task.get_coro()) for task in asyncio.all_tasks())
        is_grading = any(context.courses.gradebook(course)._outdated for course in context.courses.all)
        return not (is_submitting or is_grading or context.grade_sync._jobs or context.grade_sync._running)

    wait_until(lambda: served.run(is_idle()))


def wait_for_score(school: School, points: float) -> dict[str, Any]:
    """Wait until the platform's latest score has these points, and return it."""
    wait_until(lambda: school.scores and school.scores[-1]["scoreGiven"] == points)
    return school.scores[-1]


def connections_of(served):
    """Return a server's connections. They load on first use, so only the server's own thread may ask for them."""

    async def load():
        return served.context.connections.all

    # A response shows that the server's loop runs.
    httpx.get(f"{served.http}/healthz", timeout=120, verify=NO_CERTIFICATES)
    return served.run(load())
