"""The nine cases of the election restriction (5.4.1). Each variant reverses Raft's decision in one of them.

A name compares the candidate's log with the voter's, first by the last term and then by the length:
`votes_for_older_longer`, `refuses_same_equal`.
"""

from dataclasses import replace
from functools import partial
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.ids import SERVER_NAMES
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.rules import Rules, markings
from raft_core.rules.objections import Objections, because
from raft_core.rules.request_vote import is_up_to_date, log_behind
from raft_core.variant.base import Variant, choice

_TERMS: Final = {-1: "older", 0: "same", 1: "newer"}
_LENGTHS: Final = {-1: "shorter", 0: "equal", 1: "longer"}
_LAST_ENTRIES: Final = (
    "its last entry is (term {request.last_log_term}, index {request.last_log_index}), "
    "{node.name}'s is (term {node.log.last_term}, index {node.log.last_index})"
)


def _compare(theirs: int, own: int) -> int:
    return (theirs > own) - (theirs < own)


def _case_of(node: Node, request: RequestVote) -> tuple[int, int]:
    return _compare(request.last_log_term, node.log.last_term), _compare(request.last_log_index, node.log.last_index)


def _objection(node: Node, request: RequestVote) -> Phrase:
    if not is_up_to_date(node, request):
        return log_behind(node, request)
    return because(Objections.refused_log, server=node.name, candidate=SERVER_NAMES[request.source])


def _decide(case: tuple[int, int], grants: bool, rules: Rules) -> Rules:
    others = next(clause for clause in rules.may_grant_vote.clauses if clause.name == "up_to_date")

    def allows(node: Node, request: RequestVote) -> bool:
        return grants if _case_of(node, request) == case else others.left_out or others.condition(node, request)

    question = "Does the rule allow voting for a candidate with this log?"
    clause = Clause(
        "up_to_date",
        "5.4.1",
        question,
        allows,
        _LAST_ENTRIES,
        _LAST_ENTRIES,
        objection=_objection,
        marks=markings.last_terms_and_indices,
    )
    return replace(rules, may_grant_vote=with_clause(rules.may_grant_vote, clause))


def _reverse(term: int, length: int) -> Variant:
    case, is_behind = f"{_TERMS[term]}_{_LENGTHS[length]}", (term, length) < (0, 0)
    change = partial(_decide, (term, length), is_behind)
    if is_behind:
        return choice(
            f"votes_for_{case}", "Votes for some logs that are behind", "5.4.1", "leader_completeness", change
        )
    return choice(f"refuses_{case}", "Refuses some logs that are up to date", "5.4.1", "liveness", change)


CHOICES: Final = tuple(_reverse(term, length) for term in _TERMS for length in _LENGTHS)
