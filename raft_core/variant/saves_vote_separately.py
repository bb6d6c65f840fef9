"""A server saves votedFor and then currentTerm in two writes, and a crash can fall between them."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Durable, Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _with_pending_vote(node: Node, disk: Durable) -> Durable:
    if not node.writes or node.writes[0].state.current_term == disk.current_term:
        return disk
    return Durable(disk.current_term, node.writes[0].state.voted_for, disk.log, disk.snapshot)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        survives_restart=choosing(
            rules.survives_restart,
            _with_pending_vote,
            "term {disk.current_term}, the log up to {disk.log.last_index}, and votedFor {value.voted_for_name}, "
            "which is saved before the term",
        ),
    )


VARIANT: Final = Variant(
    name="saves_vote_separately",
    ids=("E-23",),
    title="Saves votedFor and currentTerm in separate writes",
    story=(
        "The term and the vote must reach the disk in one write. This server saves its new vote first. If it crashes "
        "before it saves the new term, it restarts in the old term with the wrong votedFor, and can vote in that term "
        "again. willemt/raft requires one atomic write for this reason (pull request 47)."
    ),
    citation="Figure 2",
    violates=("one_vote_per_term",),
    smallest_cluster=3,
    rules=_change,
)
