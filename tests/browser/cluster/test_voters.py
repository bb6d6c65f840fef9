"""The table of logs shows who votes and who has been counted, and keeps every row in view."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.lab import Lab

RUNS = Path(__file__).with_name("membership")
COLUMNS = {
    "joint-waits": [
        ("Old voters", "S1 S2 S3 S4 S5", "S1 S2 S4 S5", "4 of 5, enough"),
        ("New voters", "S1 S2 S3 S6 S7", "S1 S2", "2 of 5, 1 short"),
    ],
    "election-in-joint": [
        ("Old voters", "S1 S2 S3", "S2 S3", "2 of 3, enough"),
        ("New voters", "S3 S4 S5", "S3", "1 of 3, 1 short"),
    ],
    "two-majorities": [
        ("S3\u2019s voters", "S1 S2 S3", "S2 S3", "2 of 3, enough"),
        ("S1\u2019s voters", "S1 S2 S3 S4 S5", "S1 S4 S5", "3 of 5, enough"),
    ],
}
READ_COLUMNS = """grid => [...grid.querySelectorAll(".voter-title")].map((title, at) => {
  const cells = [...grid.querySelectorAll(`.voter-cell:nth-of-type(${at + 1})`)];
  const marked = (mark) =>
    cells.filter((cell) => cell.querySelector(mark)).map((cell) => cell.closest(".mx-row").dataset.server).join(" ");
  const foot = grid.querySelectorAll(".voter-count")[at].textContent;
  return [title.textContent, marked("[data-mark]:not([data-mark=learner])"), marked("[data-mark=counted]"), foot];
})"""


def expect_all_in_view(parts):
    for part in parts.all():
        # Positions are fractions of a pixel.
        expect(part).to_be_in_viewport(ratio=0.97)


@pytest.mark.parametrize("run", COLUMNS)
def test_the_voters_and_the_commit_indices_are_in_view_at_every_size(page, server, windows, run):
    lab = Lab(page).enter(server.url, (RUNS / f"{run}.raft").read_text(encoding="utf-8"))
    for window in windows.draw_three():
        window.apply(page)
        expect(lab.logs.locator(".voter-count")).to_have_count(2)
        assert [tuple(column) for column in lab.logs.evaluate(READ_COLUMNS)] == COLUMNS[run]
        expect_all_in_view(lab.logs.locator(".voter-title, .voter-count, .commit-index, .mx-g > .term"))


def test_ten_entries_fit_on_a_laptop_with_their_full_spelling(new_context, server):
    script = "cluster S1 S2 S3 S4 S5 timers=manual\ntimeout S1; settle\n" + "client c1 put x 2; settle\n" * 9
    lab = Lab(new_context(1440, 900).new_page()).enter(server.url, script)
    cells = lab.logs.locator('.mx-row[data-server="S1"] > .cell:not(.clipped) > i')
    expect(cells).to_have_text(["no-op"] + ["x = 2"] * 9)
    expect(lab.logs.locator(".cut-off")).to_have_count(0)
    lab.page.set_viewport_size({"width": 1280, "height": 720})
    expect(lab.logs.locator(".cut-off")).to_have_count(5)
    assert lab.stage.bounding_box()["width"] >= 780
