"""Fixtures for LTI tests: a test platform, and an application that is registered with it."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from fastapi import FastAPI

from app.lti.key_sets import KeySets
from app.lti.login import Logins
from app.main import create_app
from app.settings import Settings
from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.lti.launches import LAB
from tests.lti.school import School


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
def lab(school: School, shared: FastAPI) -> FastAPI:
    """Reset the shared application and register the test platform with it."""
    context = shared.state.context
    context.homework._sessions.clear()
    context.classes._sessions.clear()
    context.lti.key_sets = KeySets()
    context.lti.logins = Logins(context.lti.platforms, context.signer)
    context.lti.platforms.write([school.register(LAB)])
    return shared
