"""A sample of the sweep of faults and designs. `make mutate-rafts` runs all of it."""

from __future__ import annotations

import pytest

from app.checking.own_raft.trial import try_once
from tests.own_raft.in_process import InProcessCluster
from tests.own_raft.scripts import SEED, check_only_the_wrong_one_fails, script
from tests.own_raft.sweep import DESIGNS, LIBRARY, NEEDED_FEATURE, PLANTED, Design, judge_correct, judge_fault

FAULTS = {fault.name: fault for fault in (*PLANTED, *NEEDED_FEATURE)}
HIDDEN_BY_A_DESIGN = [
    ("counts_old_terms", Design(8, True, "at once", "term"), "by counting"),
    ("trusts_leader_commit", Design(64, True, "with heartbeats", "term"), "long term"),
    ("acks_whole_log", Design(None, False, "at once", "one"), "acknowledges no stale"),
    ("saves_only_longer_logs", Design(1, True, "at once", "one"), "replaced entries"),
    ("snapshot_drops_suffix", Design(1, True, "with heartbeats", "term"), "earlier leader"),
    ("changes_before_own_commit", Design(8, False, "with heartbeats", "one"), "commits first"),
    ("compares_snapshot_with_snapshot", LIBRARY, "undoes nothing"),
    ("old_leader_installs_snapshot", LIBRARY, "installs nothing"),
    ("snapshot_has_current_term", LIBRARY, "term of its last entry"),
    ("votes_for_old_candidates", LIBRARY, "gets no vote"),
    ("compares_last_term_only", LIBRARY, "same term loses"),
    ("compares_log_length_only", LIBRARY, "not a newer one"),
    ("keeps_conflicting_entries", LIBRARY, "conflicting entries"),
    ("match_from_optimistic_next", LIBRARY, "only its request"),
    ("ignores_term_of_refused_pre_vote", LIBRARY, "from an old term"),
    ("late_vote_joins_pre_votes", LIBRARY, "two rounds"),
    ("sent_snapshot_counts_as_stored", LIBRARY, "lost snapshot"),
    ("pre_candidate_clears_vote", LIBRARY, "frees no vote"),
    ("reply_acks_newest_snapshot", LIBRARY, "only its snapshot"),
    ("snapshot_acks_whole_log", Design(64, True, "with heartbeats", "term"), "not acknowledged"),
]


@pytest.mark.parametrize(("name", "design", "words"), HIDDEN_BY_A_DESIGN, ids=[each[0] for each in HIDDEN_BY_A_DESIGN])
@pytest.mark.slow
def test_a_design_does_not_hide_a_fault(name, design, words):
    check_only_the_wrong_one_fails(design.build(), design.build(FAULTS[name]), words, FAULTS[name].stage)


def test_going_back_only_to_the_commit_index_does_not_hide_a_fault():
    text = LIBRARY.source(FAULTS["trusts_leader_commit"])
    bounded = text.replace('while index > self.snapshot["index"]', "while index > self.commit")
    assert bounded != text
    assert try_once(InProcessCluster(bounded), *script("no stale entry", "persistence"), SEED).broken


def test_every_fault_can_be_planted_in_every_design():
    assert len(set(DESIGNS)) == 73
    # The size of a batch is only a number, so one size has all the changes of the source.
    for design in [*DESIGNS[:8], LIBRARY]:
        assert len({design.source(fault) for fault in (None, *PLANTED)}) == len(PLANTED) + 1


@pytest.mark.slow
def test_the_sweep_tells_harmful_from_harmless_and_correct():
    with_no_op, without = Design(1, True, "with heartbeats", "term"), Design(1, False, "with heartbeats", "term")
    outcomes = judge_fault(FAULTS["heartbeat_skips_check"], [without, with_no_op])
    assert outcomes == {without: "caught", with_no_op: "harmless"}
    assert judge_correct(without)[0] == []


@pytest.mark.parametrize("batch", [1, 8, 16])
@pytest.mark.parametrize("name", ["trusts_leader_commit", "acks_whole_log"])
@pytest.mark.slow
def test_going_back_for_every_refusal_does_not_hide_a_fault(name, batch):
    design = Design(batch, True, "at once", "one")

    def build(fault):
        text = design.source(fault).replace('elif reply["match"] + 1 < self.next[peer]:', "else:")
        return InProcessCluster(text.replace('reply["match"]) + 1', "self.next[peer] - 2) + 1"))

    check_only_the_wrong_one_fails(build(None), build(FAULTS[name]), "repeated refusals")
