"""A server that installs a snapshot adopts the term of the snapshot's last entry."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.messages import InstallSnapshot
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _pick(node: Node, request: InstallSnapshot) -> int:
    return request.last_included_term


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        term_after_snapshot=choosing(
            rules.term_after_snapshot, _pick, "{value}, the term of the snapshot's last entry"
        ),
    )


VARIANT: Final = Variant(
    name="term_from_snapshot",
    ids=("C-10",),
    title="Sets currentTerm to the term of an installed snapshot",
    story=(
        "The snapshot's last entry may be from an earlier term, so currentTerm decreases. The server can then vote "
        "again in a term where it has already voted. The model checker SandTable found this in willemt/raft."
    ),
    citation="5.1",
    violates=("monotonic_term", "one_vote_per_term", "election_safety"),
    smallest_cluster=3,
    rules=_change,
)
