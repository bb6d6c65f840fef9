"""A voter refuses a candidate whose log is exactly as up to date as its own."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.rules import Rules, markings
from raft_core.rules.objections import Objections, because
from raft_core.rules.request_vote import is_up_to_date, log_behind
from raft_core.variant.base import Variant


def _is_ahead(node: Node, request: RequestVote) -> bool:
    if request.last_log_term != node.log.last_term:
        return request.last_log_term > node.log.last_term
    return request.last_log_index > node.log.last_index


def _objection(node: Node, request: RequestVote) -> Phrase:
    return (
        because(Objections.equal_log, server=node.name) if is_up_to_date(node, request) else log_behind(node, request)
    )


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_grant_vote=with_clause(
            rules.may_grant_vote,
            Clause(
                "up_to_date",
                "5.4.1",
                "Is the candidate's log more up to date?",
                _is_ahead,
                "its last entry is (term {request.last_log_term}, index {request.last_log_index}), newer than "
                "{node.name}'s (term {node.log.last_term}, index {node.log.last_index})",
                "its last entry is (term {request.last_log_term}, index {request.last_log_index}), no newer than "
                "{node.name}'s (term {node.log.last_term}, index {node.log.last_index})",
                objection=_objection,
                marks=markings.last_entries,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="refuses_equal_logs",
    ids=("E-21",),
    title="Refuses a candidate whose log equals its own",
    story=(
        "A candidate's log must be at least as up to date as the voter's. This voter requires it to be more up to "
        "date. In a healthy cluster all logs are equal, so nobody can be elected."
    ),
    citation="5.4.1",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
