"""A platform's context is a course: its learners are the roster, and its teachers the staff."""

from __future__ import annotations

import pytest

from app.teaching.lti import roster_sync
from app.teaching.lti.roles import ADMINISTRATORS, ASSISTANT, MEMBERSHIP, TEST_USER, staff_role
from tests.app.waiting import wait_until
from tests.lti.launches import Browser
from tests.lti.school import CLAIM, Member
from tests.lti.students import ELECTION, course_api, launch

ADMINISTRATOR = ADMINISTRATORS[0]
LEARNER, INSTRUCTOR = f"{MEMBERSHIP}#Learner", f"{MEMBERSHIP}#Instructor"


@pytest.mark.parametrize(
    ("roles", "expected"),
    [
        ([LEARNER, ADMINISTRATOR], None),
        ([LEARNER, ASSISTANT], None),
        ([LEARNER, f"{MEMBERSHIP}#Administrator"], None),
        ([f"{MEMBERSHIP}/Learner#NonCreditLearner", ADMINISTRATOR], None),
        ([f"{MEMBERSHIP}#Mentor", ADMINISTRATOR], None),
        (["Learner", ADMINISTRATOR], None),
        ([LEARNER, INSTRUCTOR], "owner"),
        ([ASSISTANT], "assistant"),
        ([INSTRUCTOR, ASSISTANT], "assistant"),
        ([f"{MEMBERSHIP}#ContentDeveloper"], "owner"),
        ([ADMINISTRATOR], "owner"),
        ([], None),
    ],
)
def test_course_roles_decide_who_is_staff(roles, expected):
    assert staff_role(roles) == expected


def test_a_subject_is_one_roster_entry_on_all_links_and_devices(browser, lab, school):
    response = browser.launch("ada", "week-3")
    target = browser.assignment.target
    assert response.headers["location"] == f"/lab?homework={target}&scenario=an-election"
    own = browser.request("GET", f"/api/homework/{target}").json()
    assert (own["title"], own["you"]) == ("Week 3", "Ada Lovelace")
    school.link("week-4", "Week 4", ELECTION)
    Browser(lab, school).launch("ada", "week-4")
    school.people.append(Member("ada-2", "Ada Lovelace"))
    Browser(lab, school).launch("ada-2", "week-3")
    course = browser.course
    assert (course.title, course.platform) == ("Distributed systems", "School")
    assert [each.account for each in course.students.values()] == ["ada", "ada-2"]
    assert [each["assignment"]["title"] for each in browser.api("GET", "/me")["grades"]] == ["Week 3", "Week 4"]


def test_a_course_and_its_links_survive_a_restart(browser, lab):
    browser.launch("ada", "week-3")
    context, course = lab.context, browser.course
    before = context.connections.get(course.id)
    context.courses.unload(course.id)
    context.courses.load(course.id)
    after = context.connections.get(course.id)
    assert after is not before
    assert (after.resource_link(), after.links) == (before.resource_link(), before.links)
    browser.launch("ada", "week-3")
    assert len(browser.course.assignments) == len(browser.course.students) == 1


def test_all_links_of_a_course_share_one_cookie(browser, school):
    for week in range(5):
        school.link(f"week-{week}", f"Week {week}", ELECTION)
        browser.launch("ada", f"week-{week}")
    lasting = [name for name in browser.cookies if not name.startswith("orbital-lti-")]
    assert lasting == [f"orbital-student-{browser.course.id}"]


def test_only_the_platform_identifies_students(browser, lab, school):
    browser.launch("ada", "week-3")
    stranger, path = Browser(lab, school), f"/api/courses/{browser.course.id}"
    assert stranger.api("GET", "/welcome")["names"] == []
    assert stranger.request("POST", f"{path}/me", json={"identity": "Ben Stone", "sure": True}).status_code == 403
    code = lab.context.homework.find(browser.assignment.target).state.code
    assert stranger.request("POST", "/api/homework/begin", json={"code": code, "identity": "Ben"}).status_code == 403


def test_teachers_are_staff_of_their_own_course_only(browser, lab, school):
    response = browser.launch("okafor", "week-3")
    path = f"/api/courses/{browser.course.id}"
    assert response.headers["location"] == f"/courses/{browser.course.id}"
    assert browser.api("GET")["you"]["role"] == "owner"
    # Only the server's instructor may get the signing key, because it covers every course.
    autograder = browser.request("GET", f"/api/homework/{browser.assignment.target}/autograder")
    assert autograder.json()["code"] == "instructor_only"
    other, student = Browser(lab, school), Browser(lab, school)
    other.launch("okafor", "week-3", lambda claims: claims[f"{CLAIM}context"].update(id="course-8"))
    student.launch("ada", "week-3")
    actions = f"{path}/assignments/{browser.assignment.id}/platform"
    for client in (other, student, Browser(lab, school)):
        for url in (f"{path}/gradebook", f"{path}/platform", f"/api/homework/{browser.assignment.target}/results"):
            assert client.request("GET", url).json()["code"] == "staff_only"
        bodies = {"resend": {"refusal": ""}, "dismiss": {"warning": "copied"}, "column": {}, "replace": {}}
        for action, body in bodies.items():
            assert client.request("POST", f"{actions}/{action}", json=body).json()["code"] == "staff_only"


@pytest.mark.slow
def test_the_roster_fills_the_roster_with_students_only(served, school, monkeypatch):
    monkeypatch.setattr(roster_sync, "MAX_AGE_FOR_STAFF_S", 0)
    monkeypatch.setattr(roster_sync, "RETRY_S", 0)
    school.people += [
        Member("parent", "An Observer", "Mentor"),
        Member("test", "Test Student", other_roles=(TEST_USER,)),
        Member("tutor", "A Tutor", "Instructor", listed_as="Learner"),
    ]
    teacher = launch(served, school, "okafor", "week-3")

    def roster():
        rows = teacher.ask("GET", f"{course_api(served)}/gradebook")["students"]
        return sorted((row["name"], row["dropped"]) for row in rows)

    wait_until(lambda: roster() == [("A Tutor", False), ("Ada Lovelace", False), ("Ben Stone", False)])
    # The test student may try a link, although the list never has them.
    trial = launch(served, school, "test", "week-3")
    school.people = [each for each in school.people if each.id != "ben"]
    expected = [("Ada Lovelace", False), ("Ben Stone", True), ("Test Student", False)]
    wait_until(lambda: launch(served, school, "tutor", "week-3") and roster() == expected)
    assert trial.ask("GET", f"{course_api(served)}/me")["student"]["name"] == "Test Student"
