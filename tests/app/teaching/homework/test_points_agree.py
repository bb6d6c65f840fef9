"""Whatever a student does in homework, every document with their points or progress agrees with the gradebook."""

import html
import json
import re
import time
from itertools import count
from math import ceil

import pytest

from app.learning.practice import graded
from raft_core.practice import ProblemKey
from tests.app.classmates import vote
from tests.app.graded import Solver, right, spy_on_keys, wrong
from tests.app.homework import enter
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.students import Wanderer
from tests.courses.term import DAY, Term, in_days
from tests.courses.test_problem_sets import WHO_CAN_WIN, assign, solver
from tests.grading.sessions import LESSON

pytestmark = pytest.mark.slow

SCENARIOS = ("an-election", "the-election-restriction")
PERCENT_PER_DAY = 15
UNFINISHED = "The step wasn't finished"


def close_to(points):
    """Match a sum of a few numbers that were rounded to two decimals."""
    return pytest.approx(points, abs=0.016)


@pytest.fixture
def keys(monkeypatch):
    def fixed_key(_signer, _scope, _student, type_name, level, number):
        return ProblemKey(type_name, level, 100 * number)

    monkeypatch.setattr(graded, "secret_key", fixed_key)
    return spy_on_keys(monkeypatch)


@pytest.fixture
def term(serve, keys, monkeypatch, replay_cache):  # noqa: F811
    # Graders order answers by their seconds, and a person needs more than one to start over.
    monkeypatch.setattr("app.lab.live.questions.time", count(1_800_000_000).__next__)
    return Term.create(serve(max_rate=10_000))


def set_clock(term, now):
    """Stop the clock of the course and its homework at a time."""
    context = term.served.context
    context.courses.clock = lambda: now
    for homework in context.homework.sessions:
        homework._clock = homework.log._clock = context.courses.clock


def check_rows(grade):
    """Check that the rows of a grade's breakdown add up to its score and its maximum."""
    assert round(sum(each["points"] for each in grade["reasons"]) - grade["penalty"], 2) == grade["points"]
    assert round(sum(each["possible"] for each in grade["reasons"]), 2) == grade["possible"]
    assert all(0 <= each["points"] <= each["possible"] for each in grade["reasons"])


class Student(Wanderer):
    """A student who adds up the points that the lab and the problems' page have offered for what they got right."""

    def __init__(self, term, keys, seed, *, accepts_late_work=True, extra_days=0):
        self.term, self.now, self.accepts_late_work = term, int(time.time()), accepts_late_work
        due, scenario = self.now + DAY // 2, SCENARIOS[seed % 2]
        self.homework = term.assign(
            "homework",
            options={"lesson": LESSON, "scenarios": [scenario]},
            weights={"problems": 40, "total": 10},
            due=due,
            **({"late_per_day": PERCENT_PER_DAY, "closes": None} if accepts_late_work else {"closes": due}),
        )
        self.path, self.due = f"/api/homework/{self.homework['target']}", due + extra_days * DAY
        who = term.join("Ada Lovelace")
        if extra_days:
            term.owner.ask("PUT", f"{term.grade_path(self.homework, who)}/extension", {"due": self.due})
        set_clock(term, self.now)
        who.ask("POST", f"{term.mine(self.homework)}/open", {})
        self.solver, self.promised = Solver(who, f"{self.path}/problems", keys), {}
        super().__init__(who, scenario, seed)

    @property
    def is_open(self):
        return self.accepts_late_work or self.now < self.due

    @property
    def kept(self):
        days = max(0, ceil((self.now - self.due) / DAY))
        return max(0, 1 - days * PERCENT_PER_DAY / 100) if self.accepts_late_work else 1

    def take_seat(self, **options):
        return self.person.ask("POST", f"{self.path}/room", {"scenario": self.scenario.id, **options})["seat"]

    def start_over(self):
        if self.is_open:
            super().start_over()

    def hand_in(self):
        self.person.ask("POST", f"{self.path}/hand-in", {}, 200 if self.is_open else 403)

    def solve(self):
        if unfinished := [each for each in self.solver.progress().values() if each["next"]]:
            exercise = self.dice.choice(unfinished)
            self.solver.solve(exercise["id"], exercise["next"], self.dice.choice([right, right, wrong]))

    def wait(self):
        self.now += self.dice.choice([DAY // 3, DAY]) + 1
        set_clock(self.term, self.now)
        self.term.tick()

    def move(self):
        match self.dice.choice(["lab"] * 7 + ["answer", "solve", "solve", "hand_in", "wait", "wait"]):
            case "lab":
                self.wander(1, reloads=False)
            case "answer":
                self.do(self.answer)
            case name:
                getattr(self, name)()

    def check(self):
        own = self.person.ask("GET", self.path)
        assert (own["open"], own["kept"]) == (self.is_open, pytest.approx(self.kept))
        self.check_offers(own)
        problems = self.person.ask("GET", self.solver.path)
        assert problems["exercises"] == own["exercises"]
        assert (problems["open"], problems["kept"], problems["due"]) == (own["open"], own["kept"], self.due)
        assert problems["earned"] == close_to(sum(each["earned"] for each in own["exercises"]))
        saved = self.person.ask("GET", f"{self.path}/saved-work")["scenarios"]
        assert [each["points"] for each in saved] == [close_to(sum(self.promised.values()))]

        grade = self.term.grade(self.person, self.homework)
        [row] = self.term.owner.ask("GET", f"{self.path}/results")["students"]
        assert row["taken"] == own["taken"]
        if grade["points"] is None:
            assert (own["points"], row["points"], problems["earned"]) == (None, None, 0)
            assert self.now < self.due, "work is collected at the due date"
            return
        self.check_grade(grade, row)
        assert row["points"]["problems"] == problems["earned"]
        if not (own["ahead"] and self.is_open):
            assert grade["points"] == close_to(sum(self.promised.values()) + problems["earned"])
        if not own["ahead"]:
            unfinished = sum(UNFINISHED in each["says"] for each in grade["reasons"])
            assert unfinished == own["taken"][self.scenario.id]["undecided"]

    def check_offers(self, own):
        """Check what the lab offers now, and record it for whatever the last move has earned."""
        items = (*self.scenario.goals, *self.scenario.questions)
        each_point = 6 * self.kept * self.is_open / sum(each.points for each in items)
        for question in self.scenario.questions:
            assert own["worth"][f"{self.scenario.id}/{question.id}"] == close_to(question.points * each_point)
            if self.verdicts.get(question.id):
                self.promised.setdefault(f"question {question.id}", question.points * each_point)
        for goal in self.scenario.goals:
            if goal.id in self.goals:
                self.promised.setdefault(goal.id, goal.points * each_point)
        taken = own["taken"][self.scenario.id]
        assert (taken["met"], taken["goals"]) == (len(self.goals), len(self.scenario.goals))

    def check_grade(self, grade, row):
        check_rows(grade)
        term, points = self.term, grade["points"]
        page, own = self.person.ask("GET", f"{term.path}/me"), self.person.ask("GET", f"{self.path}/score")
        assert own["points"] == (row["points"] if own["handed_in"] else None)
        assert row["points"]["points"] == page["total"] == term.column()["Ada Lovelace"] == points
        assert term.owner.ask("GET", term.grade_path(self.homework, self.person))["reasons"] == grade["reasons"]
        report = html.unescape(self.person.client.get(f"{self.path}/report").text)
        assert float(re.search(r'<b class="num" aria-hidden="true">([\d.]+)</b>', report)[1]) == points
        penalty = re.search(r"a penalty of ([\d.]+) points", report)
        assert (float(penalty[1]) if penalty else 0) == close_to(grade["penalty"])
        assert report.count(UNFINISHED) == json.dumps(grade["reasons"]).count(UNFINISHED)


@pytest.mark.ci_sample("0", "1", "2")
@pytest.mark.parametrize("seed", range(12))
def test_every_document_agrees_with_the_gradebook_after_each_move(term, keys, seed):
    student = Student(term, keys, seed, accepts_late_work=seed % 3 != 1, extra_days=int(seed % 4 == 2))
    for _ in range(30):
        student.move()
        student.check()
    student.hand_in()
    student.check()


def test_an_answer_whose_step_is_unfinished_is_announced_and_explained(term, keys):
    student = Student(term, keys, 0)
    student.mistakes = 0
    student.do(student.answer)
    student.hand_in()
    assert student.person.ask("GET", student.path)["taken"][student.scenario.id]["undecided"] == 1
    assert sum(UNFINISHED in each["says"] for each in term.grade(student.person, student.homework)["reasons"]) == 1
    student.do(student.play)
    assert student.person.ask("GET", student.path)["taken"][student.scenario.id]["undecided"] == 0


def test_the_breakdown_names_no_outcome_of_an_open_question(term, keys):
    student = Student(term, keys, 0)
    student.do(student.play)
    student.hand_in()
    first, *later = student.scenario.steps
    titles = {each["title"] for each in term.grade(student.person, student.homework)["reasons"]}
    assert {first.goals[0].title, "A goal in step 6"} <= titles
    assert titles.isdisjoint(goal.title for step in later for goal in step.goals)


def test_late_practice_shows_the_gradebooks_points_and_its_penalty(term, keys):
    options = {"exercises": [{**WHO_CAN_WIN, "needed": 1, "window": 1}]}
    practice = assign(term, "practice", options, weights={"total": 20}, late_per_day=10)
    ada = solver(term, term.join("Ada Lovelace"), practice, keys)
    set_clock(term, in_days(2.5))
    progress = ada.solve("who-can-win-2", 1, right)["progress"]
    for shown in (progress, progress["exercises"][0]):
        assert (shown["earned"], shown["points"], shown["penalty"]) == (16, 20, 4)
    assert progress["exercises"][0]["is_complete"]
    grade = term.grade(ada.who, practice)
    assert (grade["points"], grade["penalty"]) == (16, 4)
    check_rows(grade)


def test_an_answer_to_a_question_without_points_is_in_the_breakdown(term):
    options = {"lesson": "why-consensus-is-hard", "scenarios": ["you-are-the-network"]}
    homework, ada = term.assign("homework", options=options), term.join("Ada Lovelace")
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    line = enter(ada, {"homework": homework["target"]}, scenario="you-are-the-network")
    assert vote(line, "stored", "when-decided")["type"] == "accepted"
    own = ada.ask("POST", f"/api/homework/{homework['target']}/hand-in", {})
    assert own["worth"]["you-are-the-network/when-decided"] == 0
    [reason] = [each for each in term.grade(ada, homework)["reasons"] if not each["possible"]]
    assert reason["says"].startswith("This question has no points. Answer:")
