"""A leader starts a membership change before the previous one is committed."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, may_change_membership=without(rules.may_change_membership, "none_pending"))


VARIANT: Final = Variant(
    name="overlapping_changes",
    ids=("M-02",),
    title="Starts a membership change before the last one commits",
    story=(
        "Adding one server at a time is safe, because the old and the new majorities overlap. With two changes in "
        "progress, some servers may count three voters while others count five. A majority of the three and a "
        "majority of the five might not overlap, so each can elect a leader."
    ),
    citation="diss. 4.1",
    violates=("configuration", "election_safety"),
    smallest_cluster=3,
    rules=_change,
)
