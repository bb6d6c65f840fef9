"""A grade changes only if somebody meant it: excuses, corrections, postponed homework, late work and rehearsals."""

import io
import time
from zipfile import ZipFile

import pytest

from app.teaching.courses.records import AssignmentChanged, ScoreCorrected
from tests.app.classmates import LESSON, SCENARIO, act
from tests.app.homework import enter, work
from tests.courses.term import DAY, in_days
from tests.courses.test_crashes import restart

CANVAS = (
    "Student,ID,SIS User ID,Project (9001)\n    Points Possible,,,10.00\n"
    '"Lovelace, Ada",71,S1,EX\n"Stone, Ben",72,S2,9.00\n"Wang, Wei",73,S3,1.00\n"Wang, Wei",74,S4,\n'
)


def correct(term, assignment, student, points, **more):
    return term.owner.ask("PUT", f"{term.grade_path(assignment, student)}/correction", {"points": points, **more})


def excuse(term, assignment, student, reason=""):
    return term.owner.ask("PUT", f"{term.grade_path(assignment, student)}/excuse", {"reason": reason})


def move_clocks(term, seconds):
    context = term.served.context
    context.courses.clock = lambda: time.time() + seconds
    for homework in context.homework.sessions:
        homework._clock = homework.log._clock = context.courses.clock


@pytest.mark.slow
def test_excused_assignment_counts_in_no_total_until_the_excuse_is_removed(term, serve):
    first = term.assign("project", "First", due=in_days(-1), weights={"total": 10})
    second, ada = term.assign("project", "Second", weights={"total": 20}), term.join("Ada Lovelace")
    correct(term, first, ada, 3)
    correct(term, second, ada, 15)
    excuse(term, first, ada, "Joined late")
    own = ada.ask("GET", f"{term.path}/me")
    assert (own["total"], own["possible"], own["grades"][0]["excuse"]["reason"]) == (15, 20, "Joined late")
    assert ada.refused("DELETE", f"{term.grade_path(first, ada)}/excuse")[0] == 403

    term = restart(term, serve)
    rows, summary = term.rows(), term.owner.ask("GET", term.path)["assignments"][0]
    assert [(rows[each]["total"], rows[each]["possible"]) for each in ("Ada Lovelace", "Ben Stone")] == [
        (15, 20),
        (0, 30),
    ]
    assert (term.column()["Ada Lovelace"], summary["excused"], summary["missing"], summary["mean"]) == (
        "excused",
        1,
        3,
        None,
    )
    term.owner.ask("DELETE", f"{term.grade_path(first, ada)}/excuse")
    assert term.column()["Ada Lovelace"] == 3
    assert [each["action"] for each in term.history()[:2]] == ["excuse_removed", "excused"]


def test_every_export_shows_an_excuse_instead_of_a_zero(term):
    project = term.assign("project", due=in_days(-1), weights={"total": 10})
    assert term.export("csv")[0][0][-1] == "Total"
    excuse(term, project, term.join("Ben Stone"))
    assert [row[4:] for row in term.export("csv")[0][:4]] == [
        ["Project", "Total", "Out of"],
        ["10", "10", "10"],
        ["0", "0", "10"],
        ["EX", "0", "0"],
    ]
    assert [row[-1] for row in term.export("canvas-csv", keep_higher=False)[0][2:4]] == ["0", "EX"]
    assert term.export("canvas-csv", gradebook=CANVAS, keep_higher=False)[0][2][-2:] == ["", "EX"]
    assert any(
        note.endswith("lowered them: Ben Stone (9.00 → EX); Wei Wang (1.00 → 0)")
        for note in term.export("canvas-csv", gradebook=CANVAS)[1]
    )
    rows, (note,) = term.export("moodle-csv", keep_higher=False)
    assert {row[1]: row[-1] for row in rows[1:]} == {"S1": "0", "S3": "0", "S4": "0"}
    assert "no grade for Ben Stone, because Moodle can't import “excused”" in note


def test_canvas_export_keeps_excuses_and_lists_the_grades_that_it_would_lower(term):
    project = term.assign("project", due=in_days(-1), weights={"total": 10})
    correct(term, project, term.join("Ben Stone"), 0.18)
    correct(term, project, term.join("Wei Wang (S3)"), 5)
    excused = "Project (9001): these students are excused in Canvas, and stay excused: Ada Lovelace"

    rows, notes = term.export("canvas-csv", gradebook=CANVAS, keep_higher=False)
    assert {row[2]: row[-1] for row in rows[2:]} == {"S2": "0.18", "S3": "5", "S4": "0"}
    assert notes == [
        excused,
        "Project (9001): importing the file lowers these grades in Canvas: Ben Stone (9.00 → 0.18)",
    ]
    rows, notes = term.export("canvas-csv", gradebook=CANVAS)
    assert {row[2]: row[-1] for row in rows[2:]} == {"S3": "5", "S4": "0"}
    assert "are kept, because the file would have lowered them: Ben Stone" in notes[1]


@pytest.mark.parametrize("kind", ["homework", "lecture", "project"])
@pytest.mark.slow
def test_corrected_score_keeps_its_percentage_when_the_points_change(term, serve, kind):
    assignment, ada = term.assign(kind, weights={"total": 12}), term.join("Ada Lovelace")
    correct(term, assignment, ada, 11)
    term.change(assignment, weights={"total": 100})
    term = restart(term, serve)
    assert term.owner.ask("GET", term.grade_path(assignment, ada))["correction"]["points"] == 91.67
    assert term.export("csv", assignments=[assignment["id"]])[0][2][4] == "91.67"
    term.change(assignment, weights={"total": 12})
    assert term.column()["Ada Lovelace"] == 11


@pytest.mark.slow
def test_correction_of_an_earlier_release_keeps_its_points_until_the_next_change(term, serve):
    project, ada = term.assign("project", weights={"total": 12}), term.join("Ada Lovelace")
    # These are the records of 24dce098, which name no maximum.
    write, about = term.course.log.write, {"assignment": project["id"], "by": ""}
    term.served.run(write(ScoreCorrected(student=ada.id, points=11, comment="", previous=None, **about)))
    term.served.run(write(AssignmentChanged(changes={"weights": {"total": 20}}, **about)))
    term = restart(term, serve)
    assert term.column()["Ada Lovelace"] == 11
    term.change(project, weights={"total": 100})
    assert term.column()["Ada Lovelace"] == 55


def test_correction_or_extension_from_an_outdated_page_is_refused(term):
    project, ada = term.assign("project", due=in_days(1), weights={"total": 12}), term.join("Ada Lovelace")
    path = term.grade_path(project, ada)
    for change in (
        lambda: correct(term, project, ada, 11),
        lambda: term.change(project, weights={"total": 100}),
        lambda: term.owner.ask("PUT", f"{path}/extension", {"due": in_days(5)}),
    ):
        seen = {"version": term.owner.ask("GET", path)["version"]}
        change()
        assert term.owner.refused("PUT", f"{path}/correction", {"points": None, **seen}) == (409, "grade_changed")
        assert term.owner.refused("PUT", f"{path}/extension", {"due": None, **seen}) == (409, "grade_changed")
    assert correct(term, project, ada, 50, version=term.owner.ask("GET", path)["version"])["points"] == 50


@pytest.mark.slow
def test_postponed_homework_takes_no_work_until_it_opens(term):
    homework, ada = term.assign("homework", due=in_days(9)), term.join("Ada Lovelace")
    path = f"/api/homework/{homework['target']}"
    term.owner.ask("PUT", f"{term.grade_path(homework, ada)}/extension", {"due": in_days(10)})
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    line = enter(ada, {"homework": homework["target"]})
    term.change(homework, opens=in_days(5))
    assert act(line, "timeout S4")["code"] == "homework_closed"
    assert ada.refused("POST", f"{path}/hand-in", {}) == (403, "homework_closed")
    assert ada.refused("POST", f"{path}/room", {"scenario": SCENARIO}) == (403, "homework_closed")
    assert ada.refused("GET", f"{path}/problems") == (403, "homework_closed")

    move_clocks(term, 6 * DAY)
    work(line)
    ada.ask("POST", f"{path}/hand-in", {})
    assert term.column()["Ada Lovelace"] == 2


@pytest.mark.slow
@pytest.mark.parametrize("delay", [120, 5 * DAY])
def test_late_work_is_collected_with_the_penalty_of_the_day_on_which_it_was_done(term, delay):
    homework, ada = term.assign("homework", due=in_days(-1.5), late_per_day=10), term.join("Ada Lovelace")
    term.do_homework(ada, homework, hand_in=False)
    assert term.column()["Ada Lovelace"] == "missing"
    move_clocks(term, delay)
    term.tick()
    grade = term.grade(ada, homework)
    assert (grade["points"], grade["late"], grade["awaits_hand_in"]) == (1.6, 2, False)


@pytest.mark.slow
def test_looking_at_finished_homework_after_the_due_date_does_not_make_it_late(term):
    homework, ada = term.assign("homework", due=in_days(1), late_per_day=10), term.join("Ada Lovelace")
    term.do_homework(ada, homework)
    move_clocks(term, 3 * DAY)
    term.tick()
    assert act(enter(ada, {"homework": homework["target"]}), "run 1ms")["type"] == "accepted"
    move_clocks(term, 4 * DAY)
    term.tick()
    grade = term.grade(ada, homework)
    assert (grade["points"], grade["late"], grade["awaits_hand_in"]) == (2, 0, False)


@pytest.mark.slow
def test_points_that_were_handed_in_before_a_due_date_that_is_moved_back_are_not_late(term):
    homework, ada = term.assign("homework", due=in_days(9), late_per_day=10), term.join("Ada Lovelace")
    path = f"/api/homework/{homework['target']}"
    term.do_homework(ada, homework)
    line = enter(ada, {"homework": homework["target"]})
    for day, directives in ((1, ()), (2, ("crash S1", "crash S2", "crash S3")), (3, ())):
        move_clocks(term, day * DAY)
        assert all(act(line, each)["type"] == "accepted" for each in directives)
        ada.ask("POST", f"{path}/hand-in", {})
    assert term.column()["Ada Lovelace"] == 3
    assert len(ZipFile(io.BytesIO(term.owner.client.get(f"{path}/handed-in").content)).namelist()) == 2
    for due, points in ((2.5, 3), (1.5, 2.9), (0.5, 2.8)):
        term.change(homework, due=in_days(due))
        assert term.column()["Ada Lovelace"] == points


@pytest.mark.slow
def test_looking_at_homework_after_an_extension_does_not_make_it_late_again(term):
    homework, ada = term.assign("homework", due=in_days(-0.5), late_per_day=10), term.join("Ada Lovelace")
    term.do_homework(ada, homework)
    term.owner.ask("PUT", f"{term.grade_path(homework, ada)}/extension", {"due": in_days(2)})
    move_clocks(term, 2.5 * DAY)
    term.tick()
    assert act(enter(ada, {"homework": homework["target"]}), "run 1ms")["type"] == "accepted"
    move_clocks(term, 2.6 * DAY)
    term.tick()
    grade = term.grade(ada, homework)
    assert (grade["points"], grade["late"], grade["awaits_hand_in"]) == (2, 0, False)


def test_request_to_open_postponed_homework_keeps_its_closing_date(term):
    homework = term.assign("homework", opens=in_days(1), due=in_days(2), closes=in_days(3))
    term.owner.ask("PATCH", f"/api/homework/{homework['target']}", {"title": "Renamed", "open": True})
    assert term.owner.ask("GET", term.path)["assignments"][0]["closes"] == homework["closes"]


@pytest.mark.slow
def test_late_work_that_an_earlier_release_left_uncollected_changes_no_grade(term):
    homework = term.assign("homework", due=in_days(-1))
    term.do_homework(term.join("Ada Lovelace"), homework, hand_in=False)
    term.served.context.homework.find(homework["target"]).state.collects_late_from = None
    for days in (1, 2):
        move_clocks(term, days * DAY)
        term.tick()
    assert term.column()["Ada Lovelace"] == "missing"


@pytest.mark.slow
def test_lecture_that_nobody_joined_can_be_started_again(term):
    lecture = term.assign("lecture", weights={"total": 2})
    rehearsal = term.present(term.owner, lecture)
    term.owner.ask("POST", f"{rehearsal}/end", {})
    (summary,) = term.owner.ask("GET", term.path)["assignments"]
    assert (summary["state"], summary["possible"], summary["missing"]) == ("scheduled", 2, 0)
    assert term.export("csv")[0][0][4:] == ["Total"]
    term.change(lecture, options={"lesson": LESSON, "scenario": "split-votes"})

    path, ada = term.present(term.owner, lecture), term.join("Ada Lovelace")
    ada.ask("POST", f"{term.mine(lecture)}/open", {})
    term.owner.ask("POST", f"{path}/end", {})
    assert (term.column()["Ben Stone"], term.present(term.owner, lecture)) == ("missing", path)
    assert [each.state.id for each in term.served.context.lectures.sessions] == [path.rpartition("/")[2]]


def test_scores_entered_for_a_lecture_that_nobody_joined_are_exported(term):
    lecture = term.assign("lecture", weights={"total": 2})
    term.owner.ask("POST", f"{term.present(term.owner, lecture)}/end", {})
    correct(term, lecture, term.join("Ada Lovelace"), 2)
    assert [row[4] for row in term.export("csv")[0][:4]] == ["Lecture", "2", "2", ""]


def test_questions_of_a_rehearsal_that_was_left_open_do_not_count_in_the_lecture(term):
    lecture = term.assign("lecture")
    rehearsal = term.present(term.owner, lecture)
    move_clocks(term, DAY)
    assert term.present(term.owner, lecture) == rehearsal, "a class that was only prepared keeps its join code"
    question = term.owner.ask("POST", f"{rehearsal}/questions", {"prompt": "Who?", "options": ["A", "B"]}, 201)
    term.owner.ask("POST", f"{rehearsal}/vote", {**question, "seconds": 0})
    assert term.owner.ask("GET", term.path)["assignments"][0]["state"] == "scheduled"
    assert term.present(term.owner, lecture) != rehearsal
