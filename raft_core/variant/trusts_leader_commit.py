"""A follower sets commitIndex to leaderCommit without limiting it to the last new entry."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.marks import Marking
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _as_told(node: Node, request: AppendEntries) -> int:
    return max(node.commit_index, request.leader_commit)


def _mark(node: Node, request: AppendEntries, _: int) -> Marking:
    return Marking(None, (markings.leader_commit(request),))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        follower_commit_index=choosing(
            rules.follower_commit_index,
            _as_told,
            "{value}: leaderCommit is {request.leader_commit}, regardless of where the logs diverge",
            marks=_mark,
        ),
    )


VARIANT: Final = Variant(
    name="trusts_leader_commit",
    ids=("C-03",),
    title="Sets commitIndex to leaderCommit without checking its log",
    story=(
        "A follower must set commitIndex to min(leaderCommit, index of last new entry). This follower just copies "
        "leaderCommit. If its log is behind, it commits entries that it hasn't received, or old entries that conflict "
        "with the leader's."
    ),
    citation="5.3",
    violates=("monotonic_commit",),
    smallest_cluster=3,
    rules=_change,
)
