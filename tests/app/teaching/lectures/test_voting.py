"""Live votes: preventing peeking, classifying missing answers, and closing a vote."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest

from tests.app.classmates import QUESTION, act, ask_class, presenter, receive_part, row_of, student, vote

if TYPE_CHECKING:
    from tests.app.conftest import Serve


@pytest.mark.slow
def test_seeing_the_outcome_in_a_private_room_counts_as_answering(serve: Serve) -> None:
    owner = presenter(serve())
    ben, ada, cy = student(owner, "Ben"), student(owner, "Ada"), student(owner, "Cy")
    lead = owner.enter()
    ask_class(lead)
    # Ben lets the run decide, Ada answers, and Cy only looks around.
    act(ben.enter(ben.explore()), "timeout S4")
    vote(ada.enter(ada.explore()), "asks")
    cy.enter(cy.explore())
    for who in (ben, ada):
        assert vote(who.enter(), "stands")["code"] == "bad_answer"
    assert vote(cy.enter(), "stands")["type"] == "accepted"
    ballots = {who.course["name"]: who.whole()["me"]["ballots"][0]["choice"] for who in (ben, ada, cy)}
    assert ballots == {"Ben": None, "Ada": "asks", "Cy": "stands"}


@pytest.mark.slow
def test_closed_vote_distinguishes_silent_absent_and_late_students(serve: Serve) -> None:
    owner = presenter(serve())
    ben, ada, away = student(owner, "Ben"), student(owner, "Ada"), student(owner, "Away")
    lead, follow, _ = owner.enter(), ben.enter(), ada.enter()
    ask_class(lead)
    vote(follow, "stands")
    head = owner.ask("POST", f"{owner.path}/vote", {"question": QUESTION, "seconds": 0})
    assert head["closing"] is None
    late = student(owner, "Late")
    lead.until("question", lambda frame: frame["id"] == QUESTION and frame["state"] == "locked")
    missed = {who.course["name"]: row_of(owner, who)["missed"].get(QUESTION) for who in (ben, ada, away, late)}
    assert missed == {"Ben": None, "Ada": "silent", "Away": "away", "Late": "late"}
    (split,) = owner.whole()["splits"]
    assert split["missed"] == {"silent": 1, "away": 1, "late": 1}
    assert None not in [bar["choice"] for bar in split["bars"]]
    assert ben.refused("POST", f"{ben.path}/vote", {"question": QUESTION, "seconds": 0}) == (403, "not_allowed")


@pytest.mark.on_two_servers
@pytest.mark.slow
def test_countdown_closes_the_vote(serve: Serve) -> None:
    owner = presenter(serve())
    ben = student(owner, "Ben")
    lead, told = owner.enter(), ben.watch()
    ask_class(lead)
    owner.ask("POST", f"{owner.path}/vote", {"question": QUESTION, "seconds": 600})
    whole = ben.whole()
    assert 0 < whole["head"]["closing"]["until_ms"] - whole["now_ms"] <= 600_000
    owner.ask("POST", f"{owner.path}/vote", {"question": QUESTION, "seconds": None})
    assert ben.whole()["head"]["closing"] is None
    owner.ask("POST", f"{owner.path}/vote", {"question": QUESTION, "seconds": 1})
    assert receive_part(told, "head", lambda head: head["closing"] is not None)
    lead.until("question", lambda frame: frame["id"] == QUESTION and frame["state"] == "locked")
    assert owner.refused("POST", f"{owner.path}/vote", {"question": QUESTION, "seconds": 0}) == (409, "vote_closed")


def test_presenter_can_ask_a_custom_question(serve: Serve) -> None:
    owner = presenter(serve(), lesson=None, scenario=None)
    ben = student(owner, "Ben")
    wish = {"prompt": "Shall we take a break?", "options": ["Yes", "No"]}
    asked = owner.ask("POST", f"{owner.path}/questions", wish, 201)["question"]
    assert [option["says"] for option in ben.whole()["head"]["asks"]["options"]] == ["Yes", "No"]
    assert ben.refused("POST", f"{ben.path}/answer", {"question": asked, "choice": "9"}) == (400, "bad_answer")
    ben.ask("POST", f"{ben.path}/answer", {"question": asked, "choice": "1"})
    assert ben.refused("POST", f"{ben.path}/answer", {"question": asked, "choice": "2"}) == (409, "bad_answer")
    owner.ask("POST", f"{owner.path}/vote", {"question": asked, "seconds": 0})
    assert ben.whole()["head"]["asks"] is None
    (split,) = owner.whole()["splits"]
    assert [(bar["says"], bar["count"]) for bar in split["bars"]] == [("Yes", 1), ("No", 0)]
    assert ben.refused("POST", f"{ben.path}/questions", wish) == (403, "not_allowed")


def test_hands_are_raised_and_lowered(serve: Serve) -> None:
    owner = presenter(serve())
    ben = student(owner, "Ben")
    ben.ask("POST", f"{ben.path}/hand", {"up": True})
    assert (row_of(owner, ben)["hand"] is not None, owner.whole()["head"]["hands"]) == (True, 1)
    owner.ask("POST", f"{owner.path}/members/{ben.id}/hand", {"up": False})
    assert (ben.whole()["me"]["hand"], ben.whole()["head"]["hands"]) == (False, 0)


def test_student_is_called_back_when_given_control(serve: Serve) -> None:
    owner = presenter(serve())
    ben, ada = student(owner, "Ben"), student(owner, "Ada")
    hers, his = ada.watch(), ben.watch()
    ben.explore()
    owner.ask("POST", f"{owner.path}/control", {"member": ben.id})
    assert his.until("call")["control"]
    owner.ask("POST", f"{owner.path}/call", {})
    assert not hers.until("call")["control"]


def test_notes_are_sent_only_to_presenters(serve: Serve) -> None:
    owner = presenter(serve())
    ben = student(owner, "Ben")
    lesson = owner.whole()["lesson"]
    assert len(lesson["notes"]) == lesson["steps"]
    assert any(note["html"] for note in lesson["notes"])
    assert ben.whole()["lesson"]["notes"] == []


def close_and_hold(owner, question=QUESTION):
    return owner.ask("POST", f"{owner.path}/vote", {"question": question, "seconds": 0, "hold": True})


def rounds_of(owner):
    (split,) = owner.whole()["splits"]
    return {bar["choice"]: (bar["first_count"], bar["count"]) for bar in split["bars"] if bar["first_count"]}


def test_closed_vote_holds_the_run_until_the_outcome_is_shown(serve: Serve) -> None:
    owner = presenter(serve())
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    lead, wish = owner.enter(), {"question": QUESTION}
    ask_class(lead)
    vote(ada.enter(), "stands")
    assert owner.refused("POST", f"{owner.path}/vote/outcome", wish) == (409, "vote_not_held")
    assert close_and_hold(owner)["voting"] == {"question": QUESTION, "closed": True, "is_repeated": False}
    # An intervention sends the question again, which must not open the vote.
    act(lead, "crash S1")
    assert act(lead, "run 1s")["code"] == "question_open"
    assert vote(ben.enter(), "stands")["code"] == "bad_answer"
    assert ada.whole()["splits"] == []
    for path in ("again", "outcome"):
        assert ada.refused("POST", f"{ada.path}/vote/{path}", wish) == (403, "not_allowed")
    assert owner.ask("POST", f"{owner.path}/vote/outcome", wish)["voting"] is None
    assert act(lead, "run 1ms")["type"] == "accepted"
    assert [split["answered"] for split in ada.whole()["splits"]] == [1]
    assert owner.refused("POST", f"{owner.path}/vote/again", wish) == (409, "vote_not_held")


@pytest.mark.slow
def test_last_vote_counts_and_both_rounds_are_shown(serve: Serve) -> None:
    owner = presenter(serve())
    ada, ben, cy, dee = students = [student(owner, name) for name in ("Ada", "Ben", "Cy", "Dee")]
    lead = owner.enter()
    ask_class(lead)
    for who, choice in zip(students, ("asks", "stands", "stands", "asks"), strict=True):
        vote(who.enter(), choice)
    close_and_hold(owner)
    # Dee looks up the outcome in a room of her own.
    told = owner.watch()
    act(dee.enter(dee.explore()), "timeout S4")
    receive_part(told, "rows", lambda rows: any(row["id"] == dee.id and row["step"] > 0 for row in rows))
    owner.ask("POST", f"{owner.path}/vote/again", {"question": QUESTION})
    assert ada.whole()["me"]["ballots"] == []
    assert [vote(who.enter(), "stands")["type"] for who in (ada, ada, dee)] == ["accepted", "error", "error"]
    vote(ben.enter(), "asks")
    close_and_hold(owner)
    assert rounds_of(owner) == {"stands": (2, 1), "asks": (2, 1)}
    assert cy.whole()["me"]["ballots"][0]["choice"] == "stands"
    owner.ask("POST", f"{owner.path}/vote/outcome", {"question": QUESTION})
    act(lead, "timeout S4")
    graded = owner.ask("POST", f"{owner.path}/grades", {"form": "totals"})["students"]
    assert {each["student"]: each["score"] for each in graded} == {"Ada": 1, "Ben": 0, "Cy": 1, "Dee": 0}


def test_class_can_vote_again_on_a_custom_question(serve: Serve) -> None:
    owner = presenter(serve(), lesson=None, scenario=None)
    ben = student(owner, "Ben")
    asked = owner.ask("POST", f"{owner.path}/questions", {"prompt": "Safe?", "options": ["Yes", "No"]}, 201)
    ben.ask("POST", f"{ben.path}/answer", {**asked, "choice": "1"})
    close_and_hold(owner, asked["question"])
    owner.ask("POST", f"{owner.path}/vote/again", asked)
    ben.ask("POST", f"{ben.path}/answer", {**asked, "choice": "2"})
    (split,) = owner.whole()["splits"]
    assert [(bar["first_count"], bar["count"]) for bar in split["bars"]] == [(1, 0), (0, 1)]


def test_latecomer_who_explores_has_not_skipped_the_earlier_question(serve: Serve) -> None:
    owner = presenter(serve())
    lead = owner.enter()
    ask_class(lead)
    vote(lead, None)
    act(lead, "timeout S4")
    late, told = student(owner, "Late"), owner.watch()
    late.enter(late.explore())
    receive_part(told, "rows", lambda rows: any(goal["state"] == "given" for row in rows for goal in row["goals"]))
    assert row_of(owner, late)["missed"] == {QUESTION: "late"}
