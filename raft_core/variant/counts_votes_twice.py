"""A candidate counts duplicate replies from one voter as separate votes."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, counts_vote=without(rules.counts_vote, "once"))


VARIANT: Final = Variant(
    name="counts_votes_twice",
    ids=("E-12",),
    title="Counts a duplicated vote twice",
    story=(
        "The network can deliver a reply twice. This candidate counts replies instead of voters, so it can win without "
        "a majority. The bug only shows up with at least four servers: with three, one vote besides its own is "
        "already a majority."
    ),
    citation="5.2",
    violates=("election_safety",),
    smallest_cluster=4,
    rules=_change,
)
