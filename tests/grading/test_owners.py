"""Tests for attributing traces to students."""

from __future__ import annotations

import zipfile
from pathlib import Path

import pytest

from app.teaching.grading.choices import Choices
from app.teaching.grading.naming import Naming, Person, read_roster
from app.teaching.grading.owners import Owned, owners_of
from app.teaching.grading.sheet import book_of
from app.teaching.grading.sources import take_inventory
from app.teaching.grading.work import grade_all
from tests.grading.sessions import FIRST, KEY, LESSON, grader, session, signed

RUN = signed(session(participant=""))
SECOND = signed(session(LESSON, "split-votes", participant=""))


def archive(path: Path, files: dict[str, bytes]) -> str:
    with zipfile.ZipFile(path, "w") as made:
        for name, content in files.items():
            made.writestr(name, content)
    return str(path)


def students(
    given: str, roster: dict[str, Person] | None = None, gradebook: tuple[Person, ...] = (), **choices
) -> dict[str, float]:
    """Return each student's score by display name."""
    owned, judge = owned_by(given, roster, gradebook, **choices), grader()
    naming = Naming(with_names=True, roster={**(roster or {}), **owned.people})
    return {naming.shown(sheet.student): sheet.score for sheet in book_of(owned.traces, judge.assignments).sheets}


def owned_by(
    given: str, roster: dict[str, Person] | None = None, gradebook: tuple[Person, ...] = (), **choices
) -> Owned:
    inventory = take_inventory([given])
    return owners_of(
        inventory, grade_all(grader(), inventory.traces, workers=1), roster or {}, gradebook, Choices(**choices)
    )


@pytest.mark.parametrize("top", ["", "class/", "Homework 3/class/"])
def test_a_zipped_folder_of_students_is_not_one_student(tmp_path: Path, top: str) -> None:
    files = {f"{top}Ada/a.trace.jsonl": RUN, f"{top}Ada/b.trace.jsonl": SECOND, f"{top}Ben/a.trace.jsonl": RUN}
    assert students(archive(tmp_path / "class.zip", files)) == {"Ada": 34, "Ben": 15}


def test_a_zipped_folder_is_graded_as_the_folder_itself(tmp_path: Path) -> None:
    folder = tmp_path / "class"
    folder.mkdir()
    for name, content in (("ada.jsonl", RUN), ("ben.jsonl", SECOND)):
        (folder / name).write_bytes(content)
    zipped = archive(tmp_path / "class.zip", {"class/ada.jsonl": RUN, "class/ben.jsonl": SECOND})
    assert students(str(folder)) == students(zipped) == {"ada": 15, "ben": 19}


def test_archive_in_a_folder_is_one_students_submission(tmp_path: Path) -> None:
    folder = tmp_path / "handed-in"
    folder.mkdir()
    archive(folder / "ada.zip", {f"{FIRST}.trace.jsonl": RUN, "split-votes.trace.jsonl": SECOND})
    archive(folder / "ben.zip", {f"{FIRST}.trace.jsonl": RUN})
    assert students(str(folder)) == {"ada": 34, "ben": 15}


CANVAS = {
    "lovelaceada_5001_90001_an-election.trace.jsonl": RUN,
    "lovelaceada_LATE_5001_90002_split-votes.trace-1.jsonl": SECOND,
    "wangwei_5002_90003_an-election.trace.jsonl": RUN,
    "wangwei_5003_90004_split-votes.trace.jsonl": SECOND,
}


def test_canvas_files_are_attributed_by_user_id(tmp_path: Path) -> None:
    given = archive(tmp_path / "submissions.zip", CANVAS)
    assert students(given) == {"lovelaceada": 34, "wangwei (5002)": 15, "wangwei (5003)": 19}
    gradebook = (
        Person("Lovelace, Ada", "S100", "ada", canvas_id="5001"),
        Person("Wang, Wei", "5002", canvas_id="5003"),
    )
    assert students(given, None, gradebook) == {"Lovelace, Ada": 34, "Wang, Wei": 19, "wangwei (5002)": 15}


def test_moodle_folders_are_attributed_by_name(tmp_path: Path) -> None:
    files = {
        "Ada Lovelace_12345_assignsubmission_file_/an-election.trace.jsonl": RUN,
        "Ada Lovelace_12345_assignsubmission_file_/split-votes.trace.jsonl": SECOND,
        "Grace Hopper_12346_assignsubmission_file_an-election.trace.jsonl": RUN,
    }
    given = archive(tmp_path / "moodle.zip", files)
    assert students(given) == {"Ada Lovelace": 34, "Grace Hopper": 15}
    roster = read_roster("First name;Last name;ID number;Email address\nAda;Lovelace;S100;ada@example.edu\n")
    owned = owned_by(given, roster)
    assert owned.people["Ada Lovelace"].id == "S100"


def test_gradescope_export_is_attributed_by_its_metadata(tmp_path: Path) -> None:
    about = """\
submission_1001:
  :submitters:
  - :name: Ada Lovelace
    :sid: S100
    :email: ada@example.edu
submission_1002:
  :submitters:
  - :name: Grace Hopper
    :sid: S5
    :email: grace@example.edu
  - :name: Wei Wang
    :sid: 6
    :email: wei@example.edu
"""
    files = {
        "assignment_77_export/submission_metadata.yml": about.encode(),
        "assignment_77_export/submission_1001/a.jsonl": RUN,
        "assignment_77_export/submission_1001/b.jsonl": SECOND,
        "assignment_77_export/submission_1002/a.jsonl": RUN,
    }
    given = archive(tmp_path / "export.zip", files)
    assert students(given) == {"Ada Lovelace": 34, "Grace Hopper": 15, "Wei Wang": 15}
    owned, judge = owned_by(given), grader()
    twins = book_of(owned.traces, judge.assignments).twins
    assert ("grace@example.edu", "wei@example.edu") not in twins, "a group hands in one run together"


def test_roster_merges_class_work_and_submitted_work(tmp_path: Path) -> None:
    """Only the roster has the pseudonym, and only the gradebook has the Canvas ID."""
    files = {
        "lovelaceada_5001_90001_an-election.trace.jsonl": RUN,
        "student-417/own-ab12cd-main.trace.jsonl": signed(session(LESSON, "split-votes", "student-417")),
    }
    roster = {"student-417": Person("Ada Lovelace", "S100")}
    gradebook = (Person("Lovelace, Ada", "S100", canvas_id="5001"), Person("Hopper, Grace", "5001", canvas_id="7"))
    assert students(archive(tmp_path / "both.zip", files), roster, gradebook) == {"Ada Lovelace": 34}


def test_roster_merges_two_participants_with_the_same_id(tmp_path: Path) -> None:
    files = {
        "a.jsonl": signed(session(participant="Ann Lee")),
        "b.jsonl": signed(session(LESSON, "split-votes", "Ann Lee (2)")),
    }
    given = archive(tmp_path / "class.zip", files)
    assert students(given) == {"Ann Lee": 15, "Ann Lee (2)": 19}
    roster = {"Ann Lee": Person("Ann Lee", "S7"), "Ann Lee (2)": Person("Ann Lee", "S7")}
    assert students(given, roster) == {"Ann Lee": 34}
    namesakes = {"Ann Lee": Person("Ann Lee", "S7"), "Ann Lee (2)": Person("Ann Lee", "S8")}
    assert students(given, namesakes) == {"Ann Lee (S7)": 15, "Ann Lee (S8)": 19}


def test_presenter_is_not_graded(tmp_path: Path) -> None:
    files = {
        "student-100/class-ab12cd-main.trace.jsonl": signed(session(participant="student-100")),
        "student-417/own-ef34gh-main.trace.jsonl": signed(session(participant="student-417")),
        "members.csv": b"participant,name,file,kind\n",
    }
    given = archive(tmp_path / "class.zip", files)
    owned, judge = owned_by(given), grader()
    book = book_of(owned.traces, judge.assignments, owned.presented)
    assert [sheet.student for sheet in book.sheets] == ["student-417"]
    assert [(student, result.status) for student, result in book.loose] == [("student-100", "not_graded")]
    assert book.twins == []


def test_run_recorded_by_another_student_is_flagged(tmp_path: Path) -> None:
    files = {
        "hoppergrace_5002_90001_a.jsonl": signed(session(participant="Ben Stone")),
        "lovelaceada_5001_90002_a.jsonl": signed(session(participant="Ada")),
        "wangwei_5003_90002_a.jsonl": signed(session(participant="student-417")),
    }
    owned = owned_by(archive(tmp_path / "submissions.zip", files))
    assert owned.notes == [("hoppergrace 5002", "Ben Stone")]


def test_other_files_are_reported_and_renamed_traces_are_found(tmp_path: Path) -> None:
    (tmp_path / "dora").mkdir()
    (tmp_path / "dora" / "homework.txt").write_bytes(RUN)
    (tmp_path / "dora" / "notepad.txt").write_bytes(b"\xef\xbb\xbf" + SECOND.replace(b"\n", b"\r\n"))
    (tmp_path / "dora" / "answers.docx").write_bytes(b"PK\x03\x04 a document")
    (tmp_path / ".DS_Store").write_bytes(b"")
    archive(tmp_path / "ben.zip", {"photo.png": b"\x89PNG", "__MACOSX/._photo.png": b"", "Thumbs.db": b""})
    inventory = take_inventory([str(tmp_path)])
    assert sorted(inventory.passed_over) == ["answers.docx", "ben.zip > photo.png"]
    assert students(str(tmp_path), layout="folders") == {"dora": 34}


def test_signature_survives_conversion_to_utf_16(tmp_path: Path) -> None:
    (tmp_path / "ada.txt").write_bytes(RUN.decode().encode("utf-16"))
    inventory = take_inventory([str(tmp_path)])
    (result,) = grade_all(grader(key=KEY), inventory.traces, workers=1)
    assert (result.status, result.signature) == ("verified", "valid")
