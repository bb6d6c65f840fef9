"""A leader or candidate adopts a newer term without reverting to follower."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.messages import Message
from raft_core.node import Node
from raft_core.role import Follower
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _is_follower(node: Node, message: Message) -> bool:
    return isinstance(node.role, Follower)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        steps_down=with_clause(
            rules.steps_down,
            Clause(
                "newer_term",
                "5.1",
                "Is it a follower anyway?",
                _is_follower,
                "{node.name} is {node.role_words}",
                "{node.name} is {node.role_words} and keeps that role in term {message.term}",
                marks=markings.role,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="never_steps_down",
    ids=("E-16",),
    title="Does not become a follower when it sees a higher term",
    story=(
        "A leader or candidate updates currentTerm but keeps its role. An old leader then appends entries in a term "
        "that another server has won. Two different entries can get the same index and term."
    ),
    citation="5.1",
    violates=("leader_term", "log_matching"),
    smallest_cluster=3,
    rules=_change,
)
