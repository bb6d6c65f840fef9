"""Hints, worked examples, the core set and the self-test in a browser."""

import re
from urllib.parse import parse_qs, urlsplit

from playwright.sync_api import expect

from raft_core.practice import ProblemKey, pose
from tests.browser.axe import violations
from tests.browser.practice import ProblemPage

SAVED = "JSON.parse(localStorage.getItem('orbital-raft.practice'))"


def test_a_problem_that_is_solved_with_hints_does_not_count(page, server):
    page.goto(f"{server.url}/practice")
    page.locator("main a").first.click()
    expect(page.locator(".problem")).to_have_attribute("data-state", "open")
    part = pose(ProblemKey("who-votes", 1, int(parse_qs(urlsplit(page.url).query)["seed"][0])))
    for name in part.solution["answer"]:
        page.locator(f'.problem input[value="{name}"]').check()
    for count in (1, 2, 3):
        page.locator("[data-does=hint]").click()
        expect(page.locator(".problem-hints p")).to_have_count(count)
    expect(page.locator(".problem-hints")).to_contain_text(part.hints().first_step)
    expect(page.locator("#note")).to_contain_text("You've seen a hint, so this problem doesn't count")
    page.keyboard.press("Enter")
    expect(page.locator(".problem-verdict")).to_have_attribute("data-verdict", "correct")
    assert page.evaluate(SAVED)["attempts"] == []


def test_the_worked_example_is_solved_in_its_picture(page, server):
    ProblemPage(page, server.url, "who-can-win", level=2, seed=7)
    page.get_by_text("How to solve this").click()
    example = page.locator(".worked-example")
    expect(page.get_by_role("heading", name="Your problem")).to_be_visible()
    for marks in (0, 0, 1, 5):
        expect(example.locator("[data-does=next-step]")).to_be_visible()
        expect(example.locator(".logs-mark")).to_have_count(marks)
        if marks == 5:
            assert violations(page) == []
            expect(example.get_by_role("link")).to_have_attribute("href", re.compile("/handbook/election-restriction$"))
        example.locator("[data-does=next-step]").click()
    expect(example).to_be_hidden()


def test_the_self_test_survives_a_reload_and_ends_with_what_to_revise(page, server):
    page.add_init_script("Math.random = () => 0")
    page.goto(f"{server.url}/practice")
    page.get_by_role("link", name="Take the self-test").click()
    expect(page.locator(".test-title")).to_have_text("Problem 1: Who votes?")
    expect(page.locator("[data-does=hint]")).to_have_count(0)
    expect(page.locator("#skip")).to_be_visible()
    seed = page.evaluate("JSON.parse(sessionStorage.getItem('orbital-raft.self-test')).items[0].seed")
    for name in pose(ProblemKey("who-votes", 1, seed)).solution["answer"]:
        page.locator(f'.problem input[value="{name}"]').check()
    page.locator("[data-does=check]").click()
    expect(page.locator(".problem-verdict")).to_be_visible()
    page.reload()
    page.locator("[data-does=next]").click()
    for number in range(2, 13):
        expect(page.locator(".test-title")).to_contain_text(f"Problem {number}:")
        page.locator("#skip").click()
    expect(page.locator(".test-title")).to_have_text("You solved 1 of 12 problems. Review these:")
    expect(page.locator(".test-summary li")).to_have_count(11)
    assert violations(page) == []
