"""Practice sets, quizzes, and the summary of what a course has not understood."""

import asyncio
import sqlite3
import time
from contextlib import closing

import pytest

from app.learning.practice.attempt_store import AttemptStore
from app.storage import JournalError, SqliteJournal
from raft_core.practice import TYPES
from tests.app.graded import Solver, parts_of, right, spy_on_keys, wrong
from tests.courses.term import DAY, Term, in_days

WHO_CAN_WIN = {"type": "who-can-win", "level": 2}
QUIZ = {"exercises": [{**WHO_CAN_WIN, "count": 2}, {"type": "after-the-partition", "level": 1}]}


@pytest.fixture
def keys(monkeypatch):
    return spy_on_keys(monkeypatch)


@pytest.fixture
def term(serve, keys):
    return Term.create(serve())


def assign(term, kind, options, **more):
    wanted = {"kind": kind, "title": kind, "options": options, "due": in_days(1), **more}
    return term.owner.ask("POST", f"{term.path}/assignments", wanted, 201)


def solver(term, who, assignment, keys):
    page = who.ask("POST", f"{term.mine(assignment)}/open", {})["path"]
    assert f'data-api="{page}"' in who.client.get(page).text
    return Solver(who, f"/api{page}", keys)


def wait(term, days):
    term.served.context.courses.clock = lambda: time.time() + days * DAY


def own_total(term, who):
    """Return whether a student's only assignment is in progress, and the total that their page shows."""
    page = who.ask("GET", f"{term.path}/me")
    return page["grades"][0]["in_progress"], page["shown_total"], page["shown_possible"]


@pytest.mark.slow
def test_practice_is_graded_by_mastery_until_it_is_due(term, keys):
    options = {"exercises": [{**WHO_CAN_WIN, "needed": 2, "window": 3}, {"type": "who-votes", "level": 1}]}
    practice = assign(term, "practice", options)
    assert practice["options"]["exercises"][1]["needed"] >= 6, "level 1 can be guessed, so it needs a longer streak"
    ada = solver(term, term.join("Ada Lovelace"), practice, keys)
    for number, respond in enumerate([right, wrong, wrong, right], 1):
        ada.solve("who-can-win-2", number, respond)
    assert term.grade(ada.who, practice)["points"] == 0
    assert own_total(term, ada.who) == (True, 0, 0), "practice that is not due yet is not in the student's total"
    ada.solve("who-can-win-2", 5, right)
    assert ada.progress()["who-can-win-2"]["next"] is None
    grade = term.grade(ada.who, practice)
    assert (grade["points"], grade["possible"]) == (50, 100)
    assert grade["reasons"][0]["says"].startswith("Mastered, with 3 of 5")

    wait(term, 2)
    assert ada.who.refused("GET", f"{ada.path}/who-votes-1/1") == (403, "assignment_closed")
    assert own_total(term, ada.who) == (False, 50, 100)
    term.change(practice, due=in_days(3), weights={"total": 10})
    assert ada.show("who-votes-1")["results"] == []
    assert term.column()["Ada Lovelace"] == 5


@pytest.mark.slow
def test_quiz_reveals_nothing_until_it_closes_for_the_student(term, keys):
    quiz = assign(term, "quiz", QUIZ, weights={"total": 30})
    ada, ben = (solver(term, term.join(name), quiz, keys) for name in ("Ada Lovelace", "Ben Stone"))
    term.owner.ask("PUT", f"{term.grade_path(quiz, ben.who)}/extension", {"due": in_days(3)})
    dates = [each.who.ask("GET", each.path) for each in (ada, ben)]
    assert dates[0]["closes"] == quiz["due"] < dates[1]["closes"] == dates[1]["due"]
    replies = [each.solve("3", 1, respond) for each, respond in ((ada, right), (ben, wrong))]
    assert len(parts_of(keys[0])) > 1
    assert replies[0]["verdict"] is replies[1]["verdict"] is None
    assert replies[0]["progress"]["exercises"] == replies[1]["progress"]["exercises"]
    ada.solve("1", 1, right)
    assert ada.who.refused("GET", f"{ada.path}/3/2") == (404, "unknown_problem")
    again = {"answers": [{"digest": ben.show("3")["part"]["digest"], "response": parts_of(keys[1])[0].solution}]}
    assert ben.who.refused("POST", f"{ben.path}/3/1/answers", again) == (409, "already_answered")

    def is_held(each):
        grade, page = term.grade(each.who, quiz), each.who.ask("GET", f"{term.path}/me")
        hidden = (grade["points"], grade["computed"], grade["reasons"], page["total"], each.show("3")["results"])
        return hidden == (None, None, [], 0, []) and each.progress()["3"]["results"] == [None]

    assert is_held(ada)
    assert term.column()["Ada Lovelace"] == 20
    wait(term, 2)
    assert term.grade(ada.who, quiz)["points"] == 20
    (result,) = ada.show("3")["results"]
    assert (result["verdict"]["correct"], result["verdict"]["next_part"]) == (True, None)
    assert ada.who.refused("GET", f"{ada.path}/2/1") == (403, "assignment_closed")
    assert is_held(ben)
    assert ben.who.ask("GET", ben.path)["now_ms"] > in_days(1.5) * 1000
    (header, _, *rows), _ = term.export("csv")
    assert header[-3:] == ["quiz", "Total", "Out of"]
    totals = {row[0]: row[-3:] for row in rows}
    assert (totals["Ada Lovelace"], totals["Ben Stone"]) == (["20", "20", "30"], ["", "0", "0"])
    ben.solve("2", 1, right)
    wait(term, 4)
    assert (term.grade(ben.who, quiz)["points"], ben.progress()["3"]["results"]) == (10, [False])


def test_a_comment_on_an_open_quiz_reaches_the_student_without_its_points(term):
    quiz, ada = assign(term, "quiz", QUIZ, weights={"total": 30}), term.join("Ada Lovelace")
    for points in (None, 12):
        term.owner.ask("PUT", f"{term.grade_path(quiz, ada)}/correction", {"points": points, "comment": "See me."})
        grade = term.grade(ada, quiz)
        assert (grade["points"], grade["correction"]["points"], grade["correction"]["comment"]) == (
            None,
            None,
            "See me.",
        )


def test_lateness_does_not_reveal_that_a_quiz_answer_was_right(term, keys):
    quiz = assign(term, "quiz", QUIZ, due=in_days(-0.5), closes=in_days(1))
    ada = solver(term, term.join("Ada Lovelace"), quiz, keys)
    ada.solve("1", 1, right)
    assert term.grade(ada.who, quiz)["late"] == 0
    wait(term, 2)
    assert term.grade(ada.who, quiz)["late"] == 1


def test_a_quiz_that_accepts_no_late_work_marks_none_as_late(term, keys):
    quiz = assign(term, "quiz", QUIZ, weights={"total": 30})
    ada = solver(term, term.join("Ada Lovelace"), quiz, keys)
    ada.solve("1", 1, right)
    term.change(quiz, due=in_days(-0.5))
    grade = term.grade(ada.who, quiz)
    assert (grade["points"], grade["late"]) == (10, 0)


@pytest.mark.slow
def test_an_extension_removes_the_late_penalty_of_a_quiz(term, keys):
    quiz = assign(term, "quiz", QUIZ, due=in_days(-0.5), closes=in_days(1), late_per_day=50)
    ada, ben = (solver(term, term.join(name), quiz, keys) for name in ("Ada Lovelace", "Ben Stone"))
    for student in (ada, ben):
        student.solve("1", 1, right)
    term.owner.ask("PUT", f"{term.grade_path(quiz, ada.who)}/extension", {"due": in_days(0.5)})
    wait(term, 3)
    extended, late = term.grade(ada.who, quiz), term.grade(ben.who, quiz)
    assert (extended["late"], late["late"]) == (0, 1)
    assert late["points"] > 0
    assert extended["points"] == pytest.approx(2 * late["points"], abs=0.02)


def test_settings_are_checked(term, keys):
    def refused(**wanted):
        body = {"kind": "quiz", "title": "Quiz", "options": QUIZ, "due": in_days(1), **wanted}
        return term.owner.refused("POST", f"{term.path}/assignments", body)[1]

    assert refused(due=None) == "bad_dates"
    assert refused(options={}) == refused(weights={"goals": 1}) == "bad_option"
    assert refused(options={"exercises": [{**WHO_CAN_WIN, "count": 50}] * 2}) == "bad_option"
    assert refused(options={"exercises": [{"type": "chess", "level": 1}]}) == "unknown_type"
    assert refused(options={"exercises": [{**WHO_CAN_WIN, "level": 4}]}) == "bad_level"
    ada, later = term.join("Ada Lovelace"), assign(term, "quiz", QUIZ, opens=in_days(0.5))
    assert ada.refused("GET", f"{term.mine(later)}/problems/1/1") == (404, "unknown_assignment")
    quiz = assign(term, "quiz", QUIZ)
    solver(term, ada, quiz, keys).show("1")
    change = {"options": {"exercises": [WHO_CAN_WIN]}}
    assert term.owner.refused("PATCH", f"{term.path}/assignments/{quiz['id']}", change) == (409, "quiz_started")
    for days in (5, 2):
        assert term.change(quiz, due=(due := in_days(days)))["closes"] == due


@pytest.mark.slow
def test_attempts_survive_a_restart_and_are_deleted_with_the_work(term, keys, serve):
    quiz, ada = assign(term, "quiz", QUIZ), term.join("Ada Lovelace")
    solver(term, ada, quiz, keys).solve("1", 1, right)
    term.served.stop()
    term = term.again(serve())
    assert term.column()["Ada Lovelace"] == 33.33
    term.owner.ask("DELETE", f"{term.path}/students/{ada.id}/work")
    journal = term.served.context.journal
    assert journal.streams("attempts:") + journal.streams("outcomes:") == []
    assert term.column()["Ada Lovelace"] == "none"


@pytest.mark.slow
def test_summary_finds_the_common_misconception_and_projects_an_example(term, keys):
    misconception = TYPES["who-can-win"].levels[1].misconceptions[0]
    practice, homework = assign(term, "practice", {"exercises": [WHO_CAN_WIN]}), term.assign("homework", weights={})
    ada, ben = term.join("Ada Lovelace"), term.join("Ben Stone")
    solver(term, ada, practice, keys).finish(right)
    ben.ask("POST", f"{term.mine(homework)}/open", {})
    Solver(ben, f"/api/homework/{homework['target']}/problems", keys).finish(right)
    mistaken, number, found = solver(term, ben, practice, keys), 0, None
    while not found or found["name"] != misconception.name:
        number += 1
        reply = mistaken.solve("who-can-win-2", number, lambda part, _: mistake(part, misconception))
        found = reply["verdict"]["misconception"]
    mistaken.show("who-can-win-2", number + 1)
    following = parts_of(keys[-1])[0]
    assert not following.is_correct(following.respond_with(misconception)), "the next problem exposes the mistake again"
    assert term.column(1)["Ben Stone"] == 80

    summary = term.invite().ask("GET", f"{term.path}/understanding")
    outcomes = {each["number"]: (each["students"], each["mastered"]) for each in summary["outcomes"]}
    assert (summary["students"], outcomes[3], outcomes[6], outcomes[5]) == (2, (2, 1), (1, 1), (0, 0))
    (common,) = [each for each in summary["misconceptions"] if each["name"] == misconception.name]
    assert (common["students"], common["can_project"]) == (1, True)
    assert common["example"]["verdict"]["misconception"]["name"] == misconception.name
    assert common["shown_by"] == [{"id": ben.id, "label": "Ben Stone"}]

    project = f"{term.path}/understanding/{misconception.name}/project"
    assert ada.refused("POST", project, {})[0] == 403
    assert term.owner.refused("POST", project, {}) == (409, "no_lecture")
    lecture = term.present(term.owner, term.assign("lecture"))
    term.owner.ask("POST", project, {})
    question = term.served.context.lectures.find(lecture.rpartition("/")[2]).state.round.shown_problem.id
    assert (
        term.owner.ask("GET", f"{lecture}/problems/{question}")["part"]["digest"] == common["example"]["part"]["digest"]
    )


def mistake(part, misconception):
    response = part.respond_with(misconception)
    return wrong(part, None) if part.is_correct(response) else response


@pytest.mark.slow
def test_loading_a_course_reads_each_assignment_and_not_each_student(term, keys, monkeypatch):
    sets = [assign(term, "practice", {"exercises": [{**WHO_CAN_WIN, "needed": 1}]}) for _ in range(3)]
    project = term.assign("project")
    for name in ("Ada Lovelace", "Ben Stone"):
        who = term.join(name)
        solver(term, who, sets[0], keys).solve("who-can-win-2", 1, right)
        term.upload(who, project, "talk")
    before, context, reads = term.rows(), term.served.context, []
    for name in ("read", "read_streams"):
        read = getattr(context.journal, name)
        monkeypatch.setattr(context.journal, name, lambda stream, read=read: reads.append(stream) or read(stream))

    async def take_over():
        context.courses.unload(term.id)
        context.courses.load(term.id)
        assert not [each for each in reads if each.startswith("outcomes:")], "they are read in the background"

    term.served.run(take_over())
    assert term.rows() == before
    assert len(reads) == 1 + 2 * 4, "the course, and the grades and the work of each assignment"


def test_answer_that_was_not_graded_before_a_crash_is_graded_after_loading(term, keys, monkeypatch):
    quiz, courses = assign(term, "quiz", QUIZ, weights={"total": 30}), term.served.context.courses
    monkeypatch.setattr(courses, "work_arrived", lambda *_: None)
    solver(term, term.join("Ada Lovelace"), quiz, keys).solve("1", 1, right)
    assert term.column()["Ada Lovelace"] == "started"

    async def take_over():
        courses.unload(term.id)
        courses.load(term.id)

    term.served.run(take_over())
    assert term.column()["Ada Lovelace"] == 10


def test_damaged_outcomes_of_one_student_do_not_affect_the_others(tmp_path):
    async def begin(store):
        for student in ("ada", "ben"):
            await store.begin(student)

    with closing(SqliteJournal(tmp_path)) as journal:
        asyncio.run(begin(AttemptStore(journal, "quiz")))
        with closing(sqlite3.connect(tmp_path / "journal.sqlite", isolation_level=None)) as file:
            file.execute("UPDATE record SET sum = sum + 1 WHERE stream = 'outcomes:quiz:ada'")
        store = AttemptStore(journal, "quiz")
        store.read_all()
        assert store.salt("ben")
        with pytest.raises(JournalError):
            store.salt("ada")
