"""A course's time zone, and the deadlines that students see before an assignment opens."""

import zoneinfo

import pytest

from tests.courses.term import Term, in_days

QUIZ = {"exercises": [{"type": "who-can-win", "level": 1}]}


def test_students_see_the_dates_of_what_opens_later_but_not_its_content(term):
    dates, ada = {"opens": in_days(2), "due": in_days(3)}, term.join("Ada Lovelace")
    wanted = {"kind": "quiz", "title": "Final", "options": QUIZ, **dates}
    quiz, extended = term.owner.ask("POST", f"{term.path}/assignments", wanted, 201), in_days(4)
    term.assign("project", **dates)
    term.owner.ask("PUT", f"{term.grade_path(term.assign('project', 'Excused', **dates), ada)}/excuse", {})
    term.owner.ask("PUT", f"{term.grade_path(quiz, ada)}/extension", {"due": extended})
    page = ada.ask("GET", f"{term.path}/me")
    assert page["grades"] == []
    assert page["announced"] == [
        {"kind": "quiz", "title": "Final", "starts": None, **dates, "due": extended},
        {"kind": "project", "title": "Project", "starts": None, **dates},
    ]
    assert ada.refused("GET", f"{term.mine(quiz)}/problems") == (404, "unknown_assignment")


def test_a_time_zone_is_checked_and_can_be_changed_and_removed(term):
    new = {"title": "Next year", "owner": "N", "ends": in_days(400)}
    for name in ("Mars/Olympus", "../UTC", "America", "zone.tab"):
        assert term.owner.refused("PATCH", term.path, {"time_zone": name}) == (422, "bad_time_zone")
    assert term.admin.refused("POST", "/api/courses", new | {"time_zone": "+8"}) == (422, "bad_time_zone")
    assert [each["time_zone"] for each in term.admin.ask("GET", "/api/courses")["courses"]] == [""]

    assert term.owner.ask("PATCH", term.path, {"time_zone": "Asia/Tokyo"})["time_zone"] == "Asia/Tokyo"
    assert term.owner.ask("PATCH", term.path, {"title": "Renamed"})["time_zone"] == "Asia/Tokyo"
    assert term.admin.ask("POST", f"{term.path}/copy", new | {"time_zone": "UTC"}, 201)["time_zone"] == "UTC"
    assert term.owner.ask("PATCH", term.path, {"time_zone": ""})["time_zone"] == ""


@pytest.fixture
def no_system_zones():
    """Hide the system's database of time zones, which Windows does not have."""
    zoneinfo.reset_tzpath([])
    zoneinfo.ZoneInfo.clear_cache()
    yield
    zoneinfo.reset_tzpath()


@pytest.mark.slow
@pytest.mark.usefixtures("no_system_zones")
def test_homework_and_its_reports_have_the_zone_of_the_course(serve):
    # Chromium still uses this former name of Asia/Kolkata.
    term = Term.create(serve(), time_zone="Asia/Calcutta")
    homework, ada = term.assign("homework"), term.join("Ada Lovelace")
    term.do_homework(ada, homework)
    path = f"/api/homework/{homework['target']}"
    assert ada.ask("GET", path)["time_zone"] == ada.ask("GET", f"{path}/problems")["time_zone"] == "Asia/Calcutta"
    minutes = (term.grade(ada, homework)["submitted_at"] // 60 + 330) % (24 * 60)
    for report in (f"{term.mine(homework)}/report", f"{path}/report"):
        assert f"{minutes // 60:02}:{minutes % 60:02} Asia/Calcutta" in ada.client.get(report).text
