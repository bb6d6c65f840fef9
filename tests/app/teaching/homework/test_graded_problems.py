"""Graded problems in homework: secrecy, first answers, persistence, weights, scores and exports."""

from __future__ import annotations

import csv
import io
import json
import time
import zipfile
from base64 import b64decode
from concurrent.futures import ThreadPoolExecutor

import pytest

from app.learning.practice import jobs
from raft_core.practice import ProblemKey, Verdict, topics
from tests.app.classmates import delete_on_request, instructor, person, set_weights
from tests.app.graded import Solver, parts_of, right, spy_on_keys, wrong
from tests.app.homework import begin, enter, grades, hand_in, scores, set_homework, work

CHALLENGE = "an-election.challenge"
"""Two problems out of three, worth 60 of the scenario's 75 points. They have two parts."""


@pytest.fixture
def keys(monkeypatch):
    return spy_on_keys(monkeypatch)


class Homework:
    def __init__(self, served, keys, **settings):
        self.served, self.keys, self.teacher = served, keys, instructor(served)
        self.document = set_homework(self.teacher, **settings)
        self.path = f"/api/homework/{self.document['homework']}"

    def student(self, name):
        return Solver(begin(self.served, self.document, name), f"{self.path}/problems", self.keys)

    def scores(self):
        return scores(self.teacher, self.document)

    def file(self, form, **more):
        return b64decode(grades(self.teacher, self.document, form, **more)["content"])


def first_answer(solver, respond, number=1):
    part = solver.show(CHALLENGE, number)["part"]
    return {"digest": part["digest"], "response": respond(parts_of(solver.keys[-1])[0], None)}


def test_problems_are_personal_and_cannot_be_rolled_again(serve, keys):
    homework = Homework(serve(), keys)
    ada, ben = homework.student("Ada"), homework.student("Ben")
    shown = ada.show(CHALLENGE)
    assert ada.show(CHALLENGE) == shown
    ben.show(CHALLENGE)
    assert keys[0] == keys[1] != keys[2]
    public = {"type", "level", "title", "question", "picture", "fields", "digest", "parts", "example_topic"}
    assert shown["part"].keys() <= public
    for number in (0, 2):
        assert ada.who.refused("GET", f"{ada.path}/{CHALLENGE}/{number}") == (404, "unknown_problem")
    assert ada.who.refused("GET", f"{ada.path}/other/1") == (404, "unknown_exercise")
    assert person(homework.served).refused("GET", f"{ada.path}/{CHALLENGE}/1") == (401, "not_a_student")

    answer = first_answer(ada, right)
    key = keys[-1]
    assert ada.who.ask("POST", f"{ada.path}/{CHALLENGE}/1/preview", answer) == {"preview": None}
    reply = ada.who.ask("POST", f"{ada.path}/{CHALLENGE}/1/answers", {"answers": [answer]})
    assert reply["verdict"]["next_part"], "the problem must have a second part"
    assert reply["verdict"]["demonstrations"] == []
    assert str(key.seed) not in json.dumps([shown, reply, ada.show(CHALLENGE), ada.who.ask("GET", homework.path)])


@pytest.mark.on_two_servers
def test_only_the_first_answer_counts(serve, keys):
    homework = Homework(serve(), keys)
    ada = homework.student("Ada")
    path, mistake, solution = f"{ada.path}/{CHALLENGE}/1/answers", first_answer(ada, wrong), first_answer(ada, right)
    assert ada.who.refused("POST", path, {"answers": [solution | {"response": 7}]}) == (422, "malformed_answer")
    with ThreadPoolExecutor(4) as pool:
        replies = pool.map(lambda _: ada.who.client.post(path, json={"answers": [mistake]}), range(4))
    assert sorted(each.status_code for each in replies) == [200, 409, 409, 409]
    assert ada.who.refused("POST", path, {"answers": [solution]}) == (409, "already_answered")
    assert ada.who.refused("POST", f"{ada.path}/{CHALLENGE}/1/preview", solution) == (409, "already_answered")
    (result,) = ada.show(CHALLENGE)["results"]
    assert result["verdict"]["demonstrations"]
    assert result["verdict"]["scenario"]["path"].startswith("/lab?homework="), "the link stays in this homework"
    ada.finish(wrong)
    assert ada.progress()[CHALLENGE]["results"] == [False] * 3
    assert ada.who.refused("GET", f"{ada.path}/{CHALLENGE}/4") == (404, "unknown_problem")
    assert homework.scores() == {"Ada": 0}


def test_a_verdict_links_to_no_scenario_outside_the_homework(serve, keys, monkeypatch):
    monkeypatch.setattr(topics, "ELECTIONS", topics.LOG_REPAIR)
    ada = Homework(serve(), keys).student("Ada")
    ada.who.ask("POST", f"{ada.path}/{CHALLENGE}/1/answers", {"answers": [first_answer(ada, wrong)]})
    assert ada.show(CHALLENGE)["results"][0]["verdict"]["scenario"] is None


@pytest.mark.slow
def test_half_answered_problem_survives_a_restart(serve, keys):
    homework = Homework(serve(), keys)
    ada = homework.student("Ada")
    answer = first_answer(ada, right)
    second = parts_of(keys[-1])[1]
    ada.who.ask("POST", f"{ada.path}/{CHALLENGE}/1/answers", {"answers": [answer]})
    before, cookies = ada.show(CHALLENGE), ada.who.client.cookies
    homework.served.stop()

    ada.who = person(serve())
    ada.who.client.cookies = cookies
    assert ada.show(CHALLENGE) == before
    path = f"{ada.path}/{CHALLENGE}/1/answers"
    assert ada.who.refused("POST", path, {"answers": [answer]}) == (409, "already_answered")
    last = {"digest": before["results"][0]["verdict"]["next_part"]["digest"], "response": second.solution}
    (progress,) = ada.who.ask("POST", path, {"answers": [answer, last]})["progress"]["exercises"]
    assert (progress["results"], progress["earned"], progress["next"]) == ([True], 15, 2)


def test_changed_generator_keeps_grades_and_restarts_an_unfinished_problem(serve, keys, monkeypatch):
    homework = Homework(serve(), keys)
    ada = homework.student("Ada")
    ada.solve(CHALLENGE, 1, right)
    ada.who.ask("POST", f"{ada.path}/{CHALLENGE}/2/answers", {"answers": [first_answer(ada, right, 2)]})
    before = ada.show(CHALLENGE)

    other = parts_of(ProblemKey("who-can-win", 1, 1))[0]
    monkeypatch.setattr(jobs, "_pose", lambda _: other)
    after = ada.show(CHALLENGE)
    assert (after["part"], len(after["results"])) == (before["part"], 2)
    assert homework.scores() == {"Ada": 15}
    assert ada.show(CHALLENGE, 2)["results"] == []
    answer = {"digest": ada.show(CHALLENGE, 2)["part"]["digest"], "response": other.solution}
    assert ada.who.ask("POST", f"{ada.path}/{CHALLENGE}/2/answers", {"answers": [answer]})["verdict"]["correct"]


def test_a_stored_answer_keeps_its_verdict_when_the_marking_changes(serve, keys, monkeypatch):
    homework = Homework(serve(), keys)
    ada = homework.student("Ada")
    ada.solve(CHALLENGE, 1, wrong)
    part = type(parts_of(keys[-1])[0])
    monkeypatch.setattr(part, "judge", lambda *_: Verdict(True, ("Everything is right now.",)))
    assert [each["verdict"]["correct"] for each in ada.show(CHALLENGE)["results"]] == [False]
    assert homework.scores() == {"Ada": 0}


@pytest.mark.slow
def test_student_and_instructor_see_the_score_under_the_saved_weights(serve, keys):
    homework = Homework(serve(), keys, students="Name,ID\nAda,7\n")
    ada = homework.student("Ada")
    own = ada.who.ask("GET", homework.path)
    assert [own["shares"][part] for part in ("problems", "questions", "goals", "total")] == [60, 4, 11, 75]
    work(enter(ada.who, homework.document))
    ada.solve(CHALLENGE, 1, right)
    assert ada.who.ask("GET", f"{homework.path}/score")["points"] is None
    hand_in(ada.who, homework.document)
    points = {"points": 17, "possible": 75, "problems": 15, "right": 1, "answered": 1}
    assert ada.who.ask("GET", f"{homework.path}/score")["points"] == points
    assert homework.teacher.ask("GET", f"{homework.path}/results")["students"][0]["points"] == points

    assert b",17,75" in homework.file("totals-csv")
    (row,) = csv.DictReader(io.StringIO(homework.file("moodle-csv", keep_higher=False).decode("utf-8-sig")))
    assert "Generated problems: 15 of 60." in row["Feedback comments"]
    with zipfile.ZipFile(io.BytesIO(homework.file("reports"))) as reports:
        assert b"1 correct of 1 answered; full points need 2." in reports.read("Ada.html")
    assert "full points need 2" in ada.who.client.get(f"{homework.path}/report").text

    weights = {"problems": 50, "goals": 0, "total": 40}
    set_weights(homework.teacher, homework.path, **weights)
    assert grades(homework.teacher, homework.document)["weights"] == weights
    assert homework.scores() == {"Ada": 10}
    while (points := homework.teacher.ask("GET", f"{homework.path}/results")["students"][0]["points"]) is None:
        time.sleep(0.05)
    assert (points["points"], points["possible"]) == (10, 40)

    set_weights(homework.teacher, homework.path)
    assert (homework.scores(), ada.progress()) == ({"Ada": 2}, {})


@pytest.mark.slow
def test_each_answer_is_as_late_as_it_was_given(serve, keys, monkeypatch):
    homework = Homework(serve(), keys, late_per_day=10)
    ada = homework.student("Ada")
    ada.solve(CHALLENGE, 1, right)
    session = homework.served.context.homework.find(homework.document["homework"])
    monkeypatch.setattr(session, "now", lambda: homework.document["due"] + 90_000)
    ada.solve(CHALLENGE, 2, right)
    assert homework.scores() == {"Ada": 15 + 36}


@pytest.mark.slow
def test_closed_homework_shows_only_answered_problems(serve, keys):
    homework = Homework(serve(), keys)
    ada = homework.student("Ada")
    ada.solve(CHALLENGE, 1, right)
    answers = {"answers": [first_answer(ada, right, 2)]}
    (row,) = homework.teacher.ask("PATCH", homework.path, {"open": False})["students"]
    assert row["handed_in"] is not None
    assert ada.show(CHALLENGE)["results"][-1]["verdict"]["correct"]
    assert ada.who.refused("GET", f"{ada.path}/{CHALLENGE}/2") == (403, "assignment_closed")
    assert ada.who.refused("POST", f"{ada.path}/{CHALLENGE}/2/answers", answers) == (403, "assignment_closed")


@pytest.mark.slow
def test_deleting_work_deletes_the_attempts_and_is_reported(serve, keys):
    homework = Homework(serve(), keys)
    journal = homework.served.context.journal
    ada, ben = homework.student("Ada"), homework.student("Ben")
    ada.solve(CHALLENGE, 1, wrong)
    ben.solve(CHALLENGE, 1, right)
    renamed = {"identity": "Zed", "sure": True}
    assert ada.who.refused("PUT", f"{homework.path}/identity", renamed) == (409, "identity_fixed")
    delete_on_request(ada.who, homework.teacher, homework.path)
    assert [len(journal.streams(prefix)) for prefix in ("attempts:", "outcomes:")] == [1, 1]
    homework.student("Ada").show(CHALLENGE)
    assert keys[-1] != keys[0]
    assert any("Ada" in note for note in grades(homework.teacher, homework.document)["notes"])
    homework.teacher.ask("DELETE", homework.path)
    assert journal.streams("attempts:") + journal.streams("outcomes:") == []
