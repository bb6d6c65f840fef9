"""Tests for grading programs: points per check, output formats, and the sandbox on Gradescope."""

from __future__ import annotations

import io
import json
import os
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path
from typing import Any

import pytest

from app.checking.own_raft.stage import STAGES
from app.cli import main
from app.learning.judging.rubric import read_rubric
from app.teaching.grading.stages import SCHEDULES, assignment_of_stages, checks_of, grade_report
from tests import run_cache

PROGRAMS = Path(__file__).parent / "programs"
NOSY = """
import json, os, socket, sys

def refused(attempt):
    try:
        attempt()
    except OSError:
        return True
    return False

source, left = os.environ.get("SOURCE"), os.path.join(os.getcwd(), "..", "left")
assert os.getuid() and not os.getgroups() and set(os.environ) <= {"PATH", "HOME", "TMPDIR", "LANG", "LC_CTYPE"}
assert refused(lambda: socket.socket(socket.AF_INET)) and refused(lambda: socket.socket(socket.AF_UNIX))
assert refused(lambda: open(left, "w")) and refused(lambda: open("GRADER/program.json"))
assert refused(lambda: open("../../program/left", "w")) and refused(lambda: os.chmod("..", 0o777))
others = set(os.listdir("../..")) - {"program", os.getcwd().split("/")[-2]}
assert all(refused(lambda: open(f"../../{other}/program/built.py")) for other in others)
for line in sys.stdin:
    print(json.dumps({"timers": {"election": [150000, 300000]}} if "start" in json.loads(line) else {}), flush=True)
"""


def report(**failed: set[str]) -> dict[str, Any]:
    """Build a report in which the given checks failed and all others passed."""

    def check(stage: str, name: str) -> dict[str, Any]:
        is_bad = name in failed.get(stage, set())
        name = f"300 {name}" if name == SCHEDULES else name
        return {
            "name": name,
            "state": "failed" if is_bad else "passed",
            "property": None,
            "says": "S1 errs.",
            "script": None,
        }

    stages = [
        {"name": stage.name, "state": "passed", "checks": [check(stage.name, name) for name in checks_of(stage)]}
        for stage in STAGES
    ]
    return {"format": "orbital-raft-test", "version": 1, "program": ["x"], "seed": 1, "stages": stages}


def points(document: dict[str, Any], stage: str) -> list[str]:
    """Return the checks of a stage that earn a point."""
    results = grade_report(assignment_of_stages(), "ada.json", json.dumps(document).encode())
    return [goal.title for result in results if result.scenario == stage for goal in result.goals if goal.met]


def test_each_check_earns_a_point_unless_no_leader_is_elected() -> None:
    election = checks_of(STAGES[1])
    assert points(report(), "election") == election
    assert points(report(election={"nobody leads a minority"}), "election") == [
        name for name in election if name not in ("nobody leads a minority", SCHEDULES)
    ]
    assert points(report(election={"somebody leads"}), "election") == []


def test_stages_keep_the_points_of_the_released_versions() -> None:
    assert [len(checks_of(stage)) for stage in STAGES] == [4, 9, 6, 4, 7, 7, 2, 2]


def test_a_script_for_one_rule_decides_the_point_that_it_shares() -> None:
    document = report()
    extra = {"name": "a server votes once in a term", "goal": "a vote counts once", "state": "failed", "says": "Twice."}
    document["stages"][1]["checks"].append(extra)
    assert set(checks_of(STAGES[1])) - set(points(document, "election")) == {"a vote counts once", SCHEDULES}


@pytest.mark.parametrize("counts", [True, False])
def test_a_skipped_check_earns_its_point_only_if_it_does_not_apply_to_the_design(counts: bool) -> None:
    document = report()
    election = document["stages"][1]
    skipped = election["checks"].pop(6)["name"]
    election["skipped"] = [{"name": skipped, "says": "it cannot be run", "counts": counts}]
    assert set(checks_of(STAGES[1])) - set(points(document, "election")) == (set() if counts else {skipped})


@pytest.mark.parametrize(
    ("form", "shown"),
    [("json", '"tested": false'), ("gradescope", "a vote counts once (not tested)"), ("xapi", "somebody-leads")],
)
def test_no_format_shows_a_check_that_was_not_tested_as_passed(tmp_path, capsys, form, shown):
    document = report()
    election = document["stages"][1]
    election["skipped"] = [{"name": election["checks"].pop(5)["name"], "says": "no vote arrived", "counts": True}]
    (tmp_path / "ada.json").write_text(json.dumps(document), encoding="utf-8")
    assert main(["grade", str(tmp_path / "ada.json"), "--tests", "--format", form]) == 0
    out = capsys.readouterr().out
    assert shown in out
    if form == "xapi":
        assert "a-vote-counts-once" not in out
    else:
        assert "Not tested, because no vote arrived. This costs no points." in out


def test_reports_are_graded_in_every_format(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    for student, document in {"ada": report(), "ben": report(safety={SCHEDULES})}.items():
        (tmp_path / f"{student}.json").write_text(json.dumps(document), encoding="utf-8")
    rubric = tmp_path / "rubric.yaml"
    rubric.write_text("scenarios: [election, safety]\ntotal: 11\n", encoding="utf-8")
    reports = [str(tmp_path / "ada.json"), str(tmp_path / "ben.json"), "--tests", "--names", "--rubric", str(rubric)]
    assert main(["grade", *reports]) == 0
    table = capsys.readouterr().out.splitlines()
    assert [line.split()[:4] for line in table[1:3]] == [
        ["ada", "your-own-raft", "11", "11"],
        ["ben", "your-own-raft", "10", "11"],
    ]
    for form in ("json", "csv", "xapi"):
        assert main(["grade", *reports, "--format", form]) == 0
        assert "ada" in capsys.readouterr().out
    assert main(["grade", *reports, "--format", "html", "--out", str(tmp_path / "pages")]) == 0
    assert "S1 errs." in (tmp_path / "pages" / "ben.html").read_text(encoding="utf-8")


def packaged(folder: Path, *options: str) -> zipfile.ZipFile:
    out = folder / "autograder.zip"
    assert main(["grade-package", "--program", *options, "--out", str(out)]) == 0
    return zipfile.ZipFile(io.BytesIO(out.read_bytes()))


def unpacked(folder: Path, *options: str) -> Path:
    """Build the autograder and unpack it as Gradescope does."""
    packaged(folder, *options).extractall(source := folder / "source")
    source.chmod(0o700)
    return source


def keep_code(source: Path) -> Path:
    """Copy an autograder to a folder that lasts for the whole run, and where Python may cache its bytecode."""
    return shutil.copytree(source, Path(tempfile.mkdtemp(dir=run_cache.FOLDER), "source"))


def run_autograder(source: Path, *arguments: Path | str) -> subprocess.CompletedProcess[str]:
    """Run `grade.py`. All autograders for programs have the same code, so one copy of it is compiled for all tests."""
    code = run_cache.shared_by_processes(keep_code, lambda _: "programs")(source)
    command = [sys.executable, "-I", "-S", code / "grade.py", *arguments]
    return subprocess.run(command, cwd=source, check=False, capture_output=True, text=True)


def graded(source: Path, submission: Path) -> dict[str, Any]:
    results = source.parent / "results.json"
    done = run_autograder(source, source, submission, "none", results)
    assert done.returncode == 0, done.stderr
    return json.loads(results.read_text(encoding="utf-8"))


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux" or os.geteuid() != 0, reason="ONLY ROOT CAN RUN PROGRAMS AS SOMEBODY ELSE")
def test_gradescope_builds_and_sandboxes_the_program(tmp_path: Path) -> None:
    rubric = tmp_path / "rubric.yaml"
    rubric.write_text("scenarios: [talk]\n", encoding="utf-8")
    build = "test -w . && cp nosy.py built.py"
    source = unpacked(tmp_path, "--build", build, "--run", "python3 built.py", "--rubric", str(rubric))
    assert not list(source.rglob("*.key"))
    submission = tmp_path / "submission" / "my-raft"
    submission.mkdir(parents=True)
    not_built = graded(source, submission.parent)
    assert "No such file" in not_built["output"] or shutil.which("cp") is None
    assert not_built["output_format"] == "text"
    (submission / "nosy.py").write_text(NOSY.replace("GRADER", str(source)), encoding="utf-8")
    document = graded(source, submission.parent)
    assert (document["score"], len(document["tests"])) == (4, 4), document["tests"][0]["output"]


def test_package_installs_the_language_and_validates_options(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    assert "cargo" in packaged(tmp_path, "--language", "rust").read("setup.sh").decode()
    assert main(["grade-package", "--program"]) == 2
    assert main(["grade-package", "--program", "--language", "go", "--key", "signing.key"]) == 2
    assert "takes no lesson, roster or key" in capsys.readouterr().err
    assert read_rubric({"scenarios": ["talk"]}).scenarios == ("talk",)
