"""A leader answers reads without confirming that it is still the leader."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, confirms_read=without(rules.confirms_read, "quorum"))


VARIANT: Final = Variant(
    name="reads_without_asking",
    ids=("R-01",),
    title="Answers reads without confirming its leadership",
    story=(
        "Before it answers a read, a leader must exchange heartbeats with a majority. A leader that is cut off doesn't "
        "know that it has been replaced, so without that check it returns stale values. Jepsen found this in etcd in "
        "2014, and d-engine had it too (issue 381)."
    ),
    citation="diss. 6.4",
    violates=("linearizability",),
    smallest_cluster=3,
    rules=_change,
)
