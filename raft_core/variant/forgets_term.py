"""A server does not persist currentTerm."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.ids import NOBODY
from raft_core.node import Durable, Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _without_term(node: Node, disk: Durable) -> Durable:
    return Durable(0, NOBODY, disk.log, disk.snapshot)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        survives_restart=choosing(
            rules.survives_restart, _without_term, "the log up to {disk.log.last_index}; term and vote are gone"
        ),
    )


VARIANT: Final = Variant(
    name="forgets_term",
    ids=("E-07",),
    title="Forgets its term in a crash",
    story=(
        "currentTerm isn't saved to disk, so the server restarts in term 0 with no vote. It can then vote again in "
        "terms where it has already voted. PySyncObj up to 0.3.15 saved its log, but not its term."
    ),
    citation="Figure 2",
    violates=("monotonic_term", "election_safety"),
    smallest_cluster=3,
    rules=_change,
)
