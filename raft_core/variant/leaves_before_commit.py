"""A leader that removes itself steps down before the change is committed."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause, without
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _is_voter(node: Node, trigger: str) -> bool:
    return node.configuration.is_voter(node.id)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        leaves_office=without(rules.leaves_office, "committed"),
        may_campaign=with_clause(
            rules.may_campaign,
            Clause(
                "voter",
                "diss. 4.2.2",
                "Does its latest configuration give it a vote?",
                _is_voter,
                "its configuration is {node.configuration.words}",
                "its configuration is {node.configuration.words}, and {node.name} doesn't vote in it",
            ),
        ),
    )


VARIANT: Final = Variant(
    name="leaves_before_commit",
    ids=("M-07",),
    title="Steps down before its own removal is committed",
    story=(
        "In a cluster of two, the leader removes itself and steps down before the other server has that entry. The old "
        "leader never starts another election. The other server needs its vote, but is refused for having a shorter "
        "log. So nobody can be elected (Figure 4.6 of the dissertation)."
    ),
    citation="diss. 4.2.2",
    violates=("liveness",),
    smallest_cluster=2,
    rules=_change,
)
