"""A leader sets matchIndex from the latest reply, even if that lowers it."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.messages import AppendEntriesReply
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _as_answered(node: Node, reply: AppendEntriesReply) -> int:
    return reply.match_index


def _change(rules: Rules) -> Rules:
    return replace(rules, match_index=choosing(rules.match_index, _as_answered, "{value}: the index in this reply"))


VARIANT: Final = Variant(
    name="match_index_goes_back",
    ids=("L-07",),
    title="Lowers matchIndex when an old reply arrives late",
    story=(
        "Replies can arrive out of order. This leader sets matchIndex from whichever arrives last, although matchIndex "
        "must only increase within a term. The model checker SandTable found this in PySyncObj (issue 167) and raftos "
        "(issue 25)."
    ),
    citation="5.3",
    violates=("monotonic_match",),
    smallest_cluster=3,
    rules=_change,
)
