"""The outcomes that a run can still have, as in the proof of Fischer, Lynch and Paterson.

Every leader begins with an entry of its own, and the decision is whose entry is committed at index 1. The network may
delay messages, and timers may run out at any moment. With three servers the answers are exact, which a test checks by
trying every short run. With more, they can miss an outcome that needs a vote which is already on its way.
"""

from collections.abc import Iterator
from typing import Final

from raft_core.analysis.facts.reach import count
from raft_core.analysis.stalls.chances import list_voters
from raft_core.check import Checks
from raft_core.ids import NOBODY, ServerId
from raft_core.node import Node
from raft_core.role import LEADER
from raft_core.sim.intervention import (
    DeliverMessage,
    ExpireElectionTimer,
    ExpireHeartbeatTimer,
    Intervention,
    OnMessageWithId,
    carry_out,
)
from raft_core.sim.server import Flight
from raft_core.sim.world import World

MAX_MOVES: Final = 60
"""The limit for one plan, which also ends it in a cluster that is too broken to reach its goal."""


class Valence:
    """A copy of a world on which moves can be tried. `checks` have seen that world, and perhaps later ones."""

    def __init__(self, world: World, checks: Checks) -> None:
        self.world = world.copy()
        self._checks = checks
        self._leaders: dict[int, ServerId] = {}

    def _author_of(self, node: Node) -> ServerId:
        """Return the server that wrote the first entry of a log, or NOBODY if it is empty or that is unknown."""
        term = node.log.whole.term_at(1)
        return self._leaders.get(term) or self._checks.leader_of(term)

    def find_outcomes(self) -> dict[ServerId, ServerId]:
        """Return each server whose entry can still be first, with a candidate whose election would make it so.

        A winner never replaces its first entry, and writes its own if it has none. So only the logs matter.
        """
        outcomes: dict[ServerId, ServerId] = {}
        for node in (server.node for server in self.world.members()):
            author = self._author_of(node) if node.log.last_index else node.id
            if author != NOBODY and count(self.world, node, list_voters(self.world, node)).is_reached:
                outcomes.setdefault(author, node.id)
        return dict(sorted(outcomes.items()))

    def settled_by(self, flight: Flight) -> ServerId:
        """Return the only outcome that would remain if a message arrived now, or NOBODY if several would."""
        after = Valence(self.world, self._checks)
        after._leaders = self._leaders.copy()
        after._move(_delivery(flight))
        outcomes = after.find_outcomes()
        return next(iter(outcomes)) if len(outcomes) == 1 else NOBODY

    def decide(self, author: ServerId) -> Iterator[Intervention]:
        """Yield moves that commit an author's entry first: a candidate and its voters talk, and all else is delayed."""
        world, candidate = self.world, self.find_outcomes().get(author)
        if candidate is None:
            return
        group, delayed = [candidate], world.messages_sent
        for voter in list_voters(world, world.server(candidate).node):
            if voter != candidate and not count(world, world.server(candidate).node, group).is_reached:
                group.append(voter)
        for _ in range(MAX_MOVES):
            node = world.server(candidate).node
            fresh = (one for one in world.held if one.number > delayed and one.message.target in group)
            timer = (ExpireHeartbeatTimer if node.role.kind == LEADER else ExpireElectionTimer)(candidate)
            move = next(map(_delivery, fresh), timer)
            if node.commit_index or move.refusal(world):
                return
            yield self._move(move)

    def keep_open(self, deliveries: int) -> Iterator[Intervention]:
        """Yield moves that deliver some messages, oldest first, and leave at least two outcomes.

        If a message would settle the outcome, its receiver times out first, and then refuses it as outdated.
        """
        world = self.world
        for _ in range(MAX_MOVES):
            if deliveries <= 0:
                return
            move: Intervention
            if not world.held:
                others = [server.node for server in world.members() if server.node.role.kind != LEADER]
                move = ExpireElectionTimer(max(others, key=lambda node: (node.log.last_term, -node.current_term)).id)
            elif self.settled_by(world.held[0]):
                move = ExpireElectionTimer(world.held[0].message.target)
            else:
                move, deliveries = _delivery(world.held[0]), deliveries - 1
            if move.refusal(world):
                return
            yield self._move(move)

    def _move(self, move: Intervention) -> Intervention:
        carry_out(self.world, move, self.world.time_us)
        nodes = (server.node for server in self.world.members())
        self._leaders |= {node.current_term: node.id for node in nodes if node.role.kind == LEADER}
        return move


def _delivery(flight: Flight) -> Intervention:
    message = flight.message
    return OnMessageWithId(DeliverMessage(message.source, message.target, message.type_name), flight.number)
