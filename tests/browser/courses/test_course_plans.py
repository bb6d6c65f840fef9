"""A course from a plan, its copy, the short form for an assignment, and the student view."""

import re
from datetime import datetime
from zoneinfo import ZoneInfo

from playwright.sync_api import expect

from tests.browser.axe import violations
from tests.browser.class_states import ask
from tests.browser.classes import paste_list
from tests.browser.course_pages import StaffPage, StudentPage, read_link, unfold_course_form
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


def test_three_week_course_with_a_roster_and_a_later_start_can_be_copied(new_context, server):
    page = new_context(1440, 900, timezone_id="Asia/Shanghai").new_page()
    staff = StaffPage(page)
    page.goto(server.url)
    expect(page.locator(".mainnav").get_by_role("link", name=re.compile("Teach|Classroom|Courses"))).to_have_count(1)
    page.get_by_role("link", name="Teach", exact=True).click()
    expect(page.get_by_role("button", name="Start the lecture")).to_be_visible()
    page.get_by_role("link", name="Create a course").click()
    page.get_by_label("Title of the course").fill("Planned")
    unfold_course_form(page)
    page.get_by_label("Your name").fill("Dr. Okafor")
    paste_list(page.get_by_label("Roster"), "Name,ID\nAmara Diallo,1\nBen Kowalski,2\n")
    expect(page.get_by_label("Time zone")).to_have_value("Asia/Shanghai")
    page.get_by_label("Time zone").select_option(ZONE)
    # A Thursday. Daylight saving time begins during the course.
    page.get_by_label("First day").fill("2041-03-21")
    page.get_by_label("Instructor key").fill(server.instructor_key)
    assert violations(page) == []
    staff.press("Create the course")
    staff.press("Link for students")
    assert read_link(page).endswith("/me")
    expect(page.get_by_text("0 of 2 students joined")).to_be_visible()
    expect(page.locator(".first-steps")).to_contain_text(f"Nothing is open yet. “{HOMEWORK}” opens on Thu, Mar 21")
    planned = schedule_of(page)
    assert (len(planned), sum(points for _, points in planned.values())) == (16, 100)
    assert planned["Lecture 2: Elections and replication"] == ("Mon 2041-03-25 10:00", 2)
    assert planned["Final quiz"] == ("Wed 2041-04-10 23:59", 15)
    expect(staff.item("Final quiz")).to_contain_text(re.compile(r"Due Wed, Apr 10, 11:59\sPM GMT\+2"))

    staff.press(f"View as a student: {HOMEWORK}")
    expect(page.get_by_text("You're viewing this as a student.")).to_be_visible()
    expect(staff.item(HOMEWORK)).to_contain_text(re.compile(r"11:59\sPM GMT\+1 \(\w+ 06:59\sAM your time\)"))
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
    expect(page.get_by_text("come back to their answers when the acknowledged write is lost")).to_be_visible()
    expect(page.get_by_role("link", name="Grades")).to_have_count(1)
    expect(page.get_by_role("link", name=re.compile("traces", re.IGNORECASE))).to_have_count(1)
    page.get_by_role("button", name="End the lecture").dblclick()
    expect(page.get_by_role("button", name="Click again to end it")).to_be_visible()
    staff.come_back()

    staff.open("Settings")
    page.get_by_role("link", name="Copy for a new term").click()
    expect(page.get_by_label("Title of the course")).to_have_value("Planned")
    unfold_course_form(page)
    page.get_by_label("First day").fill("2042-01-09")
    page.get_by_role("checkbox", name=HOMEWORK).uncheck()
    page.get_by_label("Points for Final quiz").fill("27")
    page.get_by_label("Due date of Final quiz").fill("2042-01-20T12:00")
    staff.press("Create the course")
    copied = schedule_of(page)
    assert planned.keys() - copied.keys() == {HOMEWORK}
    assert copied["Lecture 6: Running a cluster"] == ("Mon 2042-01-27 10:00", 2)
    assert copied["Final quiz"] == ("Mon 2042-01-20 12:00", 27)
    staff.press("Open it now: Invent Raft")
    expect(page.locator(".first-steps li")).to_have_text(["Invent Raft"])


def test_a_title_is_enough_for_a_course_that_students_can_start_today(new_context, server):
    page, student = new_context(1366, 625).new_page(), StudentPage(new_context(360, 640).new_page())
    ask(page.request, server.url, "/api/instructor", {"key": server.instructor_key})
    page.goto(f"{server.url}/courses")
    page.get_by_label("Title of the course").fill("Quick")
    expect(page.locator("#new-course").locator("input:visible, select:visible, textarea:visible")).to_have_count(3)
    page.keyboard.press("Enter")
    notice = page.locator(".first-steps")
    expect(notice.locator("li")).to_have_text([HOMEWORK, "Invent Raft"])
    expect(notice).to_contain_text("orbital-raft serve --class")

    student.page.goto(notice.get_by_text(re.compile("^http")).inner_text())
    student.page.get_by_label("Your name").fill("Amara Diallo")
    student.page.keyboard.press("Enter")
    expect(student.item(HOMEWORK)).to_be_visible()
    expect(student.page.locator(".mainnav [aria-current]")).to_have_count(0)
    student.press(f"Start: {HOMEWORK}")
    student.page.get_by_role("link", name="Start: FLP").click()
    expect(student.page.get_by_role("group", name="Homework")).to_contain_text(re.compile(r"^\s*Homework 1"))

    StaffPage(page).open("Gradebook")
    expect(page.get_by_role("columnheader", name="Project 1: Elect a leader")).to_be_visible()
    expect(page.get_by_role("columnheader").last).to_be_in_viewport(ratio=1)
    expect(page.locator(".students thead b", has_text="Project 1")).to_have_text("Project 1")
    StaffPage(page).open("Assignments")
    expect(StaffPage(page).item(HOMEWORK)).to_be_visible()
    expect(notice).to_have_count(0)


def test_homework_needs_only_a_lesson_and_can_be_duplicated(page, server):
    course, staff = create_course(Visitor(page, server), projects=0), StaffPage(page)
    page.goto(f"{server.url}/courses/{course}#assignments/new/homework")
    page.get_by_label("Lesson", exact=True).select_option(label="Invent Raft")
    expect(page.get_by_role("group", name="Scenarios").get_by_role("checkbox", checked=True)).to_have_count(9)
    page.get_by_label("Lesson", exact=True).select_option(label="The Raft algorithm")
    expect(page.get_by_label("Title")).to_have_value("The Raft algorithm")
    expect(page.get_by_label("Points in the gradebook")).to_be_visible()
    expect(page.locator(".workload")).to_contain_text("Who can win")
    total, lab, reading, solving = map(int, re.findall(r"\d+", page.locator(".workload b").inner_text()))
    assert total == lab + reading + solving
    assert reading > 20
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

    staff.open("Lessons")
    page.get_by_role("button", name="Write").first.click()
    expect(page.get_by_text("Fill in the form, then publish it.")).to_be_visible()
    expect(page.locator("[aria-invalid=true]")).to_have_count(0)


def test_schedule_keeps_edits_and_makes_room_for_a_holiday(new_context, server):
    page = new_context(1440, 900, timezone_id=ZONE).new_page()
    page.goto(f"{server.url}/courses")
    page.get_by_label("Title of the course").fill("Planned")
    unfold_course_form(page)
    page.get_by_label("Instructor key").fill(server.instructor_key)
    summary, quiz = page.get_by_text("Besides the lectures"), page.get_by_role("listitem").filter(has_text="Final quiz")
    hours = float(re.search(r"about ([\d.]+) h", summary.inner_text())[1])
    page.get_by_role("checkbox", name="Project 2").uncheck()
    expect(summary).to_contain_text(f"about {hours - 6:g} h")
    page.get_by_label("Points for Final quiz").fill("30")
    page.get_by_label("Due date of Final quiz").fill("2041-04-06T12:00")
    page.get_by_label("First day").fill("2041-04-08")
    expect(quiz).to_contain_text(re.compile("Sat.*This is before the first day"))
    expect(page.get_by_role("status").filter(has_text="Check the schedule: 1 date has a warning.")).to_be_visible()
    page.get_by_label("First day").fill("2041-03-18")
    expect(quiz).not_to_contain_text("before the first day")

    third = "Lecture 3: Who may lead"
    page.get_by_label(f"Date of {third}").fill("2041-04-01T10:00")
    StaffPage(page).press(f"Move all later ones too: {third}")
    assert violations(page) == []
    StaffPage(page).press("Create the course")
    planned = schedule_of(page)
    assert "Project 2: Replicate the log" not in planned
    assert planned[HOMEWORK][0] == "Wed 2041-03-20 23:59"
    assert planned[third][0] == "Mon 2041-04-01 10:00"
    assert planned["Lecture 4: Why Raft is safe"][0] == "Wed 2041-04-03 10:00"
    assert planned["Final quiz"] == ("Sat 2041-04-13 12:00", 30)


def test_planned_lecture_leads_through_its_own_scenarios(page, server):
    course, staff = create_course(Visitor(page, server), projects=0), StaffPage(page)
    options = {"lesson": "the-raft-algorithm", "scenarios": ["split-votes"]}
    ask(
        page.request,
        server.url,
        f"/api/courses/{course}/assignments",
        {"kind": "homework", "title": "HW", "options": options},
    )
    page.goto(f"{server.url}/courses/{course}#assignments/new/lecture")
    page.get_by_label("First scenario").select_option("the-raft-algorithm/an-election")
    planned = ["the-raft-algorithm/the-path-of-one-write", "capstone/the-careless-voter"]
    for each in planned:
        staff.press("Add a scenario")
        page.get_by_label("Then", exact=True).last.select_option(each)
    staff.finish_assignment("Leader election")
    staff.press("Start lecture: Leader election")
    staff.press("End the lecture")
    staff.press("Click again to end it for everybody")
    expect(page.get_by_text("The lecture is over")).to_be_visible()
    staff.come_back()
    staff.press("Start lecture: Leader election")

    choice, dialog = page.get_by_label("To", exact=True), page.get_by_role("dialog")
    for proposed, chosen, title in [
        (planned[0], "the-raft-algorithm/split-votes", "Split votes"),
        (planned[0], planned[0], "Log replication"),
        (planned[1], planned[1], "The careless voter"),
    ]:
        staff.press("Next scenario")
        expect(choice).to_have_value(proposed)
        choice.select_option(chosen)
        expect(dialog.get_by_text("It is graded in “HW”")).to_have_count(int(chosen != proposed))
        staff.press("Take the class there")
        expect(page.get_by_role("heading", level=1)).to_contain_text(title)
    staff.press("Next scenario")
    expect(dialog).to_contain_text("No more scenarios are planned")
