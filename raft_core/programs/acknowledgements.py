"""The replies that each leader has received. A program does not report matchIndex, so this is the only record."""

from collections import defaultdict
from collections.abc import Mapping

from raft_core.ids import SERVER_NAMES, ServerId, server_names
from raft_core.messages import AppendEntries, AppendEntriesReply, InstallSnapshotReply, ProgramMessage
from raft_core.node import Node
from raft_core.programs.commit_audit import NEVER_DECREASES
from raft_core.programs.departures import explain_follower_commit
from raft_core.programs.exchange import Compared, Exchange
from raft_core.programs.program_messages import acknowledged_index
from raft_core.quorum import majority
from raft_core.role import LEADER


class Acknowledgements:
    """The successful replies to entries and snapshots in a run, and what they say about a wrong commitIndex."""

    def __init__(self) -> None:
        # The matchIndex of each follower, by leader and term.
        self._match: dict[tuple[ServerId, int], dict[ServerId, int]] = defaultdict(dict)
        # The successful replies of earlier terms, by the leader that received them and its term.
        self._stale: dict[tuple[ServerId, int], list[AppendEntriesReply]] = defaultdict(list)
        # The leaders, terms and followers with a reply that may have acknowledged more than `_match` has.
        self._unclear: set[tuple[ServerId, int, ServerId]] = set()
        self._names_indices = False
        # The last index of each leader when it was elected, by leader and term.
        self._elected_with: dict[tuple[ServerId, int], int] = {}

    def match_of(self, node: Node) -> dict[ServerId, int]:
        """Return a server's matchIndex values in its current term. Later replies change them."""
        return self._match[node.id, node.current_term]

    def note(self, exchange: Exchange) -> None:
        """Record an input."""
        was, node, reply = exchange.before, exchange.after, exchange.cause
        if node.role.kind == LEADER:
            self._elected_with.setdefault((node.id, node.current_term), node.log.last_index)
        if isinstance(reply, ProgramMessage) and was.role.kind == LEADER:
            self._unclear.add((was.id, was.current_term, reply.source))
        if not isinstance(reply, AppendEntriesReply | InstallSnapshotReply):
            return
        index = acknowledged_index(reply)
        if isinstance(reply, AppendEntriesReply) and index:
            self._names_indices = True
            if reply.term < was.current_term:
                self._stale[was.id, was.current_term].append(reply)
        if reply.term != was.current_term or index == 0:
            return
        # The replies to snapshots alone would pass for all that the leader knows.
        if index is None or not self._names_indices:
            self._unclear.add((was.id, was.current_term, reply.source))
        else:
            match = self.match_of(was)
            match[reply.source] = max(match.get(reply.source, 0), index)

    def explain_commit(self, exchange: Exchange) -> str:
        """Return the rule that a wrong commitIndex breaks, or "" if the reference's own clause says it best."""
        was, node = exchange.before, exchange.after
        if isinstance(exchange.cause, AppendEntries):
            return explain_follower_commit(exchange, exchange.cause)
        if node.commit_index < was.commit_index:
            return NEVER_DECREASES
        key, index = (was.id, was.current_term), node.commit_index
        if not max(was.commit_index, node.log.base_index) < index <= node.log.last_index:
            return ""
        if (term := node.log.term_at(index)) != was.current_term:
            return (
                f"Entry {index} is from term {term}. A leader counts replicas only for its own term's entries (5.4.2)."
            )
        for reply in self._stale.get(key, ()):
            if reply.match_index >= index > self._match[key].get(reply.source, 0):
                was_counted = reply.source in self._find_earlier_copies(was, index)
                also = " It also sets every matchIndex to 0 after each election." if was_counted else ""
                return (
                    f"{SERVER_NAMES[reply.source]} acknowledged index {index} only in term {reply.term}, for a "
                    f"different entry. A leader ignores replies from earlier terms (5.1).{also}"
                )
        initial = "A new leader sets every matchIndex to 0, not to its last index (Figure 2, State)."
        initial = initial if index <= self._elected_with.get(key, 0) else ""
        if not _lacks_one_copy(node, self._match[key]):
            return initial
        if peers := self._find_earlier_copies(was, index):
            return (
                f"{SERVER_NAMES[peers[0]]} acknowledged index {index} only when {node.name} was leader of an earlier "
                "term. A leader sets every matchIndex to 0 after each election (Figure 2, State)."
            )
        size = len(node.configuration.voters)
        count = f"Entry {index} is one copy short of a majority, which is {majority(size)} of {size} servers (5.3)."
        if not all(self._is_clear(was, peer) for peer in node.configuration.voters) or node.configurations[-1][0]:
            count = ""
        cause = exchange.cause
        known = acknowledged_index(cause) if isinstance(cause, AppendEntriesReply | InstallSnapshotReply) else None
        if known and known < index:
            return (
                f"{count} The reply acknowledges index {known}, and the log has grown beyond that. A reply sets "
                "matchIndex to the last entry of its request, and an entry needs a majority (5.3)."
            ).lstrip()
        return f"{count} {initial}".strip()

    def describe_count(self, row: Compared, was: Node, node: Node) -> str:
        """Describe what counts towards a commit or an election, and the voters if they may have changed."""
        sentences, voters = [], node.configuration.voters
        match = self.match_of(was)
        peers = [peer for peer in voters if peer != node.id and self._is_clear(was, peer)]
        known = [f"{match.get(peer, 0)} for {SERVER_NAMES[peer]}" for peer in peers]
        if row.what == "commitIndex" and node.commit_index > was.commit_index and known:
            sentences.append(f"Based on this term's replies, matchIndex has to be {', '.join(known)}.")
        if (index := node.configurations[-1][0]) > was.commit_index:
            sentences.append(
                f"The voters are {server_names(voters)}, from index {index}: a server uses the latest configuration in "
                "its log, committed or not (dissertation 4.1)."
            )
        elif index:
            sentences.append(f"In the latest configuration, the voters are {server_names(voters)}.")
        return " ".join(sentences)

    def _find_earlier_copies(self, leader: Node, index: int) -> list[ServerId]:
        """Return the followers that acknowledged an index when a leader led before, and nothing in this term."""
        now = self.match_of(leader)
        earlier = [match for (server, _), match in self._match.items() if server == leader.id]
        peers = [peer for match in earlier for peer, known in match.items() if known >= index]
        return [peer for peer in peers if peer not in now and self._is_clear(leader, peer)]

    def _is_clear(self, leader: Node, peer: ServerId) -> bool:
        """Return whether each of a follower's replies in the leader's term has said what it acknowledges."""
        return (leader.id, leader.current_term, peer) not in self._unclear


def _lacks_one_copy(leader: Node, match: Mapping[ServerId, int]) -> bool:
    """Return whether one more copy of a leader's last committed entry would make a majority."""
    voters = leader.configuration.voters
    copies = sum(voter == leader.id or match.get(voter, 0) >= leader.commit_index for voter in voters)
    return copies + 1 == majority(len(voters))
