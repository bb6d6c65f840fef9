"""The page after Invent Raft, and the explorer's attack on the learner's design."""

from dataclasses import replace

import pytest

from app.learning.handbook.load import handbook
from app.learning.lessons.own_design import _is_ruled_out, attack_design, departures, design_of
from raft_core.script import parse, parse_directive
from raft_core.script.run import run_silently
from tests.catalogue import built_in_lessons
from tools.accepted_rules import combinations, explore

LESSON = built_in_lessons().lesson("invent-raft")
FIRST = {f"{scenario.id}/{repair.id}": repair.answer.split(",")[0] for scenario, repair in LESSON.rounds}
RAFT = FIRST | {"the-older-entry/rule": "own-term-at-once"}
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
    assert [option for each in LESSON.rounds for option in departures(*each)] == [
        "ignores+steps-down",
        "ignore",
        "joint+committed+elected",
        "joint-at-once",
    ]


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


@pytest.mark.parametrize(
    ("choices", "other", "waits"),
    [({}, "the-read", "c1.last != ok"), ({"the-read/rule": "log"}, "the-change", "S3.voters = S1,S2,S3")],
)
def test_rules_that_clash_are_named_with_a_run_that_shows_it(client, choices, other, waits):
    broken = attack(client, FIRST | choices).json()["broken"]
    assert broken["clash"] == ["the-older-entry", other]
    assert run_silently(parse(f"{broken['script']}expect S2.role = leader and {waits}", "clash")).passed


@pytest.mark.slow
def test_every_combination_of_accepted_rules_is_safe_and_waits_only_where_two_clash():
    results = [explore(LESSON, sheet, 3) for sheet in combinations(LESSON)]
    assert [says for says, is_fault in results if is_fault] == []
    # Without no-ops, only reads through the log together with joint changes that do not wait make progress.
    assert (len(results), sum("clash" in says for says, _ in results)) == (36, 14)


def test_an_unsafe_sheet_is_shown_with_its_run_and_the_rule_to_change():
    design = design_of(LESSON, RAFT)
    unsafe = [replace(design[0], variant=("commits_alone",)), *design[1:]]
    _, found = attack_design(unsafe, 1, 100, design)
    assert (found.clash, run_silently(parse(found.script, "found")).passed) == (("the-ok",), True)


@pytest.mark.parametrize(
    ("choices", "allowed"),
    [
        ({}, ["client c1 get x read=index", "add S4"]),
        ({"the-read/rule": "log", "the-change/rule": "joint"}, ["client c1 get x read=log", "reconfigure S1 S4"]),
    ],
)
def test_the_explorer_reads_and_changes_members_only_as_the_sheet_says(choices, allowed):
    moves = [*(f"client c1 get x read={way}" for way in ("log", "index", "lease")), "add S4", "reconfigure S1 S4"]
    design = design_of(LESSON, RAFT | choices)
    assert [move for move in moves if not _is_ruled_out(design, parse_directive(move))] == allowed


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
    assert "evidence, not proof" in page
    assert "No round covers the 10 rules with a dash" in page
    assert "recap-result" not in page


def test_only_the_recap_of_the_first_lesson_offers_the_rounds(client):
    assert "lesson=invent-raft&amp;scenario=the-ok" in client.get("/recap/first-steps").text
    assert "invent-raft" not in client.get("/recap/capstone").text
