"""Exactly half of the voters count as a majority."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _half(node: Node, voters: tuple[ServerId, ...]) -> int:
    return (len(voters) + 1) // 2


def _change(rules: Rules) -> Rules:
    return replace(
        rules, quorum=choosing(rules.quorum, _half, "{value}: at least half; two such groups might not share a server")
    )


VARIANT: Final = Variant(
    name="half_is_enough",
    ids=("E-18",),
    title="Counts exactly half of the servers as a majority",
    story=(
        "With an odd number of servers, this changes nothing. With two or four, the cluster can split into two halves. "
        "Each half then elects its own leader and commits different entries."
    ),
    citation="5.2",
    violates=("election_safety",),
    smallest_cluster=2,
    rules=_change,
)
