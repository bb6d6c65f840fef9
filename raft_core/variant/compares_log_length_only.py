"""A voter compares only the lengths of two logs, and ignores their last terms."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.rules.request_vote import shorter_log
from raft_core.variant.base import Variant


def _is_as_long(node: Node, request: RequestVote) -> bool:
    return request.last_log_index >= node.log.last_index


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_grant_vote=with_clause(
            rules.may_grant_vote,
            Clause(
                "up_to_date",
                "5.4.1",
                "Is the candidate's log at least as long?",
                _is_as_long,
                "its last index is {request.last_log_index}, {node.name}'s is {node.log.last_index}; terms don't "
                "matter",
                "its last index is {request.last_log_index} < {node.name}'s {node.log.last_index}; terms don't matter",
                objection=shorter_log,
                marks=markings.last_indices,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="compares_log_length_only",
    ids=("E-02",),
    title="Compares only the lengths of the logs",
    story=(
        "This voter ignores lastLogTerm. A leader that is cut off can append many entries that never commit. With its "
        "longer log, it can later win an election, and overwrite entries that were committed in a later term."
    ),
    citation="5.4.1",
    violates=("leader_completeness",),
    smallest_cluster=3,
    rules=_change,
)
