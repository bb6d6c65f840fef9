"""A leader appends C_new repeatedly until it is committed."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.rules.membership import Placed
from raft_core.variant.base import Variant


def _is_not_over(node: Node, joint: Placed) -> bool:
    return node.configuration_index == joint.index or node.configuration_index > node.commit_index


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        leaves_joint=with_clause(
            rules.leaves_joint,
            Clause(
                "once",
                "6",
                "Is it still uncommitted?",
                _is_not_over,
                "the configuration at index {node.configuration_index} isn't committed",
                "the configuration at index {node.configuration_index} is committed",
            ),
        ),
    )


VARIANT: Final = Variant(
    name="leaves_joint_repeatedly",
    ids=("M-11",),
    title="Appends C_new more than once",
    story=(
        "At most one configuration entry may be uncommitted. This leader appends another C_new whenever commitIndex "
        "advances while C_new isn't yet committed. etcd tests for this (confchange_v2_add_double_auto)."
    ),
    citation="6",
    violates=("configuration",),
    smallest_cluster=3,
    rules=_change,
)
