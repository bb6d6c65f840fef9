"""Figure 2, AppendEntries RPC, receiver implementation."""

from typing import Final

from raft_core.explain import Choice, Clause, Judgement
from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.log import ABSENT
from raft_core.messages import AppendEntries
from raft_core.node import Node
from raft_core.rules import markings
from raft_core.rules.objections import Objections, because
from raft_core.rules.request_vote import old_term


class Merge:
    """A log update: keep the entries up to `keep`, then append the request's entries after the first `skip`."""

    __slots__ = ("keep", "skip")

    def __init__(self, keep: int, skip: int) -> None:
        self.keep = keep
        self.skip = skip

    def __str__(self) -> str:
        return f"up to {self.keep}, and the new entries after the first {self.skip}"


def _prev_log_term_matches(node: Node, request: AppendEntries) -> bool:
    return node.log.term_at(request.prev_log_index) in (request.prev_log_term, ABSENT)


def merge(node: Node, request: AppendEntries) -> Merge:
    """Remove only conflicting entries, and append the new ones (steps 3 and 4).

    A late or repeated request therefore never shortens the log (5.3).
    """
    log, index = node.log, request.prev_log_index
    for skip, entry in enumerate(request.entries):
        # Entries covered by a snapshot are committed, so they match (7).
        if log.term_at(index + 1) != entry.term and index >= log.base_index:
            return Merge(index, skip)
        index += 1
    return Merge(log.last_index, len(request.entries))


ANSWERS_OLD_LEADER: Final = Judgement[Node, AppendEntries](
    "answers_old_leader",
    "Does {node.name} answer?",
    "AppendEntries, Figure 2",
    ("node", "request"),
    (
        Clause(
            "always",
            "5.1",
            "Must an outdated leader learn about the newer term?",
            lambda node, request: True,
            "{node.name} is in term {node.current_term} and replies with that term",
            "{node.name} stays silent",
        ),
    ),
)

ACCEPTS_ENTRIES: Final = Judgement[Node, AppendEntries](
    "accepts_entries",
    "Does {node.name} accept the entries?",
    "AppendEntries, Figure 2",
    ("node", "request"),
    (
        Clause(
            "current_term",
            "5.1",
            "Is the leader's term current?",
            lambda node, request: request.term >= node.current_term,
            "{request.term} ≥ {node.current_term}",
            "{request.term} < {node.current_term}: a leader from an older term is no longer the leader",
            objection=old_term,
            marks=markings.terms,
        ),
        Clause(
            "prev_log_index",
            "5.3",
            "Does the log reach prevLogIndex?",
            lambda node, request: request.prev_log_index <= node.log.last_index,
            "prevLogIndex {request.prev_log_index} ≤ last index {node.log.last_index}",
            "prevLogIndex {request.prev_log_index} > last index {node.log.last_index}: entries are missing in between",
            objection=lambda node, request: because(
                Objections.missing_entry, server=node.name, index=request.prev_log_index
            ),
            marks=markings.log_length,
        ),
        Clause(
            "prev_log_term",
            "5.3",
            "Does the entry at prevLogIndex have prevLogTerm?",
            _prev_log_term_matches,
            "the entry at {request.prev_log_index} has prevLogTerm {request.prev_log_term}",
            "the entry at {request.prev_log_index} doesn't have prevLogTerm {request.prev_log_term}",
            objection=lambda node, request: because(
                Objections.other_entry, server=node.name, index=request.prev_log_index, term=request.prev_log_term
            ),
            instead=(
                (lambda node, request, same: request.prev_log_index == 0, "nothing comes before the first entry"),
                (
                    lambda node, request, same: request.prev_log_index < node.log.base_index,
                    "index {request.prev_log_index} is in its snapshot: it's committed, so it's the same everywhere",
                ),
                (
                    lambda node, request, same: request.prev_log_index > node.log.last_index,
                    "its log ends at {node.log.last_index}, so there is nothing to compare",
                ),
            ),
            marks=markings.previous_entries,
        ),
    ),
)

VOTE_UNDER_LEADER: Final = Choice[Node, AppendEntries, ServerId](
    "vote_under_leader",
    "What happens to {node.name}'s vote now that it knows the leader?",
    "RequestVote, Figure 2",
    ("node", "request"),
    "5.2",
    lambda node, request: node.voted_for,
    "it stays with {node.voted_for_name}: a vote is binding for all of term {node.current_term}",
    words=server_name,
    instead=((lambda node, request, vote: vote == NOBODY, "nothing: it hasn't voted in term {node.current_term}"),),
)

COMPARES_LOG: Final = Judgement[Node, AppendEntries](
    "compares_log",
    "Does {node.name} compare its log with the request?",
    "AppendEntries, Figure 2",
    ("node", "request"),
    (
        Clause(
            "has_entries",
            "5.3",
            "Does the request contain entries?",
            lambda node, request: bool(request.entries),
            "it contains entries after index {request.prev_log_index}",
            "it's a heartbeat, which leaves the log unchanged",
        ),
    ),
)

MERGED_LOG: Final = Choice[Node, AppendEntries, Merge](
    "merged_log",
    "What happens to {node.name}'s log?",
    "AppendEntries, Figure 2",
    ("node", "request"),
    "5.3",
    merge,
    "it's all kept, and the new entries are appended after index {value.keep}",
    instead=(
        (
            lambda node, request, merged: merged.keep < node.log.last_index,
            "it's kept up to {value.keep}; the rest, up to {node.log.last_index}, conflicts with the new entries",
        ),
        (
            lambda node, request, merged: merged.skip == len(request.entries),
            "it's unchanged: it already has the new entries",
        ),
    ),
    marks=lambda node, request, merged: markings.new_entries(node, request, merged.skip + 1),
)

ACKNOWLEDGED_INDEX: Final = Choice[Node, AppendEntries, int](
    "acknowledged_index",
    "Which index does {node.name} acknowledge?",
    "AppendEntries, Figure 2",
    ("node", "request"),
    "5.3",
    lambda node, request: request.prev_log_index + len(request.entries),
    "up to {value}, the last entry that the request covers; its own log ends at {node.log.last_index}",
)

FOLLOWER_COMMIT_INDEX: Final = Choice[Node, AppendEntries, int](
    "follower_commit_index",
    "How much of {node.name}'s log is committed?",
    "AppendEntries, Figure 2",
    ("node", "request"),
    "5.3",
    lambda node, request: max(
        node.commit_index, min(request.leader_commit, request.prev_log_index + len(request.entries))
    ),
    "up to {value}: leaderCommit is {request.leader_commit}, and the entries are known to match the leader's up to "
    "{request.last_index}",
    instead=(
        (
            lambda node, request, value: value == node.commit_index,
            "up to {value}, as before: leaderCommit is {request.leader_commit}",
        ),
    ),
    marks=markings.commit_limits,
)
