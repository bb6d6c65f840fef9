"""The classification of a difference from Figure 2: its kind, its log entry, and whether it is safe."""

from collections.abc import Sequence

from raft_core.ids import NOBODY, SERVER_NAMES
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    Carrier,
    Message,
    PreVoteReply,
    ProgramMessage,
    RequestVote,
)
from raft_core.node import Node
from raft_core.programs.exchange import Compared, Exchange
from raft_core.programs.requirements import SENT
from raft_core.role import LEADER


def kind_of(row: Compared, exchange: Exchange) -> str:
    """Classify a difference by its input and its value, without the numbers."""
    cause, was_in = exchange.cause, exchange.before.current_term
    if row.what.endswith(SENT):
        return row.what
    if isinstance(cause, Carrier):
        age = "stale " if not isinstance(cause, ProgramMessage) and cause.term < was_in else ""
        input_ = "newer term" if row.what == "currentTerm" and not age else f"{age}{cause.type_name}"
    else:
        input_ = exchange.input_kind
    has_numbers = any(letter.isdigit() for letter in row.yours + row.reference)
    return f"{input_}: {row.what}" if has_numbers else f"{input_}: {row.what} {row.yours}"


def index_of(row: Compared, cause: object) -> int | None:
    """Return the index of the log entry that a difference is about, or None."""
    if row.what in ("commitIndex", "matchIndex"):
        # The first entry that was claimed too early, or the last one that was left out.
        return int(row.reference) + (int(row.yours) > int(row.reference))
    if isinstance(cause, AppendEntries) and row.what == "success":
        return cause.prev_log_index or None
    return row.index


def does_less(row: Compared, cause: object, was: Node, node: Node) -> bool:
    """Return whether the program did less than Figure 2 allows, which cannot break a safety property."""
    if row.what == "commitIndex":
        return was.commit_index <= node.commit_index < int(row.reference)
    if row.what == "matchIndex":
        return int(row.yours) < int(row.reference)
    if row.what == "currentTerm" and isinstance(cause, AppendEntriesReply | PreVoteReply) and was.role.kind != LEADER:
        return node.current_term == was.current_term
    if row.what == "currentTerm":
        return (
            isinstance(cause, RequestVote) and node.current_term == was.current_term and node.voted_for == was.voted_for
        )
    if row.what == "votedFor":
        if isinstance(cause, RequestVote):
            return node.voted_for == was.voted_for != cause.source
        return row.reference == SERVER_NAMES[NOBODY]
    return row.yours == "no" or (row.yours, row.reference) == ("candidate", "leader")


def is_pre_vote(cause: object, was: Node, node: Node, sent: Sequence[Message]) -> bool:
    """Return whether a timeout made a server ask the others before it starts a new term (diss. 9.6)."""
    asks = bool(sent) and not any(isinstance(message, RequestVote) for message in sent)
    return cause is None and node.current_term == was.current_term and asks


def withholds_vote(row: Compared, request: RequestVote) -> bool:
    """Return whether a difference is that only the reference votes for the candidate."""
    return (row.what, row.reference) in (("vote granted", "yes"), ("votedFor", SERVER_NAMES[request.source]))
