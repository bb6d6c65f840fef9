"""A voter denies a repeated request from the candidate that it has voted for."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.ids import NOBODY
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.rules.request_vote import has_voted
from raft_core.variant.base import Variant


def _has_not_voted(node: Node, request: RequestVote) -> bool:
    return node.voted_for == NOBODY


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_grant_vote=with_clause(
            rules.may_grant_vote,
            Clause(
                "one_vote",
                "5.2",
                "Is its vote still unused?",
                _has_not_voted,
                "votedFor is empty in term {node.current_term}",
                "it already voted for {node.voted_for_name} in term {node.current_term}, no matter who asks",
                objection=has_voted,
                marks=markings.vote,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="refuses_repeated_request",
    ids=("E-17",),
    title="Refuses the candidate it voted for",
    story=(
        "A server may grant its vote if votedFor is null or candidateId. This server checks only for null. If its "
        "reply is lost and the RequestVote arrives again, it refuses, and its vote is wasted. Reported for "
        "willemt/raft (pull request 116); PySyncObj does it too."
    ),
    citation="5.2",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
