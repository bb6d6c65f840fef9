"""The replies that each candidate has received, which show why it wins too early or not at all."""

from collections import defaultdict
from dataclasses import replace

from raft_core.ids import ServerId
from raft_core.messages import PreVoteReply, ProgramMessage, RequestVoteReply
from raft_core.programs.exchange import Deviation, Exchange
from raft_core.quorum import majority
from raft_core.role import CANDIDATE, LEADER


class VoteReplies:
    """The votes of a run. An early win is only explained in a first election, with nothing else to miscount."""

    def __init__(self) -> None:
        self._voters: dict[ServerId, set[ServerId]] = defaultdict(set)
        self._first_terms: dict[ServerId, int] = {}
        self._unclear: set[ServerId] = set()
        # The other servers that have granted their vote, by candidate and term.
        self._granted: dict[tuple[ServerId, int], set[ServerId]] = defaultdict(set)
        # The elections that a candidate hasn't won, although the others' votes alone were a majority.
        self._missed: set[tuple[ServerId, int]] = set()
        self._has_winner = False

    def note(self, exchange: Exchange) -> None:
        """Record an input."""
        node, reply = exchange.after, exchange.cause
        election = node.id, node.current_term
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
            if is_vote and reply.source != node.id and node.configuration.is_voter(reply.source):
                self._granted[election].add(reply.source)
        if node.role.kind == LEADER:
            self._has_winner = True
            self._missed.discard(election)
        elif node.role.kind == CANDIDATE and len(self._granted[election]) >= majority(len(node.configuration.voters)):
            self._missed.add(election)

    def explain_missed_win(self, deviation: Deviation) -> Deviation:
        """Add what to check if a candidate with a majority hasn't become leader. This needs the rest of the run."""
        node = deviation.exchange.after
        if (deviation.row.yours, deviation.row.reference) != ("candidate", "leader"):
            return deviation
        may_lack_own = not self._missed and node.configuration.is_voter(node.id)
        advice = [f"One of these votes is {node.name}'s own."] if may_lack_own else []
        if self._has_winner:
            advice.append("Check that every vote is counted, and that your majority isn't too large.")
        else:
            replies = "If that one is counted, the replies" if may_lack_own else "The replies"
            advice.append(
                f"{replies} seem to have no effect. Check that their handler runs for the message type "
                "RequestVoteReply, and that it counts each granted vote."
            )
        return replace(deviation, clause=" ".join([deviation.clause, *advice]))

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
