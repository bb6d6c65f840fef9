"""An open page learns of its assignment's new dates without asking."""

import pytest

from app.lab.routes.connections import BAD_KEY, TRY_LATER
from tests.app.classmates import person
from tests.courses.term import DAY, in_days
from tests.courses.test_problem_sets import QUIZ, assign, wait


@pytest.fixture(autouse=True)
def frequent_checks(monkeypatch):
    monkeypatch.setattr("app.teaching.routes.dates_socket.CHECK_S", 0.01)


def test_homework_tells_its_page_that_it_is_late_extended_closed_and_reopened(term):
    homework, ada = term.assign("homework", due=in_days(1), late_per_day=10), term.join("Ada Lovelace")
    ada.ask("POST", f"{term.mine(homework)}/open", {})
    line = ada._line(f"/ws/homework/{homework['target']}/dates")
    dates = {"open": True, "due": homework["due"], "closes": None, "days_late": 0, "kept": 1, "handed_in": None}
    assert line.receive() == dates
    wait(term, 1.5)
    assert line.receive() == dates | {"days_late": 1, "kept": 0.9}
    term.change(homework, closes=homework["due"])
    assert not line.receive()["open"]
    ends = homework["due"] + DAY
    term.owner.ask("PUT", f"{term.grade_path(homework, ada)}/extension", {"due": ends})
    assert line.receive() == dates | {"due": ends, "closes": ends}
    handed_in = ada.ask("POST", f"/api/homework/{homework['target']}/hand-in", {})["handed_in"]
    assert line.receive()["handed_in"] == handed_in


def test_a_quiz_tells_its_page_that_it_has_closed_and_ends_the_connection_when_it_is_deleted(term):
    quiz = assign(term, "quiz", QUIZ)
    line = term.join("Ada Lovelace")._line(term.mine(quiz).replace("/api/", "/ws/") + "/dates")
    assert line.receive()["open"]
    wait(term, 2)
    assert not line.receive()["open"]
    term.served.run(term.served.context.courses.delete(term.course))
    assert line.ended_with() == TRY_LATER


def test_only_students_get_the_dates_and_only_those_of_assignments_that_have_opened(term):
    homework, quiz = term.assign("homework"), assign(term, "quiz", QUIZ, opens=in_days(0.5))
    visitor, ada = person(term.served), term.join("Ada Lovelace")
    for who, path in [
        (visitor, f"/api/homework/{homework['target']}"),
        (visitor, term.mine(homework)),
        (ada, term.mine(quiz)),
    ]:
        line = who._line(f"{path.replace('/api/', '/ws/')}/dates")
        assert line.ended_with() == BAD_KEY
        assert [frame["type"] for frame in line.seen] == ["error"]
