"""The space-time view: folds, heartbeats, causality, the table, SVG export and comparison."""

from __future__ import annotations

import re
from pathlib import Path

from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab

STORY = """cluster S1 S2 S3 S4 S5 seed=7 timing=classroom
timeout S2
run 9s
crash S5
run 2s
restart S5
run 2s
"""
SELECTED = re.compile(r"Event [\d,]+, \d+\.\d{3} s$")


class SpaceTime:
    """The page object for the space-time view."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab
        self.stage = lab.stage
        self.ring = lab.stage.get_by_role("button", name="Back to the cluster")
        self.tools = lab.stage.get_by_role("group", name="Space-time")
        self.drawing = lab.stage.get_by_role("slider", name=re.compile("^Space-time diagram of 5 servers"))
        self.folds = lab.stage.get_by_role("button", name=re.compile("^Open .* folded, "))

    def marks(self, look: str) -> Locator:
        """Locate marks of the drawing by CSS, since they have no accessible names."""
        return self.drawing.locator(f".st-svg {look}")

    def selected(self) -> str:
        """Return the description of the selected event."""
        expect(self.drawing).to_have_attribute("aria-valuetext", SELECTED)
        return self.drawing.get_attribute("aria-valuetext") or ""


def opened(page: Page, server: Server, script: str = STORY) -> SpaceTime:
    """Create a room from a script and open the space-time view at its start."""
    room = page.request.post(f"{server.url}/api/rooms", data={"script": script}, headers={"Origin": server.url}).json()
    lab = Lab(page)
    page.goto(f"{server.url}/lab#room={room['room']}&key={room['control']}")
    lab.ready()
    page.keyboard.press("Home")
    expect(lab.time.get_by_role("slider", name="Time")).to_have_attribute("aria-valuenow", re.compile(r"^0\.0+$"))
    view = SpaceTime(lab)
    page.keyboard.press("z")
    expect(view.drawing).to_be_visible()
    return view


def test_the_view_loads_lazily_and_toggles_by_button_and_key(page: Page, server: Server) -> None:
    asked: list[str] = []
    page.on("request", lambda request: asked.append(request.url))
    lab = Lab(page).open(f"{server.url}/lab")
    view = SpaceTime(lab)
    expect(view.ring).to_be_hidden()
    assert not any("spacetime/" in url or "spacetime.css" in url for url in asked)

    view.lab.view("Space-time")
    expect(view.drawing).to_be_visible()
    expect(lab.server("S1")).to_be_hidden()
    assert any(url.endswith("/spacetime/spacetime.js") for url in asked)
    page.keyboard.press("z")
    expect(lab.server("S1")).to_be_visible()
    expect(view.drawing).to_be_hidden()


def test_lifelines_show_terms_and_crashes(page: Page, server: Server) -> None:
    view = opened(page, server)
    expect(view.marks(".lifelabel")).to_have_text(["S1", "S2", "S3", "S4", "S5"])
    expect(view.marks(".disc")).to_have_count(5)
    expect(view.marks(".lifetitle").first).to_have_text("S2 leads term 1")
    page.keyboard.press("End")
    expect(view.marks(".sign.crash")).to_have_count(1)
    expect(view.marks(".sign.restart")).to_have_count(1)
    expect(view.marks(".life.down").first).to_be_attached()


def test_folds_open_individually_or_all_at_once(page: Page, server: Server) -> None:
    view = opened(page, server)
    expect(view.folds.first).to_be_visible()
    name = view.folds.first.get_attribute("aria-label") or ""
    view.folds.first.click()
    expect(view.stage.get_by_role("button", name=name, exact=True)).to_have_count(0)
    box = view.tools.get_by_role("checkbox", name="Fold quiet time")
    box.uncheck()
    expect(view.folds).to_have_count(0)
    expect(box).not_to_be_checked()


def test_messages_can_be_shown_filtered_and_looked_up(page: Page, server: Server) -> None:
    view = opened(page, server)
    box = view.tools.get_by_role("checkbox", name=re.compile(r"^Heartbeats \(\d+ hidden\)$"))
    expect(box).not_to_be_checked()
    expect(view.marks(".message-arrow.hb")).to_have_count(0)
    view.tools.get_by_role("checkbox", name="Fold quiet time").uncheck()
    # Checking the box changes its name, so Playwright's check() might not find it again.
    box.click()
    expect(view.marks(".message-arrow.hb").first).to_be_attached()

    others = view.marks(".message-arrow").count()
    page.keyboard.press("3")
    expect(view.stage.get_by_text("Only the messages of S3")).to_be_visible()
    assert 0 < view.marks(".message-arrow").count() < others
    view.stage.get_by_role("button", name="Show all").press("Enter")
    expect(view.marks(".message-arrow")).to_have_count(others)
    expect(view.stage.locator(".st-foot :focus")).to_have_count(1)
    view.stage.get_by_role("button", name="Legend").click()
    expect(view.stage.get_by_role("listitem").filter(has_text="RequestVote").locator(".arrow-glyph")).to_have_count(3)
    expect(view.stage.locator(".st-legend .sign.restart > path")).to_have_css("display", "inline")


def test_clicking_a_message_explains_it_and_highlights_its_causes(page: Page, server: Server) -> None:
    view = opened(page, server)
    reply = view.marks(".message-arrow.rv-ok .arrow-glyph").first
    box = reply.bounding_box()
    assert box is not None
    page.mouse.click(box["x"] + box["width"] / 2, box["y"] + box["height"] / 2)
    said = view.selected()
    expect(view.lab.inspector.get_by_role("tab", name="Why")).to_have_attribute("aria-selected", "true")
    number = re.search(r"Event ([\d,]*\d)", said)
    assert number is not None
    expect(view.lab.inspector.get_by_text(f"Event {number[1]}", exact=True)).to_be_visible()
    expect(view.marks(".message-arrow.cone").first).to_be_attached()
    expect(view.marks(".message-arrow.dim").first).to_be_attached()

    follow = view.tools.get_by_role("group", name="Follow")
    lit = view.marks(".message-arrow.cone").count()
    follow.get_by_role("button", name="Effects").click()
    expect(view.marks(".message-arrow.cone")).not_to_have_count(lit)
    follow.get_by_role("button", name="Neither").click()
    expect(view.marks(".message-arrow.cone")).to_have_count(0)
    expect(view.marks(".dim")).to_have_count(0)


def test_keys_move_between_events(page: Page, server: Server) -> None:
    view = opened(page, server)
    view.drawing.focus()
    page.keyboard.press("ArrowRight")
    first = view.selected()
    assert first.startswith("S2's election timer expired")
    page.keyboard.press("ArrowRight")
    expect(view.drawing).not_to_have_attribute("aria-valuetext", first)
    second = view.selected()
    page.keyboard.press("Enter")
    expect(view.drawing).not_to_have_attribute("aria-valuetext", second)
    received = view.selected()
    page.keyboard.press("Enter")
    expect(view.drawing).to_have_attribute("aria-valuetext", second)
    assert received != second


def test_clicking_the_time_axis_seeks(page: Page, server: Server) -> None:
    view = opened(page, server)
    box = view.drawing.bounding_box()
    assert box is not None
    page.mouse.click(box["x"] + box["width"] / 2, box["y"] + 24)
    expect(view.lab.time.get_by_text("event 0", exact=True)).to_have_count(0)
    view.lab.expect_past()
    assert view.lab.event() > 0


def test_the_table_lists_the_drawn_events(page: Page, server: Server) -> None:
    view = opened(page, server)
    view.stage.get_by_role("button", name="Show as table").click()
    table = view.stage.get_by_role("table", name=re.compile("^Events from 0.0 to "))
    row = table.get_by_role("row").filter(has_text="S2 won the election for term 1. The votes came from")
    row.get_by_role("button").click()
    expect(view.lab.inspector.get_by_role("heading", name="Why is S2 the leader?")).to_be_visible()
    expect(row).to_have_attribute("aria-current", "true")
    view.stage.get_by_role("button", name="Show as drawing").click()
    expect(view.drawing).to_be_visible()


def test_the_saved_svg_is_self_contained(page: Page, server: Server, tmp_path: Path) -> None:
    view = opened(page, server)
    with page.expect_download() as coming:
        view.stage.get_by_role("button", name="Save as SVG").click()
    kept = view.lab.save(coming.value, tmp_path)
    assert kept.name == "space-time-main.svg"
    text = kept.read_text(encoding="utf-8")
    read = "(text) => [...new DOMParser().parseFromString(text, 'image/svg+xml').querySelectorAll('svg > *, text')]"
    parts = page.evaluate(f"{read}.map((node) => [node.tagName, node.textContent])", text)
    said = {says for name, says in parts if name == "text"}
    assert {"S1", "S5", "S2 leads term 1", "7.1 s folded"} <= said
    assert all(name in ("title", "rect", "defs", "g", "text") for name, _ in parts)
    assert "var(" not in text
    assert "class=" not in text
    assert not re.search(r'href="(?!#)', text)


def test_time_runs_vertically_on_a_phone(new_context: NewContext, server: Server) -> None:
    page = new_context(390, 844, has_touch=True, is_mobile=True).new_page()
    view = opened(page, server)
    expect(view.drawing).to_have_attribute("aria-orientation", "vertical")
    assert page.evaluate("document.documentElement.scrollWidth") <= 390
    names = [label.bounding_box() for label in view.marks(".lifelabel").all()]
    assert len({round(box["y"]) for box in names if box}) == 1
    disc = view.marks(".disc").nth(1).bounding_box()
    assert disc is not None
    page.touchscreen.tap(disc["x"] + disc["width"] / 2, disc["y"] + disc["height"] / 2)
    view.selected()


def test_reduced_motion_runs_no_animations(new_context: NewContext, server: Server) -> None:
    page = new_context(reduced_motion="reduce").new_page()
    view = opened(page, server)
    running = "document.getAnimations().filter((each) => each.playState === 'running').length"
    assert page.evaluate(running) == 0
    page.keyboard.press("End")
    expect(view.marks(".sign.crash")).to_have_count(1)
    assert page.evaluate(running) == 0


def test_two_branches_are_compared_side_by_side(page: Page, server: Server) -> None:
    view = opened(page, server)
    page.keyboard.press("m")
    expect(view.lab.notices.get_by_text("There is only one branch.")).to_be_visible()
    for _ in range(4):
        page.keyboard.press("Shift+ArrowRight")
    page.keyboard.press("1")
    page.keyboard.press("c")
    expect(view.lab.picker).to_have_text("A")

    chooser = view.stage.get_by_role("combobox", name="Compare with")
    chooser.select_option("main")
    expect(view.marks(".ground")).to_have_count(2)
    expect(view.marks(".ghead .b")).to_have_text(["main", "A"])
    expect(view.marks(".way")).to_have_count(10)
    expect(view.marks(".forkmark text")).to_have_text(re.compile(r"^Fork at \d+\.\d s$"))
    compare = view.lab.inspector.get_by_role("tabpanel", name="Compare")
    expect(compare.get_by_role("heading", name="3 actions since")).to_be_visible()
    expect(compare.get_by_role("listitem").filter(has_text="S1 crashed")).to_be_visible()
    expect(compare.get_by_role("row", name=re.compile("^Elections started"))).to_be_visible()
    expect(view.lab.inspector.get_by_role("tab", name="State")).to_be_hidden()
    compare.get_by_role("button", name="Switch to main").click()
    expect(view.lab.picker).to_have_text("main")
    compare.get_by_role("button", name="Switch to A").click()
    expect(view.lab.picker).to_have_text("A")
    compare.get_by_role("button", name="Close compare").click()
    expect(view.marks(".ground")).to_have_count(1)
    expect(view.lab.inspector.get_by_role("tab", name="State")).to_have_attribute("aria-selected", "true")

    page.reload()
    view.lab.ready()
    page.keyboard.press("m")
    expect(view.marks(".ghead .b")).to_have_text(["main", "A"])
    page.keyboard.press("End")
    view.drawing.hover()
    for _ in range(20):
        page.mouse.wheel(400, 0)
    # The other branch's steps were fetched after the reload. S5 restarts there.
    expect(view.marks(".sign.restart")).to_have_count(1)


def test_a_comparison_opens_at_the_first_difference_and_its_labels_lead_back(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, f"{STORY}crash S2; run 9s; restart S2; run 9s")
    for key in ("Home", *["Shift+ArrowRight"] * 3):
        page.keyboard.press(key)
    lab.command("crash S1")
    expect(lab.picker).to_have_text("A")
    lab.command("run 3s; crash S2; run 9s; restart S2; run 9s; timeout S3; run 9s; expect leaders = 1")
    expect(lab.notices).to_contain_text("leaders = 1 holds at event")
    page.keyboard.press("m")
    label, compare = page.locator(".firstdiff text"), lab.inspector.get_by_role("tabpanel", name="Compare")
    for target in (label, compare.get_by_role("button", name="first difference")):
        expect(label).to_have_text("first difference")
        page.locator(".st-scroll").evaluate("scroller => scroller.scrollTo(scroller.scrollWidth, 0)")
        expect(label).to_have_text("← first difference, earlier")
        target.click(force=True)
    expect(label).to_have_text("first difference")
    lab.stage.get_by_role("button", name="Show as table").click()
    for branch in ("main", "A"):
        expect(page.locator(".st-table").get_by_role("cell", name=branch, exact=True).first).to_be_visible()


def test_a_run_in_which_no_time_passes_is_drawn_by_order(page: Page, server: Server) -> None:
    script = "cluster S1 S2 S3 S4 S5 network=manual timers=manual fsync=0us\ntimeout S1; settle"
    view = opened(page, server, script)
    places = "discs => new Set(discs.map((disc) => Math.round(disc.getBoundingClientRect().x))).size"
    expect(view.marks(".disc")).to_have_count(5)
    assert view.marks(".disc").evaluate_all(places) == 5
    view.drawing.get_by_text("event 10").click(force=True)
    view.lab.next_frame()
    view.drawing.press("ArrowRight")
    assert view.selected().endswith("Event 10, 0.000 s")
    with page.expect_download() as saved:
        view.stage.get_by_role("button", name="Save as SVG").click()
    assert ">event 10<" in Path(saved.value.path()).read_text(encoding="utf-8")
    view.stage.get_by_role("button", name="Draw by time").click()
    expect(view.drawing.get_by_text("event 5")).to_have_count(0)
