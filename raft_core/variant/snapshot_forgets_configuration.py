"""A snapshot contains the initial configuration instead of the latest."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.snapshot import Snapshot
from raft_core.variant.base import Variant


def _pick(node: Node, index: int) -> Snapshot:
    return Snapshot.from_machine(node.machine, index, node.log.term_at(index), node.snapshot.configuration)


def _change(rules: Rules) -> Rules:
    return replace(
        rules,
        snapshot_contents=choosing(
            rules.snapshot_contents,
            _pick,
            "keys, values and sessions as of index {index}, and the previous snapshot's configuration",
        ),
    )


VARIANT: Final = Variant(
    name="snapshot_forgets_configuration",
    ids=("S-m3",),
    title="Leaves the latest configuration out of its snapshot",
    story=(
        "A snapshot replaces the log's configuration entries, so it must contain the latest configuration. Otherwise a "
        "server that loads the snapshot reverts to the initial configuration and counts the wrong voters (RATIS-1128; "
        "swarmkit, pull request 238)."
    ),
    citation="7",
    violates=("snapshot", "election_safety"),
    smallest_cluster=1,
    rules=_change,
)
