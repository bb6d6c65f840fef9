"""The order of a write's steps in practice, and its waterfall there and in a lesson."""

from playwright.sync_api import expect

from tests.browser.practice import ProblemPage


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
