"""Application of one observation to its node, with the events that the simulator would have emitted.

Logs omit details, so some are inferred. A leader was a candidate and voted for itself. Committed entries are applied,
unless the log reports lastApplied. All state is durable immediately.
"""

from raft_core import event as happened
from raft_core.configuration import Configuration
from raft_core.event import Event
from raft_core.ids import NOBODY, ServerId
from raft_core.log import CONFIGURATION, Entry, Log, same_entry
from raft_core.machine import Command
from raft_core.node import Durable, Node
from raft_core.observe.entries import Entries
from raft_core.observe.observation import LogError, Observation
from raft_core.quorum import majority
from raft_core.role import CANDIDATE, LEADER, Candidate, Follower, Leader, PreCandidate
from raft_core.sim.server import Server
from raft_core.snapshot import Snapshot


class ObservedReaction:
    """Applies one observation to a server. `vote` is the reported vote, or None if the line has none."""

    def __init__(self, server: Server, seen: Observation, vote: ServerId | None, time_us: int) -> None:
        self.server = server
        self.node: Node = server.node
        self.seen = seen
        self.vote = vote
        self.time_us = time_us
        self.events: list[Event] = []
        self._is_persistent = False
        self._was_stale = False

    def restart(self) -> None:
        """Apply a crash or restart. A restart of a running server implies a crash that was not logged."""
        seen, server = self.seen, self.server
        if server.up and (seen.stops or seen.starts):
            server.up = False
            server.node = self.node = Node(self.node.id, self.node.disk)
            self.events.append(happened.ServerCrashed(self.node.id, 0))
        if not server.up and not seen.stops:
            server.up = True
            self.events.append(happened.ServerRestarted(self.node.id))

    def term(self) -> None:
        """Apply a term change, which clears the vote and the known leader (5.1)."""
        node, term = self.node, self.seen.term
        if term is not None and term != node.current_term:
            self.events.append(happened.TermChanged(node.id, node.current_term, term))
            node.current_term = term
            node.voted_for = node.leader_id = NOBODY
            self._is_persistent = self._was_stale = True

    @property
    def resigns(self) -> bool:
        """Whether a leader steps down within its own term.

        The line's other changes then apply before the role change.
        """
        return self.node.role.kind == LEADER and self.seen.role not in (None, "leader") and not self._was_stale

    def role(self) -> None:
        """Apply the vote and role (5.2). After a term change with no reported role, the role is inferred (Figure 2)."""
        node, vote = self.node, self.vote
        role = self.seen.role or node.role_name
        if self._was_stale and self.seen.role is None:
            role = "candidate" if vote == node.id else "follower"
        if vote is None and node.voted_for == NOBODY and role in ("candidate", "leader"):
            vote = node.id
        if vote is not None and vote != node.voted_for:
            node.voted_for = vote
            self._is_persistent = True
            if vote not in (NOBODY, node.id):
                self.events.append(happened.VoteGranted(node.id, vote, node.current_term))
        if role != node.role_name or (role == "candidate" and self._was_stale):
            self._become(role)

    def _become(self, role: str) -> None:
        node, term, old = self.node, self.node.current_term, self.node.role_name
        if role == "candidate" or (role == "leader" and node.role.kind != CANDIDATE):
            if old != "candidate":
                self._change_role(old, "candidate")
            old = "candidate"
            node.role = Candidate([node.id], [])
            self.events.append(happened.ElectionStarted(node.id, term))
            if node.voted_for == node.id:
                self.count(node.id, granted=True)
        if role == "leader":
            self._change_role(old, "leader")
            votes = node.votes
            node.role = Leader({}, votes, self.time_us)
            node.leader_id = node.id
            self.events.append(happened.BecameLeader(node.id, term, votes))
        elif role == "pre_candidate":
            self._change_role(old, role)
            node.role = PreCandidate([node.id], [])
            self.events.append(happened.PreVoteStarted(node.id, term + 1))
        elif role == "follower":
            if node.role.kind in (CANDIDATE, LEADER):
                self.events.append(happened.SteppedDown(node.id, term, "its program says so"))
            self._change_role(old, role)
            node.role = Follower()
            if node.leader_id == node.id:
                node.leader_id = NOBODY

    def _change_role(self, old: str, new: str) -> None:
        self.events.append(happened.RoleChanged(self.node.id, old, new, self.node.current_term))

    def count(self, voter: ServerId, *, granted: bool) -> None:
        """Count a granted or denied vote, if the node is a candidate."""
        node = self.node
        if not isinstance(node.role, Candidate):
            return
        answers = node.role.votes if granted else node.role.refusals
        if voter not in answers:
            answers.append(voter)
        needed = majority(len(node.configuration.voters))
        term, votes = node.current_term, len(node.role.votes)
        self.events.append(happened.VoteCounted(node.id, voter, term, granted, votes, needed))

    def snapshot(self) -> None:
        """Apply a snapshot that the node took itself or received from the leader (section 7)."""
        if self.seen.snapshot is None or self.seen.snapshot[0] <= self.node.snapshot.index:
            return
        index, term = self.seen.snapshot
        node, log = self.node, self.node.change_log()
        node.snapshot = Snapshot(index, term, {}, {}, node.configuration)
        kept = log.base_index <= index <= log.last_index and log.term_at(index) == term
        if kept:
            log.discard_until(index)
        else:
            node.log = Log(index, term)
        # A follower may have a snapshot's entries without knowing that they are committed (Figure 13, step 6).
        if kept and (index <= node.commit_index or node.role.kind == LEADER):
            self.events.append(happened.SnapshotTaken(node.id, index, term))
        else:
            self.events.append(happened.SnapshotInstalled(node.id, node.leader_id, index, term, kept=kept))
            node.commit_index = max(node.commit_index, index)
            node.last_applied = max(node.last_applied, index)
        self._is_persistent = True

    def log(self, known: Entries) -> None:
        """Apply a log change, truncating conflicting entries (5.3). Raises LogError for a gap."""
        change = self.seen.log
        if change is None:
            return
        log = self.node.change_log()
        if change.first > log.last_index + 1:
            says = f"the log of {self.seen.node} ends at {log.last_index}, and this tells it from {change.first} on"
            raise LogError(self.seen.line, f"{says}; report the entries in between, or a 'snapshot'")
        skipped = max(0, log.base_index + 1 - change.first)
        first = change.first + skipped
        same = first - 1
        before = log.entry(same) if same > log.base_index else None
        added: list[Entry] = []
        for term, content in change.entries[skipped:]:
            before = known.entry(before, term, content)
            added.append(before)
        for one, other in zip(log.entries(first, log.last_index), added, strict=False):
            # After a snapshot, an entry that is reported again has no predecessor, so the pool has a new object for it.
            if not same_entry(one, other) or one.words != other.words:
                break
            same += 1
        if same < log.last_index:
            self.events.append(happened.EntriesTruncated(self.node.id, same + 1, log.last_index))
            log.keep_until(same)
            self._is_persistent = True
            self._forget_configurations(same)
        new = added[same - first + 1 :]
        for entry in new:
            log.append(entry)
        if new:
            self.events.append(happened.EntriesAppended(self.node.id, same + 1, log.last_index, log.last_term))
            self._is_persistent = True
            self._adopt_configurations(same + 1, new)

    def _forget_configurations(self, last_index: int) -> None:
        """Drop the configurations after `last_index`, following a truncation (dissertation 4.1)."""
        node = self.node
        kept = tuple(placed for placed in node.configurations if placed[0] <= last_index)
        if len(kept) < len(node.configurations):
            node.configurations, node.configuration = kept, kept[-1][1]
            self.events.append(happened.ConfigurationRestored(node.id, kept[-1][0], *_members(node.configuration)))

    def _adopt_configurations(self, first: int, entries: list[Entry]) -> None:
        """Activate the configurations in new entries, which take effect once appended (dissertation 4.1)."""
        node = self.node
        for index, entry in enumerate(entries, first):
            if entry.kind == CONFIGURATION and isinstance(entry.data, Configuration):
                node.configurations = (*node.configurations, (index, entry.data))
                node.configuration = entry.data
                self.events.append(happened.ConfigurationAppended(node.id, index, *_members(entry.data)))

    def commit(self) -> None:
        """Apply the reported commitIndex (5.3)."""
        node, commit = self.node, self.seen.commit
        if commit is not None and commit != node.commit_index:
            self.events.append(happened.CommitAdvanced(node.id, node.commit_index, commit))
            node.commit_index = commit

    def apply(self, *, reports_applied: bool, executes: bool) -> None:
        """Advance the state machine: to the reported lastApplied if the log has it, or else to commitIndex."""
        node = self.node
        until = self.seen.applied if reports_applied else min(node.commit_index, node.log.last_index)
        if until is None or until == node.last_applied or (not reports_applied and until < node.last_applied):
            return
        first = min(node.last_applied + 1, until)
        self.events.append(happened.EntriesApplied(node.id, first, until, []))
        for entry in node.log.entries(first, until) if executes else ():
            if isinstance(entry.data, Command):
                node.change_machine().execute(entry.data)
        node.last_applied = until

    def persist(self) -> None:
        """Mark the node's current state as durable."""
        node = self.node
        if self._is_persistent:
            node.writes_issued += 1
            node.disk = Durable(node.current_term, node.voted_for, node.log.copy(), node.snapshot)
            node.durable_index = node.log.last_index
            self.events.append(happened.WriteCompleted(node.id, node.writes_issued, node.durable_index))


def _members(configuration: Configuration) -> tuple[list[int], list[int], list[int]]:
    return list(configuration.voters), list(configuration.outgoing_voters), list(configuration.learners)
