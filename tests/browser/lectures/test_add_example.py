"""An instructor takes a run with notes from the sandbox to the projector, and presents it to a phone.

Each test has its own server, because the instructor key reveals all open lectures.
"""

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


def test_an_example_goes_from_the_sandbox_to_the_projector(page, new_context, own_server):
    def click_until(says):
        """Press Page Down until the clicker's next move is the given one. It ignores a press that comes too soon."""
        while says not in page.locator(".clicker").text_content():
            page.keyboard.press("PageDown")
            page.wait_for_timeout(250)

    lab = Lab(page).enter(own_server.url, SCRIPT)
    page.get_by_role("button", name="Add to a lecture").click()
    page.get_by_label("Instructor key").fill(own_server.instructor_key)
    assert violations(page) == []
    page.keyboard.press("Enter")
    expect(page.get_by_role("button", name="Present it now")).to_be_focused()
    lab.enter(own_server.url, 'title "Later"\ncluster S1 S2 S3\nnote "Later."')
    page.get_by_role("button", name="Add to a lecture").click()
    page.get_by_role("button", name="Add", exact=True).click()
    expect(page.get_by_role("button", name="Start with the first")).to_be_focused()
    page.keyboard.press("Enter")
    page.wait_for_url(re.compile("mode=projector"))
    lab.ready()
    (lecture,) = page.request.get(f"{own_server.url}/api/classes").json()
    ada = student(new_context, own_server, lecture["code"], "Ada", on_a_phone=True)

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

    # The projector's layout ends with the lecture's address.
    lab.open(f"{own_server.url}/lab")
    expect(page.locator("html")).not_to_have_attribute("data-mode", "projector")


def test_a_clicker_presents_three_examples_from_an_empty_sandbox(page, own_server):
    def add(tab, title, script):
        lab = Lab(tab).enter(own_server.url, f"cluster S1 S2 S3 timers=manual\n{script}")
        tab.get_by_role("button", name="Add to a lecture").click()
        tab.get_by_label("Title", exact=True).fill(title)
        if title == "A":
            tab.get_by_label("Instructor key").fill(own_server.instructor_key)
        tab.get_by_role("button", name="Add", exact=True).click()
        main = "Present it now" if title == "A" else "Start with the first"
        expect(tab.get_by_role("button", name=main)).to_be_focused()
        expect(tab).to_have_title(re.compile(f"^{title}"))
        return lab

    def press(move=None, key="PageDown"):
        """Press a key of the clicker once, when the clicker no longer ignores the move."""
        if move:
            expect(page.locator(".clicker")).to_have_attribute("data-move", move)
        page.wait_for_timeout({"close": 2100, "outcome": 1100}.get(move, 600))
        page.keyboard.press(key)

    def go_to(title):
        expect(choice.locator("option:checked")).to_have_text(title)
        expect(page.get_by_role("dialog").get_by_role("status")).to_have_text(re.compile(r"^\s*Page Down goes there"))
        expect(page.get_by_role("dialog")).not_to_contain_text("gradebook")
        with page.expect_event("load"):
            press()
        expect(note).to_have_text(f"{title} begins.")

    choice, note = page.get_by_label("To", exact=True), page.locator(".figure-note")
    lab = add(page, "A", 'note "A begins."\ntimeout S1\nnote "A ends." ask="Who?" answers="S1"|"S2" right=1')
    (lecture,) = page.request.get(f"{own_server.url}/api/lectures").json()
    lab.open(f"{own_server.url}/lab?class={lecture['running']}&mode=projector")
    with page.context.new_page() as tab:
        add(tab, "B", 'note "B begins."\ntimeout S2\nnote "B ends."')
        add(tab, "C", 'note "C begins."')

    press()
    expect(choice.locator("optgroup").first.locator("option")).to_have_text(["A", "B", "C"])
    go_to("A")
    for move in ("turn", "close", "outcome"):
        press(move)
    expect(note).to_have_text("A ends.")
    press("leave")
    go_to("B")
    press("turn")
    expect(note).to_have_text("B ends.")
    press("leave")
    go_to("C")
    lab.server("S1").click()
    page.get_by_role("menuitem", name="Crash").click()
    press("play")
    press("leave")
    expect(page.get_by_role("dialog")).to_contain_text("No more scenarios are planned")
    expect(choice).to_have_value("")
    press()
    press(key="PageUp")
    expect(page.get_by_role("dialog")).to_have_count(0)
    assert len(page.request.get(f"{own_server.url}/api/lectures").json()[0]["presented"]) == 3
    expect(page).to_have_title(re.compile("^C"))
