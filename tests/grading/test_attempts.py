"""The grader judges the attempts at generated problems in saved work, and trusts nothing that the file claims."""

import json
from dataclasses import replace

import pytest

from app.cli import main
from app.teaching.grading.attempts import judge_files
from app.teaching.grading.uploads.jobs import Choices, Packed, Replayed, grades
from tests.app import graded
from tests.grading.classes import ELECTION, EXERCISES, attempt, saved_page, submissions_in, trace, zipped
from tests.grading.sessions import FIRST, KEY, LESSON


def page(name, attempts):
    return saved_page(name, [trace(name)], attempts=attempts)


def overview(tmp_path, files, **choices):
    """Return the document of the page Grade traces."""
    (tmp_path / "class.zip").write_bytes(zipped(files))
    found = submissions_in(tmp_path / "class.zip")
    found = replace(found, attempts=judge_files(EXERCISES, found.inventory.with_attempts, workers=1))
    results = [replace(each, signature="missing") for each in found.results]
    replayed = Replayed(Packed.of(replace(found, results=())), [Packed.of(results)], [], KEY)
    return json.loads(grades(replayed, Choices(**{"signatures": "ignore", **choices}), "en"))


def problem_points(document):
    return {each["name"]: each["problems"] for each in document["students"]}


def test_points_follow_the_graders_own_verdicts(tmp_path):
    right, wrong = attempt, lambda seed: attempt(seed, graded.wrong)
    attempts = {
        "first time right": ([right(1), wrong(2)], 60),
        "one slip": ([wrong(3), right(4), right(5)], 60),
        "one of two": ([wrong(6), right(7)], 15),
        "guesses until it works": ([wrong(8), wrong(9), wrong(10), right(11)], 0),
        "repeats a problem": ([wrong(12), right(12), right(12)], 0),
        "another kind of problem": ([{**attempt(13, scenario=f"{LESSON}/log-repair"), "scenario": ELECTION}], 0),
        "another key": ([{**right(14), "key": right(15)["key"]}], 0),
        "unknown version": ([{**right(16), "key": {**right(16)["key"], "version": 999}, "answers": []}], 0),
        "malformed answer": ([{**right(17), "answers": [{**right(17)["answers"][0], "response": [[]]}]}], 0),
        "no attempts": ([], 0),
    }
    document = overview(tmp_path, {f"{name}.html": page(name, each) for name, (each, _) in attempts.items()})
    assert problem_points(document) == {name: points for name, (_, points) in attempts.items()}
    assert (document["possible"], document["problem_percent"]) == (75, 80)
    assert document["notes"] == [
        "These students' files have no answers to problems, so they get none of those points: no attempts"
    ]


def test_copies_are_flagged_and_a_later_file_does_not_undo_a_mistake(tmp_path):
    files = {
        "Ada.html": page("Ada", [attempt(1)]),
        "Ben.html": page("Ben", [attempt(1)]),
        "Cy.html": page("Cy", [attempt(2, graded.wrong)]),
        "Cy (1).html": page("Cy", [attempt(3)]),
    }
    document = overview(tmp_path, files)
    assert problem_points(document) == {"Ada": 60, "Ben": 60, "Cy": 15}
    assert "These students have the same generated problem, so one may have copied it: Ada; Ben" in document["notes"]
    assert problem_points(overview(tmp_path, files, problems=50))["Ada"] == 15
    assert problem_points(overview(tmp_path, files, signatures="check", unsigned=50))["Ada"] == 30
    assert problem_points(overview(tmp_path, files, signatures="check"))["Ada"] == 0


def test_problems_are_only_offered_if_few_students_have_answered_any(tmp_path):
    document = overview(tmp_path, {"a.html": page("Ada", [attempt(1)]), "b.html": page("Ben", [])})
    assert (document["has_attempts"], document["problem_percent"], document["possible"]) == (True, 0, 15)


@pytest.mark.slow
def test_the_command_grades_problems_only_with_its_option(tmp_path, capsys):
    (tmp_path / "a.html").write_text(page("Ada", [attempt(1)]), encoding="utf-8")
    command = ["grade", str(tmp_path), "--names", "--scenarios", FIRST, "--format=totals-csv", "--workers=1"]
    for options, points in (([], "15,15"), (["--problems", "80"], "75,75")):
        assert main([*command, *options]) == 0
        out, err = capsys.readouterr()
        assert (out.splitlines()[1].endswith(points), "add: --problems 80" in err) == (True, not options)
