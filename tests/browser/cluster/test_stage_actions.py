"""Undo and long presses on the stage."""

from __future__ import annotations

import re

from playwright.sync_api import expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab

HOLD_MS = 700
"""Duration of the gesture after the menu has opened."""


def test_undo_works_during_playback(new_context: NewContext, server: Server) -> None:
    lab = Lab(new_context().new_page()).open(f"{server.url}/lab")
    lab.play.click()
    lab.leader()
    lab.server("S3").click()
    lab.page.keyboard.press("c")
    expect(lab.server("S3")).to_have_accessible_name(re.compile(", down, "))
    done = lab.event()
    # Wait for the next event.
    expect(lab.time.get_by_text(f"event {done:,}", exact=True)).to_be_hidden()
    lab.page.keyboard.press("Control+z")
    expect(lab.server("S3")).not_to_have_accessible_name(re.compile(", down, "))
    expect(lab.play).to_be_visible()


def test_releasing_a_long_press_selects_no_menu_item(new_context: NewContext, server: Server) -> None:
    context = new_context(390, 844, has_touch=True, is_mobile=True)
    lab = Lab(context.new_page()).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    lab.lesson.get_by_role("button", name="Skip").tap()
    for name in ("S1", "S2", "S3", "S4", "S5"):
        box = lab.server(name).bounding_box()
        assert box is not None
        spot = {"x": box["x"] + box["width"] / 2, "y": box["y"] + box["height"] / 2}
        finger = context.new_cdp_session(lab.page)
        finger.send("Input.dispatchTouchEvent", {"type": "touchStart", "touchPoints": [spot]})
        sheet = lab.page.get_by_role("menu", name=re.compile(f"^{name}"))
        expect(sheet).to_be_visible()
        lab.page.wait_for_timeout(HOLD_MS)
        finger.send("Input.dispatchTouchEvent", {"type": "touchEnd", "touchPoints": []})
        lab.settle(lab.page.locator("#overlay"))
        expect(sheet).to_be_visible()
        lab.page.keyboard.press("Escape")
        expect(lab.server(name)).not_to_have_accessible_name(re.compile(", down, "))
