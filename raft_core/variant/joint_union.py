"""Joint consensus uses one majority of all voters instead of separate old and new majorities."""

from dataclasses import replace
from typing import Final

from raft_core.configuration import Configuration
from raft_core.explain import choosing
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, configuration: Configuration) -> "tuple[tuple[ServerId, ...], ...]":
    return (configuration.electors,)


def _change(rules: Rules) -> Rules:
    return replace(rules, majorities=choosing(rules.majorities, _pick, "{value}: all of them together"))


VARIANT: Final = Variant(
    name="joint_union",
    ids=("M-08",),
    title="Uses one majority instead of two in joint consensus",
    story=(
        "Joint consensus needs a majority of the old voters and a majority of the new voters. This server counts all "
        "of them together. A majority of four out of six may include just one of the three old voters. The other two "
        "can still elect their own leader."
    ),
    citation="6",
    violates=("configuration", "election_safety"),
    smallest_cluster=3,
    rules=_change,
)
