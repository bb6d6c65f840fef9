"""A leadership transfer never times out."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.rules.handover import Waiting
from raft_core.variant.base import Variant


def _never(node: Node, waiting: Waiting) -> bool:
    return False


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        gives_transfer_up=with_clause(
            rules.gives_transfer_up,
            Clause("waited_long", "diss. 3.10", "Is it time?", _never, "it is", "still waiting after {waiting.since}"),
        ),
    )


VARIANT: Final = Variant(
    name="never_gives_transfer_up",
    ids=("V-07",),
    title="Never aborts a leadership transfer",
    story=(
        "A leader accepts no commands during a transfer. If the target is unreachable, the leader must abort the "
        "transfer after about an election timeout. This leader waits forever, so the cluster has a leader but accepts "
        "no writes."
    ),
    citation="diss. 3.10",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
