"""A new leader changes the membership before it has committed an entry of its own term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, may_change_membership=without(rules.may_change_membership, "own_term_committed"))


VARIANT: Final = Variant(
    name="changes_before_own_commit",
    ids=("M-01",),
    title="Changes membership before it has committed an entry in its term",
    story=(
        "A new leader must commit an entry from its own term before it starts a membership change. Otherwise an "
        "earlier leader's unfinished change can still take effect, and the two configurations have majorities that "
        "don't overlap. The dissertation lacks this rule; Ongaro announced it on the raft-dev list in July 2015."
    ),
    citation="raft-dev 2015",
    violates=("configuration", "leader_completeness"),
    smallest_cluster=4,
    rules=_change,
)
