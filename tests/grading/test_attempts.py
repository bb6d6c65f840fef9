"""The grader judges the attempts at generated problems in saved work, and trusts nothing that the file claims."""

import gzip
import json
from base64 import b64decode
from dataclasses import replace

import pytest

from app.lab.offline.page import SavedFile, packed_files
from app.learning.practice.saved_attempts import SavedExercise
from app.teaching.grading.attempts import judge_files
from app.teaching.grading.choices import Choices
from app.teaching.grading.judge import Grader
from app.teaching.grading.pages import RECORDING
from app.teaching.grading.uploads.jobs import Packed, Replayed, grades
from app.teaching.grading.work import read_all
from tests.app import graded
from tests.grading.classes import ELECTION, EXERCISES, attempt, saved_page, signed_page, submissions_in, trace, zipped
from tests.grading.sessions import FIRST, KEY, LESSON, signed

right = attempt


def wrong(seed):
    return attempt(seed, graded.wrong)


def page(name, attempts):
    return signed_page(name, [trace(name)], attempts)


def overview(tmp_path, files, **choices):
    """Return the document of the page Grade traces. Each file is in a student's folder, unless it has a path."""
    paths = {name if "/" in name else f"{name}/work.html": content for name, content in files.items()}
    (tmp_path / "class.zip").write_bytes(zipped(paths))
    found = submissions_in(tmp_path / "class.zip")
    found = replace(found, attempts=judge_files(EXERCISES, KEY, found.inventory.with_attempts, workers=1))
    checked = zip(found.results, read_all(Grader({}, KEY), found.inventory.traces), strict=True)
    results = [replace(result, signature=each.signature) for result, each in checked]
    replayed = Replayed(Packed.of(replace(found, results=())), [Packed.of(results)], [], KEY)
    return json.loads(grades(replayed, Choices([FIRST], layout="folders", **choices), "en"))


def problem_points(document):
    return {each["name"]: each["problems"] for each in document["students"]}


def test_points_follow_the_graders_own_verdicts(tmp_path):
    malformed = replace(right(17).answers[0], response=[[]])
    attempts = {
        "first time right": ([right(1), wrong(2)], 60),
        "one slip": ([wrong(3), right(4), right(5)], 60),
        "one of two": ([wrong(6), right(7)], 15),
        "guesses until it works": ([wrong(8), wrong(9), wrong(10), right(11)], 0),
        "repeats a problem": ([wrong(12), right(12), right(12)], 0),
        "another kind of problem": ([replace(attempt(13, scenario=f"{LESSON}/log-repair"), scenario=ELECTION)], 0),
        "another key": ([replace(right(14), key=right(15).key)], 0),
        "unknown version": ([replace(right(16), key=replace(right(16).key, version=999), answers=())], 0),
        "malformed answer": ([replace(right(17), answers=(malformed,))], 0),
        "no attempts": ([], 0),
    }
    document = overview(tmp_path, {name: page(name, each) for name, (each, _) in attempts.items()})
    assert problem_points(document) == {name: points for name, (_, points) in attempts.items()}
    assert (document["possible"], document["problem_percent"], document["open_choices"]) == (75, 80, [])
    assert document["notes"] == [
        "These students' files have no answers to problems, so they get none of those points: no attempts"
    ]


def test_copies_are_flagged_and_a_later_file_does_not_undo_a_mistake(tmp_path):
    files = {
        "Ada": page("Ada", [right(1)]),
        "Ben": page("Ben", [right(1)]),
        "Cy/a.html": page("Cy", [wrong(2)]),
        "Cy/b.html": page("Cy", [right(3)]),
    }
    document = overview(tmp_path, files)
    assert problem_points(document) == {"Ada": 60, "Ben": 60, "Cy": 15}
    assert "These students have the same generated problem, so one may have copied it: Ada; Ben" in document["notes"]
    assert problem_points(overview(tmp_path, files, problems=50))["Ada"] == 15
    document = overview(tmp_path, files, problems=100)
    assert ([each["points"] for each in document["students"]], document["possible"]) == ([10, 10, 2.5], 10)


def test_problems_count_even_if_nobody_has_answered_any(tmp_path):
    document = overview(tmp_path, {"Ada": page("Ada", [])})
    assert (document["possible"], [each["choice"] for each in document["open_choices"]]) == (75, ["problems"])
    assert "The file has no answers to problems" in document["students"][0]["scenarios"][ELECTION]["notes"][-1]


def files_in(content):
    """Return the files in saved work, with the attempts parsed."""
    lines = gzip.decompress(b64decode(RECORDING.search(content.encode())[1])).splitlines()
    files = {each["format"]: each["text"] for each in map(json.loads, lines)}
    return files | {"attempts": json.loads(files["attempts"])}


def repacked(content, files):
    texts = {form: json.dumps(text) if form == "attempts" else text for form, text in files.items()}
    recording = packed_files(SavedFile("run-0", form, "", text) for form, text in texts.items())
    return content.replace(RECORDING.search(content.encode())[1].decode(), recording)


def edits_of(value):
    """Yield a description and a copy for each way to change or remove one value inside a JSON document."""
    if isinstance(value, dict):
        for name, item in value.items():
            yield from ((f"{name}.{how}", value | {name: edited}) for how, edited in edits_of(item))
    elif isinstance(value, list):
        for at, item in enumerate(value):
            yield f"{at} removed", value[:at] + value[at + 1 :]
            yield from ((f"{at}.{how}", [*value[:at], edited, *value[at + 1 :]]) for how, edited in edits_of(item))
        if value != value[::-1]:
            yield "reversed", value[::-1]
    else:
        yield "changed", not value if isinstance(value, bool | None) else value + type(value)(1)


def is_verified(student):
    grade = student["scenarios"][ELECTION]
    return grade["is_verified"] and not grade["is_unsigned"] and not student["has_unsigned_answers"]


@pytest.mark.slow
def test_no_edit_of_a_saved_file_stays_verified(tmp_path):
    honest = signed_page("Ada", [trace("1")], [wrong(1), right(2), right(3)], "b1")
    files, friend = files_in(honest), files_in(page("Ben", [right(4)]))
    edited = {how: files | {"attempts": each} for how, each in edits_of(files["attempts"])}
    edited |= {f"a friend's {form}": files | {form: friend[form]} for form in files}
    edited |= {
        f"no {form}": {each: files[each] for each in files if each != form} for form in ("attempts", "signature")
    }
    pages = {how: repacked(honest, each) for how, each in edited.items()}
    pages |= {"name": honest.replace('"Ada"', '"Ben"'), "browser": honest.replace('"b1"', '"b2"')}
    pages["name and no signature"] = pages["no signature"].replace('"Ada"', '"Ben"')
    pages["only a trace"] = repacked(honest, {"trace": files["trace"]})
    assert len(pages) > 40

    document = overview(tmp_path, pages | {"untouched": repacked(honest, files)})
    assert len(document["students"]) == len(pages) + 1
    assert [each["name"] for each in document["students"] if is_verified(each)] == ["untouched"]
    assert {name: points for name, points in problem_points(document).items() if points} == {"untouched": 60}
    assert [each["choice"] for each in document["open_choices"]] == ["unsigned"]


def from_homework(name, exercises, key=KEY, attempts=()):
    """Return saved work with some exercises of the first scenario, each given as its answers."""
    homework = [
        SavedExercise(LESSON, replace(EXERCISES[ELECTION], id=f"exercise-{at}"), tuple(each))
        for at, each in enumerate(exercises)
    ]
    return saved_page(name, [signed(trace(name)).decode()], "", attempts, key, homework)


def test_the_exercises_of_a_homework_replace_a_scenarios_problem(tmp_path):
    files = {
        "one of two exercises": from_homework("A", [[right(1), right(2)], []]),
        "one answer": from_homework("B", [[right(3)]]),
        "both/a.html": from_homework("C", [[replace(wrong(4), correct=False)]]),
        "both/b.html": page("C", [right(5)]),
        "only alone/a.html": from_homework("D", [[]]),
        "only alone/b.html": page("D", [right(6)]),
        "added unsigned/a.html": from_homework("E", [[right(7)], []]),
        "added unsigned/b.html": from_homework("E", [[right(7), right(8)]], None),
        "unsigned": from_homework("F", [[right(9), right(10)]], None),
        "unsigned and false": from_homework("G", [[replace(wrong(seed), correct=True) for seed in (11, 12)]], None),
    }
    assert problem_points(overview(tmp_path, files, unsigned=50)) == {
        "one of two exercises": 30,
        "one answer": 15,
        "both": 0,
        "only alone": 60,
        "added unsigned": 7.5,
        "unsigned": 30,
        "unsigned and false": 0,
    }


@pytest.mark.slow
def test_no_edit_of_a_homeworks_exercises_earns_points(tmp_path):
    honest = from_homework("Ada", [[right(1)]])
    files = files_in(honest)
    pages = {how: repacked(honest, files | {"attempts": each}) for how, each in edits_of(files["attempts"])}
    points = problem_points(overview(tmp_path, pages | {"untouched": repacked(honest, files)}))
    assert (len(points) > 20, {name: each for name, each in points.items() if each}) == (True, {"untouched": 15})


def test_saving_edited_answers_again_does_not_verify_them(tmp_path):
    """The server signs any file that it packs, so each attempt needs a signature of its own."""
    chain = [wrong(1).signed(KEY)]
    for seed in (2, 3):
        chain.append(replace(right(seed), previous=chain[-1].signature).signed(KEY))
    first, second, third = chain
    attempts = {
        "untouched": (chain, 60, 60),
        "first corrected": ([replace(first, answers=right(1).answers), second, third], 0, 30),
        "first removed": ([second, third], 0, 30),
        "first removed and untied": ([replace(second, previous=""), third], 0, 30),
        "first moved last": ([second, third, first], 0, 30),
        "last backdated": ([first, second, replace(third, at_s=2)], 15, 37.5),
        "one put in front": ([right(0), first], 0, 30),
        "from version 0.11.0": ([right(5)], 0, 30),
    }
    text = signed(trace("1")).decode()
    files = {name: saved_page(name, [text], "", each, KEY) for name, (each, _, _) in attempts.items()}
    for at, percent in ((1, None), (2, 50)):
        document = overview(tmp_path, files, unsigned=percent)
        assert problem_points(document) == {name: each[at] for name, each in attempts.items()}
        assert [each["name"] for each in document["students"] if is_verified(each)] == ["untouched"]
