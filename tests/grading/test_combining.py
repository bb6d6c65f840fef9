"""Tests for combining a student's traces into one grade."""

from __future__ import annotations

import re

import pytest

from app.learning.judging.compile import assignment_of
from app.learning.judging.rubric import read_rubric
from app.learning.lesson_tools.trial import do_nothing
from app.learning.lessons.questions.base import Question
from app.teaching.grading.formats.document import gradescope_document
from app.teaching.grading.formats.report import report_page
from app.teaching.grading.formats.tables import items_csv
from app.teaching.grading.judge import Grader
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Book, Sheet, book_of
from raft_core.trace.record import Header, write_trace
from tests.catalogue import built_in_lessons
from tests.grading.sessions import FIRST, HANDED_IN, KEY, LESSON, changed, session, signed, the_scenario, wrong

QUESTIONS = 4
GOALS = 11
LATER = HANDED_IN + 3_600


def sheet_of(*traces: str, **rubric: object) -> Sheet:
    lesson = assignment_of(built_in_lessons().lesson(LESSON), read_rubric({"scenarios": [FIRST], **rubric}))
    judge = Grader({LESSON: lesson}, KEY)
    (sheet,) = book_of([("Ada", judge.grade("x", signed(trace))) for trace in traces], judge.assignments).sheets
    return sheet


def states(sheet: Sheet) -> dict[str, str]:
    result = sheet.counted(sheet.assignment.scenarios[0])
    assert result is not None
    return {answer.id: answer.state for answer in result.answers}


def nothing(question: Question) -> None:
    """Skip every question."""


def followed(trace: str, **more: object) -> str:
    """Mark a trace as a presenter's run, in which only the answers are the student's own."""
    return changed(trace, "header", given_until=10_000, **more)


def answered(trace: str, time_s: int) -> str:
    """Set the timestamp of every answer in a trace."""
    for number in range(QUESTIONS):
        trace = changed(trace, "answer", number, answered_s=time_s)
    return trace


def without_answers(trace: str) -> str:
    return "\n".join(line for line in trace.split("\n") if '"type":"answer"' not in line)


def test_own_goals_and_class_answers_are_combined() -> None:
    alone = changed(without_answers(session(choose=nothing)), "header", given_until=0)
    in_class = followed(session())
    assert sheet_of(alone).score == GOALS
    assert sheet_of(in_class).score == QUESTIONS
    for traces in ([alone, in_class], [in_class, alone]):
        sheet = sheet_of(*traces)
        assert sheet.score == sheet.possible == GOALS + QUESTIONS
        assert not sheet.uncounted


def test_starting_over_does_not_make_a_wrong_answer_right() -> None:
    first, second = session(choose=wrong), session(created=LATER)
    for traces in ([first, second], [second, first]):
        sheet = sheet_of(*traces)
        assert sheet.score == GOALS
        assert set(states(sheet).values()) == {"wrong"}
    says = items_csv(book_with(sheet), Naming())
    assert says.count("Answered again later; the first answer counts.") == QUESTIONS


def book_with(sheet: Sheet) -> Book:
    return book_of([(sheet.student, result) for result in sheet.results], {LESSON: sheet.assignment})


def test_a_right_answer_stays_right_when_the_scenario_is_started_over() -> None:
    sheet = sheet_of(session(), session(choose=wrong, created=LATER))
    assert sheet.score == sheet.possible


def test_first_answer_is_determined_by_answer_time_not_save_time() -> None:
    right_first = answered(session(created=LATER), HANDED_IN - 600)
    wrong_later = answered(session(choose=wrong), HANDED_IN - 60)
    assert sheet_of(wrong_later, right_first).score == GOALS + QUESTIONS
    wrong_first = answered(session(choose=wrong, created=LATER), HANDED_IN - 600)
    right_later = answered(session(), HANDED_IN - 60)
    assert sheet_of(right_later, wrong_first).score == GOALS


def test_skipped_question_cannot_be_answered_after_seeing_the_outcome() -> None:
    skipped = answered(session(choose=nothing), HANDED_IN - 600)
    assert sheet_of(skipped, answered(session(created=LATER), HANDED_IN)).score == GOALS


def test_question_missed_in_class_can_be_answered_later() -> None:
    """Not being asked, or not answering in time, does not count as a skip."""
    absent = followed(without_answers(session()))
    assert set(states(sheet_of(absent)).values()) == {"not_answered"}
    assert sheet_of(absent, session(created=LATER)).score == GOALS + QUESTIONS


def test_better_answer_counts_when_the_order_is_unknown() -> None:
    """Class traces are all written when the archive is created, and earlier versions recorded no answer times."""
    mistaken = changed(session(choose=wrong), "header", given_until=0)
    assert sheet_of(mistaken, followed(session(created=LATER))).score == GOALS + QUESTIONS
    assert sheet_of(changed(session(), "header", given_until=0), followed(session(choose=wrong))).score == 15


def test_a_rubric_may_let_the_best_answer_count() -> None:
    assert sheet_of(session(choose=wrong), session(created=LATER), answers="best").score == GOALS + QUESTIONS


def test_late_penalty_applies_only_to_late_work() -> None:
    in_time, late = without_answers(session(choose=nothing)), followed(session(created=LATER))
    sheet = sheet_of(in_time, late, due="2025-11-18T13:52:00Z", late_per_day=50)
    assert sheet.score == GOALS + QUESTIONS / 2
    assert sheet.days_late == 1


def test_a_late_copy_of_the_same_run_costs_nothing() -> None:
    run = answered(session(), HANDED_IN - 600)
    again = answered(session(created=LATER), HANDED_IN - 600)
    sheet = sheet_of(again, run, due="2025-11-18T13:52:00Z", late_per_day=50)
    assert (sheet.score, sheet.days_late) == (GOALS + QUESTIONS, 0)


def test_a_trace_that_is_not_verified_adds_nothing() -> None:
    lie = changed(session(created=HANDED_IN - 600), "end", digest="0" * 64)
    sheet = sheet_of(session(choose=wrong), lie)
    assert sheet.score == GOALS
    assert [result.status for result in sheet.uncounted] == ["not_verified"]


@pytest.mark.parametrize(
    ("rubric", "scores", "possible"),
    [
        ({"goals": 0}, (4, 4), 4),
        ({"goals": 0, "questions": 2}, (8, 8), 8),
        ({"goals": 0, "questions": 0, "participation": 5}, (5, 5), 5),
        ({"goals": 0, "points": {f"{FIRST}/stands": 3}}, (7, 4), 7),
        ({"participation": 1}, (16, 5), 16),
    ],
)
def test_rubric_sets_default_and_participation_points(
    rubric: dict[str, object], scores: tuple[float, float], possible: float
) -> None:
    own, in_class = sheet_of(session(), **rubric), sheet_of(followed(session()), **rubric)
    assert (own.score, in_class.score) == scores
    assert own.possible == in_class.possible == possible


def test_watching_alone_earns_no_participation_points() -> None:
    sheet = sheet_of(followed(without_answers(session())), participation=5, goals=0)
    assert sheet.score == 0


def test_exports_contain_no_unfilled_placeholders() -> None:
    """A question that was never asked has no values for its texts."""
    trial = do_nothing(the_scenario(LESSON, FIRST))
    idle = write_trace(trial.session, trial.branch, Header(f"{LESSON}/{FIRST}", "Ada", "room", HANDED_IN))
    sheet = sheet_of(idle)
    assert "not_asked" in states(sheet).values()
    assert "{" not in items_csv(book_with(sheet), Naming())
    assert not re.search(r"\{\w+\}", report_page(sheet, Naming()))
    told = gradescope_document(sheet)
    assert not [test for test in told["tests"] if "{" in test["name"] + test["output"]]


def test_rubric_sets_the_credit_for_unsigned_runs() -> None:
    def sheet_at(unsigned: float | None, *more: bytes) -> Sheet:
        rubric = read_rubric({"scenarios": [FIRST], "unsigned": unsigned})
        judge = Grader({LESSON: assignment_of(built_in_lessons().lesson(LESSON), rubric)}, KEY)
        traces = [signed(session(), bytes(32)), *more]
        (sheet,) = book_of([("Ada", judge.grade("x", trace)) for trace in traces], judge.assignments).sheets
        return sheet

    assert [(sheet.results[0].status, sheet.score) for sheet in map(sheet_at, (None, 0, 50))] == [
        ("not_verified", 0),
        ("not_signed", 0),
        ("not_signed", (GOALS + QUESTIONS) / 2),
    ]
    # Answers from an unsigned run do not override wrong answers from a signed one.
    assert sheet_at(50, signed(session(choose=wrong))).score == GOALS
