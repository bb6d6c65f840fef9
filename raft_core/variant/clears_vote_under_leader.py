"""A follower clears votedFor when it hears from the leader of its term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.ids import NOBODY
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _nobody(node: Node, request: AppendEntries) -> int:
    return NOBODY


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        vote_under_leader=choosing(
            rules.vote_under_leader, _nobody, "it's cleared in the middle of term {node.current_term}"
        ),
    )


VARIANT: Final = Variant(
    name="clears_vote_under_leader",
    ids=("E-14",),
    title="Clears votedFor when it hears from the leader",
    story=(
        "The election is over, so votedFor no longer seems to be needed. But a delayed RequestVote from the same term "
        "can still arrive. The follower then votes again and can help elect a second leader in that term. Seen in CCF "
        "in 2026 (pull request 8094)."
    ),
    citation="5.2",
    violates=("one_vote_per_term", "election_safety"),
    smallest_cluster=3,
    rules=_change,
)
