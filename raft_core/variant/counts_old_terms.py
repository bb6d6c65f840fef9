"""A leader commits entries of earlier terms by counting replicas."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, may_commit=without(rules.may_commit, "own_term"))


VARIANT: Final = Variant(
    name="counts_old_terms",
    ids=("C-01",),
    title="Commits entries from earlier terms by counting replicas",
    story=(
        "An entry from an earlier term isn't safe just because a majority stores it. A server whose last entry has a "
        "later term can still be elected and overwrite it, as Figure 8 shows. PySyncObj had this bug (issue 169)."
    ),
    citation="5.4.2",
    violates=("own_term_commit", "leader_completeness"),
    smallest_cluster=5,
    rules=_change,
)
