"""Log compaction (7, dissertation 5): taking a snapshot, and InstallSnapshot (Figure 13)."""

from raft_core.event import MatchAdvanced, SnapshotChunkStored, SnapshotInstalled, SnapshotTaken, TermChanged
from raft_core.log import Log
from raft_core.messages import InstallSnapshot, InstallSnapshotReply
from raft_core.node import Node
from raft_core.protocol.commit import advance_commit
from raft_core.protocol.configurations import adopt, announce_restored
from raft_core.protocol.replication import follow, is_from_before_removal, note_acknowledgement, send_what_is_due
from raft_core.protocol.sending_snapshots import send_snapshot
from raft_core.protocol.terms import observe_term
from raft_core.reaction import Reaction
from raft_core.role import PROBE, SNAPSHOT, Leader, PeerProgress
from raft_core.snapshot import Incoming, Snapshot


def snapshot_if_due(reaction: Reaction) -> None:
    """Take a snapshot if `snapshot_every` entries were applied since the last one (dissertation 5.1.2)."""
    if reaction.rules.snapshot_due.holds(reaction.node, reaction.options.snapshot_every):
        take_snapshot(reaction, None)


def take_snapshot(reaction: Reaction, _: None) -> None:
    """Take a snapshot, and discard the entries that it covers, except for the trailing ones (7)."""
    node = reaction.node
    index = reaction.rules.snapshot_index.pick(node, None)
    base = max(node.log.base_index, index - reaction.options.snapshot_trailing)
    # The log ends before `base` only if applied entries were overwritten, after a safety violation.
    if index <= node.snapshot.index or base > node.log.last_index or not knows_members(node, index):
        return
    snapshot = reaction.rules.snapshot_contents.pick(node, index)
    node.snapshot = snapshot
    node.is_dirty = True
    reaction.events.append(SnapshotTaken(node.id, snapshot.index, snapshot.term))
    _drop_configurations_before(node, snapshot)
    if index > node.last_applied:
        node.commit_index, node.last_applied = max(index, node.commit_index), index
        node.machine = snapshot.machine()
    node.change_log().discard_until(base)


def knows_members(node: Node, index: int) -> bool:
    """Return whether a server knows the configuration at an index, which a snapshot must include (7).

    An added server does not until the entry that adds it commits, because the initial configuration is in no log.
    """
    return any(configuration.members for at, configuration in node.configurations if at <= index)


def on_install_snapshot(reaction: Reaction, request: InstallSnapshot) -> None:
    """Store a chunk, and install the snapshot after the last one (Figure 13, receiver implementation)."""
    node = reaction.node
    if request.term > node.current_term:
        observe_term(reaction, request)
    if request.term < node.current_term:
        _reply(reaction, request, 0, installed=False)
        return
    follow(reaction, request)
    if request.last_included_index <= node.commit_index and not reaction.rules.installs_snapshot.holds(node, request):
        node.receiving = None
        _reply(reaction, request, 0, installed=True)
        return
    if reaction.rules.accepts_chunk.holds(node, request):
        _store(reaction, request)
        if request.done:
            _install(reaction, request)
            _reply(reaction, request, 0, installed=True)
            return
    stored = node.receiving
    is_same = stored is not None and stored.index == request.last_included_index
    _reply(reaction, request, stored.offset if stored is not None and is_same else 0, installed=False)


def on_install_snapshot_reply(reaction: Reaction, reply: InstallSnapshotReply) -> None:
    """Send the next chunk, or go back to entries when the follower holds the snapshot (7)."""
    node = reaction.node
    if reply.term > node.current_term:
        observe_term(reaction, reply)
    role = node.role
    if not isinstance(role, Leader) or reply.source not in role.progress or reply.term != node.current_term:
        return
    if is_from_before_removal(reaction, reply):
        return
    progress = role.change(reply.source)
    note_acknowledgement(reaction, progress, reply.round)
    if reply.installed:
        _match(reaction, progress, reply)
    snapshot = progress.snapshot
    if progress.mode != SNAPSHOT or snapshot is None or snapshot.index != reply.last_included_index:
        return
    if reaction.rules.leaves_snapshot_mode.holds(node, reply):
        progress.mode, progress.snapshot, progress.snapshot_offset = PROBE, None, 0
        progress.next_index = progress.match_index + 1
        send_what_is_due(reaction, role, reply.source)
    elif not reply.installed and reply.next_offset != progress.snapshot_offset:
        progress.snapshot_offset = reply.next_offset
        send_snapshot(reaction, role, reply.source)


def _store(reaction: Reaction, request: InstallSnapshot) -> None:
    node = reaction.node
    before = node.receiving.pairs if node.receiving is not None and request.offset else ()
    pairs = (*before, *request.pairs)
    index, term = request.last_included_index, request.last_included_term
    node.receiving = Incoming(request.source, index, term, pairs)
    reaction.events.append(SnapshotChunkStored(node.id, request.source, index, len(pairs)))


def _install(reaction: Reaction, request: InstallSnapshot) -> None:
    """Load the snapshot's state, and keep the later entries or discard the whole log (steps 5 to 8).

    In the paper, step 6 also keeps the state machine. Here the snapshot is ahead of lastApplied, so loading it gives
    the same state as applying the log up to its index.
    """
    node, received = reaction.node, reaction.node.receiving
    pairs = received.pairs if received is not None else ()
    index, term = request.last_included_index, request.last_included_term
    snapshot = Snapshot(index, term, dict(pairs), request.sessions, request.configuration)
    keeps = reaction.rules.retains_entries.holds(node, request)
    term_before, node.current_term = (
        node.current_term,
        reaction.rules.term_after_snapshot.pick(node, request),
    )
    if node.current_term != term_before:
        reaction.events.append(TermChanged(node.id, term_before, node.current_term))
    reaction.events.append(SnapshotInstalled(node.id, request.source, index, term, keeps))
    node.snapshot, node.receiving = snapshot, None
    if keeps and node.log.base_index <= index <= node.log.last_index:
        _drop_configurations_before(node, snapshot)
        base = max(node.log.base_index, index - reaction.options.snapshot_trailing)
        node.change_log().discard_until(base)
    else:
        node.durable_index = min(node.durable_index, node.commit_index)
        node.log = Log(index, term)
        node.configurations = ((index, snapshot.configuration),)
    node.commit_index = node.last_applied = index
    node.machine = snapshot.machine()
    node.is_dirty = True
    reaction.commit_advanced = True
    before = node.configuration
    adopt(reaction)
    if node.configuration != before:
        announce_restored(reaction)


def _drop_configurations_before(node: Node, snapshot: Snapshot) -> None:
    """Keep the snapshot's configuration, and those after it."""
    later = [placed for placed in node.configurations if placed[0] > snapshot.index]
    node.configurations = ((snapshot.index, snapshot.configuration), *later)


def _match(reaction: Reaction, progress: PeerProgress, reply: InstallSnapshotReply) -> None:
    if reply.last_included_index > progress.match_index:
        progress.match_index = reply.last_included_index
        progress.next_index = max(progress.next_index, progress.match_index + 1)
        reaction.events.append(MatchAdvanced(reaction.node.id, reply.source, progress.match_index))
        if progress.match_index > reaction.node.commit_index:
            advance_commit(reaction)


def _reply(reaction: Reaction, request: InstallSnapshot, next_offset: int, *, installed: bool) -> None:
    reaction.send_when_durable(
        InstallSnapshotReply(
            reaction.node.id,
            request.source,
            reaction.node.current_term,
            request.last_included_index,
            next_offset,
            installed,
            request.round,
        )
    )
