"""Fixtures for LTI tests: a test platform, and an application that is registered with it."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from fastapi import FastAPI

from app.common.settings import Settings
from app.server.application import create_app
from app.teaching.context import Context
from app.teaching.lti import auto_submit, grade_sync
from app.teaching.lti.key_sets import KeySets
from app.teaching.lti.login import Logins
from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.lti.launches import LAB, Browser, Lab, ProxiedLab
from tests.lti.school import School
from tests.lti.students import ELECTION
from tests.several_servers.servers import wants_two_servers


@pytest.fixture
def school() -> Iterator[School]:
    """Start a test platform on a loopback port."""
    with School() as running:
        yield running


@pytest.fixture(scope="module")
def shared(tmp_path_factory: pytest.TempPathFactory) -> Iterator[FastAPI]:
    """Create one application per module, because that takes longer than most tests."""
    application = create_app(Settings(data_dir=tmp_path_factory.mktemp("data")))
    yield application
    application.state.context.workers.close()


@pytest.fixture
def lab(school: School, serve, request: pytest.FixtureRequest) -> Lab:  # noqa: F811
    """Return the shared application or two new servers, with the test platform registered."""
    if wants_two_servers(request):
        found: Lab = ProxiedLab(serve(trusted_proxies=("127.0.0.1",)))
    else:
        found = Lab(request.getfixturevalue("shared"))
        reset(found.context)
    found.register(school.register(LAB))
    return found


def reset(context: Context) -> None:
    context.homework._sessions.clear()
    context.lectures._sessions.clear()
    for course in context.courses.all:
        context.courses.unload(course.id)
    context.lti.key_sets = KeySets()
    context.lti.logins = Logins(context.lti.platforms, context.signer)


@pytest.fixture
def browser(lab: Lab, school: School) -> Browser:
    """Add a scenario link to the course and return a client without cookies."""
    school.link("week-3", "Week 3", dict(ELECTION))
    return Browser(lab, school)


@pytest.fixture
def served(serve, school, monkeypatch):  # noqa: F811
    """Start a server that sends scores without delay, and add a graded scenario link to the course."""
    monkeypatch.setattr(grade_sync, "RETRY_DELAYS_S", (0.05,))
    monkeypatch.setattr(grade_sync, "POLL_S", 0.02)
    monkeypatch.setattr(grade_sync, "PENDING_S", 0.1)
    monkeypatch.setattr(auto_submit, "DELAY_S", 0.05)
    server = serve()
    platform = school.register(server.http)
    for context in server.contexts:
        context.lti.platforms.write([platform])
    school.link("week-3", "Week 3", dict(ELECTION), maximum=100)
    return server
