"""A snapshot covers the whole log, including entries that have not been applied."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, _: None) -> int:
    return node.log.last_index


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        snapshot_index=choosing(
            rules.snapshot_index, _pick, "up to {value}, the end of the log; commitIndex is {node.commit_index}"
        ),
    )


VARIANT: Final = Variant(
    name="snapshot_of_unapplied",
    ids=("S-m5",),
    title="Replaces unapplied entries with a snapshot",
    story=(
        "A snapshot contains the state machine, so it may replace the log only up to lastApplied. This snapshot "
        "replaces the whole log. The later commands are then in neither the log nor the state machine, and "
        "uncommitted entries are treated as committed."
    ),
    citation="7",
    violates=("snapshot", "linearizability"),
    smallest_cluster=3,
    rules=_change,
)
