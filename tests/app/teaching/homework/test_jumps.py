"""In homework, a prediction counts only if it is given before its outcome is shown, however the student gets around."""

import gzip
import io
import json
import re
from base64 import b64decode
from dataclasses import replace
from itertools import count
from zipfile import ZipFile

import pytest

from app.lab.offline.export import page_of_trace
from app.teaching.autograders.package import grade_package
from app.teaching.grading.pages import RECORDING, traces_in
from raft_core.trace.read import read_trace
from tests.app.autograding import autograde
from tests.app.classmates import LESSON, SCENARIO, instructor
from tests.app.homework import begin, hand_in, scores, set_homework
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.students import Wanderer
from tests.grading.archives import grade
from tests.grading.gradescope import Autograder
from tests.grading.sessions import assignment


class Student(Wanderer):
    """A student who works on homework."""

    def __init__(self, served, homework, name, scenario=SCENARIO, seed=0):
        self.homework, self.path = homework, f"/api/homework/{homework['homework']}"
        super().__init__(begin(served, homework, name), scenario, seed)

    def take_seat(self, **options):
        return self.person.ask("POST", f"{self.path}/room", {"scenario": self.scenario.id, **options})["seat"]

    def hand_in(self):
        return hand_in(self.person, self.homework)

    def score(self):
        self.hand_in()
        return self.person.ask("GET", f"{self.path}/score")["points"]["points"]


@pytest.fixture
def served(serve, monkeypatch):
    # Graders order answers by their seconds, and a person needs more than one to start over.
    monkeypatch.setattr("app.lab.live.questions.time", count(1_800_000_000).__next__)
    return serve(max_rate=10_000)


def homework_of(teacher, scenario=SCENARIO):
    return set_homework(teacher, scenarios=[scenario], weights={"problems": 0})


@pytest.mark.slow
@pytest.mark.usefixtures("replay_cache")
@pytest.mark.parametrize("scenario", [each.id for each in assignment(LESSON).scenarios])
def test_only_predictions_earn_points_and_all_ways_of_grading_agree(served, scenario, tmp_path, capsys):
    teacher = instructor(served)
    homework, package = homework_of(teacher, scenario), grade_package(assignment(LESSON), served.context.signer.key)
    students = {f"Student {n}": Student(served, homework, f"Student {n}", scenario, n) for n in range(4)}
    for student in students.values():
        student.wander(24)
    expected = {name: student.points for name, student in students.items()}
    assert any(student.late_and_right for student in students.values()), "some answer must come too late"
    assert any(any(student.verdicts.values()) for student in students.values()), "some must count"

    assert {name: student.score() for name, student in students.items()} == expected
    assert scores(teacher, homework) == expected
    path = f"/api/homework/{homework['homework']}"
    assert {
        row["name"]: row["points"]["points"] for row in teacher.ask("GET", f"{path}/results")["students"]
    } == expected
    (tmp_path / "homework.zip").write_bytes(teacher.client.get(f"{path}/handed-in").content)
    archived = grade(tmp_path / "homework.zip", capsys, tmp_path / "data")
    assert {name: sum(each.values()) for name, each in archived.items()} == expected
    for name, student in students.items():
        (tmp_path / name).mkdir()
        ZipFile(io.BytesIO(student.person.client.get(f"{path}/traces").content)).extractall(tmp_path / name)
    results = autograde(package, {name: tmp_path / name for name in students})
    assert {name: result["score"] for name, result in results.items()} == expected


def test_a_late_answer_gets_its_verdict_but_no_points_even_after_starting_over(served):
    homework = homework_of(instructor(served))
    student = Student(served, homework, "Ada")
    student.mistakes, (first, second, *_) = 0, student.scenario.questions
    student.do(student.answer)
    student.do(student.jump, second.step + 1)
    student.do(student.jump, second.step)
    student.do(student.play)
    assert student.late_and_right == {second.id}
    student.start_over()
    assert student.tabs[-1].guide.goals(student.tabs[-1].room.branch).shown_outcomes == [first.id, second.id]
    for _ in range(second.step + 1):
        student.do(student.play)
    goals = sum(goal.points for goal in student.scenario.goals if goal.id in student.goals)
    assert student.score() == first.points + goals
    assert "after its outcome was shown" in student.person.client.get(f"{student.path}/report").text


@pytest.mark.slow
@pytest.mark.parametrize(("move", "mistakes"), [("play", 1), ("play", 0), ("skip", 0), ("jump", 0)])
def test_a_locked_answer_counts_after_starting_over_before_its_outcome(served, mistakes, move):
    student = Student(served, homework_of(instructor(served)), "Ada")
    student.mistakes, first = mistakes, student.scenario.questions[0]
    student.do(student.answer)
    [homework] = served.context.homework.sessions
    stored = served.context.journal.read(f"homework:{homework.state.id}")
    locked = [each.data["choice"] for each in stored if each.kind == "answer_locked"]
    assert locked == [student.first_choices[first.id]]

    student.start_over()
    student.mistakes, (old, new) = 1 - mistakes, student.tabs
    student.do(*((student.jump, 1) if move == "jump" else (getattr(student, move),)))
    if move == "skip":
        student.do(student.play)
    assert student.verdicts == {first.id: not mistakes}
    assert student.score() == student.points
    assert new.guide.answers(new.room.branch)[first.id] == (*locked, not mistakes)
    assert old.guide.goals(old.room.branch).shown_outcomes == [first.id], "the first tab is told too"


@pytest.mark.slow
def test_nothing_that_a_student_can_read_names_the_outcome_of_an_open_question(served, tmp_path):
    student = Student(served, homework_of(instructor(served)), "Ada")
    student.do(student.play)
    student.hand_in()
    seat, steps = student.take_seat(), student.scenario.steps
    page = student.person.client.get(f"/api/rooms/{seat['room']}/offline?key={seat['key']}").content
    [trace] = traces_in(page).values()
    autograder = Autograder(tmp_path, grade_package(assignment(LESSON).with_unsigned(100)))
    (autograder.submission / "run.trace.jsonl").write_bytes(trace)
    texts = {
        "report": student.person.client.get(f"{student.path}/report").text,
        "autograder": json.dumps(autograder.run()),
        "page of the room": gzip.decompress(b64decode(RECORDING.search(page)[1])).decode(),
    }
    page, _ = page_of_trace(read_trace(trace.decode()), trace.decode(), "run")
    texts["page of the trace"] = gzip.decompress(b64decode(RECORDING.search(page.encode())[1])).decode()
    secrets = [goal.title for step in steps[1:] for goal in step.goals]
    secrets += ["Any two majorities have a server in common", "Three servers are up", "heard of term"]
    for name, text in texts.items():
        assert steps[0].goals[0].title in text, name
        assert "A goal in step 6" in text, name
        assert [each for each in secrets if each in text] == [], name


@pytest.mark.slow
def test_the_page_of_a_trace_shows_the_step_that_a_student_has_jumped_to(served):
    student = Student(served, homework_of(instructor(served)), "Ada")
    student.do(student.jump, 5)
    student.do(student.play)
    trace = student.tabs[0].trace
    page, _ = page_of_trace(read_trace(trace), trace, "run")
    recording = gzip.decompress(b64decode(RECORDING.search(page.encode())[1])).decode()
    assert "The older leader steps down" in recording
    assert "A goal in step" not in recording


def test_skipped_goals_are_counted_as_skipped_until_they_are_played(served):
    teacher = instructor(served)
    homework = homework_of(teacher)
    student = Student(served, homework, "Ada")
    student.do(student.jump, 5)
    taken = {"met": 0, "skipped": 8, "goals": 11, "answered": 0, "undecided": 0, "questions": 4}
    assert student.hand_in()["taken"] == {SCENARIO: taken}
    (row,) = teacher.ask("GET", f"{student.path}/results")["students"]
    assert row["taken"] == {SCENARIO: taken}
    report = student.person.client.get(f"{student.path}/report").text
    assert report.count("The step was skipped.") == 8
    assert "…" not in report.partition('class="preds"')[2].partition("</section>")[0]

    student.start_over()
    student.do(student.play)
    met = len(student.goals)
    assert met > 0
    assert student.hand_in()["taken"] == {SCENARIO: taken | {"met": met, "skipped": 8 - met}}


def test_a_scenarios_page_keeps_the_student_in_open_homework_and_is_offered_only_after_it(served):
    teacher = instructor(served)
    homework = homework_of(teacher)
    student = Student(served, homework, "Ada")
    address = f"/scenario/{LESSON}/{SCENARIO}?homework={homework['homework']}"
    assert not student.hand_in()["shows_answers"]
    links = re.findall(r'href="/lab\?([^"]*)"', student.person.client.get(address).text)
    own = [link for link in links if f"scenario={SCENARIO}" in link]
    assert len(own) == 1 + len(student.scenario.steps)
    assert all(link.startswith(f"homework={homework['homework']}&") for link in own)

    teacher.ask("PATCH", student.path, {"open": False})
    assert student.person.ask("GET", student.path)["shows_answers"]
    assert "Work in the lab no longer counts" in student.person.client.get(address).text


def test_the_autograder_says_what_counts_in_it(served):
    teacher = instructor(served)
    path = f"/api/homework/{set_homework(teacher, weights={'problems': 80, 'total': 100})['homework']}"
    results = teacher.ask("GET", f"{path}/results")
    parts = "problems", "goals", "questions"
    assert [results["shares"][part] for part in parts] == [80, 14.67, 5.33]
    readme = ZipFile(io.BytesIO(teacher.client.get(f"{path}/autograder").content)).read("README.txt").decode()
    assert "up to 100 points:\n  problems: 80 (80%)\n  goals: 14.67 (15%)\n  questions: 5.333 (5%)\n" in readme
    assert "no generated problems" not in readme


def test_a_lesson_whose_rubric_takes_the_best_answer_has_no_late_ones(served, tmp_path, capsys):
    student = Student(served, homework_of(instructor(served)), "Ada")
    student.mistakes = 0
    for action in ((student.jump, 1), (student.jump, 0), (student.play,)):
        student.do(*action)
    tab, rubric = student.tabs[0], tmp_path / "rubric.yaml"
    (tmp_path / "Ada").mkdir()
    ZipFile(io.BytesIO(student.person.client.get(f"{student.path}/traces").content)).extractall(tmp_path / "Ada")
    rubric.write_text("answers: best", encoding="utf-8")
    first, best = (
        grade(tmp_path / "Ada", capsys, tmp_path / "data", "--lesson", LESSON, *options)["Ada"][SCENARIO]
        for options in ((), ("--rubric", str(rubric)))
    )
    assert best == first + student.scenario.questions[0].points

    lenient = replace(tab.guide.lesson, rubric={"answers": "best"})
    assert tab.guide.shown_outcomes()
    tab.guide.lesson = lenient
    assert not tab.guide.shown_outcomes()
