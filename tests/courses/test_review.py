"""Staff look at a student's runs and attempts."""

import pytest

from tests.app.graded import right, spy_on_keys, wrong
from tests.courses.term import Term
from tests.courses.test_problem_sets import WHO_CAN_WIN, assign, solver


@pytest.mark.slow
def test_staff_replay_what_was_handed_in(serve):
    term = Term.create(serve())
    homework, ada, ben = term.assign("homework"), term.join("Ada Lovelace"), term.join("Ben Stone")
    term.do_homework(ada, homework)
    path = term.grade_path(homework, ada)

    (run,) = term.owner.ask("GET", f"{path}/work")["runs"]
    assert run["source"] == "own"
    assert "-" not in run["title"], "the title is the scenario's, not the file's"
    page = term.owner.client.get(f"{path}/runs/1")
    assert (page.status_code, page.headers["content-type"]) == (200, "text/html; charset=utf-8")
    for number in (0, 2):
        assert term.owner.refused("GET", f"{path}/runs/{number}") == (404, "no_replay")
    assert term.owner.ask("GET", f"{term.grade_path(homework, ben)}/work") == {
        "runs": [],
        "exercises": [],
        "rounds": [],
    }
    assert ben.refused("GET", f"{path}/runs/1") == (403, "staff_only")


@pytest.mark.on_two_servers
def test_staff_see_the_answers_of_an_open_quiz_but_no_unanswered_problem(serve, monkeypatch):
    keys, term = spy_on_keys(monkeypatch), Term.create(serve())
    quiz = assign(term, "quiz", {"exercises": [{**WHO_CAN_WIN, "count": 3}]})
    ada = solver(term, term.join("Ada Lovelace"), quiz, keys)
    ada.solve("1", 1, right)
    ada.solve("2", 1, wrong)
    path = term.grade_path(quiz, ada.who)

    assert [each["results"] for each in term.owner.ask("GET", f"{path}/work")["exercises"]] == [[True], [False]]
    (result,) = term.owner.ask("GET", f"{path}/problems/2/1")["results"]
    assert result["verdict"]["correct"] is False
    assert term.owner.refused("GET", f"{path}/problems/3/1") == (403, "assignment_closed")
    assert ada.who.refused("GET", f"{path}/problems/2/1") == (403, "staff_only")
