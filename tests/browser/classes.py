"""Page objects and actions for the presenter and the students of a class."""

from __future__ import annotations

import re
import zipfile
from dataclasses import dataclass
from pathlib import Path

from playwright.sync_api import Locator, Page, expect

from tests.browser.conftest import NewContext, Server
from tests.browser.lab import Lab

LESSON = "Leader election"
PRESENTER = "Dr. Okafor"
CODE = re.compile(r"[A-Z0-9]{3}-[A-Z0-9]{3}")
STANDS = re.compile("^Start an election")
ASKS = re.compile("^Ask whether any other")


class Dashboard:
    """The presenter's dashboard."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.students = page.get_by_role("region", name="Students and goals")
        self.pace = page.get_by_role("region", name="Where the class is")
        self.poll = page.get_by_role("region", name="Question")
        self.follow = page.get_by_role("switch", name="Follow me")

    @property
    def code(self) -> str:
        """The join code."""
        shown = self.page.get_by_role("button", name=re.compile("^Enlarge the code"))
        found = CODE.search(shown.locator(".code").inner_text())
        assert found is not None
        return found[0]

    def row(self, name: str) -> Locator:
        """Return a student's table row."""
        return self.students.get_by_role("row").filter(has=self.page.get_by_role("rowheader", name=re.compile(name)))

    def do(self, name: str, item: str) -> None:
        """Choose an item from a student's menu."""
        self.page.get_by_role("button", name=f"Actions for {name}").click()
        self.page.get_by_role("menuitem", name=item).click()


def wait_for_list(page: Page) -> None:
    """Wait until the table of a class list is up to date. The list cannot be saved before that."""
    expect(page.locator(".roster-field")).to_have_attribute("aria-busy", "false")


def paste_list(field: Locator, text: str) -> None:
    field.fill(text)
    wait_for_list(field.page)


def open_class(
    page: Page, server: Server, title: str = "Tuesday group", lesson: str = LESSON, students: str = ""
) -> Dashboard:
    """Create a class with the instructor key and return its dashboard."""
    page.goto(f"{server.url}/classroom")
    page.get_by_role("combobox", name="First scenario").select_option(label=lesson)
    page.get_by_role("textbox", name="Lecture name").fill(title)
    page.get_by_role("textbox", name="Your name").fill(PRESENTER)
    if students:
        page.get_by_text("Roster", exact=True).first.click()
        paste_list(page.get_by_role("textbox", name="Roster"), students)
    key = page.get_by_label("Instructor key")
    if key.is_visible():
        key.fill(server.instructor_key)
    page.get_by_role("button", name="Start the lecture").click()
    dashboard = Dashboard(page)
    expect(dashboard.students).to_contain_text("Nobody has joined yet")
    return dashboard


@dataclass
class Person:
    """A class member and their page."""

    page: Page
    lab: Lab
    name: str = ""

    def standing(self, says: str) -> Locator:
        """Return the status line above the stage, filtered by its text."""
        return self.page.get_by_role("group", name="Your place in the lecture").filter(has_text=says)


def join(page: Page, address: str, name: str) -> Person:
    """Join a class through its link."""
    page.goto(address)
    page.get_by_role("textbox", name="Your name").fill(name)
    page.get_by_role("button", name="Join").click()
    person = Person(page, Lab(page), name)
    person.lab.ready()
    return person


def student(new_context: NewContext, server: Server, code: str, name: str, *, on_a_phone: bool = False) -> Person:
    """Join a class by its code from a fresh browser context."""
    context = new_context(390, 844, has_touch=True, is_mobile=True) if on_a_phone else new_context()
    return join(context.new_page(), f"{server.url}/join#{code}", name)


def close_vote(presenter: Person) -> None:
    """Close the vote, and let the run continue."""
    presenter.lab.lesson.get_by_role("button", name="Close the vote").click()
    presenter.lab.lesson.get_by_role("button", name="Show the outcome").click()


def present(page: Page) -> Person:
    """Open the presenter's lab in a new tab of the dashboard's context."""
    with page.context.expect_page() as opened:
        page.get_by_role("link", name="Open the lab").click()
    lab = opened.value
    person = Person(lab, Lab(lab), PRESENTER)
    person.lab.ready()
    return person


def answer(person: Person, says: re.Pattern[str]) -> None:
    """Choose an option, and lock it in."""
    person.lab.lesson.get_by_role("radio", name=says).check()
    person.lab.lesson.get_by_role("button", name="Lock in answer").click()


def time_out_s4(presenter: Person) -> None:
    """Expire S4's election timer and wait until it is a candidate."""
    presenter.page.keyboard.press("4")
    expect(presenter.lab.server("S4")).to_have_attribute("aria-pressed", "true")
    presenter.page.keyboard.press("e")
    expect_role(presenter, "S4", "candidate")


def expect_role(person: Person, server: str, role: str) -> None:
    expect(person.lab.server(server)).to_have_attribute("aria-label", re.compile(rf"^{server}\b[^,]*, {role}, "))


def traces_of(dashboard: Dashboard, folder: Path) -> list[Path]:
    """Download and extract the class's traces, and return their paths."""
    with dashboard.page.expect_download() as started:
        dashboard.page.get_by_role("link", name="All traces").click()
    folder.mkdir()
    archive = folder.with_suffix(".zip")
    started.value.save_as(archive)
    with zipfile.ZipFile(archive) as unpacked:
        unpacked.extractall(folder)
    return sorted(folder.rglob("*.jsonl"))
