"""The options that select a part of the suite. `--short` and `--remaining` together run every test exactly once."""

import pytest

QUICK = "not slow and not browser"
SHORT = f"smoke or ({QUICK})"
REMAINING = f"not ({SHORT})"


def pytest_addoption(parser):
    parser.addoption("--quick", action="store_true", help="run the checks and the fast tests only, without a browser")
    parser.addoption(
        "--short",
        action="store_true",
        help="run the quick tests and the smoke tests, unless paths, -k, -m or --two-servers select others",
    )
    parser.addoption("--remaining", action="store_true", help="run the tests that --short leaves out")
    parser.addoption("--two-servers", action="store_true", help="let `serve` start two servers behind nginx")
    parser.addoption("--walk-seed", type=int, help="take the long random walk through the sandbox, with this seed")
    parser.addoption("--save-frames", metavar="FOLDER", help="save the frames whose legibility is checked")


def pytest_configure(config):
    """Add the chosen parts to the `-m` expression."""
    option = config.option
    has_paths = config.args_source == pytest.Config.ArgsSource.ARGS
    has_selection = has_paths or option.keyword or option.markexpr or option.two_servers or option.remaining
    parts = {QUICK: option.quick, SHORT: option.short and not has_selection, REMAINING: option.remaining}
    expressions = [option.markexpr, *(expression for expression, is_chosen in parts.items() if is_chosen)]
    option.markexpr = " and ".join(f"({expression})" for expression in expressions if expression)


def pytest_itemcollected(item):
    """Count the tests that need PostgreSQL as slow, because only `make test-all` installs it."""
    if "postgres" in item.fixturenames or item.get_closest_marker("two_servers"):
        item.add_marker(pytest.mark.slow)
