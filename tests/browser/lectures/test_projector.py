"""Projector mode, which is laid out for 1280 by 720 pixels and scaled up."""

from __future__ import annotations

import itertools
import re
from typing import Any, Final

import pytest
from playwright.sync_api import Locator, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.legibility import illegible_at_rest
from tests.browser.page_clock import PageClock
from tests.browser.states import ELECTION, FIGURE_7, TROUBLE, UNSAFE, Visitor, answered, project, question

SCREENS: Final = [
    (1920, 1080, 1.5),
    (1440, 900, 1.125),
    (1366, 768, 768 / 720),
    (1280, 720, 1),
    (1024, 768, 1),
    (800, 600, 800 / 1024),
]
SCALE: Final = "Number(getComputedStyle(document.body).zoom)"
OVERFLOW: Final = """() => {
  const parts = document.querySelectorAll(".lab, .lab > *, .column > *, .lesson > *, .insp > *, .log > *");
  return [...parts].filter((each) => each.getBoundingClientRect().right > innerWidth + 1).map((each) => each.className);
}"""
HEADLINES: Final = """() => {
  window.said = [];
  const look = () => {
    const text = document.querySelector(".why-t")?.textContent ?? "";
    if (text && window.said.at(-1)?.[0] !== text) window.said.push([text, performance.now()]);
  };
  look();
  const inspector = document.getElementById("inspector");
  new MutationObserver(look).observe(inspector, {childList: true, subtree: true, characterData: true});
}"""
UNREST: Final = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom loss=70%\ntimeout S2\n"
STAYS_MS: Final = 4000
SLACK_MS: Final = 150
SENTENCES: Final = 3
SIZE_OF_THE_LASER: Final = 28


@pytest.fixture
def visitor(new_context: NewContext, server: Server) -> Visitor:
    """Return a visitor with a screen of 1280 by 720 pixels."""
    return at(new_context, server, 1280, 720)


def at(new_context: NewContext, server: Server, width: int, height: int, **options: Any) -> Visitor:
    return Visitor(new_context(width, height, **options).new_page(), server)


def box(locator: Locator) -> dict[str, float]:
    found = locator.bounding_box()
    assert found is not None
    x, y, width, height = found["x"], found["y"], found["width"], found["height"]
    return {"x": x, "y": y, "width": width, "height": height, "right": x + width, "bottom": y + height}


def expect_desk(visitor: Visitor) -> None:
    expect(visitor.page.locator("html")).not_to_have_attribute("data-mode", "projector")
    assert visitor.page.evaluate(SCALE) == 1


def expect_projector(visitor: Visitor) -> None:
    expect(visitor.page.locator("#logs h2")).to_be_hidden()


def test_the_stage_and_the_logs_are_side_by_side_under_the_caption(visitor: Visitor) -> None:
    answered(visitor)
    project(visitor)
    lab = visitor.lab
    caption, stage, time = box(lab.lesson), box(lab.stage), box(lab.time)
    logs = box(visitor.page.get_by_role("region", name="Logs"))
    assert (caption["x"], caption["width"]) == (0, 1280)
    assert stage["y"] == pytest.approx(caption["bottom"], abs=1)
    assert logs["x"] == pytest.approx(stage["right"], abs=1)
    assert logs["bottom"] == stage["bottom"] == pytest.approx(time["y"], abs=1)
    assert time["bottom"] == 720
    assert visitor.page.evaluate(OVERFLOW) == []


def test_the_verdict_stays_beside_the_conclusion_until_the_presenter_continues(visitor: Visitor) -> None:
    question(visitor)
    project(visitor)
    lesson = visitor.lab.lesson
    lesson.get_by_role("radio", name=re.compile("^Ask whether")).check()
    lesson.get_by_role("button", name="Lock in answer").click()
    visitor.press("4")
    visitor.press("e")
    for text in ("It went differently", "You said", "That's PreVote", "it increments its"):
        expect(lesson.get_by_text(text).first).to_be_in_viewport(ratio=1)
    assert illegible_at_rest(visitor.page) == []
    lesson.get_by_role("button", name="Next").click()
    expect(lesson.get_by_text("It went differently")).to_be_hidden()


def test_the_logs_are_large_and_a_snapshot_shows_its_last_term(visitor: Visitor) -> None:
    visitor.enter(TROUBLE)
    project(visitor)
    expect(visitor.lab.cell("S1", "x=1", "applied").get_by_text("x = 1")).to_be_visible()
    expect(visitor.lab.logs.locator(".snap:visible")).to_have_text(re.compile(r"^snapshot.* T1$"))
    assert illegible_at_rest(visitor.page) == []


def test_text_and_messages_are_enlarged(visitor: Visitor) -> None:
    visitor.enter(ELECTION)
    names = (".sid", ".lrole", "#headline > p", ".clock b", ".tag .count", ".mx-row b")
    size = "(node) => Number.parseFloat(getComputedStyle(node).fontSize)"
    before = [visitor.page.locator(name).first.evaluate(size) for name in names]
    silhouette = box(visitor.page.locator(".msg .shape").first)["width"]
    project(visitor)
    after = [visitor.page.locator(name).first.evaluate(size) for name in names]
    assert all(large >= 1.25 * small for small, large in zip(before, after, strict=True)), (before, after)
    assert box(visitor.page.locator(".msg .shape").first)["width"] >= 1.2 * silhouette


def test_the_layout_fills_every_screen_size(visitor: Visitor) -> None:
    visitor.enter(FIGURE_7, select="7")
    project(visitor)
    for width, height, scale in SCREENS:
        visitor.page.set_viewport_size({"width": width, "height": height})
        expect(visitor.page.locator("html")).to_have_attribute("style", re.compile(rf"--z: {str(scale)[:4]}\d*;"))
        assert visitor.page.evaluate(SCALE) == pytest.approx(scale, abs=0.002)
        assert box(visitor.lab.time)["bottom"] == pytest.approx(height, abs=1)
        assert box(visitor.page.locator("#logs"))["right"] == pytest.approx(width, abs=1)
        assert visitor.page.evaluate(OVERFLOW) == []
        stage = box(visitor.lab.stage)
        for tag in visitor.page.locator(".node .tag").all():
            seen = box(tag)
            assert stage["x"] <= seen["x"], width
            assert seen["right"] <= stage["right"], width


def test_the_layout_follows_a_resized_window(visitor: Visitor) -> None:
    visitor.enter(ELECTION)
    project(visitor)
    visitor.page.set_viewport_size({"width": 1920, "height": 1080})
    expect(visitor.page.locator("html")).to_have_attribute("style", re.compile(r"--z: 1\.5;"))
    assert visitor.page.evaluate(SCALE) == 1.5
    visitor.page.set_viewport_size({"width": 800, "height": 600})
    expect(visitor.page.locator("html")).to_have_attribute("style", re.compile(r"--z: 0\.78125;"))
    visitor.page.set_viewport_size({"width": 600, "height": 700})
    expect(visitor.page.get_by_role("navigation", name="Panels")).to_be_visible()
    assert visitor.page.evaluate(SCALE) == 1
    visitor.page.set_viewport_size({"width": 1280, "height": 720})
    expect_projector(visitor)


def test_a_narrow_window_shows_a_notice(new_context: NewContext, server: Server) -> None:
    visitor = at(new_context, server, 600, 1000)
    visitor.enter(ELECTION)
    visitor.press("Shift+P")
    expect(visitor.lab.notices.get_by_text("Projector mode needs a wider window")).to_be_visible()
    expect_desk(visitor)


def test_the_mode_is_toggled_by_keys_button_and_palette(visitor: Visitor) -> None:
    visitor.enter(ELECTION)
    project(visitor)
    visitor.press("Shift+P")
    expect_desk(visitor)
    visitor.lab.view("Projector mode")
    expect_projector(visitor)
    visitor.lab.view("Projector mode")
    expect_desk(visitor)

    visitor.press("Control+k")
    visitor.page.keyboard.type("projector")
    visitor.press("Enter")
    expect_projector(visitor)
    visitor.press("Escape")
    expect(visitor.lab.server("S2")).to_have_attribute("aria-pressed", "false")
    expect_projector(visitor)
    visitor.press("Escape")
    expect_desk(visitor)


def test_the_mode_survives_a_reload_and_applies_to_one_tab(visitor: Visitor) -> None:
    visitor.enter(ELECTION)
    project(visitor)
    visitor.page.reload()
    visitor.lab.ready()
    expect_projector(visitor)
    other = Visitor(visitor.page.context.new_page(), visitor.server)
    other.page.goto(visitor.page.url)
    other.lab.ready()
    expect_desk(other)
    visitor.press("Escape")
    visitor.press("Escape")
    expect_desk(visitor)
    visitor.page.reload()
    visitor.lab.ready()
    expect_desk(visitor)


def test_a_question_is_asked_in_the_caption(visitor: Visitor) -> None:
    question(visitor)
    project(visitor)
    expect(visitor.lab.time.get_by_text("Waiting for your answer")).to_be_visible()
    expect(visitor.lab.lesson.get_by_text("S4 hasn't heard from a leader")).to_be_visible()
    visitor.lab.lesson.get_by_role("radio", name=re.compile("^Start an election")).check()
    visitor.lab.lesson.get_by_role("button", name="Lock in answer").click()
    expect(visitor.lab.lesson.get_by_text("Five servers share one log")).to_be_visible()
    visitor.press("4")
    visitor.press("e")
    visitor.lab.lesson.get_by_role("button", name="Next").click()
    expect(visitor.lab.lesson.get_by_text("S4 has only its own vote so far")).to_be_visible()


def test_each_explanation_stays_long_enough_to_be_read(visitor: Visitor) -> None:
    visitor.enter(f"{UNREST}run 60s")
    visitor.press("Escape")
    visitor.lab.rewind()
    project(visitor)
    visitor.tab("Alt+2", "Why")
    clock = PageClock(visitor.page)
    visitor.page.evaluate(HEADLINES)
    visitor.press("Space")
    clock.advance_until(lambda: visitor.page.evaluate("window.said.length") > SENTENCES, 1000)
    visitor.press("Space")
    # The sentence that is on screen when playback pauses must stay for the full time too.
    clock.advance(STAYS_MS)
    said = visitor.page.evaluate("window.said")
    shown = [moment for _, moment in said[1:]]
    assert all(later - earlier >= STAYS_MS - SLACK_MS for earlier, later in itertools.pairwise(shown)), said


def test_the_verdict_of_a_broken_rule_fits_above_the_cluster(visitor: Visitor) -> None:
    page, lab = visitor.page, visitor.lab.open(f"{visitor.server.url}/lab")
    lab.top.get_by_role("button", name="Break a rule").click()
    page.get_by_role("region", name="Rules").get_by_text("Watch it").first.click()
    expect(page.locator(".demonstration")).to_have_attribute("data-state", re.compile(r"\w"))
    project(visitor)
    visitor.press("End")
    expect(page.locator(".demonstration-harm")).to_contain_text("An acknowledged write is gone")
    expect(page.locator(".demonstration")).to_be_in_viewport(ratio=1)
    assert box(lab.stage)["height"] >= 720 / 2


def test_a_violation_is_the_headline(visitor: Visitor) -> None:
    visitor.enter(UNSAFE)
    project(visitor)
    expect(visitor.lab.headline).to_contain_text("Safety broken: ")


@pytest.mark.parametrize(("width", "height"), [(1280, 720), (1920, 1080)])
@pytest.mark.ci_sample("1920-1080")
def test_the_laser_is_a_ring_at_the_pointer(new_context: NewContext, server: Server, width: int, height: int) -> None:
    visitor = at(new_context, server, width, height)
    visitor.enter(ELECTION)
    laser = visitor.page.locator(".laser")
    mouse, keyboard = visitor.page.mouse, visitor.page.keyboard
    mouse.move(600, 300)
    keyboard.down(".")
    expect(laser).to_be_hidden()
    keyboard.up(".")

    project(visitor)
    keyboard.down(".")
    for x, y in ((600, 300), (900, 420)):
        mouse.move(x, y)
        expect(laser).to_be_visible()
        ring = box(laser)
        assert ring["width"] == pytest.approx(SIZE_OF_THE_LASER * width / 1280, abs=0.5)
        assert (ring["x"] + ring["right"]) / 2 == pytest.approx(x, abs=1)
        assert (ring["y"] + ring["bottom"]) / 2 == pytest.approx(y, abs=1)
    keyboard.down("Shift")
    keyboard.up(".")
    expect(laser).to_be_hidden()


def test_pointer_coordinates_account_for_the_zoom(new_context: NewContext, server: Server) -> None:
    visitor = at(new_context, server, 1920, 1080)
    visitor.enter(TROUBLE)
    project(visitor)
    lab, page = visitor.lab, visitor.page

    lab.unfold("Timeline")
    axis = lab.time.get_by_role("slider", name="Time")
    six = box(lab.time.get_by_text("6", exact=True))
    leader = box(lab.time.get_by_text("Faults", exact=True))
    page.mouse.click(six["x"], leader["y"] + leader["height"] / 2)
    expect(axis).to_have_attribute("aria-valuenow", re.compile(r"^(5\.9|6\.0)"))
    visitor.press("End")

    lab.right_click("S3")
    menu = box(page.get_by_role("menu", name=re.compile("^S3")))
    s3 = box(lab.stage.locator('.node[data-server="S3"]'))
    gap = max(menu["x"] - s3["right"], s3["x"] - menu["right"], menu["y"] - s3["bottom"], s3["y"] - menu["bottom"])
    assert 0 <= gap <= box(lab.server("S3"))["width"] / 2
    assert menu["bottom"] <= 1080
    visitor.press("Escape")
    page.get_by_role("button", name="Save or share").click()
    exports = page.get_by_role("menu", name="Save or share")
    assert box(exports)["right"] == pytest.approx(box(page.get_by_role("button", name="Save or share"))["right"], abs=2)
    visitor.press("Escape")

    visitor.press("z")
    drawing = lab.stage.get_by_role("slider", name=re.compile("^Space-time"))
    disc = box(drawing.locator(".st-svg .disc").nth(1))
    page.mouse.click((disc["x"] + disc["right"]) / 2, (disc["y"] + disc["bottom"]) / 2)
    expect(drawing).to_have_attribute("aria-valuetext", re.compile(r"term 1\. Event [\d,]+, "))
