"""A new leader answers reads before it has committed anything of its term."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, knows_commit_index=without(rules.knows_commit_index, "own_term_committed"))


VARIANT: Final = Variant(
    name="reads_before_own_commit",
    ids=("R-02",),
    title="Answers reads before it has committed an entry in its term",
    story=(
        "A new leader has all committed entries, but its commitIndex may be behind until it commits an entry from its "
        "own term. A read before that can miss a committed write. etcd (issue 7331) and TiKV (pull requests 6340, "
        "9239) had this bug."
    ),
    citation="diss. 6.4",
    violates=("linearizability",),
    smallest_cluster=3,
    rules=_change,
)
