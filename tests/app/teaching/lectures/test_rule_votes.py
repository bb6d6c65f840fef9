"""A class votes on a repair, the lab tests the majority's, and each student gets the verdict on their own."""

from __future__ import annotations

from pathlib import Path

import pytest

from raft_core.script import parse
from tests.app.classmates import act, presenter, student, vote
from tests.lessons.option_repairs import write_option_repairs

pytestmark = pytest.mark.slow

RAFT = ["refuse"] * 4 + ["vote"] * 5
KINDS = Path(__file__).parents[3] / "lessons" / "kinds"


def wrong_in(*cases):
    """Return Raft's election restriction with the opposite answer in some cases."""
    other = {"vote": "refuse", "refuse": "vote"}
    return "+".join(other[each] if at in cases else each for at, each in enumerate(RAFT))


class Lecture:
    def __init__(self, served, lesson="invent-raft", scenario="whose-log"):
        self.owner = presenter(served, lesson, scenario)
        self.lead = self.owner.enter()
        self.room = served.context.rooms.find(self.owner.course["seat"]["room"])
        (self.question,) = self.room.guide.scenario.questions
        self.students = []

    def play_the_solution(self):
        scenario = self.room.guide.scenario
        for directive in parse(scenario.setup + scenario.solution).directives:
            act(self.lead, directive.action.directive)

    def post(self, path, **body):
        self.owner.ask("POST", f"{self.owner.path}/vote{path}", {"question": self.question.id, **body})

    def vote(self, *choices):
        self.students = self.students or [student(self.owner, f"Student {at}") for at in range(len(choices))]
        for who, choice in zip(self.students, choices, strict=True):
            assert vote(who.enter(), choice, self.question.id)["type"] == "accepted"
        self.post("", seconds=0, hold=True)

    def test_the_majority(self):
        self.post("/outcome")
        act(self.lead, "run 60s", self.room.branch.id)
        return self.room.guide.question(self.room.branch, self.question)

    def ballots(self, field):
        return [who.whole()["me"]["ballots"][0][field] for who in self.students]

    def bars(self, field):
        return {bar["choice"]: bar[field] for bar in self.owner.whole()["splits"][0]["bars"]}


def test_the_majority_of_each_choice_can_be_right_although_every_student_is_wrong(serve):
    lecture = Lecture(serve())
    lecture.play_the_solution()
    lecture.vote(wrong_in(2), wrong_in(3), wrong_in(6), None)
    blanks = [blank.id for blank in lecture.question.blanks]
    counts = lecture.bars("count")
    assert [counts[f"{blank}=vote"] for blank in blanks] == [0, 0, 1, 1, 3, 3, 2, 3, 3]
    assert {*lecture.ballots("right"), *lecture.ballots("marked"), *lecture.bars("right").values()} == {None}

    tested = lecture.test_the_majority()
    assert (tested.chosen, tested.state) == (wrong_in(), "right")
    assert lecture.ballots("right") == [False, False, False, None]
    assert lecture.ballots("marked") == [blanks[2], blanks[3], blanks[6], None]
    assert lecture.ballots("feedback")[0].startswith("An acknowledged write is lost.")
    assert not lecture.owner.whole()["lesson"]["questions"][0]["graded"]


def test_the_second_vote_is_tested_and_a_minority_can_be_right(serve):
    lecture = Lecture(serve())
    lecture.play_the_solution()
    lecture.vote(wrong_in(3), wrong_in(3), wrong_in(3))
    lecture.post("/again")
    lecture.vote(wrong_in(2), f"{wrong_in(2)}/attack", wrong_in())
    tested = lecture.test_the_majority()
    assert (tested.chosen, tested.state) == (wrong_in(2), "wrong")
    assert lecture.ballots("right") == [False, False, True]
    assert lecture.owner.whole()["splits"][0]["first_answered"] == 3
    totals = lecture.owner.ask("POST", f"{lecture.owner.path}/grades", {"form": "totals"})["students"]
    assert [(each["score"], each["problems"]) for each in totals] == [(0, [])] * 3


def test_each_vote_for_an_option_gets_its_own_verdict(serve, tmp_path):
    lecture = Lecture(serve(lessons_dir=write_option_repairs(tmp_path / "lessons"), only_lessons_dir=True))
    lecture.play_the_solution()
    lecture.vote("term", "term", "length")
    assert lecture.test_the_majority().state == "wrong"
    assert lecture.ballots("feedback") == [lecture.question.instead(each) for each in ("term", "term", "length")]
    assert lecture.bars("right") == {"length": False, "term-then-length": True, "both": False, "term": False}


def test_a_first_vote_that_nobody_repeats_is_judged_too(serve):
    lecture = Lecture(serve(lessons_dir=KINDS, only_lessons_dir=True), "every-kind", "a-number")
    for line in ("timeout S1", "run until leader = S1"):
        act(lecture.lead, line)
    right = lecture.question.answer
    lecture.vote(f"{right}.0")
    lecture.post("/again")
    lecture.vote("99")
    lecture.post("/outcome")
    for line in ("client c1 put x 1 to=S1", "run until committed.x = 1"):
        act(lecture.lead, line)
    assert lecture.bars("right") == {f"{right}.0": True, "99": False}
