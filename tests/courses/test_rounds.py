"""A round of Invent Raft as homework: its problems, its report, and what staff see of the tries."""

import pytest

from app.teaching.courses import rounds
from raft_core.script import parse
from raft_core.script.run import run_silently
from tests.app.graded import Solver, right, spy_on_keys
from tests.app.homework import enter
from tests.app.released_data import FOREVER, unpack
from tests.courses.term import Term
from tests.courses.test_homework_export import BY_LENGTH, BY_TERM, RAFT, break_and_repair
from tests.courses.test_migration import sign_in

pytestmark = pytest.mark.slow


def assign_round(term):
    return term.assign("homework", options={"lesson": "invent-raft", "scenarios": ["whose-log"]}, weights={})


def play(term, homework, name, *rules):
    student = term.join(name)
    student.ask("POST", f"{term.mine(homework)}/open", {})
    break_and_repair(enter(student, {"homework": homework["target"]}, scenario="whose-log"), *rules)
    student.ask("POST", f"/api/homework/{homework['target']}/hand-in", {})
    return student


def test_tries_and_hints_are_shown_and_only_problems_decide_the_grade(serve, monkeypatch):
    keys = spy_on_keys(monkeypatch)
    term = Term.create(serve())
    homework = assign_round(term)
    path = f"/api/homework/{homework['target']}"
    ada = play(term, homework, "Ada Lovelace", BY_TERM, BY_LENGTH, BY_TERM, RAFT)
    ben = play(term, homework, "Ben Stone", RAFT)
    play(term, homework, "Wei Wang (S3)", BY_TERM)
    for step, opened in (("break", 99), ("break", 1), ("none", 1)):
        ada.ask("POST", f"{path}/hints", {"scenario": "whose-log", "step": step, "opened": opened})
    assert (homework["problem_share"], list(term.column().values())[:3]) == (80, [20, 20, 0])
    for number in (1, 2):
        Solver(ada, f"{path}/problems", keys).solve("whose-log.challenge", number, right)
    assert term.column()["Ada Lovelace"] == 100

    assert ada.ask("GET", path)["rules"] == {"whose-log/rule": RAFT}
    assert term.owner.ask("GET", f"{path}/results")["same_runs"] == []
    report = ben.client.get(f"{path}/report").text
    assert "<code>isolate S3</code>" in report.partition("The attack, in another run")[2].partition("</section>")[0]
    assert "Met in the attack before" not in report
    assert "In another run: The attack reached this goal." in report
    assert "First rule held" in report
    report = term.owner.client.get(f"{term.grade_path(homework, ada)}/report").text
    assert "3 tries and 2 hints" in report
    assert "Same term, shorter: Vote." in report.partition("Wrong choice")[2]

    term.served.stop()
    term = term.again(serve())
    (summary,) = term.owner.ask("GET", f"{term.path}/understanding")["rounds"]
    names = ("is_first_accepted", "is_solved", "tries", "hints", "saw_solution")
    assert [tuple(map(each.get, names)) for each in summary["students"]] == [
        (False, True, 3, 2, True),
        (True, True, 1, 0, False),
        (False, False, 1, 0, False),
    ]
    (mistake,) = summary["mistakes"]
    assert (mistake["students"], "shorter" in mistake["says"]) == (2, True)
    assert mistake["why"].startswith("Two logs can end in the same term")
    assert run_silently(parse(f"{mistake['script']}expect lost_writes > 0", "attack")).passed
    (own,) = term.owner.ask("GET", f"{term.grade_path(homework, ada)}/work")["rounds"]
    assert own["students"] == summary["students"][:1]


@pytest.mark.one_server(reason="opens a data folder")
def test_earlier_homework_claims_neither_problems_nor_an_event_that_did_no_harm(serve, tmp_path):
    expected = unpack("88d0f181", tmp_path)
    admin = sign_in(serve(**FOREVER), expected)
    (state,) = [each.state for each in admin.served.context.homework.sessions if each.state.lesson == "invent-raft"]
    term = Term.of(admin, f"/api/homework/{state.id}")
    (homework,) = admin.ask("GET", term.path)["assignments"]
    assert (homework["weights"]["problems"], homework["problem_share"]) == (80, 0)
    best = max(term.rows().values(), key=lambda row: row["total"])
    report = admin.client.get(f"{term.path}/assignments/{homework['id']}/students/{best['id']}/report")
    assert "Met in the attack before this run." in report.text


@pytest.mark.one_server(reason="opens a data folder")
def test_rules_from_before_they_were_recorded_are_read_from_the_rooms(serve, tmp_path, monkeypatch):
    def summary():
        return term.owner.ask("GET", f"{term.path}/understanding")["rounds"][0]

    expected = unpack("88d0f181", tmp_path)
    term = Term.of(sign_in(serve(**FOREVER), expected), f"/api/homework/{expected['rounds']['homework']['id']}")
    with monkeypatch.context() as patch:
        patch.setattr(rounds, "READING_S", 0)
        assert (summary()["students"], summary()["unread"]) == ([], 3)
    before, read = term.rows(), summary()
    names = ("label", "is_first_accepted", "is_solved", "tries", "may_lack_hints")
    assert [tuple(map(each.get, names)) for each in read["students"]] == [
        ("student a", False, True, 2, True),
        ("student b", False, False, 1, True),
    ]
    assert (read["unread"], read["mistakes"][0]["students"], term.rows()) == (0, 2, before)

    term.served.stop()
    monkeypatch.setattr(rounds, "READING_S", 0)
    term = term.again(serve(**FOREVER))
    assert summary() == read
