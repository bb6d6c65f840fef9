"""The lecture of docs/instructors/first-lecture.md, from creating the class to grades and homework."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Final

import pytest
from playwright.sync_api import Page, expect

from app.common.data import data_folder
from app.teaching.roster_files import people
from tests.browser.class_states import ask
from tests.browser.classes import (
    ASKS,
    STANDS,
    Dashboard,
    Person,
    answer,
    close_vote,
    expect_role,
    open_class,
    present,
    time_out_s4,
)
from tests.browser.conftest import LIMIT_S, NewContext, Server
from tests.browser.course_pages import StaffPage
from tests.browser.lab import Lab
from tests.grading.platforms import Canvas, Moodle
from tools.environment import ROOT
from tools.translations import extract

CLASS_LIST: Final = """Name,ID,Email
Amara Diallo,S1,amara@example.edu
Ben Kowalski,S2,ben@example.edu
Chidi Eze,S3,chidi@example.edu
Dana Haddad,S4,dana@example.edu
Emre Yilmaz,S5,emre@example.edu
"""
EXPORTED: Final = """Student,ID,SIS User ID,SIS Login ID,Section,Tuesday group (222)
    Points Possible,,,,,15
"Diallo, Amara",71,S1,amara,CS 101,
"Kowalski, Ben",72,S2,ben,CS 101,
"Eze, Chidi",73,S3,chidi,CS 101,
"Haddad, Dana",74,S4,dana,CS 101,
"Yilmaz, Emre",75,S5,emre,CS 101,
"""
"""A gradebook as exported by Canvas."""
USERS: Final = ("Amara", "Ben", "Chidi", "Dana", "Emre")
"""Moodle's users and their ID numbers."""
NOTE: Final = "Ask the class who told S4"
EXPLANATION: Final = "it increments its term (currentTerm), votes for itself"


def join(new_context: NewContext, address: str, name: str, *, on_a_phone: bool = False) -> Person:
    """Join through the link, with the ID that the class list has for a name."""
    page = (new_context(390, 844, has_touch=True, is_mobile=True) if on_a_phone else new_context()).new_page()
    page.goto(address)
    page.get_by_role("textbox", name="Your student ID").fill(CLASS_LIST.partition(name)[2].split(",")[1])
    page.get_by_role("button", name="Join").click()
    person = Person(page, Lab(page), name)
    person.lab.ready()
    return person


def counts_down(presenter: Person, student: Person) -> None:
    """Check that the presenter cannot answer, and that students see the countdown."""
    for students_only in ("Lock in answer", "Skip"):
        expect(presenter.lab.lesson.get_by_role("button", name=students_only, exact=True)).to_have_count(0)
    presenter.lab.lesson.get_by_role("button", name="60 s").click()
    expect(student.lab.lesson.get_by_role("timer")).to_be_visible()
    presenter.lab.lesson.get_by_role("button", name="Keep it open").click()
    expect(student.lab.lesson.get_by_role("timer")).to_be_hidden()


def comes_back_without_a_cookie(dashboard: Dashboard, dana: Person) -> None:
    """Readmit a student who has lost her cookie."""
    dana.page.context.clear_cookies()
    dashboard.page.bring_to_front()
    dashboard.do(dana.name, "Let in on another device")
    link = dashboard.page.get_by_role("dialog").get_by_text("/join#ticket=").text_content() or ""
    dashboard.page.get_by_role("button", name="Close", exact=True).click()
    dana.page.goto(link)
    expect(dana.standing("Following Dr. Okafor")).to_be_visible()


def grades(page: Page, folder: Path) -> tuple[dict[str, float], dict[str, float]]:
    """Return the grades that Moodle and Canvas would import."""
    page.get_by_role("link", name="Grades", exact=True).click()
    staff = StaffPage(page)
    users = [people.Person(name, f"S{at}", canvas_id=str(70 + at)) for at, name in enumerate(USERS, 1)]
    moodle, canvas = Moodle(users, {1: ("Lecture 3", 100)}), Canvas(users, {222: ("Tuesday group", 15)})
    moodle.load(staff.export_with_notes("Moodle"))
    (folder / "exported.csv").write_text(EXPORTED, encoding="utf-8")
    canvas.load(staff.export_with_notes("Canvas", folder / "exported.csv"))
    in_moodle, in_canvas = ({who.name: grade for (who, _), grade in each.grades.items()} for each in (moodle, canvas))
    return in_moodle, in_canvas


def homework(page: Page, new_context: NewContext, server: Server) -> None:
    """Create homework outside a course, and hand in part of it as Amara."""
    wanted = {"title": "Week 3", "lesson": "the-raft-algorithm", "scenarios": ["an-election"], "students": CLASS_LIST}
    made = ask(page.request, server.url, "/api/homework", wanted)
    page.goto(f"{server.url}/homework/results#{made['homework']}")
    page.get_by_role("button", name="Show the link").click()
    link = page.get_by_role("dialog").get_by_text("/homework#").text_content() or ""
    page.get_by_role("button", name="Close", exact=True).click()

    own = new_context(390, 844).new_page()
    own.goto(f"http://{link}")
    own.get_by_role("textbox", name="Your student ID").fill("S1")
    own.get_by_role("button", name="Begin").click()
    own.get_by_role("link", name="Start: Leader election").click()
    amara = Person(own, Lab(own), "Amara Diallo")
    amara.lab.ready()
    answer(amara, STANDS)
    time_out_s4(amara)
    own.get_by_role("button", name="Hand in", exact=True).click()
    expect(amara.lab.notices).to_contain_text("Your work is handed in.")
    page.reload()
    expect(page.get_by_role("row", name="Amara Diallo")).to_contain_text("1 of 11")
    expect(page.get_by_text("1 handed in, 4 not started.")).to_be_visible()


@pytest.mark.slow
@pytest.mark.timeout(3 * LIMIT_S)
def test_a_lecture_and_its_homework(page: Page, new_context: NewContext, server: Server, tmp_path: Path) -> None:
    dashboard = open_class(page, server, "Lecture 3", students=CLASS_LIST)
    link = f"{server.url}/join#{dashboard.code}"
    presenter = present(page)
    wall = Person(screen := page.context.new_page(), Lab(screen))
    wall.page.goto(server.url + (page.get_by_role("link", name="Open on projector").get_attribute("href") or ""))
    screen.get_by_role("button", name=f"Enlarge the code {dashboard.code}").click()
    expect(screen.get_by_role("dialog")).to_contain_text(link.removeprefix("http://"))
    expect(screen.get_by_role("img", name="QR code of the link")).to_be_in_viewport(ratio=1)
    screen.get_by_role("dialog").get_by_role("button", name="Close").click()
    amara, ben, chidi, dana = (
        join(new_context, link, name, on_a_phone=name.startswith("Ben"))
        for name in ("Amara Diallo", "Ben Kowalski", "Chidi Eze", "Dana Haddad")
    )

    # The class votes. Dana closes her browser meanwhile.
    expect(ben.page.locator('.opt [data-letter="A"]')).to_contain_text(STANDS)
    answer(amara, STANDS)
    answer(ben, ASKS)
    dana.page.goto("about:blank")
    page.bring_to_front()
    expect(dashboard.row("Dana Haddad")).to_contain_text("away")
    expect(page.get_by_role("region", name="Notes")).to_contain_text(NOTE)
    wall.page.bring_to_front()
    expect(wall.page.locator(".slide").get_by_text("2 of 4 answered")).to_be_visible()
    expect(wall.page.get_by_text(NOTE)).to_have_count(0)
    expect(wall.page.get_by_role("banner").get_by_text(link.rpartition("#")[2], exact=True)).to_be_visible()
    expect(wall.page.locator(".slide-prompt")).to_have_css("font-size", "30px")
    presenter.page.bring_to_front()
    counts_down(presenter, chidi)
    close_vote(presenter)
    late = join(new_context, link, "Emre Yilmaz")
    page.bring_to_front()
    expect(dashboard.poll).to_contain_text("1 didn't answer, 1 was away, 1 came later")
    expect(dashboard.poll.get_by_role("button", name="Hide from class")).to_be_visible()
    wall.page.bring_to_front()
    expect(wall.lab.lesson.get_by_role("listitem").filter(has_text=STANDS)).to_contain_text("1")
    expect(late.lab.lesson.get_by_text("The class moved on before you answered")).to_be_attached()
    presenter.page.bring_to_front()
    time_out_s4(presenter)
    expect(amara.lab.lesson.get_by_text("You were right")).to_be_attached()
    wall.page.bring_to_front()
    expect(wall.lab.server("S4")).to_have_attribute("aria-pressed", "true")
    expect(wall.page.locator(".slide").get_by_text("The ring is the election timer.")).to_be_visible()
    expect(amara.lab.lesson.get_by_text(EXPLANATION)).to_be_attached()
    comes_back_without_a_cookie(dashboard, dana)

    # Chidi raises a hand, explores alone, and is given control.
    chidi.page.get_by_role("button", name="Raise hand").click()
    expect(dashboard.row("Chidi Eze")).to_contain_text("hand up")
    chidi.page.get_by_role("button", name="Explore alone").click()
    expect(chidi.standing("Exploring alone")).to_be_visible()
    dashboard.do("Chidi Eze", "Hand over control")
    expect(chidi.standing("You have control")).to_be_visible()
    # Number keys work only once the class's room has loaded.
    expect(chidi.lab.server("S5")).to_be_visible()
    chidi.page.keyboard.press("5")
    chidi.page.keyboard.press("c")
    expect_role(amara, "S5", "down")

    # The presenter asks an ad hoc question.
    page.get_by_role("button", name="Ask a question").click()
    page.get_by_role("textbox", name="Question", exact=True).fill("Shall we go on?")
    page.get_by_role("button", name="Ask", exact=True).click()
    ben.page.get_by_role("button", name="Yes").click()
    expect(dashboard.poll).to_contain_text("1 of 5 answered")

    moodle, canvas = grades(page, tmp_path)
    assert moodle == canvas == {"Amara": 1, "Ben": 0, "Chidi": 0, "Dana": 0, "Emre": 0}
    homework(page, new_context, server)


@pytest.mark.slow
def test_every_button_in_the_guide_exists() -> None:
    guide = (ROOT / "docs/instructors/first-lecture.md").read_text(encoding="utf-8")
    (scenario,) = data_folder("lessons").glob("*/*-an-election/scenario.md")
    actions = re.findall(r"\[([^]]+)]\{", scenario.read_text(encoding="utf-8"))
    buttons = {" ".join(bold.split()) for bold in re.findall(r"\*\*([^*]+)\*\*", guide)}
    assert "Close the vote" in buttons
    assert buttons - {*actions, *(message.id for message in extract())} == set()
