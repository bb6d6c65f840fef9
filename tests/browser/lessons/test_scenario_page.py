"""A scenario's page, with its pictures."""

import pytest
from PIL import Image
from playwright.sync_api import expect


@pytest.mark.slow
def test_a_step_shows_its_figure_with_its_answer_and_saves_it_in_light_colours(new_context, server):
    page = new_context(color_scheme="dark").new_page()
    page.goto(f"{server.url}/scenario/the-raft-algorithm/faster-log-repair")
    step = page.locator(".chapter-step", has=page.locator("details")).first
    expect(step.locator("[data-moment=asked] img")).to_be_visible()
    expect(step.locator(".step-right")).to_be_hidden()

    page.get_by_label("Show answers").check()
    expect(step.locator(".step-right")).to_be_visible()
    with page.expect_download() as download:
        step.get_by_role("button", name="Save picture").click()
    expect(step.locator("[data-moment=figure] img")).to_be_visible()
    expect(step.locator("[data-moment=asked]")).to_be_hidden()

    picture = Image.open(download.value.path()).convert("L")
    assert picture.width == 1760
    light, dark = sum(picture.histogram()[200:]), sum(picture.histogram()[:50])
    # The notes are dark boxes.
    assert light > 5 * dark > light / 20
