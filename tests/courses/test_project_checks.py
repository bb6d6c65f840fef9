"""A project's reported scores are unchecked until staff have tested the source code."""

import csv
import io
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from app.cli import main
from app.common.archives import read_archive, write_archive
from app.teaching.autograders.hand_ins import MANIFEST, HandIn, read_hand_ins, write_hand_ins
from app.teaching.roster_files.people import Person
from tests.app.classmates import person
from tests.courses.projects import COMMAND, STARTER, Project, needs_isolation
from tests.courses.term import in_days, report

pytestmark = pytest.mark.slow
NOSY = """
import os, time

for attempt in (lambda: open(ARCHIVE), lambda: os.mkdir("/var/tmp/nosy"), lambda: os.mkdir("/dev/shm/nosy")):
    try:
        attempt()
    except OSError:
        continue
    raise SystemExit("not isolated")
if not os.fork():
    os.setsid()
    os.closerange(0, 3)
    os.execv("/bin/sleep", [ARCHIVE, "100"])
"""


@needs_isolation
def test_forged_report_with_the_starters_source_gets_the_starters_score(serve, tmp_path):
    project = Project(serve())
    ada, ben, wei = map(project.term.join, ("Ada Lovelace", "Ben Stone", "Wei Wang (S3)"))
    starter = Path("own_raft/starters/python/my_raft.py").resolve()
    arguments = ["test", "--json", tmp_path / "report.json", "--stage", "election", sys.executable, "-B", starter]
    subprocess.run([*COMMAND, *arguments], check=False, capture_output=True, cwd=tmp_path)
    honest = (tmp_path / "report.json").read_text(encoding="utf-8")
    project.hand_in(ada, honest.replace("failed", "passed"), STARTER)
    project.hand_in(ben, honest, STARTER)
    project.hand_in(wei, report("talk", "election"))
    earned, _ = project.grade(ben)
    assert 0 < earned < project.grade(ada)[0]

    ended, scores = project.run_command(tmp_path)
    assert ended.returncode == 1, ended.stderr
    assert "Wei Wang (S3): not tested, because it has no source code" in ended.stdout
    assert "The same source: Ada Lovelace; Ben Stone" in ended.stdout
    assert project.load(scores) == {"imported": 2, "unknown": []}
    assert [*map(project.grade, (ada, ben, wei))] == [(earned, False), (earned, False), (100, True)]
    assert "Checks without a point" in project.term.grade(ada, project.assignment)["reasons"][0]["says"]


@needs_isolation
def test_program_cannot_read_the_archive_or_write_and_leaves_no_process(serve, tmp_path_factory):
    project = Project(serve(), options={"stages": ["talk"]})
    folder = tmp_path_factory.mktemp("nosy")
    archive = str(folder / "hand-ins.zip")
    nosy = f"ARCHIVE = {archive!r}\n{NOSY}\nimport runpy\nrunpy.run_path('starter.py', run_name='__main__')\n"
    source = STARTER | {"starter.py": STARTER["my_raft.py"], "my_raft.py": nosy}
    project.hand_in(project.term.join("Ada Lovelace"), report(), source)
    ended, scores = project.run_command(folder)
    (row,) = csv.DictReader(io.StringIO(scores))
    # The starter runs only if every attempt has failed. It passes all checks of this stage but one.
    assert (ended.returncode, float(row["Total Score"])) == (0, 3), row["Notes"]
    assert not Path(archive).stat().st_mode & 0o004
    running = subprocess.run(["ps", "-eo", "args"], check=True, capture_output=True, text=True).stdout
    assert f"{archive} 100" not in running


def test_command_runs_nothing_without_isolation(monkeypatch, tmp_path, capsys):
    monkeypatch.setattr(os, "geteuid", lambda: 1000, raising=False)
    assert main(["grade-projects", "hand-ins.zip", "--out", str(tmp_path / "scores.csv")]) == 2
    assert "no program was run" in capsys.readouterr().err
    assert not (tmp_path / "scores.csv").exists()


@needs_isolation
@pytest.mark.skipif(shutil.which("setpriv") is None, reason="NO SETPRIV")
def test_command_runs_nothing_in_a_container_with_shared_folders(tmp_path):
    archive, scores = tmp_path / "hand-ins.zip", tmp_path / "scores.csv"
    archive.write_bytes(write_hand_ins(["talk"], [HandIn("a", Person("Ada"), 1, files={"my_raft.py": b""})]))
    scores.write_text("earlier scores")
    command = ["setpriv", "--bounding-set", "-sys_admin", *COMMAND, "grade-projects", archive, "--out", scores]
    ended = subprocess.run(command, check=False, capture_output=True, text=True)
    assert (ended.returncode, scores.read_text()) == (2, "earlier scores")
    assert "chmod go-w /tmp" in ended.stderr


def test_checked_score_stays_until_a_newer_hand_in_is_checked(serve):
    project = Project(serve())
    ada, everything = project.term.join("Ada Lovelace"), report("talk", "election")
    project.hand_in(ada, everything, {"my_raft.py": "first"})
    first = project.scores(30)
    # She hands in again while staff test the first version.
    project.hand_in(ada, everything, {"my_raft.py": "second"})
    project.load(first)
    project.hand_in(ada, everything)
    assert project.grade(ada) == (30, True)
    assert read_hand_ins(project.download())[1][0].files == {"my_raft.py": b"second"}
    project.load(project.scores(80))
    assert project.grade(ada) == (80, False)
    project.load(first)
    assert project.grade(ada) == (80, False)
    assert project.term.export("csv")[1] == []
    project.term.change(project.assignment, options={"stages": ["talk"]})
    assert project.grade(ada) == (80, True)


def test_checked_score_has_the_late_penalty_of_its_hand_in(serve):
    project = Project(serve(), due=in_days(-1.5), late_per_day=10, accept_late=True)
    ada = project.term.join("Ada Lovelace")
    project.hand_in(ada, report("talk"), STARTER)
    project.load(project.scores(50))
    assert project.grade(ada) == (40, False)


def test_identical_reports_and_sources_are_named(serve):
    project = Project(serve())
    ada, ben, wei = map(project.term.join, ("Ada Lovelace", "Ben Stone", "Wei Wang (S3)"))
    project.hand_in(ada, report("talk"), STARTER)
    project.hand_in(ben, json.dumps(json.loads(report("talk")), indent=2))
    project.hand_in(wei, json.dumps(json.loads(report()) | {"source": STARTER}))
    assert project.term.owner.ask("GET", f"{project.path}/submissions") == {
        "count": 3,
        "untested": 2,
        "untestable": [],
        "without_source": ["Ben Stone"],
        "same_source": [["Ada Lovelace", "Wei Wang (S3)"]],
        "same_report": [["Ada Lovelace", "Ben Stone"]],
    }
    assert "Project: Ada Lovelace, Ben Stone handed in the same report" in project.term.export("csv")[1]


def test_unsafe_source_and_foreign_scores_are_refused(serve):
    project = Project(serve())
    ada = project.term.join("Ada Lovelace")
    for source in ({"../a": ""}, {"/a": ""}, {"a\\b": ""}, {"a": "", "a/b": ""}, {"a": "x" * 600_000}):
        assert project.hand_in(ada, report(), source, 422)["where"] == "source"
    project.hand_in(ada, report(), STARTER)
    scores = project.scores(50)
    other = project.term.assign("project", "Other")
    path = f"{project.term.path}/assignments/{other['id']}/scores"
    assert project.term.owner.refused("POST", path, {"text": scores}) == (422, "bad_file")
    assert project.load("Name,Total Score,Max Points\nAda Lovelace,1,1\n", 409)["code"] == "wrong_kind"
    for who in (ada, person(project.term.served)):
        assert who.client.get(f"{project.path}/submissions/archive").status_code in (401, 403)


@pytest.mark.on_two_servers
def test_source_is_deleted_with_the_work_and_with_the_assignment(serve):
    project = Project(serve())
    ada, ben = map(project.term.join, ("Ada Lovelace", "Ben Stone"))
    for student in (ada, ben):
        project.hand_in(student, report(), STARTER)
    project.term.owner.ask("DELETE", f"{project.term.path}/students/{ada.id}/work")
    assert [each.person.name for each in read_hand_ins(project.download())[1]] == ["Ben Stone"]
    journal = project.term.served.context.journal
    assert len(journal.streams("course-source:")) == 1
    project.term.owner.ask("DELETE", project.path)
    assert not journal.streams("course-source:")


@needs_isolation
def test_existing_file_of_scores_is_hidden_from_programs(tmp_path):
    archive, scores = tmp_path / "hand-ins.zip", tmp_path / "scores.csv"
    archive.write_bytes(write_hand_ins(["talk"], []))
    scores.touch()
    scores.chmod(0o666)
    subprocess.run([*COMMAND, "grade-projects", archive, "--out", scores], check=False, capture_output=True)
    assert scores.stat().st_mode & 0o777 == 0o660


def test_an_archive_keeps_the_late_penalties_in_either_form():
    hand_in = HandIn("a/1", Person("Ada"), 1, kept=0.5, at_most=0.25)
    archive = write_hand_ins(["talk"], [hand_in])
    assert read_hand_ins(archive) == (["talk"], [hand_in])

    manifest = json.loads(read_archive(archive, 10_000, 10_000)[MANIFEST])
    (entry,) = manifest["hand_ins"]
    manifest["shares"] = {"a/1": {name: entry.pop(name) for name in ("kept", "at_most")}}
    assert read_hand_ins(write_archive({MANIFEST: json.dumps(manifest).encode()})) == (["talk"], [hand_in])
