"""A follower lowers its commitIndex when leaderCommit is lower."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _whatever_is_told(node: Node, request: AppendEntries) -> int:
    return min(request.leader_commit, request.prev_log_index + len(request.entries))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        follower_commit_index=choosing(
            rules.follower_commit_index,
            _whatever_is_told,
            "{value}: leaderCommit is {request.leader_commit}; previously it was {node.commit_index}",
            marks=markings.commit_limits,
        ),
    )


VARIANT: Final = Variant(
    name="commit_goes_back",
    ids=("C-04",),
    title="Lowers commitIndex when leaderCommit is lower",
    story=(
        "A follower must only ever raise its commitIndex. A delayed AppendEntries, or one from a new leader, can have "
        "a lower leaderCommit. This follower copies that value, so it treats committed entries as uncommitted again. "
        "The model checker SandTable found this in PySyncObj (issue 166)."
    ),
    citation="5.3",
    violates=("monotonic_commit",),
    smallest_cluster=3,
    rules=_change,
)
