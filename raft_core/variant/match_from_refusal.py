"""A leader treats a rejection as an acknowledgement up to prevLogIndex."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing, without
from raft_core.messages import AppendEntriesReply
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.rules.leaders import known_match
from raft_core.variant.base import Variant


def _as_spoken_of(node: Node, reply: AppendEntriesReply) -> int:
    index = reply.match_index if reply.success else reply.prev_log_index
    return max(known_match(node, reply.source), index)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        counts_as_match=without(rules.counts_as_match, "success"),
        match_index=choosing(rules.match_index, _as_spoken_of, "{value}: the last index that the reply mentions"),
    )


VARIANT: Final = Variant(
    name="match_from_refusal",
    ids=("L-08",),
    title="Raises matchIndex when AppendEntries is rejected",
    story=(
        "The follower rejects AppendEntries because it lacks the entry at prevLogIndex, but the leader raises "
        "matchIndex to that index. If the leader sends entries without waiting for replies, it can commit an entry "
        "that no follower has."
    ),
    citation="5.3",
    violates=("commit_backing",),
    smallest_cluster=3,
    rules=_change,
)
