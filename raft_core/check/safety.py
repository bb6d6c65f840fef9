"""The safety properties of Figure 3, except Log Matching, which has its own module."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, entry_words, node_of
from raft_core.check.finding import Findings
from raft_core.check.shared_history import SharedHistory, log_reaching
from raft_core.check.texts import Found
from raft_core.event import BecameLeader, EntriesApplied, EntriesTruncated
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.log import Entry, Log, same_entry
from raft_core.phrase import span
from raft_core.sim.world import World


class ElectionSafety(Checker):
    """Checker for `election_safety`: at most one leader can be elected in a given term (5.2).

    Past leaders are remembered, so two leaders of one term are detected even if they never lead at the same time.
    """

    __slots__ = ("leader_of",)

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self.leader_of: dict[int, ServerId] = {
            term: server for server, term in enumerate(shared_history.leading) if term
        }

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "ElectionSafety":
        twin = ElectionSafety(shared_history, findings)
        twin.leader_of = self.leader_of.copy()
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {BecameLeader: self._on_leader}

    def _on_leader(self, world: World, event: BecameLeader) -> None:
        first = self.leader_of.setdefault(event.term, event.server)
        if first == event.server:
            return
        names = SERVER_NAMES[first], SERVER_NAMES[event.server]
        if self.shared_history.leading[first] == event.term:
            says = Found.both_lead(one=names[0], other=names[1], term=event.term)
        else:
            says = Found.second_leader(server=names[1], term=event.term, other=names[0])
        self.findings.report(world, "election_safety", (first, event.server), says)


class LeaderAppendOnly(Checker):
    """Checker for `leader_append_only`: a leader never overwrites or deletes entries in its log (5.3)."""

    __slots__ = ()

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "LeaderAppendOnly":
        return LeaderAppendOnly(shared_history, findings)

    def watches(self) -> Mapping[type, Watch]:
        return {EntriesTruncated: self._on_truncated}

    def _on_truncated(self, world: World, event: EntriesTruncated) -> None:
        term = self.shared_history.leading[event.server]
        if term:
            removed = span(event.first_index, event.last_index)
            says = Found.leader_removed_entries(server=SERVER_NAMES[event.server], term=term, entries=removed)
            self.findings.report(world, "leader_append_only", (event.server,), says)


class LeaderCompleteness(Checker):
    """Checker for `leader_completeness`: the leaders of all later terms have every committed entry (5.4)."""

    __slots__ = ()

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "LeaderCompleteness":
        return LeaderCompleteness(shared_history, findings)

    def watches(self) -> Mapping[type, Watch]:
        return {BecameLeader: self._on_leader}

    def _on_leader(self, world: World, event: BecameLeader) -> None:
        shared_history = self.shared_history
        last = shared_history.committed_before(event.term)
        log = node_of(world, event.server).log.whole
        if (
            not last
            or last <= log.base_index
            or (shared_history.committed.shares_entry(log, last) and not self.findings.has("log_matching"))
        ):
            # By Log Matching, a server that has the last committed entry has all of them.
            return
        for index in range(max(log.base_index + 1, shared_history.committed.base_index), last + 1):
            if not shared_history.committed.shares_entry(log, index):
                says = Found.leader_lacks_committed(
                    server=SERVER_NAMES[event.server],
                    term=event.term,
                    entry=entry_words(shared_history.committed, index),
                    committed=shared_history.commit_term(index),
                )
                self.findings.report(world, "leader_completeness", (event.server,), says)
                return


class StateMachineSafety(Checker):
    """Checker for `state_machine_safety`: no two servers apply different entries at the same index (5.4.3)."""

    __slots__ = ("_first", "applied")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self.applied = Log()
        # The first server to apply each range of entries, as (last index, server).
        self._first: list[tuple[int, ServerId]] = []

    @classmethod
    def beginning(cls, world: World, shared_history: SharedHistory, findings: Findings) -> "StateMachineSafety":
        """Create the checker for an initial world."""
        checker = cls(shared_history, findings)
        for server in world.members():
            checker._extend(server.node.log.whole, server.node.last_applied, server.id)
        return checker

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "StateMachineSafety":
        twin = StateMachineSafety(shared_history, findings)
        twin.applied = self.applied.copy()
        twin._first = self._first[:]
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {EntriesApplied: self._on_applied}

    def _on_applied(self, world: World, event: EntriesApplied) -> None:
        applied = self.applied
        known, last = applied.last_index, event.last_index
        log = log_reaching(node_of(world, event.server).log, min(event.first_index, known + 1))
        if last > known:
            self._extend(log, last, event.server)
        else:
            known = last
        # Applying an entry that a snapshot has replaced violates `apply_order`, and there is nothing to compare.
        first = max(event.first_index, applied.base_index + 1)
        if log.base_index < first <= known and not self._same(log, first, known):
            self._compare(world, event, log, first, known)

    def _same(self, log: Log, first: int, last: int) -> bool:
        """Return True if the range is known to match. While Log Matching holds, comparing the last entry is enough."""
        if last > log.last_index or log.entry(last) is not self.applied.entry(last):
            return False
        return not self.findings.has("log_matching") or log.entries(first, last) == self.applied.entries(first, last)

    def _compare(self, world: World, event: EntriesApplied, log: Log, start: int, known: int) -> None:
        """Compare the entries one by one and report the first difference."""
        for index in range(start, min(known, log.last_index) + 1):
            if same_entry(log.entry(index), self.applied.entry(index)):
                continue
            first = next(server for last, server in self._first if index <= last)
            if first == event.server:
                says = Found.applied_before(
                    server=SERVER_NAMES[first], entry=entry_words(log, index), other=entry_words(self.applied, index)
                )
            else:
                says = Found.applied_another(
                    server=SERVER_NAMES[event.server],
                    entry=entry_words(log, index),
                    other=SERVER_NAMES[first],
                    other_entry=entry_words(self.applied, index),
                )
            self.findings.report(world, "state_machine_safety", (first, event.server), says)
            return

    def _extend(self, log: Log, until: int, server: ServerId) -> None:
        applied = self.applied
        new = log.entries(applied.last_index + 1, until)
        if not new or log.base_index > applied.last_index:
            return
        for entry in new:
            self.note(entry, applied.last_index + 1, server)

    def note(self, entry: Entry, last: int, server: ServerId) -> None:
        """Record the next applied entry and the server that applied it first."""
        self.applied.append(entry)
        if self._first and self._first[-1][1] == server:
            self._first[-1] = (last, server)
        else:
            self._first.append((last, server))
