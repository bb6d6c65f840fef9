"""A leader grants a pre-vote, because it hears from no other leader."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.node import Node
from raft_core.role import Leader
from raft_core.rules import Rules, markings
from raft_core.rules.objections import Objections, because
from raft_core.rules.pre_vote import Approach
from raft_core.variant.base import Variant


def _hears_no_other_leader(node: Node, approach: Approach) -> bool:
    return isinstance(node.role, Leader) or approach.is_leader_gone


def _change(rules: Rules) -> Rules:
    clause = Clause(
        "leader_gone",
        "diss. 9.6",
        "Has it gone without heartbeats?",
        _hears_no_other_leader,
        "{node.name} is {node.role_words} and has received no heartbeat recently",
        "it heard from its leader {approach.silence} ago, and the minimum election timeout is {approach.timeout}",
        objection=lambda node, approach: because(Objections.has_leader, server=node.name),
        marks=lambda node, approach: markings.silence(node, approach.silence_us),
    )
    return replace(rules, may_grant_pre_vote=with_clause(rules.may_grant_pre_vote, clause))


VARIANT: Final = Variant(
    name="leader_grants_pre_vote",
    ids=("V-11",),
    title="Grants a pre-vote while it is the leader",
    story=(
        "A leader doesn't receive heartbeats, so it grants a pre-vote if it only checks for recent ones. In a cluster "
        "of three, that pre-vote is all a returning follower needs to depose the leader. Writes then wait for an "
        "unnecessary election."
    ),
    citation="diss. 9.6",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
