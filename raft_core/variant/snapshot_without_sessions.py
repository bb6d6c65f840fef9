"""A snapshot contains keys and values, but no client sessions."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.rules.snapshots import contents
from raft_core.snapshot import Snapshot
from raft_core.variant.base import Variant


def _pick(node: Node, index: int) -> Snapshot:
    whole = contents(node, index)
    return Snapshot(index, whole.term, whole.values, {}, whole.configuration)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        snapshot_contents=choosing(
            rules.snapshot_contents, _pick, "keys, values and the configuration, as of index {index}, but no sessions"
        ),
    )


VARIANT: Final = Variant(
    name="snapshot_without_sessions",
    ids=("S-m5b",),
    title="Leaves the client sessions out of its snapshot",
    story=(
        "A server needs the client sessions to recognize a retried command. After loading this snapshot, it executes a "
        "retried command again, while the other servers skip it."
    ),
    citation="8",
    violates=("snapshot", "exactly_once"),
    smallest_cluster=3,
    rules=_change,
)
