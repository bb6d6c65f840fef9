"""A follower acknowledges its whole log instead of only the entries that it was sent."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _last_index(node: Node, request: AppendEntries) -> int:
    return node.log.last_index


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        acknowledged_index=choosing(
            rules.acknowledged_index, _last_index, "up to {value}, the end of its own log, no matter who wrote it"
        ),
    )


VARIANT: Final = Variant(
    name="acks_whole_log",
    ids=("L-06",),
    title="Acknowledges entries that the leader did not send",
    story=(
        "The follower replies with the last index of its own log, not the last index of the AppendEntries. The entries "
        "in between may come from an earlier leader. The leader sets matchIndex too high and can commit entries that "
        "the follower doesn't have."
    ),
    citation="5.3",
    violates=("commit_backing",),
    smallest_cluster=3,
    rules=_change,
)
