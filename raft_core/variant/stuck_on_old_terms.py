"""A leader never commits past an entry of an earlier term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.marks import Marking
from raft_core.node import Node
from raft_core.quorum import Tally
from raft_core.rules import Rules, markings
from raft_core.variant.base import Variant


def _next_is_of_own_term(node: Node, tally: Tally) -> bool:
    return node.log.term_at(node.commit_index + 1) == node.current_term


def _mark(node: Node, _: Tally) -> Marking:
    first = markings.entry_term(node, node.commit_index + 1)
    return Marking(first.label, (*first.marks, markings.own("commit_index", node, node.commit_index)))


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        may_commit=with_clause(
            rules.may_commit,
            Clause(
                "own_term",
                "5.4.2",
                "Is the first uncommitted entry from the leader's own term?",
                _next_is_of_own_term,
                "everything after commitIndex {node.commit_index} is from term {node.current_term}",
                "the entry after commitIndex {node.commit_index} is from a term before {node.current_term}",
                marks=_mark,
            ),
        ),
    )


VARIANT: Final = Variant(
    name="stuck_on_old_terms",
    ids=("C-02",),
    title="Never commits past an entry from an earlier term",
    story=(
        "When a leader commits an entry from its own term, all earlier entries are committed with it. This leader "
        "stops at the first uncommitted entry from an earlier term, so it never commits anything again. Found in "
        "raftos (pull request 30)."
    ),
    citation="5.4.2",
    violates=("liveness",),
    smallest_cluster=3,
    rules=_change,
)
