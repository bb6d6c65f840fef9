"""While a follower's window is full, heartbeats probe only the entries known to match."""

from dataclasses import replace
from typing import Final

from raft_core.explain import choosing
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.rules import Rules
from raft_core.rules.leaders import known_match
from raft_core.variant.base import Variant


def _pick(node: Node, peer: ServerId) -> int:
    return known_match(node, peer)


def _change(rules: Rules) -> Rules:
    return replace(
        rules, heartbeat_after=choosing(rules.heartbeat_after, _pick, "{value}, the last entry known to match")
    )


VARIANT: Final = Variant(
    name="never_probes_full_window",
    ids=("V-09",),
    title="Never resends entries when all in flight are lost",
    story=(
        "A leader limits how many AppendEntries can be in flight. If all of them are lost, it only finds out when a "
        "heartbeat is rejected. This leader's heartbeats use matchIndex as prevLogIndex, so they succeed, and it "
        "waits forever. etcd uses the last index that it sent (pull request 14633)."
    ),
    citation="5.3",
    violates=("liveness",),
    smallest_cluster=2,
    rules=_change,
)
