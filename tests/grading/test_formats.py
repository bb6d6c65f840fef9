"""Tests for the grade output formats."""

from __future__ import annotations

import csv
import io
import json
import re
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from app.cli import main
from app.teaching.grading.formats.document import grades_document, gradescope_document
from app.teaching.grading.formats.export_texts import ExportError
from app.teaching.grading.formats.exports import Destination, Export, export
from app.teaching.grading.formats.files import files_of
from app.teaching.grading.formats.tables import csv_text, items_csv, table_text
from app.teaching.grading.formats.xapi import statements
from app.teaching.grading.naming import Naming, Person, RosterError, read_roster
from app.teaching.grading.sheet import Book, Sheet, book_of
from tests.grading.sessions import LESSON, assignment, changed, grader, session, signed, wrong

SCENARIOS = ("an-election", "split-votes")
POSSIBLE = assignment().total
WITH_NAMES = Naming(with_names=True)
EVERYBODY = {
    "Ada Lovelace": Person("Ada Lovelace", "S100"),
    "Ben": Person("Ben", login="ben"),
    "Eve": Person("Eve", email="eve@example.edu"),
}


@pytest.fixture(scope="module")
def book() -> Book:
    judge = grader()
    traces = {
        "Ada Lovelace": [signed(session(LESSON, scenario, "Ada Lovelace")) for scenario in SCENARIOS],
        "Ben": [signed(session(participant="Ben", choose=wrong))],
        "Eve": [signed(changed(session(participant="Eve"), "intervention", 2, directive="crash S5"))],
    }
    found = [(student, judge.grade("x", content)) for student, contents in traces.items() for content in contents]
    return book_of(found, judge.assignments)


def sheet(book: Book, student: str) -> Sheet:
    return next(sheet for sheet in book.sheets if sheet.student == student)


def rows(text: str) -> list[dict[str, str]]:
    return list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff"))))


def without_gradebook(form: str, book: Book, roster: dict[str, Person]) -> str:
    return export(form, book, Naming(roster=roster), Destination(keep_higher=False)).text


def fill_in(gradebook: str, book: Book, naming: Naming, title: str | None = None) -> Export:
    return export("canvas-csv", book, naming, Destination(gradebook, title))


def test_missing_scenarios_score_zero(book: Book) -> None:
    ada = sheet(book, "Ada Lovelace")
    assert ada.score == sum(assignment().possible(scenario) for scenario in assignment().scenarios[:2])
    assert ada.possible == POSSIBLE


def test_best_trace_of_a_scenario_counts() -> None:
    judge = grader()
    good, bad = signed(session()), signed(session(choose=wrong))
    lie = signed(changed(session(), "end", digest="0" * 64))
    for order in ([good, bad, lie], [lie, bad, good]):
        (found,) = book_of([("Ada", judge.grade("x", content)) for content in order], judge.assignments).sheets
        assert found.score == assignment().possible(assignment().scenarios[0])
        assert len(found.uncounted) == 2


def test_table_has_a_row_per_student_followed_by_notes(book: Book) -> None:
    text = table_text(book, WITH_NAMES)
    first, ada, ben, eve, *notes = text.splitlines()
    assert first.split() == ["student", "lesson", "points", "of", "scenarios", "traces", "late"]
    assert ada.split()[:6] == ["Ada", "Lovelace", LESSON, "34", f"{POSSIBLE}", "2/9"]
    assert ben.split()[2] == "11"
    assert eve.split()[2] == "0"
    assert "1 not verified" in eve
    assert any(
        note.startswith("Eve, an-election (x): not verified, the replay differs at position 3") for note in notes
    )


def test_exports_use_pseudonyms_by_default(book: Book) -> None:
    naming = Naming(key=bytes(32))
    texts = [
        table_text(book, naming),
        json.dumps(grades_document(book, naming)),
        items_csv(book, naming),
        statements(book, naming),
    ]
    for text in texts:
        assert not re.search(r"\bAda\b|Ben,|\bEve\b", text)
        assert naming.shown("Ben") in text
    assert Naming(key=b"another").shown("Ben") != naming.shown("Ben")
    assert naming.shown("student-417") == "student-417", "what is a pseudonym already is that of the class"


def test_the_json_document_has_every_goal_and_answer(book: Book) -> None:
    document = grades_document(book, WITH_NAMES)
    assert (document["format"], document["version"]) == ("orbital-raft-grades", 1)
    ada, ben, eve = document["students"]
    trace = ben["scenarios"][0]["trace"]
    assert (ben["score"], trace["status"], trace["signature"]) == (11, "verified", "valid")
    assert {answer["state"] for answer in trace["answers"]} == {"wrong"}
    spoilt = eve["scenarios"][0]["trace"]
    assert (spoilt["status"], spoilt["position"], eve["score"]) == ("not_verified", 3, 0)
    assert spoilt["unverified_score"] > 0
    assert ada["scenarios"][2]["trace"] is None


def test_students_who_followed_the_solution_are_not_flagged(book: Book) -> None:
    assert "the same run" not in table_text(book, WITH_NAMES)
    assert grades_document(book, Naming())["same_runs"] == []


def test_students_who_followed_the_same_class_run_are_not_flagged() -> None:
    judge = grader()
    followed = changed(session(), "header", given_until=10_000)
    assert judge.grade("x", signed(session())).acts > 0
    assert book_of([(who, judge.grade("x", signed(followed))) for who in ("Ada", "Ben")], judge.assignments).twins == []


def test_gradescope_gets_a_test_for_each_goal_and_question(book: Book) -> None:
    document = gradescope_document(sheet(book, "Ada Lovelace"))
    assert set(document) == {"score", "output", "output_format", "visibility", "tests"}
    for test in document["tests"]:
        assert set(test) == {"name", "score", "max_score", "output", "visibility"}
        assert 0 <= test["score"] <= test["max_score"]
    assert sum(test["score"] for test in document["tests"]) == document["score"] == 34
    assert sum(test["max_score"] for test in document["tests"]) == POSSIBLE


def test_gradescope_scores_an_unverified_trace_zero_with_a_reason(book: Book) -> None:
    document = gradescope_document(sheet(book, "Eve"))
    assert document["score"] == 0
    assert {test["score"] for test in document["tests"]} == {0}
    assert "Not verified: the replay differs at position 3" in document["output"]
    assert document["tests"][0]["output"].startswith("Not verified, so this scores no points.")


def test_canvas_csv_has_identity_columns_and_possible_points(book: Book) -> None:
    lines = list(csv.reader(io.StringIO(without_gradebook("canvas-csv", book, EVERYBODY))))
    assert lines[0] == ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "The Raft algorithm"]
    assert lines[1] == ["    Points Possible", "", "", "", "", str(POSSIBLE)]
    assert [(line[0], line[5]) for line in lines[2:]] == [
        ("Ada Lovelace (S100)", "34"),
        ("Ben (ben)", "11"),
        ("Eve (eve@example.edu)", "0"),
    ]


GRADEBOOK = """\ufeffStudent,ID,SIS User ID,SIS Login ID,Section,Quiz (77),The Raft algorithm (4711),Final Score
,,,,,Manual Posting,,
    Points Possible,,,,,10,140,(read only)
"Lovelace, Ada",101,s1,ada,One,9,,90
"Other, Ben",102,s2,BEN,One,8,,80
"Student, Test",103,,x,One,,7,
"""


def in_canvas(points: int) -> str:
    """Return a score as it is scaled to the column of the exported gradebook."""
    return f"{round(points * 140 / POSSIBLE, 2):g}"


def test_exported_gradebook_is_filled_in_for_matching_students(book: Book) -> None:
    filled = fill_in(GRADEBOOK, book, WITH_NAMES)
    lines = list(csv.reader(io.StringIO(filled.text)))
    assert lines[0] == ["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "The Raft algorithm (4711)"]
    assert lines[1] == ["    Points Possible", "", "", "", "", "140"]
    assert lines[2] == ["Lovelace, Ada", "101", "s1", "ada", "", in_canvas(34)]
    assert lines[3:] == [["Other, Ben", "102", "s2", "BEN", "", in_canvas(11)]], "by the login, and nobody else"
    assert filled.notes[0].startswith("Eve is not in the gradebook")


def test_a_gradebook_without_the_assignment_gets_a_column_for_it(book: Book) -> None:
    filled = fill_in(GRADEBOOK, book, WITH_NAMES, "Homework 3")
    lines = list(csv.reader(io.StringIO(filled.text)))
    assert [line[-1] for line in lines] == ["Homework 3", str(POSSIBLE), "34", "11"]


def test_invalid_gradebook_is_rejected(book: Book) -> None:
    for text in ("", "a,b\n1,2\n"):
        with pytest.raises(ExportError, match="isn't a Canvas gradebook"):
            fill_in(text, book, WITH_NAMES)


def test_roster_resolves_class_pseudonyms() -> None:
    roster = read_roster("Participant,Name,ID,Email\nstudent-417,Ada Lovelace,s1,ada@example.edu\n,,,\n")
    assert roster == {"student-417": Person("Ada Lovelace", "s1", "", "ada@example.edu")}
    judge = grader()
    book = book_of([("student-417", judge.grade("x", signed(session(participant="student-417"))))], judge.assignments)
    lines = list(csv.reader(io.StringIO(fill_in(GRADEBOOK, book, Naming(roster=roster)).text)))
    assert lines[2][-1] == in_canvas(15)
    (moodle,) = rows(without_gradebook("moodle-csv", book, roster))
    assert (moodle["Full name"], moodle["ID number"], moodle["Email address"]) == (
        "Ada Lovelace",
        "s1",
        "ada@example.edu",
    )
    with pytest.raises(RosterError):
        read_roster("who,what\na,b\n")


def test_moodle_csv_has_grades_and_feedback(book: Book) -> None:
    ada, _, eve = rows(without_gradebook("moodle-csv", book, {name: Person(name, name) for name in EVERYBODY}))
    assert ada["The Raft algorithm"] == "24.11"
    assert ada["Feedback comments"].endswith("The grade is scaled from 141 points to 100.")
    assert ada["Feedback comments"].startswith(
        "Leader election: 15 of 15. Split votes and random timeouts: 19 of 19. Log replication"
    )
    assert "Not verified" in eve["Feedback comments"]


def test_moodle_csv_omits_students_without_an_identifier(book: Book) -> None:
    """Moodle would assign the grade of such a row to the student in the previous row."""
    known = {"Ada Lovelace": EVERYBODY["Ada Lovelace"], "Ben": Person("Ben")}
    assert [row["Full name"] for row in rows(without_gradebook("moodle-csv", book, known))] == ["Ada Lovelace"]


def test_the_general_csv_has_a_line_for_each_goal_and_question(book: Book) -> None:
    lines = rows(items_csv(book, WITH_NAMES))
    ben = [line for line in lines if line["student"] == "Ben"]
    assert sum(float(line["points"]) for line in ben) == 11
    assert sum(float(line["worth"]) for line in ben) == POSSIBLE
    asked = next(line for line in ben if line["kind"] == "question")
    assert (asked["state"], asked["points"], asked["trace"]) == ("wrong", "0", "verified")


def test_csv_escapes_formulas() -> None:
    assert csv_text([["=HYPERLINK(1)", "+1", "@a", "-2", "plain", -2]]) == "'=HYPERLINK(1),'+1,'@a,'-2,plain,-2\n"


def test_xapi_statements_are_complete_and_have_stable_ids(book: Book) -> None:
    text = statements(book, WITH_NAMES)
    lines: list[dict[str, Any]] = [json.loads(line) for line in text.splitlines()]
    assert text == statements(book, WITH_NAMES)
    assert len({line["id"] for line in lines}) == len(lines)
    for line in lines:
        assert line["actor"]["account"]["homePage"]
        assert line["verb"]["id"].startswith("http://adlnet.gov/expapi/verbs/")
        assert line["object"]["id"].startswith("urn:orbital-raft:the-raft-algorithm")
    assert not [line for line in lines if line["actor"]["account"]["name"] == "Eve" and "timestamp" in line["result"]]
    scores = {
        line["actor"]["account"]["name"]: line["result"]["score"]["raw"]
        for line in lines
        if line["verb"]["display"]["en"] == "scored"
    }
    assert scores == {"Ada Lovelace": 34, "Ben": 11, "Eve": 0}


@pytest.fixture
def folder(tmp_path: Path, local_key: None) -> Path:
    for name in ("Ada", "Ben"):
        (tmp_path / f"{name}.trace.jsonl").write_bytes(signed(session(participant=name)))
    return tmp_path


@pytest.mark.parametrize("form", ["table", "json", "canvas-csv", "csv", "xapi"])
@pytest.mark.slow
def test_command_writes_each_format_to_stdout_or_a_file(
    folder: Path, form: str, capsys: pytest.CaptureFixture[str], tmp_path_factory: pytest.TempPathFactory
) -> None:
    command = ["grade", str(folder), "--format", form, "--names", "--scenarios", "an-election", "--problems=0"]
    if form == "canvas-csv":
        gradebook = tmp_path_factory.mktemp("canvas") / "canvas.csv"
        gradebook.write_text("Student,ID,The Raft algorithm (1)\nPoints Possible,,15\nAda,1,\nBen,2,\n")
        command += ["--gradebook", str(gradebook)]
    assert main(command) == 0
    said = capsys.readouterr()
    assert said.err == ""
    assert "Ada" in said.out
    out = folder / "grades.txt"
    assert main([*command, "--out", str(out)]) == 0
    assert out.read_text(encoding="utf-8") == said.out


@pytest.mark.slow
def test_command_warns_about_students_that_moodle_cannot_match(
    folder: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    roster = folder / "roster.csv"
    roster.write_text("participant;name;id\nAda;Ada Lovelace;S100\n", encoding="utf-8-sig")
    command = ["grade", str(folder), "--format", "moodle-csv", "--lesson", LESSON, "--overwrite"]
    assert main(command) == 2, "a platform would show only the scaled score"
    said = capsys.readouterr()
    assert (said.out, "--scenarios all" in said.err, "--problems 0" in said.err) == ("", True, True)
    command += ["--scenarios=all", "--problems=0"]
    assert main([*command, "--roster", str(roster)]) == 0
    said = capsys.readouterr()
    assert [row["ID number"] for row in rows(said.out)] == ["S100"]
    assert "left out, because Moodle can't identify them for certain: Ben" in said.err
    assert "scaled from 141 points to 100" in said.err
    assert main(command) == 2
    assert "Moodle can't identify any of these students" in capsys.readouterr().err


@pytest.mark.parametrize(("form", "ending"), [("gradescope", ".json"), ("html", ".html")])
@pytest.mark.slow
def test_per_student_format_needs_a_folder_for_several_students(
    folder: Path, form: str, ending: str, capsys: pytest.CaptureFixture[str]
) -> None:
    one = str(folder / "Ada.trace.jsonl")
    assert main(["grade", one, "--format", form, "--names"]) == 0
    alone = capsys.readouterr().out
    assert main(["grade", str(folder), "--format", form, "--names"]) == 2
    assert "2 students get a file each; name their folder with --out" in capsys.readouterr().err
    assert main(["grade", str(folder), "--format", form, "--names", "--out", str(folder / "out")]) == 0
    assert sorted(path.name for path in (folder / "out").iterdir()) == [f"Ada{ending}", f"Ben{ending}"]
    assert (folder / "out" / f"Ada{ending}").read_text(encoding="utf-8") == alone


@pytest.mark.parametrize(
    ("options", "says"),
    [
        (["--lesson", "gone"], "there is no lesson 'gone'"),
        (["--rubric", "none.yaml", "--lesson", LESSON], "none.yaml"),
        (["--gradebook", "x.csv"], "--gradebook needs --format canvas-csv or moodle-csv"),
        (["--gradebook", "x.csv", "--format", "canvas-csv"], "cannot read x.csv"),
        (["--roster", "x.csv"], "cannot read x.csv"),
        (["--replays"], "--replays go beside the pages"),
        (["--out", "/nowhere/x.txt"], "there is no folder"),
        (["--lessons-dir", "/nowhere"], "there is no folder"),
    ],
)
def test_bad_options_exit_with_status_2(
    folder: Path, options: list[str], says: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert main(["grade", str(folder), *options]) == 2
    assert says in capsys.readouterr().err


@pytest.mark.slow
def test_parallel_grading_matches_sequential_grading(folder: Path, capsys: pytest.CaptureFixture[str]) -> None:
    for number in range(12):
        (folder / f"{number}.jsonl").write_bytes(signed(session(participant=f"student-{number:03}")))
    assert main(["grade", str(folder), "--workers", "1", "--format", "json"]) == 0
    alone = capsys.readouterr().out
    assert main(["grade", str(folder), "--workers", "2", "--format", "json"]) == 0
    assert capsys.readouterr().out == alone


def test_csv_has_a_byte_order_mark_only_for_non_ascii_text() -> None:
    assert csv_text([["student"], ["李"]]) == "\ufeffstudent\n李\n"
    assert csv_text([["student"], ["Ben"]]) == "student\nBen\n"


def test_per_student_file_names_are_portable(book: Book) -> None:
    ada = sheet(book, "Ada Lovelace")
    sheets = tuple(replace(ada, student=name) for name in ("CON", "lpt1", "ben", "BEN", "李"))
    files = files_of("gradescope", replace(book, sheets=sheets), WITH_NAMES)
    assert list(files) == ["student-CON.json", "student-lpt1.json", "ben.json", "BEN-2.json", "李.json"]


def test_xapi_omits_the_score_when_no_points_are_possible(book: Book) -> None:
    ada = sheet(book, "Ada Lovelace")
    goals = tuple(replace(goal, worth=0) for goal in ada.results[0].goals)
    answers = tuple(replace(answer, worth=0, earned=0) for answer in ada.results[0].answers)
    result = replace(ada.results[0], goals=goals, answers=answers)
    told = statements(replace(book, sheets=(replace(ada, results=(result,)),)), WITH_NAMES)
    completed = [line for line in map(json.loads, told.splitlines()) if line["verb"]["id"].endswith("completed")]
    assert [line["result"] for line in completed] == [{"completion": True}]
