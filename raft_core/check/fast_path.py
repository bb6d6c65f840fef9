"""A fast path that skips the checkers for routine events that cannot violate a property.

Most events append one entry, commit what a majority has, apply the next entry, or write to disk without changing the
term or vote. A few comparisons recognize these and update the checkers' state directly. All other events go to the
checkers, as do all events once a run has a finding.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, TypeAlias, TypeVar

from raft_core.check.checker import Checker
from raft_core.check.exactly_once import ExactlyOnce
from raft_core.check.log_matching import LogMatching
from raft_core.check.match import Match
from raft_core.check.node import CommitAndApply, Term
from raft_core.check.replicas import Replicas, sample
from raft_core.check.safety import StateMachineSafety
from raft_core.check.shared_history import SharedHistory
from raft_core.check.snapshot import Snapshots
from raft_core.check.votes import OneVotePerTerm
from raft_core.event import CommitAdvanced, EntriesAppended, EntriesApplied, WriteCompleted
from raft_core.quorum import majority
from raft_core.sim.world import World

C = TypeVar("C", bound=Checker)

Shortcut: TypeAlias = Callable[[World, Any], bool]
"""A function that receives the world after a step and an event, and returns whether the event is routine."""


class FastPath:
    """Recognizes routine events and updates the checkers' state on their behalf.

    Each method must test at least the conditions of the checkers that subscribe to its event type. It may assume that
    the run has no findings yet.
    """

    __slots__ = (
        "_entries",
        "_history",
        "_logs",
        "_match",
        "_progress",
        "_replicas",
        "_retries",
        "_state_machines",
        "_terms",
        "_votes",
    )

    def __init__(self, history: SharedHistory, checkers: Sequence[Checker]) -> None:
        self._history = history
        self._entries = _one(LogMatching, checkers)
        self._logs = _one(Snapshots, checkers)
        self._match = _one(Match, checkers)
        self._progress = _one(CommitAndApply, checkers)
        self._state_machines = _one(StateMachineSafety, checkers)
        self._replicas = _one(Replicas, checkers)
        self._retries = _one(ExactlyOnce, checkers)
        self._terms = _one(Term, checkers)
        self._votes = _one(OneVotePerTerm, checkers)

    def shortcuts(self) -> Mapping[type, Shortcut]:
        """Return the fast-path test for each supported event type."""
        return {
            EntriesAppended: self._is_routine_append,
            CommitAdvanced: self._is_routine_commit,
            EntriesApplied: self._is_routine_apply,
            WriteCompleted: self._is_routine_write,
        }

    def _is_routine_append(self, world: World, event: EntriesAppended) -> bool:
        """Accept a single entry that is already known for its term, or that extends that term's entries."""
        server, index, term = event.server, event.first_index, event.term
        machine, row = world.servers[server], self._entries.rows.get(term)
        if machine is None or row is None or index != event.last_index or term > machine.node.current_term:
            return False
        log = machine.node.log
        if log.term_at(index - 1) != (term if index - 1 > row.base_index else row.base_term):
            return False
        if not log.is_one_with(row, index):
            if not log.base_index < index <= log.last_index or index != row.last_index + 1 or self._entries.strays:
                return False
            row.append(log.entry(index))
        self._logs.before[server] = log
        return True

    def _is_routine_commit(self, world: World, event: CommitAdvanced) -> bool:
        """Accept a leader's commit in its own term or a follower's commit, if the membership has never changed."""
        server, new, history = event.server, event.new, self._history
        machine, commit_index = world.servers[server], self._progress.commit_index
        if machine is None or history.places or new < commit_index[server]:
            return False
        log = machine.node.log
        if not log.base_index < new <= log.last_index or log.base_index > history.committed.last_index:
            return False
        if history.leading[server]:
            term = log.last_term if new == log.last_index else log.term_at(new)
            if term != machine.node.current_term or not self._is_on_majority(world, new, term):
                return False
        if new > history.committed.last_index:
            history.extend(log, new, machine.node.current_term)
        commit_index[server] = new
        return True

    def _is_on_majority(self, world: World, index: int, term: int) -> bool:
        """Return whether a majority of the initial voters has the entry on disk."""
        voters = self._history.first_configuration.voters
        missing = majority(len(voters))
        for voter in voters:
            machine = world.servers[voter]
            if machine is not None and machine.node.disk.log.term_at(index) == term:
                missing -= 1
                if not missing:
                    return True
        return False

    def _is_routine_apply(self, world: World, event: EntriesApplied) -> bool:
        """Accept applying the next entry, if the resulting state matches that of the other servers."""
        server, last, progress, retries = event.server, event.last_index, self._progress, self._retries
        machine, applied = world.servers[server], self._state_machines.applied
        if (
            machine is None
            or event.first_index != progress.last_applied[server] + 1
            or last > progress.commit_index[server]
            or retries.repeated
            or event.repeated
        ):
            return False
        node, log = machine.node, machine.node.log
        if not log.base_index < last <= log.last_index or node.last_applied != last:
            return False
        entry, known = log.entry(last), self._replicas.samples.get(last)
        if known is not None:
            is_known = last <= retries.until and log.is_one_with(applied, last)
            if not is_known or sample(node.machine, entry) != known[1]:
                return False
        elif last == event.first_index == applied.last_index + 1 and retries.executes_first(entry, last):
            self._state_machines.note(entry, last, server)
            self._replicas.samples[last] = server, sample(node.machine, entry)
        else:
            return False
        progress.last_applied[server] = last
        return True

    def _is_routine_write(self, world: World, event: WriteCompleted) -> bool:
        """Accept a write that changes only the log. On a leader, no follower may be ahead of commitIndex."""
        server = event.server
        machine = world.servers[server]
        if machine is None:
            return False
        node = machine.node
        if self._history.leading[server] and self._match.is_ahead(node):
            return False
        disk = node.disk
        term = disk.current_term
        return self._terms.durable_term[server] == term and self._votes.on_disk[server] == (term, disk.voted_for)


def _one(kind: type[C], checkers: Sequence[Checker]) -> C:
    return next(checker for checker in checkers if isinstance(checker, kind))
