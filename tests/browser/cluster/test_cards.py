"""Cards, menus and notices keep clear of the servers."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.lab import Lab

WRITING = """
cluster {servers} timers=manual latency=100ms
timeout S1; settle; client c1 put x 1; settle; client c1 put x 2; run 55ms
"""
COVERED = """(card) => {
  const a = card.getBoundingClientRect();
  return [...document.querySelectorAll("#stage .node")].filter((node) => {
    const b = node.getBoundingClientRect();
    return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  }).map((node) => node.textContent);
}"""

GAP = """(card, id) => {
  const node = document.querySelector(`#stage .node[data-server="${id}"]`);
  const [a, b] = [card.getBoundingClientRect(), node.getBoundingClientRect()];
  return Math.max(a.left - b.right, b.left - a.right, a.top - b.bottom, b.top - a.bottom);
}"""


def assert_clear(card):
    expect(card).to_be_in_viewport(ratio=0.99)
    assert card.evaluate(COVERED) == []


@pytest.mark.parametrize(("count", "width", "height"), [(5, 1280, 720), (9, 1440, 900), (3, 390, 844)])
@pytest.mark.ci_sample("5-1280-720")
def test_no_card_covers_a_server(new_context, server, count, width, height):
    page = new_context(width, height).new_page()
    lab = Lab(page).enter(server.url, WRITING.format(servers=" ".join(f"S{i + 1}" for i in range(count))))
    lab.settle(lab.stage)
    menu = lab.stage.get_by_role("menu")
    lab.stage.locator("[data-message] > .hit").first.press("Enter")
    assert_clear(menu.filter(has_text="prevLogIndex"))
    page.keyboard.press("Escape")
    lab.server("S2").click()
    assert_clear(menu.filter(has_text="Take a snapshot").filter(has_text="More…"))
    page.keyboard.press("Escape")
    lab.right_click("S1")
    assert 0 <= menu.evaluate(GAP, "S1") <= 20 or width < 640
    page.keyboard.press("Escape")
    lab.server("S2").press("ArrowDown")
    page.keyboard.press("Enter")
    expect(menu).to_contain_text("Cut both ways")
    assert_clear(menu)
    page.keyboard.press("Escape")
    lab.stage.locator(".seat").click()
    assert_clear(menu)
    expect(menu.locator(".menu-script")).to_have_text(re.compile(r"\w"))
    page.keyboard.press("Escape")

    lab.client.get_by_role("button", name="Other requests").click()
    assert_clear(lab.client.get_by_role("dialog"))
    lab.client.get_by_role("button", name="Send").click()
    assert_clear(lab.notices.get_by_role("listitem").filter(has_text="c1 is waiting"))
    assert_clear(lab.client.locator(".ccard"))


def test_the_request_form_keeps_the_focus_and_its_text_while_the_run_plays(page, server):
    lab = Lab(page).enter(server.url, WRITING.format(servers="S1 S2 S3"))
    lab.client.get_by_role("button", name="Other requests").click()
    page.keyboard.type("<b>k")
    lab.play.dispatch_event("click")
    expect(lab.outcome("x = 2")).to_have_class("ok")
    page.keyboard.type("ey")
    expect(lab.client.get_by_role("textbox", name="Key")).to_have_value("<b>key")
    expect(lab.client.get_by_role("button", name="Write <b>key = 1")).to_be_visible()
