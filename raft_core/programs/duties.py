"""Checks that a server eventually replies, sends and applies entries, and keeps its timers running.

Designs differ in when they do these things. So an omission counts only if no later answer has made up for it.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from raft_core.configuration import Change
from raft_core.ids import SERVER_NAMES, ServerId, server_names
from raft_core.machine import Command
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
    ProgramMessage,
    RequestVote,
)
from raft_core.node import Node
from raft_core.programs import program_messages as fields
from raft_core.programs.exchange import Compared, Deviation, Exchange
from raft_core.programs.follower_progress import FollowerProgress
from raft_core.programs.player import MANUAL_TIMERS, Player
from raft_core.programs.requirements import explain_skipped, may_change_members
from raft_core.role import CANDIDATE, LEADER

PATIENCE_US: Final = 200_000
"""The time after which an omission counts even in a program that is known to postpone things."""
REPEATS: Final = 3
"""The number of requests without progress after which a leader counts as stuck."""
REQUIRED: Final = "required"
"""The reference's value for a duty, which a program either fulfils or omits."""
_RULES: Final = {
    "election timer": "A follower's or candidate's election timer is always running (5.2).",
    "heartbeat timer": "A leader repeats its heartbeats, and a timer expires only once (5.2).",
    "reply": "A server replies to each request in its current term (Figure 2).",
    "vote request": "A candidate sends RequestVote to all other servers (Figure 2, Candidates).",
    "heartbeat": "A leader sends AppendEntries to each server and repeats it when idle (Figure 2, Leaders).",
    "new entries": "A leader sends a follower the entries from its nextIndex on (Figure 2, Leaders).",
    "nextIndex": "After a success, a leader raises nextIndex to matchIndex + 1, and keeps it above matchIndex (5.3).",
    "matchIndex": "A reply raises matchIndex to the end of the entries or the snapshot that it answers, whatever the "
    "leader has now, and nextIndex to matchIndex + 1 (5.3, 7).",
    "retry": "If a follower refuses, the leader lowers its nextIndex and tries again (Figure 2, Leaders).",
    "leaderCommit": "AppendEntries carries the leader's commitIndex (Figure 2).",
    "applying": "While commitIndex > lastApplied, a server applies the next entry (Figure 2, All Servers).",
    "new entry": "A leader appends a command, or an allowed change, to its log (5.3, dissertation 4.1).",
    "snapshot": "A server replaces its log with a newer snapshot, its own or the leader's (7).",
    "decision": "The only voter of the latest configuration is a majority by itself (dissertation 4.1).",
    "stepping down": "A leader that has removed itself steps down once that is committed (dissertation 4.2.2).",
}
_REPEATED: Final = ("new entries", "nextIndex", "matchIndex", "retry", "leaderCommit", "heartbeat")
"""The duties that count as omitted only after REPEATS requests."""
_AT_REPLY: Final = ("nextIndex", "matchIndex")
"""The duties of a reply's handler, whose mistakes show only in later requests."""
_Key = tuple[ServerId, str, ServerId]


class Duties:
    """The omissions of a cluster's servers, each by server, duty and peer."""

    def __init__(self) -> None:
        self._open: dict[_Key, Deviation] = {}
        self._final: list[Deviation] = []
        self._repeats: dict[_Key, int] = {}
        # The duties that the program has been seen to fulfil in a later answer.
        self._postponed: set[str] = set()
        self._timers: dict[ServerId, set[str]] = {}
        # By leader, term and follower.
        self._progress: dict[tuple[ServerId, int, ServerId], FollowerProgress] = defaultdict(FollowerProgress)
        self._has_own_timers = self._has_own_messages = self._has_heartbeats = False
        # Whether a leader has sent the entries right after its snapshot, which shows that it chooses its requests well.
        self._continues_snapshots = False
        self._now_us = 0

    @property
    def omissions(self) -> list[Deviation]:
        """The omissions that are overdue."""
        return self._final + [each for key, each in self._open.items() if self._is_overdue(key, each)]

    def find_skip(self, server: ServerId, index: int | None) -> Deviation | None:
        """Return the answer that committed an entry and stopped applying before it, unless that may be a delay."""
        omission = self._open.get((server, "applying", 0))
        if omission is None or self._has_own_timers or omission.exchange.after.last_applied + 1 != index:
            return None
        return omission

    def _is_overdue(self, key: _Key, omission: Deviation) -> bool:
        if key[2] and self._has_own_messages:
            return False
        if omission.what == "heartbeat" and not (self._has_heartbeats or self._has_own_timers):
            # No leader has sent anything yet, so this is no heartbeat that was left out as redundant.
            return True
        if omission.what in _REPEATED and self._repeats[key] < REPEATS:
            return False
        if omission.what in _AT_REPLY:
            # The requests show it, so it cannot be a delay.
            return True
        if omission.what.endswith("timer"):
            return not self._has_own_timers
        may_postpone = self._has_own_timers or omission.what in self._postponed
        return not may_postpone or self._now_us - omission.exchange.time_us > PATIENCE_US

    def note(self, exchange: Exchange, player: Player, match: dict[ServerId, int]) -> None:
        """Record what an answer has done and left undone. `match` has a leader's matchIndex values."""
        server, self._now_us = exchange.after.id, exchange.time_us
        self._has_own_messages |= any(isinstance(message, ProgramMessage) for message in exchange.sent)
        if exchange.moment.starts or (exchange.before.role.kind == LEADER and exchange.after.role.kind != LEADER):
            # A follower without heartbeats deposes its leader, and the next term does not make up for that.
            self._final += [each for each in self.omissions if (each.server, each.what) == (server, "heartbeat")][:1]
            # The server no longer has to do what was not yet overdue.
            self._open = {
                key: each
                for key, each in self._open.items()
                if key[0] != server or self._now_us - each.exchange.time_us > PATIENCE_US
            }
        results = [*self._check_timers(exchange), *_check_messages(exchange)]
        if "log" in player.tells:
            results += [*_check_state(exchange), *self._check_progress(exchange, match)]
        self._has_heartbeats |= any(isinstance(message, AppendEntries) for message in exchange.sent)
        for duty, peer, omitted in results:
            key = server, duty, peer
            if not omitted:
                if self._open.pop(key, None) is not None:
                    self._postponed.add(duty)
            elif key in self._open:
                self._repeats[key] += 1
            else:
                self._open[key], self._repeats[key] = self._describe(exchange, player, duty, peer, omitted), 1

    def _describe(self, exchange: Exchange, player: Player, duty: str, peer: ServerId, omitted: str) -> Deviation:
        node, row = exchange.after, Compared(duty, "missing", REQUIRED)
        due = node.last_applied + 1
        rule = (explain_skipped(player, node.log, due, due) if duty == "applying" else "") or _RULES[duty]
        if duty in _AT_REPLY:
            reply = self._progress[node.id, node.current_term, peer].blamed_reply or exchange
            return Deviation(reply, row, omitted, rule, f"no {duty}", is_cautious=True)
        headline = (
            f"{node.name} is the leader but doesn't keep sending heartbeats." if duty == "heartbeat timer" else ""
        )
        kind, refusal = f"no {duty}", exchange.cause
        if duty == "retry" and isinstance(refusal, AppendEntriesReply) and _may_mislead(refusal, 1):
            # This leader is not meant to decrement nextIndex, so a script's advice about that does not apply.
            kind = "hint not followed"
        return Deviation(exchange, row, f"Your program {omitted}", rule, kind, is_cautious=True, headline=headline)

    def _check_timers(self, exchange: Exchange) -> Iterator[tuple[str, ServerId, str]]:
        """Yield each duty that an answer concerns, its peer or 0, and what was omitted or "" if it is fulfilled."""
        node, changed = exchange.after, exchange.moment.answer.timers
        running = set() if exchange.moment.starts else self._timers.get(node.id, set()) - {exchange.timer, *changed}
        running = self._timers[node.id] = running | {name for name, span in changed.items() if span is not None}
        self._has_own_timers |= not running.issubset(MANUAL_TIMERS)
        name = "heartbeat" if node.role.kind == LEADER else "election"
        if node.configuration.is_voter(node.id):
            yield f"{name} timer", 0, "" if name in running else f"has no {name} timer running"

    def _check_progress(self, exchange: Exchange, match: dict[ServerId, int]) -> Iterator[tuple[str, ServerId, str]]:
        """Check that a leader's requests bring its followers further."""
        node, cause = exchange.after, exchange.cause
        if isinstance(cause, InstallSnapshot) and cause.last_included_index <= node.commit_index:
            self._progress[cause.source, cause.term, node.id].installed.add(cause.last_included_index)
        if node.role.kind != LEADER:
            return
        if isinstance(cause, AppendEntriesReply | InstallSnapshotReply) and cause.term == node.current_term:
            yield from self._check_reply(exchange, cause)
        for request in exchange.sent:
            peer, name = request.target, SERVER_NAMES[request.target]
            known = match.get(peer, 0)
            stuck = f"did not send {name} entry {known + 1}, then or later"
            if isinstance(request, InstallSnapshot):
                yield from self._check_snapshot(node, request, known)
            if not isinstance(request, AppendEntries):
                continue
            progress = self._progress[node.id, node.current_term, peer]
            if request.prev_log_index < progress.previous:
                yield from _fulfil_going_back(peer)
            progress.note_entries(request)
            self._continues_snapshots |= 0 < request.prev_log_index == node.snapshot.index
            is_stuck = request.prev_log_index + len(request.entries) <= known < node.log.last_index
            # Sending old entries again does no harm, unless it keeps new ones back, or each reply sets it off.
            is_harmful = is_stuck or (isinstance(cause, AppendEntriesReply) and cause.source == peer)
            setback = progress.describe_setback(request)
            if (setback and is_harmful) or progress.previous >= progress.match:
                yield "nextIndex", peer, setback
            yield "new entries", peer, stuck if is_stuck and not setback else ""
            is_behind = request.leader_commit < min(node.commit_index, known)
            yield "leaderCommit", peer, f"never told {name} its commitIndex {node.commit_index}" if is_behind else ""

    def _check_reply(
        self, exchange: Exchange, reply: AppendEntriesReply | InstallSnapshotReply
    ) -> Iterator[tuple[str, ServerId, str]]:
        """Check that a leader goes back after a refusal."""
        node, peer, name = exchange.after, reply.source, SERVER_NAMES[reply.source]
        progress = self._progress[node.id, node.current_term, peer]
        progress.note_reply(exchange, reply)
        if not isinstance(reply, AppendEntriesReply):
            return
        if reply.success:
            yield from _fulfil_going_back(peer)
        elif progress.overshoot and not any(each.pipelines for each in self._progress.values()):
            yield "matchIndex", peer, f"{progress.overshoot}. {name} refused that, and {node.name} never went back"
        elif progress.previous and not _may_mislead(reply, progress.previous):
            yield "retry", peer, f"never went back to an earlier entry for {name}{progress.describe_refusal(name)}"

    def _check_snapshot(self, node: Node, request: InstallSnapshot, known: int) -> Iterator[tuple[str, ServerId, str]]:
        """Check that a leader sends no snapshot in place of the entries after those that are `known` to be stored."""
        peer, index = request.target, request.last_included_index
        progress = self._progress[node.id, node.current_term, peer]
        progress.note_snapshot(request)
        yield from _fulfil_going_back(peer)
        if not index <= known < node.log.last_index:
            yield "new entries", peer, ""
        elif not progress.follows_snapshot:
            instead = f"sent {SERVER_NAMES[peer]} a snapshot up to index {index}, not entry {known + 1}"
            yield "new entries", peer, f"{instead}, then or later"
        elif self._continues_snapshots:
            yield "nextIndex", peer, progress.setback


def _fulfil_going_back(peer: ServerId) -> list[tuple[str, ServerId, str]]:
    return [("retry", peer, ""), ("matchIndex", peer, "")]


def _may_mislead(refusal: AppendEntriesReply, previous: int) -> bool:
    """Return whether a refusal may tell the leader to stay at prevLogIndex, so that either side may be wrong."""
    payload = refusal.payload if isinstance(refusal.payload, dict) else {}
    extra = payload.keys() - {"type", *fields.TERM, *fields.ACCEPTED}
    hints = [payload[name] for name in extra if "term" not in name.lower()]
    return any(hint is not None and not (isinstance(hint, int) and hint < previous) for hint in hints)


def _check_messages(exchange: Exchange) -> Iterator[tuple[str, ServerId, str]]:
    was, node, cause = exchange.before, exchange.after, exchange.cause
    done = {(_duty_of(message.type_name), message.target) for message in exchange.sent}
    yield from ((duty, peer, "") for duty, peer in sorted(done))
    due: list[tuple[str, ServerId]] = []
    peers = [peer for peer in node.configuration.voters if peer != node.id]
    if node.role.kind == CANDIDATE and node.current_term > was.current_term:
        due = [("vote request", peer) for peer in peers]
    elif node.role.kind == LEADER and (was.role.kind != LEADER or exchange.timer == "heartbeat"):
        due = [("heartbeat", peer) for peer in peers]
    elif isinstance(cause, RequestVote | AppendEntries | InstallSnapshot) and cause.term == node.current_term:
        # Neither a refused vote nor the heartbeat of an empty log needs a reply.
        is_refused = isinstance(cause, RequestVote) and node.voted_for != cause.source
        is_empty = isinstance(cause, AppendEntries) and not cause.prev_log_index and not cause.entries
        due = [] if is_refused or is_empty else [("reply", cause.source)]
    omitted = [(duty, peer) for duty, peer in due if (duty, peer) not in done]
    names = server_names([peer for _, peer in omitted])
    yield from ((duty, peer, f"sent no {duty} to {names}") for duty, peer in omitted)


def _duty_of(type_name: str) -> str:
    return "reply" if type_name.endswith("Reply") else "vote request" if "Vote" in type_name else "heartbeat"


def _check_state(exchange: Exchange) -> Iterator[tuple[str, ServerId, str]]:
    was, node, cause = exchange.before, exchange.after, exchange.cause
    is_behind = node.last_applied < node.commit_index
    yield "applying", 0, f"did not apply the committed index {node.last_applied + 1}" if is_behind else ""
    leads = node.role.kind == LEADER
    has_left = leads and not node.configuration.is_voter(node.id) and node.configurations[-1][0] <= node.commit_index
    yield "stepping down", 0, "stayed leader" if has_left else ""
    can_commit = leads and node.commit_index < node.log.last_index and node.log.last_term == node.current_term
    waits = tuple(node.configuration.voters) == (node.id,) and (can_commit or node.role.kind == CANDIDATE)
    yield "decision", 0, f"did not {'commit' if leads else 'become leader'}" if waits else ""
    if node.log.last_index > was.log.last_index:
        yield "new entry", 0, ""
    elif leads and isinstance(cause, Change) and may_change_members(was):
        if len(set(exchange.input["change"]) ^ {SERVER_NAMES[each] for each in was.configuration.voters}) == 1:
            yield "new entry", 0, "did not append the change"
    elif leads and isinstance(cause, Command) and node.machine.answer_to(cause) is None:
        is_repeated = any(entry.data == cause for entry in node.log.entries(1, node.log.last_index))
        if not is_repeated:
            yield "new entry", 0, "did not append the command"
    if node.snapshot.index > was.snapshot.index:
        yield "snapshot", 0, ""
    elif isinstance(cause, InstallSnapshot) and cause.term >= was.current_term:
        index = cause.last_included_index
        if index > node.commit_index and node.log.term_at(index) != cause.last_included_term:
            yield "snapshot", 0, f"did not install the snapshot up to index {index}"
    elif cause is None and (index := exchange.input.get("snapshot", {}).get("index", 0)) > node.snapshot.index:
        yield "snapshot", 0, f"did not report a snapshot up to index {index}"
