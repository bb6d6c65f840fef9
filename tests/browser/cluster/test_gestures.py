"""Every main action with a mouse, a finger and the keyboard, and what protects the learner from a stray click."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab
from tests.browser.page_clock import PageClock
from tests.browser.stage import Stage, centre

LED = "cluster S1 S2 S3 S4 S5 timers=manual latency=100ms\ntimeout S1\nsettle\n"
SLOW = "cluster S1 S2 S3 timers=manual latency=600s\ntimeout S1\nrun 180s\n"


def expect_role(lab: Lab, name: str, words: str) -> None:
    expect(lab.server(name)).to_have_accessible_name(re.compile(f", {words}"))


def is_on(chip: Locator, outline: Locator) -> bool:
    (x, y), box = centre(chip), outline.bounding_box()
    return 0 <= x - box["x"] <= box["width"] and 0 <= y - box["y"] <= box["height"]


@pytest.mark.parametrize("touch", [False, True], ids=["mouse", "finger"])
def test_each_action_takes_two_presses_or_one_drag(touch: bool, new_context: NewContext, server: Server) -> None:
    context = new_context(390, 844, has_touch=True, is_mobile=True) if touch else new_context()
    lab = Lab(context.new_page()).enter(server.url, LED)
    stage = Stage(lab, touch=touch)
    start = lab.event()

    stage.press(stage.point_on("S3-S4"))
    lab.expect_event(start + 1)
    expect(stage.link("S3-S4")).to_have_accessible_name("S3 to S4, cut both ways")
    expect(stage.undo).to_be_visible()
    stage.act("S2", "Crash")
    expect_role(lab, "S2", "down")
    stage.press(stage.point_on("S3-S4"))
    lab.expect_event(start + 3)
    expect(stage.link("S3-S4")).to_have_accessible_name("S3 to S4, up")
    stage.act("S2", "Restart")
    expect_role(lab, "S2", "follower")

    stage.drag_away("S4")
    lab.expect_event(start + 5)
    stage.drag("S5", "S4")
    lab.expect_event(start + 6)
    expect(stage.side("S4", "S5")).to_contain_text("No majority")
    stage.drag("c1", "S4")
    expect(stage.thing("c1")).to_have_accessible_name("c1, reaches S4 and S5")
    assert is_on(stage.thing("c1"), stage.root.locator('[data-region="S4,S5"] .region-edge'))
    stage.drag("c2", "S2")
    expect(stage.thing("c2")).to_have_accessible_name("c2, reaches S1, S2 and S3")
    assert not is_on(stage.thing("c2"), stage.root.locator('[data-region="S4,S5"] .region-edge'))
    stage.drag("c2", centre(lab.client.locator(".ccard")))
    expect(stage.thing("c2")).to_have_accessible_name("c2, reaches every server")
    stage.press(stage.undo)
    expect(stage.thing("c2")).to_have_accessible_name("c2, reaches S1, S2 and S3")
    stage.drag("S5", "S1")
    expect(stage.thing("c1")).to_have_accessible_name("c1, reaches S4")
    expect(stage.thing("c2")).to_have_accessible_name("c2, reaches S1, S2, S3 and S5")
    stage.drag("S4", "S1")
    lab.expect_event(start + 10)
    expect(stage.thing("c1")).to_have_count(0)
    expect(stage.root.locator(".link.cut")).to_have_count(0)

    stage.write()
    expect(lab.outcome("x = 1")).to_be_visible()
    stage.press(stage.message("AppendEntries, S1 to S3"))
    stage.choose("Drop")
    expect(stage.message("AppendEntries, S1 to S3")).to_have_count(0)

    stage.press(stage.seat)
    stage.choose("Add S6 as a voter")
    expect(stage.seat).to_have_text("Change in progress")
    lab.page.keyboard.press("Space")
    expect(stage.seat).to_have_text("Add a server")
    stage.act("S4", "Remove this server…")
    stage.choose("Leave S4 running")
    expect(lab.stage.locator('[data-server="S4"] .lrole')).to_have_text("Removed")


def test_each_action_works_with_the_keyboard_alone(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, LED)
    stage = Stage(lab)

    def choose(says: str) -> None:
        page.keyboard.press("Enter")
        expect(stage.item(says)).to_be_visible()
        for _ in range(stage.card.get_by_role("menuitem").count()):
            if stage.item(says).evaluate("(item) => item === document.activeElement"):
                break
            page.keyboard.press("ArrowDown")
        page.keyboard.press("Enter")

    def tab_to(name: str) -> None:
        for _ in range(40):
            page.keyboard.press("Tab")
            if page.evaluate("document.activeElement.ariaLabel ?? document.activeElement.textContent").startswith(name):
                return
        pytest.fail(f"Tab does not reach {name}")

    tab_to("S1, leader")
    page.keyboard.press("ArrowDown")
    choose("Cut both ways")
    expect(stage.link("S1-S2")).to_have_accessible_name("S1 to S2, cut both ways")
    choose("Cut only S2 to S1")
    expect(stage.link("S1-S2")).to_have_accessible_name("S1 to S2, cut one way; S1 to S2 still works")
    expect(stage.one_way).to_be_visible()
    choose("Heal")
    expect(stage.link("S1-S2")).to_have_accessible_name("S1 to S2, up")

    page.keyboard.press("ArrowUp")
    page.keyboard.press("ArrowLeft")
    choose("Crash")
    expect_role(lab, "S5", "down")
    choose("Restart")
    expect_role(lab, "S5", "follower")
    choose("Cut off")
    expect(stage.side("S5")).to_be_visible()
    page.keyboard.press("ArrowLeft")
    choose("Move to S5's side")
    expect(stage.side("S4", "S5")).to_be_visible()
    tab_to("c1, reaches every server")
    choose("Move to S4's side")
    expect(stage.thing("c1")).to_have_accessible_name("c1, reaches S4 and S5")
    choose("Reconnect")
    expect(stage.thing("c1")).to_have_accessible_name("c1, reaches every server")
    page.keyboard.press("Shift+H")
    expect(stage.root.locator(".region")).to_have_count(0)

    tab_to("Write x = 1")
    page.keyboard.press("Enter")
    expect(stage.message("AppendEntries, S1 to S2")).to_be_attached()
    tab_to("S4, follower")
    for _ in range(5):
        page.keyboard.press("ArrowDown")
    choose("Drop")
    expect(stage.message("AppendEntries, S1 to S2")).to_have_count(0)

    tab_to("Add a server")
    choose("Add S6 as a voter")
    expect(stage.seat).to_have_text("Change in progress")
    page.keyboard.press("6")
    tab_to("S6, ")
    page.keyboard.press("Space")
    expect(stage.seat).to_have_text("Add a server")
    choose("Remove this server…")
    expect(stage.item("Shut down S6 once the change is committed")).to_be_focused()
    page.keyboard.press("ArrowDown")
    page.keyboard.press("Enter")
    expect_role(lab, "S6", ".*not a member")


def test_an_open_message_holds_the_run_until_its_card_closes(new_context: NewContext, server: Server) -> None:
    lab = Lab(new_context(reduced_motion="no-preference").new_page()).enter(server.url, SLOW)
    stage = Stage(lab)
    lab.play.click()
    lab.expect_time_to_pass(0.3)
    # A press beside the message counts too.
    with PageClock(lab.page):
        x, y = centre(stage.message("RequestVote, S1 to S2"))
        stage.press((x + 14, y))
    expect(stage.card).to_contain_text("lastLogIndex 0")
    expect(lab.play).to_be_visible()
    stage.choose("Drop")
    expect(stage.message("RequestVote, S1 to S2")).to_have_count(0)
    expect(lab.pause).to_be_visible()
    lab.expect_time_to_pass(0.3)


def test_stray_clicks_and_keys_change_nothing(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, LED)
    stage, start = Stage(lab), lab.event()
    link = stage.point_on("S4-S5")
    page.mouse.move(*link)
    expect(stage.hint).to_have_text("Cut. Right-click for one way")

    # Space closes a card and plays, without choosing its first action. The click that closes a card does not cut.
    stage.press(lab.server("S2"))
    expect(stage.card).to_be_visible()
    page.keyboard.press("Space")
    expect(lab.pause).to_be_visible()
    expect(stage.card).to_be_hidden()
    stage.press(lab.server("S2"))
    expect(stage.card).to_be_visible()
    stage.press(link)
    expect(stage.card).to_be_hidden()
    # Neither does a press that slips off the link.
    stage.put_down(link)
    page.mouse.move(link[0] + 20, link[1])
    stage.lift()
    # A double click cuts once.
    page.mouse.dblclick(*stage.point_on("S2-S3"))
    expect(stage.undo).to_be_visible()
    lab.settle(lab.notices)
    assert lab.event() == start + 1
    expect(stage.root.locator(".link.cut")).to_have_count(1)
    stage.undo.click()
    expect(stage.root.locator(".link.cut")).to_have_count(0)


def test_a_refusal_appears_beside_what_was_clicked(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 timers=manual latency=100ms\ntimeout S1\nrun 220ms\n")
    stage = Stage(lab)
    # The new leader has not committed an entry of its term yet, which only the engine knows to be a reason.
    stage.act("S2", "Remove this server…")
    stage.choose("Shut down S2 once the change is committed")
    notice = lab.notices.get_by_role("listitem")
    expect(notice).to_contain_text("a new leader must commit an entry first")
    (x, y), box = centre(lab.server("S2")), notice.bounding_box()
    assert box["y"] - 80 < y < box["y"] + box["height"] + 80
    assert box["x"] - 80 < x < box["x"] + box["width"] + 80

    stage.act("S1", "Crash")
    stage.press(stage.seat)
    expect(stage.card.locator(".menu-note")).to_have_text("There is no leader to ask")


def test_a_second_press_writes_the_next_value_while_the_first_waits(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, LED + "client c1 put x 7\nsettle\n")
    for value in (8, 9):
        lab.client.get_by_role("button", name=f"Write x = {value}").click()
    lab.play.click()
    expect(lab.cell("S3", "x=9", "(stored|committed|applied)")).to_be_attached()


def test_pointing_at_an_entry_highlights_its_server_and_the_message_that_carries_it(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, LED + "client c1 put x 1\nrun 50ms\n")
    lab.cell("S1", "x=1", "").hover()
    expect(lab.stage.locator(".node.pointed")).to_have_attribute("data-server", "S1")
    expect(lab.stage.locator(".msg.pointed")).to_have_count(4)


SCENARIO = """---
id: limited
title: Limited
summary: Only links.
minutes: 1
outcomes: [1]
---

::: step links
title: Links
source: §5.2
gestures: links

Cut a link.
:::
"""
LESSON = """---
id: limits
title: Limits
summary: Steps that limit gestures.
outcomes: [1]
teaches: [nothing]
---

Limits.
"""


@pytest.fixture
def limited(chromium: Path, tmp_path: Path) -> Iterator[Server]:
    assert chromium.exists()
    place = tmp_path / "lessons" / "01-limits" / "01-limited"
    place.mkdir(parents=True)
    (place.parent / "lesson.md").write_text(LESSON, encoding="utf-8")
    (place / "scenario.md").write_text(SCENARIO, encoding="utf-8")
    (place / "setup.raft").write_text("cluster S1 S2 S3\n", encoding="utf-8")
    (place / "solution.raft").write_text("cut S1-S2\n", encoding="utf-8")
    running = Server(tmp_path, "--lessons-dir", tmp_path / "lessons", "--only-lessons-dir")
    yield running
    running.stop()


def test_a_lesson_step_switches_gestures_off(page: Page, limited: Server) -> None:
    lab = Lab(page).open(f"{limited.url}/lab?lesson=limits&scenario=limited")
    stage = Stage(lab)
    expect(stage.seat).to_be_hidden()
    expect(lab.client.get_by_role("button")).to_have_count(0)
    away = stage.outside("S1")
    stage.put_down(centre(lab.server("S1")))
    page.mouse.move(*away, steps=3)
    stage.lift()
    stage.press(lab.server("S1"))
    expect(stage.card.get_by_role("menuitem")).to_have_text([re.compile("^Follow S1"), re.compile("^As S1 sees it")])
    page.keyboard.press("c")
    page.keyboard.press("Escape")
    expect(stage.card).to_be_hidden()
    stage.press(stage.point_on("S1-S2"))
    expect(stage.undo).to_be_visible()
    lab.expect_event(1)
    lab.top.get_by_role("button", name="Save or share").click()
    expect(lab.top.get_by_role("menuitem", name="Save my work")).to_be_visible()
    expect(page.get_by_role("menuitem", name="Open a file")).to_have_count(0)
