"""Fixtures for tests of several servers, and the tests that `pytest --two-servers` runs if it is given no path."""

import pytest

from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures

SUITES = (
    "tests/app/teaching/lectures/",
    "tests/app/teaching/homework/test_collecting",
    "tests/app/teaching/homework/test_graded_problems",
    "tests/app/teaching/homework/test_homework",
    "tests/app/teaching/test_",
    "tests/browser/accessibility/test_course_accessibility",
    "tests/browser/courses/test_course",
    "tests/browser/courses/test_deletion_date",
    "tests/browser/courses/test_editor",
    "tests/browser/courses/test_graded_problems",
    "tests/browser/courses/test_lti",
    "tests/browser/courses/test_wrong_name",
    "tests/browser/lectures/test_class",
    "tests/browser/lectures/test_lecture",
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
