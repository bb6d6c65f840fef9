"""Fixtures for browser tests: servers, Chromium, and pages that are checked for errors and external requests."""

from __future__ import annotations

import functools
import os
import re
import subprocess
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

import httpx
import pytest
from playwright.sync_api import Browser, BrowserContext, Page, expect, sync_playwright

from app.learning.lessons.history import packaged_files, read_packaged
from tests import commands
from tests.app.line import NO_CERTIFICATES
from tests.browser.legibility import Frames
from tests.browser.windows import Window, Windows
from tests.lessons.samples import KINDS
from tests.servers import nginx

TIMEOUT_MS = 60_000
"""Default timeout: about ten times the longest wait on a busy machine."""
LIMIT_S = 600
RELEASED_LESSONS = {"first-steps": "27441ac1c82c", "the-raft-algorithm": "5d2d6f7fd103", "capstone": "f185dab6b088"}
FLAGS = (
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--process-per-site",
    # Rarer garbage collections let the next test reuse compiled scripts, which saves a fifth of the processor time.
    # With streaming, each page would parse its scripts again before it looks for the compiled ones.
    "--js-flags=--no-flush-bytecode --min-semi-space-size=16 --initial-old-space-size=256 --no-script-streaming",
)
SHARED_LIMITS = {"ORBITAL_MAX_CLASSES": "10000", "ORBITAL_MAX_OPENINGS": "10000", "ORBITAL_MAX_RATE": "1000"}
"""With the defaults, a test could fail because many tests ran before it, or because the machine is fast.

tests/app has the tests of these limits.
"""
SERVER_IS_GONE = re.compile(r"ERR_CONNECTION_(REFUSED|RESET)|ERR_EMPTY_RESPONSE|Failed to fetch")
"""The errors of a page that is still loading when its test's server stops."""
HERE = Path(__file__).parent
NO_PAINTING = HERE / "no_painting.js"
LAZY_CHAPTERS = HERE / "lazy_chapters.js"
SEEDED_RANDOM = HERE / "seeded_random.js"
LATE_SNAPSHOTS = (HERE / "late_snapshots.js").read_text(encoding="utf-8").rstrip(";\n")


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Mark every test in this folder as a browser test with a timeout."""
    for item in items:
        if item.path.is_relative_to(HERE):
            item.add_marker(pytest.mark.browser)
            item.add_marker(pytest.mark.timeout(LIMIT_S))


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown(item: pytest.Item) -> None:
    """Tell the test's `Watch` that fixtures may now stop their servers while pages are still open."""
    if watching := (getattr(item, "funcargs", None) or {}).get("watch"):
        watching.is_ending = True


class Server:
    """An `orbital-raft serve` process on a free loopback port.

    It is forked, unless it needs a `new_interpreter`, which has another hash seed.
    """

    def __init__(self, folder: Path, *options: str | Path, new_interpreter: bool = False) -> None:
        self.data = folder / "data"
        arguments = ["serve", "--port", "0", "--no-open", "--data-dir", self.data, *options]
        reading, writing = os.pipe()
        self._output = os.fdopen(reading, encoding="utf-8")
        with os.fdopen(writing, "wb") as output, (folder / "journal").open("wb") as journal:
            self.process = commands.start(arguments, output, journal, new_interpreter=new_interpreter)
        said = self._output.readline()
        assert " is at http://" in said, f"the server said {said!r} and {(folder / 'journal').read_text()}"
        self.url = said.split()[4].rstrip("/")

    @functools.cached_property
    def instructor_key(self) -> str:
        """The instructor key, which the server prints on its first start."""
        said = self.read_line()
        assert said.startswith("The instructor key is "), f"the server said {said!r}"
        return said.split()[4]

    def read_line(self) -> str:
        """Return the next line that the server or its children have printed."""
        return self._output.readline()

    def stop(self) -> None:
        """Terminate the process."""
        self.process.terminate()
        try:
            self.process.wait(timeout=10)
        except subprocess.TimeoutExpired:
            self.process.kill()
            self.process.wait(timeout=None)
        self._output.close()


class TwoServers:
    """Two `Server` processes on one database behind nginx, for `--two-servers`."""

    def __init__(self, folder: Path, database: str, *options: str | Path) -> None:
        self._folders, self._options = [folder / "a", folder / "b"], ("--database", database, *options)
        for each in self._folders:
            each.mkdir()
        self.servers = [Server(each, *self._options) for each in self._folders]
        self._ports = [urlsplit(server.url).port for server in self.servers]
        self._stack = ExitStack()
        self.url = f"http://127.0.0.1:{self._stack.enter_context(nginx(folder / 'nginx', self._ports))}"
        self.data, self.instructor_key, self.running = self.servers[0].data, self.servers[0].instructor_key, self
        self._wait_until_ready()

    def kill(self) -> None:
        for server in self.servers:
            server.process.kill()
            server.stop()

    def start(self) -> None:
        places = zip(self._folders, self._ports, strict=True)
        self.servers = [Server(folder, *self._options, "--port", str(port)) for folder, port in places]

    def stop(self) -> None:
        for server in self.servers:
            server.stop()
        self._stack.close()

    def _wait_until_ready(self) -> None:
        for server in self.servers:
            httpx.get(f"{server.url}/readyz", timeout=TIMEOUT_MS / 1000, verify=NO_CERTIFICATES).raise_for_status()


def start_server(request: pytest.FixtureRequest, folder: Path, *options: str | Path) -> Server | TwoServers:
    """Start one server, or two with `--two-servers`."""
    if request.config.option.two_servers:
        return TwoServers(folder, request.getfixturevalue("postgres").create_database(), *options)
    return Server(folder, *options)


class Restarted:
    """A server that can be killed and restarted with the same port and data."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.running = Server(folder)
        self.port = self.running.url.rpartition(":")[2]

    def kill(self) -> None:
        self.running.process.kill()
        self.running.stop()

    def start(self) -> None:
        self.running = Server(self.folder, "--port", self.port)


@pytest.fixture
def restarted(chromium: Path, tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Restarted]:
    """Start a server that the test can kill and restart."""
    assert chromium.exists()
    server = start_server(request, tmp_path) if request.config.option.two_servers else Restarted(tmp_path)
    yield server
    server.running.stop()


@pytest.fixture(scope="session")
def server(
    chromium: Path, tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest
) -> Iterator[Server]:
    """Start the shared server. Like all server fixtures, it is skipped without Chromium."""
    assert chromium.exists()
    with pytest.MonkeyPatch.context() as patch:
        for name, value in SHARED_LIMITS.items():
            patch.setenv(name, value)
        running = start_server(request, tmp_path_factory.mktemp("server"))
    yield running
    running.stop()


@pytest.fixture
def own_server(chromium: Path, tmp_path: Path, request: pytest.FixtureRequest) -> Iterator[Server]:
    """Start a server that the test may stop."""
    assert chromium.exists()
    running = start_server(request, tmp_path)
    yield running
    running.stop()


@pytest.fixture(scope="session")
def kinds(chromium: Path, tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest) -> Iterator[Server]:
    """Start a server with one small scenario for each kind of question."""
    assert chromium.exists()
    running = start_server(request, tmp_path_factory.mktemp("kinds"), "--lessons-dir", KINDS, "--only-lessons-dir")
    yield running
    running.stop()


@pytest.fixture(scope="session")
def without_figures(
    chromium: Path, tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest
) -> Iterator[Server]:
    """Start a server with lessons of 0.6.0. Their steps have no figures, like those of many instructors' lessons."""
    assert chromium.exists()
    lessons = tmp_path_factory.mktemp("released-lessons")
    for lesson, revision in RELEASED_LESSONS.items():
        document = read_packaged(packaged_files(lesson)[revision])
        for name, text in document["files"].items():
            path = lessons / document["folder"] / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")
    running = start_server(request, tmp_path_factory.mktemp("released"), "--lessons-dir", lessons, "--only-lessons-dir")
    yield running
    running.stop()


@pytest.fixture(autouse=True)
def _resize_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """Apply a new window's layout before a test measures it. A page would do that only before its next frame."""
    resize = Page.set_viewport_size

    def set_viewport_size(page: Page, viewport_size: Any) -> None:
        resize(page, viewport_size)
        page.evaluate("dispatchEvent(new Event('resize'))")

    monkeypatch.setattr(Page, "set_viewport_size", set_viewport_size)


@pytest.fixture(scope="package")
def browser(chromium: Path) -> Iterator[Browser]:
    """Launch Chromium for this package only, because Playwright occupies the thread's event loop."""
    with sync_playwright() as playwright:
        playwright.selectors.register("late-snapshots", LATE_SNAPSHOTS)
        running = playwright.chromium.launch(executable_path=chromium, args=FLAGS)
        expect.set_options(timeout=TIMEOUT_MS)
        yield running
        running.close()


@dataclass
class Watch:
    """The console errors and network requests of a test's pages."""

    errors: list[str] = field(default_factory=list)
    strangers: list[str] = field(default_factory=list)
    ports: set[int | None] = field(default_factory=set)
    is_ending: bool = False

    def look_at(self, page: Page) -> None:
        """Record a page's errors and requests."""
        page.on("console", lambda said: self._logged(said.text) if said.type in ("error", "warning") else None)
        page.on("pageerror", lambda error: self._logged(str(error)))
        page.on("request", lambda request: self._asked(request.url))
        page.on("websocket", lambda line: self._asked(line.url))

    def _logged(self, text: str) -> None:
        if not (self.is_ending and SERVER_IS_GONE.search(text)):
            self.errors.append(text)

    def _asked(self, url: str) -> None:
        parts = urlsplit(url)
        if parts.scheme in ("data", "blob", "file"):
            return
        self.ports.add(parts.port)
        if parts.hostname != "127.0.0.1":
            self.strangers.append(url)


@pytest.fixture
def watch() -> Iterator[Watch]:
    """Fail the test if a page logged an error or contacted another server."""
    watching = Watch()
    yield watching
    assert watching.strangers == []
    assert len(watching.ports) <= 1, f"more than one server was asked: {watching.ports}"
    assert watching.errors == []


class Profile:
    """A browser context that is reused between tests, keeping only its HTTP cache.

    `_resident` stays open because the lab loads about 25 % faster when a page of the same site exists.
    """

    def __init__(self, browser: Browser, site: str, options: dict[str, Any], config: pytest.Config) -> None:
        self.context = browser.new_context(accept_downloads=True, **options)
        self.context.set_default_timeout(TIMEOUT_MS)
        self.context.add_init_script(path=LAZY_CHAPTERS)
        if not config.option.save_frames:
            self.context.add_init_script(path=NO_PAINTING)
        # Late frames are meant to differ from run to run.
        self.context.add_init_script(path=HERE / "late_frames.js" if config.option.late_frames else SEEDED_RANDOM)
        self._resident = self.context.new_page()
        self._resident.goto(site)
        self._line = self.context.new_cdp_session(self._resident)

    def open_pages_at(self, width: int, height: int) -> None:
        """Set the size of the pages from `new_page`. Playwright cannot change a context's own viewport."""

        def new_page() -> Page:
            return Window(width, height).apply(BrowserContext.new_page(self.context))

        self.context.new_page = new_page

    def forget(self, ports: Iterable[int | None]) -> None:
        """Close the test's pages, and clear cookies, routes and the storage of the given loopback ports."""
        for page in self.context.pages:
            if page is not self._resident:
                page.close()
        self.context.unroute_all()
        self.context.set_offline(False)
        self.context.clear_cookies()
        for port in ports:
            origin = {"origin": f"http://127.0.0.1:{port}", "storageTypes": "all"}
            self._line.send("Storage.clearDataForOrigin", origin)


@pytest.fixture(scope="package")
def profiles(browser: Browser) -> dict[str, list[Profile]]:
    """Return the idle profiles, keyed by their options."""
    assert browser.is_connected()
    return defaultdict(list)


NewContext = Callable[..., BrowserContext]


@pytest.fixture
def new_context(
    browser: Browser, server: Server, profiles: dict[str, list[Profile]], watch: Watch, pytestconfig: pytest.Config
) -> Iterator[NewContext]:
    """Provide a factory for clean browser contexts, whose pages close after the test.

    Contexts that differ only in `width` and `height` share a profile, and so its compiled scripts. A window that a
    page opens has the size of `viewport` instead.
    """
    lent: list[tuple[str, Profile]] = []

    def make(width: int | None = None, height: int | None = None, **options: Any) -> BrowserContext:
        options = {"viewport": {"width": 1440, "height": 900}, "reduced_motion": "reduce", **options}
        kind = repr(sorted(options.items()))
        if profiles[kind]:
            profile = profiles[kind].pop()
        else:
            profile = Profile(browser, f"{server.url}/healthz", options, pytestconfig)
        profile.open_pages_at(width or options["viewport"]["width"], height or options["viewport"]["height"])
        profile.context.on("page", watch.look_at)
        lent.append((kind, profile))
        return profile.context

    yield make
    for kind, profile in lent:
        profile.context.remove_listener("page", watch.look_at)
        profile.forget(watch.ports)
        profiles[kind].append(profile)


@pytest.fixture
def frames(request: pytest.FixtureRequest) -> Frames:
    """Collect the illegible texts of a walk. `--save-frames` makes a folder of screenshots for each test."""
    folder = request.config.option.save_frames
    return Frames(folder and Path(folder, re.sub(r"[^\w.]+", "-", request.node.name).strip("-")))


@pytest.fixture
def windows(request: pytest.FixtureRequest) -> Windows:
    """Provide the test's window sizes."""
    return Windows(request.config.option.window_seed, request.node.name)


@pytest.fixture
def page(new_context: NewContext) -> Page:
    """Open a page of 1440 by 900 pixels."""
    return new_context().new_page()
