"""A candidate counts votes from an earlier term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, counts_vote=without(rules.counts_vote, "same_term"))


VARIANT: Final = Variant(
    name="counts_old_votes",
    ids=("E-11",),
    title="Counts votes from an earlier term",
    story=(
        "A delayed vote arrives after the candidate has started another election. The candidate counts it, although "
        "the voter can still vote for another server in the new term. Both can then win. The model checker SandTable "
        "found this in Xraft (issue 33)."
    ),
    citation="5.1",
    violates=("election_safety",),
    smallest_cluster=3,
    rules=_change,
)
