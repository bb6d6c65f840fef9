"""Shared fixtures, options and hooks."""

from __future__ import annotations

import gc
import logging
import os
import sys
from collections.abc import Generator, Iterator
from pathlib import Path

import pytest

from app.checking.own_raft import earlier_failures
from app.common.memory import tune_garbage_collector
from app.common.monitoring.logging_json import JsonFormatter
from tests import commands, idle_connections, scheduling, shared_setup, time_slices
from tests.servers import Postgres, not_installed
from tools import browser
from tools.packages import PROGRAMS

pytest_plugins = ["tests.durations", "tests.early_failures", "tests.selection", "tests.transcripts"]

NO_CHROMIUM = "no Chromium that can be driven: name one with ORBITAL_CHROMIUM, or let `make test` get one"
MAX_WORKERS = 8
MAX_NEW_OBJECTS_IN_A_TEST = 5_000_000
MAX_NEW_OBJECTS_AFTER_A_TEST = 300_000

# Tests start hundreds of processes. Without bytecode caching, each would compile all its imports.
os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
sys.dont_write_bytecode = False
# Selenium depends on trio, whose plugin for Hypothesis warns when it is loaded.
os.environ["HYPOTHESIS_NO_PLUGINS"] = "1"

shared_setup.install()
idle_connections.keep_open()
commands.fork_workers()
commands.use_normal_priority()
if "PYTEST_XDIST_WORKER" in os.environ:
    time_slices.lengthen()


@pytest.fixture(autouse=True, scope="session")
def private_cache(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Keep the failures that `orbital-raft test` remembers out of the user's cache."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(earlier_failures, "cache_folder", lambda: tmp_path_factory.getbasetemp() / "cache")
        yield


@pytest.fixture(autouse=True, scope="session")
def private_data_folder(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Keep `orbital-raft grade` from finding the user's signing key."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("XDG_DATA_HOME", str(tmp_path_factory.getbasetemp() / "share"))
        patch.delenv("ORBITAL_DATA_DIR", raising=False)
        yield


def pytest_configure() -> None:
    """Tune the garbage collector for the collection of tests, and turn off the time limits of Hypothesis."""
    from hypothesis import HealthCheck, settings

    tune_garbage_collector()
    settings.register_profile("untimed", deadline=None, suppress_health_check=[HealthCheck.too_slow])
    settings.load_profile("untimed")


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    """Run the tests that are marked `on_two_servers` on one server, and again on two."""
    if metafunc.definition.get_closest_marker("on_two_servers") is not None:
        metafunc.fixturenames.append("servers")
        metafunc.parametrize("servers", [1, pytest.param(2, marks=[pytest.mark.two_servers, pytest.mark.slow])])


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector: pytest.Collector) -> Generator[None, object, object]:
    """Import each test file in one worker at a time, so that in a new checkout only the first has to compile it."""
    if os.name != "posix" or not isinstance(collector, pytest.Module) or not hasattr(collector.config, "workerinput"):
        return (yield)
    import fcntl

    with collector.path.open("rb") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        return (yield)


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Order the selected tests for parallel workers."""
    if hasattr(config, "workerinput"):
        items[:] = scheduling.arrange(items, config.workerinput["workercount"])


def pytest_collection_finish() -> None:
    """Tune the garbage collector as the server does. By default it takes a tenth of a simulation's time."""
    tune_garbage_collector()


def pytest_runtest_logfinish() -> None:
    """Collect garbage between tests rather than during them.

    A simulated run is one large cycle. A collection during its test scans it in vain, and moves it to an older
    generation, where it occupies memory until it is scanned again.
    """
    gc.set_threshold(MAX_NEW_OBJECTS_IN_A_TEST)
    if gc.get_count()[0] > MAX_NEW_OBJECTS_AFTER_A_TEST:
        gc.collect(0)


@pytest.hookimpl(optionalhook=True)
def pytest_xdist_auto_num_workers(config: pytest.Config) -> int:
    """Use more workers than processors, because tests of browsers and servers often wait.

    Each worker collects all tests and fills its own caches, so the short run gets only one for each processor. With
    `--pdb`, run the tests in the main process.
    """
    processors = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1
    wanted = processors if config.option.short else 2 * processors
    return 0 if config.option.usepdb else min(wanted, MAX_WORKERS)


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
    for program in (*PROGRAMS, "geckodriver"):
        reason = not_installed(program)
        if count := sum(reason in str(report.longrepr) for report in terminalreporter.stats.get("skipped", [])):
            terminalreporter.section(f"THE TESTS WITH {program.upper()} DID NOT RUN", red=True, bold=True)
            terminalreporter.line(f"{count} tests: {reason}")
