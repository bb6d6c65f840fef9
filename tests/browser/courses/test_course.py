"""A small course from its creation to the export of its grades, a project, and the gradebook of a large course."""

from __future__ import annotations

import csv
import json
import re
from pathlib import Path
from typing import Final
from urllib.parse import urljoin

import pytest
from playwright.sync_api import Page, expect

from tests.browser.classes import (
    ASKS,
    STANDS,
    Dashboard,
    Person,
    answer,
    close_vote,
    paste_list,
    present,
    time_out_s4,
)
from tests.browser.conftest import LIMIT_S, NewContext, Server
from tests.browser.course_pages import (
    StaffPage,
    StudentPage,
    accept_preview,
    read_link,
    submit_dialog,
    unfold_course_form,
)
from tests.browser.course_states import create_course
from tests.browser.lab import Lab
from tests.browser.states import Visitor
from tests.courses.term import report

MARKUP: Final = "<b>Eve</b> & <img src=x>"
ROSTER: Final = f"Name,ID\nWei Zhang,1001\nWei Zhang,1002\n{MARKUP},1003\n"
WEI: Final = "Wei Zhang (1001)"
NAMESAKE: Final = "Wei Zhang (1002)"
COMMENT: Final = "Your <i>second</i> run was right."


def plan(page: Page, server: Server) -> StaffPage:
    """Create the course with two lectures, homework and a quiz."""
    page.goto(server.url)
    page.get_by_role("link", name="Teach", exact=True).click()
    page.get_by_role("link", name="Create a course").click()
    page.get_by_label("Start with").select_option(label="An empty course")
    page.get_by_label("Title of the course").fill("CS 451")
    unfold_course_form(page)
    page.get_by_label("Your name").fill("Dr. Okafor")
    paste_list(page.get_by_label("Roster"), ROSTER)
    page.get_by_label("Instructor key").fill(server.instructor_key)
    owner = StaffPage(page)
    owner.press("Create the course")
    for title in ("Lecture 1", "Lecture 2"):
        owner.begin_assignment("Lecture", title)
        page.get_by_label("First scenario").select_option(label="Leader election")
        owner.finish_assignment(title)

    owner.begin_assignment("Homework", "Week 1")
    page.get_by_label("Lesson", exact=True).select_option(label="The Raft algorithm")
    for box in page.get_by_role("checkbox").all()[1:]:
        box.uncheck()
    page.get_by_label("Points in the gradebook").fill("100")
    owner.finish_assignment("Week 1")

    owner.begin_assignment("Quiz", "Quiz 1")
    page.get_by_label("Type of problem", exact=True).select_option("who-can-win")
    expect(page.get_by_text("from the lab's log editor")).to_contain_text("Who can win?")
    page.get_by_label("How many").fill("1")
    owner.unfold()
    page.get_by_label("Points in the gradebook").fill("20")
    owner.finish_assignment("Quiz 1")
    return owner


def invite_assistant(owner: StaffPage, page: Page) -> StaffPage:
    owner.open("Staff")
    owner.press("Invite someone")
    submit_dialog(owner.page, "Create the invitation", Name="Tariq")
    page.goto(read_link(owner.page))
    owner.open("Assignments")
    assistant = StaffPage(page)
    for part, owners_only in (("Staff", "Invite someone"), ("Settings", "Delete the course now")):
        assistant.open(part)
        expect(page.get_by_role("heading", name=part, exact=True)).to_be_visible()
        expect(page.get_by_role("button", name=owners_only)).to_have_count(0)
    assistant.open("Assignments")
    return assistant


def lecture(staff: StaffPage, title: str, answers: dict[StudentPage, re.Pattern[str]]) -> None:
    """Ask the scenario's first question, and end the lecture. Students join from their page or by the code."""
    staff.press(f"Start lecture: {title}")
    dashboard = Dashboard(staff.page)
    expect(dashboard.students).to_be_visible()
    presenter = present(staff.page)
    for student, option in answers.items():
        if option is STANDS:
            student.page.reload()
            student.press(f"Join: {title}")
        else:
            student.page.goto(urljoin(student.page.url, f"/join#{dashboard.code}"))
        answer(Person(student.page, Lab(student.page)), option)
    expect(presenter.lab.lesson).to_contain_text(f"{len(answers)} of {len(answers)} answered")
    close_vote(presenter)
    time_out_s4(presenter)
    presenter.page.close()
    staff.press("End the lecture")
    staff.page.keyboard.press("Enter")
    for user in (*answers, staff):
        user.come_back()
    expect(staff.item(title)).to_contain_text("Ended")


def do_homework(student: StudentPage) -> None:
    page = student.page
    student.press("Start: Week 1")
    page.get_by_role("link", name="Start: Leader election").click()
    answer(Person(page, Lab(page)), STANDS)
    page.get_by_role("button", name="timer expire").click()
    expect(page.get_by_text("You were right")).to_be_attached()
    links = page.get_by_role("banner").get_by_role("link").evaluate_all("links => links.map(link => link.pathname)")
    assert all(path == "/homework" or path.endswith("/me") for path in links)
    student.press("Hand in")
    expect(page.get_by_text("Your work is handed in.").first).to_be_attached()
    page.get_by_role("navigation", name="Breadcrumb").get_by_role("link", name="Week 1").click()
    student.come_back()


def take_quiz(student: StudentPage) -> None:
    page = student.page
    student.press("Start: Quiz 1")
    page.get_by_role("link", name=re.compile("^Start")).click()
    page.locator(".problem-picture input").first.check()
    page.locator("[data-does=check]").click()
    expect(page.locator(".problem-sent")).to_be_visible()
    page.locator("#back").click()
    expect(student.item("Quiz 1")).to_contain_text("Score after it closes")


def score_of(student: StudentPage, title: str) -> str:
    return student.item(title).locator(".grade-score b").inner_text().split(" / ")[0]


@pytest.mark.slow
@pytest.mark.timeout(3 * LIMIT_S)
def test_a_small_course(page: Page, new_context: NewContext, server: Server, tmp_path: Path, watch) -> None:
    owner = plan(page, server)
    assistant = invite_assistant(owner, new_context().new_page())
    owner.press("Link for students")
    link = read_link(page)

    # One of the namesakes enters the wrong ID first.
    wei, namesake = (StudentPage(new_context().new_page()) for _ in range(2))
    namesake.page.goto(link)
    namesake.enter_id("1001")
    namesake.press("This isn't me")
    submit_dialog(namesake.page, "Choose again")
    namesake.enter_id("1002")
    wei.page.goto(link)
    wei.enter_id("1001")

    lecture(owner, "Lecture 1", {wei: STANDS, namesake: ASKS})
    lecture(assistant, "Lecture 2", {wei: STANDS})
    do_homework(wei)

    # Wei takes the quiz on a phone, and later finds the course again from its home page.
    wei.press("Continue on another device")
    phone = StudentPage(new_context(390, 844, has_touch=True, is_mobile=True).new_page())
    phone.page.goto(read_link(wei.page))
    expect(phone.item("Lecture 1")).to_contain_text("10 / 10")
    assert "token" not in phone.page.url
    take_quiz(phone)
    phone.page.goto(server.url)
    phone.page.get_by_role("region", name="Your courses").get_by_role("link", name="CS 451").click()
    homework = score_of(phone, "Week 1")
    assert 0 < float(homework) < 20

    # The assistant extends the namesake's homework and corrects a score. Then the owner closes both assignments.
    assistant.open("Gradebook")
    assistant.page.get_by_role("link", name=NAMESAKE).click()
    assistant.press("Extend: Week 1")
    submit_dialog(assistant.page, "Save", Reason="Illness")
    assistant.press("Correct or comment: Lecture 1")
    submit_dialog(assistant.page, "Save", Points="7.5", Comment=COMMENT)
    for title in ("Week 1", "Quiz 1"):
        page.get_by_role("link", name=f"Edit: {title}").click()
        owner.press("Close now")
        page.get_by_role("dialog").get_by_role("button", name="Close now").click()
        accept_preview(page, watch, "would have missing work")
        expect(owner.item(title)).to_contain_text("Closed")

    namesake.page.reload()
    expect(namesake.page.get_by_role("region", name="Open now").get_by_role("heading", level=3)).to_have_text(
        ["Week 1"]
    )
    expect(namesake.item("Week 1")).to_contain_text("Tariq extended the due date")
    expect(namesake.item("Lecture 1")).to_contain_text(f"Tariq corrected the score, which was 0.{COMMENT}")
    wei.page.reload()
    quiz = score_of(wei, "Quiz 1")
    wei.item("Week 1").get_by_text("Points and feedback").click()
    expect(wei.item("Week 1")).to_contain_text("Generated problems make up 80% of the points")
    expect(wei.item("Week 1").get_by_role("table")).to_contain_text("Leader election")

    owner.open("Gradebook")
    expect(owner.cells(WEI)).to_have_text([re.compile(r"\d"), "10", "10", homework, quiz])
    expect(owner.cells(NAMESAKE)).to_have_text(["7.5", "7.5corrected", "Missing", "Not startedextended", "Missing"])
    expect(owner.cells(MARKUP)).to_have_text(["0", *["Missing"] * 4])
    owner.press("Export")
    with page.expect_download() as download:
        submit_dialog(page, "Download")
    download.value.save_as(tmp_path / "grades.csv")
    rows = list(csv.DictReader((tmp_path / "grades.csv").read_text(encoding="utf-8-sig").splitlines()))
    assert {row["ID"]: [row[title] for title in ("Lecture 1", "Lecture 2", "Week 1", "Quiz 1")] for row in rows} == {
        "": ["10", "10", "100", "20"],
        "1001": ["10", "10", homework, quiz],
        "1002": ["7.5", "0", "", "0"],
        "1003": ["0", "0", "0", "0"],
    }

    owner.cells(WEI).last.click()
    page.get_by_role("button", name="Show problem 1").click()
    expect(page.locator(".problem-verdict")).to_be_visible()
    # A stored score can have a rounding error.
    page.route("**/history?*", lambda route: route.fulfill(body=route.fetch().text().replace("7.5", "7.50000000001")))
    owner.open("Changes")
    expect(page.get_by_role("row").filter(has_text="Corrected")).to_contain_text(re.compile(r"Tariq.*1002.*7\.5(?!0)"))
    owner.open("Understanding")
    expect(page.get_by_text("From the graded problems of 1 student.")).to_be_visible()


def test_a_late_student_uploads_and_deletes_a_project(page: Page, new_context: NewContext, server: Server) -> None:
    url = f"{server.url}/courses/{create_course(Visitor(page, server))}"
    owner, student = StaffPage(page), StudentPage(new_context().new_page())
    page.goto(f"{url}#students")
    owner.press("Upload a roster")
    paste_list(page.get_by_label("Roster", exact=True), "Name,ID\nAmara Diallo,1\nChidi Eze,3\n")
    expect(page.get_by_role("dialog").get_by_role("listitem")).to_have_text(
        ["Not in this roster: 1", "New: 1", "Unchanged: 1"]
    )
    submit_dialog(page, "Save the roster")

    student.page.goto(f"{url}/me")
    student.identify("Chidi Eze")
    student.press("Hand in: Project 1")
    from_editor = json.dumps(json.loads(report("talk")) | {"source": {"my_raft.py": ""}})
    file = {"name": "report.json", "mimeType": "application/json", "buffer": from_editor.encode()}
    student.page.get_by_label("Report file").set_input_files(file)
    submit_dialog(student.page, "Hand in")
    expect(student.item("Project 1")).to_contain_text("unchecked")
    student.press("Delete my work")
    submit_dialog(student.page, "Ask my instructor")
    expect(student.page.get_by_text("It counts until they agree.")).to_be_visible()
    page.reload()
    expect(page.get_by_role("rowheader", name="Chidi Eze")).to_contain_text("Asks for deletion")
    owner.press("Approve")
    submit_dialog(page, "Delete the work")
    expect(page.get_by_role("rowheader", name="Chidi Eze")).to_contain_text("Work was deleted")
    # The button that had the focus is gone.
    expect(page.get_by_role("heading", name="Students")).to_be_focused()

    # The server sets this flag only in the last weeks before it deletes the course.
    page.route("**/api/courses/*", lambda route: route.fulfill(json=route.fetch().json() | {"expires_soon": True}))
    page.get_by_role("link", name="Chidi Eze").click()
    expect(page.get_by_text("This student's work was deleted on")).to_be_visible()
    expect(page.get_by_text("Keep an export of the gradebook")).to_be_visible()


def test_the_gradebook_of_a_large_course(page: Page, server: Server) -> None:
    roster = "Name,ID\nJosé Álvarez,9\n" + "".join(f"Student {number},{number}\n" for number in range(1000, 2999))
    course = create_course(Visitor(page, server), roster, projects=15)
    page.goto(f"{server.url}/courses/{course}#gradebook")
    expect(page.get_by_text("1–100 of 2,000 students")).to_be_visible()
    page.get_by_role("button", name="Next page").click()

    last = StaffPage(page).cells("Student 1198").last
    last.scroll_into_view_if_needed()
    expect(page.get_by_role("rowheader", name="Student 1198")).to_be_in_viewport()
    expect(page.get_by_role("columnheader", name="Project 15")).to_be_in_viewport()

    page.get_by_role("searchbox").fill("alvarez jose")
    expect(page.locator("tbody th")).to_have_text(["José Álvarez"])
    page.get_by_role("link", name="José Álvarez").press("Enter")
    expect(page.get_by_role("heading", name="José Álvarez")).to_be_focused()
    page.go_back()
    expect(page.get_by_role("searchbox")).to_have_value("alvarez jose")
