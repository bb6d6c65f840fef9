"""A leader confirms a read with replies to heartbeats that it sent before the read."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, counts_for_read=without(rules.counts_for_read, "after_read"))


VARIANT: Final = Variant(
    name="believes_old_heartbeats",
    ids=("R-03",),
    title="Confirms a read with replies to earlier heartbeats",
    story=(
        "Before it answers a read, a leader must hear from a majority that it's still the leader. This leader counts "
        "replies to heartbeats that it sent before the read arrived. Another leader may have committed a write since "
        "then, so the read returns a stale value."
    ),
    citation="diss. 6.4",
    violates=("linearizability",),
    smallest_cluster=3,
    rules=_change,
)
