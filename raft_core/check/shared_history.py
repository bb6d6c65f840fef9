"""The history variables that the checkers and script predicates share."""

from bisect import bisect_left
from collections.abc import Callable, Mapping
from typing import Any

from raft_core.configuration import Configuration
from raft_core.event import (
    BecameLeader,
    CommitAdvanced,
    ConfigurationAppended,
    DiskWiped,
    ElectionStarted,
    EntriesTruncated,
    MessageDropped,
    RoleChanged,
    ServerCrashed,
    TermChanged,
)
from raft_core.log import Log
from raft_core.machine import Command, Machine
from raft_core.role import LEADER
from raft_core.sim.world import World


class SharedHistory:
    """Cluster-wide history, shared by all checkers.

    `leading` has the term that each server currently leads, or 0. `committed` has every entry that any server has
    committed, and `commit_terms` divides it into ranges (last index, term in which it was first committed). `places` is
    the sorted list of indices at which any log has held a configuration. `first_configuration` is the initial one.
    `oldest` is the number of the oldest held message, and `passed_over` counts the steps since it became that.
    `committed_at_wipe` has the committed index at each server's latest wipe, and is replaced on a change.
    """

    __slots__ = (
        "_failed_compares",
        "_machine",
        "_machine_index",
        "commit_terms",
        "committed",
        "committed_at_wipe",
        "elections",
        "first_configuration",
        "leaders_elected",
        "leading",
        "max_term",
        "messages_lost",
        "oldest",
        "passed_over",
        "places",
        "truncations",
    )

    def __init__(self, slots: int = 10) -> None:
        self.leading = [0] * slots
        self.committed = Log()
        self.commit_terms: list[tuple[int, int]] = []
        self.committed_at_wipe: Mapping[int, int] = {}
        self.elections = 0
        self.leaders_elected = 0
        self.max_term = 0
        self.messages_lost = 0
        self.oldest = 0
        self.passed_over = 0
        self.places: list[int] = []
        self.truncations = 0
        self.first_configuration = Configuration(())
        self._machine = Machine()
        self._machine_index = 0
        self._failed_compares: set[int] = set()

    @classmethod
    def beginning(cls, world: World) -> "SharedHistory":
        """Create the history for an initial world, starting with the entries that its servers have committed."""
        shared_history = cls(len(world.servers))
        for server in world.members():
            node = server.node
            shared_history.first_configuration = node.snapshot.configuration
            shared_history.max_term = max(shared_history.max_term, node.current_term)
            shared_history.leading[node.id] = node.current_term if node.role.kind == LEADER else 0
            # By 5.4.2, these entries were committed in the term of the last one.
            log = node.log.whole
            shared_history.extend(log, node.commit_index, log.term_at(node.commit_index))
        return shared_history

    def copy(self) -> "SharedHistory":
        twin = SharedHistory()
        twin.leading = self.leading[:]
        twin.committed = self.committed.copy()
        twin.commit_terms = self.commit_terms[:]
        twin.committed_at_wipe = self.committed_at_wipe
        twin.elections = self.elections
        twin.leaders_elected = self.leaders_elected
        twin.max_term = self.max_term
        twin.messages_lost = self.messages_lost
        twin.oldest = self.oldest
        twin.passed_over = self.passed_over
        twin.places = self.places[:]
        twin.truncations = self.truncations
        twin.first_configuration = self.first_configuration
        twin._machine = self._machine.copy()
        twin._machine_index = self._machine_index
        twin._failed_compares = self._failed_compares.copy()
        return twin

    def watches(self) -> Mapping[type, Callable[[World, Any], None]]:
        """Return the event handlers, which run before those of the checkers."""
        return {
            ElectionStarted: self._on_election,
            TermChanged: self._on_term,
            RoleChanged: self._on_role,
            BecameLeader: self._on_leader,
            CommitAdvanced: self._on_commit,
            ConfigurationAppended: self._on_configuration,
            MessageDropped: self._on_dropped,
            EntriesTruncated: self._on_truncated,
            ServerCrashed: self._on_stopped,
            DiskWiped: self._on_stopped,
        }

    @property
    def committed_machine(self) -> Machine:
        """The key-value state after all committed entries. It must not be modified."""
        self._apply_committed()
        return self._machine

    @property
    def failed_compares(self) -> set[int]:
        """The indices of the committed conditional writes that changed nothing. It must not be modified."""
        self._apply_committed()
        return self._failed_compares

    def _apply_committed(self) -> None:
        while self._machine_index < self.committed.last_index:
            self._machine_index += 1
            data = self.committed.entry(self._machine_index).data
            if not isinstance(data, Command) or (data.client_id and self._machine.answer_to(data) is not None):
                continue
            if self._machine.execute(data) is False:
                self._failed_compares.add(self._machine_index)

    @property
    def committed_configuration(self) -> Configuration:
        """The latest committed configuration."""
        for index in reversed(self.places):
            if self.committed.base_index < index <= self.committed.last_index:
                data = self.committed.entry(index).data
                if isinstance(data, Configuration):
                    return data
        return self.first_configuration

    def committed_before(self, term: int) -> int:
        """Return the highest index that was committed in a term before `term`."""
        for last_index, commit_term in reversed(self.commit_terms):
            if commit_term < term:
                return last_index
        return 0

    def commit_term(self, index: int) -> int:
        """Return the term in which `index` was first committed, or 0 if it is uncommitted."""
        for last_index, term in self.commit_terms:
            if index <= last_index:
                return term
        return 0

    def skip_to(self, index: int, term: int, commit_term: int) -> None:
        """Record that the log is committed up to an entry, although the entries before it are unknown."""
        self.committed, self.commit_terms = Log(index, term), [(index, commit_term)]
        self._machine_index = index

    def note_oldest(self, number: int) -> None:
        """Record the oldest held message after a step."""
        self.passed_over = self.passed_over + 1 if number == self.oldest else 0
        self.oldest = number

    def _on_dropped(self, world: World, event: MessageDropped) -> None:
        self.messages_lost += 1

    def _on_truncated(self, world: World, event: EntriesTruncated) -> None:
        self.truncations += 1

    def _on_election(self, world: World, event: ElectionStarted) -> None:
        self.elections += 1
        self.max_term = max(self.max_term, event.term)

    def _on_term(self, world: World, event: TermChanged) -> None:
        self.max_term = max(self.max_term, event.new)

    def _on_role(self, world: World, event: RoleChanged) -> None:
        self.leading[event.server] = event.term if event.new == "leader" else 0

    def _on_leader(self, world: World, event: BecameLeader) -> None:
        self.leaders_elected += 1

    def _on_stopped(self, world: World, event: ServerCrashed | DiskWiped) -> None:
        self.leading[event.server] = 0
        if isinstance(event, DiskWiped):
            self.committed_at_wipe = {**self.committed_at_wipe, event.server: self.committed.last_index}

    def _on_configuration(self, world: World, event: ConfigurationAppended) -> None:
        place = bisect_left(self.places, event.index)
        if place == len(self.places) or self.places[place] != event.index:
            self.places.insert(place, event.index)

    def _on_commit(self, world: World, event: CommitAdvanced) -> None:
        if event.new > self.committed.last_index:
            node = world.server(event.server).node
            self.extend(log_reaching(node.log, self.committed.last_index + 1), event.new, node.current_term)

    def extend(self, log: Log, index: int, term: int) -> None:
        """Record the entries of `log` up to `index` as committed in `term`."""
        committed, last = self.committed, min(index, log.last_index)
        if last <= committed.last_index or log.base_index > committed.last_index:
            return
        for entry in log.entries(committed.last_index + 1, last):
            committed.append(entry)
        if self.commit_terms and self.commit_terms[-1][1] == term:
            self.commit_terms[-1] = (last, term)
        else:
            self.commit_terms.append((last, term))


def log_reaching(log: Log, index: int) -> Log:
    """Return a view of `log` that reaches back to the entry before `index`, using compacted entries if needed."""
    return log if log.base_index < index else log.whole
