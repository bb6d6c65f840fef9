"""The page after Invent Raft, and the explorer's attack on the learner's design."""

import pytest

from app.learning.handbook.load import handbook
from app.learning.lessons.own_design import attack_design, departures, design_of
from tests.catalogue import built_in_lessons

LESSON = built_in_lessons().lesson("invent-raft")
RAFT = {f"{scenario.id}/{repair.id}": repair.answer.split(",")[0] for scenario, repair in LESSON.rounds}
SILENT = RAFT | {"the-old-leader/rule": "ignore"}


def attack(client, choices, **query):
    rules = [f"{key}/{option}" for key, option in choices.items()]
    return client.get("/api/lessons/invent-raft/attack", params={"rule": rules, **query})


def variants(choices):
    return [name for decision in design_of(LESSON, choices) for name in decision.variant]


def test_a_design_has_the_chosen_repairs_and_the_first_rules_of_open_rounds():
    assert variants(RAFT) == []
    assert variants(SILENT) == ["silent_to_old_leaders"]
    assert variants({key: each for key, each in RAFT.items() if key != "whose-log/rule"}) == ["votes_for_any_log"]
    assert [option for each in LESSON.rounds for option in departures(*each)] == ["ignores+steps-down", "ignore"]


@pytest.mark.slow
def test_a_finished_design_survives(client):
    assert attack(client, SILENT, first=20).json() == {"survived": 10, "broken": None}


@pytest.mark.parametrize(
    "key", [pytest.param(key, marks=[pytest.mark.slow] if "old-leader" in key else []) for key in RAFT]
)
@pytest.mark.slow
def test_the_only_open_round_is_broken_within_one_attack_of_the_page(key):
    _, found = attack_design(design_of(LESSON, {other: RAFT[other] for other in RAFT if other != key}), 0, 500)
    assert found.scenario == key.partition("/")[0]


def test_a_break_is_blamed_on_the_round_that_causes_it(client):
    assert attack(client, {}).json()["broken"]["scenario"] == "the-ok"
    # The first open round is the second, whose rule takes more schedules to break.
    choices = {key: each for key, each in RAFT.items() if key not in ("the-vote/rule", "the-older-entry/rule")}
    assert attack(client, choices).json()["broken"]["scenario"] == "the-older-entry"


@pytest.mark.parametrize("choices", [{"whose-log/rule": "length"}, {"whose-log/rule": "set seed=1"}, {"none": "log"}])
def test_only_repairs_that_hold_are_accepted(client, choices):
    response = attack(client, choices)
    assert (response.status_code, response.json()["code"]) == (422, "unknown_rule")


def test_an_attack_needs_a_lesson_with_repairs_and_a_valid_schedule(client):
    assert client.get("/api/lessons/first-steps/attack").status_code == 404
    assert attack(client, RAFT, first=-1).status_code == 422


def test_every_round_is_in_figure_2_except_reads_and_membership():
    items = [item for section in handbook().pages["figure-2"].sections for item in section.items]
    named = {name for item in items for name in item.rounds}
    assert named == {each.id for each in LESSON.scenarios} - {"the-read", "the-change"}


def test_the_finish_says_what_it_does_not_show_and_lists_no_missed_questions(client):
    page = client.get("/recap/invent-raft").text
    assert "evidence, and no proof" in page
    assert "No round covers the 10 rules with a dash" in page
    assert "recap-result" not in page


def test_only_the_recap_of_the_first_lesson_offers_the_rounds(client):
    assert "lesson=invent-raft&amp;scenario=the-ok" in client.get("/recap/first-steps").text
    assert "invent-raft" not in client.get("/recap/capstone").text
