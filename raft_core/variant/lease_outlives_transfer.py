"""A lease stays valid during a leadership transfer."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, holds_lease=without(rules.holds_lease, "not_handed_over"))


VARIANT: Final = Variant(
    name="lease_outlives_transfer",
    ids=("R-08",),
    title="Keeps its lease during a leadership transfer",
    story=(
        "The target of a transfer starts an election immediately, without waiting for an election timeout. It can "
        "commit a write while the old leader still answers reads under its lease. TiKV (issue 1593) and openraft "
        "(pull request 1749) returned stale values this way."
    ),
    citation="diss. 6.4.1",
    violates=("linearizability", "lease_exclusion"),
    smallest_cluster=3,
    rules=_change,
)
