"""Other ways into a script's situation, for designs that are built to avoid it.

Pre-votes, CheckQuorum and leader stickiness (dissertation 9.6, 6.2, 4.2.3) make stale candidates and leaders rare, but
not impossible. A detour adds only faults that Raft has to survive: links that come and go, lost messages, slow clocks.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from enum import IntEnum
from typing import Final

from app.checking.own_raft.late_messages import aim
from raft_core.check.finding import is_known
from raft_core.ids import ServerId
from raft_core.role import FOLLOWER, LEADER
from raft_core.script.directive import RunFor
from raft_core.sim.intervention import (
    ChangeClock,
    CutLink,
    DeliverMessage,
    DropMessage,
    ExpireElectionTimer,
    HealLink,
    Intervention,
)
from raft_core.sim.server import Flight
from raft_core.sim.world import World

SLOW_PERCENT: Final = 5
SLICE_US: Final = 500
LONG_WAIT_US: Final = 100_000
"""The time without heartbeats from which a leader's clock is slowed down."""


class Way(IntEnum):
    """A way to run a script. Each includes the detours of those before it."""

    AS_WRITTEN = 0
    UNNOTICED_FAULTS = 1
    """A pre-vote gets through before the links are cut, and a leader's clock is too slow for CheckQuorum."""
    FORGOTTEN_LEADERS = 2
    """The voters' timers run out first, for programs that stay with their leader until then."""


class Detours:
    """The detours of one run. Its methods yield interventions, which have to run at once."""

    def __init__(self, world: Callable[[], World], way: Way) -> None:
        self._world = world
        self._way = way

    def set_clocks(self, wait_us: int) -> Iterator[Intervention]:
        """Slow down each leader that is about to hear from no majority, and let all other clocks run normally."""
        if self._way < Way.UNNOTICED_FAULTS:
            return
        network, is_manual = self._world().network, self._world().settings.timers == "manual"
        for server in self._world().members():
            voters = server.node.configuration.voters
            cut_off = sum(network.is_cut(server.id, peer) or network.is_cut(peer, server.id) for peer in voters)
            is_alone = wait_us >= LONG_WAIT_US or 2 * cut_off >= len(voters)
            percent = SLOW_PERCENT if is_manual and is_alone and server.node.role.kind == LEADER else 100
            if percent != server.clock_percent:
                yield ChangeClock(server.id, percent)

    def forget_leaders(self, servers: Iterable[ServerId]) -> Iterator[Intervention]:
        """Fire the election timer of each server that follows a leader, and drop what it sends."""
        if self._way < Way.FORGOTTEN_LEADERS:
            return
        for server in servers:
            node, sent = self._world().server(server).node, self._world().messages_sent
            if node.role.kind == FOLLOWER and node.leader_id:
                yield ExpireElectionTimer(server)
                yield from self._drop_after(sent)

    def stand(self, candidate: ServerId) -> Iterator[Intervention | RunFor]:
        """Fire an election timer. On a detour, also complete the pre-vote, so that the server is a candidate."""
        if self._way == Way.AS_WRITTEN:
            yield ExpireElectionTimer(candidate)
            return
        term = self._term(candidate)
        # A server of a later term would end the election before it begins.
        voters = [each.id for each in self._world().members() if each.up and each.node.current_term <= term]
        voters = [each for each in voters if each != candidate and self._world().server(each).node.role.kind != LEADER]
        yield from self.forget_leaders(voters)
        if any(self._term(voter) > term for voter in voters):
            # Without pre-votes, they have voted for themselves in the next term.
            sent = self._world().messages_sent
            yield ExpireElectionTimer(candidate)
            yield from self._drop_after(sent)
        links = [link for voter in voters for link in self._cut_links(candidate, voter)]
        yield from (HealLink(*link) for link in links)
        sent = self._world().messages_sent
        yield ExpireElectionTimer(candidate)
        if self._term(candidate) == term:
            for request in self._sent_after(sent):
                yield aim(DeliverMessage if request.message.target in voters else DropMessage, request, self._world())
            for reply in self._sent_after(sent):
                yield aim(DeliverMessage, reply, self._world())
            yield from self._wait_for_ticks(candidate, term)
        yield from (CutLink(*link) for link in links)

    def _wait_for_ticks(self, candidate: ServerId, term: int) -> Iterator[RunFor]:
        """Let a pre-vote finish in a program that acts on ticks. With manual timers, those have fired already."""
        settings = self._world().settings
        if settings.timers == "manual" or is_known(self._world(), "election"):
            return
        for _ in range(2 * settings.heartbeat // SLICE_US):
            if self._term(candidate) == term:
                yield RunFor(SLICE_US)

    def _cut_links(self, one: ServerId, other: ServerId) -> list[tuple[ServerId, ServerId, bool]]:
        """Return the arguments of the `CutLink` that is in effect between two servers, if any."""
        cut = [(*pair, True) for pair in ((one, other), (other, one)) if self._world().network.is_cut(*pair)]
        return [(one, other, False)] if len(cut) == 2 else cut

    def _term(self, server: ServerId) -> int:
        return self._world().server(server).node.current_term

    def _sent_after(self, number: int) -> list[Flight]:
        return [flight for flight in self._world().flights() if flight.number > number]

    def _drop_after(self, number: int) -> Iterator[Intervention]:
        return (aim(DropMessage, flight, self._world()) for flight in self._sent_after(number))
