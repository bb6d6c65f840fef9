"""Finding or installing Chromium for the browser tests."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from itertools import chain
from pathlib import Path
from typing import Final

from tools.environment import Environment, is_offline, succeeds, tell
from tools.packages import attempt, install, may_install

WINDOWLESS: Final = "chromium-headless-shell"
"""The headless build of Chromium, which needs about a third less processor time."""
NAMES: Final = ("chromium", "chromium-browser", "google-chrome-stable", "google-chrome", "chrome")
INSTALLED: Final = (
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "C:/Program Files/Google/Chrome/Application/chrome.exe",
)
ASK_PLAYWRIGHT: Final = """
from playwright.sync_api import sync_playwright
with sync_playwright() as playwright:
    print(playwright.chromium.executable_path)
"""


def find(python: str | Path = sys.executable, *, windowless: bool = False) -> Path | None:
    """Return the path of a working Chromium, or None. ORBITAL_CHROMIUM overrides the search.

    `python` is the interpreter that has Playwright. `windowless` prefers the headless build.
    """
    named = os.environ.get("ORBITAL_CHROMIUM")
    names = (WINDOWLESS, *NAMES) if windowless else NAMES
    # Asking Playwright takes a second, so it is done only if the others fail.
    candidates = [named] if named else chain(map(shutil.which, names), INSTALLED, map(_playwrights, [python]))
    for candidate in candidates:
        # Run it, because on Ubuntu `chromium` can be a stub that asks for a snap. On Windows, that opens a window.
        if candidate and (Path(candidate).is_file() if os.name == "nt" else succeeds([candidate, "--version"])):
            return Path(candidate)
    return None


def can_drive(python: str | Path = sys.executable) -> bool:
    """Return whether Playwright's driver starts. It needs libraries that a minimal system lacks."""
    return _playwrights(python) is not None


def need(environment: Environment, *, windowless: bool = False) -> None:
    """Install Chromium if it is missing, or warn that the browser tests will be skipped.

    `windowless` installs the headless build if the distribution has it.
    """
    if windowless and _lacks_windowless():
        _from_distribution(WINDOWLESS)
    if _is_ready(environment, windowless):
        return
    if may_install():
        _from_distribution("chromium")
    if not is_offline() and not _is_ready(environment, windowless):
        _from_playwright(environment)
    if not _is_ready(environment, windowless):
        tell("!" * 72)
        tell("no Chromium that can be driven, and none to be had: THE BROWSER TESTS WILL BE SKIPPED.")
        tell("Install chromium or google-chrome, or name one with ORBITAL_CHROMIUM=/path/to/it.")
        tell("!" * 72)


def _lacks_windowless() -> bool:
    """Return whether the headless build is missing and can be installed."""
    if "ORBITAL_CHROMIUM" in os.environ or shutil.which(WINDOWLESS) is not None:
        return False
    # Check the package lists first, or every run would attempt an install that must fail.
    return may_install() and succeeds(["apt-cache", "show", WINDOWLESS])


def _is_ready(environment: Environment, windowless: bool) -> bool:
    return can_drive(environment.python) and find(environment.python, windowless=windowless) is not None


def _from_distribution(chromium: str) -> None:
    # Pages need a font, and Playwright's driver needs libatomic1.
    install(chromium, "fonts-liberation", "libatomic1")


def _from_playwright(environment: Environment) -> None:
    tell("downloading Playwright's Chromium for the browser tests")
    attempt(environment.python, "-m", "playwright", "install", "chromium")


def _playwrights(python: str | Path) -> str | None:
    """Return the path for Playwright's own Chromium, which may not exist, or None if the driver fails."""
    command = [python, "-c", ASK_PLAYWRIGHT]
    answer = subprocess.run(command, check=False, capture_output=True, text=True, stdin=subprocess.DEVNULL)
    return answer.stdout.strip() or None
