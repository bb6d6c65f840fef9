"""A step's figure in the lab and in the recap, and the marks that explain themselves."""

import pytest
from playwright.sync_api import expect

from app.cli.sheets.pictures import QuickReader
from tests.browser.lab import Lab

ELECTION = "lab?lesson=the-raft-algorithm&scenario=the-election-restriction"
JUST_COMMITTED = """cluster S1 S2 S3 seed=7 timing=classroom
timeout S1
run until S1.commit = 1
"""


@pytest.fixture
def page(new_context):
    return new_context(width=1280, height=720, reduced_motion="reduce").new_page()


@pytest.mark.slow
def test_a_figure_leaves_with_its_moment_and_comes_back(page, server):
    lab, reader = Lab(page).open(f"{server.url}/{ELECTION}"), QuickReader(page)
    while (wanted := reader.next_input()) != "next":
        reader.press(wanted)
    notes = page.locator(".figure-note")
    expect(notes).to_have_count(2)
    # A faded server can still take the focus, and is then opaque.
    faded = lab.stage.locator(".node[data-faded]").first
    faded.get_by_role("button").first.focus()
    expect(faded).to_have_css("opacity", "1")

    lab.lesson.get_by_role("button", name="Watch it again").focus()
    page.keyboard.press("ArrowLeft")
    expect(notes).to_have_count(0)
    # The event before is a decision, which fades only the logs that it isn't about.
    expect(page.locator(".decision-label").first).to_be_visible()
    expect(lab.stage.locator("[data-faded]")).to_have_count(0)
    for button in ("Show the figure", "Watch it again"):
        lab.lesson.get_by_role("button", name=button).click()
        expect(notes).to_have_count(2)


def test_a_verdict_has_its_question_and_the_right_answer_even_if_that_option_is_named_none(page, server):
    lab = Lab(page).open(
        f"{server.url}/lab?lesson=the-raft-algorithm&scenario=a-leader-that-does-not-know&step=old-answer"
    )
    page.get_by_role("button", name="Skip anyway").click()
    lab.lesson.get_by_role("group", name="Step 4 of").wait_for()
    reader = QuickReader(page)
    while (wanted := reader.next_input()) != "next":
        if wanted == "answer":
            reader.answer()
        else:
            reader.press(wanted)
    verdict = lab.lesson.locator(".briefly")
    expect(verdict).to_be_visible()
    expect(verdict).to_contain_text("What will the client get? No answer. You said: “The new value”.")


def test_a_committed_entry_is_filled_before_its_server_knows_and_says_so(page, server):
    lab = Lab(page).enter(server.url, JUST_COMMITTED)
    expect(lab.logs.get_by_role("rowheader", name="S2, ")).to_contain_text("commit 0")
    cell = page.locator("#cell-S2-1")
    expect(cell).to_contain_class("committed")
    cell.hover()
    expect(page.locator(".marktip")).to_contain_text("committed, whether or not this server knows it")


@pytest.mark.slow
def test_the_recap_prints_its_figure_with_its_sentence(page, server):
    page.goto(f"{server.url}/recap/first-steps")
    page.evaluate("() => { window.print = () => { document.body.dataset.printed = 'yes'; }; }")
    page.get_by_role("button", name="Print this page").click()
    page.locator("body[data-printed]").wait_for()
    page.emulate_media(media="print")
    expect(page.get_by_role("img", name="went silent")).to_be_visible()
    expect(page.locator(".recap-caption")).to_contain_text("Your value is safe")
    expect(page.locator(".topbar")).to_be_hidden()
