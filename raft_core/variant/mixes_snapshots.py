"""A follower stores snapshot chunks without checking their snapshot or offset."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, accepts_chunk=without(without(rules.accepts_chunk, "same_snapshot"), "offset"))


VARIANT: Final = Variant(
    name="mixes_snapshots",
    ids=("S-m6",),
    title="Mixes the chunks of two snapshots",
    story=(
        "The follower stores each InstallSnapshot chunk without checking its offset or which snapshot it's from. If a "
        "chunk is delayed, or the leader takes a new snapshot, the follower installs a state that no server ever had."
    ),
    citation="7",
    violates=("snapshot",),
    smallest_cluster=3,
    rules=_change,
)
