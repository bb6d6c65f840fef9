"""An instructor takes a run with notes from the sandbox to the projector, and presents it to a phone."""

import re

from playwright.sync_api import expect

from tests.browser.axe import violations
from tests.browser.classes import answer, student
from tests.browser.lab import Lab

NOTE = "S1 wins with {two} *votes*."
SCRIPT = f"""title "Who <b>wins</b>?"
cluster S1 S2 S3 timers=manual
timeout S1
run until leader = S1
note "{NOTE}" at=S1,S2 ask="Will S1 win?" answers="Yes"|"No" right=1
note "That was quick." ask="Was that too fast?" answers="A little"|"Not at all"
"""


def test_an_example_goes_from_the_sandbox_to_the_projector(page, new_context, server):
    def click_until(says):
        """Press Page Down until the clicker's next move is the given one. It ignores a press that comes too soon."""
        while says not in page.locator(".clicker").text_content():
            page.keyboard.press("PageDown")
            page.wait_for_timeout(250)

    lab = Lab(page).enter(server.url, SCRIPT)
    page.get_by_role("button", name="Add to a lecture").click()
    page.get_by_label("Instructor key").fill(server.instructor_key)
    assert violations(page) == []
    page.keyboard.press("Enter")
    expect(page.get_by_role("button", name="Present it now")).to_be_focused()
    page.keyboard.press("Enter")
    page.wait_for_url(re.compile("mode=projector"))
    lab.ready()
    (lecture,) = page.request.get(f"{server.url}/api/classes").json()
    ada = student(new_context, server, lecture["code"], "Ada", on_a_phone=True)

    click_until("Close the vote")
    answer(ada, re.compile("Yes"))
    expect(page.locator(".slide")).to_contain_text("1 of 1 answered")
    click_until("Go to “Who")
    expect(page.locator(".figure-note")).to_have_text(NOTE)
    expect(ada.lab.lesson).to_contain_text("You were right")
    click_until("Close the vote")
    answer(ada, re.compile("A little"))
    click_until("Choose the next scenario")
    expect(ada.lab.lesson).to_contain_text("This question has no right answer")
