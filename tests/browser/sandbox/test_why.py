"""Why leads back to what the learner did, and shows each moment as a figure."""

import re
from pathlib import Path

from playwright.sync_api import expect

from tests.browser.axe import violations
from tests.browser.lab import Lab
from tests.browser.legibility import illegible_at_rest

CASES = Path(__file__).parents[2] / "cases" / "why"


def ask_why(page, server, case):
    lab = Lab(page).enter(server.url, (CASES / case).read_text())
    page.get_by_role("button", name="Why?", exact=True).click()
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    return lab, why, why.get_by_role("list", name="What led here").locator("button[aria-pressed]")


def test_each_moment_of_an_answer_is_a_figure_and_the_learner_can_go_back(page, server):
    lab, why, moments = ask_why(page, server, "discarded.raft")
    expect(why.get_by_role("heading", level=2)).to_have_text("Why did S4 delete x = 2?")
    expect(moments).to_have_count(4)
    end = lab.event()
    for moment, note in zip(moments.all(), ("A partition", "Only S4 and S5", "was elected", "healed"), strict=True):
        moment.focus()
        page.keyboard.press("Enter")
        expect(moment).to_have_attribute("aria-pressed", "true")
        expect(page.locator(".figure-note")).to_contain_text(note)
        assert illegible_at_rest(page) == []
    expect(why.get_by_role("heading", level=2)).to_have_text("Why did S4 delete x = 2?")
    why.get_by_role("button", name="Back to where I was").click()
    lab.expect_event(end)
    expect(page.locator(".figure-note, [data-faded]")).to_have_count(0)
    why.get_by_text("The rules that decided").click()
    expect(why.locator(".rules").first).to_be_visible()
    assert violations(page) == []


def test_a_figure_ends_when_the_learner_does_something_else(page, server):
    lab, why, moments = ask_why(page, server, "leader-crash.raft")
    note = page.locator(".figure-note")
    for leave in (lambda: lab.live.click(), lambda: lab.inspect("State")):
        lab.inspect("Why")
        moments.first.click()
        expect(note).to_have_text("S1 crashed.")
        leave()
        expect(note).to_have_count(0)
    lab.live.click()
    lab.inspect("Why")
    moments.first.click()
    lab.logs.get_by_role("rowheader", name=re.compile("^S2, ")).click()
    expect(note).to_have_count(0)
    expect(why.get_by_role("heading", level=2)).to_contain_text("S2")


def test_what_if_repeats_the_run_without_the_action_and_compares_the_two(page, server):
    lab, why, _ = ask_why(page, server, "discarded.raft")
    why.get_by_role("button", name="What if I had not?").first.click()
    expect(lab.notices).to_contain_text("Without that action, this has not happened by")
    expect(lab.inspector.get_by_role("tabpanel", name="Compare").get_by_role("table")).to_be_visible()
    assert violations(page) == []
