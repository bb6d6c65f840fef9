"""The lab behind a reverse proxy under /raft."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewContext, Server, Watch
from tests.browser.lab import Lab
from tests.browser.practice import ProblemPage
from tests.browser.subpath import SubPath

ROOT = "/raft"


@pytest.fixture(scope="module")
def below(chromium: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """Start a server with the root path /raft."""
    assert chromium.exists()
    running = Server(
        tmp_path_factory.mktemp("below"), "--root-path", ROOT, "--trusted-proxies", "127.0.0.1", "--max-openings", "30"
    )
    yield running
    running.stop()


@pytest.fixture
def proxy(below: Server) -> Iterator[SubPath]:
    """Start the proxy, and fail the test if a request missed the prefix."""
    with SubPath(below.url, ROOT) as running:
        yield running
        assert running.astray == []


def test_links_keep_the_prefix(proxy: SubPath, page: Page) -> None:
    page.goto(f"{proxy.url}/")
    page.get_by_role("link", name="Reference for programmers").click()
    expect(page).to_have_url(f"{proxy.url}/reference")
    page.get_by_role("navigation", name="Main").get_by_role("link", name="Lessons").click()
    expect(page).to_have_url(f"{proxy.url}/")
    page.get_by_role("link", name=re.compile("^Begin")).first.click()
    Lab(page).ready()
    expect(page).to_have_url(re.compile(r"/raft/lab\?lesson=[\w-]+&scenario=[\w-]+#room="))
    page.go_back()
    page.get_by_role("navigation", name="Main").get_by_role("link", name="Sandbox").click()
    Lab(page).ready()
    expect(page).to_have_url(re.compile(r"/raft/lab#room="))


def test_a_room_can_be_played_shared_and_saved(proxy: SubPath, new_context: NewContext) -> None:
    context = new_context(permissions=["clipboard-read", "clipboard-write"])
    lab = Lab(context.new_page()).open(f"{proxy.url}/lab")
    page = lab.page
    lab.faster()
    lab.play.click()
    leader = lab.leader()
    lab.pause.click()
    lab.expect_paused()
    page.reload()
    assert lab.leader() == leader
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Copy a link to this moment").click()
    expect(lab.notices.get_by_text(re.compile("Link copied"))).to_be_visible()
    link = page.evaluate("navigator.clipboard.readText()")
    assert link.startswith(f"{proxy.url}/lab#edition=3&open=1.")
    assert Lab(new_context().new_page()).open(link).leader() == leader
    page.get_by_role("button", name="Save or share").click()
    with page.expect_download() as coming:
        page.get_by_role("menuitem", name=re.compile("^Trace")).click()
    assert coming.value.suggested_filename.endswith(".trace.jsonl")


def test_lazily_loaded_views_find_their_stylesheets(proxy: SubPath, page: Page) -> None:
    lab = Lab(page).open(f"{proxy.url}/lab")
    lab.view("Space-time")
    drawing = lab.stage.get_by_role("slider", name=re.compile("^Space-time diagram"))
    expect(drawing).to_be_visible()
    loaded = page.locator("link[rel=stylesheet][href$='/css/spacetime.css']")
    assert f"{ROOT}/static/v-" in (loaded.get_attribute("href") or "")


def test_the_prefix_works_without_a_trailing_slash(proxy: SubPath, page: Page) -> None:
    page.goto(proxy.url)
    expect(page.get_by_role("link", name=re.compile("^Begin")).first).to_be_visible()


def test_the_404_page_links_back_under_the_prefix(proxy: SubPath, page: Page, watch: Watch) -> None:
    assert (
        httpx.get(f"{proxy.url}/api/nowhere", headers={"accept": "text/html"}, timeout=120).json()["code"]
        == "not_found"
    )
    page.goto(f"{proxy.url}/no/where")
    expect(page.get_by_text(f"the lessons ({ROOT}/) or the sandbox ({ROOT}/lab)")).to_be_visible()
    page.get_by_role("link", name="All lessons").click()
    expect(page).to_have_url(f"{proxy.url}/")
    # The browser logs the 404 response.
    assert all("404" in error for error in watch.errors)
    watch.errors.clear()


def test_practice_keeps_the_prefix(proxy: SubPath, page: Page) -> None:
    page.goto(f"{proxy.url}/practice")
    expect(page.get_by_role("link", name="Start with")).to_have_attribute("href", re.compile("^/raft/practice/"))
    problem = ProblemPage(page, proxy.url, "who-can-win")
    problem.fill(problem.part.solution)
    assert problem.check() == "correct"
    problem.show_me()
    page.get_by_role("link", name="Back to the problem").click()
    page.get_by_role("link", name="Next problem").click()
    expect(problem.root).to_have_attribute("data-state", "open")
