"""A course from a plan, its copy, the short form for an assignment, and the student view."""

import re
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest
from playwright.sync_api import expect

from tests.browser.axe import violations
from tests.browser.course_pages import StaffPage, read_link
from tests.browser.course_states import create_course
from tests.browser.lab import Lab
from tests.browser.states import Visitor

ZONE = "Europe/Berlin"
HOMEWORK = "Homework 1: What consensus cannot promise"
LECTURE = "Lecture 1: Why consensus is hard"


def schedule_of(page):
    """Return the local date and the points of each assignment of the open course."""
    page.wait_for_url("**/courses/*")
    assignments = page.request.get(page.url.partition("#")[0].replace("/courses/", "/api/courses/")).json()[
        "assignments"
    ]
    return {
        each["title"]: (
            datetime.fromtimestamp(each["due"] or each["options"]["starts"], ZoneInfo(ZONE)).strftime("%a %F %R"),
            each["possible"],
        )
        for each in assignments
    }


def test_three_week_course_takes_eight_clicks_and_entries_and_can_be_copied(new_context, server):
    page = new_context(1440, 900, timezone_id=ZONE).new_page()
    staff = StaffPage(page)
    page.goto(server.url)
    expect(page.locator(".mainnav").get_by_role("link", name=re.compile("Teach|Classroom|Courses"))).to_have_count(1)
    page.get_by_role("link", name="Teach", exact=True).click()
    expect(page.get_by_role("link", name="Start a lecture now")).to_be_visible()
    page.get_by_label("Title of the course").fill("Planned")
    page.get_by_label("Your name").fill("Dr. Okafor")
    page.get_by_label("Roster").fill("Name,ID\nAmara Diallo,1\nBen Kowalski,2\n")
    # A Thursday. Daylight saving time begins during the course.
    page.get_by_label("First day").fill("2041-03-21")
    page.get_by_label("Instructor key").fill(server.instructor_key)
    assert violations(page) == []
    staff.press("Create the course")
    staff.press("Link for students")
    assert read_link(page).endswith("/me")
    expect(page.get_by_text("0 of 2 students joined")).to_be_visible()
    planned = schedule_of(page)
    assert (len(planned), sum(points for _, points in planned.values())) == (12, 100)
    assert planned["Lecture 2: Elections and replication"] == ("Mon 2041-03-25 10:00", 2)
    assert planned["Final quiz"] == ("Wed 2041-04-10 23:59", 15)

    staff.press(f"View as a student: {HOMEWORK}")
    expect(page.get_by_text("You are viewing this as a student.")).to_be_visible()
    staff.press(f"Start: {HOMEWORK}")
    expect(page.get_by_role("link", name="Start: FLP")).to_be_visible()
    staff.come_back()
    page.get_by_role("link", name="Leave the student view").click()
    staff.press(f"View as a student: {LECTURE}")
    page.wait_for_url("**/me")
    student_view = page.url
    staff.press(f"Join: {LECTURE}")
    Lab(page).ready()
    page.goto(student_view)
    page.get_by_role("link", name="Leave the student view").click()
    staff.press(f"Start lecture: {LECTURE}")
    expect(page.get_by_text("come back to their answers after the split brain")).to_be_visible()
    expect(page.locator("#class").get_by_text(re.compile("^Grade"))).to_have_text(["Grades"])
    page.get_by_role("button", name="End the class").dblclick()
    expect(page.get_by_role("button", name="Click again to end it")).to_be_visible()
    staff.press("Grades")
    page.wait_for_url("**/courses/*#gradebook")

    staff.open("Settings")
    page.get_by_role("link", name="Copy for a new term").click()
    expect(page.get_by_label("Title of the course")).to_have_value("Planned")
    page.get_by_label("Your name").fill("Dr. Okafor")
    page.get_by_label("First day").fill("2042-01-09")
    page.get_by_role("checkbox", name=HOMEWORK).uncheck()
    page.get_by_label("Points for Final quiz").fill("27")
    page.get_by_label("Due date of Final quiz").fill("2042-01-20T12:00")
    staff.press("Create the course")
    copied = schedule_of(page)
    assert planned.keys() - copied.keys() == {HOMEWORK}
    assert copied["Lecture 6: Running a cluster"] == ("Mon 2042-01-27 10:00", 2)
    assert copied["Final quiz"] == ("Mon 2042-01-20 12:00", 27)


@pytest.mark.smoke("course")
def test_homework_needs_only_a_lesson_and_can_be_duplicated(page, server):
    course, staff = create_course(Visitor(page, server), projects=0), StaffPage(page)
    page.goto(f"{server.url}/courses/{course}#assignments/new/homework")
    page.get_by_label("Lesson", exact=True).select_option(label="The Raft algorithm")
    expect(page.get_by_label("Title")).to_have_value("The Raft algorithm")
    expect(page.get_by_label("Points in the gradebook")).to_be_hidden()
    expect(page.locator(".workload")).to_contain_text("Who can win")
    total, lab, solving = map(int, re.findall(r"\d+", page.locator(".workload b").inner_text()))
    assert total == lab + solving
    assert solving > 30
    for box in page.get_by_role("checkbox").all()[1:]:
        box.uncheck()
    expect(page.locator(".workload")).not_to_contain_text("Who can win")
    staff.finish_assignment("Leader election")

    page.get_by_role("link", name="Edit: Leader election").click()
    page.get_by_role("link", name="Duplicate").click()
    staff.finish_assignment("Leader election (copy)")
    first, second = page.request.get(f"{server.url}/api/courses/{course}").json()["assignments"]
    assert all(first[name] == second[name] for name in ("options", "weights", "due", "closes"))
    assert first["target"] != second["target"]

    staff.open("Material")
    page.get_by_role("button", name="Write").first.click()
    expect(page.get_by_text("Fill in the form, and then publish it.")).to_be_visible()
    expect(page.locator("[aria-invalid=true]")).to_have_count(0)
