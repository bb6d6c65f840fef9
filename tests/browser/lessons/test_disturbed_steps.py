"""A curious student changes what a lesson step assumes."""

import re

from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.reader import read_on


def test_a_stray_crash_blocks_the_answer_until_the_step_is_started_again(page, server):
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    lab.lesson.get_by_role("radio").first.check()
    lock = lab.lesson.get_by_role("button", name="Lock in answer")
    lab.server("S4").click()
    page.keyboard.press("c")
    expect(lab.lesson).to_contain_text("You also did “Crash S4”, so this run doesn't answer the question.")
    expect(lock).to_be_disabled()

    lab.lesson.get_by_role("button", name="Start this step again").click()
    expect(lab.server("S4")).not_to_have_accessible_name(re.compile(", down, "))
    expect(lab.lesson.get_by_text("You also did")).to_be_hidden()
    expect(lock).to_be_enabled()


def test_a_restart_undoes_what_was_done_in_an_earlier_step(page, server):
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=an-election")
    read_on(lab, steps=1)
    lab.server("S5").click()
    page.keyboard.press("c")
    lab.lesson.get_by_role("button", name="Next").click()
    expect(lab.lesson).to_contain_text("You also did “Crash S5”")
    lab.lesson.get_by_role("button", name="Start this step again").click()
    expect(lab.server("S5")).not_to_have_accessible_name(re.compile(", down, "))
    read_on(lab, steps=1)
