"""A voter denies its vote to candidates that are not in its own configuration."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.ids import SERVER_NAMES
from raft_core.marks import Marking
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.rules import Rules, markings
from raft_core.rules.objections import Objections, because
from raft_core.rules.request_vote import old_term
from raft_core.variant.base import Variant


def _is_known(node: Node, request: RequestVote) -> bool:
    return request.term >= node.current_term and request.source in node.configuration.members


def _objection(node: Node, request: RequestVote) -> Phrase:
    if request.term < node.current_term:
        return old_term(node, request)
    return because(Objections.stranger, server=node.name, candidate=SERVER_NAMES[request.source])


def _mark(node: Node, request: RequestVote) -> Marking:
    terms = markings.terms(node, request)
    return terms if request.term < node.current_term else Marking(None, (*terms.marks, markings.own("members", node)))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_grant_vote=with_clause(
            rules.may_grant_vote,
            Clause(
                "current_term",
                "diss. 4.1",
                "Is the term current, and the candidate a member?",
                _is_known,
                "{request.term} ≥ {node.current_term}, and the configuration is {node.configuration.words}",
                "the candidate isn't one of {node.configuration.words}",
                objection=_objection,
                instead=(
                    (
                        lambda node, request, known: request.term < node.current_term,
                        "{request.term} < {node.current_term}: the candidate's term is out of date",
                    ),
                    (
                        lambda node, request, known: not node.configuration.members,
                        "it doesn't know who the members are yet",
                    ),
                ),
                marks=_mark,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="refuses_strangers",
    ids=("M-10",),
    title="Refuses candidates that are not in its configuration",
    story=(
        "A newly added server may be the only one that can win, and it needs votes from servers that haven't yet heard "
        "of it. If they refuse, nobody is elected. hashicorp/raft refuses anyway, so that a removed server can't "
        "disrupt the cluster (pull request 526)."
    ),
    citation="diss. 4.1",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
