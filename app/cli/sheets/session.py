"""The temporary server and the browser with which sheets are made."""

from __future__ import annotations

import os
import shutil
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Thread
from typing import Final

from playwright.sync_api import Browser, BrowserType, ViewportSize, sync_playwright
from playwright.sync_api import Error as PlaywrightError

from app.cli.sheets.pages import ContactSheet, write_pages
from app.cli.sheets.pictures import Photographer
from app.common.settings import Settings
from app.server.serving import LabServer, address, configure, listen

BROWSERS: Final = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome-stable", "google-chrome")
TIMEOUT_MS: Final = 90_000


class NoBrowserError(Exception):
    """A failure to start Chromium, with advice for the user."""


def make_sheets(
    sheets: Iterable[ContactSheet], lessons: Path, out: Path, size: tuple[int, int], language: str
) -> Iterator[ContactSheet]:
    """Fill each sheet and write it into `out`, then yield it. Raises NoBrowserError."""
    viewport = ViewportSize(width=size[0], height=size[1])
    with sync_playwright() as playwright, _launch(playwright.chromium) as browser, _serve(lessons) as url:
        context = browser.new_context(viewport=viewport, locale=language, reduced_motion="reduce", color_scheme="light")
        context.set_default_timeout(TIMEOUT_MS)
        # The lab would have its points computed after each scenario, which may outlast the server.
        context.route("**/api/saved-work", lambda route: route.abort())
        page = context.new_page()
        for sheet in sheets:
            folder = out / sheet.name
            folder.mkdir(parents=True, exist_ok=True)
            for outdated in folder.glob("[0-9][0-9]-*.png"):
                outdated.unlink()
            page.goto(f"{url}lab?lesson={sheet.lesson.id}&scenario={sheet.scenario.id}")
            Photographer(page, sheet, folder).play()
            write_pages(sheet, out)
            yield sheet
        page.close()


def _launch(chromium: BrowserType) -> Browser:
    """Start the Chromium that ORBITAL_CHROMIUM names, or an installed one, or else Playwright's own."""
    path = os.environ.get("ORBITAL_CHROMIUM") or next(filter(None, map(shutil.which, BROWSERS)), None)
    try:
        return chromium.launch(executable_path=path, args=["--disable-gpu"])
    except PlaywrightError as error:
        advice = "install it, run `playwright install chromium`, or name one with ORBITAL_CHROMIUM"
        raise NoBrowserError(f"cannot start Chromium ({error.message.splitlines()[0]}); {advice}") from None


@contextmanager
def _serve(lessons: Path) -> Iterator[str]:
    """Serve a folder of lessons on a free loopback port, and yield the URL."""
    with TemporaryDirectory() as data:
        settings = Settings(port=0, data_dir=Path(data), lessons_dir=lessons, only_lessons_dir=True, max_rate=1_000)
        listener, server = listen(settings), LabServer(configure(settings))
        url = address(settings.host, listener.getsockname()[1])
        thread = Thread(target=server.run, args=([listener],))
        thread.start()
        try:
            yield url
        finally:
            server.should_exit = True
            thread.join()
