"""Predictions of how a server would answer the AppendEntries requests that are on their way to it."""

from __future__ import annotations

from raft_core.explain import Verdict
from raft_core.ids import ServerId
from raft_core.messages import AppendEntries
from raft_core.protocol.terms import observe_term
from raft_core.reaction import Reaction
from raft_core.sim.world import World


def check_requests(world: World, target: ServerId) -> dict[int, Verdict]:
    """Return the consistency check of each AppendEntries in flight to a server, as if it arrived now, by message ID.

    The result is empty if the server is not running, or if an external program decides for it.
    """
    server = world.server(target)
    verdicts: dict[int, Verdict] = {}
    if world.external is not None or not server.runs or world.is_blocked(server):
        return verdicts
    for flight in world.flights():
        request = flight.message
        if isinstance(request, AppendEntries) and request.target == target:
            node = server.node.copy()
            if request.term > node.current_term:
                now_us = server.local_us(world.time_us)
                observe_term(Reaction(node, world.rules, world.settings, now_us, world.position, [], [], None), request)
            verdicts[flight.number] = world.rules.accepts_entries.explain(node, request)
    return verdicts
