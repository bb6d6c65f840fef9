"""A student who reviews a lecture on their phone."""

import re

from playwright.sync_api import expect

from tests.app.classmates import LESSON
from tests.browser.lab import Lab
from tests.browser.lecture_hall import LectureHall
from tests.grading.sessions import the_scenario


def test_a_student_reviews_the_presented_steps_and_opens_the_run(new_context, server):
    scenario = the_scenario(LESSON, "the-election-restriction")
    with LectureHall(new_context, server, LESSON, scenario, one_screen=True) as hall:
        hall.advance_to("close")
        hall.vote()
        hall.advance_to("turn")
        hall.post("/end", {})
        phone = hall.phone
        phone.get_by_role("button", name="Review this lecture").click()
        expect(phone.locator("h3")).to_have_text([*(step.title for step in scenario.steps[:2]), "Other branches"])
        expect(phone.locator(".step-question")).to_contain_text(["1 student answered"])

        phone.goto(f"{server.url}/join#{hall.code}")
        phone.get_by_role("button", name="Open the run").click()
        Lab(phone).ready()
        expect(phone).to_have_title(re.compile(scenario.title))
