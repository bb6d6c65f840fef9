"""A lease starts when the heartbeat replies arrive instead of when the heartbeats were sent."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.rules.reads import LeaseTerms
from raft_core.variant.base import Variant


def _pick(node: Node, terms: LeaseTerms) -> int:
    return terms.answered_us


def _change(rules: Rules) -> Rules:
    return replace(rules, lease_start=choosing(rules.lease_start, _pick, "when the replies arrived"))


VARIANT: Final = Variant(
    name="lease_from_answer",
    ids=("R-06",),
    title="Starts its lease when the heartbeat replies arrive",
    story=(
        "A lease must start when the leader sends the heartbeat, because followers reset their election timers when "
        "the heartbeat arrives. If the replies are slow, this lease outlasts those timers. The followers can elect a "
        "new leader while the old one still answers reads."
    ),
    citation="diss. 6.4.1",
    violates=("linearizability", "lease_exclusion"),
    smallest_cluster=3,
    rules=_change,
)
