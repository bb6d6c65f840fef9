"""Figure 2, RequestVote RPC, receiver implementation."""

from typing import Final

from raft_core.explain import Clause, Judgement
from raft_core.ids import NOBODY, SERVER_NAMES
from raft_core.messages import PreVote, RequestVote
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.rules import markings
from raft_core.rules.objections import Objections, because


def is_up_to_date(node: Node, request: "RequestVote | PreVote") -> bool:
    """Compare logs as in 5.4.1: the later last term wins, and with equal terms, the longer log."""
    if request.last_log_term != node.log.last_term:
        return request.last_log_term > node.log.last_term
    return request.last_log_index >= node.log.last_index


def old_term(node: Node, _: object) -> Phrase:
    """Object to the term of a request."""
    return because(Objections.old_term, server=node.name, term=node.current_term)


def has_voted(node: Node, _: object) -> Phrase:
    """Object that the vote of this term has been cast."""
    return because(Objections.voted, server=node.name, candidate=node.voted_for_name, term=node.current_term)


def shorter_log(node: Node, request: "RequestVote | PreVote") -> Phrase:
    """Object to the length of a candidate's log."""
    candidate, theirs, own = SERVER_NAMES[request.source], request.last_log_index, node.log.last_index
    return because(Objections.shorter_log, server=node.name, candidate=candidate, theirs=theirs, own=own)


def log_behind(node: Node, request: "RequestVote | PreVote") -> Phrase:
    """Object to a candidate's last term if it is older, and otherwise to the length of its log."""
    candidate, theirs, own = SERVER_NAMES[request.source], request.last_log_term, node.log.last_term
    if theirs >= own:
        return shorter_log(node, request)
    return because(Objections.older_log, server=node.name, candidate=candidate, theirs=theirs, own=own)


MAY_GRANT_VOTE: Final = Judgement[Node, RequestVote](
    "may_grant_vote",
    "Does {node.name} grant its vote?",
    "RequestVote, Figure 2",
    ("node", "request"),
    (
        Clause(
            "current_term",
            "5.1",
            "Is the term current?",
            lambda node, request: request.term >= node.current_term,
            "{request.term} ≥ {node.current_term}",
            "{request.term} < {node.current_term}: the candidate's term is out of date",
            objection=old_term,
            marks=markings.terms,
        ),
        Clause(
            "one_vote",
            "5.2",
            "Is the vote free?",
            lambda node, request: node.voted_for in (NOBODY, request.source),
            "votedFor is empty in term {node.current_term}",
            "it already voted for {node.voted_for_name} in term {node.current_term}",
            objection=has_voted,
            instead=(
                (
                    lambda node, request, free: node.voted_for == request.source,
                    "it already voted for this candidate in term {node.current_term}",
                ),
            ),
            marks=markings.vote,
        ),
        Clause(
            "up_to_date",
            "5.4.1",
            "Is the candidate's log at least as up to date?",
            is_up_to_date,
            "its last entry is (term {request.last_log_term}, index {request.last_log_index}), "
            "{node.name}'s is (term {node.log.last_term}, index {node.log.last_index})",
            "its last entry is (term {request.last_log_term}, index {request.last_log_index}), older than "
            "{node.name}'s (term {node.log.last_term}, index {node.log.last_index})",
            objection=log_behind,
            marks=markings.last_entries,
        ),
    ),
)
