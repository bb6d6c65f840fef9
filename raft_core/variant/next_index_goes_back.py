"""A leader sets nextIndex from the latest reply, even if that lowers it."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.messages import AppendEntriesReply
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _after_the_answer(node: Node, reply: AppendEntriesReply) -> int:
    return reply.match_index + 1


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        next_index_after_success=choosing(
            rules.next_index_after_success, _after_the_answer, "entry {value}: the one after the index in this reply"
        ),
    )


VARIANT: Final = Variant(
    name="next_index_goes_back",
    ids=("L-12",),
    title="Lowers nextIndex when an old reply arrives late",
    story=(
        "A delayed reply moves nextIndex back to entries that the follower has already acknowledged. The logs stay "
        "correct, but the leader sends those entries again, and nextIndex is no longer above matchIndex. The model "
        "checker SandTable found this in PySyncObj (issue 167). In etcd's library, a delayed rejection caused it "
        "(etcd-io/raft, issue 148)."
    ),
    citation="5.3",
    violates=("monotonic_match",),
    smallest_cluster=3,
    rules=_change,
)
