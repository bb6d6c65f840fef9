"""Votes in a lecture whose presenter tries something in between."""

import shutil
from pathlib import Path

import pytest

from tests.app.classmates import LESSON, presenter, student
from tests.app.lecturer import Lecturer
from tests.grading.archives import grade

pytestmark = pytest.mark.slow
STEP, QUESTION = 2, "is-longest-best"
"""Who votes for S5? Only S4 in the lesson's run, but S2 too once the logs match."""
MATCH_THE_LOGS = ("timeout S2", "run until S5.log = S2.log and S4.log = S2.log and quiet")


class Lecture:
    """A lecture on the election restriction, in which two students have one point when its third step begins."""

    def __init__(self, served):
        self.run, self.owner = served.run, presenter(served, LESSON, "the-election-restriction")
        self.students = [student(self.owner, name) for name in ("Student A", "Student B")]
        self.run(self._begin(served.room(self.owner.course["seat"]["room"])))

    async def _begin(self, room):
        self.lecturer = Lecturer(room, {each.id: lambda question, _: question.answer for each in self.students})
        for step in range(STEP):
            await self.lecturer.follow(step)
        self.lecturer.voters = {}

    def do(self, *lines):
        for line in lines:
            assert self.run(self.lecturer.do(line))["type"] == "accepted"

    def vote(self, *choices):
        for who, choice in zip(self.students, choices, strict=False):
            self.run(self.lecturer.vote(who.id, choice))

    def close(self, *, hold=False):
        self.owner.ask("POST", f"{self.owner.path}/vote", {"question": QUESTION, "seconds": 0, "hold": hold})

    def finish(self):
        self.close()
        self.do("run 1s")

    def ask_again(self):
        self.run(self.lecturer.restart(STEP))
        self.do("timeout S5")

    @property
    def verdicts(self):
        ballots = (each for who in self.students for each in who.whole()["me"]["ballots"])
        return ["void" if each["is_void"] else each["right"] for each in ballots if each["question"] == QUESTION]

    @property
    def scores(self):
        rows = self.owner.ask("POST", f"{self.owner.path}/grades", {"form": "totals"})["students"]
        return [(each["score"], each["possible"]) for each in sorted(rows, key=lambda each: each["student"])]


@pytest.fixture
def lecture(serve):
    return Lecture(serve(max_rate=10_000))


def test_a_vote_that_was_true_of_the_changed_run_costs_nothing(lecture, tmp_path, capsys):
    lecture.do(*MATCH_THE_LOGS, "timeout S5")
    lecture.vote("S2", "S4")
    lecture.finish()
    assert lecture.verdicts == [None, None]
    lecture.ask_again()
    lecture.do("run 1s")
    assert lecture.verdicts == ["void", True]
    lecture.students[0].explore()
    assert lecture.scores == [(1, 1), (1, 1)]

    owner, archive = lecture.owner, tmp_path / "lecture.zip"
    assert ",wrong," not in owner.client.get(f"{owner.path}/gradebook").raise_for_status().text
    archive.write_bytes(owner.client.get(f"{owner.path}/traces?names=true").content)
    assert list(grade(archive, capsys, tmp_path / "data").values()) == [{"the-election-restriction": 1}] * 2


@pytest.mark.parametrize("is_closed", [False, True])
def test_the_class_votes_again_if_the_run_is_restored_before_the_outcome(lecture, is_closed):
    lecture.do(*MATCH_THE_LOGS, "timeout S5")
    lecture.vote("S2", "S2")
    if is_closed:
        lecture.close(hold=True)
    lecture.ask_again()
    assert lecture.verdicts == []
    lecture.vote("S4", "S3")
    lecture.finish()
    assert lecture.verdicts == [True, False]
    assert lecture.scores == [(2, 2), (1, 2)]


def test_a_student_who_misses_the_second_round_loses_nothing(lecture):
    lecture.do(*MATCH_THE_LOGS, "timeout S5")
    lecture.vote("S2", "S2")
    lecture.ask_again()
    lecture.vote("S4")
    lecture.finish()
    assert lecture.verdicts == [True, "void"]
    assert lecture.scores == [(1, 1), (1, 1)]


def test_votes_on_the_lessons_run_outlast_a_change_during_the_vote(lecture):
    lecture.do("timeout S5")
    lecture.vote("S4", "S2")
    lecture.do("crash S4")
    lecture.ask_again()
    lecture.finish()
    assert lecture.verdicts == [True, False]
    assert lecture.scores == [(2, 2), (1, 2)]


def test_a_vote_after_a_change_during_the_vote_is_not_wrong(lecture):
    lecture.do("timeout S5", "crash S2", "wipe S2", "restart S2")
    lecture.vote("S2", "S4")
    lecture.close()
    lecture.ask_again()
    lecture.do("run 1s")
    assert lecture.verdicts == ["void", True]


def test_the_run_that_the_class_has_seen_judges_its_votes(lecture):
    lecture.do("crash S3", "restart S3", "timeout S5")
    lecture.vote("S4", "S2")
    lecture.finish()
    assert lecture.verdicts == [True, False]


def test_a_right_vote_on_a_longer_branch_earns_its_point(lecture):
    lecture.do(*MATCH_THE_LOGS, "run 5s", "timeout S5")
    lecture.vote("S4", "S4")
    lecture.finish()
    lecture.ask_again()
    lecture.do("run 1s")
    assert lecture.scores == [(2, 2), (2, 2)]


def test_a_change_after_the_vote_makes_no_vote_wrong_in_a_lesson_without_fixed_answers(serve, tmp_path):
    name = "02-the-raft-algorithm"
    front = shutil.copytree(Path("lessons") / name, tmp_path / "lessons" / name) / "lesson.md"
    front.write_text(front.read_text(encoding="utf-8").replace("answers: fixed\n", ""), encoding="utf-8")
    lecture = Lecture(serve(lessons_dir=tmp_path / "lessons"))
    lecture.do("timeout S5")
    lecture.vote("S4", "S4")
    lecture.do("timeout S4")
    lecture.finish()
    assert lecture.verdicts == ["void", "void"]
    assert lecture.scores == [(1, 1), (1, 1)]
