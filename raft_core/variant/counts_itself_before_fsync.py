"""A leader counts itself towards a majority before the entries are on its disk."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _whole_log(node: Node, _: None) -> int:
    return node.log.last_index


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        own_match_index=choosing(
            rules.own_match_index,
            _whole_log,
            "up to {value}, its whole log; it's on disk only up to {node.durable_index}",
        ),
    )


VARIANT: Final = Variant(
    name="counts_itself_before_fsync",
    ids=("C-07",),
    title="Counts its own copy of an entry before it is on disk",
    story=(
        "A leader may write an entry to disk while replicating it, but must not count itself toward the majority until "
        "the write is done. Otherwise it commits an entry that is on too few disks, and a crash can lose it. Seen in "
        "d-engine (pull request 447)."
    ),
    citation="diss. 10.2.1",
    violates=("commit_backing", "leader_completeness"),
    smallest_cluster=3,
    rules=_change,
)
