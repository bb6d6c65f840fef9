"""Facts about a failed run, for a report that has found no cause. Unlike advice, they cannot point the wrong way."""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Final

from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.node import Node
from raft_core.programs.moment import Moment
from raft_core.role import CANDIDATE, LEADER
from raft_core.sim.server import Server
from raft_core.sim.world import World

MIN_ROUNDS: Final = 5
"""The number of messages to another follower after which a leader's silence towards one is worth reporting."""


class Observations:
    """An observer of what leaders send, and of who stands for election."""

    def __init__(self) -> None:
        self._leaders: dict[ServerId, tuple[ServerId, ...]] = {}
        self._last_sent_us: dict[tuple[ServerId, ServerId], int] = {}
        self._sent_since: dict[tuple[ServerId, ServerId], Counter[ServerId]] = defaultdict(Counter)
        self._candidates: dict[int, set[ServerId]] = defaultdict(set)
        self._first_led_term: int | None = None

    def observe_answer(self, world: World, before: Node, machine: Server, moment: Moment, cause: object) -> None:
        """Record an answer."""
        node = machine.node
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

    def describe(self, directive: str) -> list[str]:
        """Return the sentences that bear on a failed directive."""
        return [*self._describe_silence(), *(self._describe_elections() if "elections" in directive else ())]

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
            sentences.append(f"Earlier terms in which several servers were candidates at once: {split}.")
        return sentences
