"""Tests for rubrics: points, graded scenarios and late penalties."""

from __future__ import annotations

from datetime import date
from pathlib import Path
from typing import Any

import pytest

from app.cli import main
from app.learning.judging.compile import assignment_of, rubric_in
from app.learning.judging.rubric import Rubric, RubricError, read_rubric
from app.learning.lesson_tools.check import main as check
from app.learning.lessons import Lesson, load
from app.teaching.grading.judge import Grader
from app.teaching.grading.sheet import Sheet, book_of
from tests.catalogue import built_in_lessons
from tests.grading.sessions import FIRST, HANDED_IN, LESSON, session, signed, wrong
from tests.lessons.samples import LESSON as SMALL
from tests.lessons.samples import write_lesson


def graded(rubric: Rubric, *traces: bytes) -> Sheet:
    judge = Grader({LESSON: assignment_of(built_in_lessons().lesson(LESSON), rubric)})
    (sheet,) = book_of([("Ada", judge.grade("x", trace)) for trace in traces], judge.assignments).sheets
    return sheet


def test_rubric_points_override_lesson_points() -> None:
    rubric = read_rubric({"points": {f"{FIRST}/stands": 5, f"{FIRST}/what-a-timeout-does": 2.5}, "scenarios": [FIRST]})
    assert graded(rubric, signed(session())).score == 13 + 5 + 2.5
    assert graded(rubric, signed(session())).possible == 13 + 5 + 2.5


def test_wrong_answer_can_earn_partial_credit() -> None:
    rubric = read_rubric({"kept_when_wrong": 0.5, "scenarios": [FIRST]})
    assert graded(rubric, signed(session(choose=wrong))).score == 11 + 4 * 0.5


def test_a_total_scales_everything() -> None:
    sheet = graded(read_rubric({"total": 100, "scenarios": [FIRST]}), signed(session(choose=wrong)))
    assert sheet.possible == pytest.approx(100)
    assert sheet.score == pytest.approx(100 * 11 / 15)


@pytest.mark.parametrize(
    ("due", "days", "kept"),
    [
        ("2025-11-18T13:52:00+00:00", 0, 1),
        ("2025-11-18T14:52:00+01:00", 0, 1),
        ("2025-11-18T13:42:00", 0, 1),
        ("2025-11-18T13:41:59", 1, 0.9),
        ("2025-11-17T13:42:00Z", 1, 0.9),
        ("2025-11-15T12:00:00Z", 4, 0.7),
        ("2025-11-18", 0, 1),
        (date(2025, 11, 18), 0, 1),
        (date(2025, 11, 17), 1, 0.9),
    ],
)
def test_late_penalty_applies_per_started_day_up_to_a_maximum(due: str, days: int, kept: float) -> None:
    rubric = read_rubric(
        {"due": due, "grace_minutes": 10, "late_per_day": 10, "late_at_most": 30, "scenarios": [FIRST]}
    )
    sheet = graded(rubric, signed(session()))
    assert sheet.days_late == days
    assert sheet.score == pytest.approx(15 * kept)


def test_due_date_uses_the_rubrics_time_zone() -> None:
    """The trace was written on 18 November at 13:52 UTC, which was already 19 November in Auckland."""
    for zone, days in (("Pacific/Auckland", 1), ("America/Los_Angeles", 0)):
        rubric = read_rubric({"due": date(2025, 11, 18), "time_zone": zone})
        assert rubric.days_late(HANDED_IN) == days, zone


def test_better_late_trace_does_not_replace_a_timely_one() -> None:
    rubric = read_rubric({"due": "2025-11-18T13:52:00Z", "late_per_day": 100, "scenarios": [FIRST]})
    in_time = signed(session(choose=wrong))
    late = signed(session(created=HANDED_IN + 60))
    assert graded(rubric, in_time, late).score == 11


@pytest.mark.parametrize(
    ("document", "says"),
    [
        ([], "lines such as key: value"),
        ({"point": {}}, "'point' is not a key of a rubric; the keys are points"),
        ({"points": {"stands": 1}}, "SCENARIO/GOAL"),
        ({"points": {f"{FIRST}/stands": -1}}, "-1 is not a number from 0"),
        ({"points": {f"{FIRST}/stands": True}}, "True is not a number"),
        ({"points": {f"{FIRST}/nothing": 1}}, "is not a goal or question; an-election has stands"),
        ({"points": {"nowhere/stands": 1}}, "does not name a scenario"),
        ({"scenarios": ["nowhere"]}, "'nowhere' is not one of an-election"),
        ({"scenarios": "an-election"}, "write a list"),
        ({"total": 0}, "more than 0"),
        ({"due": "tomorrow"}, "is not a time; write 2026-11-18T23:59"),
        ({"late_per_day": 101}, "not a number from 0 to 100"),
        ({"time_zone": "Berlin"}, "is not a time zone; write one such as Europe/Berlin"),
        ({"answers": "last"}, "'last' is not first or best"),
    ],
)
def test_invalid_rubric_is_rejected_with_the_expected_form(document: Any, says: str) -> None:
    with pytest.raises(RubricError, match=says):
        assignment_of(built_in_lessons().lesson(LESSON), read_rubric(document))


def test_rubric_is_read_from_yaml_or_json(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    trace = tmp_path / "a.jsonl"
    trace.write_bytes(signed(session()))
    good, bad = tmp_path / "rubric.yaml", tmp_path / "rubric.json"
    good.write_text("scenarios: [an-election]\ntotal: 30\ndue: 2025-11-19 12:00:00\n", encoding="utf-8")
    bad.write_text("{", encoding="utf-8")
    assert rubric_in(good).total == 30
    assert main(["grade", str(trace), "--lesson", LESSON, "--rubric", str(good), "--problems=0", "--unsigned=100"]) == 0
    assert "30  30" in capsys.readouterr().out
    assert main(["grade", str(trace), "--lesson", LESSON, "--rubric", str(bad)]) == 2
    assert "rubric.json: it cannot be read" in capsys.readouterr().err
    assert main(["grade", str(trace), "--rubric", str(good)]) == 2
    assert "a rubric is for one lesson" in capsys.readouterr().err


def test_rubric_is_read_from_the_lessons_front_matter(tmp_path: Path) -> None:
    write_lesson(tmp_path, lesson=SMALL.replace("leaves_out: [logs]", "leaves_out: [logs]\nrubric: {total: 12}"))
    (lesson,) = load(tmp_path).lessons
    assert isinstance(lesson, Lesson)
    assert assignment_of(lesson).rubric.total == 12


@pytest.mark.slow
def test_lessons_check_reports_an_invalid_rubric(tmp_path: Path) -> None:
    rubric = "leaves_out: [logs]\nrubric: {points: {first/nothing: 2}}"
    write_lesson(tmp_path, lesson=SMALL.replace("leaves_out: [logs]", rubric))
    said: list[str] = []
    assert check(tmp_path, said.append) == 1
    assert any("its rubric: lesson small: points: 'first/nothing' is not a goal or question" in line for line in said)


def test_rubric_accepts_unicode_encodings_and_any_case(tmp_path: Path) -> None:
    file = tmp_path / "rubric.yaml"
    for encoding in ("utf-8-sig", "utf-16"):
        file.write_bytes("Total: 30\r\nANSWERS: Best\r\n".encode(encoding))
        rubric = rubric_in(file)
        assert (rubric.total, rubric.answers) == (30, "best")
    file.write_bytes("# Zoë\ntotal: 30\n".encode("cp1252"))
    with pytest.raises(RubricError, match="line 1: found the byte 0xEB, which is not UTF-8; save the file as UTF-8"):
        rubric_in(file)


def test_no_break_spaces_in_a_rubric_are_read_as_spaces(tmp_path) -> None:
    path = tmp_path / "rubric.yaml"
    path.write_text("goals:\u00a00\npoints:\n\u00a0\u00a0an-election/stands: 2\n", encoding="utf-8")
    rubric = rubric_in(path)
    assert (rubric.goals, dict(rubric.worth)) == (0, {"an-election/stands": 2})


@pytest.mark.parametrize(
    ("name", "text", "says"),
    [
        ("r.yaml", "", "it is empty"),
        ("r.yaml", "# total: 10\n", "it is empty"),
        ("r.json", "{}", "it is empty"),
        ("r.yaml", "due:\nlate_per_day: 10\n", "due: the value is missing on line 1"),
        ("r.yaml", "total: 10\nTotal: 20\n", "total: this key appears 2 times"),
        ("r.json", '{"points": {"a/b": 1, "a/b": 2}}', "a/b: this key appears 2 times"),
        ("r.yaml", "late_per_day: 010\n", "late_per_day: write 010 as a plain number"),
        ("r.yaml", "grace_minutes: 15:00\n", "grace_minutes: write 15:00 as a plain number"),
        ("r.yaml", "total: 1.000\n", "total: 1.000 is ambiguous"),
        ("r.yaml", "late_per_day: 10\n", "a late penalty needs a date"),
        ("r.yaml", "answers: no\n", "answers: false is not a value"),
        ("r.yaml", "points: 0\n", "points: 0 is not a value"),
        ("r.yaml", "due: 2027-02-30\n", "due: '2027-02-30' is not a time"),
    ],
)
def test_rubric_file_is_refused_instead_of_misread(tmp_path: Path, name: str, text: str, says: str) -> None:
    (tmp_path / name).write_text(text, encoding="utf-8")
    with pytest.raises(RubricError, match=says):
        rubric_in(tmp_path / name)
