"""The built static site on a plain file server. Import the fixtures."""

import os

import pytest

from app.cli import main
from app.common.site import read_manifest
from app.lab.routes import script_recordings
from app.site.build import pages, runtime
from tests.browser.conftest import LAZY_CHAPTERS, NO_PAINTING, SEEDED_RANDOM
from tools.bench.static_host import static_host
from tools.environment import ROOT, is_offline, locked

CACHE = ROOT / ".cache" / "site"
READY = "html[data-python=ready]"
REACHED_NOTHING = "origin null, reached []"
START_MS = 120_000
"""Python takes about five seconds to start on an idle machine."""


@pytest.fixture(scope="session")
def built_site(tmp_path_factory):
    """Build the site once for all of pytest's workers."""
    if is_offline() and not CACHE.is_dir():
        pytest.skip("the site's packages are not downloaded, and ORBITAL_OFFLINE forbids that")
    shared = tmp_path_factory.getbasetemp()
    folder = (shared.parent if "PYTEST_XDIST_WORKER" in os.environ else shared) / "site"
    with locked(folder.with_suffix(".lock")), pytest.MonkeyPatch.context() as patch:
        # The usual levels take a tenth of the build's time, and no test depends on the sizes of these files.
        for module in (pages, runtime, script_recordings):
            patch.setattr(module, "COMPRESSION_LEVEL", 1)
        if read_manifest(folder) is None:
            assert main(["site", str(folder), "--cache", str(CACHE)]) == 0
    return folder


@pytest.fixture(scope="module")
def host(built_site):
    with static_host(built_site) as running:
        yield running


def open_context(browser, watch, **options):
    """Return a new browser profile. The usual ones are reused, which would keep a shared worker alive."""
    context = browser.new_context(**{"viewport": {"width": 1440, "height": 900}, "reduced_motion": "reduce", **options})
    context.set_default_timeout(START_MS)
    for script in (NO_PAINTING, LAZY_CHAPTERS, SEEDED_RANDOM):
        context.add_init_script(path=script)
    context.on("page", watch.look_at)
    return context


def reaching_out(url):
    """Return a student's program that tries to send requests to `url` and to open the site's storage."""
    return f"""
import js
def request():
    xhr = js.XMLHttpRequest.new()
    xhr.open("GET", "{url}/from-student", False)
    xhr.withCredentials = True
    xhr.send()
def script():
    js.WorkerGlobalScope.prototype.importScripts.call(js.self, "{url}/from-student.js")
def storage():
    js.indexedDB.open("any")
reached = []
for attempt in (request, script, storage):
    try:
        attempt()
        reached.append(attempt.__name__)
    except Exception:
        pass
raise ValueError(f"origin {{js.origin}}, reached {{reached}}")
"""


def fetch(page, path):
    """Return the body of a successful response from the page's Python."""
    script = "(path) => fetch(orbitalRaftSite.url(path)).then(async (answer) => [answer.status, await answer.text()])"
    status, text = page.evaluate(script, path)
    assert status == 200, (path, text)
    return text


def room_of(page):
    return page.evaluate("new URLSearchParams(location.hash.slice(1)).get('room')")
