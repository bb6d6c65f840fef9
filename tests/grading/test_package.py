"""Tests for the Gradescope autograder archive."""

from __future__ import annotations

import ast
import io
import json
import zipfile
from collections.abc import Callable
from dataclasses import asdict
from pathlib import Path

import pytest

from app.cli import main
from app.learning.judging.assignment import read_assignment, write_assignment
from app.learning.judging.compile import assignments_of
from app.learning.judging.rubric import read_rubric
from app.teaching.autograders.package import grade_package, program_package, puzzle_package
from app.teaching.grading.choices import Choices
from app.teaching.grading.judge import Grader
from app.teaching.grading.naming import Person
from app.teaching.grading.puzzle_files import grader_of
from app.teaching.grading.stages import assignment_of_stages
from tests.catalogue import built_in_lessons
from tests.grading.classes import attempt, signed_page
from tests.grading.gradescope import METADATA, Autograder, run_together
from tests.grading.puzzle_runs import PUZZLE
from tests.grading.sessions import KEY, LESSON, assignment, changed, session, signed

NEW_IN_3_11 = {
    "tomllib",
    "datetime.UTC",
    "enum.StrEnum",
    "asyncio.timeout",
    *(
        f"typing.{name}"
        for name in ("Self", "LiteralString", "Never", "NotRequired", "Required", "Unpack", "assert_never")
    ),
}
FINISHED = {"an-election": 15}


@pytest.fixture
def autograder(tmp_path: Path) -> Autograder:
    return Autograder(tmp_path, grade_package(assignment(), KEY))


def of_3_11(source: bytes) -> set[str]:
    """Return a module's top-level imports that are unavailable in Python 3.10. Newer syntax raises SyntaxError."""
    found = set()
    for node in ast.parse(source, feature_version=(3, 10)).body:
        if isinstance(node, ast.ImportFrom):
            found |= {f"{node.module}.{alias.name}" for alias in node.names}
        elif isinstance(node, ast.Import):
            found |= {alias.name for alias in node.names}
    return found & NEW_IN_3_11


@pytest.mark.parametrize(
    "content",
    [
        lambda: grade_package(assignment()),
        lambda: program_package(assignment_of_stages(), "{}", ""),
        lambda: puzzle_package(grader_of("two.puzzle.raft", PUZZLE), {}),
    ],
    ids=["lesson", "program", "puzzle"],
)
@pytest.mark.slow
def test_package_uses_nothing_newer_than_python_3_10(content: Callable[[], bytes]) -> None:
    with zipfile.ZipFile(io.BytesIO(content())) as archive:
        modules = [name for name in archive.namelist() if name.endswith(".py")]
        needed = {name for name in modules if of_3_11(archive.read(name))}
    assert needed == set()


@pytest.mark.slow
def test_deserialized_assignment_grades_identically() -> None:
    for lesson in built_in_lessons().working:
        original = assignments_of(built_in_lessons(), lesson.id)
        again = {lesson.id: read_assignment(json.loads(json.dumps(write_assignment(original[lesson.id]))))}
        content = signed(session(lesson.id, lesson.scenarios[0].id))
        results = [Grader(assignments, KEY).grade("x", content) for assignments in (original, again)]
        assert asdict(results[0]) == asdict(results[1])


def test_unknown_assignment_version_is_rejected() -> None:
    with pytest.raises(ValueError, match="reads 'orbital-raft-assignment' version 1"):
        read_assignment({"format": "orbital-raft-assignment", "version": 9})


@pytest.mark.slow
def test_a_submission_is_graded_with_the_standard_library_alone(autograder: Autograder) -> None:
    (autograder.submission / "a.trace.jsonl").write_bytes(signed(session()))
    document = autograder.run()
    assert document["score"] == FINISHED["an-election"]
    assert document["tests"][0] == {
        "name": "Leader election: S4 starts an election",
        "score": 1,
        "max_score": 1,
        "output": "Met at 0.000 s, event 1: S4 asks for votes in term 1.",
        "visibility": "visible",
    }
    assert "Recorded by: Ada." in document["output"]
    assert document["output_format"] == "text"


@pytest.mark.slow
def test_zip_of_several_traces_is_graded(autograder: Autograder) -> None:
    with zipfile.ZipFile(autograder.submission / "mine.zip", "w") as archive:
        archive.writestr("a.trace.jsonl", signed(session()))
        archive.writestr("b.trace.jsonl", signed(session(LESSON, "split-votes")))
    assert autograder.run()["score"] == 34


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "says"),
    [
        (None, "No trace was handed in"),
        (b"junk", "Unreadable"),
        (session().encode(), "is unsigned"),
        (signed(changed(session(), "end", position=7)), "Not verified"),
        (signed(session("raft-in-practice", "handing-over")), "only 'the-raft-algorithm' is graded"),
    ],
)
def test_invalid_submission_scores_zero_with_an_explanation(
    autograder: Autograder, content: bytes | None, says: str
) -> None:
    if content is not None:
        (autograder.submission / "a.jsonl").write_bytes(content)
    document = autograder.run()
    assert document["score"] == 0
    assert says in document["output"]


@pytest.mark.slow
def test_autograder_failure_still_writes_results(autograder: Autograder) -> None:
    (autograder.source / "assignment.json").write_text("{}", encoding="utf-8")
    document = autograder.run()
    assert (document["score"], document["tests"]) == (0, [])
    assert "not the student's" in document["output"]
    assert document["output_format"] == "text"
    assert "Traceback" in autograder.said


@pytest.mark.slow
@pytest.mark.parametrize(("recorded_by", "score"), [("Ada", 15), ("ada@example.edu", 15), ("Ben", 0), ("Cy", 15)])
def test_roster_rejects_a_trace_recorded_by_another_student(tmp_path: Path, recorded_by: str, score: int) -> None:
    """Ada is the submitter. A trace still counts if its participant is not on the roster."""
    ada, ben = Person("Ada", email="ada@example.edu"), Person("Ben", email="ben@example.edu")
    roster = {"Ada": ada, "ada@example.edu": ada, "Ben": ben}
    autograder = Autograder(tmp_path, grade_package(assignment(), KEY, roster))
    (autograder.submission / "a.jsonl").write_bytes(signed(session(participant=recorded_by)))
    document = autograder.run()
    assert document["score"] == score
    assert ("not by the student who handed it in" in document["output"]) == (score == 0)


@pytest.mark.slow
def test_answers_to_problems_in_another_students_file_earn_nothing(tmp_path: Path) -> None:
    roster = {name: Person(name, email=f"{name}@example.edu") for name in ("Ada", "Ben")}
    [graded] = Choices(unsigned=0).apply({LESSON: assignment()}).values()
    autograder = Autograder(tmp_path, grade_package(graded, KEY, roster))
    page = signed_page("Ben", [session(participant="Ben")], [attempt(1)])
    (autograder.submission / "a.html").write_text(page, encoding="utf-8")
    assert autograder.run()["score"] == 0


@pytest.mark.slow
def test_email_mismatch_between_roster_and_gradescope_costs_no_points(tmp_path: Path) -> None:
    roster = {name: Person(name, email=f"{name}@other.example") for name in ("Ada Lovelace", "Ben")}
    autograder = Autograder(tmp_path, grade_package(assignment(), KEY, roster))
    (autograder.submission / "a.jsonl").write_bytes(signed(session(participant="Ada Lovelace")))
    assert autograder.run()["score"] == FINISHED["an-election"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("participant", "says"),
    [("", "does not say who made it. It counts as yours."), ("student-185", "Not in the roster: student-185.")],
)
def test_unattributed_trace_counts_with_a_note(tmp_path: Path, participant: str, says: str) -> None:
    autograder = Autograder(tmp_path, grade_package(assignment(), KEY, {"Ada": Person("Ada", email="ada@example.edu")}))
    (autograder.submission / "a.jsonl").write_bytes(signed(session(participant=participant)))
    document = autograder.run()
    assert document["score"] == FINISHED["an-election"]
    assert says in document["output"]


@pytest.mark.slow
def test_the_points_of_all_tests_add_up_to_the_total(tmp_path: Path) -> None:
    scaled = assignment().with_rubric(read_rubric({"total": 10}))
    autograder = Autograder(tmp_path, grade_package(scaled, KEY))
    (autograder.submission / "a.jsonl").write_bytes(signed(session()))
    tests = autograder.run()["tests"]
    assert round(sum(test["max_score"] for test in tests), 2) == 10
    assert all(0 <= test["score"] <= test["max_score"] for test in tests)


@pytest.mark.slow
def test_archive_has_the_gradescope_scripts_and_is_reproducible() -> None:
    content = grade_package(assignment())
    assert content == grade_package(assignment())
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        modes = {entry.filename: entry.external_attr >> 16 for entry in archive.infolist()}
        assert modes["setup.sh"] == modes["run_autograder"] == 0o755
        assert "signing.key" not in modes
        assert archive.read("run_autograder").startswith(b"#!/usr/bin/env bash\n")


@pytest.mark.slow
def test_the_command_writes_the_archive(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    out = tmp_path / "autograder.zip"
    command = ["grade-package", LESSON, "--out", str(out)]
    for options, says in (([], "--unsigned PERCENT"), (["--unsigned=0"], "without a key, all work would earn 0%")):
        assert main([*command, *options]) == 2
        assert says in capsys.readouterr().err
    assert not out.exists()
    assert main([*command, "--unsigned=100"]) == 0
    assert zipfile.is_zipfile(out)
    said = capsys.readouterr()
    assert "The Raft algorithm, 705 points" in said.out
    assert "signatures will not be checked" in said.err
    assert "don't name their owner: they count for the student who hands them in" in said.err
    rubric = tmp_path / "rubric.yaml"
    rubric.write_text("total: 10\nunsigned: 100\n", encoding="utf-8")
    assert main([*command, "--rubric", str(rubric)]) == 0
    assert "The Raft algorithm, 10 points" in capsys.readouterr().out
    assert main(["grade-package", "gone", "--out", str(out)]) == 2
    assert main(["grade-package", LESSON, "--out", str(tmp_path / "no" / "a.zip")]) == 2


@pytest.mark.slow
def test_this_computers_key_goes_into_an_archive_only_on_request(tmp_path: Path, monkeypatch, capsys) -> None:
    monkeypatch.setenv("ORBITAL_DATA_DIR", str(tmp_path))
    (tmp_path / "signing.key").write_bytes(KEY)
    assert main(["grade-package", LESSON, "--unsigned=50", "--out", str(tmp_path / "a.zip")]) == 2
    assert f"--data-dir {tmp_path}" in capsys.readouterr().err


@pytest.mark.slow
def test_each_student_has_their_own_due_date(tmp_path: Path) -> None:
    """The rubric's date is two days before the submission."""
    package = grade_package(assignment().with_rubric(read_rubric({"due": "2025-11-16", "late_per_day": 25})), KEY)
    dates = {"none": None, "earlier": "2025-11-01T00:00:00Z", "one day": "2025-11-17T23:59:00.000000+01:00"}
    dates |= {"a week": "2025-11-23T23:59:00.000000-08:00", "unreadable": "11/23/2025"}
    autograders = {}
    for name, date in dates.items():
        (tmp_path / name).mkdir()
        autograders[name] = Autograder(tmp_path / name, package)
        (autograders[name].submission / "a.jsonl").write_bytes(signed(session()))
        metadata = METADATA | {"users": [{"name": "Ada", "sid": None, "assignment": {"due_date": date}}]}
        (tmp_path / name / "submission_metadata.json").write_text(json.dumps(metadata), encoding="utf-8")
    results = run_together(autograders)
    assert [results[name]["score"] for name in dates] == [7.5, 7.5, 11.25, 15, 0]
    assert "The autograder failed" in results["unreadable"]["output"]
