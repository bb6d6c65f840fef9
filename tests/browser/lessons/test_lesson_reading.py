"""A lesson does not give away its answers, and shows what its text refers to."""

import pytest
from playwright.sync_api import expect

from tests.app.waiting import wait_until
from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.reader import read_on
from tests.lessons.samples import write_lesson

DESIGN = """---
id: first
title: A design
summary: One step without goals.
minutes: 1
outcomes: [1]
---

::: step choose
title: Choose
source: §5.2

Name two leaders.

::: task
1. [Break it]{set variant=operator_failover; isolate S1; timeout S1; timeout S2; play}
2. [Ask]{crash S3}
:::

::: design cure
ask: not S3.up
then: set timers=auto; run 1s
stands: S3.up
within: 5s
answer: restart
source: §5.2
aim: A crashed server returns by itself.

What brings S3 back?

::: option restart
do: restart S3
because: It starts again.

Restart it
:::

::: option heal
do: heal
instead: Its links were fine.

Heal its links
:::
:::

::: reveal
A restart does.
:::
:::
"""
STALE = """cluster S1 S2 S3 timers=manual
timeout S1
settle
client c1 put x 1
settle
isolate S1
timeout S2
settle
client c2 put x 2 to=S2
settle
client c1 get x read=local to=S1
settle
"""


@pytest.fixture
def design(chromium, tmp_path):
    """Start a server whose only lesson has a design step without goals."""
    assert chromium.exists()
    lessons = write_lesson(tmp_path / "lessons", scenario=DESIGN, setup="cluster S1 S2 S3 timers=manual\n")
    server = Server(tmp_path, "--lessons-dir", lessons, "--only-lessons-dir")
    yield server
    server.stop()


def test_neither_a_finding_nor_the_conclusion_comes_before_the_question(design, page):
    lab = Lab(page).open(f"{design.url}/lab?lesson=small&scenario=first")
    conclusion = lab.lesson.get_by_text("A restart does.")
    expect(lab.next_action).to_have_text("Break it")
    expect(conclusion).to_be_hidden()
    lab.next_action.click()
    expect(lab.notices).to_contain_text("Continue with the step")
    expect(page.get_by_text("Safety broken")).to_have_count(0)
    lab.lesson.get_by_role("button", name="Ask").click()
    lab.lesson.get_by_label("Restart it").check()
    expect(conclusion).to_be_hidden()
    lab.lesson.get_by_role("button", name="Choose this design").click()
    expect(lab.lesson).to_contain_text("Your design is in effect")
    expect(conclusion).to_be_hidden()
    # Two leaders break several properties, and each new finding pauses the run.
    play = lab.time.get_by_role("button", name="Play", exact=True)
    for _ in range(10):
        expect(conclusion.filter(visible=True).or_(play).first).to_be_visible()
        if conclusion.is_visible():
            break
        before = lab.event()
        play.click()
        wait_until(lambda before=before: conclusion.is_visible() or lab.event() > before)
    expect(conclusion).to_be_visible()


def test_the_space_time_view_marks_a_stale_read(page, server):
    lab = Lab(page).enter(server.url, STALE)
    lab.view("Space-time")
    expect(page.locator(".sign.stale")).to_have_text(["stale read"])
    expect(lab.outcome("stale")).to_be_visible()


def test_the_notes_on_the_consistency_check_and_the_controls_fit_a_small_laptop(new_context, server):
    page = new_context(1280, 720).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=log-repair")
    read_on(lab, steps=3)
    expect(lab.lesson.locator(".reveal")).to_contain_text("This is the consistency check")
    lab.unfold("Timeline")
    for note in (page.locator(".figure-note").first, page.locator(".figure-note").last):
        expect(note).to_be_in_viewport(ratio=1)
    expect(lab.time.get_by_role("button", name="Latest")).to_be_in_viewport(ratio=1)


def test_the_caption_of_a_message_and_the_controls_fit_a_small_laptop(new_context, without_figures):
    page = new_context(1280, 720).new_page()
    lab = Lab(page).open(f"{without_figures.url}/lab?lesson=the-raft-algorithm&scenario=log-repair")
    lab.lesson.get_by_role("button", name="Skip").click()
    for name in ("Let S1 ask for votes", "Deliver the first requests", "Deliver the rest"):
        expect(lab.next_action).to_contain_text(name)
        lab.next_action.click()
    expect(lab.lesson.locator(".reveal")).to_be_visible()
    lab.lesson.get_by_role("button", name="Next", exact=True).click()
    lab.next_action.click()
    expect(lab.inspector.locator(".msgcard figcaption")).to_be_in_viewport(ratio=1)
    lab.unfold("Timeline")
    expect(lab.time.get_by_role("button", name="Latest")).to_be_in_viewport(ratio=1)
