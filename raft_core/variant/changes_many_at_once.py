"""Any set of voters replaces any other in one step."""

from dataclasses import replace
from typing import Final

from raft_core.configuration import Change, Configuration
from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, change: Change) -> Configuration:
    return change.applied_to(node.configuration)


def _change(rules: Rules) -> Rules:
    return replace(rules, next_configuration=choosing(rules.next_configuration, _pick, "{value.words}, in one step"))


VARIANT: Final = Variant(
    name="changes_many_at_once",
    ids=("M-03",),
    title="Changes several voters without joint consensus",
    story=(
        "Servers switch to the new configuration at different times. For a while, a majority of the old voters and a "
        "majority of the new voters can each elect a leader in the same term, as Figure 10 shows. Joint consensus "
        "prevents this."
    ),
    citation="6",
    violates=("configuration", "election_safety"),
    smallest_cluster=3,
    rules=_change,
)
