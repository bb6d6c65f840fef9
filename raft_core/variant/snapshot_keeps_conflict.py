"""A follower keeps its log after installing a snapshot that conflicts with it."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, retains_entries=without(rules.retains_entries, "same_entry"))


VARIANT: Final = Variant(
    name="snapshot_keeps_conflict",
    ids=("S-m2",),
    title="Keeps a log that conflicts with an installed snapshot",
    story=(
        "If the follower's entry at the snapshot's last index has a different term, the follower must discard its "
        "whole log. This one doesn't. In hashicorp/raft, this made the leader resend the snapshot repeatedly (issue "
        "697)."
    ),
    citation="7",
    violates=("snapshot",),
    smallest_cluster=3,
    rules=_change,
)
