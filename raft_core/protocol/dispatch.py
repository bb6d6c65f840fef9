"""Dispatch of messages and commits to their handlers."""

from raft_core.event import CandidateIgnored
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
    Message,
    PreVote,
    PreVoteReply,
    ReadIndex,
    ReadIndexReply,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
)
from raft_core.protocol.configurations import adopt_committed
from raft_core.protocol.election import on_request_vote, on_request_vote_reply
from raft_core.protocol.leadership import go_on_with_transfer, on_timeout_now
from raft_core.protocol.membership import finish_change
from raft_core.protocol.pre_votes import approach, on_pre_vote, on_pre_vote_reply
from raft_core.protocol.reads import (
    confirm_reads,
    find_indices,
    on_read_index,
    on_read_index_reply,
    serve_follower_reads,
)
from raft_core.protocol.replication import on_append_entries, on_append_entries_reply
from raft_core.protocol.snapshots import on_install_snapshot, on_install_snapshot_reply, snapshot_if_due
from raft_core.reaction import Reaction
from raft_core.role import Leader


def receive(reaction: Reaction, message: Message) -> None:
    """Pass a message to its handler."""
    if isinstance(message, AppendEntries):
        on_append_entries(reaction, message)
    elif isinstance(message, AppendEntriesReply):
        on_append_entries_reply(reaction, message)
        _after_acknowledgement(reaction)
    elif isinstance(message, RequestVote):
        if _is_heard(reaction, message):
            on_request_vote(reaction, message)
    elif isinstance(message, RequestVoteReply):
        on_request_vote_reply(reaction, message)
    else:
        _receive_in_practice(reaction, message)


def after_commit(reaction: Reaction) -> None:
    """Continue membership changes, reads and snapshots after the commit index has advanced."""
    node, role = reaction.node, reaction.node.role
    if len(node.configurations) > 1:
        adopt_committed(reaction)
    if isinstance(role, Leader):
        finish_change(reaction)
        if role.reads:
            find_indices(reaction)
            confirm_reads(reaction)
    if node.reads:
        serve_follower_reads(reaction)
    if reaction.options.snapshot_every:
        snapshot_if_due(reaction)


def _receive_in_practice(reaction: Reaction, message: Message) -> None:
    if isinstance(message, PreVote):
        on_pre_vote(reaction, message)
    elif isinstance(message, PreVoteReply):
        on_pre_vote_reply(reaction, message)
    elif isinstance(message, InstallSnapshot):
        on_install_snapshot(reaction, message)
    elif isinstance(message, InstallSnapshotReply):
        on_install_snapshot_reply(reaction, message)
        _after_acknowledgement(reaction)
    elif isinstance(message, TimeoutNow):
        on_timeout_now(reaction, message)
    elif isinstance(message, ReadIndex):
        on_read_index(reaction, message)
    elif isinstance(message, ReadIndexReply):
        on_read_index_reply(reaction, message)


def _after_acknowledgement(reaction: Reaction) -> None:
    """Confirm reads and continue a leadership transfer after a follower's reply."""
    role = reaction.node.role
    if isinstance(role, Leader):
        if role.reads:
            confirm_reads(reaction)
        if role.transfer_to:
            go_on_with_transfer(reaction)


def _is_heard(reaction: Reaction, request: RequestVote) -> bool:
    """Return whether to process a vote request. A server with a live leader ignores it (4.2.3)."""
    if not reaction.options.leader_stickiness:
        return True
    if reaction.rules.hears_candidate.holds(reaction.node, approach(reaction, request)):
        return True
    reaction.events.append(CandidateIgnored(reaction.node.id, request.source, request.term))
    return False
