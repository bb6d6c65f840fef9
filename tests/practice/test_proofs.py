"""A student can prove an unsafe change by hand, and only because of that change."""

from itertools import permutations, product

import pytest

from raft_core import parse, run
from raft_core.practice.changes import CHANGES, SAFETY, ChangeTexts
from raft_core.practice.problems.what_breaks import WhatBreaks
from raft_core.practice.proofs import PROOFS, proof_of

each_proof = pytest.mark.parametrize("proof", PROOFS, ids=lambda each: each.variant)


def violations(script):
    outcome = run(parse(script))
    assert outcome.passed, outcome.failure
    return {each.property for each in outcome.session.checks(outcome.branch).findings}


def test_only_unsafe_changes_offer_a_proof_whatever_the_answer():
    offered = [each for each in CHANGES if WhatBreaks(each).judge({"answer": "nothing"}).proof]
    assert len(offered) == len(PROOFS) >= 8
    assert {each.effect for each in offered} == {SAFETY}
    assert all(WhatBreaks(each).judge({"answer": SAFETY}).proof for each in offered)


@each_proof
def test_the_solution_breaks_the_changed_raft_and_not_the_unchanged_one(proof):
    [change] = (each for each in CHANGES if each.says == proof.change)
    assert f"variant={proof.variant}" in change.script.split()
    puzzle = proof_of(proof.change)
    verdict = puzzle.judge(puzzle.solution)
    assert verdict.correct
    changed, unchanged = (each.script for each in verdict.demonstrations)
    moves = "\n".join(puzzle.solution["answer"])
    assert moves in changed
    assert moves in unchanged
    assert proof.goal.property in violations(changed)
    assert not violations(unchanged)


@each_proof
def test_doing_nothing_proves_nothing(proof):
    puzzle = proof_of(proof.change)
    assert not violations(puzzle.picture.script + "settle\nrun 60s")
    assert not puzzle.judge({"answer": []}).correct
    assert not puzzle.judge({"answer": ["run 60s"]}).correct


@pytest.mark.slow
@each_proof
def test_one_move_is_not_enough(proof):
    puzzle = proof_of(proof.change)
    servers = puzzle.fields[0].servers
    targets = [*servers, *(f"{a}-{b}" for a, b in permutations(servers, 2))]
    for verb, target in product(("timeout", "heartbeat", "crash", "restart", "cut", "heal"), targets):
        if ("-" in target) == (verb in ("cut", "heal")):
            assert not puzzle.is_correct({"answer": [f"{verb} {target}"]}), (verb, target)


def test_another_failing_run_is_accepted_and_named():
    verdict = proof_of(ChangeTexts.votes_twice()).judge({"answer": ["crash S1", "heal S2-S5", "timeout S5"]})
    assert verdict.correct
    assert "S5" in verdict.explanation[0]


def test_one_leader_with_an_old_vote_is_not_yet_two_leaders():
    puzzle = proof_of(ChangeTexts.late_votes())
    assert "election_safety" in violations(puzzle.picture.script + "timeout S1\nsettle")
    assert not puzzle.is_correct({"answer": ["timeout S1"]})


def test_a_move_that_breaks_unchanged_raft_too_is_refused():
    moves = ["crash S3", "wipe S3", "restart S3", "heal S3-S4", "timeout S4"]
    verdict = proof_of(ChangeTexts.lost_vote()).judge({"answer": moves})
    assert "doesn't allow the move “wipe S3”" in verdict.explanation[0]
