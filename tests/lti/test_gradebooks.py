"""The lab's scores in the gradebooks of Canvas and Moodle, where those differ from what the standard suggests."""

import time

import pytest

from app.common.settings import DAY_S
from tests.app.homework import work
from tests.app.waiting import wait_until
from tests.courses.term import move
from tests.lti.gradebooks import canvas_submitted_at, is_new_submission
from tests.lti.school import CHOOSE
from tests.lti.students import (
    ELECTION,
    assignment_api,
    homework_api,
    launch,
    link_status,
    open_room,
    wait_for_score,
    wait_until_sent,
)
from tests.lti.test_scores import meet_second_goal

pytestmark = pytest.mark.slow

ADDED = "column-1"


def correct(served, teacher, points):
    teacher.ask("PUT", f"{assignment_api(served, 'ada')}/correction", {"points": points})
    wait_until_sent(served)


def refusals(served, teacher):
    return [each["refusal"] for each in link_status(served, teacher)["refused"]]


def add_column(served, school):
    """Open a link without a column as a teacher and as Ada, and add one. Return the teacher."""
    school.link("free", "Just practice", ELECTION)
    teacher = launch(served, school, "okafor", "free")
    launch(served, school, "ada", "free")
    teacher.ask("POST", f"{assignment_api(served)}/platform/column", {})
    return teacher


@pytest.mark.parametrize(("product", "link"), [("canvas", None), ("moodle", "free")])
def test_an_added_column_gets_scores_and_keeps_a_teachers_edit(served, serve, school, product, link):
    school.product = product
    teacher = add_column(served, school)
    assert school.columns[ADDED].get("resourceLinkId") == link
    correct(served, teacher, 40)
    assert school.grade(ADDED, "ada") == 40

    # Moodle's launches now name the column like an activity's own, and Canvas's still name none.
    launch(served, school, "ada", "free")
    school.edit_grade(ADDED, "ada", 90)
    served.stop()
    served = serve()
    school.register(served.http)
    teacher = move(teacher, served)
    teacher.client.get("/healthz")
    correct(served, teacher, 50)
    assert (school.grade(ADDED, "ada"), refusals(served, teacher)) == (90, ["edited_grade"])
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "edited_grade"})
    wait_until_sent(served)
    assert (school.grade(ADDED, "ada"), refusals(served, teacher)) == (50, [])


def test_a_bonus_that_moodle_has_cut_off_is_not_taken_for_an_edit(served, school):
    teacher = add_column(served, school)
    for points, shown in ((110, 100), (80, 80)):
        correct(served, teacher, points)
        assert (school.grade(ADDED, "ada"), refusals(served, teacher)) == (shown, [])


def test_scores_still_reach_a_moodle_activity_whose_grade_is_overridden(served, school):
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    correct(served, teacher, 40)
    school.edit_grade("week-3", "ada", 90)
    correct(served, teacher, 50)
    assert (school.scores[-1]["scoreGiven"], school.grade("week-3", "ada"), refusals(served, teacher)) == (50, 90, [])


@pytest.mark.parametrize(("status", "refusal"), [(404, "no_column"), (422, "course_concluded")])
def test_scores_for_a_concluded_course_wait_until_it_is_reopened(served, school, status, refusal):
    school.product, school.concluded_with = "canvas", status
    teacher = launch(served, school, "okafor", "week-3")
    work(open_room(served, launch(served, school, "ada", "week-3")))
    wait_until(lambda: refusals(served, teacher) == [refusal])
    wait_until_sent(served)
    school.concluded_with = 0
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": refusal})
    wait_until_sent(served)
    assert (school.grade("week-3", "ada") > 0, refusals(served, teacher), school.attempts) == (True, [], {"ada": 1})


@pytest.mark.one_server(reason="sets the server's clock")
def test_late_work_that_canvas_takes_for_punctual_gets_the_labs_penalty(served, school):
    school.product, due = "canvas", int(time.time()) + DAY_S
    teacher = launch(served, school, "okafor", "week-3")
    settings = {"due": due, "late_per_day": 20, "weights": {"problems": 0, "total": None}}
    teacher.ask("PATCH", assignment_api(served), settings)
    line = open_room(served, launch(served, school, "ada", "week-3"))
    work(line)
    wait_for_score(school, 2)
    wait_until_sent(served)
    (homework,) = served.context.homework.all
    homework._clock = served.context.courses.clock = lambda: due + 60
    meet_second_goal(line)
    wait_until(lambda: school.scores[-1]["scoreGiven"] > 2)
    wait_until_sent(served)
    assert school.scores[-1]["scoreGiven"] < 3
    assert teacher.ask("GET", f"{homework_api(served)}/results")["students"][0]["late"] == 1
    assert [each for each in school.scores if is_new_submission(each)] == school.scores[:1]
    assert canvas_submitted_at(school.scores) < due


def test_the_first_point_completes_a_canvas_assignment_and_the_lab_cannot_tell(served, school):
    school.product, school.columns["week-3"]["is_pass_fail"] = "canvas", True
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    for points in (1, 2):
        correct(served, teacher, points)
    assert (school.scores[-1]["scoreGiven"], school.grade("week-3", "ada"), refusals(served, teacher)) == (2, 100, [])


@pytest.mark.parametrize("link", [CHOOSE, "empty"])
@pytest.mark.parametrize("product", ["canvas", "moodle"])
def test_the_form_warns_of_both_settings_only_in_canvas(browser, school, product, link):
    school.product = product
    school.link("empty", "Empty", {}, maximum=100)
    page = browser.launch("okafor", link).text
    assert 'id="late"' in page
    assert ["Complete/Incomplete" in page, "late policy" in page] == [product == "canvas"] * 2
