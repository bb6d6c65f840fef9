"""axe-core finds no violations on any tab of a course in which students have worked, or in its dialogs."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect

from raft_core.practice import TYPES
from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.app.graded import spy_on_keys
from tests.browser.axe import violations_at_rest, violations_in_both_themes
from tests.browser.class_states import ask
from tests.browser.course_pages import StaffPage
from tests.courses.term import OPTIONS, Term, in_days
from tests.courses.test_homework_tools import TIMED_BY_HAND, hand_in_run
from tests.courses.test_problem_sets import WHO_CAN_WIN, assign, mistake, solver

DIALOGS = {"Gradebook": "Export", "Students": "Upload a roster", "Staff": "Invite someone"}
PHONE = {"width": 390, "height": 844}


@pytest.fixture
def term(serve, monkeypatch):  # noqa: F811
    """Return a course with material, an assistant, two identical runs and a recognised misconception."""
    keys, term = spy_on_keys(monkeypatch), Term.create(serve())
    homework = term.assign("homework", due=in_days(7), options={**OPTIONS["homework"], "unsigned": 10})
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    for student in (ada, ben):
        hand_in_run(term, student, homework, TIMED_BY_HAND)
    mistaken = solver(term, ada, assign(term, "practice", {"exercises": [WHO_CAN_WIN]}, title="Practice"), keys)
    misconception, number, found = TYPES["who-can-win"].levels[1].misconceptions[0], 0, None
    while not found:
        number += 1
        reply = mistaken.solve("who-can-win-2", number, lambda part, _: mistake(part, misconception))
        found = reply["verdict"]["misconception"]
    term.invite()
    term.owner.ask("POST", f"{term.path}/material", {}, 201)
    term.settle()
    return term


def tour(page: Page, term: Term) -> Iterator[str]:
    """Visit every tab that the page offers, and the views below them. Yield the name of each state."""
    url, staff = term.served.http, StaffPage(page)
    ask(page.request, url, "/api/instructor", {"key": term.served.context.lectures.instructor.fresh})
    page.goto(f"{url}/courses/{term.id}")
    tabs = page.get_by_role("navigation", name="Parts of the course").get_by_role("link")
    expect(tabs.first).to_be_visible()
    for tab in tabs.all_inner_texts():
        staff.open(tab)
        # The heading gets the focus once the tab is drawn.
        expect(page.get_by_role("heading", level=2).first).to_be_focused()
        if tab == "Understanding":
            page.get_by_text("By type of problem").first.click()
            page.get_by_text("See an example").click()
            expect(page.locator(".problem-verdict")).to_be_visible()
        yield tab
        if tab in DIALOGS:
            staff.press(DIALOGS[tab])
            expect(page.get_by_role("dialog")).to_be_visible()
            yield DIALOGS[tab]
            page.keyboard.press("Escape")

    staff.open("Students")
    page.get_by_role("link", name="Ada Lovelace").click()
    for title in ("Homework", "Practice"):
        staff.item(title).get_by_text("Points and feedback").click()
    expect(page.get_by_role("heading", name="Runs")).to_be_visible()
    page.get_by_role("button", name="Show problem 1").click()
    expect(page.locator(".problem-verdict")).to_be_visible()
    yield "a student's work"

    staff.open("Assignments")
    page.get_by_role("link", name="Edit: Homework").click()
    page.get_by_label("Credit for a trace that this server didn't sign").fill("50")
    yield "editing homework"
    staff.press("Save")
    staff.press("Progress: Homework")
    expect(page.get_by_text("Ada Lovelace and Ben Stone handed in the same run")).to_be_visible()
    expect(page.get_by_role("link", name="Autograder for Gradescope")).to_be_visible()
    # The table is drawn again when the scores arrive, which would remove the elements that axe is checking.
    expect(page.get_by_text("grading…")).to_have_count(0)
    yield "progress of homework"


def test_no_violations_on_any_tab(page, term):
    found, desktop = [], page.viewport_size
    for state in tour(page, term):
        found += [f"{state}: {violation}" for violation in violations_in_both_themes(page)]
        page.set_viewport_size(PHONE)
        found += [f"{state} on a phone: {violation}" for violation in violations_at_rest(page)]
        if page.evaluate("document.documentElement.scrollWidth") > PHONE["width"]:
            found.append(f"{state} is wider than a phone")
        page.set_viewport_size(desktop)
    assert found == []
    assert term.owner.ask("GET", term.path)["assignments"][0]["options"]["unsigned"] == 50
