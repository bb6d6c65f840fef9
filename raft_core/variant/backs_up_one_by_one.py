"""A leader decrements nextIndex by only one for each rejection."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.marks import Marking
from raft_core.messages import AppendEntriesReply
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _pick(node: Node, reply: AppendEntriesReply) -> int:
    return max(1, reply.prev_log_index)


def _mark(node: Node, reply: AppendEntriesReply, _: int) -> Marking:
    label = markings.Compares.one_earlier(follower=reply.source_name, index=reply.prev_log_index)
    return Marking(label, (markings.own("index", node, reply.prev_log_index),))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        next_index_after_conflict=choosing(
            rules.next_index_after_conflict,
            _pick,
            "from {value}, one earlier",
            marks=_mark,
        ),
    )


VARIANT: Final = Variant(
    name="backs_up_one_by_one",
    ids=("B-1",),
    title="Lowers nextIndex by only one after a rejection",
    story=(
        "This is the basic rule of Figure 2: decrement nextIndex and retry until the logs match. It's safe but slow, "
        "because each entry costs a round trip. The optimization at the end of section 5.3 skips a whole term at a "
        "time."
    ),
    citation="5.3",
    violates=(),
    smallest_cluster=2,
    rules=_change,
)
