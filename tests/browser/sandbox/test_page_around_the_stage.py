"""The page around the stage: its proportions, the headline, the logs, and the panels that open on request."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab
from tests.browser.reader import read_on
from tests.browser.states import UNSAFE

LED = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom\ntimeout S1\nrun 3s\nclient c1 put x 1\nrun 3s\n"
TWO_LEADERS = f"{LED}isolate S1\nclient c1 put x 2 to=S1\ntimeout S2\nrun 3s\n"
FIRST_LESSON = "/lab?lesson=first-steps"
CONTROLS = """() => [...document.querySelectorAll(
  "button, a[href], input, select, textarea, summary, [role=button], [role=slider], [role=tab], [role=separator]"
)].filter((one) => {
  const { width, left } = one.getBoundingClientRect();
  const isDrawn = one.checkVisibility({ visibilityProperty: true }) && width > 1 && left >= 0;
  return isDrawn && !one.closest("#stage :is([data-server], [data-link], [data-message])");
}).map((one) => one.ariaLabel ?? one.textContent)"""
RECORD_CLASSES = """() => {
  window.added = new Set();
  new MutationObserver((changes) => {
    for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes])) {
      for (const name of node.classList ?? []) window.added.add(name);
    }
  }).observe(document.body, { childList: true, subtree: true });
}"""
RECORD_SPEECH = """() => {
  window.spoken = [];
  const region = document.getElementById("polite");
  new MutationObserver(() => window.spoken.push(region.textContent))
    .observe(region, { childList: true, characterData: true, subtree: true });
}"""


@pytest.mark.parametrize(("width", "height"), [(1440, 900), (1280, 720)])
@pytest.mark.ci_sample("1280-720")
def test_a_new_sandbox_is_mostly_stage_with_few_controls_and_all_logs(
    new_context: NewContext, server: Server, width: int, height: int
) -> None:
    page = new_context(width, height).new_page()
    lab = Lab(page).open(f"{server.url}/lab")
    stage = lab.stage.bounding_box()
    assert stage["width"] * stage["height"] >= width * height / 2
    controls = page.evaluate(CONTROLS)
    assert len(controls) <= 25, controls
    for name in ("S1", "S2", "S3", "S4", "S5"):
        expect(lab.logs.get_by_role("row", name=re.compile(f"^{name}, "))).to_be_in_viewport(ratio=1)
    assert page.evaluate("[...document.fonts].some(({ family, status }) => family === 'Inter' && status === 'loaded')")


def test_the_headline_tells_what_mattered_and_why_explains_it(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, TWO_LEADERS)
    expect(lab.headline).to_have_text("S2 won the election for term 2. S1 doesn't know yet.")
    expect(lab.stage.locator('[data-server="S1"] .count')).to_have_text("S1 counts 1 of 5 copies")
    page.get_by_role("button", name="Why?", exact=True).click()
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    expect(why.get_by_role("heading", name="Why is S2 the leader?")).to_be_visible()
    expect(why.get_by_role("list", name="What led here")).to_contain_text("S2 won the election for term 2")
    lab.logs.get_by_role("rowheader", name=re.compile("^S4, ")).click()
    # A server that had no part in the last event is not explained by that event's causes.
    why.get_by_role("button", name="Why did S4 vote for S2?").click()
    why.get_by_text("The rules that decided").click()
    expect(why.get_by_role("heading", name="How S4 decided")).to_be_visible()
    expect(why.get_by_role("heading", name="What led here")).to_have_count(0)


def test_a_broken_property_announces_itself(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, UNSAFE)
    expect(lab.headline).to_contain_text("Safety broken: ")
    expect(lab.inspector.get_by_role("tab", name=re.compile("Safety.*broken"))).to_be_visible()
    page.get_by_role("button", name="Why?", exact=True).click()
    expect(lab.inspector.locator(".why-answer")).to_contain_text("under the changed rule")
    expect(lab.inspect("Safety").locator(".violation").first).to_be_visible()


def test_opened_panels_and_the_full_view_are_remembered(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, LED)
    lanes = lab.time.get_by_text("Commits", exact=True)
    expect(lab.inspector.get_by_role("tabpanel")).to_have_count(0)
    expect(lanes).to_be_hidden()
    safety = lab.inspect("Safety")
    lab.unfold("Timeline")
    page.reload()
    expect(safety).to_be_visible()
    expect(lanes).to_be_visible()
    lab.inspector.get_by_role("button", name="Close the inspector").click()
    page.reload()
    expect(lanes).to_be_visible()
    expect(safety).to_be_hidden()

    lab.view("Full view")
    page.reload()
    for part in (lab.inspector.get_by_role("tabpanel"), lanes, page.get_by_role("button", name="Go to index")):
        expect(part).to_be_visible()
    lab.view("Full view")
    expect(lanes).to_be_hidden()


def test_pointing_at_a_server_highlights_it_in_both_views(page: Page, server: Server) -> None:
    lab = Lab(page).enter(server.url, LED)
    lab.server("S3").hover()
    expect(lab.logs.locator(".mx-row.hovered")).to_have_attribute("data-server", "S3")
    lab.cell("S4", "x=1", "applied").hover()
    expect(lab.logs.locator(".mx-row.hovered")).to_have_attribute("data-server", "S4")
    expect(lab.stage.locator(".node.pointed")).to_have_attribute("data-server", "S4")


@pytest.mark.parametrize("motion", ["no-preference", "reduce"])
def test_a_repair_shows_the_old_entry_leave_and_the_new_one_arrive(
    new_context: NewContext, server: Server, motion: str
) -> None:
    page = new_context(reduced_motion=motion).new_page()
    lab = Lab(page).enter(server.url, f"{TWO_LEADERS}heal\n")
    page.evaluate(RECORD_CLASSES)
    lab.play.click()
    expect(lab.cell("S1", "no-op", "applied")).to_have_count(2)
    expect(lab.headline).to_have_text("S1 accepts the newer term 2 and discards x = 2.")
    assert "struck" in page.evaluate("[...added]")
    expect(page.locator(".struck")).to_have_count(0)


def test_the_entries_kept_behind_a_snapshot_are_drawn(page: Page, server: Server) -> None:
    script = f"{LED}set snapshot_trailing=2\nclient c1 put x 2\nrun 3s\nsnapshot S1\nclient c1 put x 3\nrun 3s\n"
    lab = Lab(page).enter(server.url, script)
    row = lab.logs.get_by_role("row", name=re.compile("^S1, "))
    kept = row.get_by_role("gridcell", name=re.compile("kept behind the snapshot$"))
    expect(kept).to_have_text([re.compile("x = 1"), re.compile("x = 2")])
    expect(row.get_by_role("gridcell", name=re.compile("^snapshot of indices 1 to 3"))).to_be_visible()


def test_a_screen_reader_hears_the_lesson_and_the_headline_but_no_packets(page: Page, server: Server) -> None:
    lab = Lab(page).open(server.url + FIRST_LESSON)
    page.evaluate(RECORD_SPEECH)
    read_on(lab, steps=1)
    lab.lesson.get_by_role("button", name="Next", exact=True).press("Enter")
    expect(lab.lesson.get_by_role("heading", name="One value")).to_be_focused()
    spoken = page.locator("#spoken-lesson")
    expect(spoken).to_contain_text("Give it a value to store.")
    read_on(lab, steps=1)
    expect(spoken).to_contain_text("The leader has written it to its log")
    read_on(lab, steps=4)
    page.wait_for_function("() => spoken.some((says) => /S[23] won the election for term 2/.test(says))")
    assert not [says for says in page.evaluate("spoken") if re.search("AppendEntries|RequestVote", says)]


def test_a_phone_shows_the_logs_beside_a_step_that_talks_about_them(new_context: NewContext, server: Server) -> None:
    lab = Lab(new_context(390, 844, has_touch=True).new_page()).open(server.url + FIRST_LESSON)
    read_on(lab, steps=3)
    expect(lab.lesson.get_by_text("Under Logs")).to_be_in_viewport()
    expect(lab.logs.get_by_role("row", name=re.compile("^S3, "))).to_be_in_viewport(ratio=1)
    expect(lab.server("S3")).to_be_in_viewport()
