"""The replies that each candidate has received, which can prove that its majority is too small."""

from collections import defaultdict
from dataclasses import replace

from raft_core.ids import ServerId
from raft_core.messages import PreVoteReply, ProgramMessage, RequestVoteReply
from raft_core.programs.exchange import Deviation, Exchange
from raft_core.quorum import majority


class VoteReplies:
    """The voters of each server's first election, as long as it has received nothing else that it could miscount."""

    def __init__(self) -> None:
        self._voters: dict[ServerId, set[ServerId]] = defaultdict(set)
        self._first_terms: dict[ServerId, int] = {}
        self._unclear: set[ServerId] = set()

    def note(self, exchange: Exchange) -> None:
        """Record an input."""
        node, reply = exchange.after, exchange.cause
        if (
            node.role_name != "follower"
            and self._first_terms.setdefault(node.id, node.current_term) != node.current_term
        ):
            self._unclear.add(node.id)
        if isinstance(reply, RequestVoteReply | PreVoteReply | ProgramMessage):
            is_vote = isinstance(reply, RequestVoteReply) and reply.vote_granted and reply.term == node.current_term
            if not is_vote or reply.source in (node.id, *self._voters[node.id]):
                self._unclear.add(node.id)
            self._voters[node.id].add(reply.source)

    def explain_early_win(self, deviation: Deviation) -> Deviation:
        """Return a win that lacks one vote with the size of a majority as its cause, if nothing else explains it."""
        node = deviation.exchange.after
        size, votes = len(node.configuration.voters), len(self._voters[node.id]) + 1
        if node.id in self._unclear or node.configurations[-1][0] or votes + 1 != majority(size):
            return deviation
        headline = f"{node.name} became leader with {votes} vote{'s' * (votes > 1)}, and needs {votes + 1}."
        rule = (
            f"Your majority is one too small, or {node.name} counts its own vote twice. A majority is more than half "
            f"of all servers, including {node.name}, so it's {votes + 1} of {size} (5.2)."
        )
        return replace(deviation, clause=rule, headline=headline)
