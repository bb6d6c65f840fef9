"""`orbital-raft grade` gives a homework's "All traces" the points that the gradebook has."""

import json
import re

import pytest

from app.cli import main
from app.common.wire.browser import MAX_SPEED
from tests.app.classmates import act, instructor, vote
from tests.app.graded import Solver, right, spy_on_keys
from tests.app.homework import enter
from tests.courses.term import in_days
from tests.grading.sessions import session, signed
from tests.grading.uploads import upload

pytestmark = pytest.mark.slow


def test_all_recordings_get_the_gradebooks_points(term, tmp_path, capsys, monkeypatch):
    keys = spy_on_keys(monkeypatch)
    homework = term.assign("homework", weights={"problems": 80, "total": 100}, due=in_days(-2), late_per_day=10)
    path, key = f"/api/homework/{homework['target']}", term.served.context.signer.key
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    term.owner.ask("PUT", f"{term.grade_path(homework, ada)}/extension", {"due": in_days(1)})
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    Solver(ada, f"{path}/problems", keys).finish(right)
    # The archive has no traces yet, but the command must still grade the problems.
    (tmp_path / "problems.zip").write_bytes(term.owner.client.get(f"{path}/handed-in").content)
    assert main(["grade", str(tmp_path / "problems.zip"), "--unsigned=100", "--names", "--format", "totals-csv"]) == 0
    assert re.search(r"^Ada Lovelace,.*,80,100$", capsys.readouterr().out, re.MULTILINE)
    term.do_homework(ada, homework)
    term.do_homework(ben, homework)
    # The first file is late although its header has an early date, and the second names no student.
    for name in ("Ben Stone", ""):
        ben.ask("POST", f"{path}/files", {"text": signed(session(participant=name), key).decode()})
    term.settle()
    (tmp_path / "all.zip").write_bytes(term.owner.client.get(f"{path}/handed-in").content)
    (tmp_path / "key").write_bytes(key)

    assert (
        main(["grade", str(tmp_path / "all.zip"), "--key", str(tmp_path / "key"), "--names", "--format", "json"]) == 0
    )
    said = capsys.readouterr()
    graded = {each["student"]: (each["score"], each["possible"]) for each in json.loads(said.out)["students"]}
    points = [term.grade(student, homework)["points"] for student in (ada, ben)]
    assert graded == {"Ada Lovelace": (points[0], 100), "Ben Stone": (points[1], 100)}
    assert 0 < points[1] < 20 < points[0]
    assert "it does not say who recorded it" in said.err
    teacher = instructor(term.served)
    uploaded = upload(teacher, {"all.zip": (tmp_path / "all.zip").read_bytes()})
    assert [each["points"] for each in teacher.ask("GET", f"{uploaded}/grades")["students"]] == points


RAFT = "refuse+refuse+refuse+refuse+vote+vote+vote+vote+vote"
BY_TERM = "refuse+refuse+refuse+vote+vote+vote+vote+vote+vote"
BY_LENGTH = "refuse+vote+vote+refuse+vote+vote+refuse+vote+vote"


def break_and_repair(line, *choices):
    """Attack the protocol of the fifth round, and let the lab attack each chosen repair until it has a verdict."""
    scene = ("timeout S1", "client c1 put x 1 to=S1")
    attack = ("isolate S3", "client c1 put x 2 to=S1", "heal", "timeout S3", "client c1 get x read=log to=S3")
    for move in (*scene, *attack):
        act(line, move)
        act(line, "run until idle")
    for choice in choices:
        assert vote(line, f"{choice}/attack", question="rule")["type"] == "accepted"
        line.send(type="play", speed=MAX_SPEED)
        line.until("question", lambda frame: frame["state"] in ("right", "wrong"))


def test_a_round_earns_the_same_point_after_broken_repairs(term, tmp_path, capsys):
    options = {"lesson": "invent-raft", "scenarios": ["whose-log", "the-read"]}
    homework = term.assign("homework", options=options, weights={"problems": 0, "total": 10})
    path, students = f"/api/homework/{homework['target']}", {}
    tries = {"Ada Lovelace": [BY_LENGTH, BY_TERM, RAFT], "Ben Stone": [BY_TERM]}
    for name, choices in tries.items():
        student = students[name] = term.join(name)
        student.ask("POST", f"{term.mine(homework)}/open", {})
        break_and_repair(enter(student, {"homework": homework["target"]}, scenario="whose-log"), *choices)
        student.ask("POST", f"{path}/hand-in", {})
    term.settle()
    (tmp_path / "all.zip").write_bytes(term.owner.client.get(f"{path}/handed-in").content)
    (tmp_path / "key").write_bytes(term.served.context.signer.key)

    arguments = ["grade", str(tmp_path / "all.zip"), "--key", str(tmp_path / "key"), "--names", "--format", "json"]
    assert main(arguments) == 0
    graded = [each["score"] for each in json.loads(capsys.readouterr().out)["students"]]
    assert graded == [term.grade(student, homework)["points"] for student in students.values()] == [5, 0]
