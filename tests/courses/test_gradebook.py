"""Projects, corrections, exports and the deletion of a course."""

from unittest.mock import Mock

import pytest

from app.storage import JournalError, JournalUnreachableError
from app.storage.writing import read_only
from app.teaching.courses.kinds.project import ProjectKind
from tests.app.homework import begin, grades, set_homework
from tests.courses.term import DAY, ROSTER, in_days, read_file

GRADESCOPE = (
    "First Name,Last Name,SID,Email,Total Score,Max Points,Status,Submission Time\n"
    "Wei,Wang,,w2@example.edu,30.0,40.0,Graded,2020-01-02 12:00:00 +0000\n"
    "Ada,Lovelace,S1,,40.0,40.0,Graded,2019-12-31 12:00:00 -0700\n"
    "Ben,Stone,S2,,,40.0,Missing,\n"
    "Eve,Unknown,S9,,1.0,40.0,Graded,2019-12-30 12:00:00 +0000\n"
)
JANUARY_2_2020 = 1_577_923_200


@pytest.mark.slow
def test_the_best_uploaded_report_counts_and_is_marked_as_self_reported(term):
    project, ada = term.assign("project", weights={"total": 50}), term.join("Ada Lovelace")
    for text in ("", "[]", '{"format": "orbital-raft-test", "version": 1, "stages": [{"name": "talk", "checks": 1}]}'):
        assert ada.refused("POST", f"{term.mine(project)}/submission", {"text": text}) == (422, "bad_file")
    term.upload(ada, project, "talk")
    assert 0 < term.grade(ada, project)["points"] < 50
    term.upload(ada, project, "talk", "election")
    term.upload(ada, project)
    assert (term.grade(ada, project)["points"], term.grade(ada, project)["self_reported"]) == (50, True)
    assert term.export("csv")[1] == [
        "Project: the scores for 1 student are unchecked. Test their code with “Check scores”"
    ]
    term.change(project, closes=in_days(-1))
    assert ada.refused("POST", f"{term.mine(project)}/submission", {"text": ""}) == (403, "assignment_closed")


def test_gradescope_scores_are_imported_with_late_penalties(term):
    project = term.assign("project", options={"source": "gradescope"}, due=JANUARY_2_2020, late_per_day=10)
    path = f"{term.path}/assignments/{project['id']}/scores"
    assert term.owner.refused("POST", path, {"text": ROSTER}) == (422, "bad_file")
    assert term.owner.ask("POST", path, {"text": GRADESCOPE}) == {"imported": 2, "unknown": ["Eve Unknown"]}
    assert list(term.column().values()) == [40, "missing", "missing", 27]
    ben = term.join("Ben Stone")
    assert ben.refused("POST", f"{term.mine(project)}/submission", {"text": ""}) == (409, "wrong_kind")


@pytest.mark.slow
def test_an_import_names_the_students_whose_correction_hides_their_score(term):
    project = term.assign("project", options={"source": "gradescope"})
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    term.owner.ask("PUT", f"{term.grade_path(project, ada)}/correction", {"points": 10})
    term.owner.ask("PUT", f"{term.grade_path(project, ben)}/correction", {"points": None, "comment": "Well done."})
    result = term.owner.ask("POST", f"{term.path}/assignments/{project['id']}/scores", {"text": GRADESCOPE})
    assert result["corrected"] == ["Ada Lovelace"]


def test_a_correction_survives_regrading_and_is_recorded(term):
    project, ada = term.assign("project", weights={"total": 10}), term.join("Ada Lovelace")
    changed = []
    term.served.context.courses.listeners.append(lambda _, __, student: changed.append(student))
    term.upload(ada, project, "talk", "election")
    term.settle()
    term.invite().ask("PUT", f"{term.grade_path(project, ada)}/correction", {"points": 7.5, "comment": "See me."})
    term.change(project, weights={"total": 20})
    grade = term.grade(ada, project)
    assert (grade["points"], grade["computed"], grade["correction"]["comment"]) == (15, 20, "See me.")
    rescaled, change = term.history(student=ada.id)
    assert [(each["before"], each["after"]) for each in rescaled["effects"]] == [([7.5, 10], [15, 20])]
    assert (change["by"], change["before"], change["after"]["points"]) == ("Tariq", {"points": 10}, 7.5)
    assert changed == [ada.id] * 3


def test_work_that_cannot_be_graded_is_marked_and_tried_again(term, monkeypatch):
    project, ada = term.assign("project", weights={"total": 10}), term.join("Ada Lovelace")
    with monkeypatch.context() as broken:
        broken.setattr(ProjectKind, "grade", None)
        term.upload(ada, project, "talk", "election")
        assert term.column()["Ada Lovelace"] == "failed"
    monkeypatch.setattr(term.served.context.courses, "clock", lambda: in_days(1))
    assert term.column()["Ada Lovelace"] == 10


@pytest.mark.parametrize("error", [JournalUnreachableError(), read_only(JournalError())], ids=["reading", "writing"])
@pytest.mark.slow
def test_a_database_outage_postpones_grading_with_a_warning(term, monkeypatch, error):
    project, ada = term.assign("project", weights={"total": 10}), term.join("Ada Lovelace")
    monkeypatch.setattr("app.teaching.courses.gradebook.logger", logger := Mock())
    with monkeypatch.context() as outage:
        outage.setattr(ProjectKind, "grade", Mock(side_effect=error))
        term.upload(ada, project, "talk", "election")
        assert term.column()["Ada Lovelace"] == "failed"
    assert {level for level, _, _ in logger.method_calls} == {"warning"}
    monkeypatch.setattr(term.served.context.courses, "clock", lambda: in_days(1))
    assert term.column()["Ada Lovelace"] == 10


def test_exports_have_a_column_for_each_assignment(term):
    first = term.assign("project", "=Lab", weights={"total": 200}, due=in_days(-1))
    second = term.assign("project", "=Lab", weights={"total": 10})
    term.owner.ask("POST", f"{term.path}/students", {"name": "@Eve", "sis_id": "S9"}, 201)
    ada = term.join("Ada Lovelace")
    term.owner.ask("PUT", f"{term.grade_path(first, ada)}/correction", {"points": 150, "comment": "+1\r=2"})
    term.owner.ask("PUT", f"{term.grade_path(second, ada)}/correction", {"points": 9})
    assert term.export("csv")[0][:4] == [
        ["Name", "ID", "Login", "Email", "'=Lab", "'=Lab #2", "Total"],
        ["Points Possible", "", "", "", "200", "10", "210"],
        ["'@Eve", "S9", "", "", "0", "", "0"],
        ["Ada Lovelace", "S1", "", "ada@example.edu", "150", "9", "159"],
    ]
    body = {"form": "moodle-csv", "missing": "blank", "keep_higher": False}
    assert term.owner.ask("POST", f"{term.path}/export", body, 422)["needs"] == "column"
    rows, notes = term.export(**body, columns={second["id"]: "=Lab 2"})
    assert rows[0][3:] == ["'=Lab", "'=Lab 2", "'=Lab (feedback)"]
    assert rows[1:] == [["Ada Lovelace", "S1", "ada@example.edu", "75", "9", "'+1\n=2"]]
    assert notes == ["=Lab: the scores are scaled from 200 points to 100"]
    canvas = "student,id,sis user id,Quiz (3),Lab 2 (7)\n points possible,,,5,10\n=A,71,S1,5,\nStone,72,S2,4,-2\n"
    rows, _ = term.export("canvas-csv", gradebook=canvas, columns={first["id"]: "Lab 1", second["id"]: "Lab 2"})
    assert rows == [
        ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Lab 1", "Lab 2 (7)"],
        ["    Points Possible", "", "", "", "", "200", "10"],
        ["'=A", "71", "S1", "", "", "150", "9"],
        ["Stone", "72", "S2", "", "", "0", "-2"],
    ]


@pytest.mark.slow
def test_stand_alone_exports_name_their_column_and_can_include_missing_students(term):
    homework = set_homework(term.admin, title="HW2", students=ROSTER)
    begin(term.served, homework, "Ben Stone")
    assert grades(term.admin, homework)["missing"] == ["Ada Lovelace", "Wei Wang (S3)", "Wei Wang (S4)"]
    file = grades(term.admin, homework, "canvas-csv", keep_higher=False)
    assert (read_file(file)[0][-1], len(read_file(file)), "3 students" in file["notes"][0]) == ("HW2", 3, True)
    header, _, *rows = read_file(
        grades(term.admin, homework, "canvas-csv", column="Lab", missing="zero", keep_higher=False)
    )
    assert (header[-1], {row[2]: row[-1] for row in rows}) == ("Lab", dict.fromkeys(("S1", "S2", "S3", "S4"), "0"))


@pytest.mark.slow
def test_everything_is_kept_until_the_announced_date_and_then_deleted(term, monkeypatch):
    context = term.served.context
    homework, lecture, ada = term.assign("homework"), term.assign("lecture"), term.join("Ada Lovelace")
    term.do_homework(ada, homework)
    path = term.present(term.owner, lecture)
    course = term.owner.ask("GET", term.path)
    expires_at = course["expires_at"]
    assert (expires_at, course["expires_soon"]) == (course["ends"] + 366 * DAY, False)
    for each in (path, f"/api/homework/{homework['target']}"):
        assert term.owner.ask("GET", f"{each}/retention")["expires_at"] == expires_at

    term.owner.ask("POST", f"{term.path}/allow-deletion", {})
    now = expires_at - DAY
    monkeypatch.setattr(context.courses, "clock", lambda: now)
    monkeypatch.setattr(context.homework, "_clock", lambda: now)
    term.tick()
    assert (ada.ask("GET", f"{term.path}/me")["course"]["expires_soon"], term.column()["Ada Lovelace"]) == (True, 2)
    now = expires_at
    term.tick()
    assert term.owner.refused("GET", term.path) == (404, "unknown_course")
    assert [
        each for kind in ("course", "class", "homework", "handed-in", "room") for each in context.journal.streams(kind)
    ] == []


def test_an_end_date_in_the_past_deletes_nothing(term):
    assert term.owner.ask("PATCH", term.path, {"ends": 0})["expires_at"] >= in_days(365)
