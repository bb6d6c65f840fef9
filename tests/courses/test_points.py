"""Exports, corrections, deadlines and every page agree on a student's points."""

import pytest

from app.teaching.courses.kind import AttemptResult
from app.teaching.courses.understanding import summarize_outcomes
from tests.app.graded import Solver, right, spy_on_keys
from tests.app.homework import enter, work
from tests.courses.term import Term, in_days
from tests.courses.test_problem_sets import QUIZ, WHO_CAN_WIN, assign, solver, wait

CANVAS = "Student;ID;SIS User ID;Project (9001)\n    Points Possible;;;{}\nLovelace, Ada;71;S1;\nStone, Ben;72;S2;3\n"
PRACTICE = {"exercises": [WHO_CAN_WIN]}


@pytest.fixture
def keys(monkeypatch):
    return spy_on_keys(monkeypatch)


@pytest.fixture
def term(serve, keys):
    return Term.create(serve())


def correct(term, assignment, student, points, **more):
    return term.owner.ask("PUT", f"{term.grade_path(assignment, student)}/correction", {"points": points, **more})


def test_exported_scores_are_scaled_to_the_column_that_receives_them(term):
    project = term.assign("project", weights={"total": 100})
    correct(term, project, term.join("Ada Lovelace"), 87.78)

    def export(maximum):
        rows, notes = term.export("canvas-csv", gradebook=CANVAS.format(maximum))
        return [row[-1] for row in rows[2:]], [note for note in notes if note.startswith("Project")]

    scaled = "Project (9001): the scores are scaled from 100 points to 20"
    assert export("20.00") == export("20,00") == (["17.56"], [scaled])
    assert export("1,000.00")[0] == export("1.000,00")[0] == ["877.8"]
    assert export("100.00") == (["87.78"], [])
    body = {"form": "canvas-csv", "gradebook": CANVAS.format("0.00")}
    assert term.owner.ask("POST", f"{term.path}/export", body, 422)["needs"] == "maximum"
    rows, notes = term.export("moodle-csv", maximums={project["id"]: 10}, keep_higher=False)
    assert (rows[1][-1], notes) == ("8.78", ["Project: the scores are scaled from 100 points to 10"])


def test_correction_above_the_maximum_needs_permission_and_is_named_in_exports(term):
    lecture, ada = term.assign("lecture", weights={"total": 10}), term.join("Ada Lovelace")
    path = f"{term.grade_path(lecture, ada)}/correction"
    assert term.owner.refused("PUT", path, {"points": 80, "allow_extra": False}) == (409, "above_maximum")
    assert correct(term, lecture, ada, 10, allow_extra=False)["points"] == 10
    assert correct(term, lecture, ada, 12, allow_extra=True)["points"] == 12
    assert "Ada Lovelace is above the maximum of 10" in term.export("csv", assignments=[lecture["id"]])[1][0]


@pytest.mark.slow
def test_open_quizzes_and_assignments_that_have_not_begun_are_exported_only_if_chosen(term, keys):
    quiz = assign(term, "quiz", QUIZ, weights={"total": 30})
    term.assign("lecture")
    term.assign("project", "Later", opens=in_days(50))
    ada, ben = map(term.join, ("Ada Lovelace", "Ben Stone"))
    term.owner.ask("PUT", f"{term.grade_path(quiz, ben)}/extension", {"due": in_days(3)})
    for who in (ada, ben):
        solver(term, who, quiz, keys).solve("1", 1, right)
    rows, notes = term.export("csv")
    assert (rows[0][4:], len(notes)) == (["Total"], 3)
    summaries = term.owner.ask("GET", term.path)["assignments"]
    assert [each["left_out"] for each in summaries] == ["open_quiz", "not_begun", "not_begun"]
    rows, notes = term.export("csv", assignments=[quiz["id"]])
    assert ([row[4] for row in rows[2:4]], "still open" in notes[0]) == (["10", "10"], True)

    wait(term, 2)
    rows, notes = term.export("csv")
    assert ([row[4] for row in rows[2:4]], "no score for Ben Stone" in notes[0]) == (["10", ""], True)


@pytest.mark.parametrize("kind", ["homework", "practice", "project"])
@pytest.mark.slow
def test_every_kind_follows_the_chosen_rule_for_late_work(term, kind):
    def add(**more):
        return assign(term, kind, PRACTICE, **more) if kind == "practice" else term.assign(kind, due=in_days(1), **more)

    strict, lenient = add(accept_late=False), add(accept_late=True)
    assert (strict["closes"], lenient["closes"]) == (strict["due"], None)
    assert term.change(strict, due=(due := in_days(5)))["closes"] == due
    assert term.change(lenient, title="Renamed", due=due)["closes"] is None
    assert term.change(lenient, accept_late=False)["closes"] == due
    assert (add()["closes"] is None) == (kind != "practice"), "requests without the field keep their meaning"


def test_editing_a_closed_practice_set_with_a_late_penalty_does_not_reopen_it(term):
    practice, now = assign(term, "practice", PRACTICE, late_per_day=10), in_days(0)
    term.change(practice, due=now, closes=now)
    assert term.change(practice, title="Renamed")["state"] == "closed"


@pytest.mark.slow
def test_homework_that_closes_when_due_collects_the_work_as_on_time(term):
    homework, ada = term.assign("homework", due=in_days(1), accept_late=False), term.join("Ada Lovelace")
    term.do_homework(ada, homework, hand_in=False)
    wait(term, 2)
    term.served.context.homework._clock = term.served.context.courses.clock
    term.tick()
    grade = term.grade(ada, homework)
    assert (grade["points"], grade["late"], grade["state"]) == (2, 0, "closed")
    assert term.join("Ben Stone").refused("POST", f"{term.mine(homework)}/open", {}) == (403, "homework_closed")


def test_quiz_says_how_many_problems_are_answered_and_staff_see_the_students_own_total(term, keys):
    quiz, ada = assign(term, "quiz", QUIZ, weights={"total": 30}), term.join("Ada Lovelace")
    correct(term, term.assign("project", weights={"total": 10}), ada, 7)
    assert term.grade(ada, quiz)["answered"] is None
    solver(term, ada, quiz, keys).solve("2", 1, right)
    cell = term.rows()["Ada Lovelace"]["cells"][0]
    assert term.grade(ada, quiz)["answered"] == cell["answered"] == {"done": 1, "of": 3}
    own, staff = ada.ask("GET", f"{term.path}/me"), term.owner.ask("GET", f"{term.path}/students/{ada.id}")
    assert (own["total"], own["possible"]) == (staff["shown_total"], staff["shown_possible"]) == (7, 10)
    assert (staff["total"], staff["possible"], own["shown_total"]) == (17, 40, 7)


@pytest.mark.slow
def test_progress_has_the_students_and_points_of_the_gradebook(term, keys):
    homework = term.assign("homework", weights={})
    ada, ben, wei = map(term.join, ("Ada Lovelace", "Ben Stone", "Wei Wang (S3)"))
    path = f"/api/homework/{homework['target']}"
    for who in (ada, ben, wei):
        who.ask("POST", f"{term.mine(homework)}/open", {})
    Solver(ada, f"{path}/problems", keys).finish(right)
    work(enter(ben, {"homework": homework["target"]}))
    correct(term, homework, ben, 55)
    term.owner.ask("PATCH", f"{term.path}/students/{wei.id}", {"dropped": True})
    column, progress = term.column(), term.owner.ask("GET", f"{path}/results")
    points = {row["name"]: row["points"]["points"] for row in progress["students"]}
    assert points == {name: column[name] for name in points} == {"Ada Lovelace": 80, "Ben Stone": 55}
    assert progress["missing"] == ["Wei Wang (S4)"]
    assert term.grade(ada, homework)["awaits_hand_in"]
    ben.ask("POST", f"{path}/hand-in", {})
    assert (ben.ask("GET", f"{path}/score")["points"]["points"], term.grade(ben, homework)["awaits_hand_in"]) == (
        55,
        False,
    )


def test_progress_does_not_count_a_question_without_points(term):
    options = {"lesson": "the-raft-algorithm", "scenarios": ["only-your-own-term"]}
    homework = term.assign("homework", options=options)
    questions = term.served.context.catalogue.lesson(options["lesson"]).scenario("only-your-own-term").questions
    shares = term.owner.ask("GET", f"/api/homework/{homework['target']}/results")["shares"]
    assert shares["question_count"] == sum(each.points > 0 for each in questions) < len(questions)


@pytest.mark.parametrize(
    ("lecture", "same_level", "other_level", "is_mastered"),
    [
        ("w", "", "rr", True),
        ("w", "r", "", True),
        ("ww", "wrr", "", True),
        ("", "wr", "", True),
        ("", "w", "rrrr", True),
        ("w", "", "", False),
        ("www", "", "rr", False),
        ("r", "ww", "", False),
        ("", "rww", "rrrrrrrr", False),
    ],
)
def test_other_work_outweighs_a_first_try_but_not_repeated_mistakes(lecture, same_level, other_level, is_mastered):
    def attempts(level, letters, start):
        return [AttemptResult("who-can-win", level, each == "r", at=at) for at, each in enumerate(letters, start)]

    in_lecture = attempts(2, lecture, 0)
    everything = [*in_lecture, *attempts(2, same_level, 10), *attempts(3, other_level, 20)]
    outcome = next(
        each for each in summarize_outcomes({"a": everything}, {"a": in_lecture}, {"a": "Ada"}) if each["students"]
    )
    assert (outcome["mastered"], outcome["behind"]) == ((1, []) if is_mastered else (0, [{"id": "a", "label": "Ada"}]))
