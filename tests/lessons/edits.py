"""Copies of the course with modified grading rules."""

import re
import shutil
from pathlib import Path

from app.common.data import data_folder


def replace_in(path: Path, old: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    assert old in text
    path.write_text(text.replace(old, new), encoding="utf-8")


def copy_course(folder: Path) -> Path:
    shutil.copytree(data_folder("lessons"), folder, ignore=shutil.ignore_patterns("revisions"))
    return folder


def edited_course(folder: Path) -> Path:
    """Copy the course and change the seed, keys or goal points of every scenario."""
    copy_course(folder)
    for number, path in enumerate(sorted(folder.glob("[0-9]*/*/scenario.md"))):
        text = path.read_text(encoding="utf-8")
        text = re.sub(r"committed\.(\w+)", r"committed.new_\1", text)
        text = re.sub(r"^(:+ goal \S+\n)(?!(?:(?:\w+:| ) .*\n)*points:)", r"\1points: 3\n", text, flags=re.MULTILINE)
        text = re.sub(r"^(:+ form \S+\n)", r"\1points: 3\n", text, flags=re.MULTILINE)
        path.write_text(text, encoding="utf-8")
        if number % 2:
            setup = path.with_name("setup.raft")
            setup.write_text(re.sub(r"seed=(\d+)", r"seed=9\1", setup.read_text(encoding="utf-8")), encoding="utf-8")
    return folder
