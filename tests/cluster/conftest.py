"""Fixtures for tests of several servers."""

from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
