"""A server that is not a voter starts elections and counts its own vote."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing, without
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _with_itself(node: Node, voters: "tuple[ServerId, ...]") -> "tuple[ServerId, ...]":
    return voters if node.id in voters else (*voters, node.id)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_campaign=without(rules.may_campaign, "voter"),
        counted_servers=choosing(rules.counted_servers, _with_itself, "{value}: the voters, and {node.name} itself"),
    )


VARIANT: Final = Variant(
    name="elects_the_removed",
    ids=("E-20",),
    title="Counts its own vote after it was removed",
    story=(
        "A removed server may start elections until its removal is committed, but its own vote doesn't count. This "
        "server keeps starting elections and counts its own vote. So it can become leader with one vote fewer than a "
        "majority of the voters."
    ),
    citation="diss. 4.2.2",
    violates=("configuration", "election_safety"),
    smallest_cluster=2,
    rules=_change,
)
