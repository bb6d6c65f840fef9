"""The newest release as a program, from the repository's history."""

import io
import os
import shutil
import subprocess
import sys
from zipfile import ZipFile

import pytest

from tests.app.classmates import LESSON
from tests.app.released_data import RELEASES

# The releases differ in their folders, and Git refuses a path that does not exist.
SOURCES = (".", ":!tests", ":!docs/pictures")


def _archive(*paths):
    if shutil.which("git") is None:
        pytest.skip("needs git")
    archive = subprocess.run(
        ["git", "archive", "--format=zip", "-0", RELEASES[-1], *paths], capture_output=True, check=False
    )
    if archive.returncode:
        pytest.skip("needs the repository's history")
    return ZipFile(io.BytesIO(archive.stdout))


def read_released_file(path):
    """Return the text of a file in the newest release."""
    with _archive(path) as files:
        return files.read(path).decode()


def check_out_release(folder):
    """Return a checkout of the newest release. It has only one lesson, because loading the others takes seconds."""
    with _archive(*SOURCES) as files:
        files.extractall(folder)
    for lesson in (folder / "lessons").iterdir():
        if lesson.is_dir() and lesson.name != "revisions" and not lesson.name.endswith(LESSON):
            shutil.rmtree(lesson)
    return folder


def build_released_autograder(folder, *options):
    """Return the autograder that the newest release writes."""
    checkout = check_out_release(folder)
    out = checkout / "autograder.zip"
    command = [sys.executable, "-m", "app.cli", "grade-package", LESSON, *options, "--out", out]
    subprocess.run(
        command, cwd=checkout, env=os.environ | {"PYTHONPATH": str(checkout)}, check=True, capture_output=True
    )
    return out.read_bytes()
