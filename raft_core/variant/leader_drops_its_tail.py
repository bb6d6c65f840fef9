"""A new leader removes the entries after its commitIndex."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _what_is_committed(node: Node, _: None) -> int:
    return min(node.commit_index, node.log.last_index)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        log_in_office=choosing(
            rules.log_in_office,
            _what_is_committed,
            "up to its commitIndex {value}; the rest, up to {node.log.last_index}, is deleted",
        ),
    )


VARIANT: Final = Variant(
    name="leader_drops_its_tail",
    ids=("L-13",),
    title="Deletes its uncommitted entries when it becomes leader",
    story=(
        "The new leader deletes all entries after its commitIndex. But its commitIndex may be behind: the previous "
        "leader may have committed those entries and answered the client. A leader must never delete entries from its "
        "own log."
    ),
    citation="5.3",
    violates=("leader_append_only", "leader_completeness"),
    smallest_cluster=3,
    rules=_change,
)
