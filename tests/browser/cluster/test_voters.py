"""The table of logs shows who votes and who has been counted, and keeps every row in view."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.browser.cluster.disagreements import draw_disagreement, list_users
from tests.browser.lab import Lab

RUNS = Path(__file__).with_name("membership")
COLUMNS = {
    "joint-waits": [
        ("joint old", "S1 S2 S3 S4 S5", "S1 S2 S4 S5", "4 of 5, enough"),
        ("joint new", "S1 S2 S3 S6 S7", "S1 S2", "2 of 5, 1 short"),
    ],
    "election-in-joint": [
        ("joint old", "S1 S2 S3", "S2 S3", "2 of 3, enough"),
        ("joint new", "S3 S4 S5", "S3", "1 of 3, 1 short"),
    ],
    "two-majorities": [
        ("+S5", "S1 S2 S3", "S2 S3", "2 of 3, enough"),
        ("C-new", "S1 S2 S3 S4 S5", "S1 S4 S5", "3 of 5, enough"),
    ],
}
READ_COLUMNS = """grid => [...grid.querySelectorAll(".voter-count")].map((foot, at) => {
  const rows = [...grid.querySelectorAll(".mx-row[data-server]")];
  const cells = rows.map((row) => row.querySelectorAll(".voter-cell")[at]);
  const marked = (mark) =>
    cells.filter((cell) => cell.querySelector(mark)).map((cell) => cell.closest(".mx-row").dataset.server).join(" ");
  const [title] = cells[0].ariaLabel.split(":");
  return [title, marked("[data-mark]:not([data-mark=learner])"), marked("[data-mark=counted]"), foot.textContent];
})"""
LIST_CLIPPED = """parts => parts.filter((part) => {
  const [text, box] = [document.createRange(), part.closest(".voter-column").getBoundingClientRect()];
  text.selectNodeContents(part);
  const { left, right, top, bottom } = text.getBoundingClientRect();
  return Math.max(box.left - left, right - box.right, box.top - top, bottom - box.bottom) > 2;
}).map((part) => part.textContent)"""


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


@pytest.mark.parametrize("seed", range(1, 4))
@pytest.mark.ci_sample("1")
def test_a_phone_and_a_projector_show_three_configurations_among_eight_servers(new_context, server, seed):
    script = draw_disagreement(seed, servers=8, configurations=3)
    page = new_context(390, 844).new_page()
    lab, users = Lab(page).enter(server.url, script), page.locator(".voters-users b")
    expect(users).to_have_count(3)
    lab.settle(lab.logs)
    assert sorted(users.all_text_contents()) == sorted(map(" ".join, list_users(script).values()))
    expect(lab.logs.locator("[data-used]")).to_have_count(8)
    texts = page.locator(".voter-column :is(b, small, .voter-group, .voter-mark)")
    assert texts.evaluate_all(LIST_CLIPPED) == []
    expect_all_in_view(page.locator(".voter-title, .voter-count, .voters-users"))
    assert lab.logs.locator(".mx-h:not(.clipped)").count() >= 2
    page.set_viewport_size({"width": 1280, "height": 720})
    lab.view("Projector mode")
    expect(page.locator("html")).to_have_attribute("data-mode", "projector")
    lab.settle(lab.logs)
    assert texts.evaluate_all(LIST_CLIPPED) == []


def test_ten_entries_fit_on_a_laptop_with_their_full_spelling(new_context, server):
    script = "cluster S1 S2 S3 S4 S5 timers=manual\ntimeout S1; settle\n" + "client c1 put x 2; settle\n" * 9
    lab = Lab(new_context(1440, 900).new_page()).enter(server.url, script)
    cells = lab.logs.locator('.mx-row[data-server="S1"] > .cell:not(.clipped) > i')
    expect(cells).to_have_text(["no-op"] + ["x = 2"] * 9)
    expect(lab.logs.locator(".cut-off")).to_have_count(0)
    lab.page.set_viewport_size({"width": 1280, "height": 720})
    expect(lab.logs.locator(".cut-off")).to_have_count(5)
    assert lab.stage.bounding_box()["width"] >= 780
