"""The status of a branch at each position. Each part is judged again only after a step that can change it."""

from bisect import bisect_left, bisect_right
from collections.abc import Collection, Sequence
from copy import copy
from dataclasses import fields, replace
from operator import itemgetter
from typing import Final

from raft_core import event as happened
from raft_core.analysis.facts.reach import leaders_of, reaches_quorum
from raft_core.analysis.facts.removal import removed_servers
from raft_core.analysis.status.answers import KeyHistories
from raft_core.analysis.status.availability import AvailabilityJudge, find_late_senders, judge_leadership
from raft_core.analysis.status.connections import Connectivity
from raft_core.analysis.status.entries import judge_entries
from raft_core.analysis.status.harms import list_harms
from raft_core.analysis.status.model import Status, WrongAnswer, names_of
from raft_core.analysis.status.sides import judge_sides, list_cut_off_clients, list_unreached
from raft_core.analysis.status.trouble import ATTEMPTS, Attempts, find_unaware
from raft_core.check import Checks, Finding
from raft_core.ids import ServerId, server_number
from raft_core.rules.candidates import QUORUM
from raft_core.sim.step import Step
from raft_core.sim.world import World

ALWAYS: Final = frozenset(
    {
        happened.RoleChanged,
        happened.ElectionStarted,
        happened.PreVoteStarted,
        happened.EntriesRejected,
        happened.ConfigurationAppended,
        happened.ConfigurationRestored,
        happened.SnapshotInstalled,
        happened.TransferEnded,
        happened.DiskWiped,
        happened.ServerCrashed,
        happened.ServerRestarted,
    }
)
"""The events that can change the status of any cluster."""
LOGS: Final = frozenset(
    {happened.EntriesAppended, happened.EntriesTruncated, happened.CommitAdvanced, happened.EntriesApplied}
)
RELEVANT: Final = ALWAYS | LOGS | ATTEMPTS | {happened.TermChanged, happened.VoteGranted}
FIELDS: Final = tuple(field.name for field in fields(Status))
ROUTINE_VERBS: Final = frozenset({"client", "timeout", "deliver", "heartbeat"})
"""The directives that are neither a fault nor a repair."""


class StatusHistory:
    """The statuses of a branch, starting with the world at position 0.

    For an imported log, `shown_findings` is the growing list of the findings that the log gives evidence for.
    """

    def __init__(self, start: World, checks: Checks, shown_findings: Sequence[Finding] | None = None) -> None:
        self._shown_findings = shown_findings
        self._answers = KeyHistories(checks.committed_machine.values.copy())
        self._attempts = Attempts()
        # The world after the last step that changed a log.
        self._previous = start
        self._connections = Connectivity(start)
        self._triggers: frozenset[type] = RELEVANT
        self._depends_on_messages = True
        self.latest = self._judge_cluster(start, checks)
        self._positions = [0]
        self._statuses = {0: self.latest}
        # The position of each commit, and the committed index after it.
        self._commits = [(0, checks.committed_index)]

    def fork(self, world: World) -> "StatusHistory":
        """Return the history of a new branch that starts at one of this branch's worlds."""
        twin = copy(self)
        twin._answers = self._answers.fork(world)
        twin._attempts = self._attempts.fork(world.position)
        twin._connections = Connectivity(world)
        twin._depends_on_messages, twin._previous = True, world
        twin.latest = self.at(world.position)
        twin._positions = self._positions[: bisect_right(self._positions, world.position)]
        twin._statuses = {position: self._statuses[position] for position in twin._positions}
        twin._commits = self._commits[: bisect_right(self._commits, world.position, key=itemgetter(0))]
        return twin

    def at(self, position: int) -> Status:
        """Return the status at a position."""
        return self._statuses[self._positions[bisect_right(self._positions, position) - 1]]

    def committed_index_at(self, position: int) -> int:
        """Return the highest index that any server had committed by a position, even if it has forgotten that since."""
        return self._commits[bisect_right(self._commits, position, key=itemgetter(0)) - 1][1]

    def find_commit(self, index: int) -> int:
        """Return the position at which an index was first committed. Raises IndexError if it has not been."""
        return self._commits[bisect_left(self._commits, index, key=itemgetter(1))][0]

    def find_wrong_answer(
        self, client: str, serial: int, last: int, *, is_doomed: bool = False
    ) -> tuple[int, WrongAnswer] | None:
        """Return the first position up to `last` at which a request was judged wrong or doomed, with the verdict."""
        for position in self._positions[: bisect_right(self._positions, last)]:
            status = self._statuses[position]
            for wrong in status.doomed_writes if is_doomed else status.wrong_answers:
                if (wrong.client, wrong.serial) == (client, serial):
                    return position, wrong
        return None

    def changes_at(self, position: int) -> dict[str, object] | None:
        """Return the fields of the status that the step at a position has changed, or None if there are none."""
        status = self._statuses.get(position)
        if status is None:
            return None
        before = self.at(position - 1)
        return {name: getattr(status, name) for name in FIELDS if getattr(status, name) != getattr(before, name)}

    def add(self, world: World, step: Step, checks: Checks, unknown_logs: Collection[ServerId] = ()) -> None:
        """Judge the branch's newest step, which `checks` has seen."""
        kinds = RELEVANT.intersection(map(type, step.events))
        if kinds and checks.committed_index != self._commits[-1][1]:
            self._commits.append((step.position, checks.committed_index))
        has_requests = world.clients != self._answers.clients
        is_imported = self._shown_findings is not None
        is_needed = kinds or has_requests or step.cause.intervention or self._depends_on_messages or is_imported
        if not (is_needed or (checks.findings and checks.findings[-1].position == step.position)):
            return
        if has_requests:
            is_linearizable = not (checks.findings or is_imported)
            self._answers.add(world.clients, world.position, checks.committed_log, is_linearizable=is_linearizable)
        status = self._judge_cluster(world, checks) if self._note_change(world, step, kinds) else self.latest
        status = self._add_harms(status, world, checks, unknown_logs, kinds)
        self._previous = world
        if status is not self.latest and status != self.latest:
            self.latest = self._statuses[step.position] = status
            self._positions.append(step.position)

    def _note_change(self, world: World, step: Step, kinds: frozenset[type]) -> bool:
        """Record a step's faults and elections, and return whether the cluster must be judged again."""
        verb = step.cause.intervention and step.cause.directive.partition(" ")[0]
        is_changed = (verb and verb not in ROUTINE_VERBS) or world.network is not self._connections.network
        if is_changed or happened.ServerCrashed in kinds:
            self._connections = Connectivity(world)
            self._attempts.changes.append(step.position)
        elif verb == "timeout":
            self._attempts.timeouts.append(step.position)
        if kinds & ATTEMPTS:
            self._attempts.add(step)
        return bool(is_changed or self._depends_on_messages or kinds & self._triggers)

    def _judge_cluster(self, world: World, checks: Checks) -> Status:
        removed = removed_servers(world)
        leaders = {server.node.name: judge_leadership(world, server.node) for server in leaders_of(world)}
        availability = trouble = None
        if self._shown_findings is None:
            availability = AvailabilityJudge(world, self._connections, removed).judge()
            # A stuck cluster has its obstacle. A student's program may have causes of its own.
            if availability.verdict != "stuck" and world.external is None:
                trouble = find_unaware(world, removed, availability) if removed else None
                trouble = trouble or self._attempts.find_trouble(world, checks)
        links, has_cuts = self._connections, world.network.has_cuts
        sides = judge_sides(world, links, removed) if has_cuts else []
        unreached = list_unreached(world, links, removed) if has_cuts else {}
        status = Status(availability, leaders, names_of(removed), trouble, [], [], [], links.working, sides, unreached)
        if cut_off := list_cut_off_clients(world, availability):
            status = replace(status, cut_off_clients=cut_off)
        self._choose_triggers(world, status)
        return status

    def _choose_triggers(self, world: World, status: Status) -> None:
        """Choose the events that can change a status. The closer a cluster is to being stuck, the more there are."""
        self._triggers, self._depends_on_messages = ALWAYS, False
        if any(each.up and each.node.configuration_index > each.node.commit_index for each in world.members()):
            self._triggers |= LOGS
        if (availability := status.availability) is None:
            return
        if status.leaders:
            self._triggers |= {happened.TermChanged}
        # Under some variants, a leader's quorum depends on its log.
        if status.trouble or not availability.has_quorum or world.rules.quorum is not QUORUM:
            self._triggers |= LOGS
        if availability.verdict != "elects" and not availability.has_quorum:
            informed = world.server(server_number(availability.informed))
            if availability.verdict == "stuck" or not reaches_quorum(world, informed):
                self._triggers, self._depends_on_messages = RELEVANT, bool(find_late_senders(world))

    def _add_harms(
        self, status: Status, world: World, checks: Checks, unknown_logs: Collection[ServerId], kinds: frozenset[type]
    ) -> Status:
        """Return a status with the wrong answers and the harms as of a world."""
        before, wrong, doomed = self.latest, self._answers.list_wrong_reads(), list[WrongAnswer]()
        shown = checks.findings if self._shown_findings is None else self._shown_findings
        findings = [each for each in shown if each.property != "liveness"] if shown else []
        is_checked = world.external is None and self._shown_findings is None
        # A write that goes wrong violates a property, unless it is lost with the disks.
        if not is_checked or findings or before.wrong_answers or happened.DiskWiped in kinds:
            writes, doomed = self._answers.list_wrong_writes(
                world, checks, findings, before.wrong_answers, unknown_logs
            )
            wrong += writes
        if not (wrong or findings or before.harms):
            return status
        harms = list_harms(world, before, [*wrong, *doomed], findings)
        lost = judge_entries(self._previous, world, checks, before.lost_entries) if harms and not unknown_logs else {}
        return replace(status, wrong_answers=wrong, doomed_writes=doomed, harms=harms, lost_entries=lost)
