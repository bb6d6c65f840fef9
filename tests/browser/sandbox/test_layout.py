"""Layout of the lab: elements are not clipped, covered or displaced."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import FloatRect, Locator, Page, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.states import TROUBLE, Visitor

CHANGED = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom variant=operator_failover\n"


def box_of(place: Locator) -> FloatRect:
    box = place.bounding_box()
    assert box is not None
    return box


def overlap(one: FloatRect, other: FloatRect) -> bool:
    across = one["x"] < other["x"] + other["width"] and other["x"] < one["x"] + one["width"]
    return across and one["y"] < other["y"] + other["height"] and other["y"] < one["y"] + one["height"]


def trimmed(box: FloatRect, by: float) -> FloatRect:
    """Shrink a box to exclude the halo around text and lines."""
    return {"x": box["x"] + by, "y": box["y"] + by, "width": box["width"] - 2 * by, "height": box["height"] - 2 * by}


def is_whole(place: Locator) -> bool:
    """Return whether an element fits horizontally inside its parent."""
    return bool(
        place.evaluate(
            "node => { const a = node.getBoundingClientRect(), b = node.parentElement.getBoundingClientRect();"
            " return a.left >= b.left - 1 && a.right <= b.right + 1; }"
        )
    )


@pytest.mark.parametrize("width", [1440, 1280])
@pytest.mark.ci_sample("1280")
def test_the_cluster_size_is_readable_beside_a_changed_rule(
    new_context: NewContext, server: Server, width: int
) -> None:
    page = new_context(width, 800).new_page()
    lab = Visitor(page, server)
    lab.enter(CHANGED)
    expect(lab.lab.stage.locator(".rulechips .chip")).to_be_visible()
    assert is_whole(lab.lab.situation)


@pytest.mark.parametrize("count", [5, 7, 9])
@pytest.mark.parametrize("height", [900, 720])
@pytest.mark.ci_sample("720-5", "720-9")
def test_badges_do_not_cover_server_names(new_context: NewContext, server: Server, count: int, height: int) -> None:
    names = " ".join(f"S{i}" for i in range(1, count + 1))
    page = new_context(1440, height).new_page()
    visitor = Visitor(page, server)
    visitor.enter(f"cluster {names} seed=7 timing=classroom\ncrash S1\npause S2\ncrash S3\nwipe S3\n")
    for name in ("S1", "S2", "S3"):
        node = page.locator(f'.node[data-server="{name}"]')
        badge, word = box_of(node.locator(".badge")), box_of(node.locator(".sid"))
        # Trim the boxes, because badges are round and glyphs are shorter than their line.
        assert not overlap(trimmed(badge, 3), trimmed(word, 4)), name


def test_the_compare_button_toggles_the_comparison(page: Page, server: Server) -> None:
    visitor = Visitor(page, server)
    lab = visitor.lab
    visitor.enter(TROUBLE)
    compare = lab.time.get_by_role("button", name="Compare")
    expect(compare).to_be_hidden()
    page.keyboard.press("Shift+ArrowLeft")
    lab.expect_past()
    page.keyboard.press("3")
    page.keyboard.press("c")
    compare.click()
    expect(lab.inspector.get_by_role("tabpanel", name="Compare").get_by_role("table")).to_be_visible()
    expect(compare).to_have_attribute("aria-pressed", "true")
    compare.click()
    expect(compare).to_have_attribute("aria-pressed", "false")


def test_only_the_latest_fork_has_a_notice(page: Page, server: Server) -> None:
    visitor = Visitor(page, server)
    visitor.enter(TROUBLE)
    for branch, name in (("A", "3"), ("B", "1")):
        page.keyboard.press("Shift+ArrowLeft")
        visitor.lab.expect_past()
        page.keyboard.press(name)
        page.keyboard.press("c")
        expect(visitor.lab.picker).to_have_text(branch)
    expect(visitor.lab.notices.get_by_text(re.compile("This new run is branch"))).to_have_count(1)
    expect(visitor.lab.notices.get_by_text(re.compile("This new run is branch B"))).to_be_visible()


def test_the_names_of_compared_branches_are_not_covered(page: Page, server: Server) -> None:
    visitor = Visitor(page, server)
    visitor.enter(TROUBLE)
    page.keyboard.press("Shift+ArrowLeft")
    visitor.lab.expect_past()
    page.keyboard.press("3")
    page.keyboard.press("c")
    expect(visitor.lab.picker).to_have_text("A")
    visitor.lab.run_for(1.5)
    visitor.lab.time.get_by_role("button", name="Compare").click()
    stage = visitor.lab.stage
    difference = stage.locator(".firstdiff rect")
    expect(difference).to_be_visible()
    for title in stage.locator(".ghead").all():
        assert not overlap(box_of(difference), box_of(title))
    ground, fork = box_of(stage.locator(".ground").first), box_of(stage.locator(".forkmark text"))
    assert fork["x"] >= ground["x"] - 1 or fork["x"] >= box_of(stage)["x"] + 30
    tab = visitor.lab.inspector.get_by_role("tabpanel", name="Compare")
    foot, whole = box_of(tab.get_by_role("button", name="Close compare")), box_of(visitor.lab.inspector)
    assert whole["y"] + whole["height"] - foot["y"] - foot["height"] < 20


def test_five_log_rows_fit_on_a_short_screen_with_three_faults(new_context: NewContext, server: Server) -> None:
    visitor = Visitor(new_context(1280, 720).new_page(), server)
    visitor.enter(TROUBLE)
    expect(visitor.lab.time.locator(".fbar")).not_to_have_count(0)
    last = visitor.lab.logs.get_by_role("row", name=re.compile("^S5, "))
    assert box_of(last)["y"] + box_of(last)["height"] <= box_of(visitor.lab.time)["y"] + 1


def test_a_short_snapshot_label_is_not_clipped(page: Page, server: Server) -> None:
    visitor = Visitor(page, server)
    visitor.enter(TROUBLE)
    for piece in page.locator(".snap:visible > :visible").all():
        assert is_whole(piece)


@pytest.mark.parametrize(("width", "height", "address"), [(390, 844, "/lab"), (1280, 720, "/lab")])
def test_the_empty_stage_message_covers_no_server(
    new_context: NewContext, server: Server, width: int, height: int, address: str
) -> None:
    # Only the sandbox shows this message.
    visitor = Visitor(new_context(width, height).new_page(), server)
    visitor.lab.open(visitor.server.url + address)
    said = [box_of(each) for each in visitor.lab.stage.locator(".empty:visible > :visible").all()]
    assert said
    for body in visitor.lab.stage.locator(".node .body").all():
        assert not any(overlap(each, box_of(body)) for each in said)


CALM = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom\ntimeout S2\nrun 9s\n"
EDGES = """() => {
  const left = (selector) => document.querySelector(selector).getBoundingClientRect().left;
  const right = (selector) => document.querySelector(selector).getBoundingClientRect().right;
  return { edge: left('.run .future'), branches: left('.lb .future'), playhead: left('.playhead'),
    band: right('.band'), line: right('.bline') };
}"""


def test_the_lanes_end_at_the_playhead_when_playing_and_paused(page: Page, server: Server) -> None:
    visitor = Visitor(page, server)
    visitor.enter(CALM)
    visitor.lab.unfold("Timeline")
    visitor.lab.play.click()
    for _ in range(12):
        visitor.lab.expect_time_to_pass(0.1)
        now = page.evaluate(EDGES)
        # While the axis expands, half a mark extends beyond the edge.
        assert now["playhead"] - 2 <= min(now["edge"], now["branches"])
        assert max(now["edge"], now["branches"]) <= now["playhead"] + 9
        assert min(now["band"], now["line"]) >= now["playhead"] - 2, "what the cover uncovers is there already"
    visitor.lab.pause.click()
    visitor.lab.expect_paused()
    now = page.evaluate(EDGES)
    assert now["band"] == pytest.approx(now["playhead"], abs=2)
    assert now["line"] == pytest.approx(now["playhead"], abs=2)
    assert now["edge"] > now["playhead"], "marks at the edge are whole"
    visitor.press("Home")
    visitor.lab.expect_event(0)
    visitor.lab.settle(visitor.lab.time)
    there = page.evaluate(EDGES)
    assert there["edge"] == pytest.approx(now["edge"], abs=2), "what has happened stays in view from the past"


def test_clicking_beyond_the_live_edge_goes_to_the_edge(page: Page, server: Server) -> None:
    visitor = Visitor(page, server)
    visitor.enter(CALM)
    visitor.press("Home")
    visitor.lab.expect_event(0)
    band, lanes = box_of(page.locator(".band").last), box_of(page.locator(".run"))
    page.mouse.click(lanes["x"] + lanes["width"] - 4, band["y"] + band["height"] / 2)
    expect(visitor.lab.live).to_have_attribute("aria-pressed", "true")
