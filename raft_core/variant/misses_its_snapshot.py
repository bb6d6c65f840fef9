"""A leader fails to send its snapshot when a follower needs exactly the last compacted entry."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _is_far_behind(node: Node, prev: int) -> bool:
    return prev < node.log.base_index - 1


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        needs_snapshot=with_clause(
            rules.needs_snapshot,
            Clause(
                "discarded",
                "7",
                "Does the follower need more than the last entry of the snapshot?",
                _is_far_behind,
                "prevLogIndex would be {prev}, and the log begins after {node.log.base_index}",
                "the leader thinks it has the log up to index {prev}, and the snapshot ends at {node.log.base_index}",
                marks=markings.log_start,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="misses_its_snapshot",
    ids=("L-15",),
    title="Sends no snapshot to a follower that needs it",
    story=(
        "The next entry that the follower needs is the last one in the leader's snapshot. Because of an off-by-one "
        "error, the leader sends empty AppendEntries instead of InstallSnapshot, so the follower never catches up. "
        "Only a new leader, which doesn't know the follower's log yet, may go further back and send the snapshot. "
        "RedisLabs/raft had this bug (pull request 47)."
    ),
    citation="7",
    violates=("liveness",),
    smallest_cluster=2,
    rules=_change,
)
