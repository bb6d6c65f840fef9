"""The picture marks what a server has compared, without a click."""

import pytest
from playwright.sync_api import expect

from tests.app.lab.live.test_decisions import CASES
from tests.browser.axe import violations
from tests.browser.lab import Lab

FRAMES = """() => [...document.querySelectorAll(".mx-row > .pointed")].map((frame) => {
  const [box, pane] = [frame, frame.closest(".mx-wrap")].map((node) => node.getBoundingClientRect());
  const overlaps = ({ left, right, top, bottom }) =>
    left < box.right && right > box.left && top < box.bottom && bottom > box.top;
  const labels = [...document.querySelectorAll(".decision-label")];
  const isCovered = labels.some((each) => overlaps(each.getBoundingClientRect()));
  const isInView = box.width > 0 && box.left >= pane.left && box.right <= pane.right + 3 && box.bottom <= innerHeight;
  return `${frame.parentElement.dataset.server} ${frame.dataset.range}${isInView && !isCovered ? "" : " hidden"}`;
})"""
LONG = ",".join(["1"] * 60)
EARLY = f"""cluster S1 S2 S3 network=manual timers=manual fsync=0us
server S1 term=2 log={LONG}; server S2 term=2 log=1,1,2; server S3 term=2 log=1,1,1,1
timeout S3; deliver S3>S2"""


def expect_frames(page, *frames):
    page.wait_for_function(f"(wanted) => String(({FRAMES})()) === wanted", arg=",".join(frames))


@pytest.mark.parametrize("window", ["projector", "phone"])
def test_a_refusal_frames_both_last_entries_and_keeps_them_beside_why(page, server, window):
    page.set_viewport_size({"width": 1280, "height": 720} if window == "projector" else {"width": 390, "height": 780})
    Lab(page).enter(server.url, EARLY)
    if window == "projector":
        page.keyboard.press("Shift+P")
    label = page.locator(".decision-label")
    expect(label).to_have_text("S2 refuses to vote for S3 S3's last term 1 < S2's 2")
    expect_frames(page, "S2 3 3", "S3 4 4")
    expect(page.locator("#notes")).to_contain_text("S3's last term 1 is less than S2's 2.")
    assert violations(page) == []
    page.get_by_role("button", name="Why?", exact=True).click()
    expect(page.get_by_role("heading", name="Why didn't S2 vote for S3?")).to_be_visible()
    expect(label).to_be_visible()
    expect_frames(page, "S2 3 3", "S3 4 4")


def test_the_marks_follow_the_playhead_here_and_on_the_offline_page(page, server, tmp_path):
    lab = Lab(page).enter(server.url, CASES["deletes"])
    for shown in (lambda: lab, lambda: lab.open_offline_page(tmp_path)):
        page = shown().page
        page.keyboard.press("End")
        labels = page.locator(".decision-label b")
        expect(labels).to_have_text(["S7 accepts S1's entries", "S7 deletes entries 4 to 11"])
        expect_frames(page, "S1 3 3", "S1 4 4", "S7 3 3")
        expect(page.locator(".mx-removed > [data-compared] b")).to_have_text("2")
        page.keyboard.press("ArrowLeft")
        expect(labels).to_have_text(["S1's nextIndex for S7: 7 → 4"])
        page.keyboard.press("Home")
        expect(page.locator(".decision-label, .pointed, .sent, [data-faded], [data-compared]")).to_have_count(0)
