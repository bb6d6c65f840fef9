"""The lamps of the game on FLP, which come with each step and keyframe of a cluster that is played by hand."""

from typing import Final

from raft_core.analysis.stalls.valence import Valence
from raft_core.check import Checks
from raft_core.ids import server_name
from raft_core.sim.world import World
from raft_core.trace.document import name_or_none
from raft_core.trace.parts import Document

MAX_NAMED: Final = 20
"""The number of entries of each log whose authors are sent."""


def lamps_field(world: World, checks: Checks) -> Document:
    """Return the field `lamps` of a step or keyframe, or nothing unless the lamps would be exact."""
    settings = world.settings
    if settings.network != "manual" or settings.timers != "manual" or not settings.noop or settings.variant:
        return {}
    if world.external is not None or len(world.members()) != 3:
        return {}
    valence = Valence(world, checks)
    outcomes = valence.find_outcomes()
    nodes = [server.node for server in world.members()]
    terms = {entry.term for node in nodes for entry in node.log.entries(node.log.base_index + 1, MAX_NAMED)}
    lamps = {
        "lit": list(map(server_name, outcomes)),
        "authors": {str(term): name_or_none(checks.leader_of(term)) for term in sorted(terms)},
        "settles": name_or_none(valence.settled_by(world.held[0])) if world.held and len(outcomes) > 1 else None,
    }
    return {"lamps": lamps}
