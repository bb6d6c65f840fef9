"""A voter compares only the last terms of two logs, and ignores their lengths."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.rules.request_vote import log_behind
from raft_core.variant.base import Variant


def _has_as_late_a_term(node: Node, request: RequestVote) -> bool:
    return request.last_log_term >= node.log.last_term


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_grant_vote=with_clause(
            rules.may_grant_vote,
            Clause(
                "up_to_date",
                "5.4.1",
                "Is the candidate's last term at least as high?",
                _has_as_late_a_term,
                "its last term is {request.last_log_term}, {node.name}'s is {node.log.last_term}; lengths don't matter",
                "its last term is {request.last_log_term} < {node.name}'s {node.log.last_term}",
                objection=log_behind,
                marks=markings.last_terms,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="compares_last_term_only",
    ids=("E-03",),
    title="Compares only the last terms of the logs",
    story=(
        "If two logs end in the same term, the longer one is more up to date. This voter ignores lastLogIndex. So a "
        "candidate that missed the last entries of a term can win, even if those entries are committed."
    ),
    citation="5.4.1",
    violates=("leader_completeness",),
    smallest_cluster=3,
    rules=_change,
)
