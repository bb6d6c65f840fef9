"""Fixtures for course tests."""

import pytest

from tests.app.conftest import make_settings, serve
from tests.courses.term import Term

__all__ = ["make_settings", "serve"]


@pytest.fixture
def term(serve):
    """Return a new course with a roster, on a running server."""
    return Term.create(serve())
