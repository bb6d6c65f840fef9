"""Shared fixtures, options and hooks."""

from __future__ import annotations

import logging
import os
import sys
from collections.abc import Iterator
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest

from app import main, workers
from app.assets.static_files import Files
from app.lessons import library
from app.memory import tune_garbage_collector
from app.monitoring.logging_json import JsonFormatter
from app.own_raft import earlier_failures
from tests import worker_pools
from tests.servers import Postgres, not_installed
from tools import browser
from tools.environment import ROOT
from tools.packages import SERVERS

NO_CHROMIUM = "no Chromium that can be driven: name one with ORBITAL_CHROMIUM, or let `make test` get one"
MAX_WORKERS = 8

# Tests start hundreds of processes. Without bytecode caching, each would compile all its imports.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False

# Tests create hundreds of applications. Cache the translations and the built-in lessons, which take half a second.
main.Languages = cache(main.Languages)
# The package has a function of the same name.
loading = import_module("app.lessons.load")
read_lesson = loading.load_lesson
remembered_lesson = cache(read_lesson)


def load_lesson(folder: Path, above: Path) -> object:
    """Load a lesson, from the cache unless a test may have written it."""
    return (remembered_lesson if folder.is_relative_to(ROOT) else read_lesson)(folder, above)


loading.load_lesson = library.load_lesson = load_lesson


@cache
def _cached_files(folder: Path, generated: frozenset[tuple[str, str]]) -> Files:
    return Files(folder, dict(generated))


def static_files(folder: Path, generated: dict[str, str]) -> Files:
    """Share the built-in static files, and so their linked scripts, between applications."""
    return (
        _cached_files(folder, frozenset(generated.items())) if folder.is_relative_to(ROOT) else Files(folder, generated)
    )


main.Files = static_files
workers.ProcessPoolExecutor = worker_pools.LentPool


@pytest.fixture(autouse=True, scope="session")
def private_cache(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Keep the failures that `orbital-raft test` remembers out of the user's cache."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(earlier_failures, "cache_folder", lambda: tmp_path_factory.getbasetemp() / "cache")
        yield


def pytest_sessionfinish() -> None:
    """Shut down the shared worker processes."""
    worker_pools.close()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--quick", action="store_true", help="run the checks and the fast tests only, without a browser")
    parser.addoption("--two-servers", action="store_true", help="let `serve` start two servers behind nginx")


def pytest_configure(config: pytest.Config) -> None:
    """Deselect slow and browser tests for `--quick`, in addition to any `-m` expression."""
    if config.option.quick:
        also = f" and ({config.option.markexpr})" if config.option.markexpr else ""
        config.option.markexpr = f"not slow and not browser{also}"


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run the tests that are marked `on_two_servers` on one server, and again on two."""
    if metafunc.definition.get_closest_marker("on_two_servers") is not None:
        metafunc.fixturenames.append("servers")
        metafunc.parametrize("servers", [1, pytest.param(2, marks=[pytest.mark.two_servers, pytest.mark.slow])])


def pytest_collection_finish() -> None:
    """Tune the garbage collector as the server does. By default it takes a tenth of a simulation's time."""
    tune_garbage_collector()


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_auto_num_workers(config: pytest.Config) -> int:
    """Use one more worker than there are processors, because many tests wait for subprocesses.

    With `--pdb`, run the tests in the main process.
    """
    processors = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    return 0 if config.option.usepdb else min(processors + 1, MAX_WORKERS)


@pytest.fixture(autouse=True)
def _restore_logging() -> Iterator[None]:
    """Undo the logging set-up of `serve`, whose handler writes to a stream that closes with the test."""
    root = logging.getLogger()
    level = root.level
    yield
    root.setLevel(level)
    root.handlers = [handler for handler in root.handlers if not isinstance(handler.formatter, JsonFormatter)]


@pytest.fixture(scope="session")
def chromium() -> Path:
    """Return the path of Chromium, or skip the test if there is none."""
    found = browser.find(windowless=True) if browser.can_drive() else None
    if found is None:
        pytest.skip(NO_CHROMIUM)
    return found


@pytest.fixture(scope="session")
def postgres() -> Iterator[Postgres]:
    """Start PostgreSQL, or skip the test if it is not installed."""
    with Postgres.running() as server:
        yield server


@pytest.fixture
def database(postgres: Postgres) -> str:
    """Return the URL of an empty database."""
    return postgres.create_database()


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter) -> None:
    """Report tests that lack a browser or a server prominently, because a skip is easy to overlook."""
    skipped = [report for report in terminalreporter.stats.get("skipped", []) if NO_CHROMIUM in str(report.longrepr)]
    if skipped:
        terminalreporter.section("THE BROWSER TESTS DID NOT RUN", red=True, bold=True)
        terminalreporter.line(f"{len(skipped)} tests: {NO_CHROMIUM}")
    for program, package in SERVERS.items():
        reason = not_installed(program)
        if count := sum(reason in str(report.longrepr) for report in terminalreporter.stats.get("skipped", [])):
            terminalreporter.section(f"THE TESTS WITH {package.upper()} DID NOT RUN", red=True, bold=True)
            terminalreporter.line(f"{count} tests: {reason}")
