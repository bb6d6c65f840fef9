"""*Earlier or later?*: an action is moved by mouse, finger and keys, and each band tells the truth about its run."""

import re
from pathlib import Path
from urllib.parse import unquote

import pytest
from playwright.sync_api import expect

from app.cli.sheets.pictures import QuickReader
from tests.browser.axe import violations_in_both_themes
from tests.browser.lab import Lab
from tests.browser.windows import LARGE, SMALL

CUT = (Path(__file__).parents[2] / "analysis" / "sweep" / "cut-too-late.raft").read_text(encoding="utf-8")
START = "cluster S1 S2 S3 S4 S5 seed=3 timing=classroom; timeout S1; run 3s; "


class Strip:
    def __init__(self, page):
        self.page, self.lab = page, Lab(page)
        self.root = page.get_by_role("region", name="Earlier or later?")
        self.handle = self.root.get_by_role("slider")
        self.bands = self.root.locator(".timing-band")

    def button(self, name):
        return self.root.get_by_role("button", name=name, exact=True)

    def expect_complete(self):
        expect(self.handle).to_be_visible()
        expect(self.root).to_have_attribute("aria-busy", "false")
        self.lab.settle(self.root)

    def drag_to(self, band):
        """Drag the handle over the middle of a band with the mouse, and keep holding it."""
        self.handle.hover()
        self.page.mouse.down()
        box = band.bounding_box()
        self.page.mouse.move(box["x"] + box["width"] / 2, box["y"] - 10, steps=3)


def test_a_near_miss_leads_to_the_strip_where_a_drag_reaches_the_goal(page, server, windows):
    lab = Lab(windows.draw(*LARGE).apply(page))
    set_up = page.request.get(f"{server.url}/api/demonstrations/commits_alone").json()["challenge"]["set_up"]
    lab.enter(server.url, f"{set_up}\nclient c1 put x 7; run 600ms; isolate S1; timeout S2; run 9s")
    strip = Strip(page)
    expect(lab.situation).to_contain_text("That was close. An earlier cut would reach the goal.")
    expect(strip.root).to_have_count(0)
    lab.situation.get_by_role("button", name="Earlier or later?").click()
    strip.expect_complete()
    expect(strip.handle).to_be_focused()
    expect(lab.headline).to_have_text("The client gets OK, and x = 7 survives.")
    expect(strip.root.get_by_role("group", name="Raft's rules").locator('[data-kind="harm"]')).to_have_count(0)
    assert not violations_in_both_themes(page)

    strip.drag_to(strip.root.locator('[data-kind="harm"]').last)
    expect(lab.headline).to_have_text("The client gets OK, but x = 7 is lost.")
    expect(lab.client).to_contain_text("OK, but lost")
    expect(strip.button("Keep it")).to_be_visible()
    page.mouse.up()
    expect(strip.button("Play it")).to_be_enabled()
    expect(lab.suggestion).to_contain_text("Goal reached")
    strip.button("Undo").click()
    expect(lab.client).not_to_contain_text("lost")
    strip.expect_complete()
    page.keyboard.press("Escape")
    expect(strip.root).to_be_hidden()
    expect(lab.picker).to_contain_text("main")


@pytest.mark.parametrize(
    ("script", "subject", "kinds"),
    [
        ("client c1 put x 1; run 500ms; crash S1; run 9s", "the request to write x = 1", ("phone",)),
        ("reconfigure S2 S3 S6; run 900ms; crash S1; run 1s", "the change to the configuration", SMALL[1:]),
    ],
    ids=["write", "joint change"],
)
def test_a_finger_presses_each_band_in_a_small_window(new_context, server, windows, script, subject, kinds):
    page = windows.draw(*kinds).apply(new_context(has_touch=True).new_page())
    lab, strip = Lab(page).enter(server.url, START + script), Strip(page)
    lab.time.locator(".fbar.down").tap(force=True)
    lab.time.get_by_role("button", name="Earlier or later?").tap()
    strip.expect_complete()
    expect(strip.root.get_by_role("combobox").locator(":checked")).to_contain_text(subject)
    assert strip.bands.count() > 1
    for band in strip.bands.all():
        expect(band).to_be_in_viewport(ratio=0.99)
        if kinds == ("phone",) and page.viewport_size["width"] >= 390:
            assert band.locator("span").evaluate("text => text.scrollHeight <= text.clientHeight + 1")
        band.tap()
        expect(band).to_have_attribute("aria-pressed", "true")
        strip.expect_complete()
        expect(lab.headline).to_have_text(band.inner_text())
    for part in (strip.handle, strip.button("Close"), lab.headline, *map(lab.server, ("S1", "S2", "S3"))):
        expect(part).to_be_in_viewport(ratio=0.99)


def test_the_keys_move_by_event_and_a_kept_run_is_a_branch_like_any_other(page, server):
    lab, strip = Lab(page).enter(server.url, CUT), Strip(page)
    page.get_by_role("list", name="What happened").get_by_role("button", name="Earlier or later?").press("Enter")
    strip.expect_complete()
    expect(strip.root).to_contain_text("every gap between two events")
    page.keyboard.press("PageUp")
    expect(lab.headline).to_contain_text("is lost")
    while "is lost" in strip.handle.get_attribute("aria-valuetext"):
        before = strip.handle.get_attribute("aria-valuenow")
        page.keyboard.press("ArrowRight")
        lab.next_frame()
        assert strip.handle.get_attribute("aria-valuenow") >= before
    expect(strip.handle).to_have_attribute("aria-valuenow", "4.044")
    expect(lab.situation).to_contain_text("S2 got x = 2.")
    page.keyboard.press("ArrowLeft")
    expect(lab.headline).to_have_text("The client gets OK, but x = 2 is lost.")
    page.keyboard.press("ArrowDown")
    expect(lab.headline).to_contain_text("The first attempt is dropped")
    page.keyboard.press("ArrowUp")
    page.keyboard.press("Enter")
    expect(strip.button("Play it")).to_be_enabled()
    strip.root.get_by_role("combobox").select_option(label="About the election for term 2")
    expect(lab.headline).to_contain_text("wins the election for term 2.")
    strip.expect_complete()
    strip.button("Without the cut").click()
    expect(lab.headline).to_contain_text("S1 still leads term 1.")
    strip.button("Play it").click()
    expect(strip.root).to_be_hidden()
    expect(lab.pause).to_be_visible()
    expect(lab.time.locator(".fbar")).to_have_count(0)


def test_a_preview_is_inspected_and_shared_as_it_is_on_the_screen(new_context, server, tmp_path):
    page = new_context(permissions=["clipboard-read", "clipboard-write"]).new_page()
    lab, strip = Lab(page).enter(server.url, f"{CUT}\nrun 1s"), Strip(page)
    page.get_by_role("list", name="What happened").get_by_role("button", name="Earlier or later?").press("Enter")
    strip.expect_complete()
    page.keyboard.press("PageUp")
    expect(lab.client).to_contain_text("OK, but lost")
    expect(lab.inspect("Safety")).to_contain_text("main properties hold")
    state = lab.inspect("State")
    state.get_by_role("button", name="S2", exact=True).click()
    expect(state.get_by_role("button", name="S2", exact=True)).to_have_attribute("aria-pressed", "true")
    lab.command("show S2")
    expect(lab.notices).to_contain_text("S2.role = ")
    lab.notices.get_by_role("button", name="Close").click()
    lab.inspect("Metrics")
    expect(lab.inspector).to_contain_text("This tab is about your own run")
    expect(strip.button("Keep it")).to_be_visible()

    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Save a picture").click()
    picture = page.get_by_role("img", name="Preview of the picture").get_attribute("src")
    assert ">OK, but lost<" in unquote(picture)
    page.keyboard.press("Escape")

    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Copy a link").click()
    expect(lab.notices).to_contain_text("Link copied")
    linked = Lab(page.context.new_page()).open(page.evaluate("navigator.clipboard.readText()"))
    expect(linked.headline).to_contain_text("The client was told that x = 2 was stored.")
    verdict = linked.headline.inner_text()
    offline = lab.open_offline_page(tmp_path)
    offline.page.keyboard.press("End")
    expect(offline.headline).to_have_text(verdict)
    expect(offline.situation).to_have_text(linked.situation.inner_text())

    page.get_by_role("button", name="Save or share").click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("menuitem", name="Open a file").click()
    with page.expect_event("load"):
        chooser.value.set_files(next(tmp_path.glob("*.html")))
    lab.ready()
    page.keyboard.press("End")
    expect(lab.headline).to_have_text(verdict)


@pytest.mark.slow
def test_a_lesson_asks_for_a_prediction_before_it_shows_the_bands(page, server, windows):
    windows.draw().apply(page)
    lab = Lab(page).open(
        f"{server.url}/lab?lesson=the-raft-algorithm&scenario=the-path-of-one-write&step=follower-disk"
    )
    page.get_by_role("button", name="Skip anyway").click()
    strip, reader = Strip(page), QuickReader(page)
    lab.lesson.get_by_role("group", name="Step 4 of").wait_for()
    move = lab.lesson.get_by_role("button", name="Move the crash")
    while (wanted := reader.next_input()) != "next":
        if wanted == "answer":
            expect(move).to_have_count(0)
            reader.answer()
        else:
            reader.press(wanted)
    move.click()
    strip.expect_complete()
    expect(strip.bands).to_have_text(re.compile("^The last event before this moment"))
    strip.handle.press("End")
    strip.button("Check").click()
    expect(strip.bands).to_have_text(["The client is still waiting.", "The client gets OK, and x = 2 survives."])
    expect(strip.root).to_contain_text("from the nearest change")
    label = strip.root.locator(".predicted > b").bounding_box()
    assert label["y"] + label["height"] <= strip.handle.bounding_box()["y"]
    strip.button("Close").click()
    expect(page.locator(".figure-note")).to_have_count(2)
