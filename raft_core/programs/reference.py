"""Comparison of a program's answers with the reference implementation, given the same state and input."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from raft_core.event import Event, MessageSent
from raft_core.explain import Verdict
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId, server_names
from raft_core.listener import Listener
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    Carrier,
    InstallSnapshot,
    InstallSnapshotReply,
    Message,
    PreVote,
    PreVoteReply,
    ProgramMessage,
    RequestVote,
    RequestVoteReply,
)
from raft_core.node import Node
from raft_core.programs.commit_audit import NEVER_DECREASES, CommitAudit
from raft_core.programs.deferred_messages import DeferredMessages
from raft_core.programs.departures import describe_difference, explain_follower_commit, explain_missing_vote
from raft_core.programs.disk_audit import DiskAudit
from raft_core.programs.duties import Duties
from raft_core.programs.exchange import Compared, Deviation, Exchange
from raft_core.programs.log_comparison import compare_logs
from raft_core.programs.moment import Moment
from raft_core.programs.player import Player
from raft_core.programs.program_messages import logged_message_of
from raft_core.programs.removed_configurations import RemovedConfigurations
from raft_core.programs.requirements import APPLIED, SENT, compare_requirements
from raft_core.protocol.commit import advance_commit
from raft_core.protocol.dispatch import receive
from raft_core.protocol.pre_votes import on_election_by_hand
from raft_core.quorum import majority
from raft_core.reaction import Reaction
from raft_core.role import CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE, ROLE_NAMES, Leader, Progress
from raft_core.rules import RAFT
from raft_core.sim.server import Server
from raft_core.sim.world import World

State = dict[str, object]

DECIDES: Final[dict[str, tuple[str, ...]]] = {
    "vote granted": ("may_grant_vote",),
    "votedFor": ("may_grant_vote", "vote_in_new_term", "candidate_vote"),
    "success": ("accepts_entries",),
    "log": ("merged_log",),
    "commitIndex": ("may_commit", "follower_commit_index"),
    "currentTerm": ("observed_term", "may_campaign"),
    "role": ("wins_election", "counts_vote", "steps_down", "may_campaign"),
}
"""The rules that determine each compared value."""
TIMER: Final = "election timer"
REMOVED_CANDIDATE: Final = (
    "A server that the latest configuration removes still stands for election until it knows that to be committed, "
    "without counting its own vote (dissertation 4.2.2)."
)
_FOLLOWS_FROM: Final[dict[str, tuple[str, ...]]] = {
    "vote granted": ("currentTerm", "log"),
    "success": ("currentTerm",),
    "votedFor": ("currentTerm", "vote granted"),
    "role": ("currentTerm",),
    "log": ("currentTerm", "success", "snapshot"),
    "commitIndex": ("currentTerm", "success", "log"),
    TIMER: ("currentTerm", "vote granted", "success", "role"),
}
"""For each value, the values that make it differ as a mere consequence."""
_BY_LOG: Final = frozenset({"vote granted", "votedFor", "success", "log", "commitIndex"})
"""The compared values that depend on log contents."""


@dataclass(slots=True, frozen=True)
class Comparison:
    """The compared values for one input, and the verdicts of the rules that the reference applied."""

    about: str
    rows: Sequence[Compared]
    verdicts: Sequence[Verdict]

    @property
    def difference(self) -> Compared | None:
        """The first value that differs, if any."""
        return next((row for row in self.rows if row.differs), None)

    @property
    def causes(self) -> list[Compared]:
        """The values that differ, except those that only follow from another difference."""
        differing = {row.what for row in self.rows if row.differs}
        return [row for row in self.rows if row.differs and differing.isdisjoint(_FOLLOWS_FROM.get(row.what, ()))]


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
        self._commits = CommitAudit()
        self._deferred = DeferredMessages()
        self._explains = explains
        self._reads_disks = reads_disks
        self._listener = Listener()
        self.latest: Comparison | None = None
        # The matchIndex of each follower, by leader and term.
        self._match: dict[tuple[ServerId, int], dict[ServerId, int]] = {}
        # For each server, those values before its latest input.
        self._match_before: dict[ServerId, dict[ServerId, int]] = {}
        # The successful replies of earlier terms, by the leader that received them and its term.
        self._stale: dict[tuple[ServerId, int], list[AppendEntriesReply]] = {}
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

    def observe_answer(self, world: World, before: Node, machine: Server, moment: Moment, cause: object) -> None:
        """Compare an answer that has taken effect, and record any deviation."""
        was, node, player = before.copy(), machine.node.copy(), machine.external
        exchange = Exchange(world.time_us, world.position, was, node, moment, cause, _sent(world.events))
        key = was.id, was.current_term
        match = self._match.setdefault(key, {})
        handled, is_comparable = cause, True
        if isinstance(player, Player):
            handled, is_comparable = self._deferred.find_cause(exchange, player)
        is_comparable = is_comparable and id(handled) not in self._misleading
        # The reference has to learn of a queued acknowledgement now, and not when it arrived.
        acknowledged = match if handled is cause else self._match_before.get(was.id, match)
        comparison = None
        if is_comparable:
            comparison = compare(world, before, node, moment, handled, acknowledged, self._listener)
        if isinstance(player, Player) and "commit" in player.tells and (rows := list(self._commits.check(exchange))):
            comparison = _extend(comparison, exchange, rows)
        self._match_before[was.id] = match.copy()
        self.latest = comparison
        if isinstance(cause, AppendEntriesReply) and cause.success:
            if cause.term == was.current_term:
                match[cause.source] = max(match.get(cause.source, 0), cause.match_index)
            elif cause.term < was.current_term:
                self._stale.setdefault(key, []).append(cause)
        if self._reads_disks and isinstance(player, Player) and (rows := self.disks.note(exchange, player)):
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
        clause = row.rule or _reason(row, cause, was_in) or _clause(comparison.verdicts, row.what)
        kind, is_cautious = _kind(row, exchange), _is_cautious(row, cause, was, node)
        if isinstance(cause, RequestVote) and _withholds_vote(row, cause):
            clause = explain_missing_vote(exchange, clause)
        elif row.what == "votedFor" and was.voted_for and not node.voted_for and node.current_term == was_in:
            differs = f"Your program cleared its vote within term {was_in}"
        elif (row.yours, row.reference) == ("leader", "candidate") and not node.configuration.is_voter(node.id):
            clause = f"{node.name} is no longer a member. {REMOVED_CANDIDATE}"
        elif exchange.timer == "election" and not exchange.sent and node.current_term == was_in:
            # The timer may only make the program look at its clock.
            is_cautious = True
        elif row.what == "commitIndex":
            if not row.rule:
                clause = (_late_commit_rule(row, exchange) if is_cautious else self._commit_rule(exchange)) or clause
            if node.commit_index < was.commit_index:
                differs = f"Your program lowered commitIndex from {was.commit_index} to {node.commit_index}"
            kind += " later" if is_cautious else ""
        has_counted = (row.what == "commitIndex" and was.role.kind == LEADER) or row.yours == "leader"
        if has_counted and not is_cautious:
            clause = " ".join(filter(None, (clause, self._describe_count(row, was, node))))
        deviation = Deviation(exchange, row, differs, clause, kind, _index(row, cause), is_cautious)
        self.deviations.append(deviation)
        is_sticky = is_cautious and isinstance(cause, RequestVote) and self._has_live_leader(world, was)
        if is_sticky or (exchange.timer == "election" and _is_pre_vote(cause, was, node, exchange.sent)):
            self._legal.add((deviation.position, deviation.kind))
        elif is_cautious and row.what in ("commitIndex", "role"):
            self._delayed.append((deviation, was_in))

    def _commit_rule(self, exchange: Exchange) -> str:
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
                f"Entry {index} is of term {term}. A leader counts replicas only for entries of its own term (5.4.2)."
            )
        for reply in self._stale.get(key, ()):
            if reply.match_index >= index > self._match[key].get(reply.source, 0):
                also = " It also sets every matchIndex to 0." * (reply.source in self._find_earlier_copies(was, index))
                return (
                    f"{SERVER_NAMES[reply.source]} acknowledged index {index} only in term {reply.term}, for another "
                    f"entry. A leader ignores replies of earlier terms (5.1).{also}"
                )
        if not _lacks_one_copy(node, self._match[key]):
            return ""
        if peers := self._find_earlier_copies(was, index):
            return (
                f"{SERVER_NAMES[peers[0]]} acknowledged index {index} only when {node.name} led an earlier term. A "
                "leader sets every matchIndex to 0 after each election (Figure 2, State)."
            )
        if isinstance(cause := exchange.cause, AppendEntriesReply) and cause.success and cause.match_index < index:
            return (
                f"The reply acknowledges index {cause.match_index}, and the log has grown beyond that. A reply sets "
                "matchIndex to the last entry of its request, and an entry needs a majority (5.3)."
            )
        return ""

    def _find_earlier_copies(self, leader: Node, index: int) -> list[ServerId]:
        """Return the followers that acknowledged an index when a leader led before, and nothing in this term."""
        now = self._match[leader.id, leader.current_term]
        earlier = [match for (server, _), match in self._match.items() if server == leader.id]
        return [peer for match in earlier for peer, known in match.items() if known >= index and peer not in now]

    def _describe_count(self, row: Compared, was: Node, node: Node) -> str:
        """Describe the replies behind a leader's commit, and its voters if they may have changed."""
        sentences, voters = [], node.configuration.voters
        match = self._match[was.id, was.current_term]
        known = [f"{match.get(peer, 0)} for {SERVER_NAMES[peer]}" for peer in voters if peer != node.id]
        if row.what == "commitIndex" and node.commit_index > was.commit_index and known:
            sentences.append(f"By the replies of this term, matchIndex is {', '.join(known)}.")
        if (index := node.configurations[-1][0]) > was.commit_index:
            sentences.append(
                f"Its voters are {server_names(voters)}, from index {index}: a server uses the latest configuration in "
                "its log, committed or not (6)."
            )
        elif index:
            sentences.append(f"Its voters are {server_names(voters)}.")
        return " ".join(sentences)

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


def compare(
    world: World,
    before: Node,
    after: Node,
    moment: Moment,
    cause: object,
    match: Mapping[ServerId, int],
    listener: Listener | None = None,
) -> Comparison | None:
    """Compare the program's and the reference's handling of one input. Return None if they are not comparable.

    `before` is the earlier node, and is modified. `match` has a leader's matchIndex values. Pass the same
    `listener` for a whole run, because setting one up costs as much as the comparison.
    """
    player = world.server(after.id).external
    if not isinstance(player, Player) or "term" not in player.tells:
        return None
    exchange = Exchange(world.time_us, world.position, before.copy(), after, moment, cause, _sent(world.events))
    verdicts: list[Verdict] = []
    if moment.starts:
        rows = _compare_restart(player, before, after)
    elif isinstance(cause, InstallSnapshot | InstallSnapshotReply):
        rows = [Compared("currentTerm", str(after.current_term), str(max(before.current_term, cause.term)))]
        rows += _timer(before, moment, cause, exchange.sent) if player.reveals("election") else []
    elif isinstance(cause, PreVote):
        rows = _timer(before, moment, cause, exchange.sent) if player.reveals("election") else []
    elif isinstance(cause, PreVoteReply):
        rows = _compare_pre_vote_reply(before, after, cause, world.server(cause.source).node)
    else:
        rows, verdicts = _run_reference(world, player, before, exchange, match, listener or Listener())
    rows += compare_requirements(exchange, player)
    if not moment.starts and all(row.what != "votedFor" for row in rows):
        rows += _compare_kept_vote(exchange.before, after)
    return Comparison(exchange.about, rows, verdicts) if rows else None


def _extend(comparison: Comparison | None, exchange: Exchange, rows: Sequence[Compared]) -> Comparison:
    """Add the values that a comparison does not have yet."""
    known = comparison or Comparison(exchange.about, (), ())
    names = {row.what for row in known.rows}
    return replace(known, rows=[*known.rows, *(row for row in rows if row.what not in names)])


def _run_reference(
    world: World, player: Player, before: Node, exchange: Exchange, match: Mapping[ServerId, int], listener: Listener
) -> tuple[list[Compared], list[Verdict]]:
    """Run the reference on the node `before` with the same input, and compare the results."""
    after, moment, cause = exchange.after, exchange.moment, exchange.cause
    uncheckable = _uncomparable(player, before, cause)
    # A literal step 5 of AppendEntries agrees with such a program, so say which part of Figure 2 does not.
    remarks = {"commitIndex": " (State: it never decreases)"} if after.commit_index < before.commit_index else {}
    timer = _timer(before, moment, cause, _sent(world.events)) if player.reveals("election") else []
    # Whether the program saves its log is a matter of `durability`, not of how it counts.
    before.durable_index = before.log.last_index
    listener.begin()
    reaction = Reaction(before, RAFT, world.options, world.time_us, world.position, [], [], listener)
    if isinstance(cause, RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply):
        if isinstance(cause, AppendEntriesReply) and isinstance(before.role, Leader):
            before.role = _as_leader(before, match)
        receive(reaction, cause)
    elif _is_election_timeout(before, after, moment, cause):
        on_election_by_hand(reaction, None)
        if after.role.kind == CANDIDATE and exchange.timer == "election":
            timer = [_compare_timer(moment, is_due=True, otherwise="stopped")]
    elif _is_commit_without_reply(player, before, exchange, match):
        before.role = _as_leader(before, match)
        advance_commit(reaction)
        # A program may commit the rest on a later tick.
        allowed = min(before.commit_index, after.commit_index)
        return [Compared("commitIndex", str(after.commit_index), str(allowed))], _once(listener.verdicts)
    else:
        return [], []
    mine = _state(after, cause, _sent(world.events))
    theirs = _state(before, cause, [*reaction.sends, *reaction.durable_sends])
    rows = [
        Compared(name, _words(value), _words(theirs[name]), remarks.get(name, ""))
        if name not in uncheckable
        else Compared(name, _words(value), "")
        for name, value in mine.items()
        if name in theirs
    ]
    if isinstance(cause, AppendEntries):
        log = compare_logs(after.log, before.log)
        rows += (
            [replace(log, reference="")] if "log" in uncheckable else [log, *_wrong_match(after, cause, exchange.sent)]
        )
    return [*rows, *timer], _once(listener.verdicts)


def _compare_pre_vote_reply(before: Node, after: Node, reply: PreVoteReply, voter: Node) -> list[Compared]:
    """Compare the parts of handling a reply that all designs of pre-votes share."""
    if before.role.kind != LEADER and after.role.kind == LEADER and len(before.configuration.voters) > 1:
        rule = (
            "A pre-vote is no vote. The election that follows begins with only the candidate's own (dissertation 9.6)."
        )
        return [Compared("role", "leader", "candidate", rule=rule)]
    # Some designs repeat the request's term in a refusal, although it has not begun.
    is_newer = before.current_term < reply.term <= voter.current_term
    if before.role.kind == PRE_CANDIDATE and not reply.vote_granted and is_newer:
        rule = "A server adopts the newer term of a refused pre-vote (5.1)."
        return [Compared("currentTerm", str(after.current_term), str(reply.term), rule=rule)]
    return []


def _compare_kept_vote(before: Node, after: Node) -> list[Compared]:
    """Compare the vote after an input that the reference does not have, such as a timer of the program's own."""
    if after.current_term != before.current_term or before.voted_for in (NOBODY, after.voted_for):
        return []
    rule = "Only a newer term clears votedFor (Figure 2, State)."
    return [Compared("votedFor", SERVER_NAMES[after.voted_for], SERVER_NAMES[before.voted_for], rule=rule)]


def _compare_restart(player: Player, before: Node, after: Node) -> list[Compared]:
    """Compare the persistent state after a restart with that before the crash, if there was any."""
    if before.current_term == 0:
        return []
    rows = {
        "term": Compared("currentTerm", str(after.current_term), str(before.current_term)),
        "vote": Compared("votedFor", SERVER_NAMES[after.voted_for], SERVER_NAMES[before.voted_for]),
        "log": compare_logs(after.log, before.log),
    }
    return [row for field, row in rows.items() if field in player.tells]


def _timer(before: Node, moment: Moment, cause: object, sent: Sequence[Message]) -> list[Compared]:
    """Compare whether a request restarts the election timer, where Figure 2 decides that."""
    if isinstance(cause, AppendEntries | InstallSnapshot):
        is_due = cause.term >= before.current_term
    elif isinstance(cause, RequestVote) and not any(isinstance(reply, ProgramMessage) for reply in sent):
        # A reply that is not understood may or may not grant the vote.
        is_due = any(isinstance(reply, RequestVoteReply) and reply.vote_granted for reply in sent)
    elif isinstance(cause, PreVote) and all(isinstance(each, PreVoteReply) and not each.vote_granted for each in sent):
        # Designs differ in whether a granted pre-vote restarts the timer.
        is_due = False
    else:
        return []
    if not is_due and before.role.kind != FOLLOWER:
        # A leader or candidate may step down here, and begins to wait as a follower.
        return []
    return [_compare_timer(moment, is_due=is_due)]


def _compare_timer(moment: Moment, *, is_due: bool, otherwise: str = "left running") -> Compared:
    words = {True: "restarted", False: otherwise}
    return Compared(TIMER, words[moment.answer.timers.get("election") is not None], words[is_due])


def _wrong_match(after: Node, request: AppendEntries, sent: Sequence[Message]) -> list[Compared]:
    """Compare a reply's matchIndex if it claims more than is proven, or leaves out entries of the request."""
    proven = request.prev_log_index + len(request.entries)
    least = proven if request.entries and request.prev_log_index >= after.commit_index else 0
    replies = [reply for reply in sent if isinstance(reply, AppendEntriesReply) and reply.success]
    logged = [logged_message_of(reply.payload, reply.source, reply.target) for reply in replies]
    return [
        Compared("matchIndex", str(reply.match), str(proven))
        for reply in logged
        if reply is not None and reply.match is not None and not least <= reply.match <= max(proven, after.commit_index)
    ]


def _uncomparable(player: Player, node: Node, cause: object) -> set[str]:
    """Return the values that the reference cannot compute, because the program's reports or messages lack data.

    Log data is not required while all logs are empty.
    """
    names = {name for field, name in (("role", "role"), ("vote", "votedFor")) if field not in player.tells}
    logged = logged_message_of(cause.payload, cause.source, cause.target) if isinstance(cause, Carrier) else None
    # A leader that removes itself may step down as soon as that is committed, or hand over first (diss. 4.2.2).
    if not player.reveals("candidate") or (node.role.kind == LEADER and not node.configuration.is_voter(node.id)):
        names.add("role")
    if "applies later" in player.tells and "commit" not in player.tells:
        names.add("commitIndex")
    if logged is None:
        return names
    if "vote" not in player.tells:
        names.add("vote granted")
    if "log" not in player.tells and (
        "entries" in player.tells or node.log.last_index or logged.prev_index or logged.count
    ):
        names |= _BY_LOG
    if isinstance(cause, AppendEntries):
        if cause.prev_log_index and None in (logged.prev_index, logged.prev_term):
            names |= _BY_LOG
        if logged.count is None:
            names |= {"log", "commitIndex"}
        if logged.commit is None:
            names.add("commitIndex")
    elif isinstance(cause, AppendEntriesReply) and cause.success and logged.match is None:
        names.add("commitIndex")
    return names


def _once(verdicts: Sequence[Verdict]) -> list[Verdict]:
    """Remove duplicate verdicts, such as those of a leader that sends the same request to each follower."""
    told = {(verdict.title, *[clause.says for clause in verdict.clauses]): verdict for verdict in verdicts}
    return list(told.values())


def _is_election_timeout(before: Node, after: Node, moment: Moment, cause: object) -> bool:
    """Return whether the input is an election timeout at which Figure 2 starts an election."""
    if cause is not None or before.role.kind == LEADER or after.role.kind == PRE_CANDIDATE:
        return False
    voters = before.configuration.voters
    timer = json.loads(moment.line).get("timer")
    # Another timer is the election timer if it starts an election, and no queued message has raised the term too.
    stands = timer is not None and after.role.kind != FOLLOWER and after.current_term == before.current_term + 1
    return before.id in voters and len(voters) > 1 and (timer == "election" or stands)


def _is_commit_without_reply(player: Player, before: Node, exchange: Exchange, match: Mapping[ServerId, int]) -> bool:
    """Return whether a leader has committed at a timer or a command, and the replies that it had are known."""
    after = exchange.after
    stays_leader = before.role.kind == after.role.kind == LEADER and before.current_term == after.current_term
    is_comparable = player.tells >= {"log", "commit"} and any(match.values())
    # The only voter may commit a new entry at once, and the reference does not have that entry.
    known = after.log if len(after.configuration.voters) > 1 else before.log
    has_committed = before.commit_index < after.commit_index <= known.last_index
    is_same_cluster = before.configuration.voters == after.configuration.voters
    return (
        exchange.input_kind in ("timer", "request")
        and stays_leader
        and is_comparable
        and has_committed
        and is_same_cluster
    )


def _as_leader(node: Node, match: Mapping[ServerId, int]) -> Leader:
    """Build the leader state that the reference would have after the same acknowledgements."""
    peers = [member for member in node.configuration.members if member != node.id]
    return Leader({peer: Progress(match.get(peer, 0) + 1, match.get(peer, 0)) for peer in peers}, [], 0)


def _sent(events: Sequence[Event]) -> list[Message]:
    return [event.message for event in events if isinstance(event, MessageSent)]


def _state(node: Node, cause: object, sent: Sequence[Message]) -> State:
    """Return the values to compare after an input."""
    state: State = {}
    for reply in sent:
        if reply.source != node.id or reply.target != getattr(cause, "source", None):
            continue
        if isinstance(cause, RequestVote) and isinstance(reply, RequestVoteReply):
            state["vote granted"] = reply.vote_granted
        elif isinstance(cause, AppendEntries) and isinstance(reply, AppendEntriesReply):
            state["success"] = reply.success
    state["currentTerm"] = node.current_term
    state["votedFor"] = SERVER_NAMES[node.voted_for]
    state["role"] = ROLE_NAMES[node.role.kind]
    if isinstance(cause, AppendEntries | AppendEntriesReply):
        state["commitIndex"] = node.commit_index
    return state


def _words(value: object) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return str(value)


def _is_pre_vote(cause: object, was: Node, node: Node, sent: Sequence[Message]) -> bool:
    """Return whether a timeout made a server ask the others before it starts a new term (diss. 9.6)."""
    asks = bool(sent) and not any(isinstance(message, RequestVote) for message in sent)
    return cause is None and node.current_term == was.current_term and asks


def _lacks_one_copy(leader: Node, match: Mapping[ServerId, int]) -> bool:
    """Return whether one more copy of a leader's last committed entry would make a majority."""
    voters = leader.configuration.voters
    copies = sum(voter == leader.id or match.get(voter, 0) >= leader.commit_index for voter in voters)
    return copies + 1 == majority(len(voters))


def _withholds_vote(row: Compared, request: RequestVote) -> bool:
    """Return whether a difference is that only the reference votes for the candidate."""
    return (row.what, row.reference) in (("vote granted", "yes"), ("votedFor", SERVER_NAMES[request.source]))


def _is_cautious(row: Compared, cause: object, was: Node, node: Node) -> bool:
    """Return whether the program did less than Figure 2 allows, which cannot break a safety property."""
    if row.what == "commitIndex":
        return was.commit_index <= node.commit_index < int(row.reference)
    if row.what == "matchIndex":
        return int(row.yours) < int(row.reference)
    if row.what == "currentTerm" and isinstance(cause, AppendEntriesReply | PreVoteReply) and was.role.kind != LEADER:
        return node.current_term == was.current_term
    if row.what == "currentTerm":
        return (
            isinstance(cause, RequestVote) and node.current_term == was.current_term and node.voted_for == was.voted_for
        )
    if row.what == "votedFor":
        if isinstance(cause, RequestVote):
            return node.voted_for == was.voted_for != cause.source
        return row.reference == SERVER_NAMES[NOBODY]
    return row.yours == "no" or (row.yours, row.reference) == ("candidate", "leader")


def _index(row: Compared, cause: object) -> int | None:
    """Return the index of the log entry that a difference is about, or None."""
    if row.what in ("commitIndex", "matchIndex"):
        # The first entry that was claimed too early, or the last one that was left out.
        return int(row.reference) + (int(row.yours) > int(row.reference))
    if isinstance(cause, AppendEntries) and row.what == "success":
        return cause.prev_log_index or None
    return row.index


def _late_commit_rule(row: Compared, exchange: Exchange) -> str:
    """Return the rule by which the reference has committed more than the program."""
    if isinstance(exchange.cause, AppendEntries):
        return "A follower raises commitIndex to the smaller of leaderCommit and its last new entry (Figure 2)."
    node = exchange.after
    itself = f", {node.name} itself included" if node.configuration.is_voter(node.id) else ""
    return (
        f"Entry {row.reference} is of the leader's term, and a majority of {server_names(node.configuration.voters)} "
        f"has it{itself}. That commits it and all entries before it, whatever their terms (5.3, 5.4.2)."
    )


def _kind(row: Compared, exchange: Exchange) -> str:
    """Classify a difference by its input and its value, without the numbers."""
    cause, was_in = exchange.cause, exchange.before.current_term
    if row.what.endswith(SENT):
        return row.what
    if isinstance(cause, Carrier):
        age = "stale " if not isinstance(cause, ProgramMessage) and cause.term < was_in else ""
        input_ = "newer term" if row.what == "currentTerm" and not age else f"{age}{cause.type_name}"
    else:
        input_ = exchange.input_kind
    has_numbers = any(letter.isdigit() for letter in row.yours + row.reference)
    return f"{input_}: {row.what}" if has_numbers else f"{input_}: {row.what} {row.yours}"


def _reason(row: Compared, cause: object, was_in: int) -> str:
    """Return the sentence of Figure 2 for a difference that no single clause of the reference explains, or ""."""
    if row.what == TIMER and cause is None:
        return "A candidate restarts its election timer, so that a failed election is repeated (Figure 2, Candidates)."
    if row.what == TIMER:
        return (
            "A server restarts its election timer when it grants a vote or hears from the current leader, and at no "
            "other request (Figure 2, Followers)."
        )
    if cause is None and (row.yours, row.reference) == ("leader", "candidate"):
        return "A new candidate has only its own vote, which is no majority. Votes of earlier terms do not count (5.2)."
    if row.what == "matchIndex":
        return "A request proves that the logs match up to its last entry, and no further (5.3)."
    if row.what == "votedFor" and isinstance(cause, Carrier) and not isinstance(cause, RequestVote):
        return "A newer term clears votedFor, and nothing else does (Figure 2, State)."
    if row.what == "log":
        return (
            "A follower removes entries only from the first one that conflicts with a new one, and appends those that "
            "it lacks, unchanged (Figure 2, AppendEntries, steps 3 and 4)."
        )
    if not isinstance(cause, Carrier) or row.what not in ("currentTerm", "role"):
        return ""
    if cause.term > was_in:
        return "A request or reply with a newer term makes a server a follower in that term (Figure 2, All Servers)."
    if cause.term < was_in:
        return "A message of an older term changes nothing (5.1)."
    if isinstance(cause, AppendEntries):
        return "A candidate that hears from the leader of its term becomes a follower (Figure 2, Candidates)."
    if (row.yours, row.reference) == ("follower", "candidate"):
        return "A server stays a candidate until it wins, hears from a leader, or its timer runs out (5.2)."
    return ""


def _clause(verdicts: Sequence[Verdict], name: str) -> str:
    """Return the clause that determines the value `name`, with its citation."""
    for rule in DECIDES.get(name, ()):
        for verdict in reversed(verdicts):
            deciding = verdict.deciding
            if verdict.rule == rule == "may_commit" and verdict.holds:
                # The reference commits too, so its reason would be about another index than the program's.
                continue
            if verdict.rule == rule and deciding is not None:
                says = deciding.says[:1].upper() + deciding.says[1:]
                return f"{says} ({deciding.citation})."
    if name == "commitIndex":
        return "A leader commits the highest index of its own term that a majority has acknowledged (5.3)."
    return ""
