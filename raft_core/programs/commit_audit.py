"""Checks of commitIndex at the inputs for which the reference computes none, such as a restart or a vote."""

from collections.abc import Iterator
from typing import Final

from raft_core.ids import ServerId
from raft_core.messages import AppendEntries, AppendEntriesReply
from raft_core.node import Node
from raft_core.programs.exchange import Compared, Exchange
from raft_core.role import LEADER

NEVER_DECREASES: Final = "commitIndex must never decrease (Figure 2, State)."
_AT_START: Final = (
    "A saved entry isn't necessarily committed. A server starts with commitIndex at 0 or at its snapshot, unless it "
    "has saved commitIndex too (Figure 2, State)."
)
_AS_NEW_LEADER: Final = (
    "A new leader has no acknowledgments yet, so every matchIndex is 0, and its own copy isn't a majority (5.3)."
)


class CommitAudit:
    """The highest commitIndex that each server has reported, in this or an earlier process."""

    def __init__(self) -> None:
        self._highest: dict[ServerId, int] = {}

    def check(self, exchange: Exchange) -> Iterator[Compared]:
        """Record an answer, and yield its commitIndex if nothing that the server knows can justify it."""
        was, node = exchange.before, exchange.after
        commit, highest = node.commit_index, self._highest.get(node.id, 0)
        self._highest[node.id] = max(highest, commit)
        if exchange.moment.starts:
            # The only voter may elect itself and commit its log as it starts.
            if commit > max(highest, node.snapshot.index) and node.role.kind != LEADER:
                yield Compared("commitIndex", str(commit), str(node.snapshot.index), rule=_AT_START)
        elif commit < was.commit_index:
            if not isinstance(exchange.cause, AppendEntries | AppendEntriesReply):
                yield Compared("commitIndex", str(commit), str(was.commit_index), rule=NEVER_DECREASES)
        elif commit > was.commit_index and _has_won_votes(was, node):
            yield Compared("commitIndex", str(commit), str(was.commit_index), rule=_AS_NEW_LEADER)


def _has_won_votes(was: Node, node: Node) -> bool:
    """Return whether a candidate has become the leader of a cluster in which it is no majority by itself."""
    has_won = was.role.kind != LEADER and node.role.kind == LEADER and was.current_term == node.current_term
    return has_won and len(node.configuration.voters) > 1
