"""The platform's gradebook receives the course's final grades."""

from __future__ import annotations

import time
from datetime import datetime

import httpx
import pytest

from app.common.settings import DAY_S
from tests.app.classmates import act
from tests.app.graded import Solver, right, spy_on_keys
from tests.app.homework import work
from tests.app.line import NO_CERTIFICATES
from tests.app.waiting import wait_until
from tests.courses.term import Term, report
from tests.lti.gradebooks import CANVAS_SUBMISSION
from tests.lti.students import (
    ELECTION,
    assignment_api,
    course_api,
    homework_api,
    launch,
    link_status,
    open_room,
    wait_for_score,
    wait_until_sent,
)

pytestmark = pytest.mark.slow


def meet_second_goal(line):
    for server in ("S1", "S2", "S3"):
        act(line, f"crash {server}")


@pytest.mark.on_two_servers
def test_every_change_of_the_final_grade_arrives(served, school):
    teacher = launch(served, school, "okafor", "week-3")
    weights = {"problems": 0, "total": None}
    teacher.ask("PATCH", assignment_api(served), {"due": int(time.time()) - 3_600, "weights": weights})
    line = open_room(served, launch(served, school, "ada", "week-3", section='["Tuesday", "Lab 2"]'))
    work(line)
    first = wait_for_score(school, 2)
    assert (first["userId"], first["scoreMaximum"]) == ("ada", 15)
    assert "Ada Lovelace" in httpx.get(first["comment"], timeout=120, verify=NO_CERTIFICATES).text
    assert httpx.get(first["comment"][:-1] + "x", verify=NO_CERTIFICATES, timeout=120).status_code == 403

    school.is_down = True
    meet_second_goal(line)
    wait_until(lambda: "503" in link_status(served, teacher)["error"])
    school.is_down = False
    # Moodle would clear its feedback if a later score had no comment.
    assert wait_for_score(school, 3)["comment"] == first["comment"]
    wait_until_sent(served)
    (row,) = teacher.ask("GET", f"{homework_api(served)}/results")["students"]
    assert (row["section"], row["score"]["given"], row["score"]["trouble"]) == ("Tuesday, Lab 2", 3, "")

    grade = assignment_api(served, "ada")
    teacher.ask("PATCH", assignment_api(served), {"late_per_day": 50})
    wait_for_score(school, 1.5)
    teacher.ask("PUT", f"{grade}/extension", {"due": int(time.time()) + DAY_S})
    wait_for_score(school, 3)
    teacher.ask("PUT", f"{grade}/correction", {"points": 0, "comment": "Please see me."})
    assert wait_for_score(school, 0)["comment"] == f"Please see me.\n{first['comment']}"
    teacher.ask("PUT", f"{grade}/correction", {"points": None})
    wait_for_score(school, 3)
    assert {score["userId"] for score in school.scores} == {"ada"}


def test_excuse_in_canvas_is_not_overwritten(served, school):
    school.product = "canvas"
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    teacher.ask("PUT", f"{assignment_api(served, 'ada')}/correction", {"points": 5})
    wait_for_score(school, 5)
    wait_until_sent(served)
    # Canvas reports an excused student as one without a score.
    school.scores.append({"column": "week-3", "userId": "ada", "scoreGiven": None, "scoreMaximum": 100})
    teacher.ask("PUT", f"{assignment_api(served, 'ada')}/correction", {"points": 6})
    wait_until_sent(served)
    assert school.scores[-1]["scoreGiven"] is None
    assert link_status(served, teacher)["refused"] == [{"refusal": "edited_grade", "students": ["Ada Lovelace"]}]


def test_untested_project_has_no_score_for_the_platform(served, school):
    teacher, ada = (launch(served, school, name, "week-3") for name in ("okafor", "ada"))
    term = Term(served, served.context.courses.all[0].id, teacher, teacher)
    project = term.assign("project", options={"stages": ["talk"], "trust_reports": False})
    ada.ask("POST", f"{term.mine(project)}/submission", {"text": report("talk"), "source": {"my_raft.py": "code"}})
    grade = term.course, term.course.assignments[project["id"]], term.rows()["Ada Lovelace"]["id"]
    assert served.context.grade_sync.score(*grade) is None
    term.change(project, options={"trust_reports": True})
    term.settle()
    assert served.context.grade_sync.score(*grade).given == 4


def test_canvas_gets_one_submission_and_keeps_a_teachers_grade(served, school):
    school.product, school.allowed_attempts = "canvas", 1
    teacher = launch(served, school, "okafor", "week-3")
    teacher.ask("PATCH", assignment_api(served), {"weights": {"problems": 0, "total": None}})
    line = open_room(served, launch(served, school, "ada", "week-3"))
    work(line)
    wait_for_score(school, 2)
    meet_second_goal(line)
    last = wait_for_score(school, 3)
    first, *updates = school.scores
    assert first[CANVAS_SUBMISSION] == {"new_submission": True}
    assert "/lti/report/" in first["comment"]
    assert not any(each[CANVAS_SUBMISSION]["new_submission"] or "comment" in each for each in updates)
    grade = assignment_api(served, "ada")
    submitted_at = datetime.fromisoformat(last["submission"]["submittedAt"]).timestamp()
    assert submitted_at == teacher.ask("GET", grade)["submitted_at"]

    school.scores.append({"column": "week-3", "userId": "ada", "scoreGiven": 90, "scoreMaximum": 100})
    teacher.ask("PUT", f"{grade}/correction", {"points": 5})
    wait_until_sent(served)
    assert link_status(served, teacher)["refused"] == [{"refusal": "edited_grade", "students": ["Ada Lovelace"]}]
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "rejected"})
    wait_until_sent(served)
    assert school.scores[-1]["scoreGiven"] == 90
    teacher.ask("POST", f"{assignment_api(served)}/platform/resend", {"refusal": "edited_grade"})
    wait_for_score(school, 5)

    # Ben's attempt was used by a request whose response never arrived.
    school.attempts["ben"] = 1
    work(open_room(served, launch(served, school, "ben", "week-3")))
    assert wait_for_score(school, 2)["userId"] == "ben"
    assert school.attempts == {"ada": 1, "ben": 1}


def test_no_score_is_sent_while_a_student_is_excused(served, school):
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    grade = assignment_api(served, "ada")
    teacher.ask("PUT", f"{grade}/excuse", {})
    teacher.ask("PUT", f"{grade}/correction", {"points": 2})
    wait_until_sent(served)
    assert school.scores == []
    teacher.ask("DELETE", f"{grade}/excuse")
    wait_for_score(school, 2)


def test_an_ungraded_link_gets_a_column_only_if_staff_ask(served, school):
    school.columns.clear()
    school.link("free", "Just practice", ELECTION)
    teacher = launch(served, school, "okafor", "free")
    launch(served, school, "ada", "free")
    teacher.ask("PUT", f"{assignment_api(served, 'ada')}/correction", {"points": 40})
    wait_until_sent(served)
    assert (school.columns, school.scores, link_status(served, teacher)["warnings"]) == ({}, [], ["no_column"])

    school.is_down = True
    assert teacher.refused("POST", f"{assignment_api(served)}/platform/column", {}) == (502, "no_column_added")
    school.is_down = False
    # Like Open edX, the test platform creates a column only for a client that accepts its media type.
    teacher.ask("POST", f"{assignment_api(served)}/platform/column", {})
    wait_for_score(school, 40)
    (column,) = school.columns.values()
    assert (column["resourceLinkId"], column["label"], column["scoreMaximum"]) == ("free", "Just practice", 100)
    assert link_status(served, teacher)["warnings"] == []


def test_a_quiz_grade_is_sent_only_after_the_quiz_has_closed(served, school):
    due = int(time.time()) + DAY_S
    school.link("quiz", "Quiz", {"opens": "quiz", "exercises": "who-can-win:1:2", "due": str(due)}, maximum=100)
    teacher = launch(served, school, "okafor", "quiz")
    launch(served, school, "ada", "quiz")
    teacher.ask("PUT", f"{assignment_api(served, 'ada')}/correction", {"points": 50})
    jobs = served.context.grade_sync._jobs
    wait_until(lambda: any(job.run_at > time.monotonic() for job in list(jobs.values())))
    assert school.scores == []
    served.context.courses.clock = lambda: due + 1
    assert wait_for_score(school, 50)["column"] == "quiz"


def test_deleting_a_student_deletes_the_record_of_their_scores(served, school):
    teacher = launch(served, school, "okafor", "week-3")
    launch(served, school, "ada", "week-3")
    grade = assignment_api(served, "ada")
    teacher.ask("PUT", f"{grade}/correction", {"points": 40})
    wait_until_sent(served)
    student, stream = grade.rpartition("/")[2], f"lti:{served.context.courses.all[0].id}"

    async def is_stored():
        return any(student in str(record.data) for record in served.context.journal.read(stream))

    assert served.run(is_stored())
    teacher.ask("DELETE", f"{course_api(served)}/students/{student}")
    assert not served.run(is_stored())
    assert [score["scoreGiven"] for score in school.scores] == [40]


def test_generated_problems_are_part_of_the_score(served, school, monkeypatch):
    keys = spy_on_keys(monkeypatch)
    ada = launch(served, school, "ada", "week-3")
    Solver(ada, f"{homework_api(served)}/problems", keys).finish(right)
    assert wait_for_score(school, 80)["scoreMaximum"] == 100


def test_the_student_view_sends_nothing_to_the_platform(served, school):
    teacher = launch(served, school, "okafor", "week-3")
    (course,) = served.context.courses.all
    response = teacher.client.post(f"{assignment_api(served)}/preview", json={})
    # The cookie must also work in the platform's frame, so it is secure, and this client would not send it.
    assert "Partitioned" in response.headers["set-cookie"]
    teacher.client.cookies = httpx.Cookies({each.name: each.value for each in teacher.client.cookies.jar})
    preview = Term(served, response.json()["path"].split("/")[2], teacher, teacher)
    homework = teacher.ask("GET", f"{preview.path}/me")["grades"][0]["assignment"]
    preview.do_homework(teacher, homework)
    assert preview.grade(teacher, homework)["points"] > 0
    wait_until_sent(served)
    assert school.scores == []
    assert not served.context.courses.grades(course).for_assignment(next(iter(course.assignments)))
