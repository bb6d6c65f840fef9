"""Firefox and WebKit, controlled through Selenium. Import the fixture `engine` to run a test in both.

Playwright controls only its own patched builds of these browsers, and the distribution has the ones that people use.
"""

import os
import subprocess
from contextlib import contextmanager

import pytest
from selenium import webdriver
from selenium.webdriver.support.wait import WebDriverWait

from tests.browser.conftest import TIMEOUT_MS
from tests.servers import not_installed, require
from tools.conda import find_geckodriver

WIDTH, HEIGHT = 1440, 900
FIREFOX_PREFERENCES = {
    # Pages are at 127.0.0.1. Without DNS, Firefox cannot contact its own services.
    "network.dns.disabled": True,
    "network.proxy.type": 0,
}


@contextmanager
def firefox(folder):
    """Start a headless Firefox, or skip the test."""
    options = webdriver.FirefoxOptions()
    options.binary_location = str(require("firefox-esr"))
    options.add_argument("-headless")
    for name, value in FIREFOX_PREFERENCES.items():
        options.set_preference(name, value)
    program = find_geckodriver() or pytest.skip(not_installed("geckodriver"))
    service = webdriver.FirefoxService(program, log_output=str(folder / "driver.log"), env=_environment(folder))
    with webdriver.Firefox(options, service) as driver:
        yield driver


@contextmanager
def webkit(folder):
    """Start WebKitGTK's MiniBrowser, or skip the test. It has no headless mode, so it gets a virtual display."""
    program = require("WebKitWebDriver")
    with _virtual_display() as display:
        environment = {**_environment(folder), "DISPLAY": display, "GDK_BACKEND": "x11"}
        service = webdriver.WebKitGTKService(str(program), log_output=str(folder / "driver.log"), env=environment)
        with webdriver.WebKitGTK(webdriver.WebKitGTKOptions(), service) as driver:
            yield driver


@pytest.fixture(scope="module", params=[firefox, webkit], ids=lambda start: start.__name__)
def engine(request, tmp_path_factory):
    """Return a WebDriver for each browser in turn. The tests of a module share it."""
    with request.param(tmp_path_factory.mktemp("engine")) as driver:
        driver.set_window_size(WIDTH, HEIGHT)
        yield driver


def wait_for(driver, condition, timeout_s=TIMEOUT_MS / 1000):
    """Wait until `condition()` returns something true, and return that."""
    return WebDriverWait(driver, timeout_s, poll_frequency=0.1).until(lambda _: condition())


def _environment(folder):
    """Return an environment that keeps the browser's files out of the user's home folder."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith("XDG_")}
    return {**inherited, "HOME": str(folder)}


@contextmanager
def _virtual_display():
    """Run Xvfb on a free display, and yield its name."""
    command = [require("Xvfb"), "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", f"{WIDTH}x{HEIGHT}x24"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as xvfb:
        try:
            number = xvfb.stdout.readline().strip()
            assert number, "Xvfb did not start"
            yield f":{number}"
        finally:
            xvfb.terminate()
