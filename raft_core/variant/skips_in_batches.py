"""A server applies only the last of several newly committed entries."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _the_newest(node: Node, until: int) -> int:
    return until


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        applies_next=choosing(
            rules.applies_next, _the_newest, "it skips to entry {value}; lastApplied was {node.last_applied}"
        ),
    )


VARIANT: Final = Variant(
    name="skips_in_batches",
    ids=("C-06",),
    title="Applies only the last of several newly committed entries",
    story=(
        "A server must apply every entry, in order. When commitIndex advances by more than one, this server sets "
        "lastApplied to commitIndex and skips the entries in between. Its state machine then diverges from the others."
    ),
    citation="5.3",
    violates=("apply_order",),
    smallest_cluster=1,
    rules=_change,
)
