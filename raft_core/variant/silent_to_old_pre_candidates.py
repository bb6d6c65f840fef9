"""A server does not reply to a pre-vote request of an older term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.messages import PreVote
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _never(node: Node, request: PreVote) -> bool:
    return False


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        answers_pre_vote=with_clause(
            rules.answers_pre_vote,
            Clause("always", "5.1", "Is it for a newer term?", _never, "it is", "{node.name} stays silent"),
        ),
    )


VARIANT: Final = Variant(
    name="silent_to_old_pre_candidates",
    ids=("V-03",),
    title="Does not reply to a pre-vote request from an earlier term",
    story=(
        "A rejection would tell the sender the current term. Without one, a server that is behind keeps asking for "
        "pre-votes in an old term. If only that server can win, nobody is elected (etcd issues 8243 and 8501, "
        "canonical/raft issue 279)."
    ),
    citation="diss. 9.6",
    violates=("liveness",),
    smallest_cluster=2,
    rules=_change,
)
