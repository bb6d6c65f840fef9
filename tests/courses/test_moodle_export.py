"""The gradebook as a file for Moodle."""

from tests.courses.term import Term


def graded(term, total, *points):
    homework = term.assign("homework", weights={"total": total})
    for student, each in zip(term.rows().values(), points, strict=False):
        path = f"{term.path}/assignments/{homework['id']}/students/{student['id']}/correction"
        term.owner.ask("PUT", path, {"points": each})
    return homework


def export(term, **more):
    rows, notes = term.export("moodle-csv", **more)
    return [row[4] for row in rows[1:4]], notes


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
    assert export(term)[1] == []


def test_students_who_lack_a_partly_filled_identifier_are_named(serve):
    term = Term.create(serve(), roster="Name,ID,Email\nStudent A,S1,a@example.edu\nStudent B,S2,\n")
    graded(term, 100, 90, 40)
    (note,) = export(term)[1]
    assert note.startswith("“Email address” is empty for Student B")
    assert note.endswith("identify the students by “ID number”, which everyone has")
    term.owner.ask("POST", f"{term.path}/students", {"name": "Student C", "email": "c@example.edu"}, 201)
    assert ["each identifier is missing" in each for each in export(term)[1]] == [True, True]
