"""The scenario "Leader election", with one right and one wrong answer."""

from __future__ import annotations

import re

from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab


def test_predictions_are_locked_and_then_judged(page: Page, server: Server) -> None:
    page.goto(server.url)
    page.get_by_role("link", name=re.compile("^Leader election")).click()
    lab = Lab(page)
    lab.ready()
    expect(lab.lesson.get_by_role("heading", name="Leader election")).to_be_visible()
    assert "#room=" in page.url

    expect(lab.lesson.get_by_text("Predict before you see it")).to_be_visible()
    lab.lesson.get_by_role("radio", name=re.compile("^Start an election")).check()
    lab.lesson.get_by_role("button", name="Lock in answer").press("Enter")
    expect(lab.lesson.get_by_text("Your answer is locked")).to_be_visible()
    expect(lab.next_action).to_be_focused()
    following = lab.lesson.get_by_role("button", name="Next")
    expect(following).to_have_attribute("aria-disabled", "true")
    page.keyboard.press("4")
    page.keyboard.press("e")
    expect(lab.lesson.get_by_text("You were right")).to_be_visible()
    expect(following).not_to_have_attribute("aria-disabled", "true")
    following.click()
    expect(lab.lesson.get_by_text("S4 has only its own vote so far")).to_be_visible()

    for number in "123":
        expect(lab.lesson.get_by_text(f"Click S{number}, then Crash.")).to_be_visible()
        page.keyboard.press(number)
        page.keyboard.press("c")
    expect(lab.server("S3")).to_have_accessible_name(re.compile(", down, "))
    lab.faster()
    expect(lab.lesson.get_by_text("Predict before you see it")).to_be_visible()
    lab.lesson.get_by_role("radio", name=re.compile("^It wins, once")).check()
    lab.lesson.get_by_role("button", name="Lock in answer").click()
    # The question interrupted the step's action, which now continues by itself.
    expect(lab.lesson.get_by_text("It went differently")).to_be_visible()
