"""The list *What happened*, below the logs and in the Why tab."""

import re

from playwright.sync_api import expect

from tests.browser.axe import violations
from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.lessons.samples import with_kind_changed

LED = "cluster S1 S2 S3 S4 S5 seed=1 timing=classroom; timeout S1; run 3s; "
CUT = LED + "client c1 put x 1; run 2s; isolate S3; run 12s; crash S2"


def lines_in(panel):
    return panel.get_by_role("list", name="What happened").locator(".event-line")


def test_a_line_goes_to_its_moment_and_an_action_says_what_followed(page, server):
    lab, panel = Lab(page).enter(server.url, CUT), page.locator("#events")
    lines = lines_in(panel)
    expect(lines.last).to_have_text("17.0 s S2 crashed.")
    place = panel.bounding_box()
    lab.cell("S1", "x=1", "applied").hover()
    expect(page.locator(".log-tip")).to_be_visible()
    assert panel.bounding_box() == place
    lines.last.focus()
    for key in ("ArrowUp", "ArrowUp", "Enter"):
        page.keyboard.press(key)
    expect(lab.headline).to_have_text("S3 was cut off from all other servers.")
    expect(panel.locator("[aria-current]")).to_contain_text("S3 was cut off")
    expect(panel.locator("[data-later]")).to_have_text([re.compile(r"S3 started \d elections"), re.compile("crashed")])
    assert panel.bounding_box() == place
    assert violations(page) == []
    page.keyboard.press("Tab")
    page.keyboard.press("Enter")
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    expect(why.locator(".why-answer")).to_contain_text(
        re.compile("With it, S3 is a candidate.* Without it, S3 is an up")
    )
    expect(why.get_by_role("list", name="What followed")).to_contain_text("S3 asks for votes in term 2.")
    expect(why.get_by_role("button", name="All events")).to_be_focused()
    page.keyboard.press("Enter")
    expect(why.locator(".event-line:focus")).to_contain_text("S3 was cut off")

    # An action in the past starts a branch, which has none of the later lines.
    lab.server("S4").click()
    page.get_by_role("menuitem", name="Crash").first.click()
    lab.inspector.get_by_role("button", name="Close the inspector").click()
    expect(lines.filter(has_text="crashed")).to_have_text([re.compile("S4 crashed")])


def test_a_watcher_on_a_phone_gets_the_list_first_and_can_load_a_long_run(new_context, server):
    page = new_context(390, 780).new_page()
    script = "cluster S1 S2 S3 seed=1; timeout S1; run 1s; " + "crash S2; run 400ms; restart S2; run 400ms; " * 65
    room = page.request.post(f"{server.url}/api/rooms", data={"script": script}, headers={"Origin": server.url}).json()
    lab = Lab(page).open(f"{server.url}/lab#room={room['room']}&key={room['watch']}")
    page.locator("#panels").get_by_role("button", name="Why").click()
    lines, earlier = lines_in(lab.inspector), lab.inspector.get_by_role("button", name="Show earlier events")
    expect(lines.filter(has_text="52.600 s")).to_be_visible()
    expect(lines.last).to_be_in_viewport()
    first = lines.filter(has_text="S1 was timed out by hand.")
    while first.count() == 0:
        top = lines.first.text_content()
        earlier.click()
        expect(lines.first).not_to_have_text(top)
        lab.settle(lab.inspector)
    expect(lines.filter(has_text="S2 crashed")).to_have_count(65)
    first.click()
    lab.inspector.get_by_role("button", name="Why?").click()
    expect(lab.inspector.locator(".why-t")).to_have_text("What did this action change?")


def test_the_logs_keep_the_space_that_they_need(page, server):
    page.set_viewport_size({"width": 1280, "height": 600})
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 S4 S5 S6 S7 S8 S9")
    expect(lab.logs.get_by_role("row").last).to_be_in_viewport(ratio=0.5)
    expect(page.locator("#events h2")).to_be_hidden()
    why = lab.inspect("Why")
    expect(why.locator(".why-t")).to_have_text("The cluster starts")
    why.get_by_role("button", name="All events").click()
    expect(why).to_contain_text("Nothing has happened yet.")


def test_a_lesson_has_no_list_by_default(page, server):
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=log-repair")
    expect(lab.logs).to_be_visible()
    expect(page.locator("#events")).to_be_hidden()


def test_a_step_that_asks_for_the_list_gets_it_after_the_answer(page, chromium, tmp_path):
    assert chromium.exists()
    step = "title: A refusal"
    lessons = with_kind_changed(tmp_path / "lessons", "pick-a-server", step, f"{step}\nshows: only stage events")
    lab, panel = Lab(page), page.locator("#events")
    own = Server(tmp_path, "--lessons-dir", lessons, "--only-lessons-dir")
    try:
        lab.open(f"{own.url}/lab?lesson=every-kind&scenario=pick-a-server")
        expect(panel).to_contain_text("Answer the question first.")
        expect(lines_in(panel)).to_have_count(0)
        page.keyboard.press("1")
        lab.lesson.get_by_role("button", name="Lock in answer").click()
        expect(panel).to_contain_text("Nothing has happened yet.")
        page.keyboard.press("3")
        page.keyboard.press("e")
        expect(lines_in(panel).first).to_contain_text("S3 was timed out by hand.")
    finally:
        page.close()
        own.stop()
