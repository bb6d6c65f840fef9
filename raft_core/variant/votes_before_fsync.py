"""A server sends its vote before the vote is on disk."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, may_answer=without(rules.may_answer, "vote_durable"))


VARIANT: Final = Variant(
    name="votes_before_fsync",
    ids=("E-08",),
    title="Sends its vote before votedFor is on disk",
    story=(
        "If the server crashes after replying but before writing to disk, it restarts without its vote. It can then "
        "vote for another candidate in the same term, and both can win. Seen in robustmq (pull request 2039)."
    ),
    citation="Figure 2",
    violates=("durability", "election_safety"),
    smallest_cluster=3,
    rules=_change,
)
