"""votedFor is not cleared when a new term begins."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Sentence, choosing, with_clause
from raft_core.ids import ServerId
from raft_core.marks import Marking
from raft_core.messages import Message
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.rules import Rules, markings
from raft_core.rules.objections import Objections, because
from raft_core.variant.base import Variant


def _same_vote(node: Node, message: Message) -> ServerId:
    return node.voted_for


def _objection(node: Node, _: object) -> Phrase:
    """Object without naming a term, because the vote may be from an earlier one."""
    return because(Objections.kept_vote, server=node.name, candidate=node.voted_for_name)


def _mark(node: Node, request: object) -> Marking:
    label = markings.Compares.kept_vote(server=node.name, candidate=node.voted_for_name)
    return markings.vote(node, request)._replace(label=label)


def _change(rules: Rules) -> Rules:
    one_vote = next(clause for clause in rules.may_grant_vote.clauses if clause.name == "one_vote")
    if not one_vote.left_out:
        one_vote = one_vote.deciding_by(one_vote.condition)
        one_vote.no = Sentence("its vote still belongs to {node.voted_for_name}")
        one_vote.objection, one_vote.marks = _objection, _mark
    return replace(
        rules,
        may_grant_vote=with_clause(rules.may_grant_vote, one_vote),
        vote_in_new_term=choosing(rules.vote_in_new_term, _same_vote, "votedFor stays {node.voted_for_name}"),
    )


VARIANT: Final = Variant(
    name="keeps_vote_in_new_term",
    ids=("E-15",),
    title="Does not clear votedFor in a new term",
    story=(
        "A server that has voted once refuses every other candidate, in all later terms. This is safe. But when the "
        "server it voted for is down, the cluster may never elect a leader again."
    ),
    citation="5.2",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
