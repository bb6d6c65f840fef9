"""Installing a snapshot discards the whole log, including matching entries after it."""

from dataclasses import replace
from typing import Final

from raft_core.explain import Clause, with_clause
from raft_core.messages import InstallSnapshot
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.variant.base import Variant


def _never(node: Node, request: InstallSnapshot) -> bool:
    return False


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        retains_entries=with_clause(
            rules.retains_entries,
            Clause("same_entry", "7", "Is there anything to keep?", _never, "there is", "the whole log is discarded"),
        ),
    )


VARIANT: Final = Variant(
    name="snapshot_drops_suffix",
    ids=("S-m1",),
    title="Deletes its whole log whenever it installs a snapshot",
    story=(
        "If the log contains the snapshot's last entry, the follower must keep the entries after it. The follower may "
        "have acknowledged them, and the leader may have committed them on that basis. Camunda lost entries this way "
        "(issue 6092)."
    ),
    citation="7",
    violates=("commit_backing", "leader_completeness"),
    smallest_cluster=3,
    rules=_change,
)
