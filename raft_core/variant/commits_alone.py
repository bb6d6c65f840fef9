"""A leader commits an entry as soon as it has the entry itself."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.quorum import majority
from raft_core.role import Leader
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _one_for_a_leader(node: Node, voters: tuple[ServerId, ...]) -> int:
    return 1 if isinstance(node.role, Leader) else majority(len(voters))


def _change(rules: Rules) -> Rules:
    says = "{value}: a majority elects a leader, and the leader then decides alone"
    return replace(rules, quorum=choosing(rules.quorum, _one_for_a_leader, says))


VARIANT: Final = Variant(
    name="commits_alone",
    ids=("C-12",),
    title="Commits an entry as soon as the leader has it",
    story=(
        "The leader answers the client first, and copies the entry afterward, as asynchronous replication does. If the "
        "copies never arrive, the next leader lacks a write that was acknowledged to the client. Cutting a link drops "
        "the messages in flight on it, but messages that a server sent before a crash still arrive."
    ),
    citation="5.3",
    violates=("commit_backing", "leader_completeness"),
    smallest_cluster=3,
    rules=_change,
)
