"""The observer that compares every answer of a program with the paper, and collects the deviations."""

from collections.abc import Sequence
from dataclasses import replace

from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.listener import Listener
from raft_core.messages import AppendEntries, Message, RequestVote
from raft_core.node import Node
from raft_core.programs.acknowledgements import Acknowledgements
from raft_core.programs.commit_audit import CommitAudit
from raft_core.programs.comparison import TIMER, Comparison, compare, sent_messages
from raft_core.programs.deferred_messages import DeferredMessages
from raft_core.programs.departures import (
    CLEARED_VOTE,
    RECORDED_VOTE,
    REMOVED_CANDIDATE,
    VOTE_RULE,
    describe_difference,
    explain_difference,
    explain_late_commit,
    explain_missing_vote,
    find_clause,
    grants_without_recording,
    keeps_old_vote,
)
from raft_core.programs.difference_kinds import does_less, index_of, is_pre_vote, kind_of, withholds_vote
from raft_core.programs.disk_audit import DiskAudit
from raft_core.programs.duties import Duties
from raft_core.programs.equal_timeouts import EqualTimeouts
from raft_core.programs.exchange import Compared, Deviation, Exchange
from raft_core.programs.moment import ProgramState
from raft_core.programs.player import Player
from raft_core.programs.removed_configurations import RemovedConfigurations
from raft_core.programs.requirements import APPLIED, SENT
from raft_core.programs.timer_units import TimerUnits
from raft_core.programs.vote_replies import VoteReplies
from raft_core.role import LEADER
from raft_core.sim.server import Server
from raft_core.sim.world import World
from raft_core.snapshot import Snapshot


class Reference:
    """An observer that compares a program's answers with Figure 2. `latest` is the most recent comparison.

    A reference that `explains` a failure also keeps the `exchanges` by position, and watches the servers' `duties`.
    One that `reads_disks` starts the program again after each change, and has the results in `disks`.
    """

    def __init__(self, *, explains: bool = False, reads_disks: bool = False) -> None:
        self.deviations: list[Deviation] = []
        self.exchanges: dict[int, Exchange] = {}
        self.duties = Duties()
        self.disks = DiskAudit()
        self._configurations = RemovedConfigurations()
        self._timeouts = EqualTimeouts()
        self._units = TimerUnits()
        self.votes = VoteReplies()
        self._commits = CommitAudit()
        self._deferred = DeferredMessages()
        self._explains = explains
        self._reads_disks = reads_disks
        self._listener = Listener()
        self.latest: Comparison | None = None
        self._acknowledgements = Acknowledgements()
        # For each server, its matchIndex values before its latest input.
        self._match_before: dict[ServerId, dict[ServerId, int]] = {}
        self._lost_snapshots: dict[ServerId, Snapshot] = {}
        # The time at which each server last heard from a leader.
        self._heard_us: dict[ServerId, int] = {}
        # The deviations that Raft allows, and those that it allows if the program catches up later.
        self._legal: set[tuple[int, str]] = set()
        self._delayed: list[tuple[Deviation, int]] = []
        # The answer with which each server last became or ceased to be leader.
        self._role_changes: dict[ServerId, Exchange] = {}
        # The messages that misstate their sender's state, by `id()`. Their receivers are not to blame.
        self._misleading: dict[int, Message] = {}

    @property
    def kinds(self) -> list[Deviation]:
        """The first deviation of each kind, in order."""
        first: dict[str, Deviation] = {}
        for deviation in self.deviations:
            first.setdefault(deviation.kind, deviation)
        return list(first.values())

    def is_legal(self, deviation: Deviation) -> bool:
        """Return whether a deviation is a choice of design: a pre-vote, staying with a live leader, or a delay."""
        return (deviation.position, deviation.kind) in self._legal

    def observe_answer(self, world: World, before: Node, machine: Server, moment: ProgramState, cause: object) -> None:
        """Compare an answer that has taken effect, and record any deviation."""
        was, node, player = before.copy(), machine.node.copy(), machine.external
        exchange = Exchange(world.time_us, world.position, was, node, moment, cause, sent_messages(world.events))
        match, has_lost_snapshot = self._acknowledgements.match_of(was), self._has_lost_snapshot(exchange)
        handled, is_comparable = cause, True
        if isinstance(player, Player):
            handled, is_comparable = self._deferred.find_cause(exchange, player)
        is_comparable = is_comparable and id(handled) not in self._misleading and not has_lost_snapshot
        # The reference has to learn of a queued acknowledgement now, and not when it arrived.
        acknowledged = match if handled is cause else self._match_before.get(was.id, match)
        comparison = None
        if is_comparable:
            comparison = compare(world, before, node, moment, handled, acknowledged, self._listener)
        if isinstance(player, Player) and "commit" in player.tells and (rows := list(self._commits.check(exchange))):
            comparison = _extend(comparison, exchange, rows)
        self._match_before[was.id] = match.copy()
        self.latest = comparison
        self._acknowledgements.note(exchange)
        self.votes.note(exchange)
        reads_disk = self._reads_disks and not has_lost_snapshot
        if reads_disk and isinstance(player, Player) and (rows := self.disks.note(exchange, player)):
            self.latest = _extend(comparison, exchange, rows)
        if moment.starts or (isinstance(cause, AppendEntries) and cause.term >= was.current_term):
            self._heard_us[node.id] = world.time_us
        if node.commit_index > was.commit_index or node.role.kind != was.role.kind:
            self._note_catching_up(node)
        if comparison is not None:
            self._note_differences(world, comparison, replace(exchange, cause=handled))
        if self._explains:
            self.exchanges[world.position] = exchange
            if isinstance(player, Player) and player.tells >= {"term", "role"}:
                self.duties.note(exchange, player, match)
                self._note_stray_timer(exchange)
            if removal := self._configurations.note(exchange):
                self.deviations.append(removal)
            if world.settings.timers != "manual" and (tie := self._timeouts.note(exchange)):
                self.deviations.append(tie)
            if unit := self._units.note(exchange, world.settings):
                self.deviations.append(unit)

    def _has_lost_snapshot(self, exchange: Exchange) -> bool:
        """Return whether a restart has lost or changed the snapshot that a node still has.

        A node cannot undo a compaction. So it no longer has the program's state, and any comparison would be unfair.
        """
        node = exchange.after
        if not exchange.moment.starts:
            return self._lost_snapshots.get(node.id) is node.snapshot
        if node.snapshot.index and _loaded_snapshot(exchange) != (node.snapshot.index, node.snapshot.term):
            self._lost_snapshots[node.id] = node.snapshot
        return False

    def _note_differences(self, world: World, comparison: Comparison, exchange: Exchange) -> None:
        for row in comparison.causes:
            is_gap = row.what == APPLIED and int(row.yours) > int(row.reference)
            if is_gap and (skip := self.duties.find_skip(exchange.after.id, row.index)):
                self.deviations.append(replace(skip, is_cautious=False))
            # The checker of durability reports what a restart has lost, and knows which losses are harmless.
            elif row.rule or not exchange.moment.starts:
                self._note_deviation(world, comparison, row, exchange)
            if row.what.endswith(SENT):
                self._misleading |= {id(message): message for message in exchange.sent}

    def _note_stray_timer(self, exchange: Exchange) -> None:
        """Blame a change of role that left the old role's timer running, once that timer has an effect."""
        was, node, timer = exchange.before, exchange.after, exchange.timer
        if was.role.kind == LEADER:
            is_stray = timer == "election" and node.current_term > was.current_term
        else:
            is_stray = timer == "heartbeat" and any(isinstance(message, AppendEntries) for message in exchange.sent)
        change = self._role_changes.get(node.id)
        if is_stray and change is not None and change.moment.answer.timers.get(timer, True) is not None:
            row = Compared(f"{timer} timer", "left running", "stopped")
            differs = f"Your program left the {timer} timer running, and later acted on it as a {was.role_name}"
            rule = f"A {was.role_name} stops that timer, or ignores it (5.2)."
            self.deviations.append(Deviation(change, row, differs, rule, f"stray {timer} timer"))
        if (was.role.kind == LEADER) != (node.role.kind == LEADER):
            self._role_changes[node.id] = exchange

    def _note_deviation(self, world: World, comparison: Comparison, row: Compared, exchange: Exchange) -> None:
        was, node, cause = exchange.before, exchange.after, exchange.cause
        was_in = was.current_term
        differs = describe_difference(row)
        clause = row.rule or explain_difference(row, cause, was_in) or find_clause(comparison.verdicts, row.what)
        kind, is_cautious = kind_of(row, exchange), does_less(row, cause, was, node)
        # After a sentence about the program, the rule's own "it" would seem to mean the program.
        clause = clause.replace("Its last entry", "The candidate's last entry").replace("It was", "The vote was")
        if row.what == "votedFor" and grants_without_recording(exchange):
            differs, clause, is_cautious = "Your program granted the vote, but never recorded it", VOTE_RULE, False
            row = replace(row, what=RECORDED_VOTE)
        elif isinstance(cause, RequestVote) and withholds_vote(row, cause):
            clause = explain_missing_vote(exchange, clause)
            if keeps_old_vote(exchange):
                row = Compared(CLEARED_VOTE, SERVER_NAMES[was.voted_for], SERVER_NAMES[NOBODY])
        elif row.what == "votedFor" and was.voted_for and not node.voted_for and node.current_term == was_in:
            differs = f"Your program cleared its vote within term {was_in}"
        elif (row.yours, row.reference) == ("leader", "candidate") and not node.configuration.is_voter(node.id):
            clause = f"{node.name} is no longer a member. {REMOVED_CANDIDATE}"
        elif exchange.timer == "election" and not exchange.sent and node.current_term == was_in:
            # The timer may only make the program look at its clock.
            is_cautious = True
        elif row.what == "commitIndex":
            if is_cautious:
                clause = explain_late_commit(row, exchange)
            elif not row.rule:
                clause = self._acknowledgements.explain_commit(exchange) or clause
            if node.commit_index < was.commit_index:
                differs = f"Your program lowered commitIndex from {was.commit_index} to {node.commit_index}"
            kind += " later" if is_cautious else ""
        has_counted = (row.what == "commitIndex" and was.role.kind == LEADER) or row.yours == "leader"
        if (has_counted and not is_cautious) or (row.yours, row.reference) == ("candidate", "leader"):
            clause = " ".join(filter(None, (clause, self._acknowledgements.describe_count(row, was, node))))
        deviation = Deviation(exchange, row, differs, clause, kind, index_of(row, cause), is_cautious)
        if (row.yours, row.reference) == ("leader", "candidate"):
            deviation = self.votes.explain_early_win(deviation)
        elif (row.what, row.yours) == (TIMER, "stopped"):
            deviation = replace(deviation, headline=f"If {node.name}'s election fails, it never starts another one.")
        self.deviations.append(deviation)
        self._note_if_legal(world, deviation)

    def _note_if_legal(self, world: World, deviation: Deviation) -> None:
        """Excuse a deviation that Raft allows, and remember one that it allows if the program catches up."""
        exchange, is_cautious = deviation.exchange, deviation.is_cautious
        was, node, cause = exchange.before, exchange.after, exchange.cause
        is_sticky = is_cautious and isinstance(cause, RequestVote) and self._has_live_leader(world, was)
        if is_sticky or (exchange.timer == "election" and is_pre_vote(cause, was, node, exchange.sent)):
            self._legal.add((deviation.position, deviation.kind))
        elif is_cautious and deviation.what in ("commitIndex", "role"):
            self._delayed.append((deviation, was.current_term))

    def _has_live_leader(self, world: World, node: Node) -> bool:
        """Return whether a server may ignore candidates, because it has just heard from a leader (diss. 4.2.3)."""
        # A server cannot tell its own start from a leader's message.
        silence_us = world.time_us - self._heard_us.get(node.id, 0)
        return node.role.kind == LEADER or silence_us < world.settings.election_timeout[0]

    def _note_catching_up(self, node: Node) -> None:
        """Excuse a server that committed or became leader later than Figure 2 does."""
        for deviation, term in self._delayed:
            if deviation.server != node.id:
                continue
            has_won = node.role.kind == LEADER and node.current_term == term
            if has_won if deviation.index is None else node.commit_index >= deviation.index:
                self._legal.add((deviation.position, deviation.kind))
        self._delayed = [each for each in self._delayed if not self.is_legal(each[0])]


def _loaded_snapshot(exchange: Exchange) -> tuple[int, int]:
    """Return the index and term of the snapshot that a program says it has started with."""
    answer, own = exchange.moment.answer, exchange.after.snapshot
    if answer.snapshot is not None:
        return answer.snapshot
    # A program may report its snapshot only by restoring it, and then has a log that begins after it.
    is_implied = answer.restore is not None and (answer.log is None or answer.log[0] > 1)
    return (own.index, own.term) if is_implied else (0, 0)


def _extend(comparison: Comparison | None, exchange: Exchange, rows: Sequence[Compared]) -> Comparison:
    """Add the values that a comparison does not have yet."""
    known = comparison or Comparison(exchange.about, (), ())
    names = {row.what for row in known.rows}
    return replace(known, rows=[*known.rows, *(row for row in rows if row.what not in names)])
