"""A figure from the Embed dialog, in a course page on another origin."""

import html
import re
import threading
from contextlib import ExitStack, closing
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from time import monotonic

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import TIMEOUT_MS, Server

LESSON = "/lab?lesson=the-raft-algorithm&scenario=log-repair"


@pytest.fixture
def site(tmp_path):
    """Serve a folder on loopback, and return its origin."""
    (tmp_path / "site").mkdir()
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(SimpleHTTPRequestHandler, directory=tmp_path / "site")) as host:
        threading.Thread(target=host.serve_forever).start()
        yield f"http://127.0.0.1:{host.server_port}"
        host.shutdown()


def open_dialog(page):
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Embed").click()
    return page.locator(".embed-dialog")


def test_an_instructor_allows_and_removes_their_site_in_the_dialog(server, page, site, tmp_path):
    page.goto(server.url + LESSON)
    expect(page.locator(".lesson .narr").first).to_be_visible()
    dialog = open_dialog(page)
    expect(dialog).to_contain_text("No site may show the figure yet")
    expect(dialog.get_by_label("This step")).to_be_checked()
    dialog.get_by_label("Instructor key").fill(server.instructor_key)
    page.keyboard.press("Enter")
    dialog.get_by_label("Your site's address").fill(f"{site}/notes/week-3.html?print#raft")
    page.keyboard.press("Enter")
    expect(dialog.get_by_role("checkbox", name=site)).to_be_checked()
    dialog.get_by_label("Caption").fill('Why "S2" <refuses>')
    (tmp_path / "site" / "index.html").write_text(dialog.locator("textarea").input_value())

    reader = page.context.browser.new_page()
    with closing(reader):
        reader.goto(site)
        expect(reader.frame_locator("iframe").get_by_role("heading", name='Why "S2" <refuses>')).to_be_visible()
        dialog.get_by_role("button", name="Remove").click()
        expect(dialog).to_contain_text("No site may show the figure yet")
        with reader.expect_console_message(lambda message: "frame-ancestors" in message.text):
            reader.reload()


@pytest.mark.smoke("embed")
def test_listed_site_shows_a_live_figure_but_not_the_lab(browser, site, tmp_path):
    with ExitStack() as stack:
        server = Server(tmp_path, "--embed-origins", site)
        stack.callback(server.stop)
        page = stack.enter_context(closing(browser.new_page(reduced_motion="reduce")))
        page.set_default_timeout(TIMEOUT_MS)
        errors = []
        page.on("pageerror", lambda error: errors.append(str(error)))
        page.goto(f"{server.url}/lab")
        for number in (1, 2, 3):
            page.locator(".tgroup button").nth(3).click()
            expect(page.locator(".clock .ev")).to_have_text(f"event {number}")
        dialog = open_dialog(page)
        expect(dialog).to_contain_text(site)
        snippet = dialog.locator("textarea").input_value()
        secrets = re.search(r"room=(.+)&key=(.+)", page.url).groups()
        assert not any(secret in html.unescape(snippet) for secret in secrets)

        (tmp_path / "site" / "index.html").write_text(f'{snippet}<iframe src="{server.url}/lab"></iframe>')
        with page.expect_console_message(lambda message: "frame-ancestors" in message.text):
            page.goto(site)
        figure = page.frame_locator("iframe[width]")
        expect(figure.locator(".stage-svg .node")).to_have_count(5)
        expect(figure.locator(".clock .ev")).to_have_text("event 0")
        expect(figure.locator(".play")).to_be_in_viewport(ratio=1)
        figure.locator(".play").click()
        expect(figure.locator(".clock .ev")).to_have_text("event 3")
        expect(figure.locator(".play")).to_have_attribute("aria-label", re.compile("^Play"))

        figure.locator('.node[data-server="S2"] > .hit').click()
        figure.get_by_role("menuitem", name="Crash").click()
        expect(figure.locator(".clock .ev")).to_have_text("event 4")
        assert page.context.cookies() == []

        page.evaluate("document.querySelector('iframe').remove()")
        deadline = monotonic() + TIMEOUT_MS / 1000
        while page.request.get(f"{server.url}/healthz").json()["rooms"] > 1:
            assert monotonic() < deadline, "the figure did not release its room"
            page.wait_for_timeout(100)
        assert errors == []
