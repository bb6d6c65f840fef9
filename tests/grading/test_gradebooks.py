"""Tests for reading rosters and matching grades to the rows of a Canvas gradebook."""

from __future__ import annotations

import csv
import io
import re
from pathlib import Path

import pytest

from app.cli import main
from app.teaching.grading.formats.export_texts import ExportError
from app.teaching.grading.formats.exports import Destination, export
from app.teaching.grading.naming import Naming, Person, RosterError, read_roster
from app.teaching.grading.sheet import Book, book_of
from tests.grading.sessions import LESSON, assignment, grader, session, signed

HEADER = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Homework 1 (111)", "The Raft algorithm (222)"]
ABOVE = [
    ["", "", "", "", "", "", "Manual Posting"],
    ["    Points Possible", "", "", "", "", "10", str(assignment().total)],
]


def gradebook(*students: list[str], delimiter: str = ",") -> str:
    out = io.StringIO()
    table = csv.writer(out, delimiter=delimiter)
    table.writerows([HEADER, *ABOVE, *([*student, "CS 101", "9", ""] for student in students)])
    return out.getvalue()


def book(*participants: str) -> Book:
    judge = grader()
    graded = [(who, judge.grade("x", signed(session(participant=who)))) for who in participants]
    return book_of(graded, judge.assignments)


def grades(text: str) -> dict[str, str]:
    """Return the last cell of each student's row, by their Canvas ID."""
    return {row[1]: row[-1] for row in list(csv.reader(io.StringIO(text)))[2:]}


def fill_in(text: str, graded: Book, naming: Naming) -> tuple[dict[str, str], list[str]]:
    """Return the exported grades, and the students who weren't found."""
    exported = export("canvas-csv", graded, naming, Destination(text))
    return grades(exported.text), [note.partition(" is not in the gradebook")[0] for note in exported.notes]


TWO_OF_ONE_NAME = (["Wang, Wei", "5002", "S101", "wwang"], ["Wang, Wei", "5003", "S102", "wwang2"])


def test_student_with_the_same_name_does_not_get_the_grade() -> None:
    roster = {"Wei": Person("Wei Wang", "S101")}
    filled = fill_in(gradebook(*TWO_OF_ONE_NAME), book("Wei"), Naming(roster=roster))
    assert filled == ({"5002": "15"}, [])
    with pytest.raises(ExportError, match="Wei Wang is not in the gradebook, or shares a name"):
        fill_in(gradebook(*TWO_OF_ONE_NAME), book("Wei Wang"), Naming(with_names=True))


def test_matching_name_does_not_override_a_different_id() -> None:
    """Wei Wang (S101) has left the course, and the remaining Wei Wang is a different student."""
    roster = {"Wei": Person("Wei Wang", "S101")}
    with pytest.raises(ExportError, match="Wei Wang is not in the gradebook"):
        fill_in(gradebook(TWO_OF_ONE_NAME[1]), book("Wei"), Naming(with_names=True, roster=roster))


def test_canvas_id_is_not_matched_against_sis_id() -> None:
    students = (["Lovelace, Ada", "5001", "5002", "ada"], ["Hopper, Grace", "5002", "5009", "grace"])
    roster = {"Ada": Person("Ada Lovelace", "5002")}
    assert fill_in(gradebook(*students), book("Ada"), Naming(roster=roster)) == ({"5001": "15"}, [])


@pytest.mark.parametrize("delimiter", [",", ";", "\t"])
def test_gradebook_delimiter_is_detected(delimiter: str) -> None:
    text = gradebook(["Lovelace, Ada", "5001", "S100", "ada"], delimiter=delimiter)
    assert fill_in(text, book("Ada Lovelace"), Naming(with_names=True)) == ({"5001": "15"}, [])


def test_gradebook_may_have_separate_first_and_last_names() -> None:
    text = "LastName,FirstName,ID,SIS Login ID,Section,The Raft algorithm (222)\nLovelace,Ada,5001,ada,CS 101,\n"
    text += f"Points Possible,,,,,{assignment().total}\n"
    assert fill_in(text, book("Ada Lovelace"), Naming(with_names=True)) == ({"5001": "15"}, [])


def test_unknown_assignment_warns_and_suggests_the_closest_name(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    trace, export = tmp_path / "ada.jsonl", tmp_path / "export.csv"
    trace.write_bytes(signed(session(participant="Ada Lovelace")))
    export.write_text(gradebook(["Lovelace, Ada", "5001", "S100", "ada"]), encoding="utf-16")
    command = ["grade", str(trace), "--lesson", LESSON, "--format", "canvas-csv", "--gradebook", str(export)]
    command += ["--scenarios=all", "--problems=0", "--unsigned=100"]
    assert main([*command, "--assignment", "The Raft algoritm"]) == 0
    said = capsys.readouterr()
    assert grades(said.out) == {"5001": "15"}
    assert "no assignment named 'The Raft algoritm', so Canvas will create it" in said.err
    assert "did you mean 'The Raft algorithm'?" in said.err


def test_students_without_an_identifier_are_omitted_without_a_gradebook() -> None:
    """Canvas would assign both grades to the first student with that name."""
    roster = {"a": Person("Wei Wang"), "b": Person("Wei Wang"), "c": Person("Wei Wang", "S103"), "d": Person("Ada")}
    text = export("canvas-csv", book("a", "b", "c", "d"), Naming(roster=roster), Destination(keep_higher=False)).text
    assert [row[:3] for row in list(csv.reader(io.StringIO(text)))[2:]] == [["Wei Wang (S103)", "", "S103"]]


@pytest.mark.parametrize(
    ("text", "people"),
    [
        ("participant;name;id\nAda;Ada Lovelace;S100\n", {"Ada": Person("Ada Lovelace", "S100")}),
        (
            'Student,ID,SIS User ID,SIS Login ID,Section\n    Points Possible,,,,\n"Lovelace, Ada",5001,S100,ada,One\n',
            {"Lovelace, Ada": Person("Lovelace, Ada", "S100", "ada", canvas_id="5001")},
        ),
        (
            "First name,Last name,ID number,Email address\nAda,Lovelace,S100,ada@example.edu\n",
            {"Ada Lovelace": Person("Ada Lovelace", "S100", email="ada@example.edu")},
        ),
        (
            "participant,name,file,kind\nstudent-1,Prof. Adams,a,class\nstudent-2,Ada,b,own\nstudent-2,Ada,c,own\n",
            {"student-2": Person("Ada")},
        ),
        (
            "Name,SID\nWei Wang,S101\nWei Wang,S102\n",
            {"Wei Wang (S101)": Person("Wei Wang", "S101"), "Wei Wang (S102)": Person("Wei Wang", "S102")},
        ),
    ],
    ids=["excel", "canvas", "moodle", "class", "gradescope"],
)
def test_roster_accepts_platform_exports(text: str, people: dict[str, Person]) -> None:
    assert read_roster(text) == people


def test_invalid_roster_error_quotes_its_header() -> None:
    with pytest.raises(RosterError, match=r"no line names the columns; the first is “who, what”"):
        read_roster("who,what\na,b\n")


def test_a_roster_that_is_not_unicode_needs_its_encoding(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """Guessing the encoding could garble a name and leave that student without a grade."""
    trace, roster = tmp_path / "ada.jsonl", tmp_path / "roster.csv"
    trace.write_bytes(signed(session()))
    roster.write_bytes("participant;name\nAda;Зоя\n".encode("cp1251"))
    command = ["grade", str(trace), "--roster", str(roster), "--names", "--unsigned", "100"]
    assert main(command) == 2
    assert re.search(r"(?s)--encoding cp1251: Зоя\n.*isn't UTF-8", capsys.readouterr().err)
    assert main([*command, "--encoding", "gbk"]) == 2
    assert "neither UTF-8 nor gbk" in capsys.readouterr().err
    assert main([*command, "--encoding", "cp1251"]) == 0
    assert "Зоя" in capsys.readouterr().out
    with pytest.raises(SystemExit):
        main([*command, "--encoding", "base64"])
    assert "'base64' isn't an encoding" in capsys.readouterr().err
    roster.write_bytes(b"\xd0\xcf\x11\xe0\0\0")
    assert main(["grade", str(trace), "--roster", str(roster)]) == 2
    assert "save it as .xlsx or as CSV" in capsys.readouterr().err
