"""C_new is appended before C_old,new is committed."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, leaves_joint=without(rules.leaves_joint, "joint_committed"))


VARIANT: Final = Variant(
    name="leaves_joint_early",
    ids=("M-09",),
    title="Appends C_new before C_old,new is committed",
    story=(
        "A server uses C_new as soon as that entry is in its log. Until C_old,new is committed, a majority of the old "
        "voters may still use C_old. The old and the new voters can then each elect a leader in the same term."
    ),
    citation="6",
    violates=("configuration", "election_safety"),
    smallest_cluster=3,
    rules=_change,
)
