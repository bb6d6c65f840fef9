"""The lab across tabs, reloads, lost connections, navigation, themes and screen sizes."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewContext, Server, Watch
from tests.browser.lab import DROPPED, Lab, open_after_election
from tests.browser.windows import Windows


def test_tabs_share_a_room_and_a_reload_restores_it(new_context: NewContext, server: Server) -> None:
    context = new_context()
    one = open_after_election(context.new_page(), server)
    other = Lab(context.new_page()).open(one.page.url)
    at, leader = one.event(), one.leader()
    other.expect_event(at)
    assert other.leader() == leader
    expect(one.page.get_by_text("2 viewers here")).to_be_visible()

    other.page.keyboard.press(leader.id.removeprefix("S"))
    other.page.keyboard.press("c")
    for lab in (one, other):
        expect(lab.server(leader.id)).to_have_accessible_name(re.compile(", down, "))
        lab.expect_event(at + 1)

    one.page.reload()
    one.ready()
    one.expect_event(at + 1)
    expect(one.server(leader.id)).to_have_accessible_name(re.compile(", down, "))


LONG_RUN = "cluster S1 S2 S3 S4 S5 seed=3 timing=lan\ntimeout S2\nrun 40s\n"


def test_a_late_joiner_loads_earlier_history_on_demand(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, LONG_RUN)
    unread = lab.time.get_by_text("not loaded yet")
    expect(unread).to_be_visible()
    band = lab.time.get_by_title("S2 leads term 1")
    expect(band).to_be_visible()
    # Both are measured in one frame, because the axis may still be laid out.
    page.wait_for_function(
        "([band, unread]) => Math.abs(band.getBoundingClientRect().left - unread.getBoundingClientRect().right) < 3",
        arg=[band.element_handle(), unread.element_handle()],
    )

    unread.click()
    expect(unread).to_be_hidden()
    lab.expect_past()
    time = float(lab.time.get_by_role("slider", name="Time").get_attribute("aria-valuenow") or "0")
    assert 0 < time < 20
    assert lab.event() < 4_000
    expect(lab.server("S2")).to_have_accessible_name(re.compile(", leader, term 1, "))


def test_history_stays_available_without_a_connection(page: Page, own_server: Server, watch: Watch) -> None:
    lab = open_after_election(page, own_server)
    at = lab.event()
    own_server.stop()
    expect(page.get_by_role("button", name="Try now")).to_be_visible()
    expect(lab.stage.get_by_text("The server is restarting", exact=True)).to_be_visible()
    expect(lab.stage.get_by_text("Everything already loaded is still here.")).to_be_visible()
    page.keyboard.press("ArrowLeft")
    lab.expect_event(at - 1)
    page.keyboard.press("Home")
    lab.expect_event(0)
    expect(lab.server("S1")).to_have_accessible_name(re.compile("^S1[^,]*, follower, term 0, "))
    page.keyboard.press("End")
    lab.expect_event(at)
    watch.errors[:] = [said for said in watch.errors if not DROPPED.search(said)]


def test_changing_the_key_in_the_url_changes_the_role(page: Page, server: Server) -> None:
    page.goto(server.url)
    opened = page.request.post(f"{server.url}/api/rooms", data={}, headers={"Origin": server.url}).json()
    lab = Lab(page).open(f"{server.url}/lab#room={opened['room']}&key={opened['watch']}")
    page.keyboard.press("1")
    page.keyboard.press("c")
    expect(lab.notices.get_by_text("You're watching this room.")).to_be_visible()
    with page.expect_event("load"):
        page.evaluate("fragment => { location.hash = fragment; }", f"#room={opened['room']}&key={opened['control']}")
    lab.ready()
    page.keyboard.press("1")
    page.keyboard.press("c")
    expect(lab.server("S1")).to_have_accessible_name(re.compile(", down, "))


def test_back_and_forward_return_to_the_same_room(page: Page, server: Server) -> None:
    page.goto(server.url)
    page.get_by_role("link", name="Open sandbox").click()
    lab = Lab(page)
    lab.ready()
    room = page.url
    page.go_back()
    expect(page.get_by_role("heading", level=1)).to_contain_text("five servers")
    page.go_forward()
    lab.ready()
    assert page.url == room


def test_the_theme_can_be_changed_and_is_remembered(new_context: NewContext, server: Server) -> None:
    page = new_context(color_scheme="dark").new_page()
    lab = Lab(page).open(f"{server.url}/lab")
    background = "getComputedStyle(document.body).backgroundColor"
    dark = page.evaluate(background)
    lab.view("Dark theme")
    expect(page.locator("html")).to_have_attribute("data-theme", "light")
    assert page.evaluate(background) != dark
    page.reload()
    lab.ready()
    expect(page.locator("html")).to_have_attribute("data-theme", "light")


@pytest.mark.parametrize("kind", ["laptop", "half a screen", "phone"])
def test_nothing_is_wider_than_the_screen(page: Page, server: Server, windows: Windows, kind: str) -> None:
    window = windows.draw(kind)
    window.apply(page)
    for path in ("/", "/classroom", "/join", "/lab", "/lab?lesson=the-raft-algorithm&scenario=the-path-of-one-write"):
        answer = page.goto(server.url + path)
        assert answer is not None
        policy = answer.header_value("content-security-policy") or ""
        assert "script-src 'self'" in policy
        assert "unsafe" not in policy
        if path.startswith("/lab"):
            Lab(page).ready()
        assert page.evaluate("document.documentElement.scrollWidth") <= window.width, path
    bar = page.get_by_role("navigation", name="Panels")
    if kind == "laptop":
        expect(bar).to_be_hidden()
        return
    tabs = bar.get_by_role("button")
    expect(tabs).to_have_text(["Lesson", "Logs", "State", "Why", "Safety", "Metrics"])
    for tab in tabs.all():
        tab.click()
        expect(tab).to_have_attribute("aria-pressed", "true")
    assert page.evaluate("document.documentElement.scrollWidth") <= window.width
