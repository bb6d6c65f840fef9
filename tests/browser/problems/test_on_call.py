"""The problem type `on-call` in a browser."""

import json

from playwright.sync_api import expect

from app.learning.practice.documents import part_document
from raft_core.practice import ProblemKey, pose
from tests.browser.legibility import illegible
from tests.browser.practice import ProblemPage

SHOW = """async (part) => {
  const { mountProblem } = await import("/static/js/practice/problem.js");
  mountProblem(document.getElementById("problem"), JSON.parse(part));
}"""


def test_the_charts_respond_to_the_action_and_notes_mark_the_evidence(page, server):
    page.emulate_media(reduced_motion="reduce")
    problem = ProblemPage(page, server.url, "on-call", level=3, seed=7)
    [faulty] = problem.part.solution["servers"]
    lag = problem.picture.locator('[data-chart="lag"]')
    expect(problem.picture.locator(".dash-chart")).to_have_count(11)
    expect(lag.locator(".dash-ends span").first).to_have_text(faulty)
    expect(problem.picture.locator(".dash-markers, .dash-ring, .figure-note, .dash-settings")).to_have_count(0)
    window = page.viewport_size
    page.set_viewport_size({"width": 390, "height": 844})
    check = problem.root.locator("[data-does=check]").bounding_box()
    assert check["y"] + check["height"] + page.evaluate("scrollY") <= 2 * 844
    assert not illegible(page)
    page.set_viewport_size(window)
    problem.picture.get_by_role("button", name="Settings").click()
    expect(problem.picture).to_contain_text("Election timeout: 1s to 2s")

    problem.fill(problem.part.solution)
    assert problem.check() == "correct"
    expect(lag.locator(".dash-ends")).to_have_text("all")
    expect(lag.locator(".dash-ring[data-noted]")).to_be_visible()
    expect(
        problem.picture.locator(".figure-note", has_text=f"{faulty} falls further and further behind.")
    ).to_be_visible()
    expect(problem.picture.locator(".dash-markers li")).to_contain_text(["The fault begins", f"links of {faulty}"])
    page.set_viewport_size({"width": 390, "height": 844})
    assert not illegible(page)

    page.set_viewport_size({"width": 1280, "height": 720})
    problem.show_me()
    expect(page.locator(".stage")).to_be_in_viewport()


def test_a_stored_problem_of_an_earlier_version_shows_its_own_metrics(page, server):
    problem, stored = ProblemPage(page, server.url, "who-can-win"), pose(ProblemKey("on-call", 3, 7, 4))
    page.evaluate(SHOW, json.dumps(part_document(stored)))
    lost = problem.picture.locator('[data-chart="lost_in_percent"]')
    expect(lost.locator(".dash-ends span").first).to_have_text(stored.solution["servers"])
    expect(lost).to_contain_text("Healthy: 0%")
