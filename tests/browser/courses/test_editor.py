"""An instructor writes material in the browser, from playing the situation to a student's graded answer."""

from __future__ import annotations

import re
from typing import Final

import pytest
from playwright.sync_api import Page, expect

from tests.browser.axe import violations
from tests.browser.conftest import LIMIT_S, NewContext, Server, Watch
from tests.browser.course_pages import StaffPage, StudentPage
from tests.browser.course_states import create_course
from tests.browser.states import Visitor

TITLE: Final = "A <b>majority</b> & more"
TEXT: Final = "Two servers will crash. <img src=x> *Three* remain."
NOTE: Final = "::: S5 is *not* needed."
CONCLUSION: Final = "The leader needs only two followers."
WRITE: Final = re.compile(r"Will the write .* commit")


def play(page: Page) -> None:
    """Elect S1, crash two followers, write, and take the run."""
    lab = page.frame_locator("iframe[title='Play the situation']")
    lab.locator('.node[data-server="S1"]').click()
    page.keyboard.press("e")
    expect(lab.get_by_role("button", name=re.compile(r"^S1\b[^,]*, leader"))).to_be_visible()
    lab.locator("#time").get_by_role("button", name="Pause", exact=True).click()
    for server in "45":
        page.keyboard.press(server)
        page.keyboard.press("c")
        expect(lab.get_by_role("button", name=re.compile(rf"^S{server}\b[^,]*, down"))).to_be_visible()
    event = lab.locator("#time").get_by_text(re.compile(r"^event \d+")).first
    before = event.inner_text()
    lab.locator("#client").get_by_role("button", name="Write x").click()
    expect(event).not_to_have_text(before)
    lab.locator("#time").get_by_role("button", name="Play", exact=True).click()
    expect(lab.locator("#logs")).to_contain_text("commit 2")
    page.get_by_role("button", name="Use this run").click()
    expect(page.get_by_role("textbox", name="Button 1")).to_have_value("Play this step")


def write(page: Page) -> None:
    """Fill in the form, with the wrong answer marked at first."""
    page.get_by_role("button", name=WRITE).click()
    page.get_by_role("group", name="Answer 2").get_by_role("radio").check()
    expect(page.get_by_text("Students who answer “No” will be marked wrong")).to_be_visible()
    expect(page.get_by_text("Fill this in.")).to_have_count(0)
    page.get_by_role("button", name="Publish").click()
    expect(page.get_by_text("This can't be published yet")).to_be_visible()
    expect(page.get_by_label("Title", exact=True)).to_be_focused()
    expect(page.get_by_text("3 problems to fix")).to_be_visible()
    expect(page.get_by_label("Heading")).to_have_accessible_description("Fill this in.")
    assert violations(page) == []

    page.get_by_label("Title", exact=True).fill(TITLE)
    page.get_by_label("Heading").fill("Two down")
    page.get_by_label("What students read").fill(TEXT)
    page.get_by_role("group", name="Answer 1").get_by_role("radio").check()
    page.get_by_role("button", name="Add a goal").click()
    page.get_by_label("Feedback").first.fill("Three of five are a majority.")
    page.get_by_label("Feedback").last.fill("A leader does not wait for every server.")


def make_figure(page: Page) -> None:
    """Add a note in the form, which plays the preview to the figure, and another by a click there."""
    preview = page.frame_locator("iframe[title=Preview]")
    page.get_by_role("button", name="Add a note").click()
    page.get_by_role("textbox", name="Note 1").fill("S1 leads.")
    expect(preview.locator(".figure-note")).to_have_text("S1 leads.")
    preview.locator('.node[data-server="S5"]').click()
    page.get_by_role("button", name="Add a note to S5").click()
    expect(page.get_by_role("textbox", name="Note 2")).to_be_focused()
    page.keyboard.insert_text(NOTE)
    page.get_by_role("button", name="Remove note 1").click()
    page.get_by_label("Conclusion").fill(CONCLUSION)
    expect(preview.locator("#lesson")).to_contain_text(CONCLUSION)


def answer_and_press_buttons(page: Page) -> None:
    lesson = page.locator("#lesson")
    expect(lesson).to_contain_text(TEXT)
    lesson.get_by_role("radio", name="Yes").check()
    lesson.get_by_role("button", name="Lock in answer").click()
    # The verdict must not be skipped after a reload, and the button must undo the student's own moves.
    expect(lesson).to_contain_text("Your answer is locked")
    page.reload()
    page.locator('.node[data-server="S1"]').click()
    page.keyboard.press("c")
    page.locator('.node.down[data-server="S1"]').wait_for()
    lesson.locator("button.act.next", has_text="Play this step").click()
    expect(lesson).to_contain_text("You were right")
    expect(lesson).to_contain_text(CONCLUSION)
    expect(page.locator(".figure-note")).to_have_text(NOTE)


@pytest.mark.smoke("course", "editor")
def test_a_draft_is_saved_as_it_is_typed(page: Page, server: Server) -> None:
    course = create_course(Visitor(page, server), projects=0)
    page.goto(f"{server.url}/courses/{course}#material")
    StaffPage(page).press("Write a lesson")
    title = page.get_by_label("Title", exact=True)
    title.fill(TITLE)
    # The heading shows what the server has stored.
    expect(page.get_by_role("heading", level=1)).to_have_text(TITLE)
    page.reload()
    expect(title).to_have_value(TITLE)
    expect(page.frame_locator("iframe[title='Play the situation']").locator(".node")).to_have_count(5)


def test_text_from_a_second_tab_outlasts_a_conflict(page: Page, server: Server, watch: Watch) -> None:
    page.goto(f"{server.url}/courses/{create_course(Visitor(page, server))}#material")
    StaffPage(page).press("Write a lesson")
    expect(page.get_by_label("Heading")).to_be_visible()
    (second := page.context.new_page()).goto(page.url)
    expect(second.get_by_label("Heading")).to_be_visible()
    page.get_by_label("Heading").fill("First")
    expect(page.get_by_text("Saved.", exact=True)).to_be_visible()
    second.get_by_label("Heading").fill("Second")
    expect(second.get_by_text("Some of your changes weren't saved")).to_be_visible()
    second.on("dialog", lambda dialog: dialog.accept())
    second.reload()
    expect(second.get_by_label("Heading")).to_have_value("First")
    second.get_by_role("button", name="Save them as a new lesson").click()
    expect(second.get_by_label("Heading")).to_have_value("Second")
    page.reload()
    expect(page.get_by_label("Heading")).to_have_value("First")
    expect(page.get_by_text("Some of your changes weren't saved")).to_have_count(0)
    watch.errors[:] = [said for said in watch.errors if "409" not in said]


def test_a_step_needs_no_goal(page: Page, server: Server) -> None:
    course = create_course(Visitor(page, server), projects=0)
    page.goto(f"{server.url}/courses/{course}#material")
    StaffPage(page).press("Write a lesson")
    page.frame_locator("iframe[title='Play the situation']").locator('.node[data-server="S2"]').click()
    page.keyboard.press("c")
    page.frame_locator("iframe[title='Play the situation']").locator('.node.down[data-server="S2"]').wait_for()
    page.get_by_role("button", name="Use this run").click()
    expect(page.get_by_role("textbox", name="Button 1")).to_be_visible()
    for label in ("Title", "Heading"):
        page.get_by_label(label, exact=True).fill("One down")
    page.get_by_role("button", name="Publish").click()
    expect(page.get_by_role("link", name="Assign as homework")).to_be_visible()


@pytest.mark.timeout(2 * LIMIT_S)
def test_material_from_the_lab_to_a_grade(page: Page, new_context: NewContext, server: Server, watch: Watch) -> None:
    course = create_course(Visitor(page, server), projects=0)
    page.goto(f"{server.url}/courses/{course}")
    staff = StaffPage(page)
    staff.open("Lessons")
    staff.press("Write a lesson")
    play(page)
    write(page)
    assert "422" in watch.errors.pop(), "the browser logs the refused publication"

    # The last changes have not been sent yet.
    page.on("dialog", lambda dialog: dialog.accept())
    page.reload()
    expect(page.get_by_label("Feedback").last).to_have_value("A leader does not wait for every server.")
    expect(page.get_by_text("No problems found.")).to_be_visible()
    expect(page.frame_locator("iframe[title=Preview]").locator("#lesson")).to_contain_text(TEXT)
    page.get_by_label("Heading").fill("Three are left")
    expect(page.frame_locator("iframe[title=Preview]").locator("#lesson")).to_contain_text("Three are left")
    expect(page.get_by_label("Heading")).to_be_focused()
    make_figure(page)

    staff.press("Publish")
    page.get_by_role("link", name="Assign as homework").click()
    staff.finish_assignment(TITLE)

    student = StudentPage(new_context().new_page())
    student.page.goto(f"{server.url}/courses/{course}/me")
    student.identify("Amara Diallo")
    student.press(f"Start: {TITLE}")
    student.page.get_by_role("link", name=f"Start: {TITLE}").click()
    answer_and_press_buttons(student.page)
    student.press("Hand in")
    expect(student.page.get_by_text("Your work is handed in.").first).to_be_attached()
    staff.open("Gradebook")
    expect(staff.cells("Amara Diallo").last).to_have_text("100")
