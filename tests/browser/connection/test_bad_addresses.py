"""Error pages for unknown lessons, rooms and paths."""

from __future__ import annotations

import json
import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Server, Watch


@pytest.mark.parametrize(
    ("path", "says"),
    [
        ("/lab?lesson=the-raft-algorithm&scenario=no-such-thing", "no-such-thing"),
        ("/lab?lesson=no-such-lesson&scenario=an-election", "no-such-lesson"),
        ("/lab#room=no-such-room&key=none", "room"),
    ],
)
def test_an_unknown_lab_shows_an_error(page: Page, server: Server, watch: Watch, path: str, says: str) -> None:
    page.goto(server.url + path)
    stage = page.get_by_role("main", name="Cluster")
    expect(stage.get_by_text("This lab couldn't be opened")).to_be_visible()
    expect(stage).to_contain_text(says)
    # The browser logs every failed response.
    watch.errors[:] = [said for said in watch.errors if "status of 404" not in said and "WebSocket" not in said]
    expect(stage.get_by_role("link", name="All lessons")).to_be_visible()
    stage.get_by_role("link", name="Open a new one").click()
    if "scenario" in path or "room" in path:
        expect(stage.get_by_role("group", name="Cluster of 5 servers")).to_be_visible()


def test_a_failed_websocket_offers_a_retry(page: Page, server: Server) -> None:
    page.route_web_socket(re.compile("/ws/rooms/"), lambda line: line.close())
    page.goto(f"{server.url}/lab")
    stage = page.get_by_role("main", name="Cluster")
    expect(stage.get_by_text("No connection to the lab")).to_be_visible()
    expect(stage.get_by_role("button", name="Try now")).to_be_visible()
    expect(stage.get_by_text("your network blocks WebSockets")).to_be_visible()


@pytest.mark.parametrize("size", [(1280, 720), (390, 844)])
def test_a_beginners_lab_says_why_it_cannot_open(page: Page, server: Server, watch: Watch, size) -> None:
    address, says = f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster", "The disk is full."
    refusal = {"code": "disk_full", "says": says}
    page.set_viewport_size({"width": size[0], "height": size[1]})
    page.route("**/api/rooms", lambda route: route.fulfill(status=503, json=refusal), times=1)
    page.goto(address)
    expect(page.get_by_role("alert").get_by_text(says)).to_be_in_viewport()

    def refuse(line) -> None:
        line.send(json.dumps({"type": "error", "request": None, **refusal}))
        line.close(code=1013, reason="")

    page.route_web_socket(re.compile("/ws/rooms/"), refuse)
    page.get_by_role("link", name="Open a new one").click()
    expect(page.locator("#stage").get_by_text(says)).to_be_in_viewport()
    watch.errors[:] = [said for said in watch.errors if "status of 503" not in said]


def test_a_lab_whose_script_fails_to_load_offers_a_retry(page: Page, server: Server, watch: Watch) -> None:
    page.route("**/homework/working.js", lambda route: route.abort())
    with page.expect_event("pageerror"):
        page.goto(f"{server.url}/lab?homework=any&scenario=an-election")
    expect(page.get_by_role("alert").get_by_text("A part of the page couldn't be loaded")).to_be_visible()
    expect(page.get_by_role("link", name="Try again")).to_be_visible()
    watch.errors[:] = [said for said in watch.errors if "ERR_FAILED" not in said and "working.js" not in said]


def test_an_unknown_path_shows_the_404_page(page: Page, server: Server, watch: Watch) -> None:
    answer = page.goto(f"{server.url}/nowhere")
    assert answer is not None
    assert answer.status == 404
    expect(page.get_by_role("heading", name="Nothing here")).to_be_visible()
    expect(page.get_by_text("There is nothing at /nowhere.")).to_be_visible()
    watch.errors[:] = [said for said in watch.errors if "status of 404" not in said]
    page.get_by_role("link", name="All lessons").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("five servers")
