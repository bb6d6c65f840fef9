"""In homework, a prediction counts only if it is given before its outcome is shown, however the student gets around."""

import io
import json
import re
from contextlib import suppress
from dataclasses import replace
from itertools import count
from random import Random
from zipfile import ZipFile

import pytest

from app.common.errors import RequestError
from app.teaching.autograders.package import grade_package
from tests.app.classmates import LESSON, SCENARIO, instructor
from tests.app.homework import begin, hand_in, scores, set_homework
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.round_player import Player
from tests.app.teaching.test_grades_agree import wrong
from tests.app.watching import ask
from tests.grading.archives import grade
from tests.grading.gradescope import Autograder
from tests.grading.sessions import assignment


class Tab(Player):
    """A browser tab, which tells its student what it sends and receives."""

    def __init__(self, room, student):
        super().__init__(room, student.choose)
        self.student = student
        self.viewer.member = student.member

    def look(self):
        for frame in map(json.loads, self.viewer.take_frames()):
            self.student.see(self.room.id, frame)

    async def answer(self, question, choice):
        self.look()
        await super().answer(question, choice)
        self.student.note_answer(self.room.id, question)


class Student:
    """A student who keeps their own account of what they have seen and earned, from the frames alone."""

    def __init__(self, served, homework, name, scenario=SCENARIO, seed=0):
        self.served, self.path, self.dice = served, f"/api/homework/{homework['homework']}", Random(seed)  # noqa: S311
        self.person, self.homework = begin(served, homework, name), homework
        self.scenario = next(each for each in assignment(LESSON).scenarios if each.id == scenario)
        self.shown, self.in_time, self.verdicts, self.goals = set(), [], {}, set()
        self.late_and_right, self.mistakes = set(), 0.3
        self.tabs = []
        self.open_tab()

    def open_tab(self, **options):
        seat = self.person.ask("POST", f"{self.path}/room", {"scenario": self.scenario.id, **options})["seat"]
        self.person.ask("GET", f"/api/rooms/{seat['room']}?key={seat['key']}")
        room = self.served.room(seat["room"])
        self.member = room.owner.admit(room.id, seat["key"]).member

        async def enter():
            return Tab(room, self)

        self.tabs.append(self.served.run(enter()))

    def reload(self):
        """Close the tab for so long that the server unloads the room, and return."""
        room = self.tabs.pop().room

        async def unload():
            self.served.context.rooms.close(room, "idle", "Idle.")

        self.served.run(unload())
        self.open_tab()

    def choose(self, question):
        if question.is_per_branch or self.dice.random() >= self.mistakes:
            return question.right_choice
        candidates = next(filter(None, (tab.progress.asked(question.id) for tab in reversed(self.tabs)))).candidates
        return wrong(question, candidates)

    def note_answer(self, room, question):
        if question not in self.shown:
            self.in_time.append((room, question))

    def see(self, room, frame):
        if frame["type"] == "goals":
            self.goals |= {goal["id"] for goal in frame["goals"] if goal["met"] and not goal["is_skipped"]}
        if frame["type"] == "question" and frame["came_true"] is not None:
            self.shown.add(frame["id"])
            self.verdicts[room, frame["id"]] = frame["state"] == "right"
            if frame["state"] == "right" and (room, frame["id"]) not in self.in_time:
                assert frame["is_late"], "the student is told that the answer earns nothing"
                self.late_and_right.add(frame["id"])

    @property
    def points(self):
        judged = [each for each in self.in_time if each in self.verdicts]
        first = {question: self.verdicts[room, question] for room, question in reversed(judged)}
        goals = sum(goal.points for goal in self.scenario.goals if goal.id in self.goals)
        return goals + sum(each.points for each in self.scenario.questions if first.get(each.id))

    def do(self, action, *arguments, tab=-1):
        tab = self.tabs[tab]
        with suppress(RequestError):
            self.served.run(action(tab, *arguments))
        tab.look()

    async def jump(self, tab, step):
        await tab.open_step(step)
        self.shown |= {each.id for each in self.scenario.questions if each.step < step}

    async def play(self, tab):
        if not tab.progress.is_complete:
            await tab.follow(tab.progress.step)

    async def answer(self, tab):
        await tab.answer_if_asked()

    async def skip(self, tab):
        if tab.progress.held is not None:
            await ask(tab.room, tab.viewer, type="skip_question", request=1, question=tab.progress.held.id)

    async def go_back(self, tab):
        figures = tab.guide.goals(tab.room.branch).figures
        if figures and self.dice.random() < 0.5:
            await ask(tab.room, tab.viewer, type="select_branch", branch=self.dice.choice(figures).branch)
        else:
            await tab.restart(max(0, tab.progress.step - 1))

    def wander(self, moves):
        for _ in range(moves):
            # Most jumps are short, or the first would leave nothing to predict.
            near = self.tabs[-1].progress.step + self.dice.choice([-3, -2, -1, -1, 0, 1, 1, 2])
            match self.dice.choice(["play"] * 6 + ["jump"] * 4 + ["answer", "skip", "back", "back", "other"]):
                case "jump":
                    self.do(self.jump, min(max(near, 0), len(self.scenario.steps) - 1))
                case "back":
                    self.do(self.go_back)
                case "other":
                    self.dice.choice([self.reload, self.hand_in, self.start_over, self.use_old_tab])()
                case name:
                    self.do(getattr(self, name))
        self.reload()

    def start_over(self):
        self.open_tab(anew=True)

    def use_old_tab(self):
        self.do(self.play, tab=0)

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
    assert any(any(map(student.verdicts.get, student.in_time)) for student in students.values()), "some must count"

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
        autograder = Autograder(tmp_path / name, package)
        ZipFile(io.BytesIO(student.person.client.get(f"{path}/traces").content)).extractall(autograder.submission)
        assert autograder.run()["score"] == expected[name], name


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
    assert "after its outcome had been shown" in student.person.client.get(f"{student.path}/report").text


def test_skipped_goals_are_counted_as_skipped_until_they_are_played(served):
    teacher = instructor(served)
    homework = homework_of(teacher)
    student = Student(served, homework, "Ada")
    student.do(student.jump, 5)
    assert student.hand_in()["taken"] == {SCENARIO: {"met": 0, "skipped": 8, "goals": 11}}
    (row,) = teacher.ask("GET", f"{student.path}/results")["students"]
    assert row["taken"] == {SCENARIO: {"met": 0, "skipped": 8, "goals": 11}}
    report = student.person.client.get(f"{student.path}/report").text
    assert report.count("The step was skipped.") == 8
    assert "…" not in report.partition('class="preds"')[2].partition("</section>")[0]

    student.start_over()
    student.do(student.play)
    met = len(student.goals)
    assert met > 0
    assert student.hand_in()["taken"] == {SCENARIO: {"met": met, "skipped": 8 - met, "goals": 11}}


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
    assert [results["autograder"][part] for part in parts] == [0, 73.33, 26.67]
    readme = ZipFile(io.BytesIO(teacher.client.get(f"{path}/autograder").content)).read("README.txt").decode()
    assert "up to 100 points:\n  goals: 73.33 (73%)\n  questions: 26.67 (27%)\n" in readme
    assert "no generated problems" in readme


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
