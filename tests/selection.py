"""The options that select a part of the suite.

CI runs `--short` and then `--remaining`. Together they run every test exactly once, except those marked `exhaustive`.
"""

from pathlib import Path

import pytest

QUICK = "not slow and not browser and not exhaustive"
SHORT = f"smoke or ({QUICK})"
REMAINING = f"not ({SHORT}) and not exhaustive"
BROWSER_TESTS = Path(__file__).parent / "browser"


def pytest_addoption(parser):
    parser.addoption("--quick", action="store_true", help="run the linters and the fast tests only, without a browser")
    parser.addoption(
        "--short",
        action="store_true",
        help="run the quick tests and the smoke tests, unless paths, -k, -m or --two-servers select others",
    )
    parser.addoption("--remaining", action="store_true", help="run the tests of CI that --short leaves out")
    parser.addoption("--two-servers", action="store_true", help="let `serve` start two servers behind nginx")
    parser.addoption("--walk-seed", type=int, help="take the long random walk through the sandbox, with this seed")
    parser.addoption("--window-seed", type=int, default=0, help="draw the sizes of the windows from this seed")
    parser.addoption("--late-frames", action="store_true", help="let pages draw late after an input, to find races")
    parser.addoption("--save-frames", metavar="FOLDER", help="save the frames whose legibility is checked")


def pytest_configure(config):
    """Add the chosen parts to the `-m` expression."""
    option = config.option
    has_paths = config.args_source == pytest.Config.ArgsSource.ARGS
    has_selection = has_paths or option.keyword or option.markexpr or option.two_servers or option.remaining
    parts = {QUICK: option.quick, SHORT: option.short and not has_selection, REMAINING: option.remaining}
    expressions = [option.markexpr, *(expression for expression, is_chosen in parts.items() if is_chosen)]
    option.markexpr = " and ".join(f"({expression})" for expression in expressions if expression)


def pytest_ignore_collect(collection_path, config):
    """Skip the files that a short run or the run of the `plain` tests would only import and deselect."""
    if config.option.markexpr.startswith("(plain) and") and collection_path.match("test_*.py"):
        return "mark.plain" not in collection_path.read_text(encoding="utf-8") or None
    is_browser_file = collection_path.is_relative_to(BROWSER_TESTS) and collection_path.match("test_*.py")
    is_short = config.option.quick or config.option.markexpr.startswith(f"({SHORT})")
    if is_browser_file and is_short and "mark.smoke" not in collection_path.read_text(encoding="utf-8"):
        return True
    return None


def pytest_itemcollected(item):
    """Add the markers that follow from a test's fixtures and parameters."""
    # Only `make test-all` installs PostgreSQL.
    if "postgres" in item.fixturenames or item.get_closest_marker("two_servers"):
        item.add_marker(pytest.mark.slow)
    # A sample names its cases, so that a new case never displaces one.
    if (sample := item.get_closest_marker("ci_sample")) and item.callspec.id not in sample.args:
        item.add_marker(pytest.mark.exhaustive)
