"""Log compaction: Figure 13, InstallSnapshot RPC, and when and what a server compacts (7, dissertation 5)."""

from typing import Final

from raft_core.explain import Choice, Clause, Judgement
from raft_core.messages import InstallSnapshot, InstallSnapshotReply
from raft_core.node import Node
from raft_core.rules import markings
from raft_core.snapshot import Snapshot


def contents(node: Node, index: int) -> Snapshot:
    """Return a snapshot of the keys, values, sessions and latest configuration up to the index (7)."""
    configurations = [configuration for at, configuration in node.configurations if at <= index]
    return Snapshot.from_machine(node.machine, index, node.log.term_at(index), configurations[-1])


SNAPSHOT_DUE: Final = Judgement[Node, int](
    "snapshot_due",
    "Does {node.name} take a snapshot?",
    "dissertation 5.1.2",
    ("node", "every"),
    (
        Clause(
            "enough_applied",
            "7",
            "Were enough entries applied since the last one?",
            lambda node, every: node.last_applied - node.snapshot.index >= every,
            "{node.last_applied} - {node.snapshot.index} ≥ {every}",
            "{node.last_applied} - {node.snapshot.index} < {every}",
        ),
    ),
)

SNAPSHOT_INDEX: Final = Choice[Node, None, int](
    "snapshot_index",
    "How much of the log does {node.name}'s snapshot cover?",
    "dissertation 5.1",
    ("node", "_"),
    "7",
    lambda node, _: node.last_applied,
    "up to {value}: applied entries are committed and in the state machine; the log ends at {node.log.last_index}",
)

SNAPSHOT_CONTENTS: Final = Choice[Node, int, Snapshot](
    "snapshot_contents",
    "What's in {node.name}'s snapshot?",
    "dissertation 5.1",
    ("node", "index"),
    "7",
    contents,
    "keys, values, client sessions and the configuration {value.configuration.words}, as of index {index}",
)

NEEDS_SNAPSHOT: Final = Judgement[Node, int](
    "needs_snapshot",
    "Does {node.name} have to send its snapshot?",
    "InstallSnapshot, Figure 13",
    ("node", "prev"),
    (
        Clause(
            "discarded",
            "7",
            "Has the entry before nextIndex been discarded?",
            lambda node, prev: prev < node.log.base_index,
            "prevLogIndex would be {prev}, and the log begins after {node.log.base_index}",
            "prevLogIndex {prev} is still known; the log begins after {node.log.base_index}",
            marks=markings.log_start,
        ),
    ),
)

ACCEPTS_CHUNK: Final = Judgement[Node, InstallSnapshot](
    "accepts_chunk",
    "Does {node.name} store the chunk?",
    "InstallSnapshot, Figure 13",
    ("node", "request"),
    (
        Clause(
            "same_snapshot",
            "7",
            "Does it belong to the snapshot that is being received?",
            lambda node, request: request.offset == 0 or _is_of_same(node, request),
            "the snapshot up to {request.last_included_index}, from term {request.last_included_term}",
            "the stored chunk is from a different snapshot; this snapshot ends at {request.last_included_index}",
            instead=(
                (
                    lambda node, request, same: not same and node.receiving is None,
                    "this chunk begins at offset {request.offset}, and none came before it",
                ),
            ),
        ),
        Clause(
            "offset",
            "7",
            "Does it begin where the last one ended?",
            lambda node, request: request.offset == _stored(node, request),
            "at offset {request.offset}",
            "it begins at offset {request.offset}; an earlier chunk is missing, or this one was already stored",
        ),
    ),
)

INSTALLS_SNAPSHOT: Final = Judgement[Node, InstallSnapshot](
    "installs_snapshot",
    "Does {node.name} install the snapshot?",
    "InstallSnapshot, Figure 13",
    ("node", "request"),
    (
        Clause(
            "ahead",
            "7",
            "Does it contain anything new?",
            lambda node, request: request.last_included_index > node.commit_index,
            "it goes up to {request.last_included_index}, and commitIndex is {node.commit_index}",
            "it ends at {request.last_included_index} and commitIndex is {node.commit_index}, so installing it would "
            "roll back the state",
            instead=(
                (
                    lambda node, request, new: request.last_included_index == node.commit_index,
                    "it ends at {request.last_included_index}, and commitIndex is already there",
                ),
            ),
            marks=markings.snapshot_end,
        ),
    ),
)

RETAINS_ENTRIES: Final = Judgement[Node, InstallSnapshot](
    "retains_entries",
    "Does {node.name} keep its log after the snapshot?",
    "InstallSnapshot, Figure 13",
    ("node", "request"),
    (
        Clause(
            "same_entry",
            "7",
            "Does the log hold the snapshot's last entry?",
            lambda node, request: node.log.term_at(request.last_included_index) == request.last_included_term,
            "index {request.last_included_index} has term {request.last_included_term} in both, so the rest is kept",
            "it lacks index {request.last_included_index} from term {request.last_included_term}, so the log is "
            "discarded",
            marks=markings.snapshot_entries,
        ),
    ),
)

TERM_AFTER_SNAPSHOT: Final = Choice[Node, InstallSnapshot, int](
    "term_after_snapshot",
    "Which term is {node.name} in after the snapshot?",
    "InstallSnapshot, Figure 13",
    ("node", "request"),
    "5.1",
    lambda node, request: node.current_term,
    "still in {value}; the snapshot's last entry is from term {request.last_included_term}",
)

LEAVES_SNAPSHOT_MODE: Final = Judgement[Node, InstallSnapshotReply](
    "leaves_snapshot_mode",
    "Does {node.name} go back to sending entries?",
    "InstallSnapshot, Figure 13",
    ("node", "reply"),
    (
        Clause(
            "installed",
            "7",
            "Does the follower hold the snapshot?",
            lambda node, reply: reply.installed,
            "everything up to {reply.last_included_index}",
            "it's asking for the chunk at offset {reply.next_offset}",
        ),
    ),
)


def _is_of_same(node: Node, request: InstallSnapshot) -> bool:
    stored = node.receiving
    return (
        stored is not None and stored.index == request.last_included_index and stored.term == request.last_included_term
    )


def _stored(node: Node, request: InstallSnapshot) -> int:
    return node.receiving.offset if node.receiving is not None and _is_of_same(node, request) else 0
