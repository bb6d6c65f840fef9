"""Jumps between steps: in homework, in a long scenario, and in a lecture."""

import json
import re

from playwright.sync_api import expect

from tests.browser.class_states import ask
from tests.browser.lab import Lab
from tests.browser.lecture_hall import LectureHall
from tests.catalogue import built_in_lessons

RAFT, ELECTION = "the-raft-algorithm", "an-election"


def expect_step(page, number):
    expect(page.locator("#lesson .steps")).to_have_attribute("aria-label", re.compile(f"^Step {number} of"))


def jump(page, number):
    page.get_by_role("link", name=re.compile(f"^Step {number}:")).click()


def test_homework_asks_before_a_jump_costs_points_and_its_public_copy_says_that_it_does_not_count(page, server):
    ask(page.request, server.url, "/api/instructor", {"key": server.instructor_key})
    wish = {"title": "Week 3", "lesson": RAFT, "scenarios": [ELECTION]}
    code = ask(page.request, server.url, "/api/homework", wish)["code"]
    own = ask(page.request, server.url, "/api/homework/begin", {"code": code, "identity": "Student A", "sure": True})
    Lab(page).open(f"{server.url}/lab?homework={own['homework']}&scenario={ELECTION}&step=third-vote")
    dialog = page.get_by_role("dialog", name="Skip 2 questions?")
    expect(dialog).to_contain_text("Skipping costs 2 of the homework's 75 points.")
    page.keyboard.press("Enter")
    expect(page.locator(".predict")).to_contain_text("Points for a right answer: 1.")
    page.locator(".predict .opt").nth(1).click()
    page.get_by_role("button", name="Lock in answer").click()
    expect(page.locator(".predict.open")).to_have_count(0)

    jump(page, 5)
    page.get_by_role("button", name="Answer step 2 first").click()
    expect_step(page, 2)
    jump(page, 5)
    page.get_by_role("button", name="Skip anyway").click()
    expect_step(page, 5)
    page.get_by_role("button", name="Back", exact=True).click()
    expect_step(page, 4)
    page.locator(".act.next").click()
    expect(page.locator(".predict.open")).to_contain_text("Practice only")
    page.get_by_role("button", name="Hand in").click()
    page.get_by_role("button", name="See your score").click()
    expect(page.locator(".hw-s")).to_contain_text(re.compile(r"1 of 11 goals met, \d skipped"))
    expect(page.get_by_role("link", name="Read all steps")).to_have_count(0)

    page.goto(f"{server.url}/lab?lesson={RAFT}&scenario={ELECTION}&step=votes")
    expect(page.get_by_role("dialog", name="Skip 1 question?")).to_contain_text("you lose the points for what you skip")
    page.get_by_role("button", name="Skip anyway").click()
    expect_step(page, 2)
    expect(page.get_by_role("group", name="Homework")).to_contain_text("Work here doesn't count")
    page.get_by_role("button", name="Open the homework").click()
    expect(page.get_by_role("group", name="Homework")).to_contain_text("Homework: Week 3")
    expect_step(page, 2)

    page.keyboard.press("Shift+P")
    page.goto(f"{server.url}/lab?lesson={RAFT}&scenario={ELECTION}&step=next-term")
    expect(page.locator("html")).to_have_attribute("data-mode", "projector")
    expect(page.get_by_role("button", name="Skip anyway")).to_be_in_viewport()


def test_a_late_step_says_that_it_is_opening_and_earlier_history_arrives_when_it_is_needed(page, server):
    received = []

    def count_steps(text):
        frame = json.loads(text)
        received.extend(
            step["position"] for step in frame["steps"] if frame["type"] == "steps"
        ) if "steps" in frame else 0

    page.on("websocket", lambda socket: socket.on("framereceived", count_steps))
    page.add_init_script("""new MutationObserver(() => {
      window.waited ||= document.querySelector(".step-wait:not([hidden])")?.textContent;
    }).observe(document, { subtree: true, attributeFilter: ["hidden"] })""")
    lab = Lab(page).open(f"{server.url}/lab?lesson=raft-in-practice&scenario=dials-no-rest")
    expect(page.locator(".dash-chart").first).to_be_visible()
    page.get_by_role("button", name="Skip", exact=True).wait_for()
    received.clear()
    jump(page, 4)
    expect(page.get_by_role("dialog")).to_contain_text(
        "If you hand in your work, you lose the points for what you skip."
    )
    page.get_by_role("button", name="Skip anyway").click()
    expect_step(page, 4)
    expect(page.locator(".step-wait")).to_be_hidden()
    assert "Opening step 4" in page.evaluate("window.waited")
    length = lab.event()

    for step in (3, 2):
        page.get_by_role("button", name="Back", exact=True).click()
        expect_step(page, step)
        expect(page.locator(".dash-ring").first).to_be_visible()
    assert len(received) < length / 4
    figure = lab.event()
    page.get_by_role("button", name="Watch it again").click()
    page.wait_for_function("() => document.querySelector('.dash-ring') === null")
    lab.expect_event(figure)
    lab.unfold("Timeline")
    while len(set(received)) < length:
        page.wait_for_timeout(50)


def test_a_class_sees_each_question_with_its_own_picture_in_any_order_of_jumps(new_context, server):
    with LectureHall(new_context, server, RAFT, built_in_lessons().lesson(RAFT).scenario(ELECTION)) as hall:
        lab, projector, phone = hall.pages
        question = "Two servers are candidates in term 4"
        jump(lab, 4)
        hall.advance_to("close")
        hall.vote()
        hall.advance_to("turn")

        jump(lab, 6)
        hall.advance_to("leave")
        expect(projector.locator(".fbar", has_text="S4 paused")).to_be_in_viewport()
        assert projector.locator("#stage").bounding_box()["width"] == 1280
        # A jump adds the buttons for branches to the timeline's line.
        expect(Lab(lab).time.get_by_role("button", name="Timeline")).to_be_in_viewport(ratio=1)

        for step in (2, 4):
            jump(lab, step)
            expect_step(phone, step)
            expect(projector.locator(".slide h2")).to_contain_text(f"{step}/6")
            expect(phone.get_by_role("button", name="Show the end of this step")).to_be_hidden()
        expect(projector.locator(".slide-text")).to_contain_text("Three servers are up")
        for page in hall.pages:
            expect(page.get_by_text(question)).to_have_count(0)
        hall.check(projector)
        hall.press(projector)
        expect(phone.locator("#question")).to_contain_text(question)


def test_present_from_here_asks_for_the_key_and_a_lecture_on_metrics_begins_with_its_charts(page, server):
    page.goto(f"{server.url}/scenario/raft-in-practice/dials-no-rest")
    page.get_by_role("link", name="Present from here").first.click()
    expect(page.get_by_label("Lecture name")).to_be_focused()
    page.keyboard.type("Tuesday group")
    page.get_by_label("Your name").fill("Presenter")
    page.get_by_label("Instructor key").fill(server.instructor_key)
    page.keyboard.press("Enter")
    expect(page.locator(".dash-chart").first).to_be_visible()
    expect(page.locator(".act.done")).to_have_count(1)
    expect(page.locator(".act.next")).to_have_count(1)
