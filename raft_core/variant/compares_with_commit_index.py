"""A voter compares a candidate's log with its own committed entries instead of its whole log."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.marks import Marking
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.rules import Rules, markings
from raft_core.rules.objections import Objections, because
from raft_core.variant.base import Variant


def _holds_what_is_known_committed(node: Node, request: RequestVote) -> bool:
    term = node.log.term_at(min(node.commit_index, node.log.last_index))
    return (request.last_log_term, request.last_log_index) >= (term, node.commit_index)


def _mark(node: Node, request: RequestVote) -> Marking:
    theirs = [mark for mark in markings.last_terms_and_indices(node, request).marks if mark.is_sent]
    entry = markings.own_entry(node, min(node.commit_index, node.log.last_index))
    return Marking(None, (*theirs, markings.own("commit_index", node, node.commit_index), entry))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_grant_vote=with_clause(
            rules.may_grant_vote,
            Clause(
                "up_to_date",
                "5.4.1",
                "Does the candidate's log reach the voter's commitIndex?",
                _holds_what_is_known_committed,
                "its last index is {request.last_log_index}, {node.name}'s commitIndex is {node.commit_index}",
                "its last entry is (term {request.last_log_term}, index {request.last_log_index}), older than "
                "{node.name}'s commitIndex {node.commit_index}",
                objection=lambda node, _: because(Objections.behind_commit, server=node.name, index=node.commit_index),
                marks=_mark,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="compares_with_commit_index",
    ids=("E-04",),
    title="Compares the candidate's log only up to commitIndex",
    story=(
        "The voter must compare the candidate's log with its whole log, not only with the entries up to its "
        "commitIndex. A follower finds out only later that an entry is committed. Until then, this voter accepts a "
        "candidate that lacks the entry."
    ),
    citation="5.4.1",
    violates=("leader_completeness",),
    smallest_cluster=3,
    rules=_change,
)
