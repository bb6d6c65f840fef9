"""Fixtures for tests of several servers, and the tests that `pytest --two-servers` runs if it is given no path."""

import pytest

from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures

SUITES = (
    "tests/app/test_classroom_",
    "tests/app/test_collecting",
    "tests/app/test_edited_lessons",
    "tests/app/test_graded_problems",
    "tests/app/test_homework",
    "tests/app/test_lecture_",
    "tests/app/test_retention",
    "tests/app/test_roster",
    "tests/browser/test_class",
    "tests/browser/test_course",
    "tests/browser/test_deletion_date",
    "tests/browser/test_editor",
    "tests/browser/test_graded_problems",
    "tests/browser/test_lecture",
    "tests/browser/test_lti",
    "tests/browser/test_wrong_name",
    "tests/courses/",
    "tests/lti/",
)
"""The tests of lectures, homework, courses, their material, and LTI."""
SERVERS = {"serve", "server", "own_server", "restarted", "kinds"}
"""The fixtures that start a server."""


def pytest_collection_modifyitems(config, items):
    """Keep the tests of `SUITES` that use a server, each once."""
    if not config.option.two_servers or config.args_source == pytest.Config.ArgsSource.ARGS:
        return
    kept, others = [], []
    for item in items:
        is_wanted = item.nodeid.startswith(SUITES) and not SERVERS.isdisjoint(item.fixturenames)
        (kept if is_wanted and item.get_closest_marker("two_servers") is None else others).append(item)
    config.hook.pytest_deselected(items=others)
    items[:] = kept
