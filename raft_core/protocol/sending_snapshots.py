"""The leader's side of InstallSnapshot (7, Figure 13): chunks in order, one at a time."""

from raft_core.event import SnapshotStarted
from raft_core.ids import ServerId
from raft_core.messages import InstallSnapshot
from raft_core.reaction import Reaction
from raft_core.role import SNAPSHOT, Leader


def send_snapshot(reaction: Reaction, leader: Leader, peer: ServerId) -> None:
    """Send the next snapshot chunk, starting a transfer if needed. Each heartbeat repeats an unanswered chunk."""
    node, progress = reaction.node, leader.change(peer)
    snapshot = progress.snapshot
    if progress.mode != SNAPSHOT or snapshot is None:
        snapshot = progress.snapshot = node.snapshot
        progress.mode, progress.snapshot_offset = SNAPSHOT, 0
        progress.inflight, progress.probe_outstanding = (), False
        reaction.events.append(SnapshotStarted(node.id, peer, snapshot.index))
    offset, pairs = progress.snapshot_offset, snapshot.pairs
    until = offset + reaction.options.snapshot_chunk
    done = until >= len(pairs)
    reaction.send(
        InstallSnapshot(
            node.id,
            peer,
            node.current_term,
            snapshot.index,
            snapshot.term,
            offset,
            pairs[offset:until],
            snapshot.sessions if done else {},
            snapshot.configuration,
            done,
            leader.round,
        )
    )
