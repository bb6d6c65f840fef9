"""The way from the home page through a chapter into the lab and back, and the controls of a chapter's figures."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.reader import open_step
from tests.lessons.samples import FIGURE, SWITCH, write_chapter

PICTURE = "::: figure\npicture: majorities\n\nPull the groups apart.\n:::\n"


@pytest.mark.slow
def test_a_figure_in_view_is_drawn_and_plays_and_try_it_opens_its_moment(new_context, server):
    page = new_context(390, 844).new_page()
    page.goto(server.url)
    expect(page.get_by_role("link", name="Read all steps")).to_have_count(0)
    chapters = page.get_by_role("link", name="Read the chapter")
    expect(chapters).to_have_count(3)
    chapters.nth(1).click()
    figure = page.locator("#figure-the-election-restriction-longest")
    figure.scroll_into_view_if_needed()
    expect(figure.locator("img")).to_be_visible()
    expect(page.locator(".clip").last.locator("img")).to_have_count(0)
    expect(page.locator(".clip iframe")).to_have_count(0)
    assert page.evaluate("document.documentElement.scrollWidth") == 390

    slider, live = figure.get_by_role("slider"), figure.locator("[data-live]")
    candidate = figure.frame_locator("iframe").locator('.node[data-server="S5"]')
    slider.press("Home")
    expect(live).to_be_visible()
    expect(candidate).to_contain_text("Follower")
    slider.press("End")
    expect(live).to_have_count(0)
    slider.press("ArrowLeft")
    expect(candidate).to_contain_text("Candidate")
    figure.get_by_role("button", name="Play").click()
    expect(live).to_have_count(0)
    expect(figure.get_by_role("button", name="Play")).to_be_focused()

    saved = page.evaluate("({...localStorage})")
    figure.get_by_role("link", name="Try it").click()
    lab = Lab(page)
    expect(lab.lesson).to_contain_text("S5 has the longest log")
    expect(page.locator("#notes")).to_contain_text("Term 2 is newer than 1.")
    lab.lesson.get_by_role("link", name="Back to the chapter").click()
    expect(figure).to_be_in_viewport()
    assert page.evaluate("({...localStorage})") == saved

    page.goto(f"{server.url}/lab?chapter=the-raft-algorithm&figure=figure-log-repair-both")
    lab.lesson.get_by_role("link", name="Open in the lesson").click()
    page.get_by_role("button", name="Skip anyway").click()
    expect(lab.lesson).to_contain_text("What's the first entry that S7 (f) will replace?")
    page.set_viewport_size({"width": 1280, "height": 720})
    expect(lab.lesson.get_by_role("group", name="Step 5 of 6")).to_be_visible()
    lab.lesson.get_by_role("link", name="Read all steps").click()
    expect(page.locator("#step-both h2")).to_be_in_viewport()


@pytest.fixture
def small_chapter(chromium, tmp_path):
    """Start a server whose only chapter has a figure with a switch and an adjustable picture. Return its address."""
    assert chromium.exists()
    write_chapter(tmp_path / "lessons", FIGURE, f"{SWITCH}\n{PICTURE}")
    server = Server(tmp_path, "--lessons-dir", tmp_path / "lessons", "--only-lessons-dir")
    yield f"{server.url}/chapter/small"
    server.stop()


@pytest.mark.slow
def test_a_switch_shows_one_side_with_at_most_one_live_frame_and_prints_both(small_chapter, page):
    size = page.viewport_size
    page.set_viewport_size({"width": 320, "height": 1})
    page.goto(small_chapter)
    # The browser's print menu waits for nothing, and the reader has not scrolled.
    printed = "dispatchEvent(new Event('beforeprint')), document.querySelectorAll('.majorities-server').length"
    assert page.evaluate(printed) == 5
    page.evaluate("sessionStorage.drawsAhead = true")
    page.reload()
    assert page.locator(".clip").first.bounding_box()["y"] > 201, "the figure must be far from the window"
    expect(page.locator(".clip img")).to_have_count(2)

    page.evaluate("sessionStorage.clear()")
    page.set_viewport_size(size)
    without, with_rule = page.locator(".clip").all()
    expect(with_rule).to_be_hidden()
    without.get_by_role("slider").press("ArrowLeft")
    expect(without.frame_locator("iframe").locator(".node", has_text="Leader")).to_have_count(2)
    page.get_by_role("button", name="With the rule").press("Enter")
    expect(with_rule.locator("img")).to_be_visible()
    expect(without).to_be_hidden()
    expect(page.locator(".clip iframe")).to_have_count(0)

    with_rule.get_by_role("link", name="Try it").click()
    page.get_by_role("link", name="Back to the chapter").click()
    expect(page.get_by_role("button", name="With the rule")).to_have_attribute("aria-pressed", "true")

    page.evaluate("() => { window.print = () => document.body.dataset.printed = ''; }")
    page.get_by_role("button", name="Print this page").click()
    page.locator("body[data-printed]").wait_for()
    page.emulate_media(media="print")
    expect(page.locator(".clip img:visible")).to_have_count(2)
    expect(without).to_contain_text("Two of four", use_inner_text=True)
    expect(page.locator(".clip-bar:visible")).to_have_count(0)
    expect(page.locator(".majorities-server")).to_have_count(5)


@pytest.mark.slow
def test_the_red_ring_marks_the_voters_that_why_blames_before_it_is_opened(page, server):
    address = f"{server.url}/lab?lesson=the-raft-algorithm&scenario=the-election-restriction"
    lab = Lab(page).open(address)
    lab.next_action.click()
    expect(lab.stage.locator('.node[data-server="S4"]')).to_contain_text("lacks")
    ringed = lab.stage.locator(".node.culprit")
    expect(ringed).to_have_count(3)
    assert [node.get_attribute("data-server") for node in ringed.all()] == ["S2", "S3", "S5"]
    expect(page.get_by_role("tabpanel", name="Why")).to_be_hidden()


@pytest.mark.slow
def test_fencing_is_drawn_in_time_in_place_of_the_ring(page, server):
    address = f"{server.url}/lab?lesson=why-consensus-is-hard&scenario=one-log-three-views"
    lab = open_step(Lab(page), address, "tokens", 3)
    expect(page.locator("[data-picture=fencing] .history-row", has_text="is paused")).to_be_visible()
    expect(lab.stage.locator(".node").first).to_be_hidden()
