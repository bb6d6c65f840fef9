"""One thing at a time: folded views, collapsed parts of a step, and the sandbox's bar of actions."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.classes import open_class, present, student
from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab
from tests.browser.reader import read_on

LED = "cluster S1 S2 S3 seed=7 timing=classroom\ntimeout S2\nrun 9s\n"


def test_a_folded_view_opens_with_one_click_or_when_it_is_needed(page: Page, kinds: Server) -> None:
    lab = Lab(page).open(f"{kinds.url}/lab?lesson=every-kind&scenario=pick-a-server")
    lanes = lab.time.get_by_text("Faults", exact=True)
    panel = lab.inspector.get_by_role("tabpanel")
    expect(lab.play.or_(lab.time.get_by_role("button", name="Answer the question before you play"))).to_be_visible()
    expect(lanes).to_be_hidden()
    expect(panel).to_be_hidden()
    lab.unfold("Timeline")
    expect(lanes).to_be_visible()
    expect(lab.inspect("Safety")).to_be_visible()
    lab.inspector.get_by_role("tab", name="Safety").click()
    expect(panel).to_be_hidden()
    page.keyboard.press("y")
    expect(lab.inspector.get_by_role("tabpanel", name="Why")).to_be_visible()
    page.keyboard.press("]")
    expect(panel).to_be_hidden()


def test_followers_see_the_views_that_the_presenter_opens(new_context: NewContext, server: Server) -> None:
    page = new_context().new_page()
    dashboard = open_class(page, server, lesson="Log repair: the AppendEntries consistency check")
    presenter, follower = present(page), student(new_context, server, dashboard.code, "Amara")
    presenter.lab.inspect("Safety")
    expect(follower.lab.inspector.get_by_role("tabpanel", name="Safety")).to_be_visible()
    follower.page.reload()
    expect(follower.lab.inspector.get_by_role("tabpanel", name="Safety")).to_be_visible()
    presenter.lab.inspector.get_by_role("tab", name="Safety").click()
    expect(follower.lab.inspector.get_by_role("tabpanel")).to_be_hidden()


@pytest.mark.parametrize(("lessons", "line"), [("server", "Show the whole step"), ("without_figures", "Done so far: ")])
def test_finished_actions_collapse_to_a_line_that_opens_again(new_context, request, lessons, line):
    page = new_context(1280, 520).new_page()
    lab = Lab(page).open(f"{request.getfixturevalue(lessons).url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    read_on(lab, steps=1)
    done = lab.lesson.get_by_role("button", name=re.compile("^Done: "))
    expect(done).to_be_hidden()
    lab.lesson.get_by_role("button", name=line).click()
    expect(done).to_be_visible()
    lab.lesson.get_by_role("button", name="Hide what is finished").click()
    expect(done).to_be_hidden()


def test_on_a_phone_a_question_about_logs_shows_the_logs_and_points_at_its_entry(
    new_context: NewContext, server: Server
) -> None:
    page = new_context(390, 844, has_touch=True).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=log-repair")
    expect(lab.lesson.locator("#question")).to_be_in_viewport()
    expect(lab.logs.get_by_role("row").last).to_be_in_viewport(ratio=0.9)
    row = lab.logs.locator('.mx-row[data-server="S1"]')
    expect(row.locator(".pointed")).to_be_in_viewport(ratio=1)
    frame, cell = (row.locator(part).bounding_box() for part in (".pointed", '.cell[data-index="10"]'))
    assert frame["x"] < cell["x"] < cell["x"] + cell["width"] < frame["x"] + frame["width"]
