"""The classic experiments need no right-click or typing: a one-way cut, a stale leader's answers, joint consensus."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab
from tests.browser.stage import Stage

TWO_LEADERS = """cluster S1 S2 S3 S4 S5 timers=manual latency=100ms
timeout S1; settle; client c1 put x 1; settle; heartbeat S1; settle
isolate S1; timeout S2; settle; client c1 put x 2 to=S2; settle
"""


@pytest.mark.parametrize("touch", [False, True], ids=["mouse", "finger"])
def test_the_classic_experiments_take_a_few_presses(touch: bool, new_context: NewContext, server: Server) -> None:
    context = new_context(390, 844, has_touch=True, is_mobile=True) if touch else new_context()
    lab = Lab(context.new_page()).enter(server.url, TWO_LEADERS)
    stage, page = Stage(lab, touch=touch), lab.page

    expect(stage.one_way).to_be_hidden()
    stage.press(stage.point_on("S3-S4"))
    expect(stage.undo).to_be_visible()
    stage.press(stage.one_way)
    stage.choose("Cut only S4 to S3")
    expect(stage.link("S3-S4")).to_have_accessible_name("S3 to S4, cut one way; S3 to S4 still works")

    # The old leader can answer neither request, so each one needs another client.
    stage.act("S1", "Write here")
    expect(lab.client.locator('[data-client="c1"].pend')).to_contain_text(re.compile("x = 3.*S1"))
    stage.act("S1", "Read here")
    expect(lab.client.locator('[data-client="c2"].pend')).to_contain_text(re.compile("Read.*S1"))
    page.keyboard.press("Shift+L")
    expect(lab.client.locator('[data-client="c3"]')).to_contain_text("1, stale")

    stage.press(stage.seat)
    stage.choose("Joint consensus: change several…")
    voters = page.get_by_role("dialog", name="Joint consensus")
    expect(voters.get_by_role("checkbox", checked=True)).to_have_count(5)
    expect(voters.get_by_role("button", name="Change the voters")).to_be_disabled()
    for name in ("S1", "S6 new", "S7 new"):
        stage.press(voters.get_by_role("checkbox", name=name))
    expect(voters.get_by_role("status")).to_have_text("reconfigure S2 S3 S4 S5 S6 S7 then=shutdown")
    if touch:
        stage.press(voters.get_by_role("button", name="Change the voters"))
    else:
        page.keyboard.press("ArrowDown")
        page.keyboard.press("Space")
        expect(voters.get_by_role("checkbox", name="S8 new")).to_be_checked()
        page.keyboard.press("Enter")
    expect(stage.seat).to_have_text("Change in progress")
    expect(lab.server("S7")).to_have_accessible_name(re.compile("being added"))
