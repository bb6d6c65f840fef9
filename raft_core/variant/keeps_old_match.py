"""A re-elected leader keeps the matchIndex values from its previous term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, peer: ServerId) -> int:
    return node.former_match.get(peer, 0)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        match_index_in_office=choosing(
            rules.match_index_in_office, _pick, "matchIndex starts at {value}, left over from its last time as leader"
        ),
    )


VARIANT: Final = Variant(
    name="keeps_old_match",
    ids=("L-10",),
    title="Keeps its old matchIndex when it becomes leader again",
    story=(
        "A leader must reset matchIndex to 0 after each election, because other leaders may have overwritten the "
        "followers' logs. With the old values, it commits entries that the followers don't have."
    ),
    citation="5.3",
    violates=("commit_backing", "leader_completeness"),
    smallest_cluster=5,
    rules=_change,
)
