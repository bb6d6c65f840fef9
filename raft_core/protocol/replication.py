"""Log replication (5.3): a leader makes the followers' logs equal to its own."""

from raft_core.event import EntriesAppended, EntriesRejected, EntriesTruncated, MatchAdvanced
from raft_core.ids import ServerId
from raft_core.log import CONFIGURATION, Entry
from raft_core.messages import AppendEntries, AppendEntriesReply, InstallSnapshot, InstallSnapshotReply
from raft_core.protocol.commit import advance_commit, commit_until
from raft_core.protocol.configurations import forget_entries, note_entry
from raft_core.protocol.reasons import Because
from raft_core.protocol.sending_snapshots import send_snapshot
from raft_core.protocol.terms import observe_term
from raft_core.reaction import Reaction
from raft_core.role import PROBE, REPLICATE, SNAPSHOT, Follower, Leader, PeerProgress
from raft_core.rules.leaders import FollowerRefusal
from raft_core.rules.membership import AnsweredRound


def append_as_leader(reaction: Reaction, entry: Entry) -> int:
    """Append an entry to the leader's log, and return its index."""
    node = reaction.node
    node.change_log().append(entry)
    node.is_dirty = True
    index = node.log.last_index
    reaction.events.append(EntriesAppended(node.id, index, index, entry.term))
    note_entry(reaction, index, entry)
    return index


def truncate(reaction: Reaction, keep: int) -> None:
    """Remove all entries after an index from the server's log (5.3)."""
    node = reaction.node
    if keep < node.log.last_index:
        reaction.events.append(EntriesTruncated(node.id, keep + 1, node.log.last_index))
        node.change_log().keep_until(keep)
        node.durable_index = min(node.durable_index, keep)
        node.is_dirty = True
        forget_entries(reaction, keep)


def broadcast(reaction: Reaction) -> None:
    """Send each peer its missing entries, as far as flow control allows."""
    role = reaction.node.role
    if isinstance(role, Leader):
        for peer in role.progress:
            send_what_is_due(reaction, role, peer)


def send_what_is_due(reaction: Reaction, leader: Leader, peer: ServerId) -> None:
    """Send entries to a peer while some are due and the window has room (dissertation 10.2.2)."""
    last_index = reaction.node.log.last_index
    progress = leader.progress[peer]
    if progress.next_index <= last_index:
        progress = leader.change(peer)
    while progress.next_index <= last_index:
        if progress.mode == SNAPSHOT or (progress.mode == PROBE and progress.probe_outstanding):
            return
        if progress.mode == REPLICATE and len(progress.inflight) >= reaction.options.max_inflight:
            return
        before = progress.next_index
        send_entries(reaction, leader, peer)
        if progress.mode != REPLICATE or progress.next_index == before:
            return


def send_entries(reaction: Reaction, leader: Leader, peer: ServerId) -> None:
    """Send one AppendEntries, with as many entries from nextIndex as fit. With none, it is a heartbeat (5.2)."""
    node, progress = reaction.node, leader.change(peer)
    prev = progress.next_index - 1
    if progress.mode == SNAPSHOT or (
        prev <= node.log.base_index > 0 and reaction.rules.needs_snapshot.holds(node, prev)
    ):
        send_snapshot(reaction, leader, peer)
        return
    has_room = progress.mode == PROBE or len(progress.inflight) < reaction.options.max_inflight
    entries: list[Entry] = []
    if not has_room:
        prev = reaction.rules.heartbeat_after.pick(node, peer)
    elif node.log.base_index <= prev < node.log.last_index:
        entries = node.log.entries(prev + 1, prev + reaction.options.max_append_entries)
    prev_term = max(0, node.log.term_at(prev))
    request = AppendEntries(node.id, peer, node.current_term, prev, prev_term, entries, node.commit_index, leader.round)
    if reaction.options.parallel_disk:
        reaction.send(request)
    else:
        reaction.send_when_durable(request)
    if progress.mode == PROBE:
        progress.probe_outstanding = True
    elif entries:
        progress.next_index += len(entries)
        progress.inflight = (*progress.inflight, prev + len(entries))
    progress.match_index = reaction.rules.match_index_when_sent.pick(node, request)


def send_heartbeat(reaction: Reaction, leader: Leader, peer: ServerId) -> None:
    """Send a heartbeat (5.2) with the peer's missing entries, unless they are waiting for the leader's disk."""
    node = reaction.node
    if reaction.options.parallel_disk or node.is_durable or not reaction.rules.sends_heartbeat_first.holds(node, peer):
        send_entries(reaction, leader, peer)
        return
    prev = leader.progress[peer].match_index
    prev_term = max(0, node.log.term_at(prev))
    reaction.send(AppendEntries(node.id, peer, node.current_term, prev, prev_term, [], node.commit_index, leader.round))


def on_append_entries(reaction: Reaction, request: AppendEntries) -> None:
    """Accept a leader's entries, or report where the logs conflict (Figure 2, AppendEntries RPC)."""
    node = reaction.node
    if request.term > node.current_term:
        observe_term(reaction, request)
    accepted = reaction.rules.accepts_entries.holds(node, request)
    if accepted or request.term == node.current_term:
        follow(reaction, request)
    elif not reaction.rules.answers_old_leader.holds(node, request):
        return
    if not accepted:
        rejected = EntriesRejected(node.id, request.source, request.prev_log_index, request.prev_log_term)
        refusal = _refusal(reaction, request)
        rejected.set_objection(reaction.rules.accepts_entries.objection(node, request), refusal)
        reaction.events.append(rejected)
        reaction.send_when_durable(refusal)
        return
    if reaction.rules.compares_log.holds(node, request):
        _merge(reaction, request)
    acknowledged = reaction.rules.acknowledged_index.pick(node, request)
    commit_until(reaction, reaction.rules.follower_commit_index.pick(node, request))
    reply = AppendEntriesReply(
        node.id, request.source, node.current_term, True, request.prev_log_index, acknowledged, 0, 0, request.round
    )
    reaction.send_when_durable(reply)


def follow(reaction: Reaction, request: AppendEntries | InstallSnapshot) -> None:
    """Recognize the sender as this term's leader, and restart the election timer (5.2)."""
    node = reaction.node
    if isinstance(node.role, Leader):
        reaction.step_down(Because.other_leader, node.current_term)
    elif not isinstance(node.role, Follower):
        reaction.step_down(Because.recognizes_leader, node.current_term)
    if node.leader_id != request.source:
        node.leader_id = request.source
        if isinstance(request, AppendEntries):
            vote = reaction.rules.vote_under_leader.pick(node, request)
            node.is_dirty = node.is_dirty or vote != node.voted_for
            node.voted_for = vote
    node.leader_heard_at_us = reaction.now_us
    reaction.arm_election_timer()


def _merge(reaction: Reaction, request: AppendEntries) -> None:
    node = reaction.node
    merged = reaction.rules.merged_log.pick(node, request)
    if merged.keep < node.log.last_index:
        truncate(reaction, max(node.log.base_index, merged.keep))
    added = request.entries[merged.skip :]
    if added:
        log = node.change_log()
        keep = log.last_index
        for entry in added:
            log.append(entry)
        reaction.events.append(EntriesAppended(node.id, keep + 1, log.last_index, log.last_term))
        node.is_dirty = True
        for index, entry in enumerate(added, keep + 1):
            if entry.kind == CONFIGURATION:
                note_entry(reaction, index, entry)


def _refusal(reaction: Reaction, request: AppendEntries) -> AppendEntriesReply:
    """Build a refusal that points to the first entry of the conflicting term, or past the log's end (5.3)."""
    node, log = reaction.node, reaction.node.log
    conflict_term, conflict_index = 0, log.last_index + 1
    if request.prev_log_index <= log.last_index:
        conflict_term = max(0, log.term_at(request.prev_log_index))
        conflict_index = log.first_index_of_term(request.prev_log_index)
    return AppendEntriesReply(
        node.id,
        request.source,
        node.current_term,
        False,
        request.prev_log_index,
        0,
        conflict_term,
        conflict_index,
        request.round,
    )


def on_append_entries_reply(reaction: Reaction, reply: AppendEntriesReply) -> None:
    """Advance a follower's matchIndex on success, or back up its nextIndex on refusal (Figure 2, leaders)."""
    node = reaction.node
    if reply.term > node.current_term:
        observe_term(reaction, reply)
    if is_from_before_removal(reaction, reply):
        return
    role = node.role
    counts = reaction.rules.counts_as_match.holds(node, reply)
    if not isinstance(role, Leader) or reply.source not in role.progress:
        return
    progress = role.change(reply.source)
    if reply.term == node.current_term:
        note_acknowledgement(reaction, progress, reply.round)
    if counts:
        _advance_match(reaction, role, progress, reply)
    elif reply.term == node.current_term and not reply.success:
        _go_back(reaction, role, progress, reply)


def is_from_before_removal(reaction: Reaction, reply: AppendEntriesReply | InstallSnapshotReply) -> bool:
    """Return whether a leader ignores a reply, because it has removed and added its sender since the request."""
    node, role = reaction.node, reaction.node.role
    if not isinstance(role, Leader) or reply.source not in role.removed_in_round:
        return False
    if reply.source not in role.progress or reply.term != node.current_term:
        return False
    return not reaction.rules.trusts_returned_member.holds(node, AnsweredRound(reply.source, reply.round))


def note_acknowledgement(reaction: Reaction, progress: PeerProgress, round_: int) -> None:
    """Record that a peer answered a heartbeat round in this term (dissertation 6.2, 6.4)."""
    progress.heard_at_us = reaction.now_us
    if round_ > progress.acknowledged_round:
        progress.acknowledged_round = round_


def _advance_match(reaction: Reaction, leader: Leader, progress: PeerProgress, reply: AppendEntriesReply) -> None:
    progress.probe_outstanding = False
    match = reaction.rules.match_index.pick(reaction.node, reply)
    if progress.inflight:
        progress.inflight = tuple([last for last in progress.inflight if last > match])
    if match != progress.match_index:
        reaction.events.append(MatchAdvanced(reaction.node.id, reply.source, match))
        progress.match_index = match
    if progress.next_index != reply.match_index + 1:
        progress.next_index = reaction.rules.next_index_after_success.pick(reaction.node, reply)
    if progress.mode == PROBE:
        progress.mode = REPLICATE
    if match > reaction.node.commit_index:
        advance_commit(reaction)
    if progress.next_index <= reaction.node.log.last_index:
        send_what_is_due(reaction, leader, reply.source)


def _go_back(reaction: Reaction, leader: Leader, progress: PeerProgress, reply: AppendEntriesReply) -> None:
    """Retry immediately from an earlier index, unless the refusal is stale."""
    if not reaction.rules.heeds_refusal.holds(reaction.node, FollowerRefusal(reply, progress)):
        return
    next_index = reaction.rules.next_index_after_conflict.pick(reaction.node, reply)
    progress.next_index = max(progress.match_index + 1, next_index)
    progress.mode = PROBE
    progress.inflight = ()
    progress.probe_outstanding = False
    send_entries(reaction, leader, reply.source)
