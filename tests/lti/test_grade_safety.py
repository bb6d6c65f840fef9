"""The lab never overwrites a real grade in the platform, and does not retry scores that are permanently rejected."""

from __future__ import annotations

import logging
import time

import httpx
import pytest

from app.cli import main
from app.teaching.lti import auto_submit, grade_sync
from raft_core import ENGINE_VERSION
from tests.app.homework import work
from tests.app.line import NO_CERTIFICATES
from tests.app.waiting import wait_for_next_second, wait_until
from tests.courses.term import move
from tests.lti.students import (
    assignment_api,
    connections_of,
    homework_api,
    launch,
    link_status,
    open_room,
    wait_for_score,
    wait_until_sent,
)

pytestmark = pytest.mark.slow

RESULTS = "/lineitems/week-3/results"
TEMPORARY_FAILURES = [
    # Canvas's page "Throttling", in its older and newer version.
    (RESULTS, 403, "403 Forbidden (Rate Limit Exceeded)\n"),
    (RESULTS, 429, "429 Forbidden (Rate Limit Exceeded)\n"),
    # Canvas's AdvantageAccessToken.
    (RESULTS, 401, '{"errors":{"type":"unauthorized","message":"Access token expired"}}'),
    # Moodle gives no reason for rejecting a token.
    (RESULTS, 401, ""),
    ("/token", 403, "403 Forbidden (Rate Limit Exceeded)\n"),
    (RESULTS, 200, "<html>Down for maintenance</html>"),
]


def refusals(served, teacher):
    return [each["refusal"] for each in link_status(served, teacher)["refused"]]


def test_new_work_does_not_lower_a_grade_that_the_platform_has(served, school):
    earlier = {"column": "week-3", "userId": "ada", "scoreGiven": 14, "scoreMaximum": 15}
    school.scores.append(earlier)
    teacher, ben = (launch(served, school, user, "week-3") for user in ("okafor", "ben"))
    # Work without points sends nothing.
    open_room(served, ben)
    ben.ask("POST", f"{homework_api(served)}/hand-in", {})
    work(open_room(served, launch(served, school, "ada", "week-3")))
    wait_until(lambda: refusals(served, teacher) == ["higher_grade"])
    wait_until_sent(served)
    assert teacher.ask("GET", assignment_api(served, "ben"))["points"] == 0
    assert school.scores == [earlier]


def test_a_permanent_refusal_is_not_repeated_and_no_private_link_is_logged(served, school, caplog):
    caplog.set_level(logging.INFO, "orbital")
    school.refuses_scores_with = 400
    teacher = launch(served, school, "okafor", "week-3")
    work(open_room(served, launch(served, school, "ada", "week-3")))
    wait_until(lambda: refusals(served, teacher) == ["rejected"])
    # With retries, the server would never become idle.
    wait_until_sent(served)
    (row,) = teacher.ask("GET", f"{homework_api(served)}/results")["students"]
    assert (row["score"]["refusal"], row["score"]["trouble"]) == ("rejected", "localhost answered 400 Bad Request")

    school.refuses_scores_with = 0
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "rejected"})
    wait_until(lambda: school.scores)
    report = school.scores[0]["comment"]
    assert httpx.get(report, timeout=120, verify=NO_CERTIFICATES).status_code == 200
    secret = report.rpartition("/")[2]
    for path in ("lti/register", "imports"):
        httpx.get(f"{served.http}/{path}/{secret}", timeout=120, verify=NO_CERTIFICATES)
    logged = [str(vars(record)) for record in caplog.records if record.name.startswith("orbital")]
    assert any("/lti/report/" in line for line in logged)
    assert not any(secret in line for line in logged)
    assert school.user_agents == {f"orbital-raft/{ENGINE_VERSION}"}


def test_a_restart_sends_unsent_scores_but_a_restored_copy_does_not(served, serve, school, tmp_path):
    teacher = launch(served, school, "okafor", "week-3")
    line = open_room(served, launch(served, school, "ada", "week-3"))
    school.is_down = True
    work(line)
    wait_until(lambda: link_status(served, teacher)["retrying"])
    served.stop()
    school.is_down = False
    # The journal counts whole seconds.
    wait_for_next_second()
    assert main(["restore", str(served.data_folder()), str(tmp_path / "appeal")]) == 0
    restored = serve(data_dir=tmp_path / "appeal")
    (link,) = connections_of(restored)[0].links.values()
    wait_until(lambda: [each.refusal for each in list(link.deliveries.values())] == ["restored"])
    assert school.scores == []
    restored.stop()
    school.register(serve().http)
    wait_until(lambda: school.scores)


def test_points_that_were_not_handed_in_before_a_restart_arrive(served, serve, school, monkeypatch):
    launch(served, school, "okafor", "week-3")
    with monkeypatch.context() as patch:
        patch.setattr(auto_submit, "DELAY_S", 3_600)
        open_room(served, launch(served, school, "ben", "week-3"))
        work(open_room(served, launch(served, school, "ada", "week-3")))
        served.stop()
    restarted = serve()
    school.register(restarted.http)
    wait_until(lambda: school.scores)
    assert [each["userId"] for each in school.scores] == ["ada"]
    (homework,) = restarted.context.homework.all
    assert [each.submissions for each in homework.state.students.values()] == [0, 1]


def test_students_cannot_restart_a_deleted_assignment_that_has_sent_scores(served, school):
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    teacher.ask("PUT", f"{assignment_api(served, 'ada')}/correction", {"points": 80})
    wait_for_score(school, 80)
    wait_until_sent(served)
    teacher.ask("DELETE", assignment_api(served))
    with pytest.raises(AssertionError, match="homework_deleted"):
        launch(served, school, "ada", "week-3")
    launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")


def test_a_teachers_grade_is_not_replaced_while_it_cannot_be_read(served, school):
    school.product = "canvas"
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    correction = f"{assignment_api(served, 'ada')}/correction"
    teacher.ask("PUT", correction, {"points": 40})
    wait_for_score(school, 40)
    wait_until_sent(served)
    school.scores.append({"column": "week-3", "userId": "ada", "scoreGiven": 90, "scoreMaximum": 100})
    for points, (path, status, body) in enumerate(TEMPORARY_FAILURES, 1):
        school.failures, school.requests = {path: (status, body)}, []
        served.context.lti.services._tokens.clear()
        teacher.ask("PUT", correction, {"points": points})
        wait_until(lambda path=path: sum(each.endswith(path) for each in school.requests) > 2)
        school.failures = {}
        wait_until_sent(served)
        assert (school.scores[-1]["scoreGiven"], refusals(served, teacher)) == (90, ["edited_grade"]), (status, body)


@pytest.mark.parametrize(
    "says",
    [
        "Invalid Developer Key",
        "Unknown or inactive Developer Key",
        "Access Token not linked to a Tool associated with this Context",
    ],
)
def test_a_tool_that_canvas_has_disabled_is_reported_and_not_tried_again(served, school, says):
    school.product = "canvas"
    school.failures = {RESULTS: (401, f'{{"errors":{{"type":"unauthorized","message":"{says}"}}}}')}
    teacher = launch(served, school, "okafor", "week-3")
    work(open_room(served, launch(served, school, "ada", "week-3")))
    wait_until(lambda: refusals(served, teacher) == ["tool_disabled"])
    wait_until_sent(served)
    assert not link_status(served, teacher)["retrying"]
    assert school.scores == []


@pytest.mark.one_server(reason="sets the server's clock")
@pytest.mark.parametrize("path", [RESULTS, "/token"])
def test_any_401_is_reported_after_a_day_even_across_a_restart(served, serve, school, path):
    teacher = launch(served, school, "okafor", "week-3")
    school.failures = {path: (401, "Words that no platform has used so far")}
    served.context.lti.services._tokens.clear()
    work(open_room(served, launch(served, school, "ada", "week-3")))
    wait_until(lambda: link_status(served, teacher)["retrying"])
    served.stop()
    school.requests, served = [], serve()
    served.context.courses.clock = lambda: time.time() + grade_sync.MAX_UNAUTHORIZED_S
    school.register(served.http)
    teacher = move(teacher, served)
    wait_until(lambda: refusals(served, teacher) == ["unauthorized"])
    wait_until_sent(served)
    assert (link_status(served, teacher)["retrying"], school.scores) == (0, [])

    school.failures = {}
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "unauthorized"})
    wait_until(lambda: school.scores)


def test_a_first_score_waits_for_moodles_grade_and_then_arrives(served, school):
    school.failures = {RESULTS: (401, "")}
    teacher = launch(served, school, "okafor", "week-3")
    work(open_room(served, launch(served, school, "ada", "week-3")))
    wait_until(lambda: link_status(served, teacher)["retrying"])
    assert school.scores == []
    school.failures = {}
    wait_until(lambda: school.scores)


@pytest.mark.parametrize("product", ["canvas", "brightspace"])
def test_a_score_waits_for_staff_if_the_platform_denies_reading_grades(served, school, product):
    school.product = product
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    correction = f"{assignment_api(served, 'ada')}/correction"
    teacher.ask("PUT", correction, {"points": 1})
    wait_for_score(school, 1)
    lacks_scope = (401, '{"errors":{"type":"unauthorized","message":"Insufficient permissions"}}')
    for points, denial in enumerate([lacks_scope, (403, ""), (404, ""), (200, "{}")], 2):
        wait_until_sent(served)
        school.failures = {RESULTS: denial}
        teacher.ask("PUT", correction, {"points": points})
        if denial[0] == 404:
            wait_until(lambda: refusals(served, teacher) == ["no_column"])
            teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "no_column"})
        wait_until(lambda: refusals(served, teacher) == ["unreadable_grade"])
        teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "rejected"})
        wait_until_sent(served)
        assert school.scores[-1]["scoreGiven"] == points - 1
        teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "unreadable_grade"})
        wait_for_score(school, points)


def test_a_first_score_waits_for_staff_without_the_permission_to_read_results(served, school):
    teacher = launch(served, school, "okafor", "week-3")
    line = open_room(served, launch(served, school, "ada", "week-3"))
    (connection,) = connections_of(served)
    served.run(connection.update_link("week-3", may_read_results=False))
    work(line)
    wait_until(lambda: refusals(served, teacher) == ["unreadable_grade"])
    assert school.scores == []


@pytest.mark.parametrize("status", [400, 422])
def test_canvas_gets_a_score_again_after_a_temporary_refusal(served, school, status):
    school.product, school.refuses_scores_with = "canvas", status
    teacher = launch(served, school, "okafor", "week-3")
    work(open_room(served, launch(served, school, "ada", "week-3")))
    wait_until(lambda: "may be unpublished" in link_status(served, teacher)["error"])
    school.refuses_scores_with = 0
    wait_until(lambda: school.scores)


def test_sending_again_after_another_refusal_keeps_a_teachers_grade(served, school):
    school.product = "canvas"
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    correction = f"{assignment_api(served, 'ada')}/correction"
    teacher.ask("PUT", correction, {"points": 40})
    wait_for_score(school, 40)
    wait_until_sent(served)
    school.failures = {"/lineitems/week-3/scores": (422, "User not found in course or is not a student")}
    teacher.ask("PUT", correction, {"points": 50})
    wait_until(lambda: refusals(served, teacher) == ["not_a_student"])
    school.failures = {}
    school.edit_grade("week-3", "ada", 90)
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "not_a_student"})
    wait_until(lambda: refusals(served, teacher) == ["edited_grade"])
    assert school.grade("week-3", "ada") == 90


def test_a_correction_that_is_the_first_score_waits_if_it_would_lower_a_grade(served, school):
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    school.edit_grade("week-3", "ada", 95)
    school.failures = {RESULTS: (403, "")}
    teacher.ask("PUT", f"{assignment_api(served, 'ada')}/correction", {"points": 1})
    wait_until(lambda: refusals(served, teacher) == ["unreadable_grade"])
    # Once the grade can be read, staff learn what they would replace.
    school.failures = {}
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "unreadable_grade"})
    wait_until(lambda: refusals(served, teacher) == ["edited_grade"])
    assert school.grade("week-3", "ada") == 95
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "edited_grade"})
    wait_for_score(school, 1)
