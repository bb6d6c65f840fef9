"""The gradebook as a file for Canvas or Moodle."""

import re
from base64 import b64decode

import pytest

from app.teaching.courses.export_columns import _explain
from app.teaching.courses.kind import Marks
from app.teaching.roster_files.people import Person
from tests.app.homework import begin, grades, set_homework
from tests.courses.term import ROSTER, Term
from tests.grading.platforms import Canvas, Moodle


def graded(term, total, *points):
    homework = term.assign("homework", weights={"total": total})
    for student, each in zip(term.rows().values(), points, strict=False):
        path = f"{term.path}/assignments/{homework['id']}/students/{student['id']}/correction"
        term.owner.ask("PUT", path, {"points": each})
    return homework


def export(term, **more):
    rows, notes = term.export("moodle-csv", keep_higher=False, **more)
    return [row[-1] for row in rows[1:4]], notes


def test_a_maximum_above_100_is_applied(term):
    homework = graded(term, 100, 90, 40, 72.5)
    note = "Homework: the scores are scaled from 100 points to 150"
    assert export(term, maximums={homework["id"]: 150}) == (["135", "60", "108.75"], [note])


def test_scores_are_scaled_to_the_default_of_100_unless_another_maximum_is_given(term):
    homework = graded(term, 200, 90, 40, 150)
    assert export(term) == (["45", "20", "75"], ["Homework: the scores are scaled from 200 points to 100"])
    assert export(term, maximums={homework["id"]: 200}) == (["90", "40", "150"], [])


def test_homework_of_100_points_causes_no_warning(term):
    # The weights of this lesson add up to slightly more than 100 in floating point.
    term.assign("homework", options={"lesson": "the-raft-algorithm"}, weights={})
    assert export(term, missing="all")[1] == []


def test_partly_filled_identifiers_are_left_out(serve):
    term = Term.create(serve(), roster="Name,ID,Email\nStudent A,S1,a@example.edu\nStudent B,S2,\n")
    term.owner.ask("POST", f"{term.path}/students", {"name": "Student C", "email": "c@example.edu"}, 201)
    graded(term, 100, 90, 40, 10)
    assert term.export("moodle-csv", keep_higher=False) == (
        [["Full name", "ID number", "Homework"], ["Student A", "S1", "90"], ["Student B", "S2", "40"]],
        ["These students are left out, because Moodle can't identify them for certain: Student C"],
    )


@pytest.mark.slow
def test_parts_in_the_feedback_add_up_to_the_maximum(term):
    homework = term.assign("homework", weights={"total": 10})
    term.do_homework(term.join("Ada Lovelace"), homework)
    feedback = term.export("moodle-csv", keep_higher=False, feedback=True)[0][1][-1]
    assert sum(map(float, re.findall(r" of ([\d.]+)\.", feedback))) == pytest.approx(10)


@pytest.mark.parametrize("third", [10 / 3, 3.33], ids=["exact", "stored by 0.11.0"])
def test_feedback_rounds_only_the_sum(third):
    reasons = [
        {"group": "", "title": "Votes", "points": each, "possible": third, "says": ""} for each in (third, third, 0)
    ]
    assert _explain(Marks(6.67, 10, reasons=reasons), is_corrected=False) == "Votes: 6.67 of 10."


@pytest.mark.parametrize("model", [Canvas, Moodle])
@pytest.mark.slow
def test_routes_keep_a_higher_grade_by_default(model, term):
    students = [ben, wei] = [Person("Ben Stone", "S2", canvas_id="72"), Person("Wei Wang", "S3", canvas_id="73")]
    project, homework = term.assign("project", "Lab"), set_homework(term.admin, title="Lab", students=ROSTER)
    begin(term.served, homework, "Ben Stone")
    term.owner.ask("PUT", f"{term.grade_path(project, term.join('Ben Stone'))}/correction", {"points": 0})

    def from_course(**more):
        body = {"form": model.form, "maximums": {project["id"]: 10}, **more}
        return term.owner.ask("POST", f"{term.path}/export", body)

    def from_homework(**more):
        return grades(term.admin, homework, model.form, maximum=10, **more)

    for export in (from_course, from_homework):
        platform = model(students, {1: ("Lab", 10)}, {(ben, 1): 9, (wei, 1): 5})
        for options, grade in (({}, 9), ({"keep_higher": False}, 0)):
            platform.load(b64decode(export(gradebook=platform.export(), **options)["content"]).decode())
            assert platform.grades == {(ben, 1): grade, (wei, 1): 5}
    for path in (f"{term.path}/export", f"/api/homework/{homework['homework']}/grades"):
        refused = term.admin.ask("POST", path, {"form": model.form}, 422)
        assert (refused["code"], refused["needs"]) == ("bad_grades", "gradebook")
