"""A read is answered before the server has applied up to the read index."""

from dataclasses import replace
from typing import Final

from raft_core.explain import without
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _change(rules: Rules) -> Rules:
    return replace(rules, may_serve_read=without(rules.may_serve_read, "applied"))


VARIANT: Final = Variant(
    name="reads_before_applying",
    ids=("R-05",),
    title="Answers a read before it has applied up to the read index",
    story=(
        "The read index is the leader's commitIndex when the read arrives. A server must wait until lastApplied "
        "reaches it. This server doesn't wait, so a follower that is behind returns a stale value."
    ),
    citation="diss. 6.4",
    violates=("linearizability",),
    smallest_cluster=3,
    rules=_change,
)
