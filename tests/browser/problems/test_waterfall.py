"""The order of a write's steps in practice, and its waterfall there and in a lesson."""

from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.practice import ProblemPage
from tests.browser.reader import read_on


def test_steps_are_ordered_by_dragging_buttons_and_keys(page, server):
    problem = ProblemPage(page, server.url, "trace-a-write", level=1, seed=1)
    expect(problem.picture.locator(".fall")).to_have_count(0)
    problem.fill(problem.part.solution)
    last = problem.root.locator(f'[data-item="{problem.part.solution["answer"][-1]}"]')
    last.locator(".up").click()
    page.keyboard.press("Enter")
    page.keyboard.press("Alt+ArrowUp")
    expect(problem.field().get_by_role("status")).to_contain_text("place 4")
    assert problem.check() == "wrong"
    expect(problem.field().locator("li").nth(3)).to_have_attribute("data-outcome", "wrong")
    expect(problem.picture.locator('.fall-bar[data-kind="disk"]')).to_have_count(3)


def test_the_figure_of_a_lesson_follows_the_playhead(new_context, server):
    page = new_context(1280, 720).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=the-path-of-one-write")
    figure, card = page.locator(".fall-figure"), page.locator("#client .outcomes li")
    # Until the first write, the cluster has the figure's place.
    expect(page.locator("body")).to_have_attribute("data-main", "stage")
    expect(figure).to_have_count(0)
    expect(card).to_have_count(0)
    read_on(lab, steps=1)
    expect(figure.locator('.fall-line[data-kind="commit"]')).to_be_visible()
    expect(figure.locator('[data-owner="S1"] [data-kind="apply"]')).to_be_visible()
    expect(figure.locator(".fall-key")).to_be_in_viewport(ratio=1)
    expect(card).to_contain_text("OK")
    while "OK" in card.text_content():
        position = lab.event()
        page.keyboard.press("ArrowLeft")
        lab.expect_event(position - 1)
    expect(card).to_contain_text("waiting for S1")
    expect(figure.locator(".fall-line")).to_have_count(0)
    expect(figure.locator('[data-owner="c1"] [data-open]')).to_be_visible()
    page.set_viewport_size({"width": 390, "height": 844})
    expect(figure.locator(".fall-key")).to_be_in_viewport(ratio=1)
