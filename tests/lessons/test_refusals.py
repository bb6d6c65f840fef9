"""Tests that a check which refuses something in a lesson accepts the good case in the same run.

A script could otherwise stage the refusal with a mechanism that refuses everything.
"""

import pytest

from app.learning.lesson_tools.rehearsal import play_to_end_of
from raft_core.script import View, parse_directive, parse_predicate
from raft_core.sim.step import Step
from tests.catalogue import built_in_lessons

SECOND = 1_000_000
SCENARIOS = {scenario.id: scenario for lesson in built_in_lessons().lessons for scenario in lesson.scenarios}

# For each step: what holds at its end, and then the moves of the good case, each followed by what it must lead to.
CASES = {
    "two-generals/repeat": ("committed.list = a", [("client c2 append list a", "committed.list = aa")]),
    "you-are-the-network/late": (
        "outcomes > 1",
        [("timeout S1; set network=auto", "leader = S1 and S1.commit > 0 and outcomes = 1")],
    ),
    "one-log-three-views/tokens": (
        "c2.value = false and committed.dish = 9:south",
        [
            ("client c1 fence dish 9:east", "committed.dish = 9:east"),
            ("client c2 fence dish 13:west", "c2.last = ok and c2.value = true and committed.dish = 13:west"),
        ],
    ),
    "the-election-restriction/restriction": ("S4.votes = 1", [("timeout S3", "leader = S3")]),
    "the-election-restriction/one-short": ("S4.votes = 1", [("timeout S5", "leader = S5")]),
    "the-election-restriction/in-code": ("S4.votes = 1", [("timeout S2", "leader = S2 and S5.voted_for = S2")]),
    "log-repair/office": (
        "S4.voted_for = none and S5.voted_for = none",
        [("timeout S5; set network=auto", "S4.voted_for = S5")],
    ),
    "log-repair/rejection": ("S2.last_index = 9 and S1.next.S2 = 10", [("deliver S1>S2", "S2.log = S1.log")]),
    "faster-log-repair/missing": ("S3.last_index = 4 and S1.next.S3 = 5", [("deliver S1>S3", "S3.log = S1.log")]),
    "only-your-own-term/too-late": ("S5.votes = 1", [("timeout S2", "leader = S2 and S5.voted_for = S2")]),
    "a-leader-that-does-not-know/old-answer": (
        "c3.last = timeout",
        [("client c3 get x read=index to=S3", "c3.last = ok and c3.value = 2")],
    ),
    "one-server-at-a-time/learner": (
        'S1.voters = "S1,S2,S3"',
        [("", "S1.match.S4 = S1.last_index"), ("promote S4", 'S4.voters = "S1,S2,S3,S4"')],
    ),
    "one-server-at-a-time/stickiness": (
        "leader = S1 and S2.term > S3.term",
        [("crash S2; crash S1", "leader = none"), ("restart S1", "leader != none and S3.term > 1")],
    ),
    "the-bug-of-2015/wait": (
        'S2.voters = "S1,S2,S3,S4"',
        [("heal S2-S4", "S2.commit = S2.last_index"), ("remove S1 to=S2", 'S2.voters = "S2,S3,S4"')],
    ),
    "whose-clock/one-fast": ("S3.term < S2.term", [("", "leader = S2 or leader = S3")]),
    "a-majority-and-no-peace/pre-vote": (
        "(S4.role = pre_candidate or S5.role = pre_candidate) and leaders = 1",
        [("heal; crash {leader}", "leader != none and leader != {leader}")],
    ),
    "handing-over/no-answer": (
        "c2.last != ok and committed.b2 = none",
        [("heal", "S3.kv.a7 = 54 and leader = S3"), ("client c2 put b2 7 to=S3", "committed.b2 = 7")],
    ),
    "the-careless-voter/defend": ("S3.votes = 1", [("timeout S2", "leader = S2")]),
    "hold-the-line/asleep": ("c3.value != 1", [("client c3 get w to={leader}", "c3.last = ok and c3.value = 2")]),
}


@pytest.mark.parametrize("name", CASES)
def test_the_check_that_refuses_accepts_the_good_case(name):
    scenario_id, step_id = name.split("/")
    scenario = SCENARIOS[scenario_id]
    trial = play_to_end_of(scenario, [step.id for step in scenario.steps].index(step_id))
    session, branch = trial.session, trial.branch

    def holds(text):
        return parse_predicate(text).holds(View(session.world(branch), session.checks(branch)))

    refusal, good_case = CASES[name]
    assert holds(refusal)
    leader = next((f"S{number}" for number in range(1, 8) if holds(f"leader = S{number}")), "")
    for moves, result in good_case:
        assert not holds(result.format(leader=leader)), f"{result} holds already"
        for move in filter(None, moves.format(leader=leader).split("; ")):
            assert isinstance(session.intervene(branch, parse_directive(move)), Step), move
        until_us = branch.now_us + 60 * SECOND
        while not holds(result.format(leader=leader)):
            assert session.advance(branch, until_us) is not None, result
