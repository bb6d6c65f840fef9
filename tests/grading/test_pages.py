"""Tests for grading the signed traces embedded in offline pages."""

from __future__ import annotations

import zipfile
from functools import cache
from typing import TYPE_CHECKING

import pytest

from app.lab.offline.export import page_of_trace
from app.teaching.grading.owners import owners_of
from app.teaching.grading.sources import take_inventory
from app.teaching.grading.work import grade_one, named_revisions
from raft_core.trace.read import read_trace
from tests.grading.sessions import grader, session, signed

if TYPE_CHECKING:
    from pathlib import Path


@cache
def page(participant: str = "") -> str:
    text = signed(session(participant=participant)).decode()
    made, difference = page_of_trace(read_trace(text), text, "run.trace.jsonl")
    assert difference is None
    return made


@pytest.mark.slow
def test_a_page_is_graded_like_the_trace_in_it(tmp_path: Path) -> None:
    (tmp_path / "Ada Lovelace.html").write_text(page(), encoding="utf-8")
    (tmp_path / "notes.html").write_text("<!doctype html><title>Something else</title>", encoding="utf-8")
    inventory = take_inventory([str(tmp_path)])
    assert inventory.passed_over == ["notes.html"]
    (source,) = inventory.traces
    result = grader().grade(source.name, source.read())
    assert (result.status, result.signature, result.score) == ("verified", "valid", 15)
    assert [student for student, _ in owners_of(inventory, [result], {}).traces] == ["Ada Lovelace"]


def test_pages_in_an_archive_are_attributed_to_their_submitters(tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "all.zip", "w") as archive:
        archive.writestr("lovelaceada_5001_90001_homework.html", page())
        archive.writestr("stoneben_5002_90002_homework.html", page()[:2_000])
    inventory = take_inventory([str(tmp_path / "all.zip")])
    whole, cut_off = inventory.traces
    assert whole.read() == signed(session(participant=""))
    assert named_revisions(inventory.traces) == {"the-raft-algorithm": {""}}
    owned = owners_of(inventory, [grade_one(grader(), each) for each in inventory.traces], {})
    assert [(student, result.status) for student, result in owned.traces] == [
        ("lovelaceada 5001", "verified"),
        ("stoneben 5002", "unreadable"),
    ]
    assert "damaged or cut off" in cut_off.problem
