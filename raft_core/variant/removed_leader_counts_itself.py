"""A leader that removes itself still counts itself in majorities."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, voters: "tuple[ServerId, ...]") -> "tuple[ServerId, ...]":
    return voters if node.id in voters else (*voters, node.id)


def _change(rules: Rules) -> Rules:
    return replace(
        rules, counted_servers=choosing(rules.counted_servers, _pick, "{value}: the voters, and {node.name} itself")
    )


VARIANT: Final = Variant(
    name="removed_leader_counts_itself",
    ids=("M-06",),
    title="Counts itself toward a majority after removing itself",
    story=(
        "A leader that removes itself keeps leading until C_new is committed, but is no longer a voter. If it counts "
        "itself, it commits entries that no majority of C_new has. etcd tests for this (confchange_v1_remove_leader)."
    ),
    citation="diss. 4.2.2",
    violates=("commit_backing", "leader_completeness"),
    smallest_cluster=4,
    rules=_change,
)
