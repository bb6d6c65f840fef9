"""A leader confirms a read with a heartbeat round that is already in progress."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.role import Leader
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, _: None) -> int:
    return node.role.round if isinstance(node.role, Leader) else 0


def _change(rules: Rules) -> Rules:
    return replace(rules, read_round=choosing(rules.read_round, _pick, "number {value}, which is already in progress"))


VARIANT: Final = Variant(
    name="reuses_read_round",
    ids=("R-04",),
    title="Sends no new heartbeats to confirm a read",
    story=(
        "The leader confirms a read with the round of heartbeats that is already in progress. The followers may have "
        "replied before the read arrived, and elected a new leader since. The read then returns a stale value. etcd "
        "had this bug (issue 20418)."
    ),
    citation="diss. 6.4",
    violates=("linearizability",),
    smallest_cluster=3,
    rules=_change,
)
