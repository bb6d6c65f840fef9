"""Page objects for the staff's and the students' page of a course."""

from __future__ import annotations

import re
from pathlib import Path

from playwright.sync_api import Locator, Page, expect


def read_link(page: Page) -> str:
    """Return the link in the open dialog, and close it."""
    dialog = page.get_by_role("dialog").filter(has=page.get_by_role("img", name="QR code"))
    link = dialog.get_by_text(re.compile("^http")).inner_text()
    dialog.get_by_role("button", name="Close").click()
    return link


def unfold_course_form(page: Page) -> None:
    """Show all fields of the form that creates a course."""
    expect(page.get_by_label("Title of the course")).to_be_visible()
    for summary in page.locator("#new-course summary").all():
        summary.click()


def submit_dialog(page: Page, button: str, **fields: str) -> None:
    """Fill in the open dialog's fields by the start of their labels, and submit it."""
    dialog = page.locator("dialog.course-dialog")
    for label, value in fields.items():
        dialog.get_by_label(re.compile(f"^{label}")).fill(value)
    dialog.get_by_role("button", name=button, exact=True).click()
    expect(dialog).to_have_count(0)


def sign_out(page: Page) -> None:
    page.get_by_role("button", name="Sign out").click()
    with page.expect_event("load"):
        page.get_by_role("dialog").get_by_role("button", name="Sign out").click()


def accept_preview(page: Page, watch, title: str) -> None:
    """Apply the change whose preview has this title. The server sent the preview as a refusal."""
    button = page.get_by_role("dialog", name=title).get_by_role("button", name="Apply")
    expect(button).to_be_visible()
    assert "409" in watch.errors.pop()
    button.click()


class CoursePage:
    """Either page of a course."""

    def __init__(self, page: Page) -> None:
        self.page = page

    def item(self, title: str) -> Locator:
        """Return the list item of an assignment."""
        return self.page.get_by_role("listitem").filter(has=self.page.get_by_role("heading", name=title, exact=True))

    def press(self, name: str) -> None:
        self.page.get_by_role("button", name=name, exact=True).click()

    def come_back(self) -> None:
        """Return from a lecture's dashboard or from homework."""
        self.page.bring_to_front()
        self.page.get_by_role("link", name="Back to the course").click()


class StaffPage(CoursePage):
    """The page of a course's owners and assistants."""

    def open(self, part: str) -> None:
        link = self.page.get_by_role("navigation", name="Parts of the course").get_by_role("link", name=part)
        link.click()
        expect(link).to_have_attribute("aria-current", "page")

    def begin_assignment(self, kind: str, title: str) -> None:
        self.page.get_by_role("region", name="Add an assignment").get_by_role("link", name=kind).first.click()
        self.page.get_by_label("Title").fill(title)

    def unfold(self) -> None:
        """Show the rest of the form for a new assignment."""
        self.page.get_by_text("More dates, late work and points").click()

    def finish_assignment(self, title: str) -> None:
        self.press("Add to the course")
        expect(self.item(title)).to_be_visible()

    def export_with_notes(self, form: str, gradebook: Path | None = None) -> str:
        """Export the gradebook of a running lecture, which has a note to accept, and return the file's text."""
        self.press("Export")
        self.page.get_by_label("Format").select_option(label=form)
        if gradebook is not None:
            self.page.get_by_label("Gradebook exported from Canvas").set_input_files(gradebook)
        elif form in ("Canvas", "Moodle"):
            self.page.get_by_label("Export without the gradebook").check()
        self.press("Download")
        with self.page.expect_download() as started:
            self.press("Download anyway")
        return started.value.path().read_text(encoding="utf-8-sig")

    def cells(self, student: str) -> Locator:
        """Return a student's cells in the gradebook, starting with the total."""
        name = self.page.get_by_role("rowheader", name=student, exact=True)
        return self.page.get_by_role("row").filter(has=name).get_by_role("cell")


class StudentPage(CoursePage):
    """A student's own page."""

    def enter_id(self, identifier: str) -> None:
        self.page.get_by_role("textbox", name="Your student ID").fill(identifier)
        self.press("Enter the course")
        expect(self.page.locator(".course-you")).to_be_visible()

    def identify(self, label: str) -> None:
        """Pick a name. A namesake, such as "Wei Zhang (1001)", then enters their ID."""
        name, _, identifier = label.removesuffix(")").partition(" (")
        self.page.get_by_role("combobox", name="Your name").select_option(name)
        self.press("Enter the course")
        if identifier:
            self.page.get_by_label("Enter your student ID").fill(identifier)
            self.press("Enter the course")
        expect(self.page.get_by_text(f"You are {name}.")).to_be_visible()
