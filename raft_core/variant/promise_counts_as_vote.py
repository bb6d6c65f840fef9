"""A candidate counts pre-votes as real votes."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, counts_pre_vote=without(without(rules.counts_pre_vote, "pre_candidate"), "same_term"))


VARIANT: Final = Variant(
    name="promise_counts_as_vote",
    ids=("E-13",),
    title="Counts a pre-vote as a real vote",
    story=(
        "A pre-vote doesn't set votedFor, so the server that granted it can still vote for another candidate. A "
        "candidate that counts delayed pre-votes can win without a majority of real votes. etcd tests for this "
        "(TestCandidateDeliversPreCandidateSelfVoteAfterBecomingCandidate)."
    ),
    citation="diss. 9.6",
    violates=("election_safety",),
    smallest_cluster=3,
    rules=_change,
)
