"""Facts about a failed run, for a report that has found no cause. Unlike advice, they cannot point the wrong way."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from typing import Final

from app.checking.own_raft.timer_lengths import TimerLengths
from raft_core.event import MessageSent
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.messages import AppendEntries, AppendEntriesReply, InstallSnapshot, ProgramMessage
from raft_core.node import Node
from raft_core.programs.moment import ProgramState
from raft_core.role import CANDIDATE, LEADER
from raft_core.sim.server import Server
from raft_core.sim.world import World

MIN_ROUNDS: Final = 5
"""The number of messages to another follower after which a leader's silence towards one is worth reporting."""
MIN_REFUSALS: Final = 5
"""The number of refusals of the same prevLogIndex from which a leader is not going back."""
MIN_REPEATS: Final = 5
"""The number of times that a follower has to receive a snapshot which it already has, for that to be reported."""


@dataclass(slots=True)
class _OldSnapshots:
    """The snapshots up to one index that a follower has received although it had committed that index."""

    index: int
    count: int = 0
    replies: int = 0


class Observations:
    """An observer of what leaders send, of what followers refuse, of timers, and of who stands for election."""

    def __init__(self) -> None:
        self._leaders: dict[ServerId, tuple[ServerId, ...]] = {}
        self._last_sent_us: dict[tuple[ServerId, ServerId], int] = {}
        self._sent_since: dict[tuple[ServerId, ServerId], Counter[ServerId]] = defaultdict(Counter)
        self._candidates: dict[int, set[ServerId]] = defaultdict(set)
        self._first_led_term: int | None = None
        self._refused: dict[ServerId, tuple[AppendEntries, int]] = {}
        self._accepted_terms: dict[ServerId, int] = {}
        self._first_gap = ""
        self._old_snapshots: dict[ServerId, _OldSnapshots] = {}
        self._timers = TimerLengths()

    def observe_answer(self, world: World, before: Node, machine: Server, moment: ProgramState, cause: object) -> None:
        """Record an answer."""
        node = machine.node
        if isinstance(cause, AppendEntries) and cause.term == node.current_term:
            self._note_reply(world, cause)
            self._old_snapshots.pop(node.id, None)
        elif isinstance(cause, InstallSnapshot):
            self._note_snapshot(before, cause, has_replied=bool(moment.answer.send))
        if isinstance(cause, InstallSnapshot | ProgramMessage):
            # The reply may acknowledge something.
            self._accepted_terms[node.id] = node.current_term
        self._timers.note(world.settings, moment)
        if node.role.kind == CANDIDATE and node.current_term > before.current_term:
            self._note_gap(world, before)
        if node.role.kind == CANDIDATE:
            self._candidates[node.current_term].add(node.id)
        self._leaders.pop(node.id, None)
        if node.role.kind == LEADER:
            self._leaders[node.id] = tuple(peer for peer in node.configuration.voters if peer != node.id)
            self._first_led_term = self._first_led_term or node.current_term
        for target, _ in moment.answer.send:
            for peer in self._leaders.get(node.id, ()):
                self._sent_since[node.id, peer][target] += 1
            self._sent_since[node.id, target].clear()
            self._last_sent_us[node.id, target] = world.time_us

    def describe(self, names: Collection[str] = (), *, is_explained: bool) -> list[str]:
        """Return the sentences that bear on a failed predicate's `names`. A stall that `is_explained` needs fewer."""
        repetitions = [*self._describe_refusals(), *self._describe_old_snapshots()]
        if is_explained:
            return [*repetitions, *self._timers.describe()]
        # A leader that retries at once sends one follower many requests, and would seem to neglect the others.
        sentences = repetitions or self._describe_silence()
        if self._first_gap:
            sentences.append(self._first_gap)
        return [*sentences, *(self._describe_elections() if "elections" in names else ()), *self._timers.describe()]

    @property
    def kinds(self) -> frozenset[str]:
        """The kinds of observations that point to one mistake, so that failures which share one are shown once."""
        found = {
            "repeated refusals": self._describe_refusals(),
            "repeated snapshots": self._describe_old_snapshots(),
            "timer lengths": self._timers.describe(),
        }
        return frozenset(kind for kind, sentences in found.items() if sentences)

    def _note_reply(self, world: World, request: AppendEntries) -> None:
        sent = (event.message for event in world.events if isinstance(event, MessageSent))
        for reply in (message for message in sent if isinstance(message, AppendEntriesReply)):
            earlier, count = self._refused.pop(request.target, (request, 0))
            if reply.success:
                self._accepted_terms[request.target] = request.term
            else:
                is_same = (earlier.term, earlier.prev_log_index) == (request.term, request.prev_log_index)
                self._refused[request.target] = request, count + 1 if is_same else 1

    def _note_snapshot(self, follower: Node, request: InstallSnapshot, *, has_replied: bool) -> None:
        if (index := request.last_included_index) <= follower.commit_index:
            old = self._old_snapshots.get(follower.id)
            if old is None or old.index != index:
                old = self._old_snapshots[follower.id] = _OldSnapshots(index)
            old.count += 1
            old.replies += has_replied

    def _note_gap(self, world: World, follower: Node) -> None:
        """Remember the first election that began because a running leader had skipped heartbeats."""
        leader, last_us = follower.leader_id, self._last_sent_us.get((follower.leader_id, follower.id))
        if self._first_gap or follower.id not in self._leaders.get(leader, ()) or last_us is None:
            return
        silence_us = world.time_us - last_us
        if world.settings.timers != "manual" and world.server(leader).up and silence_us > 2 * world.settings.heartbeat:
            self._first_gap = (
                f"{SERVER_NAMES[leader]} had sent {follower.name} nothing for {silence_us // 1000} ms when "
                f"{follower.name} started an election. The heartbeat interval is {world.settings.heartbeat // 1000} ms."
            )

    def _describe_refusals(self) -> list[str]:
        sentences = []
        for server, (request, count) in self._refused.items():
            name, leader = SERVER_NAMES[server], SERVER_NAMES[request.source]
            if count >= MIN_REFUSALS:
                sentences.append(
                    f"{name} has refused the last {count} requests from {leader}, all with prevLogIndex "
                    f"{request.prev_log_index}."
                )
                if self._accepted_terms.get(server) != request.term:
                    sentences.append("It hasn't accepted any in this term, so by Figure 2 its matchIndex is still 0.")
        return sentences

    def _describe_old_snapshots(self) -> list[str]:
        return [
            f"{SERVER_NAMES[server]} has committed index {old.index}, and has since received "
            f"{old.count} more snapshots up to that index, and no AppendEntries. It replied to {old.replies} of them."
            for server, old in self._old_snapshots.items()
            if old.count >= MIN_REPEATS
        ]

    def _describe_silence(self) -> list[str]:
        sentences = []
        for leader, peers in self._leaders.items():
            for peer in peers:
                if max(self._sent_since[leader, peer].values(), default=0) >= MIN_ROUNDS:
                    time_us = self._last_sent_us.get((leader, peer))
                    since = "at all" if time_us is None else f"since {time_us / 1e6:.2f} s"
                    sentences.append(f"{SERVER_NAMES[leader]} has sent {SERVER_NAMES[peer]} nothing {since}.")
        return sentences

    def _describe_elections(self) -> list[str]:
        if self._first_led_term is None:
            return []
        earlier = [names for term, names in self._candidates.items() if term < self._first_led_term]
        later = sum(term > self._first_led_term for term in self._candidates)
        sentences = [f"The first leader won term {self._first_led_term}. Terms with an election after that: {later}."]
        if split := sum(len(names) > 1 for names in earlier):
            sentences.append(f"Earlier terms with several candidates: {split}.")
        return sentences
