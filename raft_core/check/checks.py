"""The combination of all checkers, applied to each step of a run."""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any, Final, TypeAlias

from raft_core.check.checker import Checker, Watch
from raft_core.check.clients import ClientHistory
from raft_core.check.commit_backing import CommitBacking
from raft_core.check.configuration import Membership
from raft_core.check.durability import Durability
from raft_core.check.exactly_once import ExactlyOnce
from raft_core.check.fast_path import FastPath, Shortcut
from raft_core.check.finding import Finding, Findings
from raft_core.check.history import Call
from raft_core.check.lease import LeaseExclusion
from raft_core.check.liveness import Liveness
from raft_core.check.log_matching import LogMatching
from raft_core.check.match import Match
from raft_core.check.node import CommitAndApply, Term
from raft_core.check.program import Programs
from raft_core.check.replicas import Replicas
from raft_core.check.safety import ElectionSafety, LeaderAppendOnly, LeaderCompleteness, StateMachineSafety
from raft_core.check.shared_history import SharedHistory
from raft_core.check.snapshot import Snapshots
from raft_core.check.votes import OneVotePerTerm
from raft_core.check.warnings import warnings
from raft_core.configuration import Configuration
from raft_core.event import Event, MessageSent
from raft_core.ids import NOBODY, ServerId
from raft_core.log import Log
from raft_core.machine import Machine
from raft_core.messages import Message
from raft_core.metrics import Meter
from raft_core.sim.step import BY_INTERVENTION, Step
from raft_core.sim.world import World

NOTHING: Final[Mapping[type, type]] = MappingProxyType({})

Watched: TypeAlias = tuple[Shortcut | None, list[Watch]]
"""The fast-path test for an event type, if it has one, and the handlers that run when the test fails."""

_FOR_IMPORTED_LOGS: Final = (
    ElectionSafety,
    LeaderAppendOnly,
    LogMatching,
    LeaderCompleteness,
    StateMachineSafety,
    CommitAndApply,
    Term,
    OneVotePerTerm,
    CommitBacking,
)
"""The checkers that apply to a log imported from another implementation."""


class Checks:
    """All property checks for one run, starting from the world at position 0.

    Call `fold` once per step, in order, with the resulting world. It examines only what changed, so its cost does not
    depend on the length of the logs. `findings` has the first violation of each property per server or pair of servers.
    `replaced` maps corrected checkers to their versions in an earlier edition. Set `is_observed` for an imported log,
    which has no data about disks or leases, to skip those checks. If `meter` is set, it receives every step too. A
    search leaves it unset, because it needs no metrics.
    """

    __slots__ = (
        "_checkers",
        "_clients",
        "_fast_path",
        "_find",
        "_findings",
        "_history",
        "_liveness",
        "findings",
        "meter",
    )

    def __init__(self, start: World, replaced: Mapping[type, type] = NOTHING, *, is_observed: bool = False) -> None:
        self._findings = Findings()
        self.findings = self._findings.all
        self.meter: Meter | None = None
        self._history = SharedHistory.beginning(start)
        shared = self._history, self._findings
        self._clients = ClientHistory.beginning(start, *shared)
        commit_and_apply: Any = replaced.get(CommitAndApply, CommitAndApply)
        self._checkers: list[Checker] = [
            ElectionSafety(*shared),
            LeaderAppendOnly(*shared),
            LogMatching.beginning(start, *shared),
            LeaderCompleteness(*shared),
            StateMachineSafety.beginning(start, *shared),
            commit_and_apply.beginning(start, *shared),
            Term.beginning(start, *shared),
            Match(*shared),
            OneVotePerTerm(*shared),
            Durability(*shared),
            CommitBacking(*shared),
            replaced.get(Membership, Membership)(*shared),
            Snapshots.beginning(start, *shared),
            Replicas(*shared),
            LeaseExclusion.beginning(start, *shared),
            ExactlyOnce(*shared),
            Programs.beginning(start, *shared),
            self._clients,
        ]
        if is_observed:
            self._checkers = [checker for checker in self._checkers if isinstance(checker, _FOR_IMPORTED_LOGS)]
        self._liveness: Liveness = replaced.get(Liveness, Liveness)(self._findings)
        self._liveness.begin(start)
        # The fast path is only valid for the built-in protocol, not for external programs or imported logs.
        has_fast_path = not is_observed and start.external is None
        self._fast_path = FastPath(self._history, self._checkers) if has_fast_path else None
        self._find = self._table().get

    def copy(self) -> "Checks":
        """Return an independent copy, for use on a forked branch."""
        twin = Checks.__new__(Checks)
        twin._findings = self._findings.copy()
        twin.findings = twin._findings.all
        twin.meter = self.meter.copy() if self.meter is not None else None
        twin._history = self._history.copy()
        shared = twin._history, twin._findings
        twin._clients = self._clients.copy(*shared)
        twin._checkers = [
            twin._clients if checker is self._clients else checker.copy(*shared) for checker in self._checkers
        ]
        twin._liveness = self._liveness.copy(twin._findings)
        twin._fast_path = FastPath(twin._history, twin._checkers) if self._fast_path is not None else None
        twin._find = twin._table().get
        return twin

    def __getstate__(self) -> tuple[object, ...]:
        """Return the state to pickle. The dispatch table is rebuilt on load."""
        has_fast_path = self._fast_path is not None
        return self._findings, self._history, self._clients, self._checkers, self._liveness, self.meter, has_fast_path

    def __setstate__(self, state: tuple[Any, ...]) -> None:
        self._findings, self._history, self._clients, self._checkers, self._liveness, self.meter, has_fast_path = state
        self.findings = self._findings.all
        self._fast_path = FastPath(self._history, self._checkers) if has_fast_path else None
        self._find = self._table().get

    def fold(self, world: World, step: Step) -> list[Finding]:
        """Check one step and return its new findings."""
        found, find = self.findings, self._find
        before = len(found)
        for event in step.events:
            seen: Event | Message = event.message if type(event) is MessageSent else event
            watched = find(type(seen))
            if watched is not None:
                is_routine, watches = watched
                if is_routine is None or found or not is_routine(world, seen):
                    for watch in watches:
                        watch(world, seen)
        if self.meter is not None:
            self.meter.fold(world, step)
        if world.held:
            self._history.note_oldest(world.held[0].number)
        liveness = self._liveness
        if world.time_us >= liveness.look_at_us or liveness.is_disturbed or step.cause.kind == BY_INTERVENTION:
            liveness.fold(world, step)
        return found[before:] if len(found) > before else []

    def skip_to(self, index: int, term: int, commit_term: int) -> None:
        """Continue after a snapshot with which an imported log begins. Later entries are then compared as usual."""
        self._history.skip_to(index, term, commit_term)
        for checker in self._checkers:
            if isinstance(checker, StateMachineSafety):
                checker.applied = Log(index, term)

    def note(self, world: World, name: str, says: str) -> None:
        """Add a finding that only the end of a run can reveal, such as a lack of progress."""
        self._findings.report(world, name, (), says)

    def warnings(self, world: World) -> list[Finding]:
        """Return warnings about risky conditions that violate no property. They do not count as findings."""
        return warnings(world, self._history)

    @property
    def liveness(self) -> dict[str, str]:
        """The verdicts for L-1, L-2 and L-3: "held", "violated" or "premise never held"."""
        return self._liveness.verdicts

    @property
    def committed_machine(self) -> Machine:
        """The key-value state at the highest index ever committed. It must not be modified."""
        return self._history.committed_machine

    @property
    def failed_compares(self) -> set[int]:
        """The indices of the committed conditional writes that changed nothing. It must not be modified."""
        return self._history.failed_compares

    @property
    def committed_index(self) -> int:
        """The highest index that any server has committed."""
        return self._history.committed.last_index

    @property
    def committed_at_wipe(self) -> dict[int, int]:
        """The committed index at the latest wipe of each server that has lost its disk."""
        return dict(self._history.committed_at_wipe)

    @property
    def committed_log(self) -> Log:
        """Every entry that any server has committed, the first one at each index. It must not be modified."""
        return self._history.committed

    @property
    def first_configuration(self) -> Configuration:
        """The configuration before the first entry."""
        return self._history.first_configuration

    @property
    def committed_configuration(self) -> Configuration:
        """The latest committed configuration, even if only some servers know it."""
        return self._history.committed_configuration

    @property
    def elections(self) -> int:
        """The number of elections started."""
        return self._history.elections

    @property
    def leaders_elected(self) -> int:
        """The number of elections won."""
        return self._history.leaders_elected

    @property
    def max_term(self) -> int:
        """The highest term that any server has reached."""
        return self._history.max_term

    @property
    def messages_lost(self) -> int:
        """The number of messages that were dropped, for any reason."""
        return self._history.messages_lost

    @property
    def truncations(self) -> int:
        """The number of times that a server has removed conflicting entries from its log."""
        return self._history.truncations

    @property
    def passed_over(self) -> int:
        """The number of steps for which the latest oldest held message has been the oldest."""
        return self._history.passed_over

    def leader_of(self, term: int) -> ServerId:
        """Return the first server that was elected in a term, or NOBODY."""
        return self.leaders.get(term, NOBODY)

    @property
    def leaders(self) -> dict[int, ServerId]:
        """The first server that was elected in each term that has had a leader."""
        return next(checker for checker in self._checkers if isinstance(checker, ElectionSafety)).leader_of

    @property
    def history(self) -> list[Call]:
        """The client operations so far, in the form that `linearizable` takes."""
        return self._clients.history

    @property
    def linearizable(self) -> str:
        """Whether the client history is linearizable: "yes", "no" or "unknown"."""
        return self._clients.verdict

    def _table(self) -> dict[type, Watched]:
        """Build the dispatch table. The shared history runs first, so that it is up to date for the checkers."""
        table: dict[type, list[Watch]] = {}
        checkers = [checker.watches() for checker in self._checkers]
        for watches in (self._history.watches(), *checkers, self._liveness.watches()):
            for kind, watch in watches.items():
                table.setdefault(kind, []).append(watch)
        shortcuts = self._fast_path.shortcuts() if self._fast_path is not None else {}
        return {kind: (shortcuts.get(kind), watches) for kind, watches in table.items()}
