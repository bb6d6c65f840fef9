"""Work keeps its points when an instructor edits or removes the lesson that it was done in."""

import json
import shutil
from dataclasses import replace
from pathlib import Path
from zipfile import ZipFile

import pytest

from app.cli import main
from app.common.data import data_folder
from app.learning.judging.assignment import read_assignment, write_assignment
from app.learning.judging.compile import assignments_of
from app.learning.lessons.history import LessonHistory
from app.teaching.grading.judge import Grader
from tests.app.classmates import SCENARIO, act, instructor, person, presenter, set_weights, student, vote
from tests.catalogue import built_in_lessons
from tests.lessons.edits import replace_in

pytestmark = pytest.mark.slow
LESSON = "week-one"


@pytest.fixture
def lessons(tmp_path) -> Path:
    """Create an instructor's own lesson, with one scenario of the course."""
    source, lesson = data_folder("lessons") / "02-the-raft-algorithm", tmp_path / "lessons" / f"01-{LESSON}"
    shutil.copytree(source / f"01-{SCENARIO}", lesson / f"01-{SCENARIO}")
    shutil.copy(source / "lesson.md", lesson)
    replace_in(lesson / "lesson.md", "id: the-raft-algorithm", f"id: {LESSON}")
    return lesson.parent


def change_seed(lessons: Path) -> None:
    replace_in(next(lessons.glob("*/*/setup.raft")), "seed=", "seed=1")


def change_goal(lessons: Path) -> None:
    replace_in(next(lessons.glob("*/*/scenario.md")), "goal stands\n", "goal stands\npoints: 7\n")


def remove(lessons: Path) -> None:
    shutil.rmtree(next(lessons.iterdir()))


def work(line) -> None:
    """Give one right answer and meet the first goal."""
    assert vote(line, "stands")["type"] == "accepted"
    assert act(line, "timeout S4")["type"] == "accepted"


def do_homework(served, homework, name) -> dict[str, str]:
    who, path = person(served), f"/api/homework/{homework['homework']}"
    who.ask("POST", "/api/homework/begin", {"code": homework["code"], "identity": name}, 201)
    seat = who.ask("POST", f"{path}/room", {"scenario": SCENARIO})["seat"]
    work(who.enter(seat))
    who.ask("POST", f"{path}/hand-in", {})
    return seat


def totals(teacher, path):
    return teacher.ask("POST", f"{path}/grades", {"form": "totals"})["students"]


def restart(served, serve, lessons, teacher):
    served.stop()
    again = serve(lessons_dir=lessons, only_lessons_dir=True)
    same = person(again)
    same.client.cookies = teacher.client.cookies
    return again, same


def recorded(served) -> str:
    """Return the trace of some work in the lesson."""
    who = person(served)
    opened = who.ask("POST", "/api/rooms", {"lesson": LESSON}, 201)
    work(who.enter({"room": opened["room"], "key": opened["control"]}))
    return who.client.get(f"/api/rooms/{opened['room']}/trace", params={"key": opened["control"]}).text


@pytest.mark.parametrize("edit", [change_seed, change_goal, remove])
def test_homework_and_classes_keep_their_revision(serve, lessons, edit) -> None:
    served = serve(lessons_dir=lessons, only_lessons_dir=True)
    teacher = presenter(served, LESSON)
    # Without weights, work that a student did alone counts too.
    set_weights(teacher, teacher.path)
    work(explorer(teacher))
    homework = teacher.ask("POST", "/api/homework", {"title": "Week 1", "lesson": LESSON}, 201)
    paths = teacher.path, f"/api/homework/{homework['homework']}"
    do_homework(served, homework, "Ada")
    before = [totals(teacher, path) for path in paths]
    assert [[each["score"] for each in grades] for grades in before] == [[2], [2]]

    edit(lessons)
    served, teacher = restart(served, serve, lessons, teacher)
    assert [totals(teacher, path) for path in paths] == before
    do_homework(served, homework, "Ben")
    assert {(each["score"], each["possible"]) for each in totals(teacher, paths[1])} == {(2, before[1][0]["possible"])}


def explorer(teacher):
    who = student(teacher, "Eve")
    return who.enter(who.explore())


def test_grade_finds_the_revision_in_the_data_folder(serve, lessons, tmp_path, capsys) -> None:
    trace = tmp_path / "ada.trace.jsonl"
    served = serve(lessons_dir=lessons, only_lessons_dir=True)
    trace.write_text(recorded(served), encoding="utf-8")
    change_seed(lessons)

    def graded(*options):
        capsys.readouterr()
        main(["grade", str(trace), "--lessons-dir", str(lessons), "--format", "json", *options])
        (sheet,) = json.loads(capsys.readouterr().out)["students"]
        return sheet["score"], sheet["scenarios"][0]["trace"]["reason"]

    data = "--data-dir", str(served.data_folder())
    assert graded(*data) == (2, "")
    for score, reason in (graded("--unsigned=100"), graded(*data, "--lesson", LESSON, "--revision", "current")):
        assert score == 0
        assert "recorded with a different revision of the lesson" in reason


def test_work_survives_while_its_only_revision_is_broken(serve, lessons, monkeypatch) -> None:
    with monkeypatch.context() as patch:
        # The releases stored no revisions.
        patch.setattr(LessonHistory, "records", lambda self, lesson: [])
        served = serve(lessons_dir=lessons, only_lessons_dir=True)
        teacher = instructor(served)
        homework = teacher.ask("POST", "/api/homework", {"title": "Week 1", "lesson": LESSON}, 201)
        act(person(served).enter(do_homework(served, homework, "Ada")), "crash S1")
    path, file = f"/api/homework/{homework['homework']}", next(lessons.glob("*/lesson.md"))
    replace_in(file, "title:", "broken:")
    served, teacher = restart(served, serve, lessons, teacher)
    assert teacher.refused("POST", f"{path}/grades", {"form": "totals"}) == (404, "unknown_lesson")
    teacher.ask("PATCH", path, {"open": False})

    replace_in(file, "broken:", "title:")
    served, teacher = restart(served, serve, lessons, teacher)
    assert [each["score"] for each in totals(teacher, path)] == [2]


def test_a_trace_opens_in_the_lab_with_its_revision(serve, lessons) -> None:
    served = serve(lessons_dir=lessons, only_lessons_dir=True)
    trace = recorded(served)
    change_goal(lessons)
    served, who = restart(served, serve, lessons, person(served))
    room = served.room(who.ask("POST", "/api/rooms", {"trace": trace, "resume": True}, 201)["room"])
    assert room.guide.goals(room.branch).points == 2


def test_a_file_cannot_choose_the_rules_of_homework(serve, lessons) -> None:
    """The student hands in a run of an earlier revision, in which the first goal was worth more."""
    scenario = next(lessons.glob("*/*/scenario.md"))
    original = scenario.read_text(encoding="utf-8")
    change_goal(lessons)
    served = serve(lessons_dir=lessons, only_lessons_dir=True)
    teacher, generous = instructor(served), recorded(served)
    scenario.write_text(original, encoding="utf-8")
    served, teacher = restart(served, serve, lessons, teacher)
    homework = teacher.ask("POST", "/api/homework", {"title": "Week 1", "lesson": LESSON, "unsigned": 100}, 201)
    path, who = f"/api/homework/{homework['homework']}", person(served)
    who.ask("POST", "/api/homework/begin", {"code": homework["code"], "identity": "Ada"}, 201)
    who.ask("POST", f"{path}/files", {"text": generous})
    assert [each["score"] for each in totals(teacher, path)] == [2]


def test_grades_explain_a_run_that_cannot_be_verified(serve, lessons) -> None:
    served = serve(lessons_dir=lessons, only_lessons_dir=True)
    teacher, trace = instructor(served), recorded(served)
    change_seed(lessons)
    served, teacher = restart(served, serve, lessons, teacher)
    homework = teacher.ask("POST", "/api/homework", {"title": "Week 1", "lesson": LESSON}, 201)
    path, who = f"/api/homework/{homework['homework']}", person(served)
    who.ask("POST", "/api/homework/begin", {"code": homework["code"], "identity": "Ada"}, 201)
    who.ask("POST", f"{path}/files", {"text": trace})
    ((problem,),) = [each["problems"] for each in totals(teacher, path)]
    assert problem.startswith("Leader election: Not verified: it was recorded with a different revision of the lesson")


def test_an_autograder_carries_earlier_revisions(tmp_path) -> None:
    with ZipFile("tests/golden/data-695e81e.zip") as archive:
        trace = archive.read("traces/finished/two-generals.trace.jsonl")
        points, _ = json.loads(archive.read("expected.json"))["rooms"]["two-generals"]["points"]
    (assignment,) = assignments_of(built_in_lessons(), "why-consensus-is-hard").values()
    carried = read_assignment(json.loads(json.dumps(write_assignment(assignment))))
    result = Grader({carried.lesson: carried}).grade("x", trace)
    assert (result.score, result.claims) == (points, ())
    assert Grader({carried.lesson: replace(carried, others=())}).grade("x", trace).score < points
