"""Matching of sent and received messages in an imported log, and their conversion to simulator messages."""

from collections import defaultdict, deque
from collections.abc import Sequence
from dataclasses import dataclass

from raft_core.ids import ServerId
from raft_core.log import Log
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    InstallSnapshot,
    InstallSnapshotReply,
    Message,
    PreVote,
    PreVoteReply,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
)
from raft_core.node import Node
from raft_core.observe.observation import LoggedMessage, Observation
from raft_core.observe.order import name_of


@dataclass(slots=True, frozen=True)
class Delivery:
    """The outcome of a sent message. `arrives_at` is None if it was lost or is still in flight."""

    arrives_at: int | None
    is_lost: bool


class MessageMatcher:
    """Matches each received message to a sent one: by ID, or else in order by type, source and target."""

    def __init__(self, lines: Sequence[Observation]) -> None:
        self._deliveries: dict[int, Delivery] = {}
        self._sent: dict[int, LoggedMessage] = {}
        self.counts_arrivals = any(line.received for line in lines)
        flying: dict[object, deque[LoggedMessage]] = defaultdict(deque)
        sent_at: dict[int, int] = {}
        last_line: dict[str, int] = {}
        for position, line in enumerate(lines, 1):
            last_line[line.node] = position
            for letter in line.received:
                waiting = flying[_key(letter)]
                if waiting:
                    origin = waiting.popleft()
                    self._deliveries[id(origin)] = Delivery(position, is_lost=False)
                    self._sent[id(letter)] = origin
            for letter in line.sent:
                flying[_key(letter)].append(letter)
                sent_at[id(letter)] = position
        for waiting in flying.values():
            for letter in waiting:
                # A message counts as lost if its target logs later lines but never reports receiving it.
                is_lost = self.counts_arrivals and last_line.get(letter.target, 0) > sent_at[id(letter)]
                self._deliveries[id(letter)] = Delivery(None, is_lost)

    def delivery(self, letter: LoggedMessage) -> Delivery:
        """Return the outcome of a sent message."""
        return self._deliveries[id(letter)]

    def origin(self, letter: LoggedMessage) -> LoggedMessage | None:
        """Return the sent message that matches a received one, or None if no line sent it."""
        return self._sent.get(id(letter))


def _key(letter: LoggedMessage) -> object:
    return name_of(letter) or (letter.type, letter.source, letter.target)


def message_of(letter: LoggedMessage, source: ServerId, target: ServerId, sender: Node) -> Message:
    """Convert a logged message to a simulator message, filling missing fields from the sender's state."""
    term = letter.term if letter.term is not None else sender.current_term
    log, accepted = sender.log, letter.accepted is not False
    if letter.type in ("RequestVote", "PreVote"):
        last_index = letter.prev_index if letter.prev_index is not None else log.last_index
        last_term = letter.prev_term if letter.prev_term is not None else log.last_term
        asks = RequestVote if letter.type == "RequestVote" else PreVote
        return asks(source, target, term, last_index, last_term)
    if letter.type == "RequestVoteReply":
        return RequestVoteReply(source, target, term, accepted)
    if letter.type == "PreVoteReply":
        return PreVoteReply(source, target, term, accepted)
    if letter.type == "AppendEntries":
        return _append(letter, source, target, term, sender)
    if letter.type == "AppendEntriesReply":
        before, match = letter.prev_index or 0, letter.match if letter.match is not None and accepted else 0
        return AppendEntriesReply(source, target, term, accepted, before, match, 0, 0)
    if letter.type == "InstallSnapshot":
        snapshot = sender.snapshot
        index, of_term = letter.count or snapshot.index, snapshot.term
        return InstallSnapshot(source, target, term, index, of_term, 0, (), {}, sender.configuration, done=True)
    if letter.type == "InstallSnapshotReply":
        return InstallSnapshotReply(source, target, term, letter.match or 0, 0, accepted)
    return TimeoutNow(source, target, term)


def _append(letter: LoggedMessage, source: ServerId, target: ServerId, term: int, sender: Node) -> AppendEntries:
    log: Log = sender.log
    count = letter.count or 0
    before = letter.prev_index if letter.prev_index is not None else max(log.base_index, log.last_index - count)
    before_term = letter.prev_term if letter.prev_term is not None else max(0, log.term_at(before))
    commit = letter.commit if letter.commit is not None else sender.commit_index
    return AppendEntries(source, target, term, before, before_term, log.entries(before + 1, before + count), commit)
