"""Functions that bring a page into each state of a course, for the accessibility tests. Each continues the last."""

from __future__ import annotations

import time
from typing import Final

from tests.browser.class_states import LESSON, ask
from tests.browser.course_pages import StaffPage, StudentPage, submit_dialog
from tests.browser.states import State, Visitor

DAY_S: Final = 86_400


def create_course(
    visitor: Visitor, roster: str = "Name,ID\nAmara Diallo,1\nBen Kowalski,2\n", projects: int = 1
) -> str:
    """Create a course with the instructor key, and return its ID."""
    request, url, now = visitor.page.context.request, visitor.server.url, int(time.time())
    ask(request, url, "/api/instructor", {"key": visitor.server.instructor_key})
    body = {"title": "Distributed Systems", "owner": "Dr. Okafor", "ends": now + 90 * DAY_S, "roster": roster}
    course = ask(request, url, "/api/courses", {**body, "asks": "name"})["id"]
    for number in range(1, projects + 1):
        project = {
            "kind": "project",
            "title": f"Project {number}",
            "due": now + DAY_S,
            "options": {"trust_reports": True},
        }
        ask(request, url, f"/api/courses/{course}/assignments", project)
    return course


def course_list(visitor: Visitor) -> None:
    course = create_course(visitor)
    lecture = {"kind": "lecture", "title": "Lecture 1", "options": LESSON}
    ask(visitor.page.context.request, visitor.server.url, f"/api/courses/{course}/assignments", lecture)
    visitor.go("/courses")
    visitor.see("Create the course")


def assignments(visitor: Visitor) -> None:
    visitor.page.get_by_role("link", name="Distributed Systems").first.click()
    visitor.see("Start lecture")


def new_quiz(visitor: Visitor) -> None:
    StaffPage(visitor.page).begin_assignment("Quiz", "Quiz 1")


def gradebook(visitor: Visitor) -> None:
    StaffPage(visitor.page).open("Gradebook")
    visitor.see("Amara Diallo")


def correction(visitor: Visitor) -> None:
    visitor.page.get_by_role("link", name="Amara Diallo").click()
    StaffPage(visitor.page).press("Correct or comment: Project 1")


def one_student(visitor: Visitor) -> None:
    StaffPage(visitor.page).press("Correct or comment: Project 1")
    submit_dialog(visitor.page, "Save", Points="3", Comment="Shown in the office hour.")
    visitor.see("entered this score")


def changes(visitor: Visitor) -> None:
    StaffPage(visitor.page).open("Changes")
    visitor.see("Created the course")


def identify(visitor: Visitor) -> None:
    visitor.page.goto(visitor.page.url.partition("#")[0] + "/me")
    visitor.see("Enter the course")


def own_page(visitor: Visitor) -> None:
    student = StudentPage(visitor.page)
    student.identify("Amara Diallo")
    student.item("Project 1").get_by_text("Points and feedback").click()


_TOUR: Final = (course_list, assignments, new_quiz, gradebook, correction, one_student, changes, identify, own_page)
COURSE: Final[dict[str, tuple[State, ...]]] = {"course": _TOUR}
COURSE_ON_A_PHONE: Final[dict[str, tuple[State, ...]]] = {"course": (course_list, assignments, identify, own_page)}
