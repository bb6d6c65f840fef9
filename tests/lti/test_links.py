"""A resource link is an assignment, which follows the link when it is edited, copied or given another date."""

from __future__ import annotations

import time
from datetime import UTC, datetime

import pytest

from app.common.settings import DAY_S
from tests.lti.launches import Browser, code_of
from tests.lti.students import ELECTION

NOW = int(time.time())
NEXT_WEEK = NOW + 7 * DAY_S
LECTURE = {**ELECTION, "opens": "class"}


@pytest.fixture
def teacher(browser, lab, school):
    return Browser(lab, school)


@pytest.fixture
def other_scenario(lab):
    return lab.context.catalogue.lesson(ELECTION["lesson"]).scenarios[-1].id


def status(teacher):
    (link,) = teacher.api("GET", "/platform")["links"]
    return link


def iso(seconds):
    return datetime.fromtimestamp(seconds, UTC).isoformat().replace("+00:00", "Z")


@pytest.mark.slow
def test_a_link_follows_new_content_until_a_student_starts(browser, teacher, school, other_scenario):
    browser.launch("ada", "week-3")
    school.links["week-3"].custom |= {"scenario": other_scenario, "due": str(NEXT_WEEK)}
    assert browser.launch("ada", "week-3").headers["location"].endswith(f"&scenario={other_scenario}")
    (assignment,) = browser.course.assignments.values()
    assert assignment.due == NEXT_WEEK


def test_staff_decide_about_new_content_after_a_student_has_started(browser, teacher, school, other_scenario):
    browser.launch("ada", "week-3")
    first = browser.assignment
    assert browser.request("POST", f"/api/homework/{first.target}/room", json={"scenario": "an-election"}).is_success
    school.links["week-3"].custom["scenario"] = other_scenario
    assert browser.launch("ada", "week-3").headers["location"].endswith("&scenario=an-election")
    teacher.launch("okafor", "week-3")
    assert status(teacher)["edited"]

    teacher.api("POST", f"/assignments/{first.id}/platform/replace", {})
    assert not status(teacher)["edited"]
    assert browser.launch("ada", "week-3").headers["location"].endswith(f"&scenario={other_scenario}")
    assert [each["status"] for each in browser.api("GET", "/me")["grades"]] == ["started", "none"]
    assert [each.title for each in browser.course.assignments.values()] == ["Week 3 (old)", "Week 3"]


def test_a_change_on_the_course_page_lasts_until_the_link_changes_that_setting(teacher, school):
    teacher.launch("okafor", "week-3")
    assignment, link = teacher.assignment, school.links["week-3"]
    teacher.api("PATCH", f"/assignments/{assignment.id}", {"due": NEXT_WEEK, "late_per_day": 5})
    link.title, link.custom["late_per_day"] = "Elections", "20"
    teacher.launch("okafor", "week-3")
    assert (assignment.title, assignment.due, assignment.late_per_day) == ("Elections", NEXT_WEEK, 20)


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("2077-01-15", "2077-01-15T23:59:59Z"),
        ("2077-01-15T12:00+01:00", "2077-01-15T11:00:00Z"),
        ("2077-01-15 12:00", "2077-01-15T12:00:00Z"),
        ("4000000000", "2096-10-02T07:06:40Z"),
        ("$Canvas.assignment.dueAt", None),
    ],
)
@pytest.mark.slow
def test_a_due_date_is_parsed(typed, expected, teacher, school):
    school.link("dated", "Dated", {**ELECTION, "due": typed}, maximum=100)
    teacher.launch("okafor", "dated")
    due = teacher.assignment.due
    assert (due and iso(due), status(teacher)["warnings"]) == (expected, [])


@pytest.mark.slow
def test_an_unreadable_date_or_penalty_is_refused_by_name(browser, teacher, school):
    mistakes = [("due", each) for each in ("15.1.2077", "20770115", "9" * 30)]
    mistakes += [("late_per_day", each) for each in ("ten", "2,5", "-5", "1e1")]
    settings = {**ELECTION, "due": str(NEXT_WEEK), "late_per_day": " 12.5 %"}

    def assert_refused(who, user):
        for name, value in mistakes:
            school.link("dated", "Dated", settings | {name: value}, maximum=100)
            page = who.launch(user, "dated")
            assert (code_of(page), f"parameter {name} " in page.text) == ((422, "unreadable_parameter"), True)

    assert_refused(browser, "ada")
    school.link("dated", "Dated", settings, maximum=100)
    browser.launch("ada", "dated")
    assert_refused(teacher, "okafor")
    assert browser.launch("ada", "dated").status_code == 303
    assert (browser.assignment.due, browser.assignment.late_per_day) == (NEXT_WEEK, 12.5)


def test_a_copied_link_drops_last_terms_date(browser, teacher, school):
    teacher.launch("okafor", "week-3")
    original = teacher.course
    key = teacher.lab.context.connections.get(original.id).resource_link().course_id
    school.context = "next-year"
    custom = {**ELECTION, "due": str(NOW - 300 * DAY_S), "late_per_day": "10", "course_key": key}
    school.link("copy", "Week 3", custom, maximum=100)
    for _ in range(2):
        assert browser.launch("ada", "copy").status_code == teacher.launch("okafor", "copy").status_code == 303
    assert teacher.course is not original
    assert (teacher.assignment.due, status(teacher)["warnings"]) == (None, ["copied"])
    teacher.api("PATCH", f"/assignments/{teacher.assignment.id}", {"due": NEXT_WEEK})
    assert status(teacher)["warnings"] == []


def test_staff_are_warned_if_a_new_assignment_is_already_due(teacher, school):
    school.link("late", "Late", {**ELECTION, "due": str(NOW - DAY_S)}, maximum=100)
    teacher.launch("okafor", "late")
    assert status(teacher)["warnings"] == ["past_due"]
    teacher.api("POST", f"/assignments/{teacher.assignment.id}/platform/dismiss", {"warning": "past_due"})
    assert status(teacher)["warnings"] == []


def test_canvas_dates_replace_the_links_own_and_later_ones_are_extensions(browser, teacher, school):
    school.product, school.links["week-3"].custom["due"] = "canvas", str(NOW - 300 * DAY_S)
    later = NEXT_WEEK + DAY_S
    school.due_dates = {"ada": iso(later), "ben": iso(NEXT_WEEK), "okafor": iso(NEXT_WEEK)}

    def dates():
        course, assignment = browser.course, browser.assignment
        return [assignment.due, *(assignment.due_for(course.student_by_account(each).id) for each in ("ada", "ben"))]

    # The first student to come has an extension.
    browser.launch("ada", "week-3")
    browser.launch("ben", "week-3")
    assert dates() == [NEXT_WEEK, later, NEXT_WEEK]
    school.due_dates["ada"] = iso(NEXT_WEEK)
    browser.launch("ada", "week-3")
    assert dates() == [NEXT_WEEK] * 3
    school.due_dates["okafor"] = iso(later)
    teacher.launch("okafor", "week-3")
    assert dates() == [later] * 3
    # Outside an assignment, Canvas leaves the variable as it is. Without a date, it sends "".
    for value, expected in (("$Canvas.assignment.earliestEnrollmentDueAt.iso8601", later), ("", None)):
        school.due_dates["okafor"] = value
        teacher.launch("okafor", "week-3")
        assert dates() == [expected] * 3


def test_the_platforms_date_does_not_undo_an_extension_from_staff(browser, teacher, school):
    school.due_dates = dict.fromkeys(("ada", "okafor"), iso(NEXT_WEEK))
    browser.launch("ada", "week-3")
    teacher.launch("okafor", "week-3")
    ada, assignment = browser.course.student_by_account("ada").id, browser.assignment
    teacher.api("PUT", f"/assignments/{assignment.id}/students/{ada}/extension", {"due": NEXT_WEEK + 9 * DAY_S})
    school.due_dates["ada"] = iso(NEXT_WEEK + DAY_S)
    browser.launch("ada", "week-3")
    assert assignment.due_for(ada) == NEXT_WEEK + 9 * DAY_S


def test_a_quiz_keeps_its_date_if_the_platform_removes_it(browser, teacher, school):
    school.link("quiz", "Quiz", {"opens": "quiz", "exercises": "who-can-win:1"})
    for value in (iso(NEXT_WEEK), ""):
        school.due_dates["okafor"] = value
        assert teacher.launch("okafor", "quiz").status_code == browser.launch("ada", "quiz").status_code == 303
    assert browser.assignment.due == NEXT_WEEK


def test_a_closed_assignment_leads_to_the_students_page(browser, teacher):
    teacher.launch("okafor", "week-3")
    teacher.api("PATCH", f"/assignments/{teacher.assignment.id}", {"closes": NOW})
    assert browser.launch("ada", "week-3").headers["location"] == f"/courses/{browser.course.id}/me"


def test_a_teacher_starts_a_lecture_and_students_join_it(browser, teacher, lab, school):
    school.link("live", "Tuesday", LECTURE, maximum=100)
    assert code_of(browser.launch("ada", "live")) == (404, "no_class_yet")
    dashboard = teacher.launch("okafor", "live").headers["location"]
    target = teacher.assignment.target
    assert dashboard == f"/class#{target}"
    for device in (browser, Browser(lab, school)):
        assert device.launch("ada", "live").headers["location"] == f"/lab?class={target}"
    assert [each.name for each in lab.context.lectures.find(target).state.students] == ["Ada Lovelace"]

    assert teacher.request("POST", f"/api/classes/{target}/end", json={}).status_code == 200
    assert teacher.launch("okafor", "live").headers["location"] == f"/courses/{teacher.course.id}"
    assert teacher.request("GET", f"/api/classes/{target}/retention").status_code == 200
    assert browser.launch("ada", "live").headers["location"] == f"/courses/{teacher.course.id}/me"
    assert browser.request("GET", f"/api/classes/{target}/retention").status_code == 403


def test_an_ungraded_lecture_link_can_be_used_again(browser, teacher, school):
    school.link("live", "Tuesday", LECTURE)
    first = teacher.launch("okafor", "live").headers["location"].partition("#")[2]
    browser.launch("ada", "live")
    teacher.request("POST", f"/api/classes/{first}/end", json={})
    second = teacher.launch("okafor", "live").headers["location"].partition("#")[2]
    assert [each.target for each in teacher.course.assignments.values()] == [first, second]


def test_an_expired_link_creates_no_course(browser, teacher, lab, monkeypatch):
    browser.launch("ada", "week-3")
    context, course = lab.context, browser.course
    lab.run(context.courses.allow_deletion(course))
    expires_at = context.courses.expires_at(course)
    with monkeypatch.context() as patch:
        patch.setattr(context.courses, "clock", lambda: expires_at)
        lab.run(context.courses.tick())
    student, staff = browser.launch("ada", "week-3"), teacher.launch("okafor", "week-3")
    assert code_of(student) == code_of(staff) == (410, "homework_deleted")
    assert "ask your instructor" in student.text
    assert "add a new link" in staff.text
    assert context.courses.all == context.homework.all == []
    assert not context.journal.read(f"lti:{course.id}")


def test_a_course_does_not_expire_while_students_use_it(browser, lab, monkeypatch):
    browser.launch("ada", "week-3")
    courses = lab.context.courses
    expires_at = courses.expires_at(browser.course)
    monkeypatch.setattr(courses, "clock", lambda: expires_at - DAY_S)
    browser.launch("ada", "week-3")
    assert courses.expires_at(browser.course) > expires_at + 365 * DAY_S


def test_a_link_whose_homework_an_earlier_version_deleted_creates_none(lab, school):
    school.link("older", "Week 3", {**ELECTION, "due": str(NOW - 61 * DAY_S)})
    for user in ("ada", "okafor"):
        assert code_of(Browser(lab, school).launch(user, "older")) == (410, "homework_deleted")
    assert lab.context.courses.all == []
    school.links["older"].custom["due"] = str(NOW - DAY_S)
    assert Browser(lab, school).launch("ada", "older").status_code == 303
