"""Dragging servers into partitions, merging and healing them, and zooming the stage."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.stage import Stage, centre

FIVE = "cluster S1 S2 S3 S4 S5 timing=classroom\n"


@pytest.fixture
def stage(page: Page, server: Server) -> Stage:
    return Stage(Lab(page).enter(server.url, FIVE))


def test_a_drag_shows_its_effect_first_and_escape_cancels_it(stage: Stage) -> None:
    home = centre(stage.lab.server("S2"))
    stage.hold("S2", (home[0] - 40, home[1]))
    expect(stage.hint).to_have_text("Drag it farther away to cut it off")
    stage.page.mouse.move(home[0] + 150, home[1])
    expect(stage.hint).to_have_text("Release to cut S2 off")
    expect(stage.side("S2")).to_have_text("No majority1 of 5 voters")
    expect(stage.side("S1", "S3", "S4", "S5")).to_have_text("Majority side4 of 5 voters")
    stage.page.keyboard.press("Escape")
    stage.lift()
    expect(stage.side("S2")).to_have_count(0)
    expect(stage.card).to_be_hidden()
    assert centre(stage.lab.server("S2")) == home
    assert stage.lab.event() == 0


def test_a_side_is_a_majority_only_if_one_of_its_servers_reaches_enough_voters(page: Page, server: Server) -> None:
    pairs = ("S1-S3", "S1-S4", "S2-S4", "S1-S5", "S2-S5", "S3-S5")
    chain = "cluster S1 S2 S3 S4 S5 S6 S7\npartition S1 S2 S3 S4 S5 | S6 S7\n" + "".join(
        f"cut {each}\n" for each in pairs
    )
    stage = Stage(Lab(page).enter(server.url, chain))
    expect(stage.side("S6", "S7")).to_have_text("No majority2 of 7 voters")
    expect(stage.root.locator(".region.majority")).to_have_count(0)
    stage.lab.enter(server.url, chain + "heal S1-S3\n")
    expect(stage.side("S1", "S2", "S3", "S4", "S5")).to_have_text("Majority side5 of 7 voters")


def test_a_scripted_partition_moves_the_servers_and_its_sides_can_be_merged(page: Page, server: Server) -> None:
    stage = Stage(Lab(page).enter(server.url, FIVE + "partition S1 | S3 S4 | S2 S5\n"))
    outline = stage.root.locator('[data-region="S3,S4"] .region-edge').bounding_box()
    for name in ("S1", "S2", "S3", "S4", "S5"):
        x, y = centre(stage.lab.server(name))
        is_inside = 0 < x - outline["x"] < outline["width"] and 0 < y - outline["y"] < outline["height"]
        assert is_inside == (name in ("S3", "S4"))
    stage.press(stage.side("S1"))
    stage.choose("Merge with S2, S5")
    expect(stage.side("S1", "S2", "S5")).to_contain_text("3 of 5")
    stage.press(stage.side("S3", "S4"))
    stage.choose("Heal")
    expect(stage.root.locator(".region")).to_have_count(0)


def test_the_key_b_offers_ways_to_split_the_network(stage: Stage) -> None:
    stage.page.keyboard.press("b")
    stage.choose("S1 S2 | S3 S4 S5")
    expect(stage.side("S1", "S2")).to_be_visible()


def test_one_undo_takes_back_a_drag_of_several_lines(page: Page, server: Server) -> None:
    stage = Stage(Lab(page).enter(server.url, FIVE + "cut S3-S4\nisolate S1\n"))
    stage.drag("S1", "S3")
    stage.lab.expect_event(6)
    expect(stage.root.locator(".link.cut")).to_have_count(1)
    stage.undo.click()
    stage.lab.expect_event(2)
    expect(stage.link("S1-S2")).to_have_accessible_name(re.compile("cut both ways"))


def test_the_stage_can_be_zoomed_and_reset(stage: Stage) -> None:
    lab = stage.lab
    before = lab.server("S2").bounding_box()
    lab.server("S2").hover()
    lab.page.keyboard.down("Control")
    lab.page.mouse.wheel(0, -300)
    lab.page.keyboard.up("Control")
    whole = lab.stage.get_by_role("button", name="Whole cluster")
    expect(whole).to_be_visible()
    near = lab.server("S2").bounding_box()
    assert near["width"] > 1.5 * before["width"]

    x, y = centre(lab.server("S2"))
    stage.hold("S2", (x + 60, y - 40))
    assert centre(lab.server("S2")) == pytest.approx((x + 60, y - 40), abs=1)
    lab.page.keyboard.press("Escape")
    stage.lift()
    whole.click()
    expect(whole).to_be_hidden()
    lab.settle(lab.stage)
    assert lab.server("S2").bounding_box() == before


def test_panning_ends_when_the_mouse_is_released_outside_the_stage(stage: Stage) -> None:
    mouse, drawing = stage.lab.page.mouse, stage.root.locator("svg:has([data-server])")
    whole = drawing.get_attribute("viewBox")
    box = drawing.bounding_box()
    x, y = box["x"] + 30, box["y"] + box["height"] / 2
    mouse.move(x, y)
    stage.lab.page.keyboard.down("Control")
    mouse.wheel(0, -300)
    stage.lab.page.keyboard.up("Control")
    expect(drawing).not_to_have_attribute("viewBox", whole)
    zoomed = drawing.get_attribute("viewBox")

    mouse.down()
    mouse.move(x, box["y"] + box["height"] + 40, steps=5)
    mouse.up()
    panned = drawing.get_attribute("viewBox")
    assert panned != zoomed
    mouse.move(x + 40, y, steps=5)
    assert drawing.get_attribute("viewBox") == panned
