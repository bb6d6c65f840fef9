"""The files that a release gives out for grading elsewhere: traces, archives and autograders."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final
from zipfile import ZipFile

from tools.golden_data.homework import set_homework
from tools.golden_data.lectures import teach_class
from tools.golden_data.recorder import Json, Recorder

DETOURS: Final = {
    "why-consensus-is-hard": ("you-are-the-network",),
    "the-raft-algorithm": ("the-path-of-one-write", "the-election-restriction", "only-your-own-term"),
}
"""The scenarios whose archives and autograders are stored, by lesson."""
COMMAND: Final = (sys.executable, "-c", "import sys; from app.cli import main; sys.exit(main())")


def export_traces(recorder: Recorder, seats: dict[str, Json], folder: Path) -> None:
    """Save the traces of rooms. `orbital-raft grade` takes all those in one folder for one student's."""
    folder.mkdir(parents=True)
    for name, seat in seats.items():
        (folder / f"{name}.trace.jsonl").write_text(recorder.trace(seat), encoding="utf-8")


def export_work(recorder: Recorder, lesson: str, folder: Path) -> Json:
    """Save the archives of a lecture and of homework, and an autograder's assignment. Return the server's points."""
    folder.mkdir(parents=True)
    lecture = f"/api/classes/{teach_class(recorder, lesson, DETOURS[lesson])['id']}"
    homework = f"/api/homework/{set_homework(recorder, lesson, DETOURS[lesson])['id']}"
    scores = {}
    for name, path, archive in (("lecture", lecture, "traces?names=true"), ("homework", homework, "handed-in")):
        (folder / f"{name}.zip").write_bytes(recorder.request("instructor", "GET", f"{path}/{archive}").content)
        scores[name] = recorder.totals(path)
    with TemporaryDirectory() as temporary:
        out = f"{temporary}/autograder.zip"
        subprocess.run([*COMMAND, "grade-package", lesson, "--unsigned", "100", "--out", out], check=True)
        with ZipFile(out) as autograder:
            autograder.extract("assignment.json", folder)
    return scores


def grade(folder: Path) -> Json:
    """Return what `orbital-raft grade` gives for the traces: the score and the possible score of each lesson."""
    command = [*COMMAND, "grade", str(folder / "traces"), "--data-dir", str(folder / "data")]
    options = ["--from", "folders", "--problems", "0", "--format", "json", "--names"]
    printed = subprocess.run([*command, *options], check=True, capture_output=True).stdout
    sheets = json.loads(printed)["students"]
    return {f"{each['student']} {each['lesson']}": [each["score"], each["possible"]] for each in sheets}
