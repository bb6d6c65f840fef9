"""A claim is not a score, and a program that cannot be tested does not get 0."""

import csv
import io
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from app.teaching.autograders.hand_ins import read_hand_ins
from tests.courses.projects import STARTER, Project, needs_isolation
from tests.courses.term import in_days, report
from tests.own_raft.faults import WHOLE

pytestmark = pytest.mark.slow
TESTED_ONLY = {"stages": ["talk"], "trust_reports": False}
CORRECT = WHOLE.read_text(encoding="utf-8")
LOGGING = """
import logging, os, pathlib, tempfile
logging.basicConfig(filename="debug.log", level="INFO")
logging.info("started")
os.makedirs("logs")
pathlib.Path(__file__).with_name("trace.txt").write_text("started")
tempfile.TemporaryFile().write(b"started")
"""
REMEMBERING = """
import json, sys
file, starts = open("state", "a+"), 0
for line in sys.stdin:
    if "start" in json.loads(line):
        starts += 1
        file.seek(0)
        if starts > 1:
            sys.exit(f"After a restart, the file has {file.read()!r}")
        print("term 1", file=file, flush=True)
    print('{"timers": {"election": [150000, 300000]}}', flush=True)
"""
FORKING = """
import subprocess
children = [subprocess.Popen(["cat"], stdin=-1, stdout=-3, stderr=-3) for _ in range(200)]
"""


@pytest.fixture
def project(serve):
    return Project(serve(), options=TESTED_ONLY)


def join_all(project):
    return map(project.term.join, ("Ada Lovelace", "Ben Stone", "Wei Wang (S3)", "Wei Wang (S4)"))


def untested(project):
    return [each.files["my_raft.py"].decode() for each in read_hand_ins(project.download(untested=True))[1]]


def test_hand_in_has_no_score_until_it_is_tested_or_reports_are_trusted(project):
    term, ada = project.term, project.term.join("Ada Lovelace")
    project.hand_in(ada, report("talk"), STARTER)
    term.change(project.assignment, due=in_days(-1))
    grade = term.grade(ada, project.assignment)
    assert (grade["status"], grade["points"], grade["computed"], grade["reasons"]) == ("handed_in", None, None, [])
    assert term.rows()["Ada Lovelace"]["total"] == ada.ask("GET", f"{term.path}/me")["possible"] == 0
    rows, notes = term.export("canvas-csv", keep_higher=False)
    assert {row[2]: row[-1] for row in rows[2:]} == {"S2": "0", "S3": "0", "S4": "0"}
    assert notes == ["Project: the file has no score for Ada Lovelace, whose hand-ins haven't been tested yet"]
    term.change(project.assignment, options={"trust_reports": True})
    assert project.grade(ada) == (100, True)
    term.change(project.assignment, options={"trust_reports": False})
    project.load(project.scores(25))
    assert project.grade(ada) == (25, False)


def test_a_new_project_does_not_trust_reports(term):
    project = term.owner.ask("POST", f"{term.path}/assignments", {"kind": "project", "title": "Project"}, 201)
    ada = term.join("Ada Lovelace")
    assert ada.refused("POST", f"{term.mine(project)}/submission", {"text": report("talk")}) == (422, "no_program")
    ada.ask("POST", f"{term.mine(project)}/submission", {"text": report("talk"), "source": STARTER})
    assert (term.grade(ada, project)["status"], term.grade(ada, project)["points"]) == ("handed_in", None)
    assert term.change(project, options={"trust_reports": None})["options"]["trust_reports"] is False


def test_hand_in_without_a_program_is_refused_immediately(project):
    ada = project.term.join("Ada Lovelace")
    for source in ({}, {"README.md": "Soon"}, {"README": "Soon", "notes.txt": ""}):
        assert "my_raft.py" in project.hand_in(ada, report("talk"), source, 422)["says"]
    assert project.term.column()["Ada Lovelace"] == "none"
    assert "doesn't contain any of" in project.hand_in(ada, report("talk"), {"raft.js": "code"})["warning"]
    assert project.hand_in(ada, report("talk"), {"folder/my_raft.py": "code"})["warning"] == ""


@pytest.mark.parametrize("trust_reports", [False, True])
def test_earlier_hand_in_is_tested_when_the_later_one_fails(serve, trust_reports):
    project = Project(serve(), options={"stages": ["talk"], "trust_reports": trust_reports})
    ada = project.term.join("Ada Lovelace")
    for code in ("works", "typo"):
        project.hand_in(ada, report("talk"), {"my_raft.py": code})
    assert untested(project) == ["typo", "works"]
    project.load(project.scores(0))
    assert (project.grade(ada), untested(project)) == ((0, True), ["works"])
    project.load(project.scores(75))
    project.hand_in(ada, report("talk"), {"my_raft.py": "works"})
    assert (project.grade(ada), untested(project)) == ((75, False), [])


def test_last_hand_in_is_tested_even_with_an_old_report(project):
    ada = project.term.join("Ada Lovelace")
    project.hand_in(ada, report(), {"my_raft.py": "first"})
    project.load(project.scores(50))
    project.hand_in(ada, report(), {"my_raft.py": "better"})
    assert untested(project) == ["better"]


def test_failed_second_test_keeps_the_score(project):
    ada = project.term.join("Ada Lovelace")
    project.hand_in(ada, report("talk"), STARTER)
    project.load(project.scores(50))
    assert project.load(project.scores(""))["imported"] == 0
    assert (project.grade(ada), list(project.failures())) == ((50, False), ["Ada Lovelace"])


@needs_isolation
def test_run_option_for_one_student_costs_the_others_nothing(project, tmp_path):
    ada, ben, *_ = join_all(project)
    for code in ("never tested", CORRECT, "typo("):
        project.hand_in(ada, report("talk"), {"my_raft.py": code})
    project.hand_in(ben, report("talk"), {"raft.py": CORRECT})
    ended, scores = project.run_command(tmp_path, untested=True)
    assert [row["Total Score"] for row in csv.DictReader(io.StringIO(scores))] == ["", "4", ""]
    project.load(scores)
    assert (ended.returncode, project.grade(ada)[0], project.grade(ben)[0]) == (1, 100, None)
    assert list(project.failures()) == ["Ben Stone"]

    ended, scores = project.run_command(tmp_path, "--run", "python3 raft.py")
    project.load(scores)
    assert (ended.returncode, project.grade(ada)[0], project.grade(ben)[0], project.failures()) == (0, 100, 100, {})


@needs_isolation
@pytest.mark.skipif(not all(map(shutil.which, ("make", "g++"))), reason="NO MAKE OR G++")
def test_run_option_keeps_the_build_of_the_language(project, tmp_path):
    ada, ben, *_ = join_all(project)
    source = {"main.cpp": "", "Makefile": "all:\n\tcp source.py built.py\n"}
    project.hand_in(ada, report("talk"), source | {"source.py": CORRECT})
    project.hand_in(ben, report("talk"), source)
    project.load(project.run_command(tmp_path, "--run", "python3 built.py")[1])
    assert (project.grade(ada)[0], project.grade(ben)[0]) == (100, None)
    assert "cannot stat 'source.py'" in project.failures()["Ben Stone"]


@needs_isolation
def test_program_may_write_files_but_they_do_not_survive_a_crash(project, tmp_path):
    ada, ben, *_ = join_all(project)
    project.hand_in(ada, report("talk"), {"my_raft.py": LOGGING + CORRECT, "trace.txt": "From an earlier run"})
    project.hand_in(ben, report("talk"), {"my_raft.py": REMEMBERING})
    _, scores = project.run_command(tmp_path)
    project.load(scores)
    assert project.grade(ada) == (100, False), scores
    assert "After a restart, the file has ''" in scores


@needs_isolation
def test_programs_that_exceed_a_limit_or_do_not_start_are_listed_with_the_end_of_their_error(project, tmp_path):
    starts = ("memory = bytes(600 * 2**20)\n", FORKING, "raise SystemExit('noise ' * 600 + 'the cause')\n")
    for student, start in zip(join_all(project), starts, strict=False):
        project.hand_in(student, report("talk"), {"my_raft.py": start + CORRECT})
    project.load(project.run_command(tmp_path)[1])
    assert list(project.term.column().values()) == ["handed_in"] * 3 + ["none"]
    for says, error in zip(project.failures().values(), ("MemoryError", "BlockingIOError", "the cause"), strict=True):
        assert error in says.splitlines()[-1]
    assert "the cause" in project.term.grade(student, project.assignment)["notes"][0]


def test_command_of_the_hand_in_dialog_writes_a_report(project, tmp_path):
    ada, folder = project.term.join("Ada Lovelace"), shutil.copytree("own_raft/starters/python", tmp_path / "mine")
    command = ada.ask("GET", f"{project.term.mine(project.assignment)}/submission")["commands"]["python"]
    assert "--stage talk" in command
    environment = os.environ | {"PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
    subprocess.run(["sh", "-c", command], cwd=folder, env=environment, check=False, capture_output=True)
    project.hand_in(ada, (folder / "report.json").read_text(encoding="utf-8"), STARTER)
    assert read_hand_ins(project.download())[1][0].reported == 0.75
