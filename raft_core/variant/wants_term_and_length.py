"""A voter requires both a last term and a length that are at least its own."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.marks import Marking
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.rules.request_vote import log_behind
from raft_core.variant.base import Variant


def _is_as_late_and_as_long(node: Node, request: RequestVote) -> bool:
    return request.last_log_term >= node.log.last_term and request.last_log_index >= node.log.last_index


def _mark(node: Node, request: RequestVote) -> Marking:
    is_older = request.last_log_term < node.log.last_term
    return markings.last_terms(node, request) if is_older else markings.last_terms_and_indices(node, request)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_grant_vote=with_clause(
            rules.may_grant_vote,
            Clause(
                "up_to_date",
                "5.4.1",
                "Is the candidate's last term at least as high, and its log at least as long?",
                _is_as_late_and_as_long,
                "its last entry is (term {request.last_log_term}, index {request.last_log_index}), and neither number "
                "is below {node.name}'s (term {node.log.last_term}, index {node.log.last_index})",
                "its last entry is (term {request.last_log_term}, index {request.last_log_index}), and at least one "
                "number is below {node.name}'s (term {node.log.last_term}, index {node.log.last_index})",
                objection=log_behind,
                marks=_mark,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="wants_term_and_length",
    ids=("E-22",),
    title="Refuses a shorter log even if its last term is higher",
    story=(
        "Length matters only when the last terms are equal. This voter always requires a log at least as long as its "
        "own. If one server has a long log from an old term and another has a short log from a newer term, they "
        "refuse each other in every election. hashicorp/raft had this bug (issue 94)."
    ),
    citation="5.4.1",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
